package safefile

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"io/fs"
	"math/rand/v2"
	"os"
	"path/filepath"
	"strconv"
	"sync"
	"syscall"
	"testing"
	"testing/synctest"

	"github.com/amends-ledger/amends/internal/storage/vfs"
)

func newMem(t *testing.T) *vfs.Mem {
	t.Helper()
	m := vfs.NewCrashMem()
	if err := m.MkdirAll("/home"); err != nil {
		t.Fatal(err)
	}
	return m
}

func set(f *File, content string) error {
	return f.Change(context.Background(), func([]byte) ([]byte, error) { return []byte(content), nil })
}

func TestChangeAndRead(t *testing.T) {
	f := New(newMem(t), "/home/keys")
	if _, err := f.Read(); !errors.Is(err, fs.ErrNotExist) {
		t.Fatalf("a file that was never written: %v", err)
	}
	if err := set(f, "one"); err != nil {
		t.Fatal(err)
	}
	err := f.Change(context.Background(), func(old []byte) ([]byte, error) { return append(old, " two"...), nil })
	if err != nil {
		t.Fatal(err)
	}
	if b, err := f.Read(); string(b) != "one two" || err != nil {
		t.Errorf("%q, %v", b, err)
	}
	refused := errors.New("no")
	if err := f.Change(context.Background(), func([]byte) ([]byte, error) { return []byte("x"), refused }); err != refused {
		t.Errorf("error of the change: %v", err)
	}
	if err := f.Change(context.Background(), func([]byte) ([]byte, error) { return nil, nil }); err != nil {
		t.Errorf("no change: %v", err)
	}
	if err := set(f, string(make([]byte, MaxBytes+1))); !errors.Is(err, ErrTooLarge) {
		t.Errorf("too large: %v", err)
	}
	if b, err := f.Read(); string(b) != "one two" || err != nil {
		t.Errorf("after what did not happen: %q, %v", b, err)
	}
}

// TestCrash loses power after every call of a change. What is there next is the old
// content or the new one, and the new one once the change was reported.
func TestCrash(t *testing.T) {
	states := 0
	for seed := range uint64(20) {
		m := newMem(t)
		f := New(m, "/home/keys")
		if err := set(f, "old"); err != nil {
			t.Fatal(err)
		}
		check := func(acknowledged bool) {
			states++
			after := m.CrashClone(rand.New(rand.NewPCG(seed, uint64(states))))
			b, err := New(after, "/home/keys").Read()
			if err != nil || string(b) != "new" && (acknowledged || string(b) != "old") {
				t.Fatalf("seed %d, acknowledged %v: %q, %v", seed, acknowledged, b, err)
			}
			if err := set(New(after, "/home/keys"), "next"); err != nil { // what lies aside does not disturb
				t.Fatalf("seed %d: %v", seed, err)
			}
		}
		m.Inject(func(vfs.Op) error { check(false); return nil })
		if err := set(f, "new"); err != nil {
			t.Fatal(err)
		}
		m.Inject(nil)
		check(true)
	}
	if states < 100 {
		t.Errorf("only %d states were tried", states)
	}
}

// TestFaults fails every call once, with a full disk and with a broken one. The file
// keeps its content, and the next change works.
func TestFaults(t *testing.T) {
	for _, fault := range []error{syscall.ENOSPC, syscall.EIO} {
		for n := 0; ; n++ {
			m := newMem(t)
			f := New(m, "/home/keys")
			if err := set(f, "old"); err != nil {
				t.Fatal(err)
			}
			calls, failed := 0, vfs.Op{}
			m.Inject(func(op vfs.Op) error {
				if calls++; calls == n+1 {
					failed = op
					return fault
				}
				return nil
			})
			err := set(f, "new")
			m.Inject(nil)
			if calls <= n {
				if n < 5 {
					t.Fatalf("only %d calls", n)
				}
				break
			}
			if err == nil {
				t.Fatalf("call %d (%s) failed with %v, and nobody was told", n, failed.Kind, fault)
			}
			b, readErr := f.Read()
			if readErr != nil || string(b) != "old" && !(failed.Kind == vfs.OpSyncDir && string(b) == "new") {
				t.Fatalf("after %v of call %d (%s): %q, %v", fault, n, failed.Kind, b, readErr)
			}
			if err := set(f, "next"); err != nil {
				t.Fatalf("after %v of call %d: %v", fault, n, err)
			}
		}
	}
}

func TestWritersTakeTurns(t *testing.T) {
	dir := t.TempDir()
	one, other := New(vfs.OS, filepath.Join(dir, "n")), New(vfs.OS, filepath.Join(dir, "n")) // as two processes have it
	const each = 10
	var wg sync.WaitGroup
	errs := make(chan error, 4*each)
	for _, f := range []*File{one, other, one, other} {
		wg.Go(func() {
			for range each {
				errs <- f.Change(context.Background(), func(old []byte) ([]byte, error) {
					n, _ := strconv.Atoi(string(old))
					return []byte(strconv.Itoa(n + 1)), nil
				})
			}
		})
	}
	wg.Wait()
	close(errs)
	for err := range errs {
		if err != nil {
			t.Fatal(err)
		}
	}
	if b, err := one.Read(); string(b) != fmt.Sprint(4*each) || err != nil {
		t.Errorf("%s, %v: a change was lost", b, err)
	}
}

