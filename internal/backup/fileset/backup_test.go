package fileset_test

import (
	"bytes"
	"context"
	"errors"
	"io"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"

	"github.com/amends-ledger/amends/internal/backup/fileset"
)

// The tests' signature is the text itself behind a word.
func sign(text string) ([]byte, error) { return []byte("signed " + text), nil }

func unsign(signed []byte) (string, error) {
	text, ok := strings.CutPrefix(string(signed), "signed ")
	if !ok {
		return "", errors.New("not signed")
	}
	return text, nil
}

var made = time.Date(2026, 3, 2, 1, 0, 0, 0, time.UTC)

func manifest(position uint64) fileset.Manifest {
	return fileset.Manifest{Ledger: "ours", Key: "k", MadeAt: made.Add(time.Duration(position) * time.Second), Position: position, Events: int64(position)}
}

func item(name, tag, content string) fileset.Item {
	return fileset.Item{Name: name, Tag: tag, Size: int64(len(content)), Open: func() (io.ReadCloser, error) {
		return io.NopCloser(strings.NewReader(content)), nil
	}}
}

func write(t *testing.T, dest string, position uint64, items ...fileset.Item) (*fileset.Set, fileset.Stats) {
	t.Helper()
	s, stats, err := fileset.Write(t.Context(), dest, manifest(position), items, sign, nil)
	if err != nil {
		t.Fatal(err)
	}
	return s, stats
}

func TestSets(t *testing.T) {
	dest := filepath.Join(t.TempDir(), "dest")
	if sets, err := fileset.Sets(dest); len(sets) != 0 || err != nil {
		t.Fatalf("%v, %v", sets, err)
	}
	first, stats := write(t, dest, 1, item("log/1", "t1", "one"), item("log/2", "", "tw"), item("vault", "", "v"))
	if want := (fileset.Stats{Copied: 3, CopiedBytes: 6}); stats != want {
		t.Errorf("first: %+v", stats)
	}
	second, stats := write(t, dest, 2, item("log/1", "t1", "one"), item("log/2", "t2", "two"), item("log/3", "", "x"), item("vault", "", "v"))
	if want := (fileset.Stats{Copied: 3, CopiedBytes: 5, Linked: 1, LinkedBytes: 3}); stats != want {
		t.Errorf("second: %+v", stats)
	}
	sets, err := fileset.Sets(dest)
	if err != nil || len(sets) != 2 || sets[0].Name() != first.Name() || sets[1].Name() != second.Name() {
		t.Fatalf("%v, %v", sets, err)
	}
	var v fileset.Verifier
	for _, s := range sets {
		if wrong := v.Verify(t.Context(), s); wrong != nil {
			t.Error(wrong)
		}
		if err := s.Signed(unsign); err != nil {
			t.Error(err)
		}
	}
	a, _ := os.Stat(first.Path(first.Files[0]))
	b, _ := os.Stat(second.Path(second.Files[0]))
	if !os.SameFile(a, b) {
		t.Error("what never changes was copied again")
	}
	if err := os.RemoveAll(first.Dir); err != nil { // one set can go without hurting another
		t.Fatal(err)
	}
	to := filepath.Join(t.TempDir(), "restored")
	if err := fileset.Copy(t.Context(), second, to, nil); err != nil {
		t.Fatal(err)
	}
	got := map[string]string{}
	for _, f := range second.Files {
		b, err := os.ReadFile(filepath.Join(to, f.Name))
		if err != nil {
			t.Fatal(err)
		}
		got[f.Name] = string(b)
	}
	if diff := cmp.Diff(map[string]string{"log/1": "one", "log/2": "two", "log/3": "x", "vault": "v"}, got); diff != "" {
		t.Error(diff)
	}
	err = filepath.WalkDir(dest, func(path string, d os.DirEntry, err error) error {
		info, _ := d.Info()
		if info.Mode().Perm()&0o077 != 0 {
			t.Errorf("%s has mode %v", path, info.Mode())
		}
		return err
	})
	if err != nil {
		t.Error(err)
	}
}

