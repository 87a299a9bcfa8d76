package totp

import (
	"bytes"
	"context"
	"encoding/base32"
	"errors"
	"math/rand/v2"
	"os"
	"sync"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"

	"github.com/amends-ledger/amends/internal/clock"
	"github.com/amends-ledger/amends/internal/dev/test/projtest"
	"github.com/amends-ledger/amends/internal/storage/pgsql"
	"github.com/amends-ledger/amends/internal/storage/vfs"
)

var (
	ctx    = context.Background()
	monday = time.Date(2026, 3, 2, 9, 0, 0, 0, time.UTC)
	boss   = Account{"m1", "boss"}
)

type world struct {
	t     *testing.T
	fs    *vfs.Mem
	clock *clock.Manual
	guard *Guard
	store func() Store // as another process opens it
}

func newWorld(t *testing.T) *world {
	t.Helper()
	w := &world{t: t, fs: vfs.NewCrashMem(), clock: clock.NewManual(monday)}
	if err := w.fs.MkdirAll("/home"); err != nil {
		t.Fatal(err)
	}
	w.store = func() Store { return OpenFile(w.fs, "/home/totp.json") }
	w.open()
	return w
}

// eachStore runs a test of what a guard does wherever the second factors are.
func eachStore(t *testing.T, test func(t *testing.T, w *world)) {
	t.Run("file", func(t *testing.T) { test(t, newWorld(t)) })
	t.Run("shared", func(t *testing.T) {
		address := projtest.PostgresURL(t)
		w := &world{t: t, fs: vfs.NewCrashMem(), clock: clock.NewManual(monday)}
		w.store = func() Store { return openShared(t, address) }
		w.open()
		test(t, w)
	})
}

func openShared(t *testing.T, address string) *Shared {
	t.Helper()
	db, err := pgsql.OpenShared(t.Context(), address)
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { db.Close() })
	s, err := OpenShared(t.Context(), db)
	if err != nil {
		t.Fatal(err)
	}
	return s
}

func TestMain(m *testing.M) {
	code := m.Run()
	projtest.StopPostgres()
	os.Exit(code)
}

// open is the guard of the next process.
func (w *world) open() {
	w.t.Helper()
	var err error
	w.guard, err = New(Options{Store: w.store(), Key: bytes.Repeat([]byte{1}, 32), Clock: w.clock})
	if err != nil {
		w.t.Fatal(err)
	}
}

// enrol gives boss a second factor and returns its secret.
func (w *world) enrol() []byte {
	w.t.Helper()
	secret := w.begin("")
	if err := w.guard.Confirm(ctx, boss, Code(secret, w.clock.Now())); err != nil {
		w.t.Fatal(err)
	}
	w.clock.Advance(Step)
	return secret
}

func (w *world) begin(current string) []byte {
	w.t.Helper()
	e, err := w.guard.Begin(ctx, boss, current)
	if err != nil {
		w.t.Fatal(err)
	}
	secret, err := base32.StdEncoding.DecodeString(e.Secret)
	if err != nil || len(secret) != SecretBytes {
		w.t.Fatalf("%q: %v", e.Secret, err)
	}
	return secret
}

// told requires an answer.
func (w *world) told(got, want error) {
	w.t.Helper()
	if !errors.Is(got, want) || want == nil && got != nil {
		w.t.Errorf("%v, want %v", got, want)
	}
}

func (w *world) wrong(secret []byte) string {
	for n := 0; ; n++ {
		code := hotp([]byte("another"), uint64(n), Digits)
		if _, ok := match(secret, code, w.clock.Now()); !ok {
			return code
		}
	}
}

