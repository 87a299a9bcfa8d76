package orders

import (
	"cmp"
	"maps"
	"slices"

	"github.com/amends-ledger/amends/domain"
)

// gift decides what a merchant has under a number once the shared order is its own. See File.GiveShared.
type gift struct {
	Origin
	merchant string
}

// outcome has no facts if the entries stay as they are.
func (g *gift) outcome(known []entry) outcome {
	out := outcome{at: indexOf(known, g.merchant), next: entry{merchant: g.merchant}, drop: []string{""}}
	shared := sharedOf(known)
	if out.at < 0 || shared == nil {
		out.next.facts = shared
		return out
	}
	switch own := known[out.at].facts; {
	case own == nil:
	case own.onlyReported():
		out.next.facts = g.withReport(shared, own)
	case isOneSale(own, shared):
		out.next.facts = g.join(own, shared)
	}
	return out
}

func isOneSale(own, shared *record) bool {
	if own.isPlaceholder() || shared.isPlaceholder() {
		return true
	}
	stated := cmp.Or(own.Platform, own)
	sameCustomer := stated.Customer != "" && stated.Customer == shared.Customer
	return !own.OwnSale && (sameCustomer || stated.SameOrder(&shared.OrderFacts))
}

// withReport stores what the merchant has seen so far: the shared order behind its own report.
func (g *gift) withReport(shared, report *record) *record {
	next := report.inFrontOf(shared)
	next.Digest = ""
	if !report.hasOtherSale() { // the parts of another sale must not lead to this customer
		next.Numbers = shared.Numbers.union(report.Numbers)
	}
	return next
}

// join returns the merchant's order, narrowed by the shared one.
func (g *gift) join(own, shared *record) *record {
	base, other := own.unreported().unblocked(), shared.unreported().unblocked()
	if base == nil { // only a block so far
		base, other = other, nil
	}
	if base == nil {
		base = &record{OrderFacts: own.OrderFacts}
		base.State = ""
	}
	next := *base
	if other != nil {
		g.limitBy(&next, other)
		if next.Platform != nil { // or staff could take back what the platform has stated
			next.Platform = new(*next.Platform)
			g.limitBy(next.Platform, other)
		}
		next.addDetails(other)
	}
	next.Digest, next.Numbers = "", own.Numbers.union(shared.Numbers)
	next.setBlock(joinBlocks(own.Block, shared.Block))
	g.setReport(&next, g.combine(own.report(), shared.report()))
	return &next
}

// limitBy gives r the refund, the stop and the lower total of another copy, unless that is provably older.
func (g *gift) limitBy(r, other *record) {
	if other.OlderThan(&r.OrderFacts) {
		return
	}
	g.narrow(&r.OrderFacts, other)
	r.Shipped = r.Shipped || other.Shipped
	if other.Reported.After(r.Reported) {
		r.Reported = other.Reported
	}
	if r.Total.Currency != other.Total.Currency {
		return
	}
	r.Total.Minor = min(r.Total.Minor, other.Total.Minor)
	if len(other.Refunds) > 0 {
		all := maps.Clone(other.Refunds)
		maps.Copy(all, r.Refunds)
		r.Refunds, r.Refunded = all, domain.Money{Minor: max(r.Refunded.Minor, sum(all)), Currency: r.Total.Currency}
	}
}

// addDetails fills in what only another copy says. What staff have left out stays so.
func (r *record) addDetails(other *record) {
	r.Item = cmp.Or(r.Item, other.Item)
	if r.undated() {
		r.PlacedAt, r.CompletedAt = other.PlacedAt, other.CompletedAt
	}
	if r.fromStaff() {
		return
	}
	if r.Customer == "" {
		r.Customer, r.CustomerNamespace = other.Customer, other.CustomerNamespace
	}
	if r.Customer == other.Customer {
		r.Payee = cmp.Or(r.Payee, other.Payee)
	}
}

// joinBlocks returns a new block that lasts as long as either. Each may be nil.
func joinBlocks(a, b *block) *block {
	if a == nil && b == nil {
		return nil
	}
	placeholder := a != nil && b != nil && a.Placeholder && b.Placeholder
	a, b = cmp.Or(a, b), cmp.Or(b, a)
	both := *b
	both.Facts, both.ByStaff, both.Placeholder = sortedUnion(a.Facts, b.Facts), a.ByStaff && b.ByStaff, placeholder
	return &both
}

func (n numbers) union(other numbers) numbers {
	all := numbers{Other: sortedUnion(n.Other, other.Other), Tracking: sortedUnion(n.Tracking, other.Tracking)}
	all.Staff = slices.DeleteFunc(sortedUnion(n.Staff, other.Staff), func(no string) bool { return slices.Contains(all.Other, no) })
	return all
}

func sortedUnion(a, b []string) []string {
	return slices.Compact(slices.Sorted(slices.Values(slices.Concat(a, b))))
}
