package purchase_test

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/client"
	"github.com/amends-ledger/amends/internal/api/apitest"
)

// ways are those by which an order's facts arrive.
var ways = map[string]func(w *world, no string, facts types.OrderFacts){
	"put": (*world).put,
	"batch": func(w *world, no string, facts types.OrderFacts) {
		w.must(w.platform.PutOrders(w.ctx, []types.OrderPut{{OrderNo: no, OrderFacts: facts}}))
	},
	"file":    func(w *world, no string, facts types.OrderFacts) { w.upload(w.platform, no, facts) },
	"source":  (*world).fetch,
	"request": (*world).state,
	"batch of requests": func(w *world, no string, facts types.OrderFacts) {
		w.must(w.platform.Batch(w.ctx, []types.BatchRequest{{PayoutRequest: stating(no, facts)}}, client.As("agent/amy")))
	},
}

const (
	overLimit = "ORDER_AMOUNT_EXCEEDED"
	stopped   = "ORDER_STATE_FORBIDDEN"
	conflict  = "ORDER_CONFLICT"
)

// restrictions each refuse a payout of 20.00, until their end is stated.
var restrictions = map[string]struct {
	begin, end func(*types.OrderFacts)
	code       string
}{
	"refund":       {refunded(75), refunded(0), overLimit},
	"cancellation": {inState("cancelled"), inState("completed"), stopped},
	"lock":         {inState("locked"), inState("completed"), stopped},
}

func secondsLater(o *types.OrderFacts) { o.PlacedAt = new(o.PlacedAt.Add(37 * time.Second)) }

func TestNoRestrictionIsLostBetweenTwoWays(t *testing.T) {
	t.Parallel()
	for first, learn := range ways {
		for second, update := range ways {
			t.Run(first+", then "+second, func(t *testing.T) {
				t.Parallel()
				w, n := open(t), 0
				for kind, r := range restrictions {
					for name, c := range map[string]struct {
						later []func(*types.OrderFacts)
						want  string
					}{
						"omitted by a newer one":    {[]func(*types.OrderFacts){atVersion("3")}, r.code},
						"omitted by an undated one": {nil, r.code},
						"omitted, seconds apart":    {[]func(*types.OrderFacts){atVersion("3"), secondsLater}, r.code},
						"ended by an older one":     {[]func(*types.OrderFacts){atVersion("1"), r.end}, r.code},
						"ended by the same one":     {[]func(*types.OrderFacts){atVersion("2"), r.end}, r.code},
						"ended by a newer one":      {[]func(*types.OrderFacts){atVersion("3"), r.end}, ""},
					} {
						for _, storedBefore := range []bool{false, true} {
							n++
							no := fmt.Sprint("n", n)
							byCopy := strings.Contains(second, "request")
							endsLock := kind == "lock" && !storedBefore && strings.Contains(first, "request")
							c := c
							if byCopy && !endsLock { // a copy ends only the lock of an order that is not stored
								c.want = r.code
							}
							if storedBefore {
								w.put(no, sale(no, inState("completed"), atVersion("1")))
							}
							learn(w, no, sale(no, atVersion("2"), r.begin))
							later := sale(no, c.later...)
							if second == "request" { // its own decision must know too
								q := types.PayoutRequest{OrderNo: no, Order: &later, Money: yuan(20), Reason: "quality"}
								if got := w.codeOf(w.platform.CheckPayout(w.ctx, q, client.As("agent/amy"))); got != c.want {
									t.Errorf("a %s, %s, stored before %t: that request gets %q, want %q", kind, name, storedBefore, got, c.want)
								}
							}
							update(w, no, later)
							got := w.verdict(no)
							if !storedBefore && strings.Contains(first, "request") && strings.Contains(second, "request") {
								expect(t, "an order that no update has given", got, "ORDER_MISSING")
								w.put(no, sale(no))
								got = w.verdict(no)
							}
							if got != c.want {
								t.Errorf("a %s, %s, stored before %t: the next request gets %q, want %q", kind, name, storedBefore, got, c.want)
							}
						}
					}
				}
			})
		}
	}
}

func TestUndatedRequestOnlyNarrows(t *testing.T) {
	t.Parallel()
	w := open(t)
	for kind, r := range restrictions {
		w.put(kind, sale(kind, inState("completed"), atVersion("5")))
		w.state(kind, sale(kind, r.begin, func(o *types.OrderFacts) { o.Total, o.Customer = yuan(900), "" }))
		o, err := w.agent.Order(w.ctx, kind)
		w.check(err)
		if got := w.verdict(kind); got != r.code || *o.Paid != yuan(80) || o.Customer == "" {
			t.Errorf("after a %s, a request gets %q, and the order is %+v", kind, got, o)
		}
		w.state(kind, sale(kind, r.end))
		expect(t, "after a request that denies the "+kind, w.verdict(kind), r.code)
	}
}

