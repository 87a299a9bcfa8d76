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
	s := NewFormSite(t, OpenShop)
	s.Refusal.Store(nil)
	s.Bank.Script("", sandbox.Fault{Kind: sandbox.Hold})
	first := s.Request("3.00", "SUBMITTED")
	again := types.PayoutRequest{OrderNo: s.Payout(first).OrderNo, Money: apitest.CNY("3.00"), Reason: "shipping", Replaces: first}
	replacement := s.Send(again, "AWAITING_APPROVAL")
	amy, owner := s.Session(apitest.Agent), s.Session(apitest.Owner)
	approval := owner.Get(TodoAddress)
	approval.Has(t, English("advice.REPLACEMENT_AT_RISK"))
	owner.Get(PayoutAddress(replacement)).Has(t, English("advice.REPLACEMENT_AT_RISK"))
	owner.PressOn(approval, "approve")
	code, err := s.Code(t.Context(), replacement)
	s.Must(nil, err)
	amy.Act(PayoutAddress(replacement), "confirm", "code", code)

	owner.Get(TodoAddress).Has(t, English("todo.replacement"), "payout "+first, `href="`+PayoutAddress(first))
	amy.Get(PayoutAddress(replacement)).Has(t, Capital("en", English("refusal.REPLACEMENT_AT_RISK/awaited.what", "earlier", first)))

	s.Resolve(first, "failed")
	poll.Until(t, "the replacement is paid", func() bool { return s.Payout(replacement).Status == "PAID" })
	owner.Get(TodoAddress).Lacks(t, English("todo.replacement"))
}
