package purchase_test

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"net/http"
	"net/http/httptest"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/client"
	"github.com/amends-ledger/amends/internal/api"
	"github.com/amends-ledger/amends/internal/api/apitest"
	"github.com/amends-ledger/amends/internal/importer"
	"github.com/amends-ledger/amends/internal/orders/shop"
	"github.com/amends-ledger/amends/internal/text/texts"
)

// world is the merchant m1, whose order source can be connected and disconnected.
type world struct {
	*apitest.World
	t                      *testing.T
	ctx                    context.Context
	platform, owner, agent client.Merchant
	options                api.Options
	sellers                int
	atSource               atomic.Pointer[types.OrderPut] // nil while no source is connected
}

var yesterday = time.Now().UTC().Add(-24 * time.Hour).Truncate(time.Minute)

// openSource starts a shop that knows only the order in atSource.
func (w *world) openSource() *shop.Shop {
	endpoint := httptest.NewServer(http.HandlerFunc(func(out http.ResponseWriter, r *http.Request) {
		if o := w.atSource.Load(); o != nil && o.OrderNo == r.FormValue("order_no") {
			_ = json.NewEncoder(out).Encode(o) // the lookup reports a broken response
			return
		}
		http.NotFound(out, r)
	}))
	w.t.Cleanup(endpoint.Close)
	source, err := shop.New(endpoint.URL, "whsec_"+strings.Repeat("bGFudGVy", 6), endpoint.Client())
	w.check(err)
	return source
}

func open(t *testing.T) *world {
	w := &world{t: t, ctx: t.Context()}
	source := w.openSource()
	var err error
	w.World, err = apitest.Open(w.ctx, func(o *api.Options) {
		w.options = *o
		o.Shop = func(string) (*shop.Shop, error) {
			if w.atSource.Load() == nil {
				return nil, nil
			}
			return source, nil
		}
	})
	w.check(err)
	t.Cleanup(func() { w.check(w.Close()) })
	w.check(w.Shop(w.ctx))
	w.platform, w.owner, w.agent = w.As(apitest.Platform).Merchant("m1"), w.As(apitest.Owner).Merchant("m1"), w.As(apitest.Agent).Merchant("m1")
	return w
}

func (w *world) check(err error) {
	w.t.Helper()
	if err != nil {
		w.t.Fatal(err)
	}
}

func (w *world) must(_ any, err error) {
	w.t.Helper()
	w.check(err)
}

func yuan(n int) types.Money { return apitest.CNY(fmt.Sprintf("%d.00", n)) }

// sale is an order of 80.00, with a customer of its own.
func sale(no string, changes ...func(*types.OrderFacts)) types.OrderFacts {
	facts := types.OrderFacts{Customer: "buyer-" + no, Total: yuan(80), PlacedAt: &yesterday}
	for _, change := range changes {
		change(&facts)
	}
	return facts
}

func inState(state string) func(*types.OrderFacts) {
	return func(o *types.OrderFacts) { o.State = state }
}

func refunded(n int) func(*types.OrderFacts) {
	return func(o *types.OrderFacts) { o.Refunded = new(yuan(n)) }
}

func atVersion(v string) func(*types.OrderFacts) { return func(o *types.OrderFacts) { o.Version = v } }

func listing(parts ...string) func(*types.OrderFacts) {
	return func(o *types.OrderFacts) { o.OtherNumbers = &parts }
}

// codeOf is the code of a refusal, or "" if there is none.
func (w *world) codeOf(_ any, err error) string {
	w.t.Helper()
	if p, refused := errors.AsType[*types.Problem](err); refused && (len(p.Failures) > 0 || p.Code == conflict || p.Code == "ORDER_AMBIGUOUS") {
		return p.Code
	}
	w.check(err)
	return ""
}

// verdict is what an agent's request for 20.00 would get.
func (w *world) verdict(no string) string {
	w.t.Helper()
	return w.codeOf(w.agent.CheckPayout(w.ctx, types.PayoutRequest{OrderNo: no, Money: yuan(20), Reason: "quality"}))
}

func (w *world) put(no string, facts types.OrderFacts) {
	w.t.Helper()
	w.check(w.platform.PutOrder(w.ctx, no, facts))
}

// stating is a request that the rules refuse, so that it leaves nothing but its order.
func stating(no string, facts types.OrderFacts) types.PayoutRequest {
	return types.PayoutRequest{OrderNo: no, Order: &facts, Money: yuan(1), Reason: "not_allowed"}
}

func (w *world) request(q types.PayoutRequest, opts ...client.Option) string {
	w.t.Helper()
	return w.codeOf(w.platform.RequestPayout(w.ctx, q, append(opts, client.As("agent/amy"))...))
}

func (w *world) state(no string, facts types.OrderFacts) { w.request(stating(no, facts)) }

func (w *world) fetch(no string, facts types.OrderFacts) {
	w.t.Helper()
	w.atSource.Store(&types.OrderPut{OrderNo: no, OrderFacts: facts})
	defer w.atSource.Store(nil)
	w.must(w.agent.Order(w.ctx, no))
}

// upload imports a file that has every column, and empty cells for what the order omits.
func (w *world) upload(to client.Merchant, no string, facts types.OrderFacts) {
	w.t.Helper()
	refund := ""
	if facts.Refunded != nil {
		refund = facts.Refunded.Amount
	}
	cells := []string{no, facts.Customer, facts.Total.Amount, "CNY", facts.PlacedAt.Format(time.RFC3339), facts.State, refund, facts.Version}
	file := "order_no,customer_account,total,currency,placed_at,state,refunded,version\n" + strings.Join(cells, ",") + "\n"
	in, err := importer.Open(strings.NewReader(file), importer.OrderForm, importer.Options{Say: texts.In("en").Say})
	w.check(err)
	defer in.Close()
	read, err := importer.ReadOrders(w.ctx, w.As(apitest.Platform), in, []string{"m1"})
	w.check(err)
	w.must(read.Store(w.ctx, to, func(int) {}))
}