func TestUndatedRequestOutlastsUpdatesFromBeforeIt(t *testing.T) {
	t.Parallel()
	w := open(t)
	changed := func(ago time.Duration) func(*types.OrderFacts) {
		return func(o *types.OrderFacts) { o.ChangedAt = new(time.Now().Add(-ago)) }
	}
	for kind, r := range restrictions {
		w.put(kind, sale(kind, inState("completed"), changed(3*time.Hour)))
		w.state(kind, sale(kind, r.begin))
		for _, c := range []struct {
			ago  time.Duration
			want string
		}{{2 * time.Hour, r.code}, {time.Hour, r.code}, {time.Second, ""}} {
			w.put(kind, sale(kind, r.end, changed(c.ago)))
			if got := w.verdict(kind); got != c.want {
				t.Errorf("a %s, ended %s before the request: got %q, want %q", kind, c.ago, got, c.want)
			}
		}
	}
}

func TestUndatedRequestLeavesAccountAndTotal(t *testing.T) {
	t.Parallel()
	w := open(t)
	w.put("a", sale("a", refunded(5), func(o *types.OrderFacts) { o.Payee = "alipay:13812340001, Li Lei" }))
	w.state("a", sale("a", func(o *types.OrderFacts) { o.Payee, o.Total = "alipay:13912349999, Li Lei", yuan(130) }))
	o, err := w.agent.Order(w.ctx, "a")
	w.check(err)
	if !strings.Contains(o.Payee, "0001") || *o.Paid != yuan(80) || o.Refunded != yuan(5) {
		t.Errorf("the order is %+v", o)
	}
}

func TestRememberedOrderKeepsTheAccountOfAWaitingPayout(t *testing.T) {
	t.Parallel()
	w := open(t)
	facts := sale("a", func(o *types.OrderFacts) { o.Payee = "alipay:13812340001, Li Lei" })
	asked, err := w.platform.RequestPayout(w.ctx, types.PayoutRequest{OrderNo: "a", Order: &facts, Money: yuan(5), Reason: "quality"}, client.As("agent/amy"))
	w.check(err)
	w.state("a", sale("a", refunded(5)))
	code, err := w.Code(w.ctx, asked.Value.PayoutNo)
	w.check(err)
	w.must(w.agent.Confirm(w.ctx, asked.Value.PayoutNo, code))
}

func TestWhatTheOwnerUploadedOutlastsAnOmission(t *testing.T) {
	t.Parallel()
	w := open(t)
	w.must(w.platform.SetOrderUploads(w.ctx, true))
	for way, update := range ways {
		for kind, r := range restrictions {
			no := way + " " + kind
			w.upload(w.owner, no, sale(no, r.begin))
			later := sale(no, atVersion("2"))
			q := types.PayoutRequest{OrderNo: no, Order: &later, Money: yuan(20), Reason: "quality"}
			stated := w.codeOf(w.platform.CheckPayout(w.ctx, q, client.As("agent/amy")))
			update(w, no, later)
			if got := w.verdict(no); got != r.code || stated != r.code {
				t.Errorf("%s: got %q, and %q with the order in the request", no, got, stated)
			}
		}
	}
}

func TestRequestsThatAreNotRemembered(t *testing.T) {
	t.Parallel()
	w := open(t)
	w.state("plain", sale("plain", inState("completed")))
	if got := w.verdict("plain"); got != "ORDER_MISSING" {
		t.Errorf("an unknown order without a restriction: %q", got)
	}

	w.put("dry", sale("dry"))
	q := stating("dry", sale("dry", inState("cancelled")))
	w.codeOf(w.platform.CheckPayout(w.ctx, q, client.As("agent/amy")))
	w.must(w.platform.CheckBatch(w.ctx, []types.BatchRequest{{PayoutRequest: q}}, client.As("agent/amy"), client.WithKey("batch")))
	if got := w.verdict("dry"); got != "" {
		t.Errorf("after dry runs: %q", got)
	}

	q = stating("retry", sale("retry", inState("locked")))
	w.request(q, client.WithKey("locked"))
	w.put("retry", sale("retry", inState("completed")))
	w.request(q, client.WithKey("locked"))
	if got := w.verdict("retry"); got != "" {
		t.Errorf("after a retry: %q", got)
	}
}

