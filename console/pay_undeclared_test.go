package console

import (
	"testing"

	"github.com/amends-ledger/amends/api/apitest"
	"github.com/amends-ledger/amends/api/types"
)

func TestRejectedPayoutIsNotOfferedAfterANewOne(t *testing.T) {
	t.Parallel()
	s := &formSite{site: newSite(t)}
	no := s.send(types.PayoutRequest{OrderNo: "o1", Money: apitest.CNY("150.00"), Reason: "quality"}, "AWAITING_APPROVAL")
	s.must(s.As(apitest.Owner).Merchant("m1").Reject(t.Context(), no, "too much"))
	pages := []string{payoutAddress(no), todoAddress}
	for _, path := range pages {
		s.upToDate(apitest.Agent).get(path).has(t, "from="+no)
	}
	s.send(types.PayoutRequest{OrderNo: "o1", Money: apitest.CNY("5.00"), Reason: "quality"}, "PAID")
	for _, path := range pages {
		s.upToDate(apitest.Agent).get(path).lacks(t, "from="+no)
	}
}

func TestApproverSeesTheChosenArticle(t *testing.T) {
	t.Parallel()
	s := &formSite{site: newSite(t)}
	order := types.OrderFacts{State: "completed", Customer: "lily", Total: apitest.CNY("300.00"), Item: "Teapot; Cup"}
	s.must(nil, s.platform().PutOrder(t.Context(), "basket", order))
	s.send(types.PayoutRequest{OrderNo: "basket", Money: apitest.CNY("150.00"), Reason: "quality", Article: "Cup"}, "AWAITING_APPROVAL")
	todo := s.upToDate(apitest.Owner).get(todoAddress)
	todo.has(t, "Cup")
	todo.lacks(t, "Teapot")
}

func TestRemovedAgentsCustomerStaysInToDo(t *testing.T) {
	t.Parallel()
	s := &formSite{site: newSite(t)}
	no := s.site.ask(apitest.Agent, types.PayoutRequest{OrderNo: "o1", Money: apitest.CNY("20.00"), Reason: "quality"}).PayoutNo // awaits its code
	later := s.send(types.PayoutRequest{OrderNo: "o1", Money: apitest.CNY("5.00"), Reason: "other"}, "PAID")
	boss := s.upToDate(apitest.Owner)
	removal := boss.post("/console/team/amy", "key", "k", "do", "remove")
	removal.has(t, "o1 ¥20.00")
	boss.confirmed(removal)
	s.must(s.As(apitest.Owner).Merchant("m1").Cancel(t.Context(), no, ""))
	todo := s.upToDate(apitest.Owner).get(todoAddress)
	todo.has(t, "from="+no)
	todo.has(t, payoutAddress(later)+`">`+english("todo.paid_later"))
}
