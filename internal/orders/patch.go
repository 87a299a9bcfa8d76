package orders

import (
	"context"
	"fmt"
	"maps"
	"slices"
	"time"

	"github.com/amends-ledger/amends/domain"
)

// maxRefundRows limits the listed refunds of one order, which are stored in its row.
const maxRefundRows = 1_000

// Patch updates an order from a source that does not have all of its facts.
type Patch struct {
	Facts domain.OrderFacts
	// Keep names the facts that keep their stored value, by their JSON names in
	// domain.OrderFacts, or "currency". A patch that keeps "total" adds no order, but its Refunds wait for one.
	// With "other_numbers" or "tracking_numbers", the given numbers join the stored ones.
	Keep []string
	// OmitsRefund means that the source says nothing of refunds, whatever Facts.Refunded is. A stored refund then
	// stays. So it does if Facts.Refunded has no currency.
	OmitsRefund bool
	// TotalAfterRefunds means that the order's refunds are already deducted from Facts.Total.
	// A patch that does not state those refunds cannot change a stored total. A lower one blocks the order.
	TotalAfterRefunds bool
	// Refunds are single refunds in minor units, by a key that is the same in every file that
	// lists them. They join those of earlier patches, so that each counts once.
	Refunds map[string]int64
	// ClosedItems is the part of Facts.Refunded that is for closed items: see Purchase.CountOtherRefunds.
	ClosedItems int64
	// Item says what was bought, for people to recognize the order. It never enters the log.
	// Several articles are separated by "; ". "" keeps the stored one.
	Item string
	// OtherNumbers are those of the order's sub-orders and parts, and TrackingNumbers those of its
	// parcels: see Purchases. nil keeps the stored ones.
	OtherNumbers, TrackingNumbers *[]string
	// CustomerNamespace names the system in which no other person has the customer's account, such as
	// a marketplace. It is "" for a name that people can share.
	CustomerNamespace string
	// Digest identifies the update to its source, which need not send it again: see File.Digests.
	Digest string
	// Correction marks a change by hand. What it changes outlasts updates that repeat the earlier value.
	Correction bool
	// Unreadable names, like Keep, the facts that the source has but that could not be read. They keep
	// their stored value, and the order is in the state domain.OrderUnreadable until an update that is
	// not older states them. With "total", an order that is not stored is added with nothing but that state.
	Unreadable []string
}

// record is an order as it is stored. Its total is before refunds.
type record struct {
	domain.OrderFacts
	Refunds map[string]int64 `json:"refund_rows,omitempty"`
	Item    string           `json:"item,omitempty"`
	// Platform is what the platform stated, while facts from staff are in force; nil if nothing.
	Platform *record `json:"platform,omitempty"`

	Numbers   numbers   `json:"numbers,omitzero"`
	FirstSeen time.Time `json:"first_seen,omitzero"` // only if it has no date
	Digest    string    `json:"digest,omitempty"`
	// Uncorrected has the details as they were before the corrections that still stand; nil if none does.
	Uncorrected *correctable `json:"uncorrected,omitempty"`
	// Shipped is set while a state such as a refund request hides that the order was shipped.
	Shipped bool `json:"shipped,omitempty"`
	// Block is set while the state is domain.OrderUnreadable.
	Block *block `json:"block,omitempty"`

	CustomerNamespace string `json:"customer_namespace,omitempty"` // see Patch
	// Reported is when a request without a date last raised the refund or stopped the order, or staff confirmed that.
	Reported time.Time `json:"reported,omitzero"`
	Reports  *reports  `json:"reports,omitempty"`
	// OwnSale is set in an order from staff if a request has shown that it is not the shared order with its number.
	OwnSale bool `json:"own_sale,omitempty"`
	// Taken is set in a merchant's order that was shared until a request updated it, in release 0.11.0.
	Taken bool `json:"taken,omitempty"`
	// Ahead is set only in a report.
	Ahead *ahead `json:"ahead,omitempty"`
}

// Merged is the result of Merge.
type Merged struct {
	Updated
	Unknown       []string // orders that were skipped because neither the store nor the patch has a total
	OverRefunded  []string // stored orders whose refunds exceed their total
	RefundMissing []string // orders that are blocked, because their total after refunds shows a refund that is not stored
	Hidden        []string // shared orders whose number a merchant has for another order, which is not updated
	Protected     []string // orders that kept a stored refund, total or state, or a correction, which the update may not undo
	Raised        []string // paid orders whose total has risen
	First         []Found  // in a dry run, the first orders as they would be stored
}

// Merge applies patches as Update stores facts: all or none, and durably. A patch that cannot
// apply to the stored order is a *domain.Invalid.
func (f *File) Merge(ctx context.Context, merchant string, patches ...Patch) (Merged, error) {
	return f.MergeFrom(ctx, merchant, Origin{}, patches...)
}

func (p *Patch) keeps(fact string) bool { return slices.Contains(p.Keep, fact) }

// keepingOmitted returns p, or a copy that keeps the stored refund, state and dates where p has none. An order
// without them would pass the checks of its amount, state and age. stored may be nil.
func (p *Patch) keepingOmitted(stored *record) *Patch {
	if stored == nil {
		return p
	}
	var omitted []string
	omitsRefund := p.OmitsRefund || p.Facts.Refunded == domain.Money{}
	if omitsRefund && stored.Refunded.Minor > 0 {
		omitted = append(omitted, "refunded")
	}
	if !p.Correction { // a person may have removed a wrong date
		omitted = p.appendOmittedDetails(omitted, stored)
	}
	if omitted == nil {
		return p
	}
	own := *p
	own.Keep = slices.Concat(p.Keep, omitted)
	return &own
}