func TestNewerRequestOnlyLimitsItsOrder(t *testing.T) {
	t.Parallel()
	const old, corrected = "alipay:13812340001, Li Lei", "alipay:13912349999, Li Lei"
	for name, c := range map[string]struct {
		change       func(*types.OrderFacts)
		total, payee string
	}{
		"total":   {func(o *types.OrderFacts) { o.Total, o.Customer = yuan(60), "" }, "60.00", "0001"},
		"account": {func(o *types.OrderFacts) { o.Payee = corrected }, "80.00", "0001"},
	} {
		w := open(t)
		w.put("a", sale("a", atVersion("1"), func(o *types.OrderFacts) { o.Payee, o.Item = old, "Teapot" }))
		w.state("a", sale("a", atVersion("2"), c.change, func(o *types.OrderFacts) { o.Item = "ignored" }))
		o, err := w.agent.Order(w.ctx, "a")
		w.check(err)
		if o.Paid.Amount != c.total || !strings.Contains(o.Payee, c.payee) || o.Customer == "" || o.Item != "Teapot" {
			t.Errorf("%s: the order is %+v", name, o)
		}
	}
}

func TestRequestThatIsRememberedCanBeConfirmed(t *testing.T) {
	t.Parallel()
	w := open(t)
	w.put("a", sale("a", atVersion("1")))
	facts := sale("a", refunded(10), func(o *types.OrderFacts) { o.Payee = "alipay:13812340001, Li Lei" })
	asked, err := w.platform.RequestPayout(w.ctx, types.PayoutRequest{OrderNo: "a", Order: &facts, Money: yuan(5), Reason: "quality"}, client.As("agent/amy"))
	w.check(err)
	code, err := w.Code(w.ctx, asked.Value.PayoutNo)
	w.check(err)
	w.must(w.agent.Confirm(w.ctx, asked.Value.PayoutNo, code))
}

func TestRefundThatARequestStatesOfAPart(t *testing.T) {
	t.Parallel()
	w := open(t)
	w.put("main", sale("main", listing("p1", "p2"), func(o *types.OrderFacts) { o.TrackingNumbers = &[]string{"SF1"} }))
	for _, c := range []struct {
		no                  string
		total, stated, want int
	}{{"p1", 40, 10, 10}, {"p2", 40, 20, 30}, {"p2", 40, 25, 35}, {"p1", 80, 35, 35}, {"SF1", 80, 30, 35}, {"SF1", 80, 50, 50}} {
		w.state(c.no, sale("main", costing(c.total), refunded(c.stated)))
		o, err := w.agent.Order(w.ctx, c.no)
		w.check(err)
		if o.OrderNo != "main" || o.Refunded != yuan(c.want) {
			t.Errorf("after %d on %s, it finds %s with %s refunded", c.stated, c.no, o.OrderNo, o.Refunded.Amount)
		}
	}
}

func TestPartsThatARequestListsJoinTheStoredOnes(t *testing.T) {
	t.Parallel()
	w := open(t)
	w.put("main", sale("main", listing("p1")))
	w.state("main", sale("main", listing("p2")))
	o, err := w.agent.Order(w.ctx, "p2")
	w.check(err)
	if got := fmt.Sprint(o.OrderNo, o.OtherNumbers); got != "main&[p1 p2]" {
		t.Errorf("got %s", got)
	}
}

func TestSameNumberOfAnotherSale(t *testing.T) {
	t.Parallel()
	w := open(t)
	w.put("own", sale("own", refunded(75)))
	for _, no := range []string{"shared", "alike"} {
		w.must(w.As(apitest.Platform).Merchant("-").PutOrders(w.ctx, []types.OrderPut{{OrderNo: no, OrderFacts: sale(no, refunded(75))}}))
	}
	for no, c := range map[string]struct {
		facts types.OrderFacts
		want  string
	}{
		"own":    {sale("another", secondsLater), conflict},
		"shared": {sale("another", secondsLater), conflict},
		"alike":  {sale("alike", secondsLater), overLimit},
	} {
		q := types.PayoutRequest{OrderNo: no, Order: &c.facts, Money: yuan(20), Reason: "quality"}
		if got := w.request(q); got != c.want {
			t.Errorf("%s: got %q, want %q", no, got, c.want)
		}
	}
}

func TestRefundsOfPartsAddUpAcrossWays(t *testing.T) {
	t.Parallel()
	half := func(o *types.OrderFacts) { o.Total = yuan(40) }
	for recordedFor, want := range map[string]int{"p2": 35, "p1": 65} {
		w := open(t)
		w.put("p1", sale("main", half))
		w.put("p2", sale("main", half, refunded(35)))
		w.must(w.platform.ObserveRefund(w.ctx, recordedFor, types.Refund{Money: yuan(30), Reference: "r1"}))
		w.put("main", sale("main", listing("p1", "p2")))
		o, err := w.agent.Order(w.ctx, "main")
		w.check(err)
		if o.Refunded != yuan(want) {
			t.Errorf("with a recorded refund of %s, %s is refunded", recordedFor, o.Refunded.Amount)
		}
	}
}
