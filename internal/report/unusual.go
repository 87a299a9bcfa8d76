package report

import (
	"cmp"
	"context"
	"maps"
	"math"
	"slices"
	"time"

	"github.com/amends-ledger/amends/internal/orders"
	"github.com/amends-ledger/amends/projections/records"
	"github.com/amends-ledger/amends/projections/statistics"
)

const (
	// minEvidence is the fewest compensated orders that say anything about an article.
	minEvidence = 3
	// falseAlarms limits the share of reports that name an article although all are alike.
	falseAlarms = 0.05
	// maxUnusual is as many articles as an owner can look into.
	maxUnusual = 5
)

// Shop is the rate of all articles together, and those that stand out from it.
type Shop struct {
	Currency string
	Article            // of the orders that have articles
	Unusual  []Unusual // the highest excess first
}

// Unusual is an article that is compensated more often than chance explains.
type Unusual struct {
	Name string
	Article
	Net, Excess   int64 // Excess is the part of Net that the shop's rate does not account for
	Reason        string
	ReasonPayouts int64
}

// payouts are the shares of a period's facts.
type payouts struct {
	shares []fact
	names  []string      // by share
	sales  []orders.Sale // by the origin of a share
}

// suspect is what the payouts say of an article.
type suspect struct {
	Unusual
	compensated int64     // orders
	oldest      time.Time // of those that have a date
	positions   []int64   // of its payouts
}

// evidence is what the payouts say of a catalog.
type evidence struct {
	*catalog
	payouts     int64
	suspects    map[string]*suspect
	compensated int64 // orders
	blamed      int64 // the sum of the suspects' compensated orders
	tested      int   // articles with enough orders
}

// shops compares each catalog with the shares of its payouts.
func (s Source) shops(ctx context.Context, f statistics.Filter, sold *catalogs, p payouts) (all []Shop, err error) {
	soldSince := func(t time.Time) (*catalogs, error) {
		longer := f
		longer.From = min(f.From, t.UTC().AddDate(0, 0, -1).Format(time.DateOnly)) // in any time zone
		return s.catalogs(ctx, longer)
	}
	for _, currency := range slices.Sorted(maps.Keys(sold.byCurrency)) {
		shop, found, err := p.unusual(sold, currency, soldSince)
		if err != nil {
			return nil, err
		}
		for _, one := range found {
			if err := s.addReason(ctx, one); err != nil {
				return nil, err
			}
			shop.Unusual = append(shop.Unusual, one.Unusual)
		}
		all = append(all, shop)
	}
	return all, nil
}

// unusual returns the shop's rate, and the costliest articles of those that are compensated too often
// for chance. Like the rates, it counts all of the period's payouts, since complaints come late.
func (p payouts) unusual(sold *catalogs, currency string, soldSince func(time.Time) (*catalogs, error)) (Shop, []*suspect, error) {
	e := p.gather(sold, currency, true)
	shop := Shop{Currency: currency, Article: Article{Payouts: e.payouts, Orders: e.orders}}
	var found []*suspect
	for name, one := range e.suspects {
		one.Excess = one.Net
		if one.Orders > 0 && one.Payouts > 0 {
			one.Excess = int64(math.Round(float64(one.Net) * (1 - shop.Rate()/one.Rate())))
		}
		if one.Net > 0 && one.Excess > 0 && e.standsOut(name) {
			found = append(found, one)
		}
	}
	found, err := p.confirm(found, sold, currency, soldSince)
	slices.SortFunc(found, func(a, b *suspect) int { return cmp.Or(cmp.Compare(b.Excess, a.Excess), cmp.Compare(a.Name, b.Name)) })
	return shop, found[:min(len(found), maxUnusual)], err
}

// confirm drops the articles whose rate is high only because their sales have fallen. One that does
// not stand out by the period's own orders must do so among all since its oldest compensated one.
func (p payouts) confirm(found []*suspect, sold *catalogs, currency string, soldSince func(time.Time) (*catalogs, error)) ([]*suspect, error) {
	if len(found) == 0 {
		return nil, nil
	}
	own := p.gather(sold, currency, false)
	var confirmed, late []*suspect
	for _, one := range found {
		if own.standsOut(one.Name) {
			confirmed = append(confirmed, one)
		} else if !one.oldest.IsZero() {
			late = append(late, one)
		}
	}
	if len(late) == 0 {
		return confirmed, nil
	}
	first := slices.MinFunc(late, func(a, b *suspect) int { return a.oldest.Compare(b.oldest) })
	longer, err := soldSince(first.oldest)
	if err != nil {
		return nil, err
	}
	cleared := func(one *suspect) bool { return one.Orders == 0 } // without the earlier orders, only a rate counts
	if longer.byCurrency[currency] != nil {
		since := p.gather(longer, currency, false)
		cleared = func(one *suspect) bool { return !since.standsOut(one.Name) }
	}
	return append(confirmed, slices.DeleteFunc(late, cleared)...), nil
}

