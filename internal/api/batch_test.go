package api

import (
	"bytes"
	"encoding/json"
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/internal/api/route"
	"github.com/amends-ledger/amends/internal/dev/test/roundrobin"
	"github.com/amends-ledger/amends/internal/network/limit"
)

// Each row of a batch has its own outcome, and a repeat has the same ones.
func TestBatch(t *testing.T) {
	t.Parallel()
	w := newWorld(t)
	w.open()
	w.order("o1")
	w.order("o2")
	body := strings.Join([]string{
		`{"money":{"amount":"1.00","currency":"CNY"},"reason":"shipping","entry":"order_detail","order_no":"o1"}`,
		`{"money":{"amount":"1.00","currency":"CNY"},"reason":"shipping","entry":"order_detail","order_no":"none","customer_account":"c"}`,
		`{"money":{"amount":"1.00","currency":"CNY"},"reason":"shipping","reason":"other"}`,
		`{"money":{"amount":1.00,"currency":"CNY"},"reason":"shipping"}`,
		`{"money":{"amount":"2.00","currency":"CNY"},"reason":"shipping","entry":"order_detail","order_no":"o2","idempotency_key":"mine"}`,
	}, "\n") + "\n"
	send := func() (rows []types.BatchRow) {
		r := w.send(asAgent, "POST", "/v1/merchants/m1/payouts:batch", body, "Idempotency-Key", "b1", "Content-Type", route.NDJSON)
		w.want(r, 200, nil)
		for line := range bytes.Lines(r.body) {
			var row types.BatchRow
			if err := json.Unmarshal(line, &row); err != nil {
				t.Fatal(err)
			}
			rows = append(rows, row)
		}
		return rows
	}
	rows := send()
	if len(rows) != 5 {
		t.Fatalf("%d answers", len(rows))
	}
	want := []string{"AWAITING_SMS", "ORDER_MISSING", "INVALID_REQUEST", "INVALID_REQUEST", "AWAITING_SMS"}
	for i, row := range rows {
		got := row.Status
		if row.Problem != nil {
			got = row.Problem.Code
		}
		if row.Row != i+1 || got != want[i] {
			t.Errorf("row %d: %s, want %s: %+v", row.Row, got, want[i], row)
		}
	}
	again := send()
	for i, row := range slices.Concat(rows, again) {
		if row.Status != "AWAITING_SMS" {
			continue
		}
		var found types.Payout
		w.want(w.send(asOwner, "GET", "/v1/merchants/m1/payouts/"+row.PayoutNo, nil), 200, &found)
		if found.Status != row.Status || found.Position > row.Position {
			t.Errorf("answer %d: at position %d it is %s, since %d", i+1, row.Position, found.Status, found.Position)
		}
	}
	for i, row := range again {
		if row.PayoutNo != rows[i].PayoutNo || row.Status != rows[i].Status || (row.PayoutNo != "") != row.Replayed {
			t.Errorf("again, row %d: %+v, before %+v", row.Row, row, rows[i])
		}
	}
	w.refusedWith(w.send(asAgent, "POST", "/v1/merchants/m1/payouts:batch", body, "Content-Type", route.NDJSON), 400, "IDEMPOTENCY_KEY_MISSING")
	w.refusedWith(w.send(asAgent, "POST", "/v1/merchants/m1/payouts:batch", strings.Repeat("{}\n", 1_001), "Idempotency-Key", "b2", "Content-Type", route.NDJSON), 413, "BATCH_TOO_LARGE")
}

