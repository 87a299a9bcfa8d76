package cli

import (
	"bytes"
	"crypto/sha256"
	"encoding/json"
	"errors"
	"fmt"
	"io/fs"
	"math/rand/v2"
	"os"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"
	"github.com/rogpeppe/go-internal/testscript"

	"github.com/amends-ledger/amends/eventstore"
	"github.com/amends-ledger/amends/eventstore/segment"
	"github.com/amends-ledger/amends/internal/cli/call"
	"github.com/amends-ledger/amends/internal/cli/print"
	"github.com/amends-ledger/amends/internal/clock"
	"github.com/amends-ledger/amends/internal/config/datadir"
	"github.com/amends-ledger/amends/internal/dev/test/torture"
	"github.com/amends-ledger/amends/internal/health/fsck"
	"github.com/amends-ledger/amends/internal/problem"
)

// flip flips a bit of a file, and a second time flips it back: flip FILE BYTE.
func cmdFlip(ts *testscript.TestScript, neg bool, args []string) {
	if neg || len(args) != 2 {
		ts.Fatalf("usage: flip FILE BYTE")
	}
	at, err := strconv.ParseInt(args[1], 10, 64)
	ts.Check(err)
	ts.Check(flipBit(ts.MkAbs(args[0]), at*8))
}

func flipBit(name string, bit int64) error {
	f, err := os.OpenFile(name, os.O_RDWR, 0)
	if err != nil {
		return err
	}
	defer f.Close()
	var b [1]byte
	if _, err := f.ReadAt(b[:], bit/8); err != nil {
		return err
	}
	b[0] ^= 1 << (bit % 8)
	_, err = f.WriteAt(b[:], bit/8)
	return err
}

// here runs a verb in this process, on Monday morning.
func here(t *testing.T, args ...string) (code int, stdout, stderr string) {
	t.Helper()
	at, err := time.Parse(time.RFC3339, morning)
	if err != nil {
		t.Fatal(err)
	}
	var out, errs bytes.Buffer
	a := &app{Call: &call.Call{Printer: print.Printer{Out: &out, Err: &errs, Env: func(string) string { return "" }}, In: strings.NewReader(""), Clock: clock.NewManual(at)}}
	code = a.execute(t.Context(), args)
	return code, out.String(), errs.String()
}

func must(t *testing.T, want int, args ...string) (stdout string) {
	t.Helper()
	code, out, errs := here(t, args...)
	if code != want {
		t.Fatalf("amends %v exits with %d, want %d\n%s%s", args, code, want, out, errs)
	}
	return out
}

// busyShop is a home with something in every file, in many small log files some of
// which are compressed.
func busyShop(t *testing.T) string {
	t.Helper()
	home := string(shopAt(t))
	for i := range 9 {
		must(t, 0, "request", "--order", fmt.Sprint("o", i+1), "--amount", fmt.Sprint(i+1), "--reason", "shipping", "--home", home)
	}
	must(t, 0, "wallet", "credit", "1", "--reference", "bank-2", "--home", home)
	resegment(t, filepath.Join(home, "log"))
	must(t, 0, "wallet", "credit", "1", "--reference", "bank-3", "--home", home)
	return home
}

// resegment writes a log once more, in files of a few kilobytes: the same events,
// so the same root.
func resegment(t *testing.T, dir string) {
	t.Helper()
	from, err := segment.Open(t.Context(), segment.Options{Dir: dir})
	if err != nil {
		t.Fatal(err)
	}
	to, err := segment.Open(t.Context(), segment.Options{Dir: dir + ".new", SegmentBytes: 8 << 10, Foreground: true}) // how many files there are does not hang on who is faster
	if err != nil {
		t.Fatal(err)
	}
	for e, err := range from.ReadAll(t.Context(), 0, eventstore.Filter{}, 0) {
		if err != nil {
			t.Fatal(err)
		}
		e.Data, e.Meta = bytes.Clone(e.Data), bytes.Clone(e.Meta)
		if _, err := to.Append(t.Context(), eventstore.Write{Stream: e.Stream, Expect: eventstore.At(e.Revision - 1), Events: []eventstore.Event{e.Event}}); err != nil {
			t.Fatal(err)
		}
	}
	if err := errors.Join(from.Close(), to.Close(), os.RemoveAll(dir), os.Rename(dir+".new", dir)); err != nil {
		t.Fatal(err)
	}
}

