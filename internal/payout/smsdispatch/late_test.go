package smsdispatch_test

import (
	"context"
	"errors"
	"fmt"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/eventstore"
	"github.com/amends-ledger/amends/internal/dev/test/ledgertest"
	"github.com/amends-ledger/amends/internal/eventlog/follow"
	"github.com/amends-ledger/amends/internal/payout/smsdispatch"
	"github.com/amends-ledger/amends/ledger"
	"github.com/amends-ledger/amends/sms"
)

// later is a ledger some time after the last event.
type later struct {
	*ledger.Ledger
	by time.Duration
}

func (l later) Check(ctx context.Context, r ledger.Request) (ledger.Receipt, error) {
	receipt, err := l.Ledger.Check(ctx, r)
	receipt.RecordedAt = receipt.RecordedAt.Add(l.by)
	return receipt, err
}

// After a pause of the service codes that still count are texted. Those that ended are not, and
// the payout says so, so that somebody asks for another one.
func TestEndedCodesAreNotSent(t *testing.T) {
	for by, want := range map[time.Duration]string{5 * time.Minute: "SMSSent", 5*time.Minute + 1: "SMSSendFailed"} {
		w := newWorld(t)
		w.merchant("m", "ph_1")
		payout := w.Request("m", "a", 100)
		sender := &script{}
		o := w.options()
		o.Ledger, o.Sender = later{w.Ledger, by}, sender
		w.dispatch(o)
		w.Wait("m", payout, want)
		if sent := len(sender.all()); (sent == 1) != (want == "SMSSent") {
			t.Errorf("%s after its request %d texts went out", by, sent)
		}
		w.Give("m", "again", owner, day(1).Add(by), domain.ResendSMS{Payout: payout})
	}
}

// full is a ledger that can't record for a while what was sent.
type full struct {
	*ledger.Ledger
	refuses atomic.Int64
}

func (f *full) Do(ctx context.Context, r ledger.Request) (ledger.Receipt, error) {
	if _, ok := r.Command.(domain.RecordSMSSent); ok && f.refuses.Add(-1) >= 0 {
		return ledger.Receipt{}, errors.New("append to merchant-m: disk full")
	}
	return f.Ledger.Do(ctx, r)
}

// A text that the provider took goes out once, however long the ledger can't record it.
func TestUnrecordedTextIsNotRepeated(t *testing.T) {
	w := newWorld(t)
	sender, book := &script{}, &full{Ledger: w.Ledger}
	book.refuses.Store(3)
	o := w.options()
	o.Ledger, o.Sender = book, sender
	w.dispatch(o)
	w.merchant("m", "ph_1")
	w.Wait("m", w.Request("m", "a", 100), "SMSSent")
	if sent := len(sender.all()); sent != 1 {
		t.Errorf("%d texts for one code", sent)
	}
}

// What a provider calls a text is kept without the number and the code, however it makes it.
func TestMessageIDsHaveNoSecrets(t *testing.T) {
	w := newWorld(t)
	var kept []string
	for i, name := range []func(sms.Message) string{
		func(m sms.Message) string { return m.To + "/7" },
		func(m sms.Message) string { return "text-" + m.Code },
		func(m sms.Message) string { return "9006" + m.Code + "36498440^0" }, // by chance
	} {
		sender := &script{answers: []func(context.Context, sms.Message) (string, error){
			func(_ context.Context, m sms.Message) (string, error) { return name(m), nil },
		}}
		o := w.options()
		o.Sender = sender
		_, stop := w.dispatch(o)
		id := string(rune('a' + i))
		w.merchant(id, "12345678")
		w.Wait(id, w.Request(id, "p", 100), "SMSSent")
		stop()
		for e := range w.Store.ReadStream(t.Context(), domain.MerchantStream(id), 0, eventstore.ReadOptions{}) {
			if e.Type == "SMSSent" {
				kept = append(kept, strings.ReplaceAll(string(e.Data), sender.all()[0].Code, "CODE"))
			}
		}
	}
	for i, want := range []string{`"[phone]/7"`, `"text-[code]"`, `"9006CODE36498440^0"`} {
		if !strings.Contains(kept[i], want) {
			t.Errorf("%s has no %s", kept[i], want)
		}
	}
}

// Where a number gets one text a minute, the code of the next payout waits for more than that
// before it counts as not sent.
func TestNextTextWaitsItsMinute(t *testing.T) {
	codes, err := sms.NewCodes([]byte(ledgertest.Key))
	if err != nil {
		t.Fatal(err)
	}
	soon := &script{}
	for range smsdispatch.DefaultTries {
		soon.answers = append(soon.answers, fails(fmt.Errorf("busy: %w", sms.ErrSoon)))
	}
	d := smsdispatch.NewDispatcher(smsdispatch.Options{Ledger: yes{}, Keeper: &follow.Memory{}, Sender: soon, Codes: codes, Phones: phones{}})
	no := domain.PayoutNo([16]byte{1, 2, 3})
	events := ledgertest.Recorded(t,
		domain.PayoutRequested{Payout: no, Confirm: domain.ConfirmBySMS, PayoutTerms: domain.PayoutTerms{Money: cny(1230)}},
		domain.SMSChallengeIssued{Payout: no, Challenge: domain.ChallengeID(no, 1), Send: 1, Phone: "ph_1", Digits: 6, ExpiresAt: day(1)},
	)
	if _, err := d.Read(&events[0]); err != nil {
		t.Fatal(err)
	}
	change, err := d.Read(&events[1])
	if err != nil {
		t.Fatal(err)
	}
	waited := time.Duration(0)
	for try := range smsdispatch.DefaultTries {
		a, err := d.Handle(t.Context(), follow.Work{Key: change.Key, Event: events[1], Memo: change.Memo, Attempt: try})
		if err != nil || (a.Outcome == follow.Again) != (try < smsdispatch.DefaultTries-1) {
			t.Fatalf("try %d: %+v, %v", try, a, err)
		}
		waited += a.After
	}
	if waited <= time.Minute || waited > 2*time.Minute {
		t.Errorf("it waited for %s", waited)
	}
}

// What became of a text is dated when it was known, and not when its code was asked for.
func TestOutcomeIsDatedWhenItIsKnown(t *testing.T) {
	w := newWorld(t)
	w.merchant("m", "ph_m")
	o := w.options()
	o.Sender = &script{answers: []func(context.Context, sms.Message) (string, error){func(context.Context, sms.Message) (string, error) {
		w.Clock.Advance(time.Hour)
		return "", sms.ErrRejected
	}}}
	w.dispatch(o)
	payout := w.Give("m", "a", owner, time.Time{}, domain.RequestPayout{PayoutTerms: domain.PayoutTerms{
		Money: cny(100), Reason: "shipping", Entry: "cli", Customer: &domain.Subject{Pseudonym: "cu_a"},
	}}).Payout()
	w.Wait("m", payout, "SMSSendFailed")
	if at := w.State("m").At; !at.Equal(day(40).Add(time.Hour)) {
		t.Errorf("it is dated %v", at)
	}
}
