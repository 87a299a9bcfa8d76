package api

import (
	"bytes"
	"encoding/json"
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/api/route"
	"github.com/amends-ledger/amends/internal/dev/test/poll"
)

// The payouts of a batch share a code; so do several that are named. It confirms exactly
// those.
func TestOneCodeForSeveral(t *testing.T) {
	t.Parallel()
	w := newWorld(t)
	w.open()
	const m = "/v1/merchants/m1/payouts"
	var lines []string
	for i := range 4 {
		w.order(fmt.Sprint("o", i))
		lines = append(lines, fmt.Sprintf(`{"money":{"amount":"%d.00","currency":"CNY"},"reason":"shipping","entry":"order_detail","order_no":"o%d"}`, i+1, i))
	}
	r := w.want(w.send(asAgent, "POST", m+":batch", strings.Join(lines[:3], "\n")+"\n", "Idempotency-Key", "b", "Content-Type", route.NDJSON), 200, nil)
	var all []string
	for line := range bytes.Lines(r.body) {
		var row types.BatchRow
		if err := json.Unmarshal(line, &row); err != nil {
			t.Fatal(err)
		}
		if row.Status != "AWAITING_SMS" || row.Unsent != nil || row.Challenge == "" {
			t.Errorf("%s", line)
		}
		all = append(all, row.PayoutNo)
	}
	code, err := w.inbox.Code(t.Context(), "m1", all[2])
	if err != nil {
		t.Fatal(err)
	}
	w.refusedWith(w.send(asAgent, "POST", m+":confirm", types.PayoutsCode{Payouts: all[:2], Code: code}, "Idempotency-Key", "c1"), 422, "SMS_VOID")
	var done types.PayoutReceipt
	w.want(w.send(asAgent, "POST", m+":confirm", types.PayoutsCode{Payouts: all, Code: code}, "Idempotency-Key", "c2"), 200, &done)
	if done.Status != "AUTHORIZED" || len(done.Payouts) != 3 {
		t.Errorf("confirmed: %+v", done)
	}
	w.want(w.send(asAgent, "POST", m, lines[3], "Idempotency-Key", "one"), 201, &done)
	w.refusedWith(w.send(asAgent, "POST", m+":resend", types.PayoutsCode{Payouts: []string{done.PayoutNo}}, "Idempotency-Key", "r"), 422, "SMS_RESEND_TOO_SOON")
}

// Five messages an hour go to a phone. Who asks for a sixth payout hears at once that no
// code comes, from when on one can, and what else helps.
func TestUnsentIsSaidAtOnce(t *testing.T) {
	t.Parallel()
	w := newWorld(t)
	w.open()
	ask := func(i int) (got types.PayoutReceipt) {
		t.Helper()
		w.want(w.send(asAgent, "POST", "/v1/merchants/m1/payouts", types.PayoutRequest{
			Money: cny("1.00"), Reason: "shipping", Entry: "order_detail", OrderNo: fmt.Sprint("o", i),
		}, "Idempotency-Key", fmt.Sprint("k", i)), 201, &got)
		return got
	}
	for i := range 5 {
		w.order(fmt.Sprint("o", i))
		got := ask(i)
		if got.Unsent != nil || got.Warnings != nil {
			t.Errorf("payout %d: %+v, %v", i, got.Unsent, got.Warnings)
		}
		poll.Until(t, "the code is sent", func() bool { return len(w.inbox.Messages()) > i })
	}
	w.order("o5")
	q := types.PayoutRequest{Money: cny("1.00"), Reason: "shipping", OrderNo: "o5"}
	var checked types.PayoutReceipt
	w.want(w.send(asAgent, "POST", m1+"/payouts:check", q), 200, &checked)
	sixth := ask(5)
	var row types.BatchRow
	w.order("o6")
	q.OrderNo = "o6"
	w.want(w.send(asAgent, "POST", m1+"/payouts:batch", string(route.JSON(q))+"\n", "Idempotency-Key", "b", "Content-Type", route.NDJSON), 200, &row)
	for what, warnings := range map[string][]string{"dry run": checked.Warnings, "request": sixth.Warnings, "retry": ask(5).Warnings, "batch": domain.Each(row.Warnings)} {
		if !slices.Equal(warnings, []string{types.WarningCodeNotSent}) {
			t.Errorf("the %s has the warnings %v", what, warnings)
		}
	}
	u := sixth.Unsent
	if u == nil || u.Code != "SMS_LIMIT_EXCEEDED" || u.RetryAt == nil || !strings.Contains(u.Hint, "sms-exempt") {
		t.Errorf("the sixth: %+v", u)
	}
	if again := ask(0); again.Unsent != nil {
		t.Errorf("an old answer says that its code does not come: %+v", again.Unsent)
	}
}
