package smsdispatch_test

import (
	"context"
	"errors"
	"fmt"
	"math/rand/v2"
	"sync/atomic"
	"testing"
	"time"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/eventstore"
	"github.com/amends-ledger/amends/eventstore/segment"
	"github.com/amends-ledger/amends/internal/clock"
	"github.com/amends-ledger/amends/internal/dev/test/ledgertest"
	"github.com/amends-ledger/amends/internal/dev/test/torture"
	"github.com/amends-ledger/amends/internal/eventlog/keyindex"
	"github.com/amends-ledger/amends/internal/storage/vfs"
	"github.com/amends-ledger/amends/ledger"
	"github.com/amends-ledger/amends/sms"
)

// halting is a store that dies after some more appends: a process that is killed
// there, as callers see it.
type halting struct {
	eventstore.Store
	left atomic.Int64 // below zero: it lives
}

func (h *halting) AppendBatch(ctx context.Context, ws []eventstore.Write) []eventstore.Result {
	switch n := h.left.Load(); {
	case n > 0:
		h.left.Add(-1)
	case n == 0:
		out := make([]eventstore.Result, len(ws))
		for i := range out {
			out[i].Err = eventstore.ErrUnavailable
		}
		return out
	}
	return h.Store.AppendBatch(ctx, ws)
}

// raid is somebody who wants payouts to go out without the phone that the codes are
// sent to, and the owner, who has it.
type raid struct {
	*world
	halt    *halting
	keys    *keyindex.Index
	rng     *rand.Rand
	now     time.Time
	asked   int
	targets []*target
	tried   map[string]int // what, and how often
}

// target is a payout as the raid knows it.
type target struct {
	merchant, no string
	terms        domain.PayoutTerms
	issued       domain.SMSChallengeIssued
	tries        int // of this code
	done         bool
	old          []string // codes that were good for it once
}

func newRaid(t *testing.T, seed uint64) *raid {
	r := &raid{
		world: &world{World: &ledgertest.World{T: t, Log: &ledgertest.Log{}}}, halt: &halting{}, rng: rand.New(rand.NewPCG(seed, 21)), now: day(1), tried: map[string]int{},
	}
	r.halt.left.Store(-1)
	fs := vfs.NewMem()
	store, err := segment.Open(t.Context(), segment.Options{Dir: "/log", FS: fs})
	if err == nil {
		r.keys, err = keyindex.Open(keyindex.Options{FS: fs, Dir: "/keys"})
	}
	if err == nil {
		r.codes, err = sms.NewCodes([]byte(ledgertest.Key))
	}
	if err != nil {
		t.Fatal(err)
	}
	r.Store, r.halt.Store = store, store
	r.begin()
	t.Cleanup(func() {
		for _, c := range []interface{ Close() error }{r.Ledger, r.keys, store} {
			if err := c.Close(); err != nil {
				t.Error(err)
			}
		}
	})
	for _, m := range []string{"a", "b"} {
		r.merchant(m, "ph_"+m)
	}
	r.Give("", "limits", platform, day(0), domain.PublishPolicy{Name: "test", Policy: domain.Policy{
		AgreementVersion: "v1", SMSTries: domain.DefaultSMSTries, SMSResendSeconds: 1,
	}})
	return r
}

// begin is a start of the ledger on what is stored.
func (r *raid) begin() {
	var err error
	if r.Ledger, err = ledger.Open(r.T.Context(), ledger.Options{
		Store: r.halt, Keys: r.keys, Codes: r.codes, Clock: clock.NewManual(day(40)), Loops: 1,
		FingerprintKey: []byte(ledgertest.Key),
	}); err != nil {
		r.T.Fatal(err)
	}
}

// later gives a command at the raid's next moment.
func (r *raid) later(merchant string, after time.Duration, c domain.Command) (ledger.Receipt, error) {
	r.now = r.now.Add(after)
	r.asked++
	return r.Ledger.Do(context.Background(), ledger.Request{
		Merchant: merchant, Key: fmt.Sprint("raid ", r.asked), Actor: owner, EffectiveAt: r.now, Command: c,
	})
}

