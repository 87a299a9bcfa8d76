package api

import (
	"bufio"
	"bytes"
	"compress/gzip"
	"encoding/json"
	"errors"
	"io"
	"net/http"
	"strings"
	"testing"
	"time"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/internal/api/feed"
)

// A feed gives every event of a merchant once, in order, also over a break in the
// connection, and nothing of a merchant whose name begins the same.
func TestFeed(t *testing.T) {
	t.Parallel()
	w := newWorld(t)
	w.open()
	w.openAs("m10", "chief", "bob")
	r := w.want(w.send(asOwner, "GET", "/v1/merchants/m1/events", nil), 200, nil)
	var all []types.Event
	for line := range bytes.Lines(r.body) {
		var e types.Event
		if err := json.Unmarshal(line, &e); err != nil {
			t.Fatal(err)
		}
		all = append(all, e)
	}
	for i, e := range all {
		if e.Stream != "merchant-m1" || e.Revision != int64(i) {
			t.Errorf("event %d is revision %d of %s", i, e.Revision, e.Stream)
		}
	}
	if len(all) < 6 {
		t.Fatalf("only %d events", len(all))
	}
	// The same as Server-Sent Events, cut after the third and taken up again.
	first := w.sse(t, "/v1/merchants/m1/events", "", 3)
	rest := w.sse(t, "/v1/merchants/m1/events", first[2], len(all)-3)
	for i, id := range append(first, rest...) {
		if id != number(all[i].Position) {
			t.Errorf("message %d has id %s, want %d", i, id, all[i].Position)
		}
	}
	w.refusedWith(w.send(asOwner, "GET", "/v1/merchants/m1/events?after=999999", nil), 409, "POSITION_AHEAD")
	w.refusedWith(w.send(asForeign, "GET", "/v1/merchants/m1/events", nil), 404, "NOT_FOUND")
}

// A reader takes the orderly end of a feed for the end of the log.
func TestStoppingServerEndsNoFeedEarly(t *testing.T) {
	t.Parallel()
	w := newWorld(t)
	w.open()
	const path = "/v1/merchants/m1/events"
	whole := w.want(w.send(asOwner, "GET", path, nil), 200, nil).body
	w.server.Drain()
	for range 200 { // the interruption races with the reading
		r, err := http.NewRequestWithContext(t.Context(), "GET", w.http.URL+path, nil)
		if err != nil {
			t.Fatal(err)
		}
		r.Header.Set("Authorization", "Bearer "+asOwner)
		res, err := w.http.Client().Do(r)
		if err != nil {
			continue
		}
		body, err := io.ReadAll(res.Body)
		res.Body.Close()
		if err == nil && !bytes.Equal(body, whole) {
			t.Fatalf("status %d with %d of %d bytes", res.StatusCode, len(body), len(whole))
		}
	}
}

// sse reads n messages of a feed and hangs up; it gives their ids.
func (w *world) sse(t *testing.T, path, last string, n int) (ids []string) {
	t.Helper()
	r, err := http.NewRequestWithContext(t.Context(), "GET", w.http.URL+path, nil)
	if err != nil {
		t.Fatal(err)
	}
	r.Header.Set("Authorization", "Bearer "+asOwner)
	r.Header.Set("Accept", feed.EventStream)
	if last != "" {
		r.Header.Set("Last-Event-ID", last)
	}
	res, err := w.http.Client().Do(r)
	if err != nil {
		t.Fatal(err)
	}
	defer res.Body.Close()
	if got := res.Header.Get("Content-Type"); got != feed.EventStream {
		t.Fatalf("the feed is %s", got)
	}
	lines := bufio.NewScanner(res.Body)
	lines.Buffer(nil, 1<<20)
	for len(ids) < n && lines.Scan() {
		if id, ok := strings.CutPrefix(lines.Text(), "id: "); ok {
			ids = append(ids, id)
		}
	}
	if len(ids) < n {
		t.Fatalf("the feed ended after %d messages: %v", len(ids), lines.Err())
	}
	return ids
}