// A row is read as strictly as a single request, and what is wrong with one is the
// matter of that row alone.
func TestBatchIsStrict(t *testing.T) {
	t.Parallel()
	w := newWorld(t)
	w.open()
	for n := range 4 {
		w.order(fmt.Sprint("o", n+1))
	}
	rows := []struct{ line, want string }{
		{`{"money":{"amount":"1.00","currency":"CNY"},"reason":"shipping","entry":"order_detail","order_no":"o1"}`, "AWAITING_SMS"},
		{`{"money":{"amount":"1.00","currency":"CNY"},"reason":"shipp\u0069ng","entry":"order_detail","order_no":"o2","internal_note":"\""}`, "AWAITING_SMS"},
		{``, "INVALID_REQUEST"},
		{`{}`, "INVALID_REQUEST"},
		{`null`, "INVALID_REQUEST"},
		{`{"money":{"amount":"1.00","currency":"CNY"},"reason":"shipping","Reason":"other"}`, "INVALID_REQUEST"},
		{`{"money":{"amount":"1.00","currency":"CNY"},"reason":"shipping","reasons":"other"}`, "INVALID_REQUEST"},
		{`{"money":{"amount":"1.00","currency":"CNY"},"reason":"` + strings.Repeat("r", 65) + `"}`, "INVALID_REQUEST"},
		{`{"money":{"amount":"1e2","currency":"CNY"},"reason":"shipping"}`, "INVALID_REQUEST"},
		{`{"money":{"amount":"1.00","currency":"CNY"},"reason":""}`, "INVALID_REQUEST"},
		{`{"money":{"amount":"1.00","currency":"CNY"}}`, "INVALID_REQUEST"},
		{`{"reason":"shipping"}`, "INVALID_REQUEST"},
		{`{"money":{"amount":"1.00","currency":"CNY"},"reason":"shipping"} {}`, "INVALID_REQUEST"},
		{`{"money":{"amount":"1.00","currency":"CNY"},"reason":"shipping","entry":"order_detail","order_no":"o3","customer_account":"a\u0000b"}`, "INVALID_REQUEST"},
		{`{"money":{"amount":"1.00","currency":"CNY"},"reason":"shipping","entry":"order_detail","order_no":"o3","customer_account":"buyer-o3","idempotency_key":"` + strings.Repeat("k", 129) + `"}`, "INVALID_REQUEST"},
		{`{"money":{"amount":"1.00","currency":"CNY"},"reason":"shipping","entry":"order_detail","order_no":"o3","customer_account":"buyer-o3"}`, "AWAITING_SMS"},
		{`{"money":{"amount":"1.00","currency":"CNY"},"reason":"shipping","entry":"order_detail","order_no":"o4","customer_account":"buyer-o4"}`, "AWAITING_SMS"},
	}
	var body strings.Builder
	for _, r := range rows {
		body.WriteString(r.line + "\n")
	}
	r := w.send(asAgent, "POST", "/v1/merchants/m1/payouts:batch", body.String(), "Idempotency-Key", "strict", "Content-Type", route.NDJSON)
	w.want(r, 200, nil)
	answers := strings.Split(strings.TrimSpace(string(r.body)), "\n")
	if len(answers) != len(rows) {
		t.Fatalf("%d answers to %d rows: %s", len(answers), len(rows), r.body)
	}
	for i, line := range answers {
		var got types.BatchRow
		if err := json.Unmarshal([]byte(line), &got); err != nil {
			t.Fatalf("%s: %v", line, err)
		}
		what := got.Status
		if got.Problem != nil {
			what = got.Problem.Code
		}
		if got.Row != i+1 || what != rows[i].want {
			t.Errorf("row %d %s: %s, not %s", i+1, rows[i].line, line, rows[i].want)
		}
	}
}

// A large batch costs its sender more than a request.
func TestBatchIsCharged(t *testing.T) {
	t.Parallel()
	roundrobin.Skip(t, "each node has its own rate limits")
	w := newWorld(t)
	w.open()
	c := limit.Defaults
	c.Merchant = limit.Rate{Count: 1, Per: time.Hour, Burst: 60}
	w.server.router.Limits = limit.New(c)
	send := func(key string) reply {
		return w.send(asAgent, "POST", "/v1/merchants/m1/payouts:batch", strings.Repeat("{}\n", 1_000), "Idempotency-Key", key, "Content-Type", route.NDJSON)
	}
	w.want(send("b1"), 200, nil)
	w.refusedWith(send("b2"), 429, "RATE_LIMITED")
}
