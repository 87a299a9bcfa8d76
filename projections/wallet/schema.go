// Package wallet is the view of the merchants' money: balances, the entries behind them, the holds of open
// payouts, and arrears. It also lists merchants and open breaks.
//
// Give [View] to a projections.Runner, as the example of package projections does. Then call [Balances] or
// [Entries]. Amounts are in minor units.
//
//	page, err := wallet.Balances(ctx, db, "m1", projections.PageOptions{})
//
// For every balance, credited − debited = available + held + paid − returned − owed, and its entries add up to it.
package wallet

import (
	"slices"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/derive/eventtypes"
	"github.com/amends-ledger/amends/projections"
	"github.com/amends-ledger/amends/projections/internal/packed"
)

// Name of the view.
const Name = "wallet"

// version of the tables; another one is built anew.
const version = 17

// View describes the view.
func View() *projections.View {
	return &projections.View{
		Name: Name, Version: version,
		Types: slices.Concat(domain.EffectAny.Types(), eventtypes.Of(
			domain.MerchantRegistered{}, domain.MerchantProfileChanged{}, domain.WalletCredited{},
			domain.TopUpReversed{}, domain.WalletAdjusted{}, domain.ArrearsRecorded{}, domain.ArrearsCleared{},
			domain.PayoutRequested{}, domain.ServiceOpened{}, domain.ServiceSuspended{}, domain.ServiceResumed{},
			domain.ServiceClosed{}, domain.BreakOpened{}, domain.BreakClosed{},
			domain.PayoutSubmitted{}, domain.StatementImported{}, domain.StatementWithdrawn{}, domain.StatementSealed{},
			domain.RailWentLive{},
		)),
		Tables: []*projections.Schema{
			balances, entries, holds, arrears, merchants, shops, recoveries, openBreaks, breakEvents, books, usedRails, accruals, allBreaks, days,
			simulatedSums, liveMerchants, voidedPayouts,
		},
		New:    func() projections.Writer { return newWriter() },
		Simple: func() projections.Evaluator { return newSimple() },
	}
}

// Balance is the money of one merchant in one currency, in minor units.
type Balance struct {
	Merchant  string
	Currency  string
	Available int64 // can be paid out
	Held      int64 // reserved by open payouts

	Credited, Debited, Paid, Returned int64 // since the beginning; Credited includes recoveries, Debited includes reversals, and Returned is net of its own

	Entries     int64 // number of movements
	Revision    int64 // of the merchant's stream at the last change
	Position    int64
	EffectiveAt projections.Instant // of the last change
	// Owed is what payouts that were taken for failed, and reversed top-ups, took beyond what
	// there was. What comes in settles it first; nothing is available until then.
	Owed int64

	ToppedUp, Recovered, Reversed int64 // since the beginning; Recovered is net of its reversals
	Arrears                       int64 // owed to the platform in addition to Owed; not deducted from Available
}

var balances = &projections.Schema{
	Name: "wallet_balances",
	Columns: []projections.Column{
		{Name: "merchant", Type: projections.Text},
		{Name: "currency", Type: projections.Text},
		{Name: "available", Type: projections.Amount},
		{Name: "held", Type: projections.Amount},
		{Name: "credited", Type: projections.Amount},
		{Name: "debited", Type: projections.Amount},
		{Name: "paid", Type: projections.Amount},
		{Name: "returned", Type: projections.Amount},
		{Name: "entries", Type: projections.Integer},
		{Name: "revision", Type: projections.Integer},
		{Name: "position", Type: projections.Integer},
		{Name: "effective_at", Type: projections.Moment, Nullable: true},
		{Name: "owed", Type: projections.Amount},
		{Name: "recovered", Type: projections.Amount},
		{Name: "reversed", Type: projections.Amount},
		{Name: "arrears", Type: projections.Amount},
		{Name: "topped_up", Type: projections.Amount},
	},
	Key: []string{"merchant", "currency"},
}

func (b *Balance) fields() []any {
	return []any{
		&b.Merchant, &b.Currency, &b.Available, &b.Held, &b.Credited, &b.Debited, &b.Paid, &b.Returned,
		&b.Entries, &b.Revision, &b.Position, &b.EffectiveAt, &b.Owed, &b.Recovered, &b.Reversed, &b.Arrears, &b.ToppedUp,
	}
}

// Kinds of an Entry.
const (
	Credit  = "credit"  // a top-up or a recovery: available grows
	Debit   = "debit"   // taken out, other than by a payout: available falls
	Hold    = "hold"    // a payout was requested: from available to held
	Release = "release" // it ended without money going out: from held to available
	Pay     = "pay"     // it was paid: held falls
	Return  = "return"  // it came back: available grows
	// Retake: it was taken for failed or returned, and is paid. What that gave back is taken
	// again: available falls, and where it does not suffice, owed grows.
	Retake = "retake"
)

