package ledger

import (
	"context"
	"errors"
	"fmt"
	"math/rand/v2"
	"runtime"
	"strconv"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/eventstore"
	"github.com/amends-ledger/amends/eventstore/segment"
	"github.com/amends-ledger/amends/internal/clock"
	"github.com/amends-ledger/amends/internal/dev/test/torture"
	"github.com/amends-ledger/amends/internal/eventlog/keyindex"
	"github.com/amends-ledger/amends/internal/storage/vfs"
)

const (
	jumpSeeds        = 1_000
	jumpSeedsTorture = 200_000
	jumpSeedsALedger = 250 // a merchant each
	jumpSteps        = 24
	jumpLimit        = 10_00 // of a merchant's day
)

// jumpy is a ledger on a machine whose clock people set, and a merchant whose day has
// a limit and whose payouts need codes.
type jumpy struct {
	t        *testing.T
	rng      *rand.Rand
	store    eventstore.Store
	keys     *keyindex.Index
	l        *Ledger
	wall     *clock.Manual
	elapsed  time.Duration // by the monotonic clock
	off      time.Duration // of the wall clock since the guard last trusted it
	moved    time.Duration // how far it was set since then, back and forth
	sets     int           // and how often
	confirms int
	guard    *clock.Guard
	jumps    int

	merchant string
	asked    int
	at       time.Time // the last effective time
	day      string
	spent    map[string]int64 // by day
	open     []domain.SMSChallengeIssued
	expired  map[string]bool // challenges that were too late once
	refused  int             // calls without an answer, because of the clock
	answered int
}

// openJumpy makes a ledger for some seeds.
func openJumpy(t *testing.T) *jumpy {
	j := &jumpy{t: t, wall: clock.NewManual(day(0))}
	fs := vfs.NewMem()
	var err error
	if j.store, err = segment.Open(t.Context(), segment.Options{Dir: "/log", FS: fs}); err != nil {
		t.Fatal(err)
	}
	if j.keys, err = keyindex.Open(keyindex.Options{FS: fs, Dir: "/keys"}); err != nil {
		t.Fatal(err)
	}
	j.start()
	return j
}

func (j *jumpy) close() error {
	return errors.Join(j.l.Close(), j.keys.Close(), j.store.Close())
}

// start is a start of the process: its guard takes the clock for right, unless it is
// behind what this merchant's seed recorded last.
func (j *jumpy) start() {
	begun := j.elapsed
	j.guard = clock.NewGuard(clock.GuardOptions{
		Clock: j.wall, Elapsed: func() time.Duration { return j.elapsed - begun },
		Confirmed: func() string { return strconv.Itoa(j.confirms) },
	})
	j.trusted(0)
	if j.l != nil {
		return // the guard alone is new: the rest of a restart has tests of its own
	}
	limit := cny(jumpLimit)
	var err error
	if j.l, err = Open(j.t.Context(), Options{
		Store: j.store, Keys: j.keys, Codes: testCodes{}, Clock: j.wall, Loops: 1,
		Guard: func() error { return j.guard.Check() }, FingerprintKey: []byte("a key of thirty-two bytes, or so"),
	}); err != nil {
		j.t.Fatal(err)
	}
	j.must("", platform, domain.PublishPolicy{Name: "test", Policy: domain.Policy{AgreementVersion: "v1", MerchantDailyAmount: &limit}})
}

func (j *jumpy) do(merchant string, by domain.Actor, c domain.Command) (Receipt, error) {
	j.asked++
	return j.l.Do(context.Background(), Request{Merchant: merchant, Key: fmt.Sprint("k", j.asked), Actor: by, Command: c})
}

func (j *jumpy) must(merchant string, by domain.Actor, c domain.Command) Receipt {
	j.t.Helper()
	r, err := j.do(merchant, by, c)
	if err == nil && r.Refusal() != nil {
		err = r.Refusal()
	}
	if err != nil {
		j.t.Fatalf("%s: %v", domain.CommandName(c), err)
	}
	return r
}

