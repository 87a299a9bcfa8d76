package api

import (
	"bytes"
	"encoding/json"
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/api/route"
	"github.com/amends-ledger/amends/internal/clock"
	"github.com/amends-ledger/amends/internal/clock/clocktest"
)

// A payout tells what it waits for: a code and where it went, or an approval and of what.
func TestWaiting(t *testing.T) {
	t.Parallel()
	w := newWorld(t)
	w.open()
	w.order("o1")
	ask := func(amount, reason string) types.Payout {
		var asked types.PayoutReceipt
		w.want(w.send(asAgent, "POST", "/v1/merchants/m1/payouts", types.PayoutRequest{Money: cny(amount), Reason: reason, OrderNo: "o1", Entry: "console"}, "Idempotency-Key", amount), 201, &asked)
		var p types.Payout
		w.want(w.send(asAgent, "GET", fmt.Sprintf("/v1/merchants/m1/payouts/%s?min_position=%d", asked.PayoutNo, asked.Position), nil), 200, &p)
		if p.Waiting == nil || p.Waiting.Until == nil {
			t.Fatalf("%s waits for nothing", amount)
		}
		return p
	}
	if code := ask("12.30", "shipping").Waiting; code.For != "code" || code.Digits != 6 || code.CodeUntil == nil || !strings.HasSuffix(code.Phone, "9000") && !strings.Contains(code.Phone, "*") {
		t.Errorf("a code: %+v", code)
	}
	if approval := ask("150.00", "quality").Waiting; approval.For != "approval" || len(approval.Over) == 0 || approval.Over[0].What == "" {
		t.Errorf("an approval: %+v", approval)
	}
	var order types.Order
	w.want(w.send(asAgent, "GET", "/v1/merchants/m1/orders/o1", nil), 200, &order)
	if order.State != "completed" || !strings.Contains(order.Customer, "*") || order.PlacedAt == nil || order.Compensated.Amount != "162.30" {
		t.Errorf("the order: %+v", order)
	}
}

// Whoever waits for a code that will not come is told so, with what helps: it could not be
// texted, or it was for a payout too that has ended since.
func TestWaitingForNothing(t *testing.T) {
	t.Parallel()
	w := newWorld(t)
	w.open()
	told := func(no, code string) {
		t.Helper()
		var p types.Payout
		w.want(w.send(asAgent, "GET", "/v1/merchants/m1/payouts/"+no, nil), 200, &p)
		if p.Waiting == nil {
			t.Fatalf("it waits for nothing: %+v", p)
		}
		if u := p.Waiting.Unsent; u == nil || u.Code != code || u.Detail == "" || !strings.Contains(u.Hint, no+":resend") {
			t.Errorf("no %s: %+v", code, u)
		}
	}
	var lines string
	for _, no := range []string{"o2", "o3", "o4"} {
		w.order(no)
		lines += `{"money":{"amount":"1.00","currency":"CNY"},"reason":"shipping","order_no":"` + no + `"}` + "\n"
	}
	w.order("o1")
	w.textsFail.Store(true)
	var asked types.PayoutReceipt
	w.want(w.send(asAgent, "POST", "/v1/merchants/m1/payouts", types.PayoutRequest{Money: cny("2.00"), Reason: "shipping", OrderNo: "o1"}, "Idempotency-Key", "one"), 201, &asked)
	w.texted(asked.PayoutNo)
	told(asked.PayoutNo, "SMS_NOT_SENT")
	w.textsFail.Store(false)

	batch := w.send(asAgent, "POST", "/v1/merchants/m1/payouts:batch", lines, "Content-Type", route.NDJSON, "Idempotency-Key", "batch")
	var all []string
	for line := range bytes.Lines(batch.body) {
		var row types.BatchRow
		if err := json.Unmarshal(line, &row); err != nil || row.PayoutNo == "" {
			t.Fatalf("%v: %s", err, batch.body)
		}
		all = append(all, row.PayoutNo)
	}
	w.want(w.send(asAgent, "POST", "/v1/merchants/m1/payouts/"+all[1]+":cancel", nil, "Idempotency-Key", "cancel"), 200, nil)
	told(all[0], "SMS_VOID")
	told(all[2], "SMS_VOID")
}

// A batch can be judged before it is sent, each row behind those before it; and its key
// finds it again.
func TestBatchJudged(t *testing.T) {
	t.Parallel()
	w := newWorld(t)
	w.open()
	w.order("o1")
	var body bytes.Buffer
	for _, amount := range []string{"60.00", "50.00", "20.00"} { // together more than goes without approval
		if err := json.NewEncoder(&body).Encode(types.PayoutRequest{Money: cny(amount), Reason: map[string]string{"60.00": "shipping", "50.00": "quality", "20.00": "other"}[amount], OrderNo: "o1"}); err != nil {
			t.Fatal(err)
		}
	}
	tail := w.tail()
	for _, tt := range []struct{ query, want string }{
		{"?dry_run=true", "AWAITING_SMS AWAITING_APPROVAL AWAITING_APPROVAL"},
		{"", "AWAITING_SMS AWAITING_APPROVAL AWAITING_APPROVAL"},
	} {
		r := w.send(asAgent, "POST", "/v1/merchants/m1/payouts:batch"+tt.query, body.String(), "Idempotency-Key", "b", "Content-Type", route.NDJSON)
		w.want(r, 200, nil)
		var got []string
		for line := range bytes.Lines(r.body) {
			var row types.BatchRow
			if err := json.Unmarshal(line, &row); err != nil {
				t.Fatal(err)
			}
			got = append(got, row.Status)
			if dry := tt.query != ""; dry != (row.PayoutNo == "") || dry != (row.Position == 0) {
				t.Errorf("%s: %+v", tt.query, row)
			}
		}
		if strings.Join(got, " ") != tt.want {
			t.Errorf("%s: %v", tt.query, got)
		}
		if tt.query != "" && w.tail() != tail {
			t.Error("judging wrote something")
		}
	}
	var stands types.Payouts
	w.want(w.send(asAgent, "GET", "/v1/merchants/m1/batches/b", nil), 200, &stands)
	if len(stands.Payouts) != 3 || stands.Payouts[1].Money.Amount != "50.00" {
		t.Errorf("it stands: %+v", stands.Payouts)
	}
	w.refusedWith(w.send(asAgent, "GET", "/v1/merchants/m1/batches/none", nil), 404, "NOT_FOUND")
}

