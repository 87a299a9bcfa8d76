package records

import (
	"testing"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/internal/api/apitest"
	"github.com/amends-ledger/amends/internal/console/parts"
	"github.com/amends-ledger/amends/internal/console/shell"
	"github.com/amends-ledger/amends/internal/dev/test/consoletest"
)

// lowerAndDispute asks for 80.00, pays 40.00, upholds a claim of 40.00 more, pays 25.00 and closes the rest.
func lowerAndDispute(s *consoletest.ClearingSite) string {
	ctx, owner := s.T.Context(), s.As(apitest.Owner).Merchant("m1")
	s.Must(nil, s.Platform().PutOrder(ctx, "T260074", types.OrderFacts{State: "completed", Customer: "buyer074", Payee: "bank:6200000000000013, 刘梅", Total: apitest.CNY("300.00")}))
	ask := func(amount, replaces, earlier string) string {
		return s.Site.Ask(apitest.Agent, types.PayoutRequest{OrderNo: "T260074", Money: apitest.CNY(amount), Reason: "quality", Replaces: replaces, Earlier: earlier}).PayoutNo
	}
	first := ask("80.00", "", "")
	s.Must(owner.Cancel(ctx, first, "too much"))
	no := ask("40.00", first, "")
	s.ApproveAndPay(no)
	s.Must(s.Platform().Contest(ctx, no, types.DisputeOpen{Kind: "underpaid", Side: "customer", Claimed: new(apitest.CNY("40.00")), Why: "I was promised <80>"}))
	s.Must(s.Platform().ResolveDispute(ctx, no, no+"-D1", types.DisputeResolve{Outcome: "upheld", Reason: "Amy did promise 80"}))
	s.ApproveAndPay(ask("25.00", "", no))
	s.Must(owner.CloseUnpaid(ctx, []string{no + "-D1"}, "Gave a 15 yuan coupon"))
	return no
}

func TestEveryPageOpensWithTheOrder(t *testing.T) {
	t.Parallel()
	s := consoletest.NewTypingShop(t)
	no := lowerAndDispute(s)
	replay, dispute := shell.PayoutAddress(no)+"/replay", parts.CaseAddress(no+"-D1")
	for _, at := range []string{replay, dispute, dispute + "/file"} {
		s.Wang.Get(at).Has(t, "65.00", "15.00", "80.00", "Gave a 15 yuan coupon", "promised &lt;80&gt;")
	}
	copied := s.Wang.Get(dispute + "/copy")
	copied.Has(t, "65.00", "15.00")
	copied.Lacks(t, "80.00", "coupon", "amy", "too much")

	s.Wang.Get(replay).Has(t, `id="proof">`, `id="rules">`)
	typed := s.SendToCard("", "r1", "20.00", "6200000000000021", "PAID")
	s.Wang.Get(shell.PayoutAddress(typed)+"/replay").Has(t, `id="proof" open>`, consoletest.English("overview.typed"))
}
