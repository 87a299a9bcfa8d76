package console

import (
	"testing"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/internal/api/apitest"
)

// lowerAndDispute asks for 80.00, pays 40.00, upholds a claim of 40.00 more, pays 25.00 and closes the rest.
func lowerAndDispute(s *clearingSite) string {
	ctx, owner := s.t.Context(), s.As(apitest.Owner).Merchant("m1")
	s.must(nil, s.platform().PutOrder(ctx, "T260074", types.OrderFacts{State: "completed", Customer: "buyer074", Payee: "bank:6200000000000013, 刘梅", Total: apitest.CNY("300.00")}))
	ask := func(amount, replaces, earlier string) string {
		return s.site.ask(apitest.Agent, types.PayoutRequest{OrderNo: "T260074", Money: apitest.CNY(amount), Reason: "quality", Replaces: replaces, Earlier: earlier}).PayoutNo
	}
	first := ask("80.00", "", "")
	s.must(owner.Cancel(ctx, first, "too much"))
	no := ask("40.00", first, "")
	s.approveAndPay(no)
	s.must(s.platform().Contest(ctx, no, types.DisputeOpen{Kind: "underpaid", Side: "customer", Claimed: new(apitest.CNY("40.00")), Why: "I was promised <80>"}))
	s.must(s.platform().ResolveDispute(ctx, no, no+"-D1", types.DisputeResolve{Outcome: "upheld", Reason: "Amy did promise 80"}))
	s.approveAndPay(ask("25.00", "", no))
	s.must(owner.CloseUnpaid(ctx, []string{no + "-D1"}, "Gave a 15 yuan coupon"))
	return no
}

func TestEveryPageOpensWithTheOrder(t *testing.T) {
	t.Parallel()
	s := newTypingShop(t)
	no := lowerAndDispute(s)
	replay, dispute := payoutAddress(no)+"/replay", caseAddress(no+"-D1")
	for _, at := range []string{replay, dispute, dispute + "/file"} {
		s.wang.get(at).has(t, "65.00", "15.00", "80.00", "Gave a 15 yuan coupon", "promised &lt;80&gt;")
	}
	copied := s.wang.get(dispute + "/copy")
	copied.has(t, "65.00", "15.00")
	copied.lacks(t, "80.00", "coupon", "amy", "too much")

	s.wang.get(replay).has(t, `id="proof">`, `id="rules">`)
	typed := s.sendToCard("", "r1", "20.00", "6200000000000021", "PAID")
	s.wang.get(payoutAddress(typed)+"/replay").has(t, `id="proof" open>`, english("overview.typed"))
}
