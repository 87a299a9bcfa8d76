package api

import (
	"context"
	"encoding/json"
	"net/http"
	"net/http/httptest"
	"strings"
	"sync"
	"testing"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/internal/dev/test/poll"
	"github.com/amends-ledger/amends/internal/report/export"
)

// at sends a request to one server, past the proxy.
func (w *world) at(s http.Handler, token, method, path, body string, headers ...string) reply {
	r := httptest.NewRequestWithContext(w.t.Context(), method, path, strings.NewReader(body))
	r.Header.Set("Authorization", "Bearer "+token)
	r.Header.Set("Content-Type", "application/json")
	for i := 0; i < len(headers); i += 2 {
		r.Header.Set(headers[i], headers[i+1])
	}
	out := httptest.NewRecorder()
	s.ServeHTTP(out, r)
	res := out.Result()
	res.Request = r
	return reply{res, out.Body.Bytes()}
}

// awaitJob polls an export or another job until it has ended, and decodes it into v.
func (w *world) awaitJob(s http.Handler, token, path string, v any) {
	w.t.Helper()
	poll.Until(w.t, "the end of the job", func() bool {
		var job struct{ State string }
		r := w.want(w.at(s, token, "GET", path, ""), 200, &job)
		switch job.State {
		case "done":
			w.want(r, 200, v)
		case "failed":
			w.t.Fatalf("%s: %s", path, r.body)
		}
		return job.State == "done"
	})
}

const exportsOfM1 = "/v1/merchants/m1/exports"

func TestExportOutlivesItsNode(t *testing.T) {
	if testing.Short() {
		t.Skip("long: several servers")
	}
	t.Parallel()
	// The first server is stuck in its exports until it is closed.
	stuck, closing, servers := make(chan struct{}), make(chan struct{}), 0
	w := openWorld(t, true, func(o *Options) {
		if servers++; servers == 1 {
			o.ExportFormats = map[string]func(bool) export.Format{"csv": func(bom bool) export.Format {
				close(stuck)
				<-closing
				return export.CSVFormat(bom)
			}}
		}
	})
	w.open()
	w.want(w.send(asOwner, "GET", "/v1/merchants/m1/wallet", nil), 200, nil)
	for _, s := range w.servers[1:] { // so that the first one claims the export
		if err := s.exports.Queues.Close(); err != nil {
			t.Fatal(err)
		}
	}
	var e types.Export
	w.want(w.at(w.server, asOwner, "POST", exportsOfM1, `{"what":"wallet"}`), 202, &e)
	<-stuck
	for _, s := range w.servers[1:] {
		s.exports.Start()
	}
	var closed sync.WaitGroup
	defer closed.Wait()
	closed.Go(func() { _ = w.server.Close() }) // it cannot hand over: the others see a dead node
	defer close(closing)

	w.awaitJob(w.servers[1], asOwner, exportsOfM1+"/"+e.ID, &e)
	if err := w.servers[1].Close(); err != nil {
		t.Fatal(err)
	}
	file := w.want(w.at(w.servers[2], asOwner, "GET", e.File, ""), 200, nil)
	if e.Manifest.Rows != 1 || int64(len(file.body)) != e.Manifest.Bytes || !strings.Contains(string(file.body), "1000.00") {
		t.Errorf("%+v: %s", e.Manifest, file.body)
	}
}

// An export that is requested over the socket is in one node's folder, so no other caller may be told of it.
func TestExportOverSocketStaysPrivate(t *testing.T) {
	if testing.Short() {
		t.Skip("long: several servers")
	}
	t.Parallel()
	w := openWorld(t, true, nil)
	w.open()
	var e types.Export
	w.want(w.at(w.server.Owned(), "", "POST", exportsOfM1, `{"what":"wallet"}`), 202, &e)
	w.awaitJob(w.server.Owned(), "", exportsOfM1+"/"+e.ID, &e)
	var list types.Exports
	if w.want(w.at(w.server, asOwner, "GET", exportsOfM1, ""), 200, &list); len(list.Exports) != 0 {
		t.Errorf("listed: %+v", list)
	}
	w.want(w.at(w.server.Owned(), "", "GET", e.File, ""), 200, nil)
	w.refusedWith(w.at(w.server.Owned(), "", "GET", e.File, ""), 404, "NOT_FOUND")
}

// A node that stands by would replace the view with an empty one.
func TestRebuildRequestedAtStandby(t *testing.T) {
	if testing.Short() {
		t.Skip("long: several servers")
	}
	t.Parallel()
	w := openWorld(t, true, nil)
	w.open()
	standby, other := w.servers[1], w.servers[2]
	w.want(w.at(standby, asOwner, "GET", "/v1/merchants/m1/wallet", ""), 200, nil)
	for _, action := range []string{"rebuild", "verify"} {
		var job, again types.Job
		w.want(w.at(standby, asPlatform, "POST", "/v1/projections/wallet:"+action, "", "Idempotency-Key", "k"), 202, &job)
		if w.want(w.at(other, asPlatform, "POST", "/v1/projections/wallet:"+action, "", "Idempotency-Key", "k"), 202, &again); again.ID != job.ID {
			t.Errorf("%s: the same key started jobs %s and %s", action, job.ID, again.ID)
		}
		w.awaitJob(other, asPlatform, "/v1/jobs/"+job.ID, &job)
		rebuilt := job.Rebuilt != nil && job.Rebuilt.Rows > 0 && number(job.Rebuilt.Position) == w.tail()
		verified := job.Verified != nil && job.Verified.Good && job.Verified.Rows > 0
		if rebuilt != (action == "rebuild") || verified != (action == "verify") {
			t.Errorf("%s: %+v, %+v", action, job.Rebuilt, job.Verified)
		}
		w.want(w.at(standby, asPlatform, "DELETE", "/v1/jobs/"+job.ID, ""), 204, nil)
	}
	if err := standby.o.Runner.Rebuild(context.Background(), "wallet"); err == nil {
		t.Error("a runner that stands by rebuilt a view")
	}
}

func TestIfMatchAcrossNodes(t *testing.T) {
	if testing.Short() {
		t.Skip("long: several servers")
	}
	t.Parallel()
	w := openWorld(t, true, nil)
	w.open()
	const path = "/v1/merchants/m1/quotas/amy"
	for round := range 10 {
		tag := w.want(w.send(asOwner, "GET", path, nil), 200, nil).Header.Get("ETag")
		statuses := make([]int, len(w.servers))
		var racing sync.WaitGroup
		for i, s := range w.servers {
			daily := cny("500.00")
			body, err := json.Marshal(types.QuotaPut{DailyAmount: &daily, DailyCount: 1 + round*len(w.servers) + i})
			if err != nil {
				t.Fatal(err)
			}
			racing.Go(func() { statuses[i] = w.at(s, asOwner, "PUT", path, string(body), "If-Match", tag).StatusCode })
		}
		racing.Wait()
		count := map[int]int{}
		for _, status := range statuses {
			count[status]++
		}
		if count[http.StatusOK] != 1 || count[http.StatusPreconditionFailed] != len(w.servers)-1 {
			t.Fatalf("changes of the same version on all nodes: %v", statuses)
		}
	}
}
