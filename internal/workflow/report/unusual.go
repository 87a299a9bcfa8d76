package report

import (
	"cmp"
	"context"
	"maps"
	"math"
	"slices"

	"github.com/amends-ledger/amends/orders"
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

// suspect is what the payouts say of an article.
type suspect struct {
	Unusual
	compensated int64   // of the period's orders
	positions   []int64 // of its payouts
}

// evidence is what the payouts say of a catalog.
type evidence struct {
	*catalog
	payouts     int64
	suspects    map[string]*suspect
	compensated int64 // of the period's orders
	blamed      int64 // the sum of the suspects' compensated orders
}

// shops compares each catalog with the shares of its payouts. sales are by the origin of a share.
func (s Source) shops(ctx context.Context, sold *catalogs, shares []fact, names []string, sales []orders.Sale) (all []Shop, err error) {
	for _, currency := range slices.Sorted(maps.Keys(sold.byCurrency)) {
		e := gather(sold, currency, shares, names, sales)
		shop := Shop{Currency: currency, Article: Article{Payouts: e.payouts, Orders: e.orders}}
		for _, one := range e.unusual(shop.Rate()) {
			if err := s.addReason(ctx, one); err != nil {
				return nil, err
			}
			shop.Unusual = append(shop.Unusual, one.Unusual)
		}
		all = append(all, shop)
	}
	return all, nil
}

func gather(sold *catalogs, currency string, shares []fact, names []string, sales []orders.Sale) *evidence {
	e := &evidence{catalog: sold.byCurrency[currency], suspects: map[string]*suspect{}}
	type line struct {
		merchant, order string
		suspect         *suspect
	}
	seen := make(map[line]bool, len(shares))
	for i := range shares {
		part, name := &shares[i], names[i]
		if name == "" || part.currency != currency {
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
		e.payouts += d.BookedPaid.Count
		if !part.isPayment() {
			continue
		}
		one.positions = append(one.positions, part.position)
		// Late payouts on an earlier season's orders say nothing about this period's few.
		if !sold.has(part.merchant, &sales[part.origin]) {
			continue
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

// unusual returns the costliest articles of those that are compensated too often for chance.
func (e *evidence) unusual(shopRate float64) (found []*suspect) {
	tested := 0
	for _, sold := range e.articles {
		if sold.orders >= minEvidence {
			tested++
		}
	}
	for name, one := range e.suspects {
		if one.compensated < minEvidence || one.Orders < one.compensated || one.Rate() <= shopRate {
			continue
		}
		// Large baskets may be compensated more often whatever they hold, which is no fault of their articles.
		bySize := float64(e.blamed) * float64(e.articles[name].size) / float64(e.size) / float64(one.Orders)
		usual := max(float64(e.compensated)/float64(e.orders), bySize)
		one.Excess = int64(math.Round(float64(one.Net) * (1 - shopRate/one.Rate())))
		chance := atLeast(one.compensated, one.Orders, usual)
		if one.Excess > 0 && chance*float64(tested) < falseAlarms { // every article is a chance to be wrong
			found = append(found, one)
		}
	}
	slices.SortFunc(found, func(a, b *suspect) int { return cmp.Or(cmp.Compare(b.Excess, a.Excess), cmp.Compare(a.Name, b.Name)) })
	return found[:min(len(found), maxUnusual)]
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