// follow opens a feed behind the log's end. It has been answered when follow returns.
func (w *world) follow(t *testing.T, headers ...string) io.Reader {
	t.Helper()
	r, err := http.NewRequestWithContext(t.Context(), "GET", w.http.URL+"/v1/merchants/m1/events?follow=true&after="+w.tail(), nil)
	if err != nil {
		t.Fatal(err)
	}
	r.Header.Set("Authorization", "Bearer "+asOwner)
	for i := 0; i < len(headers); i += 2 {
		r.Header.Set(headers[i], headers[i+1])
	}
	transport := &http.Transport{DisableCompression: true} // what is sent is what is asked for here
	t.Cleanup(transport.CloseIdleConnections)
	res, err := (&http.Client{Transport: transport}).Do(r)
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { res.Body.Close() })
	if got, want := res.Header.Get("Content-Encoding"), r.Header.Get("Accept-Encoding"); got != want && r.Header.Get("Accept") == "" {
		t.Fatalf("it is encoded as %q, not %q", got, want)
	}
	if res.Header.Get("Content-Encoding") != "gzip" {
		return res.Body
	}
	plain, err := gzip.NewReader(res.Body)
	if err != nil {
		t.Fatal(err)
	}
	return plain
}

// A silent feed is answered at once, says that it lives, and has no line that is not an
// event: many readers of NDJSON end at an empty one.
func TestSilentFeed(t *testing.T) {
	t.Parallel()
	w := newWorld(t)
	w.open()
	for _, s := range w.servers {
		s.feed.Feeds.Ping = time.Millisecond
	}
	for name, headers := range map[string][]string{"plain": nil, "gzip": {"Accept-Encoding", "gzip"}} {
		body := w.follow(t, headers...)
		blanks := make([]byte, 5)
		if _, err := io.ReadFull(body, blanks); err != nil || string(blanks) != "     " {
			t.Fatalf("%s: while nothing happens it sends %q, %v", name, blanks, err)
		}
		w.want(w.send(asOwner, "POST", "/v1/merchants/m1/service:suspend", nil), 200, nil)
		w.want(w.send(asOwner, "POST", "/v1/merchants/m1/service:resume", nil), 200, nil)
		lines := bufio.NewReader(body)
		for _, want := range []string{"ServiceSuspended", "ServiceResumed"} {
			line, err := lines.ReadBytes('\n')
			var e types.Event
			if err = errors.Join(err, json.Unmarshal(line, &e)); err != nil || e.Type != want {
				t.Errorf("%s: %q is no %s: %v", name, line, want, err)
			}
		}
	}
	const comments = ":\n\n:\n\n" // the pings of Server-Sent Events
	got := make([]byte, len(comments))
	if _, err := io.ReadFull(w.follow(t, "Accept", feed.EventStream, "Accept-Encoding", "gzip"), got); err != nil || string(got) != comments {
		t.Errorf("it sends %q, %v", got, err)
	}
}

// Who has an answer already gets 304, until it changes.
func TestConditional(t *testing.T) {
	t.Parallel()
	w := newWorld(t)
	w.open()
	r := w.want(w.send(asOwner, "GET", "/v1/merchants/m1", nil), 200, nil)
	tag := r.Header.Get("ETag")
	if tag == "" {
		t.Fatal("no ETag")
	}
	if again := w.send(asOwner, "GET", "/v1/merchants/m1", nil, "If-None-Match", tag); again.StatusCode != 304 || len(again.body) != 0 {
		t.Errorf("again: %d %s", again.StatusCode, again.body)
	}
	w.want(w.send(asOwner, "POST", "/v1/merchants/m1/service:suspend", nil), 200, nil)
	if changed := w.send(asOwner, "GET", "/v1/merchants/m1", nil, "If-None-Match", tag); changed.StatusCode != 200 || changed.Header.Get("ETag") == tag {
		t.Errorf("after a change: %d %s", changed.StatusCode, changed.Header.Get("ETag"))
	}
}
