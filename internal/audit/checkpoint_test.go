package audit_test

import (
	"bytes"
	"crypto/rand"
	"errors"
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"
	"golang.org/x/mod/sumdb/tlog"

	"github.com/amends-ledger/amends/internal/audit"
)

func newKey(t testing.TB) *audit.Key {
	t.Helper()
	text, err := audit.NewKey(rand.Reader)
	if err != nil {
		t.Fatal(err)
	}
	k, err := audit.ParseKey(text)
	if err != nil {
		t.Fatal(err)
	}
	return k
}

// The key is written down once and for ever: its form and the checkpoint's must
// never change.
func TestCheckpointGolden(t *testing.T) {
	secret, err := audit.NewKey(bytes.NewReader(bytes.Repeat([]byte{7}, 64)))
	if err != nil {
		t.Fatal(err)
	}
	if want := "PRIVATE+KEY+amends/0707070707070707+"; !strings.HasPrefix(secret, want) {
		t.Fatalf("%q does not begin with %q", secret, want)
	}
	k, err := audit.ParseKey(secret)
	if err != nil {
		t.Fatal(err)
	}
	c, err := k.SignCheckpoint(audit.Checkpoint{Size: 12, Root: tlog.Hash{1, 2, 3}, Forks: []audit.Fork{{
		Kept: 10, KeptRoot: tlog.Hash{4}, Lost: 11, LostRoot: tlog.Hash{5}, At: time.Date(2026, 3, 2, 1, 2, 3, 0, time.UTC),
	}}})
	if err != nil {
		t.Fatal(err)
	}
	want := "amends/0707070707070707\n12\nAQIDAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA=\n" +
		"fork kept 10 BAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA= lost 11 BQAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA= at 2026-03-02T01:02:03Z\n" +
		"\n— amends/0707070707070707 "
	if !strings.HasPrefix(string(c.Signed), want) {
		t.Errorf("got\n%s\nwant\n%s…", c.Signed, want)
	}
	public, err := audit.ParsePublic(k.Public.String() + "\n")
	if err != nil {
		t.Fatal(err)
	}
	back, err := public.Checkpoint(c.Signed)
	if err != nil {
		t.Fatal(err)
	}
	if diff := cmp.Diff(c, back); diff != "" {
		t.Errorf("read back (-want +got):\n%s", diff)
	}
}

// Whatever bit of a checkpoint is flipped, it is no checkpoint of this ledger.
func TestCheckpointFlips(t *testing.T) {
	k := newKey(t)
	c, err := k.SignCheckpoint(audit.Checkpoint{Size: 1 << 20, Root: tlog.Hash{9}})
	if err != nil {
		t.Fatal(err)
	}
	for i := range len(c.Signed) * 8 {
		b := bytes.Clone(c.Signed)
		b[i/8] ^= 1 << (i % 8)
		got, err := k.Public.Checkpoint(b)
		if err == nil && got.Size == c.Size && got.Root == c.Root {
			continue // base64 of the signature has bits that count for nothing
		}
		if !errors.Is(err, audit.ErrSignature) {
			t.Fatalf("bit %d flipped: %+v, %v\n%s", i, got, err, b)
		}
	}
	if _, err := newKey(t).Public.Checkpoint(c.Signed); !errors.Is(err, audit.ErrSignature) {
		t.Errorf("another ledger's key: %v", err)
	}
}

func TestCheckpointRefuses(t *testing.T) {
	k := newKey(t)
	origin := k.Public.Origin()
	root := tlog.Hash{}.String()
	for text, ok := range map[string]bool{
		origin + "\n0\n" + root + "\n":                               true,
		origin + "\n5\n" + root + "\nsomething of a later release\n": true,
		origin + "\n05\n" + root + "\n":                              false,
		origin + "\n-5\n" + root + "\n":                              false,
		origin + "\n5\nAAAA\n":                                       false,
		origin + "\n5\n":                                             false,
		"amends/other\n5\n" + root + "\n":                            false,
		origin + "\n5\n" + root + "\nfork kept 1\n":                  false,
		origin + "\n5\n" + root + "\nfork kept 1 " + root + " lost x " + root + " at 2026-03-02T01:02:03Z\n": false,
	} {
		signed, err := k.Sign(text)
		if err != nil {
			t.Fatal(err)
		}
		if c, err := k.Public.Checkpoint(signed); (err == nil) != ok {
			t.Errorf("%q: %+v, %v", text, c, err)
		}
	}
	if _, err := k.Public.OnlyCheck().SignCheckpoint(audit.Checkpoint{}); err == nil {
		t.Error("a public key signs")
	}
}

func TestParseKeyRefuses(t *testing.T) {
	text, err := audit.NewKey(rand.Reader)
	if err != nil {
		t.Fatal(err)
	}
	for i := range text { // a damaged key must not become another one
		damaged := []byte(text)
		damaged[i] ^= 1
		if k, err := audit.ParseKey(string(damaged)); err == nil && k.Public.String() != mustKey(t, text).Public.String() {
			t.Errorf("character %d changed gives another key", i)
		} else if err != nil && strings.Contains(err.Error(), text[40:]) {
			t.Error("an error repeats the key")
		}
	}
}

func mustKey(t *testing.T, text string) *audit.Key {
	t.Helper()
	k, err := audit.ParseKey(text)
	if err != nil {
		t.Fatal(err)
	}
	return k
}

// What is signed is read without a panic, and what is read is signed again as it was.
func FuzzCheckpoint(f *testing.F) {
	text, err := audit.NewKey(bytes.NewReader(bytes.Repeat([]byte{7}, 64)))
	if err != nil {
		f.Fatal(err)
	}
	k, err := audit.ParseKey(text)
	if err != nil {
		f.Fatal(err)
	}
	root := tlog.Hash{1}.String()
	f.Add("12\n" + root + "\n")
	f.Add("12\n" + root + "\nfork kept 10 " + root + " lost 11 " + root + " at 2026-03-02T01:02:03Z\n")
	f.Fuzz(func(t *testing.T, rest string) {
		signed, err := k.Sign(k.Public.Origin() + "\n" + rest)
		if err != nil {
			return // a note's text ends in a line feed and has no control characters
		}
		c, err := k.Public.Checkpoint(signed)
		if err != nil {
			return
		}
		again, err := k.SignCheckpoint(c)
		if err != nil {
			t.Fatal(err)
		}
		back, err := k.Public.Checkpoint(again.Signed)
		if err != nil {
			t.Fatalf("%v\n%s", err, again.Signed)
		}
		if diff := cmp.Diff(c, back, cmp.FilterPath(func(p cmp.Path) bool { return p.String() == "Signed" }, cmp.Ignore())); diff != "" {
			t.Errorf("(-read +read again):\n%s", diff)
		}
	})
}
