package raildispatch_test

import (
	"context"
	"errors"
	"slices"
	"strings"
	"testing"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/eventstore"
	"github.com/amends-ledger/amends/rails"
)

var (
	lost     = answer{err: errors.New("timeout")}
	notFound = answer{result: rails.Result{State: rails.NotFound}}
)

// lastOf is the last event of a type in the stream of merchant m.
func lastOf[E domain.Event](w *world) (last E) {
	for rec, err := range w.Store.ReadStream(context.Background(), domain.MerchantStream("m"), 0, eventstore.ReadOptions{}) {
		e, undecoded := domain.Decode(rec.Type, rec.Version, rec.Data)
		if err := errors.Join(err, undecoded); err != nil {
			w.T.Fatal(err)
		}
		if e, ok := e.(E); ok {
			last = e
		}
	}
	return last
}

// A rejected order fails the payout only with proof that no transfer exists.
func TestRejectedOrder(t *testing.T) {
	rejected := answer{err: &rails.Rejection{Code: "INVALID_REQUEST", Why: "the name of 62220212 is wrong"}}
	busy := answer{err: rails.ErrNotBegun}
	for name, c := range map[string]struct {
		pays, asks []answer
		want       domain.PayoutState
	}{
		"at once":                          {[]answer{rejected}, []answer{notFound}, domain.Failed},
		"after a call that was never made": {[]answer{busy, rejected}, []answer{notFound}, domain.Failed},
		"and the query is lost":            {[]answer{rejected}, []answer{lost, lost, notFound}, domain.Failed},
		"but the transfer exists":          {[]answer{rejected}, []answer{{result: rails.Result{State: rails.Paid}}}, domain.Paid},
		"after a lost order":               {[]answer{lost, rejected}, []answer{notFound}, domain.Unknown},
		"before and after a lost order":    {[]answer{rejected, lost, rejected}, []answer{lost, notFound}, domain.Unknown},
	} {
		t.Run(name, func(t *testing.T) {
			w := newWorld(t)
			w.merchant("m")
			own := &payer{name: "own", pays: c.pays, asks: c.asks}
			o := w.options()
			o.Rail, o.Payees = own, accounts{"cu_a": bea}
			d, _ := w.dispatch(o)
			w.Eventually(func() string { return "the dispatcher to catch up" }, func() bool { return d.Stats().Position > 0 })
			no := w.Request("m", "a", 500)
			if c.want == domain.Unknown {
				w.Eventually(func() string { return "further attempts" }, func() bool { return own.payments() > 4 })
				if is := d.Trouble("own"); is == nil || is.Code != "INVALID_REQUEST" || !strings.Contains(is.Do, "the name of **** is wrong") {
					t.Errorf("the rail's trouble is %+v", is)
				}
			}
			w.Eventually(func() string { return string(c.want) }, func() bool { return w.State("m").Payouts[no].State == c.want })
			if failed := lastOf[domain.PayoutFailed](w); c.want == domain.Failed && failed.Why != "the name of **** is wrong" {
				t.Errorf("it failed with %+v", failed)
			}
		})
	}
}

// configured is a payer whose orders depend on its settings, and that locks the money.
type configured struct {
	*payer
	settings string
}

func (c configured) OrderSettings() string { return c.settings }
func (configured) LocksOnOrder() bool      { return true }

func TestRetrySendsTheOriginalOrder(t *testing.T) {
	w := newWorld(t)
	w.merchant("m")
	own := &payer{name: "own", pays: []answer{lost}, asks: []answer{notFound}}
	o := w.options()
	o.Rail, o.Payees = configured{own, `{"remark":"sorry"}`}, accounts{"cu_a": bea}
	_, stop := w.dispatch(o)
	no := w.Request("m", "a", 500)
	w.Wait("m", no, "PayoutOutcomeUnknown")
	stop()
	own.pays, o.Rail = []answer{{result: rails.Result{State: rails.Paid, FundID: "F1"}}}, configured{own, `{"remark":"changed"}`}
	w.dispatch(o)
	w.Wait("m", no, "PayoutPaid")
	if first := own.got[0]; first.Settings != `{"remark":"sorry"}` || first.Reason == "" || len(slices.Compact(own.got)) != 1 {
		t.Errorf("the orders were %+v", own.got)
	}
	if last := lastOf[domain.PayoutPaid](w); last.FundID != "F1" || !w.State("m").Payouts[no].Locked {
		t.Errorf("it ended with %+v", last)
	}
}

// A payout whose response was lost is SUBMITTED again once the provider waits for the customer.
func TestWaitingForTheCustomer(t *testing.T) {
	for name, c := range map[string]struct {
		result        rails.Result
		link, trouble string
	}{
		"without a link":   {result: rails.Result{Confirming: true}},
		"with a long link": {result: rails.Result{Waits: strings.Repeat("%2B", 1024)}, link: strings.Repeat("%2B", 1024)},
		"with a link that cannot be stored": {
			result: rails.Result{Waits: strings.Repeat("x", domain.MaxConfirmLinkChars+1)}, trouble: "LINK_TOO_LONG",
		},
	} {
		t.Run(name, func(t *testing.T) {
			w := newWorld(t)
			w.merchant("m")
			c.result.State = rails.Pending
			o := w.options()
			o.Rail = &payer{name: "own", pays: []answer{lost}, asks: []answer{{result: c.result}}}
			d, _ := w.dispatch(o)
			no := w.Request("m", "a", 500)
			w.Wait("m", no, "PayeeAsked")
			w.Eventually(func() string { return "it to be counted" }, func() bool { return d.Confirming() == 1 })
			if p := w.State("m").Payouts[no]; p.State != domain.Submitted || !p.Confirming || p.Asked != c.link {
				t.Errorf("it is %s with a link of %d characters", p.State, len(p.Asked))
			}
			if is := d.Trouble("own"); (is != nil) != (c.trouble != "") || is != nil && is.Code != c.trouble {
				t.Errorf("the rail's trouble is %+v", is)
			}
		})
	}
}
