package smsdispatch_test

import (
	"context"
	"errors"
	"testing"
	"time"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/ledger"
	"github.com/amends-ledger/amends/sms"
)

// A phone is texted so often, whichever merchants ask. The code that is too much
// is not sent, and the payout waits with the time from which it may be.
func TestPhoneLimitsAcrossMerchants(t *testing.T) {
	w := newWorld(t)
	w.merchant("m", "ph_same")
	w.merchant("n", "ph_same")
	w.Give("", "policy-2", platform, day(0), domain.PublishPolicy{
		Name: "test", Policy: domain.Policy{AgreementVersion: "v1", SMSTries: 1, SMSPhoneHourMax: 2},
	})
	_, stop := w.dispatch(w.options())
	first, second := w.Request("m", "a", 100), w.Request("n", "b", 200)
	w.Wait("m", first, "SMSSent")
	w.Wait("n", second, "SMSSent")
	third := w.Request("m", "c", 300)
	w.Wait("m", third, "SMSSendFailed")
	stop()
	_, stop = w.dispatch(w.options()) // a restart sends nothing that was refused
	if n := len(w.inbox.Messages()); n != 2 {
		t.Errorf("%d messages went to a phone that may have 2 an hour", n)
	}
	stop()
	var state domain.PayoutState
	var retry time.Time
	if err := w.Ledger.View(context.Background(), "m", func(m *domain.Merchant) {
		state, retry = m.Payouts[third].State, m.Payouts[third].Challenge.RetryAt
	}); err != nil {
		t.Fatal(err)
	}
	if want := day(1).Add(time.Hour); state != domain.AwaitingSMS || !retry.Equal(want) {
		t.Errorf("the payout is %s and may be texted at %v, want %v", state, retry, want)
	}
	// Asking again too early is refused, with that time; afterwards it is sent.
	resend := func(key string, at time.Time) *domain.Refusal {
		t.Helper()
		r, err := w.Ledger.Do(context.Background(), ledger.Request{
			Merchant: "m", Key: key, Actor: owner, EffectiveAt: at, Command: domain.ResendSMS{Payout: third},
		})
		if err != nil {
			t.Fatal(err)
		}
		return r.Refusal()
	}
	if no := resend("r1", day(1).Add(30*time.Minute)); no == nil || no.Outcome() != domain.RuleSMSLimitExceeded {
		t.Errorf("a resend within the hour: %+v", no)
	}
	if no := resend("r2", day(1).Add(61*time.Minute)); no != nil {
		t.Fatalf("a resend after the hour: %+v", no.Failures)
	}
	w.dispatch(w.options())
	w.Wait("m", third, "SMSSent")
}

// A provider that is out of order uses up nothing: the phone has not had those texts.
func TestFailedTextsAreNotCounted(t *testing.T) {
	w := newWorld(t)
	w.merchant("m", "ph_short")
	w.Give("", "policy-2", platform, day(0), domain.PublishPolicy{
		Name: "test", Policy: domain.Policy{AgreementVersion: "v1", SMSTries: 1, SMSPhoneHourMax: 1},
	})
	away := w.options()
	away.Sender, away.Tries = &script{answers: []func(context.Context, sms.Message) (string, error){fails(errors.New("away")), fails(errors.New("away"))}}, 1
	d, stop := w.dispatch(away)
	first := w.Request("m", "a", 100)
	w.Wait("m", first, "SMSSendFailed")
	w.Wait("m", w.Request("m", "b", 200), "SMSSendFailed")
	w.idle(d)
	if sent, err := d.SentTo(t.Context(), "13800138000"); err != nil || len(sent) != 0 {
		t.Errorf("texts that nobody had: %+v, %v", sent, err)
	}
	stop()
	w.Give("m", "resend", owner, day(1), domain.ResendSMS{Payout: first}) // at once: there is none on its way
	w.dispatch(w.options())
	w.Wait("m", first, "SMSSent")
	if sent, err := d.SentTo(t.Context(), "13800138000"); err != nil || len(sent) != 1 {
		t.Errorf("the text that came: %+v, %v", sent, err)
	}
	w.Wait("m", w.Request("m", "c", 300), "SMSSendFailed") // the one of this hour was sent
}

// However a number is written, it is one phone, and providers get it with its country's code.
func TestPhoneLimitsAcrossSpellings(t *testing.T) {
	w := newWorld(t)
	w.merchant("m", "ph_short")
	w.merchant("n", "ph_long")
	w.Give("", "policy-2", platform, day(0), domain.PublishPolicy{
		Name: "test", Policy: domain.Policy{AgreementVersion: "v1", SMSTries: 1, SMSPhoneHourMax: 1},
	})
	w.dispatch(w.options())
	w.Wait("m", w.Request("m", "a", 100), "SMSSent")
	w.Wait("n", w.Request("n", "b", 200), "SMSSendFailed")
	if sent := w.inbox.Messages(); len(sent) != 1 || sent[0].E164 != "+8613800138000" {
		t.Errorf("sent: %+v", sent)
	}
}
