package reconcile

import (
	"errors"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/eventstore"
	"github.com/amends-ledger/amends/projections/wallet"
)

func inMarch(day int) string { return march(day).Format(time.DateOnly) }

// history has the files and the entries that a cache follows.
type history struct {
	t       *testing.T
	files   Originals
	ids     []string
	entries []wallet.Entry
	query   BankQuery
	cache   BankCache
}

// file stores the statement of a day with one row.
func (h *history) file(day int, amount, payout, closing string) {
	info := types.StatementFileInfo{
		Rail: "bank", Totals: []types.StatementTotals{{ClosingBalance: closing}},
		Movements: []types.StatementMovement{{Day: inMarch(day), Amount: amount, Reference: payout}},
	}
	file, err := h.files.Put(h.t.Context(), types.StatementFileUpload{StatementFileInfo: info}, march(40+len(h.ids)), Decisions{})
	if err != nil {
		h.t.Fatal(err)
	}
	h.ids = append(h.ids, file.ID)
}

func (h *history) book(day int, category string, minor int64, payout string) {
	h.entries = append(h.entries, wallet.Entry{Day: inMarch(day), Category: category, Amount: minor, Payout: payout})
}

func (h *history) source(after eventstore.Position, each func(wallet.Entry) error) (_ eventstore.Position, err error) {
	for _, e := range h.entries[after:] {
		err = errors.Join(err, each(e))
	}
	return eventstore.Position(len(h.entries)), err
}

// reconcile compares the cache with a fresh one, and reports whether it continued from what it had.
func (h *history) reconcile() (continued bool) {
	h.t.Helper()
	before := h.cache.sides["CNY"]
	got, err := h.cache.reconcile(h.t.Context(), h.files, h.query, h.source)
	want, freshErr := new(BankCache).reconcile(h.t.Context(), h.files, h.query, h.source)
	if err := errors.Join(err, freshErr); err != nil {
		h.t.Fatal(err)
	}
	if diff := cmp.Diff(reported(want), reported(got)); diff != "" {
		h.t.Error(diff)
	}
	return before != nil && h.cache.sides["CNY"] == before
}

func TestCacheContinuesUnlessThePastChanges(t *testing.T) {
	t.Parallel()
	withdrawLast := func(h *history) { h.query.decided.withdrawn = map[string]bool{h.ids[1]: true} }
	for name, c := range map[string]struct {
		change    func(*history)
		continues bool
	}{
		"nothing":                     {func(*history) {}, true},
		"a new payout":                {func(h *history) { h.file(9, "-7", "C", "82"); h.book(9, "paid", 7_00, "C") }, true},
		"a new row and a top-up":      {func(h *history) { h.file(9, "7", "", "96"); h.book(9, "top_up", 7_00, "") }, true},
		"a return in the books":       {func(h *history) { h.book(9, "returned", 5_00, "A") }, false},
		"a return on a statement":     {func(h *history) { h.file(9, "5", "A", "94") }, false},
		"an entry before all files":   {func(h *history) { h.book(2, "paid", 7_00, "C") }, false},
		"an earlier file":             {func(h *history) { h.file(1, "100", "", "100") }, false},
		"a file that replaces a day":  {func(h *history) { h.file(4, "-9", "", "86") }, false},
		"a withdrawn file":            {withdrawLast, false},
		"another file in its place":   {func(h *history) { withdrawLast(h); h.file(9, "-1", "", "94") }, false},
		"a day before a dropped item": {func(h *history) { h.query.Day = inMarch(3) }, false},
	} {
		t.Run(name, func(t *testing.T) {
			h := &history{t: t, files: Originals{Dir: t.TempDir()}, query: endOfMarch}
			h.book(1, "top_up", 100_00, "")
			h.book(3, "paid", 5_00, "A")
			h.book(4, "paid", 6_00, "B")
			h.file(3, "-5", "A", "95")
			h.file(4, "-6", "B", "89")
			h.reconcile()
			c.change(h)
			if got := h.reconcile(); got != c.continues {
				t.Errorf("continued: %t, want %t", got, c.continues)
			}
			if !h.reconcile() {
				t.Error("the cache was rebuilt without a change")
			}
		})
	}
}

func TestBooksAreReadFromTheFirstStatementOn(t *testing.T) {
	h := &history{t: t, files: Originals{Dir: t.TempDir()}, query: endOfMarch}
	h.book(1, "top_up", 100_00, "")
	h.reconcile()
	if position := h.cache.sides["CNY"].position; position != 0 {
		t.Errorf("without a statement, the books were read to %d", position)
	}
	h.file(3, "-5", "", "95")
	if !h.reconcile() {
		t.Error("the first statement rebuilt the cache")
	}
}

func TestOnlyOldPayoutsThatAgreeAreSettled(t *testing.T) {
	row := func(day string, minor int64) item {
		return item{kind: payoutDifference, reference: "A", day: day, minor: minor}
	}
	entry := func(day string, minor int64) booking {
		return booking{item: item{kind: outstandingPayout, reference: "A", day: day, minor: minor, booked: true}, payment: minor > 0}
	}
	for name, c := range map[string]struct {
		entries []booking
		rows    []item
		left    int
	}{
		"paid":               {[]booking{entry("02", 5)}, []item{row("02", -5)}, 0},
		"paid and returned":  {[]booking{entry("02", 5), entry("03", -5)}, []item{row("02", -5), row("03", 5)}, 0},
		"different amounts":  {[]booking{entry("02", 5)}, []item{row("02", -6)}, 2},
		"booked recently":    {[]booking{entry("11", 5)}, []item{row("02", -5)}, 2},
		"debited recently":   {[]booking{entry("02", 5)}, []item{row("11", -5)}, 2},
		"only in the books":  {[]booking{entry("02", 5), entry("03", -5)}, nil, 2},
		"only on statements": {nil, []item{row("02", -5), row("03", 5)}, 2},
	} {
		a := account{}
		for _, it := range c.rows {
			a[it.day] = accountDay{items: []item{it}}
		}
		s := &sides{entries: c.entries, accounts: map[accountKey]account{{}: a}}
		for range 2 {
			if left := s.settle("10"); left != c.left || a["02"].settled[-5] != (c.left == 0) {
				t.Errorf("%s: %d items are left, want %d; settled: %v", name, left, c.left, a["02"].settled)
			}
		}
	}
}
