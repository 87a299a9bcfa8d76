package wallet

import (
	"context"
	"maps"
	"slices"

	"github.com/amends-ledger/amends/internal/derive/madeup"
	"github.com/amends-ledger/amends/projections"
)

// Entries are never changed, so simulated money stays among them when a merchant goes live. Readers leave
// it out: every list the entries of voided tests, and the books also those of an import.

const sandboxRail = madeup.Rail

// simulatedSums has what the entries of the sandbox rail have added to each wallet.
var simulatedSums = &projections.Schema{
	Name: "wallet_simulated",
	Columns: []projections.Column{
		{Name: "merchant", Type: projections.Text},
		{Name: "amount", Type: projections.Integer},
		{Name: "latest_at", Type: projections.Moment, Nullable: true},
		{Name: "withdrawn", Type: projections.Integer},
	},
	Key: []string{"merchant"},
}

type simulatedSum struct {
	merchant  string
	amount    int64
	latest    projections.Instant
	withdrawn int64 // 1 once going live has withdrawn an import's money
}

func (s *simulatedSum) fields() []any { return []any{&s.merchant, &s.amount, &s.latest, &s.withdrawn} }

// liveMerchants have a real rail. The merchant "" stands for all.
var liveMerchants = &projections.Schema{
	Name:    "wallet_live",
	Columns: []projections.Column{{Name: "merchant", Type: projections.Text}},
	Key:     []string{"merchant"},
}

func oneText(s *string) []any { return []any{s} }

var voidedPayouts = &projections.Schema{
	Name: "wallet_voided",
	Columns: []projections.Column{
		{Name: "voided_no", Type: projections.Text},
		{Name: "merchant", Type: projections.Text},
		{Name: "position", Type: projections.Integer},
	},
	Key: []string{"voided_no"},
}

type voidedPayout struct {
	payout, merchant string
	position         int64
}

func (v *voidedPayout) fields() []any { return []any{&v.payout, &v.merchant, &v.position} }

// payoutCategories are those that voiding takes back. An adjustment for a test's break stays.
var payoutCategories = []string{
	CategoryHold, CategoryRelease, CategoryPaid, CategoryReturned, CategoryReturnReversal, CategoryRecovered, CategoryRecoveryReversal,
}

// railOfBooking is the rail of a credit or a debit.
func railOfBooking(e *projections.Event) string {
	if madeup.Money(e.Body, e.Key) {
		return sandboxRail
	}
	return ""
}

// sumSimulated adds what a batch has booked on the sandbox rail, or has voided.
func (w *writer) sumSimulated(tx *projections.Tx) error {
	isSimulated := func(b *daySum) bool { return b.rail == sandboxRail || b.amount < 0 }
	for _, b := range w.unsummed {
		if isSimulated(&b) {
			w.simulated.Want(b.merchant)
		}
	}
	if err := w.simulated.Load(tx); err != nil {
		return err
	}
	for _, b := range w.unsummed {
		if !isSimulated(&b) {
			continue
		}
		sum := w.simulated.Ensure(b.merchant, simulatedSum{merchant: b.merchant})
		sum.latest = max(sum.latest, b.at)
		if b.rail == sandboxRail {
			sum.amount += Entry{Category: b.category, Amount: b.amount}.Change()
		}
		if b.category == CategoryWithdrawal {
			sum.withdrawn = 1
		}
	}
	return nil
}

// Simulated tells the entries that do not belong in the books. The zero value has none.
type Simulated struct {
	// Live is set if any merchant has a real rail.
	Live bool

	omitted map[string]projections.Instant // the merchants whose books omit the sandbox rail, with its latest entry
	voided  map[string]bool                // by payout
}

// ReadSimulated returns the simulated money of a merchant, or of all ("").
func ReadSimulated(ctx context.Context, db *projections.DB, merchant string) (s Simulated, err error) {
	err = db.Read(ctx, Name, func(r *projections.Reader) error {
		s, err = readSimulated(r, merchant)
		return err
	})
	return s, err
}