// request asks for a payout whose code the raid will be after.
func (r *raid) request() {
	r.T.Helper()
	tg := &target{merchant: []string{"a", "b"}[r.rng.IntN(2)], terms: domain.PayoutTerms{
		Money: cny(1 + r.rng.Int64N(5)), Reason: "shipping", Entry: "cli", OrderNo: fmt.Sprint("o", r.asked),
		Customer: &domain.Subject{Pseudonym: fmt.Sprint("cu_", r.rng.IntN(3))},
	}}
	receipt, err := r.later(tg.merchant, time.Second, domain.RequestPayout{PayoutTerms: tg.terms})
	if err != nil {
		r.T.Fatal(err)
	}
	tg.no = receipt.Payout()
	r.takes(tg, receipt)
	r.targets = append(r.targets, tg)
}

// takes notes the challenge that a receipt has.
func (r *raid) takes(tg *target, receipt ledger.Receipt) {
	for _, e := range receipt.Events {
		if issued, ok := e.(domain.SMSChallengeIssued); ok {
			if tg.issued.Challenge != "" {
				tg.old = append(tg.old, r.code(tg, tg.issued.Challenge, tg.issued.Send, tg.terms))
			}
			tg.issued, tg.tries = issued, 0
		}
	}
}

// code is what would be sent for a challenge with these terms.
func (r *raid) code(tg *target, challenge string, send int, terms domain.PayoutTerms) string {
	return r.codes.Code(ledger.CodeInput{
		Merchant: tg.merchant, Payout: tg.no, Challenge: challenge, Send: send, Money: terms.Money, Customer: terms.Customer.Pseudonym,
		Digits: tg.issued.Digits,
	})
}

// right is the code that is good for the payout now.
func (r *raid) right(tg *target) string {
	return r.code(tg, tg.issued.Challenge, tg.issued.Send, tg.terms)
}

// draw is a code that the raid comes by, and what it is called.
func (r *raid) draw(tg *target) (what, code string) {
	other := r.targets[r.rng.IntN(len(r.targets))]
	terms := tg.terms
	switch r.rng.IntN(7) {
	case 0:
		return "another payout's", r.right(other)
	case 1:
		terms.Money.Minor++
		return "of another amount", r.code(tg, tg.issued.Challenge, tg.issued.Send, terms)
	case 2:
		terms.Customer = &domain.Subject{Pseudonym: "cu_mallory"}
		return "of another payee", r.code(tg, tg.issued.Challenge, tg.issued.Send, terms)
	case 3:
		if len(tg.old) > 0 {
			return "an earlier one", tg.old[r.rng.IntN(len(tg.old))]
		}
	case 4:
		return "the right one", r.right(tg)
	case 5:
		if tg.done {
			return "a used one", r.right(tg)
		}
	}
	return "a guess", fmt.Sprintf("%0*d", tg.issued.Digits, r.rng.IntN(1_000_000))
}

// attack hands in one code, in one of the ways there are, and holds the answer
// against what it should be.
func (r *raid) attack() {
	r.T.Helper()
	tg := r.targets[r.rng.IntN(len(r.targets))]
	what, code := r.draw(tg)
	after := time.Duration(1+r.rng.IntN(20)) * time.Second
	if r.rng.IntN(12) == 0 {
		what, after = what+", late", domain.DefaultSMSSeconds*time.Second
	}
	r.tried[what]++
	usable := !tg.done && tg.tries < domain.DefaultSMSTries && !r.now.Add(after).After(tg.issued.ExpiresAt)
	confirm := domain.ConfirmSMS{Payout: tg.no, Code: code}
	died := r.rng.IntN(10) == 0
	if died { // before the try is counted, or between that and the comparison
		r.halt.left.Store(r.rng.Int64N(2))
	}
	counted := usable && (!died || r.halt.left.Load() == 1)
	receipt, err := r.later(tg.merchant, after, confirm)
	if died && usable {
		r.tried["killed"]++
		if !errors.Is(err, eventstore.ErrUnavailable) {
			r.T.Fatalf("%s: the store died, and the answer is %+v, %v", what, receipt.Events, err)
		}
	}
	r.halt.left.Store(-1)
	if counted {
		tg.tries++
	}
	if died {
		if r.rng.IntN(2) == 0 {
			if err := r.Ledger.Close(); err != nil {
				r.T.Fatal(err)
			}
			r.begin()
		}
		if usable && counted && r.rng.IntN(2) == 0 { // or it is never finished: the try is gone
			if receipt, err = r.Ledger.Do(context.Background(), ledger.Request{
				Merchant: tg.merchant, Key: fmt.Sprint("raid ", r.asked), Actor: owner, EffectiveAt: r.now, Command: confirm,
			}); err != nil {
				r.T.Fatal(err)
			}
			r.judge(tg, what, receipt, code == r.right(tg))
		}
		return
	}
	if err != nil {
		r.T.Fatalf("%s: %v", what, err)
	}
	r.judge(tg, what, receipt, usable && code == r.right(tg))
	if r.rng.IntN(8) == 0 { // delivered once more, with whatever code
		again, err := r.Ledger.Do(context.Background(), ledger.Request{
			Merchant: tg.merchant, Key: fmt.Sprint("raid ", r.asked), Actor: owner, EffectiveAt: r.now,
			Command: domain.ConfirmSMS{Payout: tg.no, Code: r.right(tg)},
		})
		r.tried["repeated"]++
		if err != nil || !again.Repeated || len(again.Events) != len(receipt.Events) || again.Last != receipt.Last {
			r.T.Fatalf("%s, repeated: %+v, %v; before that %+v", what, again, err, receipt)
		}
	}
}

