package api

import (
	"bytes"
	"encoding/json"
	"fmt"
	"net/http"
	"regexp"
	"strings"
	"sync"
	"testing"

	"github.com/google/uuid"
)

// TestExamplesAtOnce sends every operation's example several times at once. It is for the race
// detector, under which make test-race runs it.
func TestExamplesAtOnce(t *testing.T) {
	t.Parallel()
	w := newWorld(t)
	w.open()
	routes := routesOf(w.served())
	paid := w.paid("paid")
	var reads, writes []*exampleRequest
	for _, r := range routes {
		if prepare := repeatCases[r.id]; prepare != nil { // its state would conflict with that of others
			t.Run(r.id, func(t *testing.T) {
				t.Parallel()
				w := newWorldWith(t, lazyRoutes)
				w.open()
				q := w.example(routes, r.id)
				prepare(w, q)
				if w.sendAtOnce(q)[r.id] == 0 {
					t.Error("no request succeeded")
				}
			})
			continue
		}
		q := w.example(routes, r.id)
		q.values["payout"], q.values["order"] = paid, "paid"
		if r.method == http.MethodGet {
			reads = append(reads, q)
		} else {
			writes = append(writes, q)
		}
	}

	single, batch := w.example(routes, "request-payout"), w.example(routes, "batch-payouts")
	single.body, batch.body = w.payoutOf("single", "1.00"), ndjsonOf(w.batchOf("a", "b", "c"))
	// The other writes come later, because some end the callers' access.
	succeeded := w.sendAtOnce(append(reads, single, batch)...)
	if succeeded["batch-payouts"] != 2*copiesAtOnce || len(succeeded) < len(reads)/2 {
		t.Errorf("too few requests succeeded, of %d reads and the payouts: %v", len(reads), succeeded)
	}
	w.sendAtOnce(append(writes, single, batch)...)
}

// copiesAtOnce lets each reader of a body race with itself.
const copiesAtOnce = 2

// sendAtOnce sends copies of each request, plain and escaped, and counts the successes by operation.
func (w *world) sendAtOnce(requests ...*exampleRequest) (succeeded map[string]int) {
	w.t.Helper()
	var all []*exampleRequest
	for _, q := range requests {
		for range copiesAtOnce {
			all = append(all, q, q.escaped())
		}
	}
	replies, start := make([]reply, len(all)), make(chan struct{})
	var sending sync.WaitGroup
	for i, q := range all {
		sending.Go(func() {
			<-start
			replies[i] = q.send(uuid.NewString())
		})
	}
	close(start)
	sending.Wait()
	succeeded = map[string]int{}
	for i, r := range replies {
		switch id := all[i].route.id; {
		case r.Response == nil: // send has reported why
		case r.StatusCode == http.StatusInternalServerError || bytes.Contains(r.body, []byte(`"status":500`)):
			w.t.Errorf("%s failed: %s", id, r.body)
		case r.StatusCode < 300:
			succeeded[id]++
		}
	}
	return succeeded
}

var jsonString = regexp.MustCompile(`"(?:[^"\\]|\\.)*"`)

// escaped is q with a \u escape in the strings of its body, which the fast paths leave to the general reader.
func (q *exampleRequest) escaped() *exampleRequest {
	body := q.body
	if body == nil && len(q.fields) > 0 {
		body = q.fields
	}
	if body == nil || !strings.HasSuffix(q.route.contentType(), "json") {
		return q
	}
	text, ok := body.(string)
	if !ok {
		encoded, err := json.Marshal(body)
		if err != nil {
			q.w.t.Fatal(err)
		}
		text = string(encoded)
	}
	changed := *q
	changed.body = jsonString.ReplaceAllStringFunc(text, func(s string) string {
		if s[1] < 'a' || s[1] > 'z' {
			return s
		}
		return fmt.Sprintf(`"\u%04x%s`, s[1], s[2:])
	})
	return &changed
}
