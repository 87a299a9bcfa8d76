package reconcile

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/projections/wallet"
)

// matcherOf reconciles March. Its items are of March 10, unless they have a day.
func matcherOf(items ...item) *matcher {
	m := &matcher{BankQuery: endOfMarch, groups: map[itemKey]*openItem{}, byID: map[string][]*openItem{}, byRow: map[string][]*openItem{}}
	for _, it := range items {
		it.day = cmp.Or(it.day, inMarch(10))
		m.addApart(it)
		m.byID[it.id] = []*openItem{m.items[len(m.items)-1]}
	}
	return m
}

func openIDs(m *matcher) string { return strings.Join(idsOf(m.stillOpen((*openItem).open)), " ") }

func TestKindsOfEntries(t *testing.T) {
	for category, want := range map[string]item{
		"top_up":        {kind: outstandingTopUp},
		"reversal":      {kind: outstandingTopUp},
		"withdrawal":    {kind: outstandingEntry},
		"loss":          {kind: outstandingEntry, adjustment: true},
		"fee":           {kind: outstandingEntry, adjustment: true, fee: true},
		"fee_refund":    {kind: outstandingEntry, adjustment: true, fee: true},
		"fee_reversal":  {kind: outstandingEntry, adjustment: true, fee: true},
		"loss_reversal": {kind: outstandingEntry, adjustment: true},
	} {
		it := entryItem(wallet.Entry{Category: category})
		if got := (item{kind: it.kind, adjustment: it.adjustment, fee: it.fee}); got != want || it.id == "" {
			t.Errorf("%s: got %+v, want %+v with an ID", category, it, want)
		}
	}
}

func TestWhichEntriesBecomeOneItem(t *testing.T) {
	topUp, payout := item{kind: outstandingTopUp, reference: "r"}, item{kind: outstandingPayout, reference: "r"}
	fee, loss := item{kind: outstandingEntry, reference: "r", adjustment: true, id: "fee"}, item{kind: outstandingEntry, reference: "r", adjustment: true, id: "loss"}
	withdrawal := item{kind: outstandingEntry, reference: "r"}
	for name, c := range map[string]struct {
		first, second  item
		secondMerchant string
		items          int
	}{
		"a payout":                    {payout, item{kind: payoutDifference, reference: "r"}, "", 1},
		"a top-up and its reversal":   {topUp, topUp, "m1", 1},
		"top-ups of two merchants":    {topUp, topUp, "m2", 2},
		"top-ups without a reference": {item{kind: outstandingTopUp}, item{kind: outstandingTopUp}, "m1", 2},
		"a fee and its reversal":      {fee, fee, "m1", 1},
		"a fee and a loss":            {fee, loss, "m1", 2},
		"a top-up, then a withdrawal": {topUp, withdrawal, "m1", 2},
		"a withdrawal, then a top-up": {withdrawal, topUp, "m1", 2},
	} {
		m := matcherOf()
		m.add(c.first, "m1")
		m.add(c.second, c.secondMerchant)
		if len(m.items) != c.items {
			t.Errorf("%s: %d items, want %d", name, len(m.items), c.items)
		}
	}
}

func TestPartsOfAPayout(t *testing.T) {
	row := func(day int, minor int64) item { return item{kind: payoutDifference, day: inMarch(day), minor: minor} }
	entry := func(day int, minor int64) item {
		return item{kind: outstandingPayout, day: inMarch(day), minor: minor, booked: true}
	}
	for name, c := range map[string]struct {
		parts           []item
		kind            itemKind
		due             int64
		stated, debited bool
	}{
		"debited and booked":    {[]item{row(2, -6), entry(3, 5)}, payoutDifference, -1, true, true},
		"debited in April":      {[]item{row(32, -5), entry(31, 5)}, outstandingPayout, 5, true, true},
		"credited":              {[]item{row(2, 5)}, payoutDifference, 5, true, false},
		"returned in the books": {[]item{entry(2, -5)}, outstandingPayout, -5, false, false},
	} {
		m := matcherOf()
		for _, it := range c.parts {
			m.add(it, "")
		}
		if got := m.items[0]; got.kind != c.kind || got.due != c.due || got.stated != c.stated || got.debited != c.debited {
			t.Errorf("%s: got %+v, want %+v", name, got, c)
		}
	}
}

func TestItemsThatAddUpToZero(t *testing.T) {
	m := matcherOf(item{reference: "even"}, item{reference: "even in April"}, item{reference: "of April", day: inMarch(32), minor: 5})
	m.items[1].due, m.items[1].last = 5, inMarch(33)
	m.identify()
	var got []string
	for _, it := range m.items {
		got = append(got, it.reference+":"+it.cleared)
	}
	if want := []string{"even in April:2026-04-02", "of April:"}; !slices.Equal(got, want) {
		t.Errorf("got %q, want %q", got, want)
	}
}

