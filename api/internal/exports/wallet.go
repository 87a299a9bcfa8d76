package exports

import (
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
	requests, err := statistics.Requests(ctx, s.Views, slices.Compact(numbers))
	if err != nil {
		return nil, err
	}
	return requests, s.nameOwners(ctx, entries, requests)
}

// nameOwners gives the requests of an unnamed owner to the merchant's current one, as the report does.
func (s *Handlers) nameOwners(ctx context.Context, entries []wallet.Entry, requests map[string]statistics.Request) error {
	owners := map[string]string{} // by merchant
	for _, e := range entries {
		r := requests[e.Payout]
		if r.RequestedBy != string(domain.RoleOwner) {
			continue
		}
		if owners[e.Merchant] == "" {
			err := s.Ledger.View(ctx, e.Merchant, func(m *domain.Merchant) {
				owners[e.Merchant] = domain.Actor{Role: domain.RoleOwner, ID: m.Owner.ID}.String()
			})
			if err != nil {
				return err
			}
		}
		r.RequestedBy = owners[e.Merchant]
		requests[e.Payout] = r
	}
	return nil
}
