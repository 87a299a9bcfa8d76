package report

import (
	"cmp"
	"context"
	"maps"
	"math"
	"slices"
	"sync"
	"time"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/orders"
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
// After an error it returns the groups as they were.
func (s Source) AddSales(ctx context.Context, f statistics.Filter, by string, groups []Group) ([]Group, error) {
	if s.Orders == nil {
		return groups, nil
	}
	ctx, cancel := salesContext(ctx)
	defer cancel()
	periods, err := s.salesPeriods(ctx, f)
	if err != nil {
		return groups, err
	}
	sales, known := map[slot]statistics.Tally{}, map[slot]bool{}
	for _, p := range periods {
		placed, err := s.placed(ctx, p)
		if err != nil {
			return groups, err
		}
		for k, t := range placed {
			if f.Currency != "" && k.currency != f.Currency {
				continue
			}
			doubtful := k.fetched || p.doubtful
			if _, seen := known[k.month()]; !seen || doubtful {
				known[k.month()] = !doubtful
			}
			if by == statistics.ByMonth {
				k.slot = k.month()
			}
			sale, err := p.isSale(k.state)
			if err != nil {
				return groups, err
			}
			if sale {
				sales[k.slot] = statistics.Tally{Count: sales[k.slot].Count + t.Count, Amount: sales[k.slot].Amount + t.Amount}
			}
		}
	}
	incomplete, err := s.incomplete(ctx, f)
	if err != nil {
		return groups, err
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

// salesContext limits adding up sales to a part of the time that is left, so that a report can
// still come without them, also beside the period before.
func salesContext(ctx context.Context) (context.Context, context.CancelFunc) {
	deadline, limited := ctx.Deadline()
	if !limited {
		return context.WithCancel(ctx)
	}
	return context.WithTimeout(ctx, time.Until(deadline)/2)
}

// orderKind is what the orders of a day are added up by.
type orderKind struct {
	slot
	state   string
	fetched bool
}

// placed adds up a merchant's orders by local day.
func (s Source) placed(ctx context.Context, p salesPeriod) (map[orderKind]*statistics.Tally, error) {
	sums := map[orderKind]*statistics.Tally{}
	var last orderKind // most orders are like the one before
	var t *statistics.Tally
	day, dayNumber := "", int64(-1)
	err := s.Orders.SalesByDay(ctx, []string{p.merchant}, p.from, p.to, func(o orders.Sale) {
		local := o.PlacedAt.In(p.from.Location())
		if _, offset := local.Zone(); (local.Unix()+int64(offset))/secondsPerDay != dayNumber {
			day, dayNumber = local.Format(time.DateOnly), (local.Unix()+int64(offset))/secondsPerDay
		}
		if k := (orderKind{slot{day, string(o.Total.Currency)}, o.State, o.Fetched}); k != last {
			if sums[k] == nil {
				sums[k] = &statistics.Tally{}
			}
			last, t = k, sums[k]
		}
		t.Count, t.Amount = t.Count+o.Orders, t.Amount+o.Total.Minor
	})
	return sums, err
}

// salesPeriod is a report's period for one merchant's orders, or for the shared ones.
type salesPeriod struct {
	merchant string
	from, to time.Time       // in its time zone
	doubtful bool            // the orders could be another merchant's
	states   map[string]bool // the answers of isSale
	// policy loads the merchant, which a platform's report can spare thousands without orders.
	policy func() (*domain.Policy, error)
}

func (p salesPeriod) isSale(state string) (bool, error) {
	if sale, known := p.states[state]; known {
		return sale, nil
	}
	policy, err := p.policy()
	if err != nil {
		return false, err
	}
	p.states[state] = policy.IsSale(state)
	return p.states[state], nil
}

func (s Source) salesPeriods(ctx context.Context, f statistics.Filter) (all []salesPeriod, err error) {
	f.From, f.To = max(f.From, firstDay), cmp.Or(f.To, lastDay)
	span, err := spanOf(f)
	if err != nil {
		return nil, err
	}
	zones, alone, err := s.zones(ctx, f.Merchant)
	if err != nil {
		return nil, err
	}
	for name, merchants := range zones {
		zone, err := time.LoadLocation(name)
		if err != nil {
			return nil, err
		}
		from, to := span.In(zone)
		for _, merchant := range merchants {
			p := salesPeriod{merchant: merchant, from: from.In(zone), to: to, states: map[string]bool{}}
			p.doubtful = merchant == "" && f.Merchant != "" && !alone
			reader := merchant
			if alone { // the shared orders are its own
				reader = merchants[len(merchants)-1]
			}
			p.policy = sync.OnceValues(func() (*domain.Policy, error) {
				if reader == "" {
					return &domain.Policy{}, nil
				}
				return s.Policy(ctx, reader)
			})
			all = append(all, p)
		}
	}
	return all, nil
}

// LocalTime returns a time in a merchant's zone. For all merchants it takes the easternmost of
// their zones, so that a period that ends today leaves out nobody's today.
func (s Source) LocalTime(ctx context.Context, merchant string, t time.Time) (time.Time, error) {
	zones, _, err := s.zones(ctx, merchant)
	if err != nil {
		return t, err
	}
	local, largest := t.UTC(), math.MinInt
	for name := range zones {
		zone, err := time.LoadLocation(name)
		if err != nil {
			return t, err
		}
		if _, offset := t.In(zone).Zone(); offset > largest {
			local, largest = t.In(zone), offset
		}
	}
	return local, nil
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
