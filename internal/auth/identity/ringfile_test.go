package identity

import (
	"bytes"
	"errors"
	"math/rand/v2"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/amends-ledger/amends/internal/clock"
	"github.com/amends-ledger/amends/internal/storage/safefile"
	"github.com/amends-ledger/amends/internal/storage/vfs"
)

// TestDamage: a file that is damaged, gone or exposed makes tokens unavailable, and
// a right one brings them back.
func TestDamage(t *testing.T) {
	name := filepath.Join(t.TempDir(), "identity.json")
	hand := clock.NewManual(monday)
	open := func() (*Ring, error) { return OpenRing(ctx, RingOptions{Path: name, Clock: hand}) }
	ring, err := open()
	must(t, err)
	w := &world{t: t, clock: hand, ring: ring}
	w.verifier, err = NewVerifier(Options{Ring: ring, Clock: hand})
	must(t, err)
	token, issued := w.issue(amy)
	good, err := os.ReadFile(name)
	must(t, err)
	edit := func(old, new string) []byte {
		t.Helper()
		if !bytes.Contains(good, []byte(old)) {
			t.Fatalf("the file has no %s", old)
		}
		return bytes.Replace(good, []byte(old), []byte(new), 1)
	}
	for what, content := range map[string][]byte{
		"cut off":          good[:len(good)/2],
		"empty":            {},
		"an empty object":  []byte("{}"),
		"unknown version":  edit(`"version": 1`, `"version": 2`),
		"no revocations":   edit(`"revoked": null`, `"x": null`),
		"unknown member":   edit(`"version": 1`, `"version": 1, "more": 1`),
		"another key":      edit(`"public": "`, `"public": "A`),
		"another id":       edit(issued.Key, "k_"+strings.Repeat("a", 24)),
		"no private key":   edit(`"seed": "`, `"seed": "", "made": "2026-03-02T09:00:00Z", "x": "`),
		"no seal":          edit(`"seal": "`, `"seal": "", "issuer": "`),
		"issuer of others": edit(`"issuer": "amends:`, `"issuer": "https:`),
	} {
		must(t, os.WriteFile(name, content, 0o600))
		hand.Advance(RevocationDelay)
		if r := w.refused(token, Unavailable); r == nil || r.Err == nil {
			t.Errorf("%s: it is not said why", what)
		}
		if ring.Ready() == nil {
			t.Errorf("%s: ready", what)
		}
		if _, err := ring.RevokeToken(ctx, issued.ID); err == nil {
			t.Errorf("%s: changed", what)
		}
		_, listErr := ring.Tokens()
		_, keysErr := ring.Keys()
		_, deriveErr := ring.Derive("x")
		_, _, issueErr := ring.Issue(ctx, amy)
		_, _, stepErr := ring.StepUp(Principal{Subject: "amy", Role: amy.Role, Merchant: "m1", ExpiresAt: hand.Now().Add(time.Hour)})
		for i, err := range []error{listErr, keysErr, deriveErr, issueErr, stepErr} {
			if err == nil {
				t.Errorf("%s: call %d works", what, i)
			}
		}
		if now, err := os.ReadFile(name); !bytes.Equal(now, content) {
			t.Errorf("%s: the file was written over: %v", what, err)
		}
		if _, err := open(); err == nil {
			t.Errorf("%s: opened", what)
		}
	}
	must(t, os.WriteFile(name, good, 0o600))
	hand.Advance(RevocationDelay)
	w.refused(token, "")
	must(t, os.Chmod(name, 0o644))
	hand.Advance(RevocationDelay)
	w.refused(token, Unavailable)
	if _, err := open(); !errors.Is(err, safefile.ErrExposed) {
		t.Errorf("a file that others can read: %v", err)
	}
	must(t, os.Remove(name))
	hand.Advance(RevocationDelay)
	w.refused(token, Unavailable)
}

// TestRingSurvives: what Issue and the revocations reported survives a loss of power.
func TestRingSurvives(t *testing.T) {
	for seed := range uint64(30) {
		w := newWorld(t)
		kept, _ := w.issue(amy)
		gone, issued := w.issue(amy)
		_, err := w.ring.RevokeToken(ctx, issued.ID)
		must(t, err)
		w.fs = w.fs.CrashClone(rand.New(rand.NewPCG(seed, 1)))
		w.ring = w.openRing()
		w.verifier, err = NewVerifier(Options{Ring: w.ring, Clock: w.clock})
		must(t, err)
		w.refused(kept, "")
		w.refused(gone, Revoked)
		if all, err := w.ring.Tokens(); len(all) != 2 || err != nil {
			t.Fatalf("seed %d: %d tokens, %v", seed, len(all), err)
		}
	}
}

// TestTwoOpenOneRing: two processes that begin at once have one ring.
func TestTwoOpenOneRing(t *testing.T) {
	fs := vfs.NewMem()
	must(t, fs.MkdirAll("/home"))
	names := make(chan string, 8)
	for range cap(names) {
		go func() {
			r, err := OpenRing(ctx, RingOptions{Path: "/home/identity.json", FS: fs})
			if err != nil {
				names <- err.Error()
				return
			}
			names <- r.name()
		}()
	}
	first := <-names
	for range cap(names) - 1 {
		if name := <-names; name != first || !strings.HasPrefix(name, "amends:") {
			t.Errorf("%s and %s", first, name)
		}
	}
}

func TestDerive(t *testing.T) {
	w := newWorld(t)
	a, err := w.ring.Derive("totp")
	must(t, err)
	same, err := w.openRing().Derive("totp")
	must(t, err)
	other, err := w.ring.Derive("cursors")
	must(t, err)
	if len(a) != 32 || !bytes.Equal(a, same) || bytes.Equal(a, other) {
		t.Errorf("%x, %x, %x", a, same, other)
	}
	if bytes.Contains(w.fs.Bytes("/home/identity.json"), encoded(a)) {
		t.Error("the key is in the file")
	}
}

// Whatever bit of the file rots: it is noticed, or nothing that it says has changed.
func TestFlippedRing(t *testing.T) {
	now := time.Date(2026, 3, 1, 0, 0, 0, 0, time.UTC)
	f, err := newRingFile(rand.NewChaCha8([32]byte{}), now)
	if err != nil {
		t.Fatal(err)
	}
	f.Revoked = []revokedID{{ID: "t_abc", At: now}}
	f.Cutoffs = []revokedFrom{{Subject: "amy", UpTo: now}}
	whole, err := f.encode()
	if err != nil {
		t.Fatal(err)
	}
	if err := Inspect(whole); err != nil {
		t.Fatal(err)
	}
	noticed := 0
	for bit := range 8 * len(whole) {
		b := bytes.Clone(whole)
		b[bit/8] ^= 1 << (bit % 8)
		got, err := decodeRing(b)
		if errors.Is(err, ErrDamaged) {
			noticed++
			continue
		}
		if again, _ := got.encode(); err != nil || !bytes.Equal(again, whole) {
			t.Fatalf("bit %d of byte %d: %v, and it says something else", bit%8, bit/8, err)
		}
	}
	t.Logf("%d bits, %d noticed", 8*len(whole), noticed)
	if noticed == 0 {
		t.Error("nothing is ever noticed")
	}
}