// A code that was typed wrong too often, or is too old, confirms nothing: nobody is told that it
// still counts.
func TestWaitingForASpentCode(t *testing.T) {
	t.Parallel()
	now := clock.NewManual(clocktest.Now())
	w := newWorldWith(t, func(o *Options) { o.Clock = now })
	w.open()
	waits := func(no, code string) {
		t.Helper()
		var p types.Payout
		w.want(w.send(asAgent, "GET", "/v1/merchants/m1/payouts/"+no, nil), 200, &p)
		u := p.Waiting.Unsent
		if (u == nil) != (code == "") || (p.Waiting.CodeUntil == nil) != (code != "") {
			t.Fatalf("%q: %+v, until %v", code, u, p.Waiting.CodeUntil)
		}
		if u != nil && (u.Code != code || u.Detail == "" || !strings.Contains(u.Hint, no+":resend")) {
			t.Errorf("no %s: %+v", code, u)
		}
	}
	ask := func(order string) string {
		t.Helper()
		w.order(order)
		var asked types.PayoutReceipt
		w.want(w.send(asAgent, "POST", "/v1/merchants/m1/payouts", types.PayoutRequest{Money: cny("2.00"), Reason: "shipping", OrderNo: order}, "Idempotency-Key", order), 201, &asked)
		w.texted(asked.PayoutNo)
		return asked.PayoutNo
	}
	locked := ask("o1")
	waits(locked, "")
	code, err := w.inbox.Code(t.Context(), "m1", locked)
	if err != nil {
		t.Fatal(err)
	}
	wrong := string('0'+('9'-code[0])%10) + code[1:]
	if wrong == code {
		t.Fatal("the wrong code is right")
	}
	for try := range 5 {
		w.refusedWith(w.send(asAgent, "POST", "/v1/merchants/m1/payouts/"+locked+":confirm", types.Deed{Code: wrong}, "Idempotency-Key", number(int64(try))), 422, "SMS_WRONG")
	}
	waits(locked, "SMS_LOCKED")

	old := ask("o2")
	waits(old, "")
	now.Advance(6 * time.Minute)
	waits(old, "SMS_EXPIRED")
}

// A payout that is confirmed and held back says by what, until that is over, whatever its rail
// does then.
func TestHeldBack(t *testing.T) {
	t.Parallel()
	w := newWorld(t)
	w.open()
	w.order("o1")
	var asked types.PayoutReceipt
	w.want(w.send(asAgent, "POST", "/v1/merchants/m1/payouts", types.PayoutRequest{Money: cny("12.30"), Reason: "shipping", OrderNo: "o1"}, "Idempotency-Key", "o1"), 201, &asked)
	code, err := w.inbox.Code(t.Context(), "m1", asked.PayoutNo)
	if err != nil {
		t.Fatal(err)
	}
	w.want(w.send(asAgent, "POST", "/v1/merchants/m1/payouts/"+asked.PayoutNo+":confirm", types.Deed{Code: code}, "Idempotency-Key", "c"), 200, nil)
	stands := func(want string) {
		t.Helper()
		var p types.Payout
		w.want(w.send(asAgent, "GET", "/v1/merchants/m1/payouts/"+asked.PayoutNo, nil), 200, &p)
		var tasks types.Tasks
		w.want(w.send(asAgent, "GET", "/v1/merchants/m1/tasks", nil), 200, &tasks)
		got := ""
		for _, f := range domain.Each(p.HeldBack) {
			got += f.Rule + " " + f.Used
		}
		if p.Status != "AUTHORIZED" || got != want || (len(tasks.Tasks) > 0) != (want != "") {
			t.Errorf("%s, held back by %q, with %+v to do; want %q", p.Status, got, tasks.Tasks, want)
		}
	}
	stands("")
	w.want(w.send(asPlatform, "POST", "/v1/merchants/m1/wallet/arrears", types.Movement{Money: cny("5.00"), Reference: "bill-1"}, "Idempotency-Key", "a"), 201, nil)
	w.process(domain.SubmitPayout{Payout: asked.PayoutNo, Rail: "sandbox"}, "submit")
	stands("ARREARS_OUTSTANDING 5.00")
	w.want(w.send(asPlatform, "DELETE", "/v1/merchants/m1/wallet/arrears?reference=paid-1", nil, "Idempotency-Key", "b"), 200, nil)
	stands("")
}
