package console

import (
	"testing"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/internal/api/apitest"
)

func TestRejectionIsKnownToTheNextPayout(t *testing.T) {
	t.Parallel()
	s := newTypingShop(t)
	no := s.sendToCard("", "r1", "90.00", "6200000000000013", "AWAITING_APPROVAL")
	s.amy.get(Root+"/pay?order=r1").lacks(t, `id="rejection"`)
	s.must(s.owner().Reject(t.Context(), no, "a false claim"))
	s.amy.get(Root+"/pay?order=r1").has(t, english("todo.review.rejected", "money", "¥90.00", "why", "a false claim"))
	preview := s.amy.act(Root+"/several", "judge", "table", "订单号,金额,打款原因,收款账号,收款人姓名\nr1,30,quality,6200000000000013,林梅")
	preview.has(t, english("todo.review.rejected", "money", "¥90.00", "why", ""))
	anew := s.sendToCard("", "r1", "80.00", "6200000000000013", "AWAITING_APPROVAL")
	s.wang.get(todoAddress).has(t, english("todo.review.rejected", "money", "¥90.00", "why", "a false claim"))
	s.must(s.owner().Cancel(t.Context(), anew, "too much"))

	s.sendToCard("", "r1", "30.00", "6200000000000013", "PAID")
	list := s.wang.get(todoAddress)
	list.has(t, english("todo.review.rejected", "money", "¥90.00", "why", ""))
	list.lacks(t, `class="day"`)
}

func TestPanelShowsWhatAColleagueWasDenied(t *testing.T) {
	t.Parallel()
	s := newPanelSite(t, deskOrigin)
	s.must(s.owner().SetQuota(t.Context(), "amy", types.QuotaPut{PerPayout: new(apitest.CNY("10.00"))}))
	asked := s.ask(apitest.Agent, types.PayoutRequest{Money: apitest.CNY("21.00"), Reason: "other", OrderNo: "o1", External: "T-2"})
	s.must(s.owner().Reject(t.Context(), asked.PayoutNo, "a false claim"))
	s.frame(credentialFor(s.link("o1"))).get("/console/pay").has(t, "¥21.00", "Rejected")
}
