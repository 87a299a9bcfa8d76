package report

import "slices"

// Largest returns rows as they are if there are at most limit. Otherwise it ranks and limits them
// as Groups does, so that they still add up.
func Largest(rows []Group, sort string, limit int) []Group {
	if len(rows) <= limit {
		return rows
	}
	ranks := make([]*rank, len(rows))
	for i := range rows {
		g := &rows[i]
		counts := Article{Payouts: g.BookedPaid.Count, Refused: g.Refused.Count}
		ranks[i] = &rank{name: g.Name, currency: g.Currency, net: g.BookedNet(), Article: counts}
	}
	groups := arrange(nil, slices.Clone(ranks), sort, limit)
	for i, r := range ranks {
		groups[r.row].Add(rows[i].Day)
	}
	sortRows(groups)
	return groups
}