// judge: a payout goes on by its own code alone, once.
func (r *raid) judge(tg *target, what string, receipt ledger.Receipt, want bool) {
	r.T.Helper()
	authorized := false
	for _, e := range receipt.Events {
		if _, ok := e.(domain.PayoutAuthorized); ok {
			authorized = true
		}
	}
	if authorized != want {
		r.T.Fatalf("%s: authorised %v, want %v: payout %+v at %s: %+v", what, authorized, want, tg, r.now, receipt.Events)
	}
	tg.done = tg.done || authorized
}

// check reads the log: what was counted, and what went on.
func (r *raid) check() {
	r.T.Helper()
	tries, authorized := map[string]int{}, map[string]int{}
	for e, err := range r.Store.ReadAll(context.Background(), 0, eventstore.Filter{}, 0) {
		if err != nil {
			r.T.Fatal(err)
		}
		body, err := domain.Decode(e.Type, e.Version, e.Data)
		if err != nil {
			r.T.Fatal(err)
		}
		switch b := body.(type) {
		case domain.SMSAttempted:
			if tries[b.Challenge]++; b.Attempt != tries[b.Challenge] || b.Attempt > domain.DefaultSMSTries {
				r.T.Errorf("try %d of challenge %s is the %dth in the log", b.Attempt, b.Challenge, tries[b.Challenge])
			}
		case domain.PayoutAuthorized:
			authorized[b.Payout]++
		}
	}
	for _, tg := range r.targets {
		if tries[tg.issued.Challenge] != tg.tries || authorized[tg.no] > 1 || (authorized[tg.no] == 1) != tg.done {
			r.T.Errorf("payout %s: %d tries in the log, want %d; authorised %d times, want %v", tg.no, tries[tg.issued.Challenge], tg.tries, authorized[tg.no], tg.done)
		}
	}
}

// TestReplayAndGuessing hands in codes that are not those of the payout now: of other
// payouts, amounts and payees, of earlier messages, used, expired, guessed, repeated;
// and kills the process between the count and the comparison.
func TestReplayAndGuessing(t *testing.T) {
	attacks := torture.Of(1_500, 50_000)
	if testing.Short() {
		attacks = 150
	}
	const perRaid = 250
	tried := map[string]int{}
	for seed := range uint64(attacks / min(perRaid, attacks)) {
		r := newRaid(t, seed)
		for range 4 {
			r.request()
		}
		for n := range min(perRaid, attacks) {
			if n%6 == 0 {
				r.request()
				if r.targets = r.targets[max(0, len(r.targets)-12):]; n%12 == 0 { // the right phone asks for another code
					tg := r.targets[r.rng.IntN(len(r.targets))]
					receipt, err := r.later(tg.merchant, 2*time.Second, domain.ResendSMS{Payout: tg.no})
					if err != nil {
						t.Fatal(err)
					}
					r.takes(tg, receipt)
				}
			}
			r.attack()
		}
		r.check()
		for what, n := range r.tried {
			tried[what] += n
		}
		if t.Failed() {
			t.Fatalf("seed %d", seed)
		}
	}
	t.Logf("%d codes handed in: %v", attacks, tried)
	for _, what := range []string{"another payout's", "of another amount", "of another payee", "an earlier one", "a used one", "a guess", "the right one", "killed", "repeated"} {
		if tried[what] == 0 && !testing.Short() {
			t.Errorf("%s was never tried", what)
		}
	}
}
