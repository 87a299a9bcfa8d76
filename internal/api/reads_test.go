package api

import (
	"bytes"
	"net/http"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/dev/test/poll"
	"github.com/amends-ledger/amends/internal/dev/test/projtest"
	"github.com/amends-ledger/amends/internal/workflow"
	"github.com/amends-ledger/amends/projections"
	"github.com/amends-ledger/amends/projections/records"
	"github.com/amends-ledger/amends/projections/wallet"
)

// stuckServer is a second server on the world's log, whose view hangs in its first batch.
func (w *world) stuckServer(t *testing.T, batch int) *Server {
	stuck := make(chan struct{})
	arrive := sync.OnceFunc(func() { close(stuck) })
	o := w.options
	o.Metrics, o.Exports = nil, t.TempDir()
	lazyRoutes(&o)
	o.Views = projtest.SQLite(t)(t, projections.Options{Statement: func(sql string) error {
		if strings.HasPrefix(sql, "UPDATE projection_generations SET position") {
			arrive()
			<-t.Context().Done()
		}
		return nil
	}})
	var stop func()
	o.Runner, stop = projtest.Start(t, o.Store, o.Views, []*projections.View{records.View()}, projections.RunnerOptions{Batch: batch})
	t.Cleanup(stop)
	<-stuck
	return New(o)
}

// stalledServer is a second server on the world's log, whose views have the events so far and take no more.
func (w *world) stalledServer(t *testing.T) *Server {
	var hangs atomic.Bool
	o := w.options
	o.Metrics, o.Exports = nil, ""
	o.Views = projtest.SQLite(t)(t, projections.Options{Statement: func(string) error {
		if hangs.Load() {
			<-t.Context().Done()
		}
		return nil
	}})
	var stop func()
	o.Runner, stop = projtest.Start(t, o.Store, o.Views, []*projections.View{records.View(), wallet.View()}, projections.RunnerOptions{})
	t.Cleanup(stop)
	views := workflow.Reader{Store: o.Store, Runner: o.Runner}
	if err := views.WaitForTail(workflow.WithUnlimitedWait(t.Context())); err != nil {
		t.Fatal(err)
	}
	hangs.Store(true)
	return New(o)
}

// impatient gives up at once on a view that is behind.
func impatient(s *Server) http.Handler {
	return http.HandlerFunc(func(out http.ResponseWriter, r *http.Request) {
		s.ServeHTTP(out, r.WithContext(workflow.WithWaitLimit(r.Context(), time.Millisecond)))
	})
}

// Views that lack a payout must not answer 404, unless the caller chose not to wait.
func TestReadsWhileViewsAreBehind(t *testing.T) {
	t.Parallel()
	for _, c := range []struct {
		name, path string
		batch      int // a log of more events than this is rebuilt, and a shorter one is waited for
		status     int
	}{
		{"payout", "/payouts/NO", 1000, 503},
		{"list", "/payouts", 1000, 503},
		{"payout without waiting", "/payouts/NO?min_position=0", 1000, 404},
		{"list without waiting", "/payouts?min_position=0", 1000, 200},
		{"no view without waiting", "/service?min_position=0", 1000, 200},
		{"payout during a rebuild", "/payouts/NO", 2, 503},
		{"events during a rebuild", "/payouts/NO/events", 2, 503},
		{"list during a rebuild", "/payouts", 2, 503},
		{"list during a rebuild, without waiting", "/payouts?min_position=0", 2, 200},
	} {
		t.Run(c.name, func(t *testing.T) {
			t.Parallel()
			w := newWorld(t)
			w.open()
			var asked types.PayoutReceipt
			w.want(w.send(asOwner, "POST", m1+"/payouts", w.payoutOf("o1", "1.00"), "Idempotency-Key", "k"), 201, &asked)
			var got struct {
				Code      string
				Retryable bool
			}
			w.want(w.at(w.stuckServer(t, c.batch), asOwner, "GET", m1+strings.Replace(c.path, "NO", asked.PayoutNo, 1), ""), c.status, &got)
			if c.status == 503 && (got.Code != "VIEW_BEHIND" || !got.Retryable) {
				t.Errorf("problem %+v, want a retryable VIEW_BEHIND", got)
			}
		})
	}
}