// gather counts the payouts on the orders of a catalog, or on any order.
func (p payouts) gather(sold *catalogs, currency string, anyOrder bool) *evidence {
	e := &evidence{catalog: sold.byCurrency[currency], suspects: map[string]*suspect{}}
	for _, b := range e.articles {
		if b.orders >= minEvidence {
			e.tested++
		}
	}
	type line struct {
		merchant, order string
		suspect         *suspect
	}
	seen := make(map[line]bool, len(p.shares))
	for i := range p.shares {
		part, name := &p.shares[i], p.names[i]
		sale := &p.sales[part.origin]
		counts := anyOrder || sold.covers(part.merchant, sale)
		if name == "" || part.currency != currency || !counts {
			continue
		}
		one := e.suspects[name]
		if one == nil {
			one = &suspect{Unusual: Unusual{Name: name, Article: Article{Orders: sold.orders(currency, name)}}}
			e.suspects[name] = one
		}
		var d statistics.Day
		part.addTo(&d)
		one.Net += d.BookedNet()
		one.count(part)
		if !part.isCompensation() {
			continue
		}
		one.addPayout(part.position, sale.PlacedAt)
		if !part.further {
			e.payouts++
		}
		if key := (line{part.merchant, part.order, one}); !seen[key] {
			seen[key] = true
			one.compensated++
			e.blamed++
		}
		if key := (line{part.merchant, part.order, nil}); !seen[key] {
			seen[key] = true
			e.compensated++
		}
	}
	return e
}

func (s *suspect) addPayout(position int64, placed time.Time) {
	s.positions = append(s.positions, position)
	older := s.oldest.IsZero() || placed.Before(s.oldest)
	if older && placed.Unix() > 0 {
		s.oldest = placed
	}
}

// standsOut reports whether more of an article's orders were compensated than chance explains.
func (e *evidence) standsOut(name string) bool {
	one := e.suspects[name]
	if one == nil || one.compensated < minEvidence {
		return false
	}
	usual := float64(e.compensated) / float64(e.orders)
	if sold := e.articles[name]; sold != nil {
		// Large baskets may be compensated more often whatever they hold, which is no fault of their articles.
		usual = max(usual, float64(e.blamed)*float64(sold.size)/float64(e.size)/float64(sold.orders))
	}
	chance := atLeast(one.compensated, max(one.Orders, one.compensated), usual)
	return chance*float64(max(e.tested, 1)) < falseAlarms // every article is a chance to be wrong
}

// atLeast is the probability of k or more successes in n trials. It is 1 unless k is above the mean.
func atLeast(k, n int64, p float64) float64 {
	if p <= 0 || float64(k) <= float64(n)*p {
		return 1
	}
	logFactorial := func(n int64) float64 {
		log, _ := math.Lgamma(float64(n + 1))
		return log
	}
	term := math.Exp(logFactorial(n) - logFactorial(k) - logFactorial(n-k) + float64(k)*math.Log(p) + float64(n-k)*math.Log1p(-p))
	sum := 0.0
	for ; k <= n && sum+term > sum; k++ {
		sum += term
		term *= float64(n-k) / float64(k+1) * p / (1 - p)
	}
	return sum
}

// addReason finds the reason that most of an article's payouts have.
func (s Source) addReason(ctx context.Context, one *suspect) error {
	counts := map[string]int64{}
	_, err := records.Each(ctx, s.Views, records.Filter{Only: &records.Selection{Positions: one.positions}}, func(r records.Record) error {
		counts[r.Reason]++
		return nil
	})
	for _, reason := range slices.Sorted(maps.Keys(counts)) {
		if counts[reason] > one.ReasonPayouts {
			one.Reason, one.ReasonPayouts = reason, counts[reason]
		}
	}
	return err
}