// A set that lost its manifest or signature is a damaged set, and not somebody else's
// folder: an older one would pass for the newest.
func TestSetWithoutManifest(t *testing.T) {
	for _, lost := range [][]string{{"manifest.json"}, {"manifest.sig"}, {"manifest.json", "manifest.sig"}} {
		dest := filepath.Join(t.TempDir(), "dest")
		write(t, dest, 1, item("log/1", "t1", "one"))
		newest, _ := write(t, dest, 2, item("log/1", "t1", "one"))
		if err := os.MkdirAll(filepath.Join(dest, "photos"), 0o700); err != nil {
			t.Fatal(err)
		}
		for _, name := range lost {
			if err := os.Remove(filepath.Join(newest.Dir, name)); err != nil {
				t.Fatal(err)
			}
		}
		sets, err := fileset.Sets(dest)
		if err != nil || len(sets) != 2 {
			t.Fatalf("without %v: %d sets, %v", lost, len(sets), err)
		}
		if s := sets[1]; s.Name() != newest.Name() || !errors.Is(s.Wrong, fileset.ErrDamaged) || !strings.Contains(s.Wrong.Error(), newest.Name()) || !strings.Contains(s.Wrong.Error(), lost[0]) {
			t.Errorf("without %v: %s, %v", lost, s.Name(), s.Wrong)
		}
		write(t, dest, 3, item("log/1", "t1", "one")) // the next backup is made all the same
	}
}

// Wherever making a set ends, the sets before it are whole, and the next one is made.
func TestInterrupted(t *testing.T) {
	dest := t.TempDir()
	first, _ := write(t, dest, 1, item("a", "t", "content"), item("b", "", "other"))
	broken := errors.New("broken")
	for _, c := range []struct {
		items []fileset.Item
		sign  func(string) ([]byte, error)
	}{
		{[]fileset.Item{{Name: "x", Open: func() (io.ReadCloser, error) { return nil, broken }}}, sign},
		{[]fileset.Item{item("a", "t", "content"), {Name: "x", Open: func() (io.ReadCloser, error) { return io.NopCloser(&halfway{broken}), nil }}}, sign},
		{[]fileset.Item{item("a", "t", "content")}, func(string) ([]byte, error) { return nil, broken }},
	} {
		if _, _, err := fileset.Write(t.Context(), dest, manifest(2), c.items, c.sign, nil); !errors.Is(err, broken) {
			t.Errorf("%v", err)
		}
		if names := list(t, dest); !slices.Equal(names, []string{first.Name(), "lock"}) {
			t.Errorf("left: %v", names)
		}
	}
	ctx, cancel := context.WithCancel(t.Context())
	cancel()
	if _, _, err := fileset.Write(ctx, dest, manifest(2), []fileset.Item{item("a", "", "x")}, sign, nil); !errors.Is(err, context.Canceled) {
		t.Errorf("%v", err)
	}
	// What a killed one leaves is no set, and goes with the next.
	partial := filepath.Join(dest, ".partial-20260302T010000.000Z-9")
	if err := errors.Join(os.Mkdir(partial, 0o700), os.WriteFile(filepath.Join(partial, "manifest.json"), []byte("{"), 0o600)); err != nil {
		t.Fatal(err)
	}
	if sets, err := fileset.Sets(dest); len(sets) != 1 || err != nil {
		t.Errorf("%v, %v", sets, err)
	}
	second, _ := write(t, dest, 1, item("a", "t", "content")) // at the same instant
	if names := list(t, dest); !slices.Equal(names, []string{first.Name(), second.Name(), "lock"}) {
		t.Errorf("left: %v", names)
	}
	var v fileset.Verifier
	for _, s := range []*fileset.Set{first, second} {
		if wrong := v.Verify(t.Context(), s); wrong != nil {
			t.Error(wrong)
		}
	}
}

// halfway is a reader that breaks.
type halfway struct{ err error }

func (h *halfway) Read(p []byte) (int, error) { return copy(p, "some"), h.err }

func list(t *testing.T, dir string) (names []string) {
	t.Helper()
	entries, err := os.ReadDir(dir)
	if err != nil {
		t.Fatal(err)
	}
	for _, e := range entries {
		names = append(names, e.Name())
	}
	return names
}