// content is a hash of every file below a folder.
func content(t *testing.T, dir string) map[string]string {
	t.Helper()
	all := map[string]string{}
	err := filepath.WalkDir(dir, func(path string, d fs.DirEntry, err error) error {
		if err != nil || d.IsDir() {
			return err
		}
		b, err := os.ReadFile(path)
		info, _ := d.Info()
		all[strings.TrimPrefix(path, dir)] = fmt.Sprintf("%v %d %x", info.Mode(), len(b), sha256.Sum256(b))
		return err
	})
	if err != nil {
		t.Fatal(err)
	}
	return all
}

// fsck tells what there is and changes no byte, also where the next start would
// cut, make again or throw away.
func TestFsckChangesNothing(t *testing.T) {
	home := busyShop(t)
	spoil := func(name string, change func(path string) error) {
		if err := change(filepath.Join(home, name)); err != nil {
			t.Fatal(err)
		}
	}
	last := lastSegment(t, home)
	for _, step := range []struct {
		what    string
		Receipt func()
		exit    int
	}{
		{"sound", func() {}, 0},
		{"an interrupted commit", func() { spoil(last, func(p string) error { return appendTo(p, bytes.Repeat([]byte("torn"), 300)) }) }, 0},
		{"no index", func() { spoil("log/00000001.idx", os.Remove) }, 0},
		{"no key index, no views, no tree", func() {
			spoil("keys", os.RemoveAll)
			spoil("views.db", os.Remove)
			spoil("merkle", os.RemoveAll)
		}, 0},
		{"a damaged index", func() { spoil("log/00000002.idx", func(p string) error { return flipBit(p, 777) }) }, 8},
		{"a damaged file", func() { spoil("log/00000003.seg", func(p string) error { return flipBit(p, 8*2_100) }) }, 8},
		{"no file of the log", func() {
			for _, name := range []string{"*.seg", "*.idx"} {
				files, err := filepath.Glob(filepath.Join(home, "log", name))
				if err != nil {
					t.Fatal(err)
				}
				for _, file := range files {
					spoil(strings.TrimPrefix(file, home), os.Remove)
				}
			}
		}, 8},
		{"no folder of the log", func() { spoil("log", os.RemoveAll) }, 8},
		{"no ledger", func() { spoil("secrets.json", os.Remove) }, 4},
	} {
		step.Receipt()
		before := content(t, home)
		code, out, errs := here(t, "fsck", "--home", home)
		if code != step.exit {
			t.Errorf("%s: exit %d, want %d\n%s%s", step.what, code, step.exit, out, errs)
		}
		if diff := cmp.Diff(before, content(t, home)); diff != "" {
			t.Errorf("%s: fsck changed the folder (-before +after):\n%s", step.what, diff)
		}
	}
}

func lastSegment(t *testing.T, home string) string {
	t.Helper()
	names, err := filepath.Glob(filepath.Join(home, "log", "*.seg"))
	if err != nil || len(names) < 4 {
		t.Fatalf("%v, %v", names, err)
	}
	for i := len(names) - 1; ; i-- { // the one behind the last may be made ahead
		b, err := os.ReadFile(names[i])
		if err != nil {
			t.Fatal(err)
		}
		if len(bytes.Trim(b[4*512:], "\x00")) > 0 {
			return filepath.Join("log", filepath.Base(names[i]))
		}
	}
}