// Entry is one movement. Available, Held and Owed are the balance after it.
type Entry struct {
	Merchant    string
	Position    int64
	Currency    string
	Kind        string
	Amount      int64 // in minor units; negative only where voiding a test takes an entry back, on that entry's Day
	Available   int64
	Held        int64
	Payout      string
	Reference   string // of a credit or debit: the money's source; of a pay, retake or return: the rail's own number
	EffectiveAt projections.Instant
	RecordedAt  projections.Instant
	Revision    int64
	UTCOffset   int64 // how far the merchant's clock was from UTC at EffectiveAt, in seconds
	Owed        int64

	Day      string // the merchant's day on which it was booked: see projections.Calendar
	Category string
	Rail     string // of a payment or a return; sandbox for the money that an import made up
	BankDate string // of a return, as the bank reported it; empty if unknown
}

// merchants have the zone that days are counted in.
var merchants = projections.CalendarSchema("wallet_merchants")

// entries are kept in order of the log: a row is added behind all others, and only
// a small entry of the index finds its place among those of its wallet.
var entries = &projections.Schema{
	Name: "wallet_entries",
	Columns: []projections.Column{
		{Name: "position", Type: projections.Integer},
		{Name: "merchant", Type: projections.Text},
		{Name: "currency", Type: projections.Text},
		{Name: "kind", Type: projections.Text},
		{Name: "amount", Type: projections.Amount},
		{Name: "available", Type: projections.Amount},
		{Name: "held", Type: projections.Amount},
		{Name: "payout_no", Type: projections.Text},
		{Name: "reference", Type: projections.Text},
		{Name: "effective_at", Type: projections.Moment, Nullable: true},
		{Name: "recorded_at", Type: projections.Moment, Nullable: true},
		{Name: "revision", Type: projections.Integer},
		{Name: "utc_offset", Type: projections.Integer},
		{Name: "owed", Type: projections.Amount},
		{Name: "day", Type: projections.Text},
		{Name: "category", Type: projections.Text},
		{Name: "rail", Type: projections.Text},
		{Name: "bank_date", Type: projections.Text},
	},
	Packed: packed.Columns{
		"recorded_at": {Like: "effective_at"},
		"day":         {Date: true},
		"category":    {OneOf: []string{CategoryHold, CategoryPaid}},
	},
	Key:     []string{"position"},
	Found:   []string{"payout_no"},
	Indexes: [][]string{{"merchant", "effective_at", "position"}, {"payout_no"}},
	Partial: []projections.PartialIndex{
		{Columns: []string{"merchant", "effective_at", "position"}, Where: rare},
		{Columns: []string{"merchant", "effective_at", "position"}, Where: unusual},
	},
}

func (e *Entry) fields() []any {
	return []any{
		&e.Position, &e.Merchant, &e.Currency, &e.Kind, &e.Amount, &e.Available, &e.Held,
		&e.Payout, &e.Reference, &e.EffectiveAt, &e.RecordedAt, &e.Revision, &e.UTCOffset, &e.Owed,
		&e.Day, &e.Category, &e.Rail, &e.BankDate,
	}
}

// recovery is a merchant's latest DisputeResolved that recovered money. The WalletCredited at
// the next revision books that money, and may arrive in the next batch.
type recovery struct {
	Merchant, Payout string
	Revision         int64
}

var recoveries = &projections.Schema{
	Name: "wallet_last_recovery",
	Columns: []projections.Column{
		{Name: "merchant", Type: projections.Text},
		{Name: "payout_no", Type: projections.Text},
		{Name: "revision", Type: projections.Integer},
	},
	Key: []string{"merchant"},
}

func (r *recovery) fields() []any { return []any{&r.Merchant, &r.Payout, &r.Revision} }

// Reservation is what an open payout holds.
type Reservation struct {
	Payout   string
	Merchant string
	Currency string
	Amount   int64
	Since    projections.Instant // effective
	Position int64
}

var holds = &projections.Schema{
	Name: "wallet_holds",
	Columns: []projections.Column{
		{Name: "payout_no", Type: projections.Text},
		{Name: "merchant", Type: projections.Text},
		{Name: "currency", Type: projections.Text},
		{Name: "amount", Type: projections.Amount},
		{Name: "since", Type: projections.Moment, Nullable: true},
		{Name: "position", Type: projections.Integer},
	},
	Key: []string{"payout_no"},
}

func (r *Reservation) fields() []any {
	return []any{&r.Payout, &r.Merchant, &r.Currency, &r.Amount, &r.Since, &r.Position}
}

// Debt is what a merchant owes the platform (欠款). A row stays with amount zero
// when it is cleared.
type Debt struct {
	Merchant  string
	Currency  string
	Amount    int64
	Reference string // of the last change
	ChangedAt projections.Instant
	Position  int64
}

var arrears = &projections.Schema{
	Name: "wallet_arrears",
	Columns: []projections.Column{
		{Name: "merchant", Type: projections.Text},
		{Name: "currency", Type: projections.Text},
		{Name: "amount", Type: projections.Amount},
		{Name: "reference", Type: projections.Text},
		{Name: "changed_at", Type: projections.Moment, Nullable: true},
		{Name: "position", Type: projections.Integer},
	},
	Key: []string{"merchant"},
}

func (d *Debt) fields() []any {
	return []any{&d.Merchant, &d.Currency, &d.Amount, &d.Reference, &d.ChangedAt, &d.Position}
}