func TestEnrolment(t *testing.T) {
	eachStore(t, func(t *testing.T, w *world) {
		w.told(w.guard.Verify(ctx, boss, "123456"), ErrNotEnrolled)
		w.told(w.guard.Confirm(ctx, boss, "123456"), ErrNotPending)
		first := w.begin("")
		w.told(w.guard.Verify(ctx, boss, Code(first, w.clock.Now())), ErrNotEnrolled) // not before it is confirmed
		second := w.begin("")
		w.told(w.guard.Confirm(ctx, boss, Code(first, w.clock.Now())), ErrWrong) // the later one replaced it
		code := Code(second, w.clock.Now())
		w.told(w.guard.Confirm(ctx, boss, code), nil)
		w.told(w.guard.Verify(ctx, boss, code), ErrUsed) // its first use was the confirmation
		w.clock.Advance(Step)
		w.told(w.guard.Verify(ctx, boss, Code(second, w.clock.Now())), nil)
		w.told(w.guard.Verify(ctx, Account{"m2", "boss"}, "123456"), ErrNotEnrolled)

		// A new one takes a code of the old one, which counts until the new one is confirmed.
		_, err := w.guard.Begin(ctx, boss, "")
		w.told(err, ErrEnrolled)
		_, err = w.guard.Begin(ctx, boss, w.wrong(second))
		w.told(err, ErrWrong)
		if s, err := w.guard.State(ctx, boss); s.Pending || s.Wrong != 1 || err != nil {
			t.Errorf("after a wrong code: %+v, %v", s, err)
		}
		w.clock.Advance(Step)
		third := w.begin(Code(second, w.clock.Now()))
		w.clock.Advance(Step)
		w.told(w.guard.Verify(ctx, boss, Code(second, w.clock.Now())), nil)
		w.clock.Advance(Step)
		w.told(w.guard.Confirm(ctx, boss, Code(third, w.clock.Now())), nil)
		w.clock.Advance(Step)
		w.told(w.guard.Verify(ctx, boss, Code(second, w.clock.Now())), ErrWrong)
		w.told(w.guard.Verify(ctx, boss, Code(third, w.clock.Now())), nil)

		w.told(w.guard.Remove(ctx, boss), nil)
		w.told(w.guard.Remove(ctx, boss), ErrNotEnrolled)
		w.told(w.guard.Verify(ctx, boss, Code(third, w.clock.Now())), ErrNotEnrolled)
	})
}

func TestEnrolmentExpires(t *testing.T) {
	eachStore(t, func(t *testing.T, w *world) {
		secret := w.begin("")
		w.clock.Advance(PendingTime)
		w.told(w.guard.Confirm(ctx, boss, Code(secret, w.clock.Now())), ErrNotPending)
		if s, err := w.guard.State(ctx, boss); s.Pending || err != nil {
			t.Errorf("%+v, %v", s, err)
		}
	})
}

// TestOneUse: a code counts once, an earlier one not after a later one, also in
// another process and after a loss of power.
func TestOneUse(t *testing.T) {
	eachStore(t, func(t *testing.T, w *world) {
		secret := w.enrol()
		now := w.clock.Now()
		next := Code(secret, now.Add(Step)) // the phone's clock is ahead
		w.told(w.guard.Verify(ctx, boss, next), nil)
		w.told(w.guard.Verify(ctx, boss, next), ErrUsed)
		w.told(w.guard.Verify(ctx, boss, Code(secret, now)), ErrUsed)
		w.fs = w.fs.CrashClone(rand.New(rand.NewPCG(1, 1)))
		w.open()
		w.told(w.guard.Verify(ctx, boss, next), ErrUsed)
		w.clock.Advance(-Step)
		w.told(w.guard.Verify(ctx, boss, Code(secret, now)), ErrUsed) // nor when the clock is set back
		w.clock.Advance(3 * Step)
		w.told(w.guard.Verify(ctx, boss, Code(secret, w.clock.Now())), nil)
	})
}

// TestOneUseAtOnce: of many who send the same code at the same moment one gets in.
func TestOneUseAtOnce(t *testing.T) {
	eachStore(t, func(t *testing.T, w *world) {
		code := Code(w.enrol(), w.clock.Now())
		other, err := New(Options{Store: w.store(), Key: bytes.Repeat([]byte{1}, 32), Clock: w.clock}) // another process
		if err != nil {
			t.Fatal(err)
		}
		var wg sync.WaitGroup
		var in, used, locked int
		var mu sync.Mutex
		for _, g := range []*Guard{w.guard, other, w.guard, other} {
			wg.Go(func() {
				err := g.Verify(ctx, boss, code)
				mu.Lock()
				defer mu.Unlock()
				var lock *LockedError
				switch {
				case err == nil:
					in++
				case errors.Is(err, ErrUsed):
					used++
				case errors.As(err, &lock):
					locked++
				}
			})
		}
		wg.Wait()
		if in != 1 || used != 3 {
			t.Errorf("%d got in, %d were told that it was used, %d locked", in, used, locked)
		}
	})
}

