package orders

import (
	"cmp"
	"slices"
	"time"

	"github.com/amends-ledger/amends/domain"
)

// maxClockSkew is how far a source's clock may be ahead before its times count as future ones.
const maxClockSkew = time.Minute

// revision returns the version and change time of facts, without those in the future: they prove
// nothing, and would make every honest update look older.
func (o *Origin) revision(f *domain.OrderFacts) (r domain.OrderFacts, future bool) {
	r.Version, r.ChangedAt = f.Version, f.ChangedAt
	limit := o.Now.Add(maxClockSkew)
	if r.ChangedAt.After(limit) {
		r.ChangedAt, future = time.Time{}, true
	}
	if len(r.Version) >= len(time.DateTime) {
		if at, err := time.Parse(time.RFC3339, r.Version); err == nil && at.After(limit) {
			r.Version, future = "", true
		}
	}
	return r, future
}

func dated(f *domain.OrderFacts) bool { return f.Version != "" || !f.ChangedAt.IsZero() }

func (o *Origin) older(update, known *domain.OrderFacts) bool {
	u, _ := o.revision(update)
	k, _ := o.revision(known)
	return u.OlderThan(&k)
}

// newer reports whether an update that is not older is provably later, and so cannot be a repeat.
func (o *Origin) newer(update, known *domain.OrderFacts) bool {
	u, future := o.revision(update)
	k, _ := o.revision(known)
	switch {
	case future:
		return false
	case !dated(&k):
		return dated(&u)
	case k.ChangedAt.IsZero() && !u.ChangedAt.IsZero():
		return u.Version != k.Version
	}
	return k.OlderThan(&u)
}

// protect keeps the known refund and stopped state in next, unless the update that led to it is
// newer. It reports whether it changed next.
func (o *Origin) protect(next, known *record, update *domain.OrderFacts) (kept bool) {
	o.followShipment(next, known)
	predatesReport := !update.ChangedAt.IsZero() && update.ChangedAt.Add(maxClockSkew).Before(known.Reported)
	if o.Staff != "" && known.OlderThan(&domain.OrderFacts{Version: update.Version}) { // see onlyConfirms
		predatesReport = false
	}
	if o.newer(update, &known.OrderFacts) && !predatesReport {
		return false
	}
	if kept = next.Refunded.Minor < known.Refunded.Minor; kept {
		next.Refunded, next.Refunds = known.Refunded, known.Refunds
		if next.Total.Currency != known.Total.Currency {
			next.Total = known.Total
		}
	}
	if next.State == known.State {
		return kept
	}
	// Exports without dates must be able to report that a lock or a refund request has ended.
	was, is := o.stage(known.State), o.stage(next.State)
	// Nor does it take a date to add that an order which is merely "closed" had been shipped.
	clarified := domain.ShippedOrderState(known.State) == next.State && (dated(update) || !dated(&known.OrderFacts))
	if is < was && !clarified && (was >= refunded || was == paused && dated(update)) {
		next.State, kept = known.State, true
		next.Shipped = known.Shipped
	}
	return kept
}

// reported returns record.Reported after an update.
func (o *Origin) reported(next, known *record, update *domain.OrderFacts) time.Time {
	if !o.InRequest || dated(update) {
		return known.Reported
	}
	if next.Refunded.Minor > known.Refunded.Minor || o.stage(next.State) > max(unclear, o.stage(known.State)) {
		return o.Now.UTC()
	}
	return known.Reported
}

// followShipment reads "closed" as refunded if the order was shipped or refunded before.
func (o *Origin) followShipment(next, known *record) {
	was := o.read(known.State)
	shipped := known.Shipped || was == domain.OrderShipped || was == domain.OrderCompleted
	closed := next.State != known.State && o.read(next.State) == domain.OrderCancelled
	if closed && (shipped || o.stage(known.State) == refunded) {
		next.State = domain.ShippedOrderState(next.State)
	}
	switch o.read(next.State) {
	case domain.OrderBeforePayment, domain.OrderPaid, domain.OrderShipped, domain.OrderCompleted, domain.OrderCancelled, domain.OrderRefunded:
		next.Shipped = false // the state speaks for itself
	default:
		next.Shipped = shipped
	}
}

func (o *Origin) read(said string) string {
	if o.Policy == nil {
		return domain.OrderState(said)
	}
	state, _ := o.Policy.ReadOrderState(said)
	return state
}

// stage ranks the states of an order by how firmly they stop payouts.
type stage int

const (
	payable stage = iota
	unclear       // not paid yet, or a word that the policy does not know
	paused
	refunded // return postage can still be paid
	ended
)

func (o *Origin) stage(said string) stage {
	switch o.read(said) {
	case "", domain.OrderPaid, domain.OrderShipped, domain.OrderCompleted, domain.OrderRefundOpen:
		return payable
	case domain.OrderLocked, domain.OrderCancelling:
		return paused
	case domain.OrderCancelled, domain.OrderUnreadable, domain.OrderOutdated:
		return ended
	case domain.OrderRefunded:
		if cmp.Or(o.Policy, &domain.Policy{}).IsSale(said) {
			return refunded
		}
		return ended
	}
	return unclear
}

// denies reports whether the policy allows no payouts in an ended state.
func (o *Origin) denies(said string) bool {
	if o.Policy == nil {
		return true
	}
	state := o.read(said)
	return slices.ContainsFunc(o.Policy.OrderStatesDenied, func(word string) bool { return domain.OrderState(word) == state })
}

// subordinate limits facts from staff by the platform's: staff may add details and narrow what can
// be paid, but never widen it. It reports whether that overruled an amount or a stopping state.
func (o *Origin) subordinate(next, platform *record) (kept bool) {
	foreign := next.Total.Currency != platform.Total.Currency
	if foreign || next.Total.Minor > platform.Total.Minor {
		next.Total, kept = platform.Total, true
	}
	if foreign || next.Refunded.Minor < platform.Refunded.Minor {
		next.Refunded, next.Refunds, kept = platform.Refunded, platform.Refunds, true
	}
	// A policy may deny any state, so staff can leave one that is not payable only for a firmer stop.
	was, is := o.stage(platform.State), o.stage(next.State)
	stops := was == payable && is >= paused
	ends := was < ended && is == ended && o.denies(next.State)
	if platform.State != "" && !stops && !ends {
		next.State = platform.State
		kept = kept || was != payable && is != was
	}
	if !platform.PlacedAt.IsZero() || !platform.CompletedAt.IsZero() { // they open the order's window
		next.PlacedAt, next.CompletedAt = platform.PlacedAt, platform.CompletedAt
	}
	// Removing an account would turn its replacement into a mere addition.
	next.Customer = cmp.Or(next.Customer, platform.Customer)
	if next.Customer == platform.Customer || platform.Customer == "" {
		next.Payee = cmp.Or(next.Payee, platform.Payee)
	}
	return kept
}

// markParties notes in r.Supplied whether the customer and the account differ from the platform's.
func (r *record) markParties() {
	var platform domain.OrderFacts
	if r.Platform != nil {
		platform = r.Platform.OrderFacts
	}
	s := &r.Supplied
	s.Customer, s.Account = difference(platform.Customer, r.Customer), difference(platform.Payee, r.Payee)
	// Without a payee, the platform's account is its customer.
	if platform.Payee == "" && (r.Payee == "" || s.Customer == domain.PayeeReplaced) {
		s.Account = s.Customer
	}
}

func difference(was, is string) domain.PayeeOrigin {
	switch was {
	case is:
		return ""
	case "":
		return domain.PayeeAdded
	}
	return domain.PayeeReplaced
}
