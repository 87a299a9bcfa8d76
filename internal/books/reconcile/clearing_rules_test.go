package reconcile

import (
	"slices"
	"strings"
	"testing"

	"github.com/amends-ledger/amends/api/types"
)

func debitRow(id string, minor int64, text string) item {
	return item{id: id, kind: unknownDebit, minor: -minor, text: text}
}

func TestOpeningBalancesCancelWhenEqual(t *testing.T) {
	bank, books := item{id: "bank", kind: openingBalance, minor: 9}, item{id: "books", kind: openingBooks, minor: -9}
	for name, c := range map[string]struct {
		third item
		open  int
	}{
		"beside a row":               {debitRow("row", 5, ""), 1},
		"beside an account of April": {item{kind: openingBalance, minor: 5, day: inMarch(32)}, 1},
		"beside another account":     {item{kind: openingBalance, minor: 5}, 3},
	} {
		m := matcherOf(bank, books, c.third)
		m.clear(newSides())
		if open := m.stillOpen((*openItem).open); len(open) != c.open {
			t.Errorf("%s: %d items are open, want %d", name, len(open), c.open)
		}
	}
}

func TestReversedTopUpExplainsTheOpeningBalance(t *testing.T) {
	for reversed, open := range map[int64]int{5: 0, 4: 3, -5: 3} {
		m := matcherOf(item{id: "bank", kind: openingBalance, minor: 9}, item{id: "books", kind: openingBooks, minor: -14},
			item{id: "test", kind: outstandingTopUp, minor: reversed, booked: true, reference: "test"})
		m.clear(newSides())
		if got := m.stillOpen((*openItem).open); len(got) != open {
			t.Errorf("after a reversal of %d, %d items are open, want %d", reversed, len(got), open)
		}
	}
}

func TestDecisionFindsRewordedRows(t *testing.T) {
	for name, c := range map[string]struct {
		items, rows      string
		named, explained string
		want             string
	}{
		"by its ID":                        {"b", "row", "b", "", "b"},
		"reworded":                         {"gone", "row", "", "", "a"},
		"two reworded":                     {"gone lost", "row row", "", "", "a b"},
		"another decision names one":       {"gone", "row", "a", "", "b"},
		"another decision has one":         {"gone", "row", "", "a", "b"},
		"a decision of an earlier release": {"gone", "", "", "", ""},
	} {
		m := matcherOf(debitRow("a", 5, ""), debitRow("b", 5, ""))
		m.byRow["row"] = m.items
		m.items[0].explained = c.explained == "a"
		d := decision{items: strings.Fields(c.items), rows: slices.Collect(strings.FieldsSeq(c.rows))}
		if got := strings.Join(idsOf(m.find(d, map[string]bool{c.named: true})), " "); got != c.want {
			t.Errorf("%s: found %q, want %q", name, got, c.want)
		}
	}
}

func TestPairingThatNoLongerFits(t *testing.T) {
	pair := func(ids ...string) decision {
		return decision{BankDecisionMade: types.BankDecisionMade{Action: "pair"}, items: ids}
	}
	m := matcherOf(debitRow("row", 5, ""), item{id: "fee", minor: 5, adjustment: true}, item{id: "more", minor: 6})
	m.apply(pair("row", "more"), nil)
	m.apply(pair("row", "fee", "gone"), nil)
	if got := openIDs(m); got != "row fee more" {
		t.Errorf("only %q are open", got)
	}
	if got := idsOf(m.stillOpen(func(it *openItem) bool { return it.lostRows })); !slices.Equal(got, []string{"fee"}) {
		t.Errorf("%q have lost their rows, want the fee", got)
	}
}

func TestWhichRowAReversalCancels(t *testing.T) {
	reversal := item{id: "reversal", kind: unbookedCredit, minor: 9, reversal: true, text: "reversed: rent"}
	rent, tax := debitRow("rent", 9, "rent"), debitRow("tax", 9, "tax")
	on := func(day int, it item) item {
		it.day = inMarch(day)
		return it
	}
	for name, c := range map[string]struct {
		rows      []item
		statement accountDay
		open      string
	}{
		"the only row":            {[]item{tax}, accountDay{}, ""},
		"the row that it names":   {[]item{tax, rent}, accountDay{}, "tax"},
		"neither of two":          {[]item{tax, debitRow("blank", 9, "")}, accountDay{}, "tax blank reversal"},
		"a week ago":              {[]item{on(3, rent)}, accountDay{}, ""},
		"longer ago":              {[]item{on(2, rent)}, accountDay{}, "rent reversal"},
		"no other reversal":       {[]item{{id: "other", kind: unknownDebit, minor: -9, reversal: true}}, accountDay{}, "other reversal"},
		"beside a payout":         {[]item{rent}, accountDay{items: []item{{kind: payoutDifference, minor: -9}}}, "rent reversal"},
		"beside a settled payout": {[]item{rent}, accountDay{settled: map[int64]bool{-9: true}}, "rent reversal"},
		"beside a smaller payout": {[]item{rent}, accountDay{items: []item{rent, {kind: payoutDifference, minor: -8}}}, ""},
	} {
		m := matcherOf(append(c.rows, reversal)...)
		m.readRecent(&sides{accounts: map[accountKey]account{{}: {inMarch(10): c.statement}}})
		m.clearReversals()
		if got := openIDs(m); got != c.open {
			t.Errorf("%s: %q are open, want %q", name, got, c.open)
		}
	}
	m := matcherOf(rent, reversal, reversal)
	m.readRecent(newSides())
	m.clearReversals()
	if got := openIDs(m); got != "reversal" {
		t.Errorf("after two reversals of one row, %q are open", got)
	}
}