// TestTriesAreBounded guesses for a day: so many codes are looked at and no more,
// and the right one is of no use to somebody who is locked out.
func TestTriesAreBounded(t *testing.T) {
	w := newWorld(t)
	secret := w.enrol()
	var locks []time.Duration
	looked := 0
	for range 24 * 60 {
		err := w.guard.Verify(ctx, boss, w.wrong(secret))
		var locked *LockedError
		switch {
		case errors.Is(err, ErrWrong):
			looked++
			if s, err := w.guard.State(ctx, boss); err != nil {
				t.Fatal(err)
			} else if !s.LockedUntil.IsZero() {
				locks = append(locks, s.LockedUntil.Sub(w.clock.Now()))
				err := w.guard.Verify(ctx, boss, Code(secret, w.clock.Now()))
				if !errors.As(err, &locked) || !locked.Until.Equal(s.LockedUntil) {
					t.Errorf("the right code in a lock: %v", err)
				}
			}
		case !errors.As(err, &locked):
			t.Fatal(err)
		}
		w.clock.Advance(time.Minute)
	}
	want := []time.Duration{15 * time.Minute, 30 * time.Minute, time.Hour, 2 * time.Hour, 4 * time.Hour, 8 * time.Hour, 16 * time.Hour}
	if diff := cmp.Diff(want, locks); diff != "" {
		t.Errorf("locks (-want +got):\n%s", diff)
	}
	if looked != FreeTries+len(want) {
		t.Errorf("%d codes were looked at in a day", looked)
	}
	if lockTime(100) != MaxLock || lockTime(FreeTries+8) != MaxLock {
		t.Errorf("%v, %v", lockTime(100), lockTime(FreeTries+8))
	}
	// Who has the phone gets in when the lock is over, and starts afresh.
	w.clock.Advance(MaxLock)
	w.told(w.guard.Verify(ctx, boss, Code(secret, w.clock.Now())), nil)
	for range FreeTries {
		w.told(w.guard.Verify(ctx, boss, w.wrong(secret)), ErrWrong)
	}
	if s, err := w.guard.State(ctx, boss); s.Wrong != FreeTries || !s.LockedUntil.IsZero() || err != nil {
		t.Errorf("%+v, %v", s, err)
	}
	w.told(w.guard.Verify(ctx, boss, "12345"), ErrMalformed) // no guess
	if s, _ := w.guard.State(ctx, boss); s.Wrong != FreeTries {
		t.Errorf("%d wrong codes", s.Wrong)
	}
}

// TestTriesSurvive: a try that was not counted is not answered, whatever the code,
// and one that was answered is counted after a loss of power.
func TestTriesSurvive(t *testing.T) {
	for _, right := range []bool{false, true} {
		w := newWorld(t)
		secret := w.enrol()
		broken := errors.New("broken")
		w.fs.Inject(func(op vfs.Op) error {
			if op.Kind == vfs.OpSync {
				return broken
			}
			return nil
		})
		code := w.wrong(secret)
		if right {
			code = Code(secret, w.clock.Now())
		}
		err := w.guard.Verify(ctx, boss, code)
		if !errors.Is(err, broken) || errors.Is(err, ErrWrong) || errors.Is(err, ErrUsed) {
			t.Errorf("right code %v, which could not be counted: %v", right, err)
		}
		w.fs.Inject(nil)
		for range 3 {
			w.told(w.guard.Verify(ctx, boss, w.wrong(secret)), ErrWrong)
			w.fs = w.fs.CrashClone(rand.New(rand.NewPCG(2, 2)))
			w.open()
		}
		if s, err := w.guard.State(ctx, boss); s.Wrong != 3 || err != nil {
			t.Errorf("%d wrong codes are remembered, %v", s.Wrong, err)
		}
	}
}

