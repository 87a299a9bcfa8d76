package records

import (
	"testing"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/internal/api/apitest"
	"github.com/amends-ledger/amends/internal/console/parts"
	"github.com/amends-ledger/amends/internal/console/shell"
	"github.com/amends-ledger/amends/internal/dev/test/consoletest"
)

func TestReplacementSpeaksInAShopsWords(t *testing.T) {
	t.Parallel()
	s := consoletest.NewSite(t)
	first, owner := s.Pay("o1", "5.00"), s.BrowserAs(apitest.Owner)
	s.BrowserAs(apitest.Agent).Act(shell.PayoutAddress(first), "not_received")
	owner.Act(parts.CaseAddress(first+"-D1"), "uphold", "reason", "it did not arrive")
	q := types.PayoutRequest{OrderNo: "o1", Money: apitest.CNY("5.00"), Reason: "shipping", Replaces: first}
	second := s.Ask(apitest.Agent, q).PayoutNo
	arrived := consoletest.English("record.resent.arrived", "money", "¥5.00")
	owner.Get(shell.PayoutAddress(second)).Lacks(t, arrived)
	s.ApproveAndPay(second)
	owner.Get(shell.PayoutAddress(second)).Has(t, arrived)
	owner.Get(shell.PayoutAddress(first)).Has(t, consoletest.English("record.resent.failed", "money", "¥5.00"))
}

func TestLoweredPayoutKeepsTheAgentsNote(t *testing.T) {
	t.Parallel()
	s := consoletest.NewSite(t)
	q := types.PayoutRequest{OrderNo: "o1", Money: apitest.CNY("120.00"), Reason: "shipping", InternalNote: "broken lid"}
	q.Replaces = s.Ask(apitest.Agent, q).PayoutNo
	q.Money, q.Because = apitest.CNY("60.00"), "lowered"
	lowered := s.Ask(apitest.Owner, q).PayoutNo
	s.BrowserAs(apitest.Owner).Get(shell.PayoutAddress(lowered)).Has(t, consoletest.English("todo.note", "who", "amy", "note", "broken lid"))
}
