package apitest

import (
	"context"
	"net/http"
	"net/http/httptest"
	"time"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/client"
	"github.com/amends-ledger/amends/internal/dev/test/poll"
	"github.com/amends-ledger/amends/internal/dev/test/testpolicy"
)

// Tokens of the people of a shop, and around it.
const (
	Platform = client.Token("platform::market")
	Auditor  = client.Token("auditor::eve")
	Finance  = client.Token("finance::fay")
	Owner    = client.Token("owner:m1:boss")
	Agent    = client.Token("agent:m1:amy")
	Foreign  = client.Token("owner:m2:chief")
)

// As is a client of the service, without a connection.
func (w *World) As(token client.Token) *client.Client {
	c, err := client.New("http://localhost", client.Options{Tokens: token, Transport: direct{w.Server}, Patience: poll.Timeout})
	if err != nil {
		panic(err)
	}
	return c
}

// direct hands requests to a handler. It is for answers that end.
type direct struct{ http.Handler }

func (d direct) RoundTrip(r *http.Request) (*http.Response, error) {
	in := r.Clone(r.Context())
	in.RequestURI = r.URL.RequestURI()
	if in.Body == nil {
		in.Body = http.NoBody
	}
	out := httptest.NewRecorder()
	d.ServeHTTP(out, in)
	return out.Result(), nil
}

// Shop makes merchant m1 with owner boss and agent amy, who may pay, CNY 1000.00 and the
// orders o1 to o3, in which a customer each paid CNY 300.00.
func (w *World) Shop(ctx context.Context) error {
	if err := w.Register(ctx); err != nil {
		return err
	}
	boss, m := w.As(Owner).Merchant("m1"), w.As(Platform).Merchant("m1")
	daily := CNY("500.00")
	for _, step := range []func() (client.Answer[types.Changed], error){
		func() (client.Answer[types.Changed], error) { return boss.OpenService(ctx, "1") },
		func() (client.Answer[types.Changed], error) {
			return m.Credit(ctx, types.Movement{Money: CNY("1000.00"), Reference: "bank-1"})
		},
		func() (client.Answer[types.Changed], error) {
			return boss.AddAgent(ctx, types.Operator{ID: "amy", Phone: "+8613900139000"})
		},
		func() (client.Answer[types.Changed], error) {
			return boss.GrantPermissions(ctx, "amy", []string{"view", "initiate", "export"})
		},
		func() (client.Answer[types.Changed], error) {
			return boss.SetQuota(ctx, "amy", types.QuotaPut{DailyAmount: &daily, DailyCount: 30})
		},
	} {
		_, err := step()
		if err != nil {
			return err
		}
	}
	return w.Orders(ctx, "o1", "o2", "o3")
}

// Register makes merchant m1 with owner boss, who has opened nothing yet.
func (w *World) Register(ctx context.Context) error {
	market := w.As(Platform)
	policy := testpolicy.JSON(testpolicy.Plain("CNY"))
	if _, err := market.PublishPolicy(ctx, "standard", policy); err != nil {
		return err
	}
	_, err := market.Merchant("m1").Put(ctx, types.MerchantPut{
		Profile: types.MerchantProfile{
			Mode: "POP-SOP", SelfAfterSales: true, WalletOpen: true, Zone: "Asia/Shanghai", Currency: "CNY", Policy: "standard",
		},
		Owner: &types.Operator{ID: "boss", Phone: "+8613800138000"},
	})
	return err
}

// Orders states the facts of orders of m1.
func (w *World) Orders(ctx context.Context, nos ...string) error {
	placed := w.clock.Now().Add(-24 * time.Hour)
	for _, no := range nos {
		if err := w.As(Platform).Merchant("m1").PutOrder(ctx, no, types.OrderFacts{
			State: "completed", Customer: "buyer-" + no, Total: CNY("300.00"), PlacedAt: &placed, CompletedAt: &placed,
		}); err != nil {
			return err
		}
	}
	return nil
}

// Code is the code of a payout of m1, when it was sent.
func (w *World) Code(ctx context.Context, payout string) (string, error) {
	for {
		code, err := w.inbox.Code(ctx, "m1", payout)
		if err == nil || ctx.Err() != nil {
			return code, err
		}
		select {
		case <-time.After(5 * time.Millisecond):
		case <-ctx.Done():
		}
	}
}

// CNY is an amount.
func CNY(amount string) types.Money { return types.Money{Amount: amount, Currency: "CNY"} }
