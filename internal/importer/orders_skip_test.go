package importer_test

import (
	"bytes"
	"fmt"
	"io"
	"net/http"
	"net/http/httptest"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"

	"github.com/amends-ledger/amends/client"
	"github.com/amends-ledger/amends/internal/api/apitest"
	"github.com/amends-ledger/amends/internal/clock/clocktest"
	"github.com/amends-ledger/amends/internal/importer"
	"github.com/amends-ledger/amends/internal/text/texts"
)

// Skipping unchanged orders leaves the same orders and the same result as sending all.
func TestSkippingChangesNothing(t *testing.T) {
	exports := []string{
		"A,ann,80,paid,0\nB,bob,80,paid,0\nC,cyd,80,locked,0",
		"A,ann,80,paid,0\nB,bob,80,paid,0\nC,cyd,80,locked,0",
		"A,ann,80,paid,0\nB,bob,80,paid,30\nC,cyd,80,paid,0\nD,dan,5,paid,0",
		"A,eve,70,shipped,0\nB,bob,80,paid,0\nC,cyd,80,cancelled,0\nD,dan,5,paid,0",
		"A,ann,80,paid,0\nB,bob,80,paid,0\nC,cyd,80,paid,0",
	}
	run := func(skip bool) (seen []string, sent int) {
		w, err := apitest.Open(t.Context(), nil)
		if err != nil {
			t.Fatal(err)
		}
		defer w.Close()
		must := func(err error) {
			t.Helper()
			if err != nil {
				t.Fatal(err)
			}
		}
		must(w.Register(t.Context()))
		counter := &orderCounter{Handler: w.Server}
		server := httptest.NewServer(counter)
		defer server.Close()
		api, err := client.New(server.URL, client.Options{Tokens: apitest.Platform})
		must(err)
		start := clocktest.Now().Add(-time.Hour)
		for i, rows := range exports {
			at := "," + start.Add(time.Duration(i)*time.Minute).Format(time.RFC3339) + "\n"
			in, err := importer.Open(strings.NewReader("order_no,customer,total,state,refunded,changed_at\n"+strings.ReplaceAll(rows+"\n", "\n", at)), importer.OrderForm, importer.Options{Say: texts.In("en").Say})
			must(err)
			r, err := importer.ReadOrders(t.Context(), api, in, []string{"m1"})
			must(err)
			if skip {
				r.SkipUnchanged(start)
			}
			result, err := r.Store(t.Context(), api.Merchant("m1"), func(int) {})
			must(err)
			must(in.Close())
			stored, err := api.Merchant("m1").SearchOrders(t.Context(), "", client.Page{})
			must(err)
			seen = append(seen, fmt.Sprintf("%+v %+v", result, stored.Orders))
		}
		return seen, int(counter.sent.Load())
	}
	want, all := run(false)
	got, fewer := run(true)
	if diff := cmp.Diff(want, got); diff != "" || all != 17 || fewer != 12 {
		t.Errorf("%d and %d orders were sent\n%s", all, fewer, diff)
	}
}

// orderCounter counts the orders that are sent in full.
type orderCounter struct {
	http.Handler
	sent atomic.Int64
}

func (c *orderCounter) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	body, _ := io.ReadAll(r.Body) // a short body fails the request
	c.sent.Add(int64(bytes.Count(body, []byte(`"total":`))))
	r.Body = io.NopCloser(bytes.NewReader(body))
	c.Handler.ServeHTTP(w, r)
}
