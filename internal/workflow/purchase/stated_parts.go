package purchase

import (
	"cmp"
	"context"
	"slices"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/workflow"
	"github.com/amends-ledger/amends/internal/workflow/ordercopy"
	"github.com/amends-ledger/amends/orders"
)

// statedPart describes a statement under another of a purchase's numbers.
type statedPart struct {
	isPart     bool // unlike a parcel
	stored     bool // an order or a report is stored under its number
	ownAmounts bool // they are not the whole's, as those of a parcel or with the purchase's total are
	// purchase is as stored, without the limits of its other spellings.
	purchase orders.Purchase
}

// mustKeep reports whether a copy's refund must be stored although its purchase shows as much. That may be from
// another spelling, or from a part, and can then end with theirs.
func (p statedPart) mustKeep(refund domain.Money) bool {
	reported := slices.Contains(p.purchase.Reported, p.purchase.ID)
	if reported {
		return refund.Minor > 0
	}
	return refund.Minor > p.purchase.Refunded.Minor
}

func (f Finder) partOf(ctx context.Context, merchant string, st Statement, known *domain.OrderFacts) (statedPart, error) {
	all, stored, err := f.Find(ctx, merchant, st.Facts.ID)
	if err != nil || len(all) == 0 {
		return statedPart{}, err
	}
	isPart := stored || slices.Contains(all[0].Listed, st.Facts.ID)
	return statedPart{isPart, stored, isPart && st.Facts.Total.Minor < known.Total.Minor, all[0]}, nil
}

// updatesOfPart keeps a part's stop and its own refund under its number, so that the refunds of several add up.
func (s *Registry) updatesOfPart(ctx context.Context, merchant string, st Statement, known *domain.OrderFacts, stops bool) (updates []*types.OrderPut, _ error) {
	part, err := s.partOf(ctx, merchant, st, known)
	if err != nil {
		return nil, err
	}
	sameSale, err := s.isSameOrder(ctx, merchant, st.AsWhole(known), known)
	if err != nil {
		return nil, err
	}
	refund := orders.RefundOf(st.Facts, nil)
	restricts := stops || refund.Minor > 0
	restricted := known.Refunded.Minor > 0 || !isPayable(domain.OrderState(known.State))
	mayEnd := part.stored && !restricts && restricted
	stopsPart := part.isPart && stops
	otherSale := part.isPart && !sameSale // its refund must not reach an order that all merchants share
	// An update of the platform's whole order must be able to end the whole's refund, so that stays out of the part.
	mayStore := refund.Minor == 0 || known.Supplied != domain.OrderSupply{}
	switch {
	case part.ownAmounts && restricts, otherSale && restricts, stopsPart && mayStore, mayEnd:
		updates = append(updates, st.ofPart(known).update())
		if refund.Minor > 0 {
			return updates, nil
		}
	case stopsPart && domain.OrderState(st.Facts.State) != domain.OrderRefunded: // that state is a refund too
		stop := st.ofPart(known)
		stop.Body.Refunded = nil
		updates = append(updates, stop.update())
	}
	omitted := refund.Minor == 0 && st.Body.Refunded == nil
	if omitted || part.ownAmounts || refund.Currency != known.Total.Currency {
		return updates, nil
	}
	_, keepsReports := s.Orders.(reportKeeper)
	dated := st.Facts.Version != "" || !st.Facts.ChangedAt.IsZero()
	confirmsStaff := refund.Minor > 0 && known.Supplied != domain.OrderSupply{}
	mayLower := dated && known.Refunded.Minor > 0
	whole := Statement{&types.OrderFacts{Total: *workflow.WireMoney(known.Total), Refunded: workflow.WireMoney(refund)}, &domain.OrderFacts{ID: known.ID}}
	switch {
	case sameSale && keepsReports && (part.mustKeep(refund) || confirmsStaff || mayLower):
		updates = append(updates, whole.throughPart(st))
	case refund.Minor > known.Refunded.Minor: // the date need not be the whole's
		updates = append(updates, whole.update())
	}
	return updates, nil
}

