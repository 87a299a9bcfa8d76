package api

import (
	"errors"
	"fmt"
	"net/http/httptest"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/client"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/eventstore"
	"github.com/amends-ledger/amends/internal/api/query"
	"github.com/amends-ledger/amends/internal/clock/clocktest"
	"github.com/amends-ledger/amends/internal/dev/test/poll"
	"github.com/amends-ledger/amends/internal/eventlog/epochs/epochstest"
	"github.com/amends-ledger/amends/internal/eventlog/follow"
)

// lastKept is the last position that the restore of a restoredWorld kept. The log has grown past it.
const lastKept = 2

func restoredWorld(t *testing.T, cause domain.EpochCause, at time.Time) *world {
	return restartedWorld(t, func(w *world, _ *Options) { epochstest.Start(t, w.store, "e1", cause, lastKept, at) })
}

func (w *world) lost(r reply, lastKept int64) {
	w.t.Helper()
	if p := w.refusedWith(r, 409, "POSITION_LOST"); p.LastCommonPosition == nil || *p.LastCommonPosition != lastKept {
		w.t.Errorf("%s: the last common position is not %d: %s", r.Request.URL, lastKept, r.body)
	}
}

func (w *world) feedAfter(after any, headers ...string) reply {
	w.t.Helper()
	return w.send(asAuditor, "GET", fmt.Sprint("/v1/events?after=", after), nil, headers...)
}

func TestLostPositionOnEveryRoute(t *testing.T) {
	t.Parallel()
	w := restoredWorld(t, domain.EpochRestored, clocktest.Now())
	all := w.feedIDs("") // having read the new history does not vouch for other positions
	for _, at := range []int64{lastKept + 1, 1000} {
		for _, r := range []reply{
			w.feedAfter(at),
			w.feedAfter(fmt.Sprint(at, "&after_event=", all[0])),
			w.feedAfter(at, "Ledger-Epoch", query.FirstEpoch),
			w.feedAfter(fmt.Sprint(at, "&after_event=", all[lastKept]), "Ledger-Epoch", query.FirstEpoch), // a retry that got its old position
			w.send(asOwner, "GET", merchantPath+"/events", nil, "Last-Event-ID", number(at)),
			w.send(asOwner, "GET", merchantPath+"/changes?after="+number(at), nil),
			w.send(asOwner, "GET", merchantPath+"/payouts?changed_after="+number(at), nil),
			w.send(asOwner, "POST", merchantPath+"/exports", types.ExportRequest{What: "events", After: at}),
			w.send(asOwner, "POST", merchantPath+"/webhooks/wh_a:replay", types.WebhookReplay{Position: &at}),
		} {
			w.lost(r, lastKept)
		}
	}
	c, err := client.New(w.http.URL, client.Options{Tokens: client.Token(asAuditor)})
	if err != nil {
		t.Fatal(err)
	}
	for _, err = range c.Events(t.Context(), client.EventFilter{After: lastKept + 1, Follow: true}) {
		break
	}
	if p, ok := errors.AsType[*client.Problem](err); !ok || p.Code != "POSITION_LOST" || *p.LastCommonPosition != lastKept {
		t.Errorf("the client reports %v", err)
	}
}

func TestPositionsOfNewEpoch(t *testing.T) {
	t.Parallel()
	w := restoredWorld(t, domain.EpochRestored, clocktest.Now())
	all := w.feedIDs("")
	if got := w.want(w.feedAfter(lastKept), 200, nil).Header.Get("Ledger-Epoch"); got != "e1" {
		t.Errorf("the epoch is %q", got)
	}
	w.want(w.feedAfter(lastKept+1, "Ledger-Epoch", "e1"), 200, nil)
	w.want(w.feedAfter(lastKept+1, "Ledger-Epoch", query.CurrentEpoch), 200, nil)
	w.want(w.feedAfter(fmt.Sprint(lastKept+1, "&after_event=", all[lastKept])), 200, nil)
	ids := w.sse(t, merchantPath+"/events", "", 3)
	if next := w.sse(t, merchantPath+"/events", ids[1], 1); next[0] != ids[2] || !strings.Contains(ids[2], ":") {
		t.Errorf("after %s comes %s, want %s with its event's ID", ids[1], next[0], ids[2])
	}
}

// A client that knows only positions goes on from the last common one, also across a restart of the server.
func TestBarePositionsAfterRestore(t *testing.T) {
	t.Parallel()
	var o Options
	var stored sync.Map
	w := restartedWorld(t, func(w *world, first *Options) {
		epochstest.Start(t, w.store, "e1", domain.EpochRestored, lastKept, clocktest.Now())
		first.Readers = func(name string) follow.Keeper {
			k, _ := stored.LoadOrStore(name, &follow.Memory{})
			return k.(follow.Keeper)
		}
		o = *first
	})
	w.want(w.feedAfter(fmt.Sprint(lastKept, "&limit=1")), 200, nil)
	w.http.Close() // waits for the handler, which stores the position

	o.Exports = t.TempDir()
	server := New(o)
	defer server.Close()
	w.http = httptest.NewServer(server)
	defer w.http.Close()
	w.lost(w.feedAfter(lastKept+2), lastKept)
	w.want(w.feedAfter(lastKept+1), 200, nil)
	w.want(w.feedAfter(lastKept+2), 200, nil)
	w.lost(w.send(asOwner, "GET", merchantPath+"/events?after="+number(lastKept+2), nil), lastKept)
}

func TestBareExportsAfterRestore(t *testing.T) {
	t.Parallel()
	w := restoredWorld(t, domain.EpochRestored, clocktest.Now())
	after := int64(lastKept)
	for range 2 {
		var job types.Export
		w.want(w.send(asOwner, "POST", merchantPath+"/exports", types.ExportRequest{What: "events", After: after}), 202, &job)
		poll.For(t, func() error {
			if w.want(w.send(asOwner, "GET", merchantPath+"/exports/"+job.ID, nil), 200, &job); job.Manifest == nil {
				return fmt.Errorf("the export is %+v", job)
			}
			return nil
		})
		if after = job.Manifest.Position; after <= lastKept {
			t.Fatalf("the export ends at position %d", after)
		}
	}
}

func TestPositionsThatNoRestoreLost(t *testing.T) {
	t.Parallel()
	t.Run("only the database was restored", func(t *testing.T) {
		w := restoredWorld(t, domain.EpochDatabaseRestored, clocktest.Now())
		w.want(w.feedAfter(lastKept+1), 200, nil)
	})
	t.Run("long after the restore", func(t *testing.T) {
		w := restoredWorld(t, domain.EpochRestored, clocktest.Now().Add(-2*query.LostReach))
		w.want(w.feedAfter(lastKept+1), 200, nil)
	})
}

func TestTwoRestores(t *testing.T) {
	t.Parallel()
	const second = eventstore.Position(lastKept + 2)
	w := restartedWorld(t, func(w *world, _ *Options) {
		epochstest.Start(t, w.store, "e1", domain.EpochRestored, lastKept, clocktest.Now())
		epochstest.Start(t, w.store, "e2", domain.EpochRestored, second, clocktest.Now())
	})
	w.lost(w.feedAfter(second+1), lastKept)
	w.lost(w.feedAfter(second+1, "Ledger-Epoch", query.FirstEpoch), lastKept)
	w.lost(w.feedAfter(second+1, "Ledger-Epoch", "e1"), int64(second))
	w.want(w.feedAfter(second, "Ledger-Epoch", "e1"), 200, nil)
}
