package console

import (
	"testing"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/internal/api/apitest"
)

func TestRejectionIsKnownToTheNextPayout(t *testing.T) {
	t.Parallel()
	s := NewTypingShop(t)
	no := s.SendToCard("", "r1", "90.00", "6200000000000013", "AWAITING_APPROVAL")
	s.Amy.Get(Root+"/pay?order=r1").Lacks(t, `id="rejection"`)
	s.Must(s.Owner().Reject(t.Context(), no, "a false claim"))
	s.Amy.Get(Root+"/pay?order=r1").Has(t, English("todo.review.rejected", "money", "¥90.00", "why", "a false claim"))
	preview := s.Amy.Act(Root+"/several", "judge", "table", "订单号,金额,打款原因,收款账号,收款人姓名\nr1,30,quality,6200000000000013,林梅")
	preview.Has(t, English("todo.review.rejected", "money", "¥90.00", "why", ""))
	anew := s.SendToCard("", "r1", "80.00", "6200000000000013", "AWAITING_APPROVAL")
	s.Wang.Get(TodoAddress).Has(t, English("todo.review.rejected", "money", "¥90.00", "why", "a false claim"))
	s.Must(s.Owner().Cancel(t.Context(), anew, "too much"))

	s.SendToCard("", "r1", "30.00", "6200000000000013", "PAID")
	list := s.Wang.Get(TodoAddress)
	list.Has(t, English("todo.review.rejected", "money", "¥90.00", "why", ""))
	list.Lacks(t, `class="day"`)
}

func TestPanelShowsWhatAColleagueWasDenied(t *testing.T) {
	t.Parallel()
	s := NewPanelSite(t, DeskOrigin)
	s.Must(s.Owner().SetQuota(t.Context(), "amy", types.QuotaPut{PerPayout: new(apitest.CNY("10.00"))}))
	asked := s.Ask(apitest.Agent, types.PayoutRequest{Money: apitest.CNY("21.00"), Reason: "other", OrderNo: "o1", External: "T-2"})
	s.Must(s.Owner().Reject(t.Context(), asked.PayoutNo, "a false claim"))
	s.Frame(CredentialFor(s.Link("o1"))).Get("/console/pay").Has(t, "¥21.00", "Rejected")
}
