package api

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"net/http"
	"net/url"
	"strings"
	"testing"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/api/payouts"
	"github.com/amends-ledger/amends/sms"
)

// reporter is a fake provider of texts: what it sends is the receipts themselves.
type reporter struct{ answer string }

func (r *reporter) Listen(header http.Header, _ url.Values, body []byte) (all []sms.Receipt, answer string, err error) {
	if header.Get("Signature") != "good" {
		return nil, "", sms.ErrForged
	}
	if json.Unmarshal(body, &all) != nil {
		return nil, "", errors.New("it is no list")
	}
	return all, r.answer, nil
}

func (*reporter) SentTo(context.Context, string) ([]domain.PhoneSendCounted, error) { return nil, nil }

// A receipt is told with each payout that the text's code is for.
func TestReceiptsOfSharedCode(t *testing.T) {
	t.Parallel()
	provider := &reporter{}
	w := newWorldWith(t, func(o *Options) { o.Texts = provider })
	w.open()
	for _, no := range []string{"o1", "o2"} {
		w.order(no)
	}
	lines := `{"money":{"amount":"1.00","currency":"CNY"},"reason":"shipping","order_no":"o1"}` + "\n" + `{"money":{"amount":"2.00","currency":"CNY"},"reason":"shipping","order_no":"o2"}`
	batch := w.send(asAgent, "POST", "/v1/merchants/m1/payouts:batch", lines, "Content-Type", "application/x-ndjson", "Idempotency-Key", "batch")
	var numbers []string
	challenge := ""
	for line := range strings.Lines(string(batch.body)) {
		var row types.BatchRow
		if err := json.Unmarshal([]byte(line), &row); err != nil || row.PayoutNo == "" {
			t.Fatalf("%v: %s", err, batch.body)
		}
		numbers, challenge = append(numbers, row.PayoutNo), row.Challenge
	}
	w.texted(numbers[0])
	tell := func(r sms.Receipt) reply {
		return w.send("", "POST", payouts.ReceiptsPath, []sms.Receipt{r}, "Signature", "good")
	}
	unsent := func(no string) *types.Unsent {
		t.Helper()
		var p types.Payout
		w.want(w.send(asOwner, "GET", "/v1/merchants/m1/payouts/"+no, nil), 200, &p)
		return p.Waiting.Unsent
	}
	reference := challenge + ":1"
	w.refusedWith(w.send("", "POST", payouts.ReceiptsPath, []sms.Receipt{}), 401, "UNAUTHENTICATED")
	w.refusedWith(w.send("", "POST", payouts.ReceiptsPath, "nonsense", "Signature", "good"), 422, "MESSAGE_NOT_UNDERSTOOD")
	w.refusedWith(w.send("", "POST", payouts.ReceiptsPath, strings.Repeat("x", payouts.MaxReceipts+1), "Signature", "good"), 413, "BODY_TOO_LARGE")
	for _, foreign := range []string{"", ":", "x", "-", "P9-1:1", numbers[0] + "-7:7"} {
		w.refusedWith(tell(sms.Receipt{Reference: foreign, Delivered: true}), 404, "NOT_FOUND")
	}
	w.want(tell(sms.Receipt{Reference: reference, Why: "MK:0001"}), 204, nil)
	for _, no := range numbers {
		if u := unsent(no); u == nil || u.Code != "SMS_NOT_DELIVERED" || !strings.Contains(u.Detail, "MK:0001") || !strings.Contains(u.Hint, "resend") {
			t.Errorf("payout %s: %+v", no, u)
		}
	}
	w.want(tell(sms.Receipt{Reference: reference, Delivered: true}), 204, nil)
	for _, no := range numbers {
		if u := unsent(no); u != nil {
			t.Errorf("payout %s, whose code arrived: %+v", no, u)
		}
	}
	provider.answer = "{}" // it texts for others too, and wants no 404
	if r := w.want(tell(sms.Receipt{Reference: "P9-1:1"}), 200, nil); string(r.body) != "{}" {
		t.Errorf("the answer is %s", r.body)
	}
}

// Of an account that texts for others too, most receipts are theirs. They don't keep the
// ledger's own one from being heard in time.
func TestReceiptAmongOthers(t *testing.T) {
	t.Parallel()
	w := newWorldWith(t, func(o *Options) { o.Texts = &reporter{answer: "{}"} })
	w.open()
	w.order("o1")
	var asked types.PayoutReceipt
	w.want(w.send(asAgent, "POST", "/v1/merchants/m1/payouts", types.PayoutRequest{Money: cny("1.00"), Reason: "shipping", OrderNo: "o1"}, "Idempotency-Key", "k"), 201, &asked)
	w.texted(asked.PayoutNo)
	all := make([]sms.Receipt, 100)
	for i := range all {
		all[i] = sms.Receipt{Reference: fmt.Sprintf("P%d-1:1", i)}
	}
	all = append(all, sms.Receipt{Reference: domain.ChallengeID(asked.PayoutNo, 1) + ":1", Why: "MK:0001"})
	w.want(w.send("", "POST", payouts.ReceiptsPath, all, "Signature", "good"), 200, nil)
	var p types.Payout
	w.want(w.send(asOwner, "GET", "/v1/merchants/m1/payouts/"+asked.PayoutNo, nil), 200, &p)
	if u := p.Waiting.Unsent; u == nil || u.Code != "SMS_NOT_DELIVERED" {
		t.Errorf("%+v", u)
	}
}
