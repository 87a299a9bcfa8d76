package smsdispatch_test

import (
	"context"
	"fmt"
	"testing"
	"time"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/ledger"
)

// together asks for payouts that are confirmed together, with codes of ten digits that no
// two are equal by chance.
func (w *world) together(merchant string, n int) []string {
	w.T.Helper()
	var rs []ledger.Request
	for i := range n {
		key := fmt.Sprint("t", i)
		rs = append(rs, ledger.Request{Merchant: merchant, Key: key, Actor: owner, EffectiveAt: day(1), Command: domain.RequestPayout{PayoutTerms: domain.PayoutTerms{
			Money: cny(100 + int64(i)), Reason: "shipping", Entry: "cli", OrderNo: "o-" + key, Customer: &domain.Subject{Pseudonym: "cu_" + key},
		}}})
	}
	results, codes := w.Ledger.DoTogether(context.Background(), rs)
	var all []string
	for _, r := range append(results, codes...) {
		if r.Err != nil || r.Receipt.Refusal() != nil {
			w.T.Fatalf("%+v", r)
		}
	}
	for _, r := range results {
		all = append(all, r.Receipt.Payout())
	}
	return all
}

// A phone gets ten messages a day. One confirms 30 payouts, and says so.
func TestOneCodeForManyPayouts(t *testing.T) {
	w := newWorld(t)
	w.merchant("m", "ph_m")
	all := w.together("m", 30)
	_, stop := w.dispatch(w.options())
	for _, no := range all {
		w.Wait("m", no, "SMSSent")
	}
	stop()
	sent := w.inbox.Messages()
	if len(sent) != 1 || sent[0].Count != 30 || sent[0].Money != cny(30*100+30*29/2) {
		t.Fatalf("%d messages: %+v", len(sent), sent)
	}
	open, err := w.book().Open(t.Context(), "m")
	if err != nil || len(open) != 30 {
		t.Errorf("the codebook lists %d payouts, %v", len(open), err)
	}
	if last, err := w.book().Last(t.Context(), "m", all[7]); err != nil || last.Code != sent[0].Code || last.Payout != all[7] {
		t.Errorf("the code of one of them: %+v, %v", last, err)
	}
	if got := w.confirm("m", all[29], sent[0].Code); got != "PayoutAuthorized" {
		t.Errorf("the code leads to %s", got)
	}
	for no, p := range w.State("m").Payouts {
		if p.State != domain.Authorized {
			t.Errorf("payout %s is %s", no, p.State)
		}
	}
	if open, err = w.book().Open(t.Context(), "m"); err != nil || len(open) != 0 {
		t.Errorf("the codebook still lists %d payouts, %v", len(open), err)
	}
}

// One of them changes: the code confirms none, and is neither listed nor sent any more.
func TestCommonCodeIsVoidOnceOnePayoutChanges(t *testing.T) {
	w := newWorld(t)
	w.merchant("m", "ph_m")
	all := w.together("m", 3)
	before, err := w.book().Last(t.Context(), "m", all[0])
	if err != nil {
		t.Fatal(err)
	}
	w.Give("m", "cancel", owner, day(1), domain.CancelPayout{Payout: all[1]})
	if got := w.confirm("m", all[0], before.Code); got != "CommandRefused" {
		t.Errorf("the code of three payouts, of which two are left, leads to %s", got)
	}
	if open, err := w.book().Open(t.Context(), "m"); err != nil || len(open) != 0 {
		t.Errorf("a void code is listed: %+v, %v", open, err)
	}
	d, stop := w.dispatch(w.options())
	w.idle(d)
	stop()
	if sent := w.inbox.Messages(); len(sent) != 0 {
		t.Errorf("a void code was sent: %+v", sent)
	}
	w.Give("m", "resend", owner, day(1).Add(time.Hour), domain.ResendSMS{Payout: all[2]})
	next, err := w.book().Last(t.Context(), "m", all[0])
	if err != nil || next.Count != 2 || next.Code == before.Code {
		t.Errorf("the next code: %+v, %v", next, err)
	}
}

// Whoever asks for a payout hears at once that no code can come, and from when on.
func TestNextSend(t *testing.T) {
	w := newWorld(t)
	w.merchant("m", "ph_m")
	w.Give("", "policy-2", platform, day(0), domain.PublishPolicy{
		Name: "test", Policy: domain.Policy{AgreementVersion: "v1", SMSTries: 1, SMSPhoneDayMax: 2},
	})
	d, _ := w.dispatch(w.options())
	for i, want := range []time.Time{{}, {}, day(41)} {
		no := w.Give("m", fmt.Sprint(i), owner, day(40), domain.RequestPayout{PayoutTerms: domain.PayoutTerms{ // when the ledger's clock stands
			Money: cny(100), Reason: "shipping", Entry: "cli", Customer: &domain.Subject{Pseudonym: fmt.Sprint("cu_", i)},
		}}).Payout()
		for range 2 { // also once it was sent or held back
			got, err := d.NextSend(t.Context(), "m", domain.SMSChallengeIssued{Payout: no, Challenge: domain.ChallengeID(no, 1), Phone: "ph_m"})
			if err != nil || !got.Equal(want) {
				t.Errorf("payout %d can be texted about from %s on, want %s: %v", i+1, got, want, err)
			}
			w.Eventually(func() string { return "the sender" }, func() bool {
				types, _ := w.Story("m", no)
				last := types[len(types)-1]
				return last == "SMSSent" || last == "SMSSendFailed"
			})
		}
	}
}