func TestOtherWriter(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		m := newMem(t)
		lock, err := m.Lock("/home/keys.lock", "somebody")
		if err != nil {
			t.Fatal(err)
		}
		ctx, cancel := context.WithTimeout(context.Background(), 4*lockPoll)
		defer cancel()
		err = New(m, "/home/keys").Change(ctx, func([]byte) ([]byte, error) { t.Error("changed under a lock"); return nil, nil })
		if !errors.Is(err, ErrBusy) || !bytes.Contains([]byte(err.Error()), []byte("somebody")) {
			t.Errorf("%v", err)
		}
		lock.Close()
		if err := set(New(m, "/home/keys"), "x"); err != nil {
			t.Error(err)
		}
	})
}

func TestTooLargeToRead(t *testing.T) {
	name := filepath.Join(t.TempDir(), "keys")
	f := New(vfs.OS, name)
	if err := set(f, "x"); err != nil {
		t.Fatal(err)
	}
	if err := os.Truncate(name, MaxBytes); err != nil {
		t.Fatal(err)
	}
	if b, err := f.Read(); len(b) != MaxBytes || err != nil {
		t.Errorf("%d bytes, %v", len(b), err)
	}
	if err := os.Truncate(name, MaxBytes+1); err != nil {
		t.Fatal(err)
	}
	if _, err := f.Read(); !errors.Is(err, ErrTooLarge) {
		t.Errorf("%v", err)
	}
}

// TestOwner: root does not take a service's file away from it.
func TestOwner(t *testing.T) {
	if os.Geteuid() != 0 {
		t.Skip("only root can give a file to somebody else")
	}
	const nobody = 65534
	dir := t.TempDir()
	name := filepath.Join(dir, "keys")
	if err := os.Chown(dir, nobody, -1); err != nil {
		t.Fatal(err)
	}
	f := New(vfs.OS, name)
	if err := set(f, "x"); !errors.Is(err, ErrOwner) {
		t.Errorf("made in another's folder: %v", err)
	}
	if err := os.WriteFile(name, []byte("x"), 0o600); err != nil {
		t.Fatal(err)
	}
	if err := set(f, "y"); err != nil {
		t.Errorf("our own file: %v", err)
	}
	if err := os.Chown(name, nobody, -1); err != nil {
		t.Fatal(err)
	}
	if err := set(f, "z"); !errors.Is(err, ErrOwner) {
		t.Errorf("another's file: %v", err)
	}
	if b, err := f.Read(); string(b) != "y" || err != nil {
		t.Errorf("%q, %v", b, err)
	}
}

func TestMode(t *testing.T) {
	name := filepath.Join(t.TempDir(), "keys")
	f := New(vfs.OS, name)
	if err := set(f, "x"); err != nil {
		t.Fatal(err)
	}
	info, err := os.Stat(name)
	if err != nil || info.Mode().Perm() != 0o600 {
		t.Fatalf("%v, %v", info.Mode(), err)
	}
	for _, mode := range []fs.FileMode{0o640, 0o604, 0o620, 0o602} {
		if err := os.Chmod(name, mode); err != nil {
			t.Fatal(err)
		}
		if _, err := f.Read(); !errors.Is(err, ErrExposed) {
			t.Errorf("mode %o is read: %v", mode, err)
		}
		if err := set(f, "y"); !errors.Is(err, ErrExposed) {
			t.Errorf("mode %o is replaced: %v", mode, err)
		}
	}
}

// A folder that was given to a group as a whole, as Kubernetes gives a volume to a
// process with an fsGroup, is that group's; others are kept out all the same.
func TestGivenToGroup(t *testing.T) {
	dir := t.TempDir()
	name := filepath.Join(dir, "keys")
	f := New(vfs.OS, name)
	if err := set(f, "x"); err != nil {
		t.Fatal(err)
	}
	if err := errors.Join(os.Chmod(dir, 0o770|fs.ModeSetgid), os.Chmod(name, 0o660)); err != nil {
		t.Fatal(err)
	}
	if b, err := f.Read(); string(b) != "x" || err != nil {
		t.Errorf("%q, %v", b, err)
	}
	if err := set(f, "y"); err != nil {
		t.Error(err)
	}
	if err := os.Chmod(name, 0o664); err != nil {
		t.Fatal(err)
	}
	if _, err := f.Read(); !errors.Is(err, ErrExposed) {
		t.Errorf("a file that everybody can read: %v", err)
	}
	if os.Geteuid() != 0 {
		return // only root can give it to another group
	}
	if err := errors.Join(os.Chmod(name, 0o660), os.Chown(name, -1, 65534)); err != nil {
		t.Fatal(err)
	}
	if _, err := f.Read(); !errors.Is(err, ErrExposed) {
		t.Errorf("a file of another group than its folder: %v", err)
	}
}
