package exports

import (
	"cmp"
	"context"
	"slices"
	"time"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/eventstore"
	"github.com/amends-ledger/amends/internal/report/export"
	"github.com/amends-ledger/amends/projections/statistics"
	"github.com/amends-ledger/amends/projections/wallet"
)

// lookupTimeout ends the wait for the statistics view, and for a second connection, which a repair of
// the database withholds until the export has released its first.
const lookupTimeout = time.Minute

// requestsOf returns the reasons and requesters that the report counts some entries under. The
// entries are in the order of the log.
func (s *Handlers) requestsOf(ctx context.Context, entries []wallet.Entry) (map[string]statistics.Request, error) {
	entries = slices.DeleteFunc(slices.Clone(entries), func(e wallet.Entry) bool { return e.Payout == "" })
	if len(entries) == 0 {
		return nil, nil
	}
	ctx, cancel := context.WithTimeout(ctx, lookupTimeout)
	defer cancel()
	last := eventstore.Position(entries[len(entries)-1].Position)
	if err := s.Runner.WaitFor(ctx, last, statistics.Name); err != nil { // it may be behind the wallet's view
		return nil, err
	}
	numbers := make([]string, len(entries))
	for i, e := range entries {
		numbers[i] = e.Payout
	}
	slices.Sort(numbers)
	return statistics.Requests(ctx, s.Views, slices.Compact(numbers))
}

// nameOwners sets the options that name a merchant's owners. They set failed to their first error.
func (s *Handlers) nameOwners(ctx context.Context, o *export.Options, failed *error) {
	known := map[string][]string{} // oldest first, and never empty
	owners := func(merchant string) []string {
		if known[merchant] == nil {
			known[merchant] = []string{""}
			if merchant != "" {
				err := s.Ledger.View(ctx, merchant, func(m *domain.Merchant) { known[merchant] = append(slices.Clone(m.FormerOwners), m.Owner.ID) })
				*failed = cmp.Or(*failed, err)
			}
		}
		return known[merchant]
	}
	o.Owner = func(merchant string) string { return owners(merchant)[0] }
	o.LaterOwners = func(merchant string) []string { return owners(merchant)[1:] }
}
