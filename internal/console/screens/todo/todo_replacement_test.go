package todo

import (
	"testing"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/internal/api/apitest"
	"github.com/amends-ledger/amends/internal/console/display"
	"github.com/amends-ledger/amends/internal/console/shell"
	"github.com/amends-ledger/amends/internal/dev/test/consoletest"
	"github.com/amends-ledger/amends/internal/dev/test/poll"
	"github.com/amends-ledger/amends/rails/sandbox"
)

func TestReplacementWaitsUntilTheTransferIsResolved(t *testing.T) {
	t.Parallel()
	s := consoletest.NewFormSite(t, consoletest.OpenShop)
	s.Refusal.Store(nil)
	s.Bank.Script("", sandbox.Fault{Kind: sandbox.Hold})
	first := s.Request("3.00", "SUBMITTED")
	again := types.PayoutRequest{OrderNo: s.Payout(first).OrderNo, Money: apitest.CNY("3.00"), Reason: "shipping", Replaces: first}
	replacement := s.Send(again, "AWAITING_APPROVAL")
	amy, owner := s.Session(apitest.Agent), s.Session(apitest.Owner)
	approval := owner.Get(shell.TodoAddress)
	approval.Has(t, consoletest.English("advice.REPLACEMENT_AT_RISK"))
	owner.Get(shell.PayoutAddress(replacement)).Has(t, consoletest.English("advice.REPLACEMENT_AT_RISK"))
	owner.PressOn(approval, "approve")
	code, err := s.Code(t.Context(), replacement)
	s.Must(nil, err)
	amy.Act(shell.PayoutAddress(replacement), "confirm", "code", code)

	owner.Get(shell.TodoAddress).Has(t, consoletest.English("todo.replacement"), "payout "+first, `href="`+shell.PayoutAddress(first))
	amy.Get(shell.PayoutAddress(replacement)).Has(t, display.Capital("en", consoletest.English("refusal.REPLACEMENT_AT_RISK/awaited.what", "earlier", first)))

	s.Resolve(first, "failed")
	poll.Until(t, "the replacement is paid", func() bool { return s.Payout(replacement).Status == "PAID" })
	owner.Get(shell.TodoAddress).Lacks(t, consoletest.English("todo.replacement"))
}
