package payout_test

import (
	"context"
	"errors"
	"testing"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/client"
	"github.com/amends-ledger/amends/internal/api"
	"github.com/amends-ledger/amends/internal/api/apitest"
	"github.com/amends-ledger/amends/internal/payout"
	"github.com/amends-ledger/amends/rails"
)

const account = "alipay:13812340001, Li Lei"

// smallRail pays up to 20.00 to an account. It is its merchant's only rail.
type smallRail struct {
	payout.Rails
	rails.Rail
}

func (smallRail) Name() string                                        { return "small" }
func (smallRail) Accounts() []string                                  { return []string{rails.KindAlipay} }
func (smallRail) InSandbox() bool                                     { return false }
func (r smallRail) Choose(string) (rail rails.Rail, name, why string) { return r, "", "" }

func (smallRail) Check(p rails.Payment) error {
	if p.Account.ID == "" || p.Money.Minor > 20_00 {
		return errors.New("pays up to 20.00 to an account")
	}
	return nil
}

func check(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

func openShop(t *testing.T) *apitest.World { return openShopWith(t, smallRail{}, false) }

func openShopWith(t *testing.T, connected payout.Rails, claimPage bool) *apitest.World {
	w, err := apitest.Open(t.Context(), func(o *api.Options) {
		o.PayoutRouter = &payout.Router{
			Ledger: o.Ledger, RailsOf: func(string) payout.Rails { return connected },
			Claims: claimPage, ClaimPage: claimPage,
			ReadAccount: func(ctx context.Context, pseudonym string) (a rails.Account, wrong, err error) {
				value, _, err := o.Vault.Reveal(ctx, pseudonym)
				a, _ = rails.ReadAccount(value) // a customer's name is no account
				return a, nil, err
			},
		}
	})
	check(t, err)
	t.Cleanup(func() { check(t, w.Close()) })
	check(t, w.Shop(t.Context()))
	return w
}

func putOrder(t *testing.T, w *apitest.World, customer, payee string) {
	t.Helper()
	facts := types.OrderFacts{State: "completed", Customer: customer, Payee: payee, Total: apitest.CNY("300.00")}
	check(t, w.As(apitest.Platform).Merchant("m1").PutOrder(t.Context(), "r1", facts))
}

func TestRangeEndsWhereTheRailDoes(t *testing.T) {
	t.Parallel()
	w := openShop(t)
	putOrder(t, w, "lily", account)
	limits, err := w.As(apitest.Agent).Merchant("m1").PayoutLimits(t.Context(), "r1", "")
	check(t, err)
	want := types.AmountRange{WithoutApproval: apitest.CNY("20.00"), Maximum: apitest.CNY("20.00")}
	if limits.Range == nil || *limits.Range != want {
		t.Errorf("the range is %+v, want %+v", limits.Range, want)
	}
}

func TestRetryMayNameAnAccountThatCanNoLongerBeReused(t *testing.T) {
	t.Parallel()
	w, ctx := openShop(t), t.Context()
	amy := w.As(apitest.Agent).Merchant("m1")
	putOrder(t, w, "lily", "")
	typed, err := amy.RequestPayout(ctx, types.PayoutRequest{OrderNo: "r1", Reason: "shipping", Money: apitest.CNY("5.00"), Payee: account})
	check(t, err)
	q := types.PayoutRequest{OrderNo: "r1", Reason: "quality", Money: apitest.CNY("6.00"), PayeeOf: typed.Value.PayoutNo}
	first, err := amy.RequestPayout(ctx, q, client.WithKey("reuse"))
	check(t, err)

	putOrder(t, w, "rose", "")
	again, err := amy.RequestPayout(ctx, q, client.WithKey("reuse"))
	if err != nil || !again.Replayed || again.Value.PayoutNo != first.Value.PayoutNo {
		t.Errorf("the retry got %+v, %v", again, err)
	}
	_, err = amy.RequestPayout(ctx, q)
	if p, _ := errors.AsType[*types.Problem](err); p == nil || len(p.Errors) != 1 || p.Errors[0].Location != "body.payee_of" {
		t.Errorf("a new request got %v, want payee_of to be rejected", err)
	}
}

func TestRetryWithAnArticleOutlastsItsOrdersNumber(t *testing.T) {
	t.Parallel()
	w, ctx := openShop(t), t.Context()
	platform, amy := w.As(apitest.Platform).Merchant("m1"), w.As(apitest.Agent).Merchant("m1")
	facts := types.OrderFacts{State: "completed", Customer: "lily", Payee: account, Total: apitest.CNY("300.00")}
	part := types.OrderPut{OrderNo: "r1", OrderFacts: facts}
	part.Item = "Tea"
	_, err := platform.PutOrders(ctx, []types.OrderPut{part})
	check(t, err)
	q := types.PayoutRequest{OrderNo: "r1", Reason: "quality", Money: apitest.CNY("5.00"), Article: "Tea"}
	first, err := amy.RequestPayout(ctx, q, client.WithKey("tea"))
	check(t, err)

	whole := types.OrderPut{OrderNo: "main", OrderFacts: facts}
	whole.OtherNumbers = &[]string{"r1"}
	_, err = platform.PutOrders(ctx, []types.OrderPut{whole})
	check(t, err)
	again, err := amy.RequestPayout(ctx, q, client.WithKey("tea"))
	if err != nil || !again.Replayed || again.Value.PayoutNo != first.Value.PayoutNo {
		t.Errorf("the retry got %+v, %v", again, err)
	}
	q.Article = "Cups"
	_, err = amy.RequestPayout(ctx, q, client.WithKey("tea"))
	if p, _ := errors.AsType[*types.Problem](err); p == nil || p.Code != "IDEMPOTENCY_KEY_REUSED" {
		t.Errorf("another article under that key got %v", err)
	}
}