func TestOnlyRowsAreFoundByDayAndAmount(t *testing.T) {
	for kind, want := range map[itemKind]int{unknownDebit: 1, unbookedCredit: 1, unbookedFee: 1, payoutDifference: 0, outstandingEntry: 0} {
		m := matcherOf(item{kind: kind, minor: 5})
		m.identify()
		if len(m.byRow) != want {
			t.Errorf("%s: %d rows, want %d", kind, len(m.byRow), want)
		}
	}
}

func TestWhereAnEntryIsCounted(t *testing.T) {
	paid := func(day int) wallet.Entry {
		return wallet.Entry{Day: inMarch(day), Category: "paid", Amount: 5, Payout: "A", Rail: "bank"}
	}
	returned := wallet.Entry{Day: inMarch(12), Category: "returned", Amount: 5, Payout: "A", Rail: "bank"}
	type entries = []wallet.Entry
	for name, c := range map[string]struct {
		opens              int   // the day of the account's first statement
		row                int64 // of the payout
		entries, withdrawn entries
		books              int64
		due                string // of the account's opening, the payout's row, the books' opening, and further items
	}{
		"before the account's statements": {10, 0, entries{paid(2)}, nil, -5, "[105 0]"},
		"and returned in them":            {10, 5, entries{paid(2)}, nil, -5, "[105 5 0]"},
		"and debited in them":             {10, -5, entries{paid(2)}, nil, -5, "[100 0 0]"},
		"within them":                     {10, 0, entries{paid(11)}, nil, -5, "[100 0 5]"},
		"they begin in April":             {32, 0, entries{paid(2)}, nil, -5, "[0 0 5]"},
		"booked in April":                 {10, 0, entries{paid(32)}, nil, 0, "[100 0 0]"},
		"a return":                        {10, 0, entries{paid(11), returned}, nil, 0, "[100 0 0]"},
		"a withdrawn file's return":       {10, 0, entries{paid(11), returned}, entries{returned}, 0, "[100 0 5 -5]"},
		"whose payment is on a statement": {10, -5, entries{paid(11), returned}, entries{returned}, 0, "[100 -5 0]"},
		"whose payment is earlier":        {10, 0, entries{paid(2), returned}, entries{returned}, 0, "[105 0 -5]"},
	} {
		m, s := matcherOf(), &sides{first: inMarch(1)}
		m.withdrawn = c.withdrawn
		opening := m.add(item{kind: openingBalance, day: inMarch(c.opens), minor: 100}, "")
		if c.row != 0 {
			m.add(item{kind: payoutDifference, reference: "A", day: inMarch(11), minor: c.row}, "")
		}
		for _, e := range c.entries {
			s.entries = append(s.entries, booking{item: entryItem(e)})
		}
		books := m.addBooks(s, map[accountKey]*openItem{{rail: "bank"}: opening})
		var due []int64
		for _, it := range m.items {
			due = append(due, it.due)
		}
		if books != c.books || fmt.Sprint(due) != c.due {
			t.Errorf("%s: books %d with %v, want %d with %s", name, books, due, c.books, c.due)
		}
	}
}

func TestRailsOfOneAccountHaveOneName(t *testing.T) {
	q := BankQuery{SameAccount: func(string) []string { return []string{"alipay"} }}
	if shared, own := q.accountOf("claim"), endOfMarch.accountOf("claim"); shared != "alipay" || own != "claim" {
		t.Errorf("got %q and %q", shared, own)
	}
}

func TestWhereAnItemIsReported(t *testing.T) {
	for _, c := range []struct {
		kind                 itemKind
		due                  int64
		cleared              string
		items, unknown, open int
	}{
		{unbookedCredit, 5, "", 1, 0, 1},
		{unbookedCredit, 0, "", 0, 0, 0},
		{unknownDebit, -5, "", 0, 1, 1},
		{unknownDebit, -5, "2026-03-31", 0, 0, 0},
		{unknownDebit, -5, "2026-04-01", 1, 0, 0},
		{statementGap, 5, "", 0, 1, 1},
		{openingBalance, 5, "", 0, 1, 1},
		{openingBooks, 5, "", 0, 1, 1},
	} {
		m := matcherOf(item{id: "id", kind: c.kind, minor: c.due})
		m.items[0].cleared = c.cleared
		m.result.Accounts = []types.AccountBalance{{Rail: "bank"}}
		m.statement = c.due
		m.report()
		got := m.result
		if len(got.Items) != c.items || len(got.Unknown) != c.unknown || got.OpenItems != c.open || got.Reconciled != (c.open == 0) {
			t.Errorf("%+v: got %+v", c, got)
		}
	}
}