// throughPart is the update for a whole's refund that a part's copy states: see ordercopy.ThroughPart.
func (st Statement) throughPart(part Statement) *types.OrderPut {
	put := st.update()
	put.Customer, put.Version, put.ChangedAt = part.Body.Customer, part.Body.Version, part.Body.ChangedAt
	put.OtherNumbers, put.Merge.Keep = &[]string{part.Facts.ID}, append(put.Merge.Keep, "total", ordercopy.ThroughPart)
	return put
}

// ofPart returns a copy of a part's statement that lists none of its purchase's numbers. Orders that list each other
// would both be main orders.
func (st Statement) ofPart(known *domain.OrderFacts) Statement {
	st.Body = new(*st.Body)
	numbers := numbersOf(known.ID, known)
	listed := slices.Clone(domain.Each(st.Body.OtherNumbers))
	st.Body.OtherNumbers = domain.Several(slices.DeleteFunc(listed, func(no string) bool { return slices.Contains(numbers, no) }))
	return st
}

// keepStopOfPart gives a copy under a part's number the stop that requests have reported of that part, if it
// would overrule one that its purchase shows.
func (s *Registry) keepStopOfPart(ctx context.Context, merchant string, st Statement, stated, known *domain.OrderFacts) error {
	if st.Facts.ID == known.ID || isPayable(domain.OrderState(known.State)) {
		return nil
	}
	part, err := s.withReports(ctx, merchant, st.Facts, known)
	if err == nil && part.State != st.Facts.State && stated.State != known.State {
		stated.State = part.State
	}
	return err
}

// keepLimitsOfOthers raises a copy's refund to what is stored under the purchase's other numbers. An update of the
// whole would not end that either. If staff have supplied the whole, no date can outweigh a stop there.
func (f Finder) keepLimitsOfOthers(ctx context.Context, merchant string, stated, known *domain.OrderFacts) error {
	fromStaff, state := known.Supplied != domain.OrderSupply{}, domain.OrderState(stated.State)
	mayPay := isPayable(state) || state == domain.OrderRefunded // which allows return postage
	endsStop := fromStaff && mayPay && stated.State != known.State
	lowersRefund := stated.Refunded.Minor < known.Refunded.Minor
	if known.Parts == nil || !endsStop && !lowersRefund {
		return nil
	}
	others, err := f.ofOtherNumbers(ctx, merchant, known.ID)
	if others.Refunded > stated.Refunded.Minor {
		stated.Refunded = domain.Money{Minor: others.Refunded, Currency: known.Total.Currency}
	}
	if endsStop && others.State != domain.OrderUnreadable { // see keepBlock
		stated.State = cmp.Or(others.State, stated.State)
	}
	return err
}

// ofOtherNumbers returns the refund and the stop that a purchase has from its parts and its short numbers.
func (f Finder) ofOtherNumbers(ctx context.Context, merchant, mainNo string) (ordercopy.Limits, error) {
	all, _, err := f.Find(ctx, merchant, mainNo)
	if err != nil || len(all) == 0 {
		return ordercopy.Limits{}, err
	}
	all[0].State, all[0].Refunded.Minor = "", 0
	others, err := f.Facts(ctx, merchant, &all[0])
	if err != nil {
		return ordercopy.Limits{}, err
	}
	limits := ordercopy.Limits{Refunded: others.Refunded.Minor, State: others.State}
	for _, no := range all[0].Stored { // the main order's own block would hide a part's
		part, err := f.Orders.Order(ctx, merchant, no)
		if err != nil {
			return limits, err
		}
		if part != nil && part.State == domain.OrderUnreadable {
			limits.State = domain.OrderUnreadable
		}
	}
	return limits, nil
}
