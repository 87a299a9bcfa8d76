package totp

import (
	"context"
	"errors"
	"slices"
	"sync"
	"testing"
)

// memory is a Witness.
type memory struct {
	mu  sync.Mutex
	all []Account
}

func (m *memory) Enrolled() ([]Account, error) {
	m.mu.Lock()
	defer m.mu.Unlock()
	return slices.Clone(m.all), nil
}

func (m *memory) Note(_ context.Context, a Account, has bool) error {
	m.mu.Lock()
	defer m.mu.Unlock()
	m.all = slices.DeleteFunc(m.all, func(b Account) bool { return a == b })
	if has {
		m.all = append(m.all, a)
	}
	return nil
}

// watched is the guard of the next process, whose store is watched.
func (w *world) watched(m *memory) {
	w.t.Helper()
	store, err := Watch(ctx, OpenFile(w.fs, "/home/totp.json"), m)
	if err != nil {
		w.t.Fatal(err)
	}
	w.guard.o.Store = store
}

// A second factor whose record is gone is lost, and not none: neither does a change need
// no code, nor can somebody enrol in the owner's place.
func TestLostFactors(t *testing.T) {
	w, seen := newWorld(t), &memory{}
	w.enrol() // nobody watched yet
	w.watched(seen)
	if all, _ := seen.Enrolled(); !slices.Equal(all, []Account{boss}) {
		t.Fatalf("the witness knows of %v", all)
	}
	if err := w.fs.Remove("/home/totp.json"); err != nil {
		t.Fatal(err)
	}
	w.watched(seen)
	_, stateErr := w.guard.State(ctx, boss)
	_, beginErr := w.guard.Begin(ctx, boss, "")
	for name, err := range map[string]error{"state": stateErr, "enrol": beginErr, "verify": w.guard.Verify(ctx, boss, "123456"), "confirm": w.guard.Confirm(ctx, boss, "123456")} {
		if !errors.Is(err, ErrLost) {
			t.Errorf("%s: %v", name, err)
		}
	}
	if lost, err := w.guard.Lost(ctx); err != nil || !slices.Equal(lost, []Account{boss}) {
		t.Errorf("lost are %v, %v", lost, err)
	}
	other := Account{"m1", "other"}
	if s, err := w.guard.State(ctx, other); err != nil || s.Enrolled {
		t.Errorf("somebody who never had one: %+v, %v", s, err)
	}
	// The platform takes away what is lost, and the owner enrols again.
	if err := w.guard.Remove(ctx, boss); err != nil {
		t.Fatal(err)
	}
	w.enrol()
	if lost, err := w.guard.Lost(ctx); err != nil || lost != nil {
		t.Errorf("afterwards lost are %v, %v", lost, err)
	}
	if err := w.guard.Remove(ctx, boss); err != nil {
		t.Fatal(err)
	}
	if all, _ := seen.Enrolled(); len(all) > 0 {
		t.Errorf("the witness still knows of %v", all)
	}
	if s, err := w.guard.State(ctx, boss); err != nil || s.Enrolled {
		t.Errorf("after its end: %+v, %v", s, err)
	}
}

// Whatever letter of the file rots, nobody's second factor goes away.
func TestInspect(t *testing.T) {
	w := newWorld(t)
	w.enrol()
	file, err := OpenFile(w.fs, "/home/totp.json").file.Read()
	if err != nil {
		t.Fatal(err)
	}
	key := w.key()
	if all, err := Inspect(file, key); err != nil || !slices.Equal(all, []Account{boss}) {
		t.Fatalf("%v, %v", all, err)
	}
	if _, err := Inspect(file, append([]byte{9}, key[1:]...)); !errors.Is(err, ErrKey) {
		t.Errorf("by another key: %v", err)
	}
	for i := range file {
		rotten := slices.Clone(file)
		rotten[i] ^= 1
		if _, err := Inspect(rotten, nil); !errors.Is(err, ErrDamaged) {
			t.Errorf("byte %d: %v", i, err)
		}
	}
	for _, empty := range []string{"", "{}", "null"} {
		if _, err := Inspect([]byte(empty), nil); !errors.Is(err, ErrDamaged) {
			t.Errorf("%q: %v", empty, err)
		}
	}
}

func (w *world) key() []byte {
	key := make([]byte, keyBytes)
	for i := range key {
		key[i] = 1
	}
	return key
}
