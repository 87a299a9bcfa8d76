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
	"github.com/amends-ledger/amends/internal/workflow"
	"github.com/amends-ledger/amends/projections"
	"github.com/amends-ledger/amends/projections/projtest"
	"github.com/amends-ledger/amends/projections/records"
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
	impatient := http.HandlerFunc(func(out http.ResponseWriter, r *http.Request) {
		behind.ServeHTTP(out, r.WithContext(workflow.WithWaitLimit(r.Context(), time.Millisecond)))
	})
	for order, want := range map[string]string{"returned": "VIEW_BEHIND", "new": "AWAITING_SMS"} {
		row := `{"order_no":"` + order + `","money":{"amount":"3.21","currency":"CNY"},"reason":"quality"}`
		got := w.at(impatient, asOwner, "POST", m1+"/payouts:batch?dry_run=true", row, "Content-Type", "application/x-ndjson")
		if !bytes.Contains(got.body, []byte(want)) {
			t.Errorf("order %s: %s, want %s", order, got.body, want)
		}
	}
}

func TestNewPayoutIsReadWithoutTheView(t *testing.T) {
	t.Parallel()
	w := newWorld(t)
	w.open()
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
	o.Runner, stop = projtest.Start(t, o.Store, o.Views, []*projections.View{records.View()}, projections.RunnerOptions{})
	t.Cleanup(stop)
	if err := o.Runner.WaitFor(t.Context(), 1); err != nil {
		t.Fatal(err)
	}
	hangs.Store(true)
	behind := New(o)

	var asked types.PayoutReceipt
	w.want(w.send(asOwner, "POST", m1+"/payouts", w.payoutOf("o1", "1.00"), "Idempotency-Key", "k"), 201, &asked)
	path := m1 + "/payouts/" + asked.PayoutNo
	poll.Until(t, "the events give the same response as the view", func() bool { // the payout may advance in between
		want, got := w.send(asOwner, "GET", path+"?min_position=0", nil), w.at(behind, asOwner, "GET", path, "")
		return got.StatusCode == 200 && bytes.Equal(got.body, want.body)
	})
	w.want(w.at(behind, asOwner, "GET", path+"?min_position=0", ""), 404, nil)
}
