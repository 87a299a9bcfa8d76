package totp

import (
	"context"
	"crypto/rand"
	"errors"
	"fmt"
	"io"
	"time"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/clock"
)

const (
	// FreeTries is how many wrong codes in a row lock nothing: typing mistakes, and
	// a phone whose clock is off.
	FreeTries = 4
	// FirstLock follows the next wrong code; every further one doubles it, up to
	// MaxLock. Three codes of a million count at a time, so with 4 + 7 tries on
	// the first day and one a day from then on, somebody who has the owner's token
	// guesses right with a chance of 4e-5 on the first day and 3e-6 on each later
	// one.
	FirstLock = 15 * time.Minute
	// MaxLock is a day.
	MaxLock = 24 * time.Hour
	// KeyPurpose names the key that secrets are sealed with, for Ring.Derive of
	// package identity: whoever opens the same file derives the same key.
	KeyPurpose = "totp"
	// PendingTime is how long an enrolment waits for its first code.
	PendingTime = 15 * time.Minute
)

// Errors; wrapped with what was being done. A LockedError is another one.
var (
	ErrMalformed   = errors.New("the code must have six digits") // nothing was counted
	ErrWrong       = errors.New("incorrect code")
	ErrUsed        = errors.New("the code was already used; wait for the next one")
	ErrNotEnrolled = errors.New("no second factor is enrolled")
	ErrEnrolled    = errors.New("a second factor is already enrolled; provide one of its codes to replace it")
	ErrNotPending  = errors.New("no enrolment is pending confirmation")
)

// LockedError says that no code is looked at before Until.
type LockedError struct{ Until time.Time }

func (e *LockedError) Error() string {
	return "too many incorrect codes: locked until " + e.Until.UTC().Format(time.RFC3339)
}

// Account is an owner of a merchant.
type Account struct{ Merchant, Owner string }

func (a Account) String() string { return a.Merchant + "/" + a.Owner }

// Options are the parts of a Guard.
type Options struct {
	Store  Store
	Key    []byte      // 32 bytes, kept apart from the store
	Issuer string      // what apps show beside the code, default Amends
	Clock  clock.Clock // default the machine's
	Random io.Reader   // default crypto/rand's
}

// Guard enrols owners and checks their codes. Its methods may be called
// concurrently. Errors of the store are wrapped; none of them tells whether a code
// was right.
type Guard struct {
	o    Options
	seal sealer
}

// New checks the options.
func New(o Options) (*Guard, error) {
	if o.Issuer == "" {
		o.Issuer = "Amends"
	}
	if o.Clock == nil {
		o.Clock = clock.Real{}
	}
	if o.Random == nil {
		o.Random = rand.Reader
	}
	s, err := newSealer(o.Key, o.Random)
	if err != nil {
		return nil, fmt.Errorf("initialize second factors: %w", err)
	}
	return &Guard{o: o, seal: s}, nil
}

// Enrolment is what the owner's app needs. It is shown once.
type Enrolment struct {
	Secret  string    // base 32, for typing
	URI     string    // otpauth://, for a QR code
	Expires time.Time // Confirm by then
}

// Begin draws a secret for an account. It counts once Confirm was given a code of
// it; until then a factor that is there stays, and where one is, current must be a
// code of it (ErrEnrolled without).
func (g *Guard) Begin(ctx context.Context, a Account, current string) (Enrolment, error) {
	secret := make([]byte, SecretBytes)
	if _, err := io.ReadFull(g.o.Random, secret); err != nil {
		return Enrolment{}, fmt.Errorf("enrol %s: read randomness: %w", a, err)
	}
	shown, err := key(g.o.Issuer, a, secret)
	if err != nil {
		return Enrolment{}, fmt.Errorf("enrol %s: %w", a, err)
	}
	now := g.o.Clock.Now()
	var told error
	err = g.o.Store.Change(ctx, a, func(r *Record) (err error) {
		if told = nil; r.Secret != nil {
			if current == "" {
				told = ErrEnrolled
				return nil
			}
			if told, err = g.try(a, r, r.Secret, current, now); told != nil || err != nil {
				return err
			}
		}
		r.Pending, err = g.seal.seal(a, secret)
		r.PendingUntil = now.Add(PendingTime)
		return err
	})
	if err == nil { // an error of the store hides whether the code was right
		err = told
	}
	if err != nil {
		return Enrolment{}, fmt.Errorf("enrol %s: %w", a, err)
	}
	return Enrolment{Secret: shown.Secret(), URI: shown.URL(), Expires: now.Add(PendingTime)}, nil
}

// Confirm ends an enrolment with the first code of the new secret.
func (g *Guard) Confirm(ctx context.Context, a Account, code string) error {
	now := g.o.Clock.Now()
	return g.change(ctx, "confirm second factor of", a, func(r *Record) (told, err error) {
		if r.Pending == nil || !now.Before(r.PendingUntil) {
			return ErrNotPending, nil
		}
		if told, err = g.try(a, r, r.Pending, code, now); told != nil || err != nil {
			return told, err
		}
		r.Secret, r.Since = r.Pending, now
		r.Pending, r.PendingUntil = nil, time.Time{}
		return nil, nil
	})
}