func TestExportWaitsForItsView(t *testing.T) {
	t.Parallel()
	w := newWorld(t)
	w.open()
	rebuilding := w.stuckServer(t, 2)
	t.Cleanup(func() { rebuilding.Close() })
	var refused types.Problem
	w.want(w.at(rebuilding, asOwner, "POST", exportsOfM1, `{"what":"payouts"}`), 503, &refused)
	if refused.Code != "VIEW_BEHIND" || !refused.Retryable {
		t.Errorf("problem %+v, want a retryable VIEW_BEHIND", refused)
	}
	w.want(w.at(rebuilding, asOwner, "POST", exportsOfM1+"?min_position=0", `{"what":"payouts"}`), 202, nil)
	w.want(w.at(rebuilding, asOwner, "POST", exportsOfM1, `{"what":"events"}`), 202, nil)
}

// A view that is behind may not know yet that an order's payout has come back.
func TestBatchPreviewOfACompensatedOrderWaitsForItsView(t *testing.T) {
	t.Parallel()
	w := newWorld(t)
	w.open()
	w.order("new")
	w.process(domain.RecordReturned{Payout: w.paid("returned"), Code: "account_closed"}, "return")
	behind := w.stuckServer(t, 1000)
	t.Cleanup(func() { behind.Close() })
	for _, c := range []struct{ order, query, want string }{
		{"returned", "", "VIEW_BEHIND"},
		{"returned", "&min_position=0", "AWAITING_SMS"},
		{"new", "", "AWAITING_SMS"},
	} {
		row := `{"order_no":"` + c.order + `","money":{"amount":"3.21","currency":"CNY"},"reason":"quality"}`
		got := w.at(impatient(behind), asOwner, "POST", m1+"/payouts:batch?dry_run=true"+c.query, row, "Content-Type", "application/x-ndjson")
		if !bytes.Contains(got.body, []byte(c.want)) {
			t.Errorf("order %s%s: %s, want %s", c.order, c.query, got.body, c.want)
		}
	}
}

func TestDisputeIsReplayedWithoutWaiting(t *testing.T) {
	t.Parallel()
	w := newWorld(t)
	w.open()
	path := m1 + "/payouts/" + w.paid("o1")
	w.must(asPlatform, "POST", path+"/disputes", types.DisputeOpen{})
	behind := impatient(w.stalledServer(t))
	w.paid("o2")
	w.want(w.at(behind, asOwner, "GET", path+"/replay", ""), 503, nil)
	w.want(w.at(behind, asOwner, "GET", path+"/replay?min_position=0", ""), 200, nil)
}

func TestHintOffersNotToWaitOnlyWhereThatHelps(t *testing.T) {
	t.Parallel()
	w := unpaidWorld(t)
	replaced := w.failed("o1")
	w.replacement(replaced, "o1", "12.30")
	behind := impatient(w.stalledServer(t))
	w.paid("o2")
	for path, want := range map[string]bool{
		"/payouts": true,
		"/payouts/" + replaced + "/replay?min_position=0": false, // it waits for the replacement
		"/statements": false, // it has no such parameter
	} {
		var got types.Problem
		w.want(w.at(behind, asOwner, "GET", m1+path, ""), 503, &got)
		if got.Code != "VIEW_BEHIND" || strings.Contains(got.Hint, "min_position=0") != want {
			t.Errorf("%s: %s with the hint %q", path, got.Code, got.Hint)
		}
	}
}

func TestNewPayoutIsReadWithoutTheView(t *testing.T) {
	t.Parallel()
	w := newWorld(t)
	w.open()
	behind := w.stalledServer(t)

	var asked types.PayoutReceipt
	w.want(w.send(asOwner, "POST", m1+"/payouts", w.payoutOf("o1", "1.00"), "Idempotency-Key", "k"), 201, &asked)
	path := m1 + "/payouts/" + asked.PayoutNo
	poll.Until(t, "the events give the same response as the view", func() bool { // the payout may advance in between
		want, got := w.send(asOwner, "GET", path+"?min_position=0", nil), w.at(behind, asOwner, "GET", path, "")
		return got.StatusCode == 200 && bytes.Equal(got.body, want.body)
	})
	w.want(w.at(behind, asOwner, "GET", path+"?min_position=0", ""), 404, nil)
}
