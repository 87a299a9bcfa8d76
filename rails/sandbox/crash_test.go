package sandbox

import (
	"context"
	"fmt"
	"io/fs"
	"maps"
	"math/rand/v2"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/amends-ledger/amends/internal/dev/test/torture"
	"github.com/amends-ledger/amends/internal/eventlog/keyindex"
	"github.com/amends-ledger/amends/internal/storage/vfs"
	"github.com/amends-ledger/amends/rails"
)

// A book that the released version wrote opens with everything in it, and goes on.
func TestReleasedBook(t *testing.T) {
	released, err := os.ReadFile("testdata/released.db")
	if err != nil {
		t.Fatal(err)
	}
	path := filepath.Join(t.TempDir(), "book.db")
	if err := os.WriteFile(path, released, 0o600); err != nil {
		t.Fatal(err)
	}
	want := []string{
		"1 PZ9 m CNY 1.00 cu_1 n paid  ", "2 PA1 m CNY 2.50 cu_1 n failed NO_ACCOUNT closed", "3 PM5 m CNY 3.00 cu_1 n pending  ", "4 PB2 m CNY 4.00 cu_1 n paid  ",
	}
	if diff := cmp.Diff(want, inspected(t, path)); diff != "" {
		t.Errorf("before it is opened (-want +got):\n%s", diff)
	}
	b := openBook(t, path)
	if standing, silent := b.Orders(); len(standing) != 1 || standing[0].Merchant != "other" || standing[0].Times != 2 || !cmp.Equal(silent, []string{"PB2"}) {
		t.Errorf("orders are %+v, silent about %v", standing, silent)
	}
	if got, err := b.Pay(t.Context(), pay("PZ9", 100)); err != nil || got.RailID != "SBX-0000000001" {
		t.Errorf("pay again: %+v, %v", got, err)
	}
	if was, err := b.Settle(t.Context(), "PM5", true); !was || err != nil {
		t.Errorf("settle: %v, %v", was, err)
	}
	if got, err := b.Pay(t.Context(), pay("PC3", 500)); err != nil || got.RailID != "SBX-0000000005" {
		t.Errorf("pay: %+v, %v", got, err)
	}
	if err := b.Close(); err != nil {
		t.Fatal(err)
	}
	want[2] = "3 PM5 m CNY 3.00 cu_1 n paid  "
	if diff := cmp.Diff(append(want, "5 PC3 m CNY 5.00 cu_1 n paid  "), inspected(t, path)); diff != "" {
		t.Errorf("afterwards (-want +got):\n%s", diff)
	}
}

func inspected(t *testing.T, path string) (lines []string) {
	t.Helper()
	for e, err := range Inspect(t.Context(), path) {
		if err != nil {
			t.Fatal(err)
		}
		lines = append(lines, fmt.Sprintf("%d %s %s %s %s %s %s %s %s", e.no, e.Reference, e.Merchant, e.Money, e.Payee, e.Note, e.State, e.Code, e.Why))
	}
	return lines
}

// killed is a book whose processes are killed. Its writer is the test, so that a copy of the
// folder is what a process leaves behind.
type killed struct {
	t      *testing.T
	random *rand.Rand
	dir    string
	*Bank
	booked map[string]Entry
	older  string // a folder of before, "" for none
}

func (k *killed) open() {
	k.Bank = newBank()
	path := filepath.Join(k.dir, "book.db")
	// A few entries fill the memory of the references, so that there are many files.
	err := k.Bank.open(path, keyindex.Options{FS: vfs.OS, Dir: path + "-references", MemEntries: 20, Inline: true})
	if err != nil {
		k.t.Fatal(err)
	}
	b := k.Bank
	k.t.Cleanup(func() {
		_ = b.references.Close()
		if err := b.pen.close(); err != nil {
			k.t.Error(err)
		}
		b.write.Close()
		b.read.Close()
	})
}

// die goes on with what a killed process has left, of which others may have taken something.
func (k *killed) die() {
	left := k.t.TempDir()
	if err := os.CopyFS(left, os.DirFS(k.dir)); err != nil {
		k.t.Fatal(err)
	}
	was := k.dir
	k.dir = left
	references := filepath.Join(k.dir, "book.db-references")
	runs, err := filepath.Glob(filepath.Join(references, "*.run"))
	if err != nil {
		k.t.Fatal(err)
	}
	switch n := k.random.IntN(6); {
	case n == 0:
		err = os.RemoveAll(references)
	case n == 1 && len(runs) > 0:
		err = os.Truncate(runs[k.random.IntN(len(runs))], k.random.Int64N(4096))
	case n == 2 && len(runs) > 0:
		err = os.Remove(runs[k.random.IntN(len(runs))])
	case n == 3 && k.older != "": // of an older copy of the ledger
		if err = os.RemoveAll(references); err == nil {
			if err = os.CopyFS(references, os.DirFS(filepath.Join(k.older, "book.db-references"))); os.IsNotExist(err) {
				err = nil
			}
		}
	}
	if err != nil {
		k.t.Fatal(err)
	}
	if k.older == "" || k.random.IntN(3) == 0 {
		k.older = was
	}
	k.open()
}