// live is one seed.
func (j *jumpy) live(seed uint64) error {
	j.rng = rand.New(rand.NewPCG(seed, 31))
	j.wall.Set(day(j.rng.IntN(400)).Add(time.Duration(j.rng.Int64N(int64(24 * time.Hour)))))
	j.confirms++
	j.start()
	j.merchant, j.at, j.day = fmt.Sprint("m", seed), time.Time{}, ""
	j.spent, j.open, j.expired = map[string]int64{}, nil, map[string]bool{}
	j.must(j.merchant, platform, domain.RegisterMerchant{
		Profile: domain.Profile{Zone: "Asia/Shanghai", Currency: "CNY", Policy: "test", WalletOpen: true, SelfAfterSales: true},
		Owner:   domain.Operator{ID: "boss", Phone: domain.Subject{Pseudonym: "ph_1"}},
	})
	j.must(j.merchant, owner, domain.OpenService{Agreement: "v1"})
	j.must(j.merchant, platform, domain.CreditWallet{Money: cny(1_000_000_00), Reference: "bank-1"})
	for step := range jumpSteps {
		if err := j.step(); err != nil {
			return fmt.Errorf("seed %d, step %d: %w", seed, step, err)
		}
	}
	return nil
}

// step: time passes, or the clock is set, or somebody asks for something.
func (j *jumpy) step() error {
	r := j.rng
	switch r.IntN(8) {
	case 0:
		d := []time.Duration{time.Second, time.Minute, 24 * time.Hour, 400 * 24 * time.Hour}
		n := 1 + r.IntN(len(d)-1)
		by := d[n-1] + time.Duration(r.Int64N(int64(d[n]-d[n-1])))
		if r.IntN(2) == 0 {
			by = -by
		}
		j.wall.Advance(by)
		j.off += by
		j.moved += max(by, -by)
		j.sets++
		j.jumps++
		return nil
	case 1:
		j.pass(time.Duration(r.Int64N(int64(10 * time.Minute))))
		return nil
	case 2:
		j.pass(time.Duration(r.Int64N(int64(30 * time.Hour))))
		return nil
	case 3:
		if r.IntN(3) == 0 { // while nobody looks at it
			j.start()
			j.guard.Behind(j.at)
			if behind := j.at.Sub(j.wall.Now()); behind > clock.MaxJump {
				j.trusted(-behind)
			}
			return nil
		}
		j.pass(2 * time.Second) // a guard looks for a confirmation once a second
		j.confirms++
		if err := j.guard.Check(); err != nil {
			return fmt.Errorf("the clock is confirmed, and still refused: %w", err)
		}
		j.trusted(0)
		return nil
	case 4, 5:
		return j.request()
	}
	return j.confirm()
}

// trusted is when the guard begins anew, with a clock that is off by so much.
func (j *jumpy) trusted(off time.Duration) { j.off, j.moved, j.sets = off, max(off, -off), 0 }

// pass is time that passes as it should.
func (j *jumpy) pass(d time.Duration) {
	j.elapsed += d
	j.wall.Advance(d)
}

// heard holds an answer, or that there is none, against the clock. It returns the
// events, nil for none.
func (j *jumpy) heard(r Receipt, err error) ([]domain.Event, error) {
	// Of every step of less than a minute the guard takes some for slewing, and expects
	// the clock there from then on.
	slewed := time.Duration(j.sets) * clock.MaxJump
	switch off := max(j.off, -j.off); {
	case errors.Is(err, clock.ErrJumped):
		j.refused++
		if j.moved <= clock.MaxJump {
			return nil, fmt.Errorf("refused, although the clock was set by %v in all: %w", j.moved, err)
		}
		return nil, nil
	case err != nil:
		return nil, err
	case off > clock.MaxJump+slewed:
		return nil, fmt.Errorf("decided at %s, although the clock has jumped by %v", r.EffectiveAt, j.off)
	}
	j.answered++
	if r.EffectiveAt.Before(j.at) {
		return nil, fmt.Errorf("effective time goes back from %s to %s", j.at, r.EffectiveAt)
	}
	j.at = r.EffectiveAt
	return r.Events, nil
}

