package api

import (
	"bytes"
	"encoding/json"
	"fmt"
	"net/http/httptest"
	"slices"
	"sync"
	"testing"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/client"
	"github.com/amends-ledger/amends/internal/dev/test/poll"
	"github.com/amends-ledger/amends/internal/eventlog/moves"
	"github.com/amends-ledger/amends/internal/eventlog/moves/movestest"
)

const merchantPath = "/v1/merchants/m1"

// restartedWorld is a world with a merchant whose server was started again with changed options.
func restartedWorld(t *testing.T, change func(*world, *Options)) *world {
	var o Options
	w := newWorldWith(t, func(first *Options) { o = *first })
	w.open()
	o.Exports = t.TempDir()
	change(w, &o)
	server, first := New(o), w.http
	w.http = httptest.NewServer(server)
	t.Cleanup(sync.OnceFunc(func() { // releases the servers: see openMetered
		first.Close()
		if err := server.Close(); err != nil {
			t.Error(err)
		}
	}))
	return w
}

// feedIDs reads the whole log's feed, and returns the IDs of its events.
func (w *world) feedIDs(query string) (ids []string) {
	w.t.Helper()
	for line := range bytes.Lines(w.want(w.send(asAuditor, "GET", "/v1/events?"+query, nil), 200, nil).body) {
		var e types.Event
		if err := json.Unmarshal(line, &e); err != nil {
			w.t.Fatal(err)
		}
		ids = append(ids, e.ID)
	}
	return ids
}

func TestPositionOfNoEvent(t *testing.T) {
	t.Parallel()
	w := restartedWorld(t, func(w *world, o *Options) {
		o.Store = movestest.NewLog(100)
		movestest.Copy(t, w.store, o.Store)
	})
	for _, r := range []reply{
		w.send(asOwner, "GET", merchantPath+"/events?after=1", nil),
		w.send(asOwner, "GET", merchantPath+"/events", nil, "Last-Event-ID", "101"),
		w.send(asOwner, "GET", merchantPath+"/wallet?min_position=1", nil),
		w.send(asOwner, "GET", merchantPath+"/payouts?changed_after=1", nil),
		w.send(asOwner, "GET", merchantPath+"/payouts?as_of_position=1", nil),
		w.send(asOwner, "POST", merchantPath+"/exports", types.ExportRequest{What: "events", After: 1}),
		w.send(asOwner, "POST", merchantPath+"/webhooks/wh_a:replay", types.WebhookReplay{Position: new(int64(1))}),
	} {
		w.refusedWith(r, 409, "POSITION_UNKNOWN")
	}
	if all, rest := w.feedIDs(""), w.feedIDs("after=200"); !slices.Equal(all[2:], rest) {
		t.Errorf("after the second event: %v of %v", rest, all)
	}
}

func TestPositionsAfterMoveUp(t *testing.T) {
	t.Parallel()
	w := restartedWorld(t, func(w *world, o *Options) {
		dir := t.TempDir()
		o.Store = movestest.NewLog(100)
		movestest.Move(t, dir, w.store, o.Store)
		o.Moves = moves.NewTable(dir, o.Store)
	})
	if all, rest := w.feedIDs(""), w.feedIDs("after=2"); !slices.Equal(all[2:], rest) {
		t.Errorf("after the second event: %v of %v", rest, all)
	}
	w.refusedWith(w.send(asOwner, "GET", merchantPath+"/payouts?as_of_position=2", nil), 409, "POSITION_MOVED")
}

// The n-th event was at position 2n and is now at n.
func TestPositionsAfterMoveDown(t *testing.T) {
	t.Parallel()
	w := restartedWorld(t, func(w *world, o *Options) {
		dir, former := t.TempDir(), movestest.NewLog(2)
		movestest.Copy(t, w.store, former)
		movestest.Move(t, dir, former, w.store)
		o.Moves = moves.NewTable(dir, w.store)
	})
	all := w.feedIDs("")
	last := len(all)
	for query, want := range map[string][]string{
		"after=3":                       all[3:],
		"after=4&after_event=" + all[1]: all[2:],
		"after=4&after_event=" + all[3]: all[4:],
		fmt.Sprintf("after=%d&after_event=%s", 2*(last-1), all[last-2]): all[last-1:],
	} {
		if got := w.feedIDs(query); !slices.Equal(got, want) {
			t.Errorf("%s: got %v, want %v", query, got, want)
		}
	}
	for query, code := range map[string]string{
		"after=4":                       "POSITION_MOVED",
		fmt.Sprint("after=", 2*last):    "POSITION_MOVED", // the client would drop the next events
		fmt.Sprint("after=", 2*last+1):  "POSITION_AHEAD",
		"after=4&after_event=" + all[0]: "POSITION_UNKNOWN",
	} {
		w.refusedWith(w.send(asAuditor, "GET", "/v1/events?"+query, nil), 409, code)
	}
	w.want(w.send(asOwner, "GET", fmt.Sprint(merchantPath, "/wallet?min_position=", 2*last), nil), 200, nil)

	t.Run("SSE resumes after each of its IDs", func(t *testing.T) {
		ids := w.sse(t, merchantPath+"/events", "", 4)
		for i, id := range ids[:3] {
			if next := w.sse(t, merchantPath+"/events", id, 1); next[0] != ids[i+1] {
				t.Errorf("after %s comes %s, want %s", id, next[0], ids[i+1])
			}
		}
	})
	t.Run("the client drops no event", func(t *testing.T) {
		c, err := client.New(w.http.URL, client.Options{Tokens: client.Token(asAuditor)})
		if err != nil {
			t.Fatal(err)
		}
		var got []string
		for e, err := range c.Events(t.Context(), client.EventFilter{After: 4, AfterEvent: all[1]}) {
			if err != nil {
				t.Fatal(err)
			}
			got = append(got, e.ID)
		}
		if !slices.Equal(got, all[2:]) {
			t.Errorf("got %v, want %v", got, all[2:])
		}
	})
	t.Run("an export continues", func(t *testing.T) {
		export := func(q types.ExportRequest) *types.ExportManifest {
			var e types.Export
			q.What = "events"
			w.want(w.send(asOwner, "POST", merchantPath+"/exports", q), 202, &e)
			poll.Until(t, "the end of the export", func() bool {
				w.want(w.send(asOwner, "GET", merchantPath+"/exports/"+e.ID, nil), 200, &e)
				return e.State != "waiting" && e.State != "running"
			})
			if e.Manifest == nil || e.Manifest.Event != all[last-1] {
				t.Fatalf("export %+v with manifest %+v", e, e.Manifest)
			}
			return e.Manifest
		}
		m := export(types.ExportRequest{After: int64(2 * (last - 1))})
		since := types.ExportBefore{What: "events", Ledger: m.Ledger, Filter: m.Filter, Position: 4}
		w.refusedWith(w.send(asOwner, "POST", merchantPath+"/exports", types.ExportRequest{What: "events", Since: &since}), 409, "POSITION_MOVED")
		since.Event = all[1]
		got, want := export(types.ExportRequest{Since: &since}), export(types.ExportRequest{After: 2, AfterEvent: all[1]})
		if m.Rows != 1 || got.SHA256 != want.SHA256 {
			t.Errorf("%d rows after the last event but one, want 1; %d rows since the manifest, want %d", m.Rows, got.Rows, want.Rows)
		}
	})
}