func readSimulated(r *projections.Reader, merchant string) (Simulated, error) {
	live, err := projections.Collect(projections.Select(r, oneText, "SELECT merchant FROM "+liveMerchants.Name+" LIMIT ?", int64(1)))
	if err != nil || len(live) == 0 {
		return Simulated{}, err
	}
	s := Simulated{Live: true, omitted: map[string]projections.Instant{}, voided: map[string]bool{}}
	var w projections.Where
	w.Is("merchant", merchant)
	for payout, err := range projections.Select(r, oneText, "SELECT voided_no FROM "+voidedPayouts.Name+w.String(), w.Args...) {
		if err != nil {
			return s, err
		}
		s.voided[payout] = true
	}
	w.And("EXISTS (SELECT 1 FROM " + liveMerchants.Name + " l WHERE l.merchant IN ('', s.merchant))")
	// Releases up to 0.8.0 left an import's money in the wallet, for a person to withdraw. Without its
	// credit, the books would have only that withdrawal.
	w.And("(amount <= 0 OR withdrawn = 1)")
	for sum, err := range projections.Select(r, (*simulatedSum).fields, "SELECT merchant, amount, latest_at, withdrawn FROM "+simulatedSums.Name+" s"+w.String(), w.Args...) {
		if err != nil {
			return s, err
		}
		s.omitted[sum.merchant] = sum.latest
	}
	return s, nil
}

// Has reports whether an entry is of a voided test, or is the sandbox's money in a live merchant's wallet.
func (s Simulated) Has(e Entry) bool {
	if s.voided[e.Payout] && slices.Contains(payoutCategories, e.Category) {
		return true
	}
	_, omitted := s.omitted[e.Merchant]
	return omitted && e.Rail == sandboxRail
}

// Equal reports whether both have the same entries.
func (s Simulated) Equal(other Simulated) bool {
	return s.Live == other.Live && maps.Equal(s.omitted, other.omitted) && maps.Equal(s.voided, other.voided)
}

// simulatedBefore sums a merchant's simulated entries by category, before the start and before the end of a
// span. It reads no entry for a time after the last of them.
func simulatedBefore(r *projections.Reader, merchant string, span projections.Span) (start, end map[string]int64, _ error) {
	s, err := readSimulated(r, merchant)
	latest, omits := s.omitted[merchant]
	if err != nil || !omits {
		return nil, nil, err
	}
	start, end = map[string]int64{}, map[string]int64{}
	fields := func(e *Entry) []any { return []any{&e.Category, &e.Amount} }
	query := "SELECT category, CAST(SUM(amount) AS BIGINT) FROM " + days.Name + " WHERE merchant = ? AND rail = ? GROUP BY category"
	for sum, err := range projections.Select(r, fields, query, merchant, sandboxRail) {
		if err != nil {
			return nil, nil, err
		}
		end[sum.Category] = sum.Amount
	}
	subtractLater := func(sums map[string]int64, later EntryFilter) error {
		later.Merchant, later.To = merchant, (latest + 1).Time()
		for e, err := range latestEntries.All(r, later.where()) {
			if err != nil {
				return err
			}
			if s.Has(e) {
				sums[e.Category] -= e.Amount
			}
		}
		return nil
	}
	if !span.From.IsZero() || span.LocalFrom != "" {
		start = maps.Clone(end)
		err = subtractLater(start, EntryFilter{From: span.From, LocalFrom: span.LocalFrom})
	}
	hasEnd := !span.To.IsZero() || span.LocalTo != ""
	if hasEnd && err == nil {
		err = subtractLater(end, EntryFilter{From: span.To, LocalFrom: span.LocalTo})
	}
	return start, end, err
}

// without takes sums of entries, by category, out of a wallet's total.
func (s Stand) without(sums map[string]int64) Stand {
	left := s.Available - s.Owed
	for category, amount := range sums {
		left -= Entry{Category: category, Amount: amount}.Change()
	}
	return Stand{Available: max(left, 0), Held: s.Held, Owed: max(-left, 0)}
}