// Verify is nil if the code is right, now, for the first time. It is ErrWrong,
// ErrUsed, a *LockedError, ErrNotEnrolled or ErrMalformed if not.
func (g *Guard) Verify(ctx context.Context, a Account, code string) error {
	return g.change(ctx, "check second factor of", a, func(r *Record) (told, err error) {
		if r.Secret == nil {
			return ErrNotEnrolled, nil
		}
		return g.try(a, r, r.Secret, code, g.o.Clock.Now())
	})
}

// change makes the change durable, and then tells what came of it: an error of the
// store hides whether the code was right.
func (g *Guard) change(ctx context.Context, what string, a Account, change func(*Record) (told, err error)) error {
	var told error
	err := g.o.Store.Change(ctx, a, func(r *Record) (err error) {
		told, err = change(r)
		return err
	})
	if err == nil {
		err = told
	}
	if err != nil {
		return fmt.Errorf("%s %s: %w", what, a, err)
	}
	return nil
}

// try looks at one code and counts it. Locked is told before anything is compared.
func (g *Guard) try(a Account, r *Record, sealed []byte, code string, now time.Time) (told, err error) {
	code, ok := domain.TypedCode(code, Digits)
	if !ok {
		return ErrMalformed, nil
	}
	if now.Before(r.LockedUntil) {
		return &LockedError{r.LockedUntil}, nil
	}
	secret, err := g.seal.open(a, sealed)
	if err != nil {
		return nil, err
	}
	step, right := match(secret, code, now)
	if right && step > r.LastStep {
		r.LastStep, r.Wrong, r.LockedUntil = step, 0, time.Time{}
		return nil, nil
	}
	if r.Wrong++; r.Wrong > FreeTries {
		r.LockedUntil = now.Add(lockTime(r.Wrong))
	}
	if right {
		return ErrUsed, nil
	}
	return ErrWrong, nil
}

// lockTime is how long the n-th wrong code in a row locks.
func lockTime(n int) time.Duration {
	lock := FirstLock
	for range n - FreeTries - 1 {
		if lock *= 2; lock >= MaxLock {
			return MaxLock
		}
	}
	return lock
}

// Remove takes an account's second factor away, for an owner who lost the phone. It
// asks for no code: whoever calls it must have made sure who wants it.
func (g *Guard) Remove(ctx context.Context, a Account) error {
	err := g.change(ctx, "remove second factor of", a, func(r *Record) (told, err error) {
		if r.Secret == nil && r.Pending == nil {
			return ErrNotEnrolled, nil
		}
		*r = Record{}
		return nil, nil
	})
	if watched, ok := g.o.Store.(*Watched); ok && errors.Is(err, ErrLost) { // who enrols anew needs nothing of the old one
		err = watched.Forget(ctx, a)
	}
	return err
}

// Copy gives an account without a second factor that of another account of the same person.
func (g *Guard) Copy(ctx context.Context, from, to Account) error {
	source, err := g.o.Store.Get(ctx, from)
	if err != nil {
		return fmt.Errorf("read second factor of %s: %w", from, err)
	}
	return g.change(ctx, "copy second factor to", to, func(r *Record) (told, err error) {
		switch {
		case source.Secret == nil:
			return ErrNotEnrolled, nil
		case r.Secret != nil:
			return ErrEnrolled, nil
		}
		secret, err := g.seal.open(from, source.Secret)
		if err != nil {
			return nil, err
		}
		*r = source // a code that was used stays used
		r.Pending, r.PendingUntil = nil, time.Time{}
		r.Secret, err = g.seal.seal(to, secret)
		return nil, err
	})
}

// Lost are the accounts whose second factors were lost, of a store that is Watched.
func (g *Guard) Lost(ctx context.Context) ([]Account, error) {
	watched, ok := g.o.Store.(*Watched)
	if !ok {
		return nil, nil
	}
	lost, err := watched.Lost(ctx)
	if err != nil {
		return nil, fmt.Errorf("check for second factors: %w", err)
	}
	return lost, nil
}

// State is what is known of an account's second factor.
type State struct {
	Account     Account
	Enrolled    bool
	Since       time.Time // enrolled
	Pending     bool      // an enrolment waits for its first code
	Wrong       int       // wrong codes in a row
	LockedUntil time.Time // zero if it is not locked
}

// State is an account's, all false for one that is not known.
func (g *Guard) State(ctx context.Context, a Account) (State, error) {
	r, err := g.o.Store.Get(ctx, a)
	if err != nil {
		return State{}, fmt.Errorf("read second factor of %s: %w", a, err)
	}
	return g.state(a, r), nil
}

func (g *Guard) state(a Account, r Record) State {
	now := g.o.Clock.Now()
	s := State{Account: a, Enrolled: r.Secret != nil, Since: r.Since, Pending: r.Pending != nil && now.Before(r.PendingUntil), Wrong: r.Wrong}
	if now.Before(r.LockedUntil) {
		s.LockedUntil = r.LockedUntil
	}
	return s
}

// List is every account that has a second factor or an enrolment, by name.
func (g *Guard) List(ctx context.Context) ([]State, error) {
	all, err := g.o.Store.List(ctx)
	if err != nil {
		return nil, fmt.Errorf("list second factors: %w", err)
	}
	var states []State
	for _, e := range all {
		states = append(states, g.state(e.Account, e.Record))
	}
	return states, nil
}