func appendTo(name string, b []byte) error {
	f, err := os.OpenFile(name, os.O_APPEND|os.O_WRONLY, 0)
	if err != nil {
		return err
	}
	_, err = f.Write(b)
	return errors.Join(err, f.Close())
}

// Whatever bit of a home is flipped: fsck names the file and exits with 8, or
// nothing that anybody reads has changed.
func TestFsckFindsFlips(t *testing.T) {
	if testing.Short() {
		t.Skip("long: exhaustive")
	}
	home := busyShop(t)
	perClass := torture.Of(4, 100)
	rows := sqliteRows(t, home)
	random := rand.New(rand.NewPCG(1, 9))
	tried, harmless := map[string]int{}, map[string]int{}
	for _, class := range []string{
		"log/*.seg", "log/*.idx", "keys/*.run", "snapshots/*", "cursors/*.cursor", "merkle/level-*", "checkpoints/latest", "secrets.json",
		"vault.db", "sandbox/book.db", "views.db", "orders.db",
	} {
		names, err := filepath.Glob(filepath.Join(home, class))
		if err != nil {
			t.Fatal(err)
		}
		names = slices.DeleteFunc(names, func(n string) bool { info, err := os.Stat(n); return err != nil || info.Size() == 0 })
		for range perClass {
			if len(names) == 0 {
				break
			}
			name := names[random.IntN(len(names))]
			info, err := os.Stat(name)
			if err != nil {
				t.Fatal(err)
			}
			bit := random.Int64N(info.Size() * 8)
			if err := flipBit(name, bit); err != nil {
				t.Fatal(err)
			}
			tried[class]++
			code, out, _ := here(t, "fsck", "-o", "json", "--home", home, fmt.Sprintf("--quick=%v", class != "views.db"))
			var report fsck.Report
			if err := json.Unmarshal([]byte(out), &report); err != nil {
				t.Fatalf("byte %d of %s: %v\n%s", bit/8, name, err, out)
			}
			switch {
			case code == problem.ExitIntegrity && blames(&report, name):
			case code == problem.ExitOK && harmlessFlip(&report, name, rows):
				harmless[class]++
			default:
				t.Errorf("bit %d of byte %d of %s is flipped: exit %d\n%s", bit%8, bit/8, name, code, out)
			}
			if err := flipBit(name, bit); err != nil {
				t.Fatal(err)
			}
		}
	}
	for _, must := range []string{"log/*.seg", "log/*.idx", "keys/*.run", "vault.db", "views.db"} {
		if tried[must] == 0 {
			t.Errorf("the home has no %s", must)
		}
	}
	t.Logf("flips: %v; of them without effect: %v", tried, harmless)
}

// blames tells whether the report names the file, or the folder or book that it is
// part of.
func blames(r *fsck.Report, name string) bool {
	about := map[string]string{
		"secrets.json": "secrets", "vault.db": "vault", "book.db": "rail book", "views.db": "views", "orders.db": "orders", "latest": "checkpoint",
	}
	for _, c := range r.Checks {
		if c.State != fsck.Damaged && c.State != fsck.Spoilt {
			continue
		}
		if strings.Contains(c.Where, name) || strings.Contains(name, c.Where) && c.Where != "" || about[filepath.Base(name)] == c.Check {
			return true
		}
	}
	return false
}

// harmlessFlip: a seal that a crash may have torn, room that nothing uses, the
// spelling of a signature or a key, and bytes of a database that belong to no row.
func harmlessFlip(r *fsck.Report, name string, rows map[string]string) bool {
	if want, ok := rows[filepath.Base(name)]; ok {
		return sqliteRow(name) == want
	}
	for _, c := range r.Checks {
		if c.State == fsck.Noted && strings.Contains(c.Where, name) {
			return true
		}
	}
	if filepath.Base(name) == "secrets.json" { // a digit in capitals is the same digit
		s, err := datadir.ReadSecretsFile(name)
		return err == nil && s.Sum == s.Checksum()
	}
	return filepath.Base(name) == "latest"
}
