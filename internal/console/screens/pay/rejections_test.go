package pay

import (
	"testing"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/internal/api/apitest"
	"github.com/amends-ledger/amends/internal/console/shell"
	"github.com/amends-ledger/amends/internal/dev/test/consoletest"
)

func TestRejectionIsKnownToTheNextPayout(t *testing.T) {
	t.Parallel()
	s := consoletest.NewTypingShop(t)
	no := s.SendToCard("", "r1", "90.00", "6200000000000013", "AWAITING_APPROVAL")
	s.Amy.Get(shell.Root+"/pay?order=r1").Lacks(t, `id="rejection"`)
	s.Must(s.Owner().Reject(t.Context(), no, "a false claim"))
	s.Amy.Get(shell.Root+"/pay?order=r1").Has(t, consoletest.English("todo.review.rejected", "money", "¥90.00", "why", "a false claim"))
	preview := s.Amy.Act(shell.Root+"/several", "judge", "table", "订单号,金额,打款原因,收款账号,收款人姓名\nr1,30,quality,6200000000000013,林梅")
	preview.Has(t, consoletest.English("todo.review.rejected", "money", "¥90.00", "why", ""))
	anew := s.SendToCard("", "r1", "80.00", "6200000000000013", "AWAITING_APPROVAL")
	s.Wang.Get(shell.TodoAddress).Has(t, consoletest.English("todo.review.rejected", "money", "¥90.00", "why", "a false claim"))
	s.Must(s.Owner().Cancel(t.Context(), anew, "too much"))

	s.SendToCard("", "r1", "30.00", "6200000000000013", "PAID")
	list := s.Wang.Get(shell.TodoAddress)
	list.Has(t, consoletest.English("todo.review.rejected", "money", "¥90.00", "why", ""))
	list.Lacks(t, `class="day"`)
}

func TestPanelShowsWhatAColleagueWasDenied(t *testing.T) {
	t.Parallel()
	s := consoletest.NewPanelSite(t, consoletest.DeskOrigin)
	s.Must(s.Owner().SetQuota(t.Context(), "amy", types.QuotaPut{PerPayout: new(apitest.CNY("10.00"))}))
	asked := s.Ask(apitest.Agent, types.PayoutRequest{Money: apitest.CNY("21.00"), Reason: "other", OrderNo: "o1", External: "T-2"})
	s.Must(s.Owner().Reject(t.Context(), asked.PayoutNo, "a false claim"))
	s.Frame(consoletest.CredentialFor(s.Link("o1"))).Get("/console/pay").Has(t, "¥21.00", "Rejected")
}