func TestOtherLedger(t *testing.T) {
	dest := t.TempDir()
	write(t, dest, 1, item("a", "", "x"))
	m := manifest(2)
	m.Ledger = "theirs"
	if _, _, err := fileset.Write(t.Context(), dest, m, nil, sign, nil); !errors.Is(err, fileset.ErrOther) {
		t.Errorf("%v", err)
	}
}

func TestBusy(t *testing.T) {
	dest := t.TempDir()
	var inner error
	_, _, err := fileset.Write(t.Context(), dest, manifest(1), []fileset.Item{{Name: "a", Open: func() (io.ReadCloser, error) {
		_, _, inner = fileset.Write(t.Context(), dest, manifest(2), nil, sign, nil)
		return io.NopCloser(strings.NewReader("x")), nil
	}}}, sign, nil)
	if err != nil || !errors.Is(inner, fileset.ErrBusy) {
		t.Errorf("%v; a second one at the same time: %v", err, inner)
	}
}

// Whatever bit of a set is flipped, and whatever file is missing or too many, is
// found, and nothing damaged is restored.
func TestDamage(t *testing.T) {
	dest := t.TempDir()
	s, _ := write(t, dest, 1, item("log/1", "t", "the first"), item("vault", "", "names"))
	for _, name := range []string{"log/1", "vault", "manifest.json", "manifest.sig"} {
		path := filepath.Join(s.Dir, filepath.FromSlash(name))
		content, err := os.ReadFile(path)
		if err != nil {
			t.Fatal(err)
		}
		for bit := 0; bit < len(content)*8; bit += 1 + bit%9 {
			spoilt := bytes.Clone(content)
			spoilt[bit/8] ^= 1 << (bit % 8)
			if err := os.WriteFile(path, spoilt, 0o600); err != nil {
				t.Fatal(err)
			}
			if !noticed(t, s.Dir) {
				t.Fatalf("bit %d of %s is flipped, and nobody notices", bit, name)
			}
		}
		if err := os.Remove(path); err != nil {
			t.Fatal(err)
		}
		if !noticed(t, s.Dir) {
			t.Errorf("%s is gone, and nobody notices", name)
		}
		if err := os.WriteFile(path, content, 0o600); err != nil {
			t.Fatal(err)
		}
	}
	if noticed(t, s.Dir) {
		t.Error("a whole set is called damaged")
	}
	if err := os.WriteFile(filepath.Join(s.Dir, "log", "2"), nil, 0o600); err != nil {
		t.Fatal(err)
	}
	if !noticed(t, s.Dir) {
		t.Error("a file too many, and nobody notices")
	}
}

// noticed tells whether reading, verifying and restoring all say that a set is damaged.
func noticed(t *testing.T, dir string) bool {
	t.Helper()
	s, err := fileset.Read(dir)
	if err != nil {
		return true
	}
	var v fileset.Verifier
	wrong := v.Verify(t.Context(), s)
	if err := s.Signed(unsign); err != nil {
		return true
	}
	if len(wrong) == 0 {
		return false
	}
	var d *fileset.Damage
	if !errors.As(wrong[0], &d) || !errors.Is(wrong[0], fileset.ErrDamaged) {
		t.Fatalf("%v is no damage", wrong)
	}
	if err := fileset.Copy(t.Context(), s, filepath.Join(t.TempDir(), "to"), nil); err == nil && !strings.Contains(d.What, "not listed") {
		t.Fatalf("it was restored: %v", wrong)
	}
	return true
}

func TestNewestSetIsLastAfterAFastClock(t *testing.T) {
	dest, fast := t.TempDir(), manifest(1)
	fast.MadeAt = made.Add(8 * time.Hour)
	if _, _, err := fileset.Write(t.Context(), dest, fast, []fileset.Item{item("vault", "", "v")}, sign, nil); err != nil {
		t.Fatal(err)
	}
	write(t, dest, 2, item("vault", "", "w"))
	sets, err := fileset.Sets(dest)
	if err != nil || len(sets) != 2 || sets[1].Name() != "20260302T090000.001Z-2" || !sets[1].MadeAt.Equal(made.Add(2*time.Second)) {
		t.Errorf("%v, %v", sets, err)
	}
}
