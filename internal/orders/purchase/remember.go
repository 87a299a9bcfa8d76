package purchase

import (
	"cmp"
	"context"
	"errors"
	"slices"
	"time"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/orders"
	"github.com/amends-ledger/amends/internal/workflow"
)

// Remember passes on what a request's copy says against paying its purchase, which may be nil: see
// orders.Origin.InRequest. The usual copy says nothing, and writes nothing. Remember reports whether the stored orders
// may have changed.
func (s *Registry) Remember(ctx context.Context, c Caller, key string, st Statement, known *domain.OrderFacts) (bool, error) {
	reports, err := s.reportsBy(ctx, c.Merchant, st, known)
	if err != nil || reports == nil || checkPayable(st.Facts) != nil || s.isRetry(ctx, c.Merchant, key) {
		return false, err
	}
	c.inRequest = true
	for _, report := range reports {
		_, _, err = s.put(ctx, c, *report, time.Time{})
		if _, malformed := errors.AsType[*domain.Invalid](err); malformed { // the request's own checks name the field
			return false, nil
		} else if err != nil {
			return false, err
		}
	}
	return true, nil
}

// HasNews reports whether Remember may store something.
func (s *Registry) HasNews(ctx context.Context, merchant string, st Statement, known *domain.OrderFacts) (bool, error) {
	reports, err := s.reportsBy(ctx, merchant, st, known)
	return reports != nil, err
}

// isRetry reports whether a request has been decided. Its copy must not bring back a lock that has ended since.
func (s *Registry) isRetry(ctx context.Context, merchant, key string) bool {
	before, err := s.Ledger.Lookup(ctx, domain.MerchantStream(merchant), key)
	return err == nil && before.Repeated
}

// reportsBy returns what to pass on, or nil.
func (s *Registry) reportsBy(ctx context.Context, merchant string, st Statement, known *domain.OrderFacts) ([]*types.OrderPut, error) {
	stated := st.Facts
	stops, err := s.stopsPayouts(ctx, merchant, stated.State)
	adds := stops || stated.Refunded.Minor > 0
	if err != nil {
		return nil, err
	}
	awaitsOrder := orders.ProvesNewer(stated, nil, s.Clock.Now())
	onlyWaits := known == nil && !adds // for a late update
	switch {
	case onlyWaits:
		adds = awaitsOrder
	case known == nil:
	case known.ID != stated.ID:
		return s.reportsOfPart(ctx, merchant, st, known, stops)
	case adds, s.isAhead(st, known):
		adds = true
	case mayBeUnstored(known) && (awaitsOrder || stated.Total != known.Total || known.State != ""):
		adds = true // no update will come to change its total or end its lock
	default:
		adds, err = s.addsParts(ctx, merchant, st)
	}
	if err != nil || !adds {
		return nil, err
	}
	report := st.update()
	if onlyWaits {
		report.OtherNumbers = nil
	}
	return []*types.OrderPut{report}, nil
}

// isAhead reports whether a copy is newer than its stored order, with a lower total or another account.
func (s *Registry) isAhead(st Statement, known *domain.OrderFacts) bool {
	otherAccount := differs(st.Facts.Payee, known.Payee) && !st.SameAccount
	return (otherAccount || st.Facts.Total.Minor < known.Total.Minor) && orders.ProvesNewer(st.Facts, known, s.Clock.Now())
}

// reportsOfPart is reportsBy under another of a purchase's numbers. A part keeps its stop, and its refund if it has a
// total of its own, so that those of several add up. Any other refund is the whole's.
func (s *Registry) reportsOfPart(ctx context.Context, merchant string, st Statement, known *domain.OrderFacts, stops bool) (reports []*types.OrderPut, _ error) {
	all, stored, err := s.Orders.Purchases(ctx, merchant, st.Facts.ID)
	if err != nil || len(all) == 0 {
		return nil, err
	}
	isPart := stored || slices.Contains(all[0].Listed, st.Facts.ID) // unlike a parcel
	refund, own := orders.RefundOf(st.Facts, nil), st.update()
	numbers := numbersOf(known.ID, known) // orders that list each other would both be main orders
	own.OtherNumbers = domain.Several(slices.DeleteFunc(slices.Clone(domain.Each(own.OtherNumbers)), func(no string) bool { return slices.Contains(numbers, no) }))
	if ownAmounts := isPart && st.Facts.Total.Minor < known.Total.Minor; !ownAmounts && refund.Minor > 0 {
		whole := &types.OrderPut{OrderNo: known.ID, Merge: &types.OrderMerge{Keep: []string{"customer", "payee", "state"}}}
		whole.Total, whole.Refunded, whole.Customer = *workflow.WireMoney(known.Total), workflow.WireMoney(refund), st.Body.Customer
		if !st.Facts.OlderThan(known) { // a part may count its own versions, so it is never ignored as older
			whole.Version, whole.ChangedAt = st.Body.Version, st.Body.ChangedAt
		}
		reports, own.Refunded, refund.Minor = append(reports, whole), nil, 0
		stops = stops && domain.OrderState(st.Facts.State) != domain.OrderRefunded // that state is a refund too
	}
	if isPart && (stops || refund.Minor > 0 || slices.Contains(all[0].Reported, st.Facts.ID)) {
		reports = append(reports, own)
	}
	return reports, nil
}

func differs(stated, stored string) bool { return stated != "" && stated != stored }

// stopsPayouts reports whether a state speaks against payouts. A word that the policy does not know does, if the
// policy forbids any state.
func (f Finder) stopsPayouts(ctx context.Context, merchant, said string) (bool, error) {
	if isPayable(domain.OrderState(said)) { // most requests need no policy
		return false, nil
	}
	policy, err := f.policy(ctx, merchant)
	policy = cmp.Or(policy, &domain.Policy{})
	state, known := policy.ReadOrderState(said)
	if !known {
		return len(policy.OrderStatesDenied) > 0, err
	}
	return !isPayable(state), err
}

func isPayable(state string) bool {
	return state == "" || state == domain.OrderPaid || state == domain.OrderShipped || state == domain.OrderCompleted
}

// addsParts reports whether a statement lists a number that its stored purchase lacks.
func (s *Registry) addsParts(ctx context.Context, merchant string, st Statement) (bool, error) {
	listed := domain.Each(st.Body.OtherNumbers)
	if len(listed) == 0 {
		return false, nil
	}
	all, _, err := s.Orders.Purchases(ctx, merchant, st.Facts.ID)
	if err != nil || len(all) == 0 {
		return false, err
	}
	numbers := slices.Concat([]string{"", all[0].ID}, all[0].Stored, all[0].Listed)
	return slices.ContainsFunc(listed, func(no string) bool { return !slices.Contains(numbers, no) }), nil
}

// update is the statement as an order to store, without what a request ignores. What it omits is kept, and the
// numbers that it lists join the stored ones.
func (st Statement) update() *types.OrderPut {
	put := &types.OrderPut{OrderNo: st.Facts.ID, OrderFacts: *st.Body, Merge: &types.OrderMerge{Keep: []string{"other_numbers"}}}
	put.Item, put.Articles, put.TrackingNumbers, put.CustomerNamespace = "", nil, nil, ""
	keepIf := func(omitted bool, fact string) {
		if omitted {
			put.Merge.Keep = append(put.Merge.Keep, fact)
		}
	}
	keepIf(st.Facts.Customer == "", "customer")
	keepIf(st.Facts.Payee == "" || st.SameAccount, "payee")
	keepIf(st.Facts.State == "", "state")
	keepIf(st.Body.Refunded == nil, "refunded")
	return put
}