func (j *jumpy) request() error {
	minor := 1 + j.rng.Int64N(4_00)
	events, err := j.heard(j.do(j.merchant, owner, domain.RequestPayout{PayoutTerms: domain.PayoutTerms{
		Money: cny(minor), Reason: "shipping", Entry: "cli", OrderNo: fmt.Sprint("o", j.asked),
	}}))
	for _, e := range events {
		switch e := e.(type) {
		case domain.PayoutRequested:
			if e.Day < j.day {
				return fmt.Errorf("a payout counts to %s, the last one to %s", e.Day, j.day)
			}
			j.day = e.Day
			if j.spent[e.Day] += minor; j.spent[e.Day] > jumpLimit {
				return fmt.Errorf("%d minor units on %s, the limit is %d", j.spent[e.Day], e.Day, jumpLimit)
			}
		case domain.SMSChallengeIssued:
			j.open = append(j.open, e)
		}
	}
	return err
}

// confirm hands in the right code of some payout, in time or not.
func (j *jumpy) confirm() error {
	if len(j.open) == 0 {
		return nil
	}
	issued := j.open[j.rng.IntN(len(j.open))]
	var minor int64
	if err := j.l.View(context.Background(), j.merchant, func(m *domain.Merchant) { minor = m.Payouts[issued.Payout].Money.Minor }); err != nil {
		return err
	}
	events, err := j.heard(j.do(j.merchant, owner, domain.ConfirmSMS{
		Payout: issued.Payout, Code: testCodes{}.Code(CodeInput{Money: cny(minor), Send: issued.Send}),
	}))
	for _, e := range events {
		switch e := e.(type) {
		case domain.CommandRefused:
			if e.Failures[0].Rule == domain.RuleSMSExpired {
				j.expired[issued.Challenge] = true
			}
		case domain.PayoutAuthorized:
			if j.expired[issued.Challenge] || j.at.After(issued.ExpiresAt) {
				return fmt.Errorf("code %s was good until %s, and is taken at %s (it was expired before: %v)",
					issued.Challenge, issued.ExpiresAt, j.at, j.expired[issued.Challenge])
			}
		}
	}
	return err
}

// TestClockJumps sets the clock by a second to 400 days, either way, while the ledger
// runs and while it does not: nothing is decided before an operator has confirmed the
// clock, effective time never goes back, an expired code stays expired, and a day's
// limit that was used up is never given out again.
func TestClockJumps(t *testing.T) {
	seeds := torture.Of(jumpSeeds, jumpSeedsTorture)
	if testing.Short() {
		seeds = 50
	}
	var jumps, refused, answered, expired atomic.Int64
	var next atomic.Int64
	var workers sync.WaitGroup
	for range runtime.GOMAXPROCS(0) {
		workers.Go(func() {
			for from := next.Add(jumpSeedsALedger) - jumpSeedsALedger; int(from) < seeds && !t.Failed(); from = next.Add(jumpSeedsALedger) - jumpSeedsALedger {
				j := openJumpy(t)
				for seed := from; seed < min(from+jumpSeedsALedger, int64(seeds)) && !t.Failed(); seed++ {
					if err := j.live(uint64(seed)); err != nil {
						t.Error(err)
					}
					expired.Add(int64(len(j.expired)))
				}
				jumps.Add(int64(j.jumps))
				refused.Add(int64(j.refused))
				answered.Add(int64(j.answered))
				if err := j.close(); err != nil {
					t.Error(err)
				}
			}
		})
	}
	workers.Wait()
	t.Logf("%d seeds, %d jumps: %d calls refused until the clock was confirmed, %d answered, %d codes expired; none revived, no limit given out twice",
		seeds, jumps.Load(), refused.Load(), answered.Load(), expired.Load())
	if refused.Load() == 0 || answered.Load() == 0 || expired.Load() == 0 {
		t.Error("the clock did not matter")
	}
}
