package report

import (
	"cmp"
	"context"
	"maps"
	"slices"
	"time"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/orders"
	"github.com/amends-ledger/amends/projections"
	"github.com/amends-ledger/amends/projections/statistics"
)

const (
	monthLength   = len("2006-01")
	secondsPerDay = 24 * 60 * 60
)

// slot is a day or a month in one currency.
type slot struct{ name, currency string }

func (s slot) month() slot { return slot{s.name[:monthLength], s.currency} }

// AddSales sets the sales of groups by day or month, and adds the groups that have only sales.
// A month's sales are known if it has stored orders, none of which was fetched or could be another
// merchant's, and if every merchant that paid in the period stores its orders.
func (s Source) AddSales(ctx context.Context, f statistics.Filter, by string, groups []Group) ([]Group, error) {
	if s.Orders == nil {
		return groups, nil
	}
	placed, alone, err := s.placed(ctx, f)
	if err != nil {
		return nil, err
	}
	sales, known := map[slot]statistics.Tally{}, map[slot]bool{}
	policies := map[string]*domain.Policy{"": {}}
	for k, t := range placed {
		if policies[k.merchant] == nil {
			if policies[k.merchant], err = s.Policy(ctx, k.merchant); err != nil {
				return nil, err
			}
		}
		doubtful := k.fetched || k.merchant == "" && f.Merchant != "" && !alone
		if _, seen := known[k.month()]; !seen || doubtful {
			known[k.month()] = !doubtful
		}
		if by == statistics.ByMonth {
			k.slot = k.month()
		}
		if state, _ := policies[k.merchant].ReadOrderState(k.state); state != domain.OrderCancelled && state != domain.OrderBeforePayment {
			sales[k.slot] = statistics.Tally{Count: sales[k.slot].Count + t.Count, Amount: sales[k.slot].Amount + t.Amount}
		}
	}
	incomplete, err := s.incomplete(ctx, f)
	if err != nil {
		return nil, err
	}
	maps.DeleteFunc(known, func(month slot, _ bool) bool { return incomplete[month.currency] })
	for i := range groups {
		if at := (slot{groups[i].Name, groups[i].Currency}); known[at.month()] {
			groups[i].Sales = new(sales[at])
			delete(sales, at)
		}
	}
	for at, t := range sales {
		if known[at.month()] {
			groups = append(groups, Group{Name: at.name, Day: statistics.Day{Currency: at.currency}, Sales: &t})
		}
	}
	slices.SortFunc(groups, func(a, b Group) int { return cmp.Or(cmp.Compare(a.Name, b.Name), cmp.Compare(a.Currency, b.Currency)) })
	return groups, nil
}

// incomplete returns the currencies in which a merchant paid that stores no orders.
func (s Source) incomplete(ctx context.Context, f statistics.Filter) (map[string]bool, error) {
	if f.Merchant != "" {
		return nil, nil
	}
	payers, _, err := statistics.Sum(ctx, s.Views, f, statistics.ByMerchant)
	currencies := map[string]bool{}
	for _, p := range payers {
		if p.BookedPaid.Count == 0 || err != nil {
			continue
		}
		var latest []orders.Found
		if latest, err = s.Orders.Search(ctx, orders.Query{Merchant: p.Merchant, Limit: 1}); len(latest) == 0 || !latest[0].FetchedAt.IsZero() {
			currencies[p.Currency] = true
		}
	}
	return currencies, err
}

// orderKind is what the orders of a day are added up by.
type orderKind struct {
	slot
	merchant, state string
	fetched         bool
}

// placed adds up the period's orders by local day. alone reports whether the ledger has one merchant.
func (s Source) placed(ctx context.Context, f statistics.Filter) (sums map[orderKind]*statistics.Tally, alone bool, err error) {
	f.From, f.To = max(f.From, firstDay), cmp.Or(f.To, lastDay)
	span, err := spanOf(f)
	if err != nil {
		return nil, false, err
	}
	zones, alone, err := s.zones(ctx, f.Merchant)
	if err != nil {
		return nil, false, err
	}
	sums = map[orderKind]*statistics.Tally{}
	for name, merchants := range zones {
		zone, err := time.LoadLocation(name)
		if err != nil {
			return nil, false, err
		}
		from, to := span.In(zone)
		var last orderKind // most orders are like the one before
		var t *statistics.Tally
		day, dayNumber := "", int64(-1)
		err = s.Orders.Sales(ctx, merchants, from, to, func(o orders.Sale) {
			local := o.PlacedAt.In(zone)
			if _, offset := local.Zone(); (local.Unix()+int64(offset))/secondsPerDay != dayNumber {
				day, dayNumber = local.Format(time.DateOnly), (local.Unix()+int64(offset))/secondsPerDay
			}
			if k := (orderKind{slot{day, string(o.Total.Currency)}, o.Merchant, o.State, o.Fetched}); k != last {
				if sums[k] == nil {
					sums[k] = &statistics.Tally{}
				}
				last, t = k, sums[k]
			}
			t.Count, t.Amount = t.Count+1, t.Amount+o.Total.Minor
		})
		if err != nil {
			return nil, false, err
		}
	}
	maps.DeleteFunc(sums, func(k orderKind, _ *statistics.Tally) bool { return f.Currency != "" && k.currency != f.Currency })
	return sums, alone, nil
}

// zones lists one merchant, or all, by time zone. Shared orders count in the first one's.
func (s Source) zones(ctx context.Context, merchant string) (zones map[string][]string, alone bool, err error) {
	zones = map[string][]string{}
	var w projections.Where
	w.Is("merchant", merchant)
	err = s.Views.Read(ctx, statistics.Name, func(r *projections.Reader) error {
		type row struct{ merchant, zone string }
		fields := func(m *row) []any { return []any{&m.merchant, &m.zone} }
		for m, err := range projections.Select(r, fields, "SELECT merchant, zone FROM statistics_merchants"+w.String()+" ORDER BY merchant", w.Args...) {
			if err != nil {
				return err
			}
			if len(zones) == 0 {
				zones[m.zone] = []string{""}
			}
			zones[m.zone] = append(zones[m.zone], m.merchant)
		}
		n, err := r.Count("statistics_merchants")
		alone = n == 1
		return err
	})
	return zones, alone, err
}
