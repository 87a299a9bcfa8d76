package wallet

import (
	"context"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/amends-ledger/amends/eventstore"
	"github.com/amends-ledger/amends/projections"
)

// The view's tables as lists.
var (
	balanceList = projections.List[Balance]{
		View: Name, Table: balances, Fields: (*Balance).fields, Sort: []string{"merchant", "currency"},
	}
	entryList = projections.List[Entry]{
		View: Name, Table: entries, Fields: (*Entry).fields, Sort: []string{"position"},
	}
	latestEntries = projections.List[Entry]{
		View: Name, Table: entries, Fields: (*Entry).fields, Sort: []string{"merchant", "effective_at", "position"}, Descending: true,
	}
	holdList = projections.List[Reservation]{
		View: Name, Table: holds, Fields: (*Reservation).fields, Sort: []string{"position"},
	}
	arrearsList = projections.List[Debt]{
		View: Name, Table: arrears, Fields: (*Debt).fields, Sort: []string{"merchant"},
	}
)

// Balances lists balances by merchant and currency; merchant "" lists all.
func Balances(ctx context.Context, db *projections.DB, merchant string, o projections.PageOptions) (projections.Page[Balance], error) {
	var w projections.Where
	w.Is("merchant", merchant)
	return balanceList.Page(ctx, db, w, o)
}

// EntryFilter chooses entries; an empty field chooses all.
type EntryFilter struct {
	Merchant   string    `json:"merchant,omitempty"`
	Currency   string    `json:"currency,omitempty"`
	Payout     string    `json:"payout_no,omitempty"`
	Kinds      []string  `json:"kinds,omitempty"`
	Categories []string  `json:"categories,omitempty"`
	From       time.Time `json:"from,omitzero"` // effective
	To         time.Time `json:"to,omitzero"`   // not included
	// LocalFrom and LocalTo are the same on the clock of each movement's merchant.
	LocalFrom projections.Local `json:"local_from,omitempty"`
	LocalTo   projections.Local `json:"local_to,omitempty"`

	After eventstore.Position `json:"after,omitempty"`          // only entries behind it
	AsOf  eventstore.Position `json:"as_of_position,omitempty"` // and up to it

	// Voided includes the entries of voided tests. So do Payout, and After, whose reader may have the
	// entries that voiding takes back.
	Voided bool `json:"voided,omitempty"`
}

// During sets what the filter says of the time.
func (f *EntryFilter) During(s projections.Span) {
	f.From, f.To, f.LocalFrom, f.LocalTo = s.From, s.To, s.LocalFrom, s.LocalTo
}

// unusual is a condition as a partial index has it: the movements that a payout which is simply
// paid does not make.
const unusual = "kind NOT IN ('hold', 'pay')"

// only reports whether the filter admits no other kinds than these.
func (f EntryFilter) only(these ...string) bool {
	admitted := slices.Clip(f.Kinds)
	if len(admitted) == 0 {
		for _, category := range f.Categories {
			admitted = append(admitted, kinds[category])
		}
	}
	return len(admitted) > 0 && !slices.ContainsFunc(admitted, func(kind string) bool { return !slices.Contains(these, kind) })
}

func (f EntryFilter) where() projections.Where {
	var w projections.Where
	if f.Payout == "" {
		w.Is("merchant", f.Merchant)
	} else {
		w.Besides("merchant", f.Merchant)
	}
	w.Is("currency", f.Currency)
	w.Is("payout_no", f.Payout)
	w.In("kind", f.Kinds)
	w.In("category", f.Categories)
	switch {
	case f.only(Credit, Debit, Return, Retake):
		w.And(rare)
	case f.only(Credit, Debit, Return, Release, Retake):
		w.And(unusual)
	}
	w.Within("effective_at", "utc_offset", projections.Span{From: f.From, To: f.To, LocalFrom: f.LocalFrom, LocalTo: f.LocalTo})
	if f.After > 0 {
		w.And("position > ?", int64(f.After))
	}
	if f.AsOf > 0 {
		w.And("position <= ?", int64(f.AsOf))
	}
	return w
}

// listed is where for wallet_entries, without voided tests.
func (f EntryFilter) listed() projections.Where {
	w := f.where()
	if f.Voided || f.Payout != "" || f.After > 0 {
		return w
	}
	voided := "SELECT 1 FROM " + voidedPayouts.Name + " v WHERE voided_no = payout_no"
	if f.AsOf > 0 {
		voided += " AND v.position <= " + strconv.FormatInt(int64(f.AsOf), 10)
	}
	w.And("(NOT EXISTS (" + voided + ") OR category NOT IN ('" + strings.Join(payoutCategories, "', '") + "'))")
	return w
}

// latestWhere is where for latestEntries, whose indexes all start with the merchant.
func (f EntryFilter) latestWhere() projections.Where {
	w := f.listed()
	if f.Merchant == "" && f.Payout == "" && (!f.From.IsZero() || !f.To.IsZero() || f.LocalFrom != "" || f.LocalTo != "") {
		w.EveryMerchant()
	}
	return w
}

// Entries lists movements by merchant, the latest first.
func Entries(ctx context.Context, db *projections.DB, f EntryFilter, o projections.PageOptions) (projections.Page[Entry], error) {
	return latestEntries.Page(ctx, db, f.latestWhere(), o)
}

// Amounts calls each for the first limit movements of Entries, or all if there are fewer.
func Amounts(ctx context.Context, db *projections.DB, f EntryFilter, limit int, each func(kind, currency string, minor int64)) error {
	return latestEntries.First(ctx, db, f.latestWhere(), limit, func(e Entry) { each(e.Kind, e.Currency, e.Amount) })
}

// EachEntry calls each for every movement in the order of the log, all from one look
// at the view, and tells the position that it was taken at.
func EachEntry(ctx context.Context, db *projections.DB, f EntryFilter, each func(Entry) error) (eventstore.Position, error) {
	return entryList.Each(ctx, db, f.listed(), each)
}

// Holds lists what open payouts reserve, the oldest first; merchant "" lists all.
func Holds(ctx context.Context, db *projections.DB, merchant string, o projections.PageOptions) (projections.Page[Reservation], error) {
	var w projections.Where
	w.Is("merchant", merchant)
	return holdList.Page(ctx, db, w, o)
}

// Arrears lists what merchants owe or owed; merchant "" lists all.
func Arrears(ctx context.Context, db *projections.DB, merchant string, o projections.PageOptions) (projections.Page[Debt], error) {
	var w projections.Where
	w.Is("merchant", merchant)
	return arrearsList.Page(ctx, db, w, o)
}
