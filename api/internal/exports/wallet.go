package exports

import (
	"cmp"
	"context"
	"slices"
	"time"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/eventstore"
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

// ownersOf returns export.Options.Owner. It sets failed to its first error.
func (s *Handlers) ownersOf(ctx context.Context, failed *error) func(merchant string) string {
	owners := map[string]string{}
	return func(merchant string) string {
		if _, known := owners[merchant]; !known && merchant != "" {
			err := s.Ledger.View(ctx, merchant, func(m *domain.Merchant) { owners[merchant] = m.Owner.ID })
			*failed = cmp.Or(*failed, err)
		}
		return owners[merchant]
	}
}
