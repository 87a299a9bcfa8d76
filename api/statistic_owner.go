package api

import (
	"cmp"
	"context"
	"slices"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/projections/statistics"
)

// mergeOwner counts the requests of "owner" under "owner/ID" in sums by requester. Both are
// the same person: a command from the data directory may name the owner by role alone.
func (s *Server) mergeOwner(ctx context.Context, f statistics.Filter, rows []statistics.Day) ([]statistics.Day, error) {
	f.RequestedBy = string(domain.RoleOwner)
	isUnnamed := func(d statistics.Day) bool { return d.RequestedBy == f.RequestedBy }
	if !slices.ContainsFunc(rows, isUnnamed) {
		return rows, nil
	}
	unnamed, _, err := statistics.Sum(ctx, s.o.Views, f, statistics.ByMerchant)
	if err != nil {
		return nil, err
	}
	rows = slices.DeleteFunc(rows, isUnnamed)
	for _, d := range unnamed {
		owner := domain.Actor{Role: domain.RoleOwner}
		if d.Merchant != "" {
			if err := s.o.Ledger.View(ctx, d.Merchant, func(m *domain.Merchant) { owner.ID = m.Owner.ID }); err != nil {
				return nil, err
			}
		}
		d.Merchant, d.RequestedBy = "", owner.String()
		i, found := slices.BinarySearchFunc(rows, d, func(a, b statistics.Day) int {
			return cmp.Or(cmp.Compare(a.RequestedBy, b.RequestedBy), cmp.Compare(a.Currency, b.Currency))
		})
		if found {
			rows[i].Add(d)
		} else {
			rows = slices.Insert(rows, i, d)
		}
	}
	return rows, nil
}