// TestSealed: the file shows no secret, and one opens for its own account and with
// its own key alone.
func TestSealed(t *testing.T) {
	w := newWorld(t)
	secret := w.enrol()
	file := w.fs.Bytes("/home/totp.json")
	for _, shown := range [][]byte{secret, []byte(base32.StdEncoding.EncodeToString(secret)), []byte(Code(secret, monday))} {
		if bytes.Contains(file, shown) {
			t.Errorf("the file shows %q", shown)
		}
	}
	store := OpenFile(w.fs, "/home/totp.json")
	r, err := store.Get(ctx, boss)
	if err != nil {
		t.Fatal(err)
	}
	thief := Account{"m2", "thief"}
	if err := store.Change(ctx, thief, func(to *Record) error { *to = Record{Secret: r.Secret}; return nil }); err != nil {
		t.Fatal(err)
	}
	code := Code(secret, w.clock.Now())
	w.told(w.guard.Verify(ctx, thief, code), ErrKey)
	other, err := New(Options{Store: store, Key: bytes.Repeat([]byte{2}, 32), Clock: w.clock})
	if err != nil {
		t.Fatal(err)
	}
	w.told(other.Verify(ctx, boss, code), ErrKey)
	w.told(w.guard.Verify(ctx, boss, code), nil)
	if _, err := New(Options{Store: store, Key: make([]byte, 16)}); err == nil {
		t.Error("a short key")
	}
	if bytes.Equal(binding(Account{"a b", "c"}), binding(Account{"a", "b c"})) {
		t.Error("two accounts have one binding")
	}
}

func TestList(t *testing.T) {
	eachStore(t, func(t *testing.T, w *world) {
		w.enrol()
		if _, err := w.guard.Begin(ctx, Account{"m0", "amy"}, ""); err != nil {
			t.Fatal(err)
		}
		got, err := w.guard.List(ctx)
		want := []State{{Account: Account{"m0", "amy"}, Pending: true}, {Account: boss, Enrolled: true, Since: monday}}
		if diff := cmp.Diff(want, got); diff != "" || err != nil {
			t.Errorf("%v (-want +got):\n%s", err, diff)
		}
	})
}

func TestDamagedFile(t *testing.T) {
	for _, content := range []string{"", "{}", `{"version":2,"accounts":{}}`, `{"version":1,"accounts":{},"more":1}`, `{"version":1,"accounts":{"m1":`} {
		w := newWorld(t)
		f, err := w.fs.Create("/home/totp.json")
		if err != nil {
			t.Fatal(err)
		}
		if _, err := f.WriteAt([]byte(content), 0); err != nil {
			t.Fatal(err)
		}
		if err := w.guard.Verify(ctx, boss, "123456"); err == nil || errors.Is(err, ErrNotEnrolled) {
			t.Errorf("%q: %v", content, err)
		}
		if _, err := w.guard.Begin(ctx, boss, ""); err == nil {
			t.Errorf("%q is written over", content)
		}
		if _, err := w.guard.List(ctx); err == nil {
			t.Errorf("%q is listed", content)
		}
	}
}

func TestCopyReplacesNoFactorAndRevivesNoCode(t *testing.T) {
	w, second := newWorld(t), Account{"m2", "boss"}
	w.told(w.guard.Copy(ctx, boss, second), ErrNotEnrolled)
	secret := w.enrol()
	used := Code(secret, w.clock.Now())
	w.told(w.guard.Verify(ctx, boss, used), nil)
	w.told(w.guard.Copy(ctx, boss, second), nil)
	w.told(w.guard.Copy(ctx, boss, second), ErrEnrolled)
	w.told(w.guard.Verify(ctx, second, used), ErrUsed)
	w.clock.Advance(Step)
	w.told(w.guard.Verify(ctx, second, Code(secret, w.clock.Now())), nil)
}
