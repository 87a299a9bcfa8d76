package console

import (
	"testing"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/internal/api/apitest"
	"github.com/amends-ledger/amends/internal/dev/test/poll"
	"github.com/amends-ledger/amends/rails/sandbox"
)

func TestReplacementWaitsUntilTheTransferIsResolved(t *testing.T) {
	t.Parallel()
	s := newFormSite(t, openShop)
	s.refusal.Store(nil)
	s.Bank.Script("", sandbox.Fault{Kind: sandbox.Hold})
	first := s.request("3.00", "SUBMITTED")
	again := types.PayoutRequest{OrderNo: s.payout(first).OrderNo, Money: apitest.CNY("3.00"), Reason: "shipping", Replaces: first}
	replacement := s.send(again, "AWAITING_APPROVAL")
	amy, owner := s.session(apitest.Agent), s.session(apitest.Owner)
	approval := owner.get(todoAddress)
	approval.has(t, english("advice.REPLACEMENT_AT_RISK"))
	owner.get(payoutAddress(replacement)).has(t, english("advice.REPLACEMENT_AT_RISK"))
	owner.pressOn(approval, "approve")
	code, err := s.Code(t.Context(), replacement)
	s.must(nil, err)
	amy.act(payoutAddress(replacement), "confirm", "code", code)

	owner.get(todoAddress).has(t, english("todo.replacement"), "payout "+first, `href="`+payoutAddress(first))
	amy.get(payoutAddress(replacement)).has(t, capital("en", english("refusal.REPLACEMENT_AT_RISK/awaited.what", "earlier", first)))

	s.resolve(first, "failed")
	poll.Until(t, "the replacement is paid", func() bool { return s.payout(replacement).Status == "PAID" })
	owner.get(todoAddress).lacks(t, english("todo.replacement"))
}