func TestOnlyBookedFeesCancelTheBanksFees(t *testing.T) {
	m := matcherOf(
		item{id: "charge", kind: unbookedFee, minor: -3, fee: true},
		item{id: "loss", kind: outstandingEntry, minor: 3, booked: true},
		item{id: "part", kind: outstandingEntry, minor: 1, booked: true, fee: true},
		item{id: "rest", kind: outstandingEntry, minor: 2, booked: true, fee: true},
	)
	clearFees(m.stillOpen(func(it *openItem) bool { return it.fee }))
	if got := openIDs(m); got != "loss" {
		t.Errorf("%q are open, want the loss", got)
	}
}

func TestWhichRowsAreOfferedAnEntry(t *testing.T) {
	entry := func(reference string, minor int64) item {
		return item{id: reference, kind: outstandingEntry, reference: reference, minor: minor}
	}
	for name, c := range map[string]struct {
		items []item
		want  string
	}{
		"by amount":                 {[]item{debitRow("a", 5, ""), debitRow("b", 6, ""), entry("x", 5)}, "a:x"},
		"no payout":                 {[]item{debitRow("a", 5, ""), {kind: outstandingPayout, minor: 5}}, ""},
		"no payout's row":           {[]item{{id: "a", kind: payoutDifference, minor: -5}, entry("x", 5)}, ""},
		"a short reference":         {[]item{debitRow("a", 5, "x"), debitRow("b", 5, ""), entry("x", 5)}, "a:x"},
		"a reference without words": {[]item{debitRow("a", 5, ""), entry("现金", 5)}, "a:现金"},
		"words in another order":    {[]item{debitRow("a", 5, "1 x"), debitRow("b", 5, ""), entry("x-1", 5)}, "b:x-1"},
		"a row that names two":      {[]item{debitRow("a", 5, "x y"), debitRow("b", 5, ""), entry("x", 5), entry("y", 5)}, "a:x b:y"},
		"a mistyped amount":         {[]item{debitRow("a", 6, "tx1001"), debitRow("b", 5, ""), entry("tx1001", 5), entry("y", 6)}, ""},
		"a coincidence":             {[]item{debitRow("a", 6, "tx100"), debitRow("b", 5, ""), entry("tx100", 5)}, "b:tx100"},
		"a common word":             {[]item{debitRow("a", 6, "tx1001"), debitRow("b", 7, "tx1001"), debitRow("c", 5, ""), entry("tx1001", 5)}, "c:tx1001"},
	} {
		m := matcherOf(c.items...)
		m.suggest()
		var offers []string
		for _, it := range m.items {
			if it.offered != nil {
				offers = append(offers, it.id+":"+it.offered.id)
			}
		}
		if got := strings.Join(offers, " "); got != c.want {
			t.Errorf("%s: got %q, want %q", name, got, c.want)
		}
	}
}

func TestWhenARowMayBeBookedAlready(t *testing.T) {
	fee := func(minor int64) item { return item{kind: outstandingEntry, minor: minor, adjustment: true} }
	withdrawal := func(minor int64) item { return item{kind: outstandingEntry, minor: minor} }
	lost := func(_, entry *openItem) { entry.lostRows = true }
	next := debitRow("next", 3, "")
	for name, c := range map[string]struct {
		others []item // after a debit of 5, with the entry last
		mark   func(row, entry *openItem)
		want   bool
	}{
		"an unrelated entry":            {[]item{fee(7)}, nil, false},
		"a suggested one":               {[]item{fee(7)}, func(row, entry *openItem) { row.suggestion = entry }, true},
		"a named one":                   {[]item{fee(7)}, func(row, _ *openItem) { row.named = true }, true},
		"a debit that lost its rows":    {[]item{fee(7)}, lost, true},
		"a credit that lost its rows":   {[]item{fee(-7)}, lost, false},
		"an entry of its amount":        {[]item{withdrawal(5)}, nil, true},
		"a fee for it and the next":     {[]item{next, fee(8)}, nil, true},
		"with a credit between them":    {[]item{{kind: unbookedCredit, minor: 1}, next, fee(8)}, nil, true},
		"with a payout between them":    {[]item{{kind: payoutDifference, minor: -1}, next, fee(8)}, nil, true},
		"a fee for the next alone":      {[]item{next, fee(3)}, nil, false},
		"a withdrawal of both together": {[]item{next, withdrawal(8)}, nil, false},
	} {
		m := matcherOf(append([]item{debitRow("row", 5, "")}, c.others...)...)
		if c.mark != nil {
			c.mark(m.items[0], m.items[len(c.others)])
		}
		if got := m.maybeBooked(m.items[:1]); got != c.want {
			t.Errorf("%s: got %t, want %t", name, got, c.want)
		}
	}
}
