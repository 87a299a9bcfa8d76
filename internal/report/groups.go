package report

import (
	"cmp"
	"context"
	"math"
	"slices"

	"github.com/amends-ledger/amends/eventstore"
	"github.com/amends-ledger/amends/internal/account/person"
	"github.com/amends-ledger/amends/projections/statistics"
)

// The groupings that the statistics view does not have.
const (
	ByItem     = "item"
	ByCustomer = "customer"
	ByRule     = "rule"
)

// The figures that groups can be ranked by.
const (
	SortNet     = "net"
	SortPayouts = "payouts"
	SortRefused = "refused"
	SortOrders  = "orders" // only by item
	SortRate    = "rate"   // likewise
)

// Group is a row of a report.
type Group struct {
	Name   string // "" for what has no item, customer or refusing rule
	Others int    // if not 0, the row adds up so many smaller groups, and has no name
	statistics.Day
	Sales   *statistics.Tally // nil if they are not known
	Article *Article          // only by item
	// Compensations are the payments that have not come back, one for each promise. Only by item and by customer.
	Compensations int64
}

// add counts a fact, or a share of one.
func (g *Group) add(f *fact) {
	f.addTo(&g.Day)
	if f.isCompensation() && !f.further {
		g.Compensations++
	}
}

// rank is what a group is sorted by. Only the groups that are returned get a whole row, which is
// five times as large.
type rank struct {
	name, currency string
	first          int64 // the figure that was asked for
	net            int64
	Article        // for any grouping
	row            int
}

// Groups adds up a period by currency and by customer or rule: the highest figure named by
// sort first, then the most net paid, then the most refused. The named groups after the first limit
// share one row for each currency.
func (s Source) Groups(ctx context.Context, f statistics.Filter, by, sort string, limit int) ([]Group, eventstore.Position, error) {
	facts, asOf, err := s.facts(ctx, f, by)
	if err != nil {
		return nil, 0, err
	}
	names := make([]string, len(facts))
	for i, f := range facts {
		names[i] = f.detail
		if by == ByCustomer {
			names[i] = f.customer
		}
	}
	var groups []Group
	expected := len(facts) // most customers have one payout
	if by == ByRule {
		expected = 0
		if groups, err = s.accepted(ctx, f); err != nil {
			return nil, 0, err
		}
	}
	ranks, rankOf := rankGroups(facts, names, expected)
	groups = arrange(groups, ranks, sort, limit)
	for i := range facts {
		groups[rankOf[i].row].add(&facts[i])
	}
	if by == ByCustomer {
		for i := range groups {
			groups[i].Name = person.Label(groups[i].Name)
		}
	}
	sortRows(groups)
	return groups, asOf, nil
}

// arrange adds the rows of some groups, without their figures, and tells each group its row.
func arrange(groups []Group, ranks []*rank, sort string, limit int) []Group {
	for _, r := range ranks {
		r.first = r.figure(sort)
	}
	sortFirst(ranks, limit)
	others := map[string]int{} // row by currency
	for _, r := range ranks {
		g := Group{Name: r.name, Day: statistics.Day{Currency: r.currency}}
		if r.name != "" {
			limit--
		}
		if r.row = len(groups); r.name != "" && limit < 0 {
			if row, ok := others[r.currency]; ok {
				r.row = row
				groups[row].Others++
				continue
			}
			g.Name, g.Others, others[r.currency] = "", 1, r.row
		}
		groups = append(groups, g)
	}
	return groups
}

// sortRows separates the currencies, and ends each with its others.
func sortRows(groups []Group) {
	slices.SortStableFunc(groups, func(a, b Group) int {
		return cmp.Or(cmp.Compare(a.Currency, b.Currency), cmp.Compare(a.Others, b.Others))
	})
}

func (r *rank) figure(sort string) int64 {
	switch sort {
	case SortPayouts:
		return r.Payouts
	case SortRefused:
		return r.Refused
	case SortOrders:
		return r.Orders
	case SortRate:
		rate := int64(r.Rate() * 1e6)
		if min(r.Payouts, r.Orders) < minEvidence { // or one payout on one order would always lead
			return math.MinInt64 + rate
		}
		return rate
	}
	return r.net
}

// rankGroups returns the groups, and the group of each fact.
func rankGroups(facts []fact, names []string, expected int) (ranks, rankOf []*rank) {
	known, rankOf := map[string]map[string]*rank{}, make([]*rank, len(facts))
	ranks = make([]*rank, 0, expected)
	var byName map[string]*rank
	for i := range facts {
		f := &facts[i]
		if i == 0 || f.currency != facts[i-1].currency {
			if known[f.currency] == nil {
				known[f.currency], expected = make(map[string]*rank, expected), 0
			}
			byName = known[f.currency]
		}
		r := byName[names[i]]
		if r == nil {
			r = &rank{name: names[i], currency: f.currency}
			byName[r.name], ranks = r, append(ranks, r)
		}
		var d statistics.Day
		f.addTo(&d)
		r.net += d.BookedNet()
		r.count(f)
		rankOf[i] = r
	}
	return ranks, rankOf
}

// sortFirst moves at least the n first named groups to the front, in order.
func sortFirst(ranks []*rank, n int) {
	firsts := make([]int64, 0, len(ranks))
	for _, r := range ranks {
		if r.name != "" {
			firsts = append(firsts, r.first)
		}
	}
	slices.Sort(firsts)
	front := 0
	for i, r := range ranks {
		if len(firsts) <= n || r.first >= firsts[len(firsts)-n-1] {
			ranks[front], ranks[i] = r, ranks[front]
			front++
		}
	}
	slices.SortFunc(ranks[:front], func(a, b *rank) int {
		if a.first != b.first {
			return cmp.Compare(b.first, a.first)
		}
		return cmp.Or(cmp.Compare(b.net, a.net), cmp.Compare(b.Refused, a.Refused), cmp.Compare(a.name, b.name), cmp.Compare(a.currency, b.currency))
	})
}

// accepted adds up what no rule refused, in a row for each currency.
func (s Source) accepted(ctx context.Context, f statistics.Filter) (groups []Group, err error) {
	months, _, err := statistics.Sum(ctx, s.Views, f, statistics.ByMonth)
	for _, d := range months {
		i := slices.IndexFunc(groups, func(g Group) bool { return g.Currency == d.Currency })
		if i < 0 {
			i, groups = len(groups), append(groups, Group{Day: statistics.Day{Currency: d.Currency}})
		}
		d.Refused = statistics.Tally{}
		groups[i].Add(d)
	}
	return groups, err
}

// Select returns the records behind a figure: those with money booked in the period, or else those
// requested in it. An item filter, if not nil, narrows them to their articles' shares.
func (s Source) Select(ctx context.Context, f statistics.Filter, booked bool, item *ItemFilter) (*Selected, error) {
	by := ""
	if item != nil {
		by = ByItem
	}
	facts, _, err := s.facts(ctx, f, by)
	facts = slices.DeleteFunc(facts, func(f fact) bool { return booked && f.category == "" || !booked && f.status == "" })
	if err == nil && item != nil {
		facts, err = s.selectShares(ctx, facts, item)
	}
	if err != nil {
		return nil, err
	}
	return &Selected{facts: facts}, nil
}