// pay books some payments together: new ones, known ones, and known ones with other content.
func (k *killed) pay() {
	batch := make([]*order, 1+k.random.IntN(40))
	for i := range batch {
		p := pay(fmt.Sprint("R", k.random.IntN(400)), 100)
		if k.random.IntN(10) == 0 {
			p.Money.Minor++
		}
		batch[i] = &order{payment: p, state: []string{statePaid, statePaid, stateFailed, statePending}[k.random.IntN(4)]}
	}
	if err := k.writeBatch(batch); err != nil {
		k.t.Fatal(err)
	}
	for _, o := range batch {
		was, known := k.booked[o.payment.Reference]
		switch {
		case !known && o.err == nil:
			k.booked[o.payment.Reference] = Entry{Payment: o.payment, State: o.state, no: o.no}
			if o.no == 0 {
				k.t.Fatalf("%s is new, and is not booked", o.payment.Reference)
			}
		case known && was.Payment != o.payment:
			if o.err == nil {
				k.t.Fatalf("%s is booked with other content", o.payment.Reference)
			}
		case o.err != nil || o.result != was.result():
			k.t.Fatalf("%s is %+v, then %+v (%v)", o.payment.Reference, was.result(), o.result, o.err)
		}
	}
}

func (k *killed) settle() {
	reference := fmt.Sprint("R", k.random.IntN(400))
	e := k.booked[reference]
	was, err := k.Settle(context.Background(), reference, true)
	if err != nil || was != (e.State == statePending) {
		k.t.Fatalf("settle %+v: %v, %v", e, was, err)
	}
	if was {
		e.State = statePaid
		k.booked[reference] = e
	}
}

func (k *killed) check() {
	k.t.Helper()
	got := map[string]Entry{}
	for e, err := range k.Entries(k.t.Context()) {
		if err != nil {
			k.t.Fatal(err)
		}
		if _, twice := got[e.Reference]; twice {
			k.t.Fatalf("%s is booked twice", e.Reference)
		}
		got[e.Reference] = e
	}
	if !maps.Equal(k.booked, got) {
		k.t.Fatalf("the book is wrong: %s", cmp.Diff(k.booked, got, cmp.AllowUnexported(Entry{})))
	}
	for i := range 400 {
		reference := fmt.Sprint("R", i)
		want := rails.Result{State: rails.NotFound}
		if e, known := k.booked[reference]; known {
			want = e.result()
		}
		if got, err := k.Query(k.t.Context(), reference); err != nil || got != want {
			k.t.Fatalf("%s is %+v (%v), want %+v", reference, got, err, want)
		}
	}
}

// Whenever a process is killed, whatever becomes of the references on the disk: the next one knows
// every payment that was answered for, and pays none twice.
func TestKilledBook(t *testing.T) {
	for seed := range uint64(torture.Of(2, 6)) {
		t.Run(fmt.Sprint(seed), func(t *testing.T) {
			k := &killed{t: t, random: rand.New(rand.NewPCG(seed, 0)), dir: t.TempDir(), booked: map[string]Entry{}}
			k.open()
			for range 60 {
				switch n := k.random.IntN(10); {
				case n < 6:
					k.pay()
				case n < 8:
					k.settle()
				default:
					k.die()
					k.check()
				}
			}
			k.check()
		})
	}
}

// An older copy of the book takes the place of one that goes on: what is not in it was not paid,
// whatever the references that are still there say.
func TestOlderBook(t *testing.T) {
	dir := t.TempDir()
	path := filepath.Join(dir, "book.db")
	book := func(references ...string) {
		t.Helper()
		b := openBook(t, path)
		for _, reference := range references {
			if _, err := b.Pay(t.Context(), pay(reference, 1)); err != nil {
				t.Fatal(err)
			}
		}
		if err := b.Close(); err != nil {
			t.Fatal(err)
		}
	}
	book("A", "B")
	older, err := os.ReadFile(path)
	if err != nil {
		t.Fatal(err)
	}
	book("C", "D")
	for _, next := range [][]string{{"D"}, {"E", "F", "G"}} { // fewer payments than the references have, and more
		if err := os.WriteFile(path, older, 0o600); err != nil {
			t.Fatal(err)
		}
		book(next...)
		b := openBook(t, path)
		for _, reference := range []string{"A", "B", "C", "D", "E", "F", "G"} {
			want := rails.NotFound
			if strings.Contains("A B "+strings.Join(next, " "), reference) {
				want = rails.Paid
			}
			if got, err := b.Query(t.Context(), reference); err != nil || got.State != want {
				t.Errorf("after %v, %s is %+v (%v), want %v", next, reference, got, err, want)
			}
		}
		if err := b.Close(); err != nil {
			t.Fatal(err)
		}
	}
}

// Nothing but the references keeps a payment from being booked twice, so an inspection looks.
func TestInspectFindsWhatWasPaidTwice(t *testing.T) {
	path := filepath.Join(t.TempDir(), "book.db")
	b := openBook(t, path)
	if _, err := b.Pay(t.Context(), pay("A", 1)); err != nil {
		t.Fatal(err)
	}
	if _, err := b.write.Exec(`INSERT INTO payments SELECT 2, reference, merchant, amount, currency, payee, note, state, code, why FROM payments`); err != nil {
		t.Fatal(err)
	}
	if err := b.Close(); err != nil {
		t.Fatal(err)
	}
	for _, err := range Inspect(t.Context(), path) {
		if err == nil || !strings.Contains(err.Error(), "A was paid twice") {
			t.Errorf("inspect: %v", err)
		}
	}
}

// Only the owner reads a book, whatever file it is in.
func TestBookIsPrivate(t *testing.T) {
	dir := t.TempDir()
	b := openBook(t, filepath.Join(dir, "book.db"))
	if _, err := b.Pay(t.Context(), pay("A", 1)); err != nil {
		t.Fatal(err)
	}
	if err := b.Close(); err != nil {
		t.Fatal(err)
	}
	err := filepath.WalkDir(dir, func(path string, d fs.DirEntry, err error) error {
		if err != nil || path == dir {
			return err
		}
		info, err := d.Info()
		if err == nil && info.Mode().Perm()&0o077 != 0 && !d.IsDir() {
			t.Errorf("%s has mode %v", path, info.Mode())
		}
		return err
	})
	if err != nil {
		t.Fatal(err)
	}
}