func (p *Patch) appendOmittedDetails(omitted []string, stored *record) []string {
	if p.Facts.State == "" && stored.State != "" {
		omitted = append(omitted, "state")
	}
	if p.Facts.PlacedAt.IsZero() && !stored.PlacedAt.IsZero() {
		omitted = append(omitted, "placed_at")
	}
	if p.Facts.CompletedAt.IsZero() && !stored.CompletedAt.IsZero() {
		omitted = append(omitted, "completed_at")
	}
	return omitted
}

// lacksRefunds reports whether the patch has a total after refunds, but not those refunds. The
// stored ones cannot stand in: the source may be older or newer than they are.
func (p *Patch) lacksRefunds() bool {
	return p.TotalAfterRefunds && !p.keeps("total") && p.keeps("refunded") && len(p.Refunds) == 0
}

// sameOrder compares by the total that the order would have, but by the patch's own customer
// and time: kept ones would always match.
func (p *Patch) sameOrder(stored *domain.OrderFacts) bool {
	facts := p.Facts
	if merged, err := p.over(&record{OrderFacts: *stored}); err == nil {
		facts.Total = merged.Total
	}
	// An order that was added by hand has only a day, and often that of its entry.
	sameSale := facts.Customer != "" && facts.Customer == stored.Customer && facts.Total == stored.Total
	if sameSale {
		return true
	}
	return facts.SameOrder(stored)
}

// over returns the stored order, which may be nil, with the patch applied.
func (p *Patch) over(stored *record) (*record, error) {
	if stored != nil && p.lacksRefunds() {
		kept := *p
		kept.Keep = append(slices.Clone(p.Keep), "total")
		p = &kept
	}
	next := &record{OrderFacts: p.Facts}
	if stored != nil {
		p.keepDetails(&next.OrderFacts, &stored.OrderFacts)
		if err := p.keepAmounts(next, stored); err != nil {
			return nil, err
		}
	}
	if len(p.Refunds) > 0 {
		all := maps.Clone(p.Refunds)
		maps.Copy(all, next.Refunds)
		if len(all) > maxRefundRows {
			return nil, &domain.Invalid{Field: "refunds", Why: fmt.Sprintf("order %s has more than %d refunds", next.ID, maxRefundRows)}
		}
		next.Refunds, next.Refunded = all, domain.Money{Minor: max(next.Refunded.Minor, sum(all)), Currency: next.Total.Currency}
	}
	next.listClosedItems(p.ClosedItems)
	if p.TotalAfterRefunds && !p.keeps("total") {
		next.Total.Minor += next.Refunded.Minor
	}
	if (p.TotalAfterRefunds || len(p.Refunds) > 0) && max(next.Total.Minor, next.Refunded.Minor) > domain.MaxMinor {
		return nil, &domain.Invalid{Field: "total", Why: "order " + next.ID + " exceeds the maximum amount"}
	}
	return next, nil
}

func (p *Patch) keepDetails(next, stored *domain.OrderFacts) {
	for _, fact := range p.Keep {
		switch fact {
		case "state":
			next.State = keptState(next.State, stored.State)
		case "customer":
			next.Customer = stored.Customer
		case "placed_at":
			next.PlacedAt = stored.PlacedAt
		case "completed_at":
			next.CompletedAt = stored.CompletedAt
		case "version":
			next.Version = stored.Version
		case "changed_at":
			next.ChangedAt = stored.ChangedAt
		}
	}
	// One customer's account must not receive another customer's payouts.
	if p.keeps("payee") && (next.Customer == stored.Customer || next.Customer == "" || stored.Customer == "") {
		next.Payee = stored.Payee
	}
}

// namespaceOf returns the namespace of the customer that the order has after the patch. It comes from
// whoever named that customer.
func (p *Patch) namespaceOf(customer string, stored *record) string {
	switch {
	case customer == "":
	case customer == p.Facts.Customer && !p.keeps("customer"):
		return p.CustomerNamespace
	case customer == stored.Customer:
		return stored.CustomerNamespace
	}
	return ""
}

// keptState is the stored state, unless a source that has no states reports a refund in progress
// on an order that can be paid.
func keptState(stated, stored string) string {
	if stated == domain.OrderRefundOpen && new(Origin).stage(stored) == payable {
		return stated
	}
	return stored
}

func (p *Patch) keepAmounts(next, stored *record) error {
	currency := next.Total.Currency
	if p.keeps("currency") {
		currency = stored.Total.Currency
	}
	if p.keeps("total") {
		next.Total = stored.Total
	}
	if p.keeps("refunded") {
		next.Refunded = stored.Refunded
	}
	if next.Refunded.Minor >= sum(stored.Refunds) { // a lower amount corrects them
		next.Refunds = stored.Refunds
	}
	if len(p.Refunds) > 0 && p.Facts.Total.Currency != stored.Total.Currency && !sameScale(p.Facts.Total.Currency, stored.Total.Currency) {
		return otherCurrency(stored)
	}
	for _, m := range [...]*domain.Money{&next.Total, &next.Refunded} {
		if m.Currency == currency || m.Currency == "" {
			continue
		}
		if m.Minor != 0 && !sameScale(m.Currency, currency) || p.keeps("total") && currency != stored.Total.Currency {
			return otherCurrency(stored)
		}
		m.Currency = currency
	}
	return nil
}

func otherCurrency(stored *record) error {
	return &domain.Invalid{Field: "currency", Why: fmt.Sprintf("order %s is stored in %s; give its currency, total and refunded amount", stored.ID, stored.Total.Currency)}
}

func sameScale(a, b domain.Currency) bool {
	x, _ := a.Scale()
	y, _ := b.Scale()
	return x == y
}

func sum(refunds map[string]int64) (minor int64) {
	for _, one := range refunds {
		minor = min(minor+one, domain.MaxMinor+1)
	}
	return minor
}
