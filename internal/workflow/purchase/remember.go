package purchase

import (
	"cmp"
	"context"
	"errors"
	"slices"
	"time"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/domain"
)

// Remember stores what a request's statement adds to its stored purchase, which may be nil, so that it counts
// for every later request. It reports whether the stored orders may have changed. The usual statement adds
// nothing, and writes nothing.
//
// Facts that are newer are stored like an update, and so are undated ones of an undated order. Of any others, only
// a higher refund and the beginning or end of a stop are, because they may be a late copy.
func (s *Registry) Remember(ctx context.Context, c Caller, key string, st Statement, known *domain.OrderFacts) (bool, error) {
	if _, merges := s.Orders.(merger); !merges { // an embedding program's own store would drop what the request omits
		return false, nil
	}
	update, err := s.updateBy(ctx, c.Merchant, st, known)
	if err != nil || update == nil {
		return false, err
	}
	// A retry has been heard, and must not bring back a lock that has ended since.
	if before, err := s.Ledger.Lookup(ctx, domain.MerchantStream(c.Merchant), key); err == nil && before.Repeated {
		return false, nil
	}
	if known == nil && update.Payee == "" {
		update.Payee, err = s.awaitedAccount(ctx, c.Merchant, st.Facts)
		if err != nil {
			return false, err
		}
	}
	c.inRequest = true
	_, _, err = s.put(ctx, c, *update, time.Time{})
	if _, malformed := errors.AsType[*domain.Invalid](err); malformed { // the request's own checks name the field
		return false, nil
	}
	return err == nil, err
}

// awaitedAccount returns the account that an open payout's request stated for an order that is not stored, or "".
// Storing the order without it would stop that payout.
func (s *Registry) awaitedAccount(ctx context.Context, merchant string, order *domain.OrderFacts) (string, error) {
	payee := ""
	err := s.Ledger.ViewOrder(ctx, merchant, order.ID, func(m *domain.Merchant) {
		for _, counted := range m.Purchase([]string{order.ID}).Payouts {
			p := m.Payouts[counted.Payout]
			if p != nil && p.Basis != nil && (order.Customer == "" || order.Customer == p.Basis.Order.Customer) {
				payee = cmp.Or(p.Basis.Order.Payee, payee)
			}
		}
	})
	if err != nil || payee == "" {
		return "", err
	}
	return s.Privacy.Value(ctx, merchant, payee)
}

// updateBy returns the update that a statement amounts to, or nil.
func (s *Registry) updateBy(ctx context.Context, merchant string, st Statement, known *domain.OrderFacts) (*types.OrderPut, error) {
	stops, err := s.stopsPayouts(ctx, merchant, st.Facts.State)
	if err != nil {
		return nil, err
	}
	stored, err := s.storedAs(ctx, merchant, st.Facts, known)
	switch {
	case err != nil:
		return nil, err
	case stored != nil:
		return s.updateOf(ctx, merchant, st, stored, stops)
	case !stops && st.Facts.Refunded.Minor == 0:
		return nil, nil
	case known == nil || known.ID == st.Facts.ID:
		return st.update(), nil
	}
	return s.updateOfPart(ctx, merchant, st, known)
}

// storedAs returns the order that is stored under the stated number itself, or nil.
func (s *Registry) storedAs(ctx context.Context, merchant string, stated, known *domain.OrderFacts) (stored *domain.OrderFacts, err error) {
	stored = known
	if known != nil && (known.ID != stated.ID || known.Parts != nil) {
		stored, err = s.Orders.Order(ctx, merchant, stated.ID)
	}
	if err != nil || stored == nil {
		return nil, err
	}
	if same, err := s.isSameOrder(ctx, stated, stored); err != nil || !same {
		return nil, err
	}
	return stored, nil
}

func (s *Registry) updateOf(ctx context.Context, merchant string, st Statement, stored *domain.OrderFacts, stops bool) (*types.OrderPut, error) {
	stated := st.Facts
	addsParts, err := s.addsParts(ctx, merchant, st)
	if err != nil {
		return nil, err
	}
	if isNewer(stated, stored) && (addsParts || st.changes(stored)) {
		return st.update(st.omitted()...), nil
	}
	stopped, err := s.stopsPayouts(ctx, merchant, stored.State) // the store decides whether that can end
	if err != nil {
		return nil, err
	}
	newState := (stops || stopped) && stated.State != "" && stated.State != stored.State
	higherRefund := stated.Refunded.Minor > stored.Refunded.Minor
	if !newState && !higherRefund && !addsParts {
		return nil, nil
	}
	return st.narrowing(newState, higherRefund), nil
}

// updateOfPart stores a part that its purchase only lists. Under any other of the purchase's numbers, such as a
// parcel's, a new order would get limits of its own.
func (s *Registry) updateOfPart(ctx context.Context, merchant string, st Statement, known *domain.OrderFacts) (*types.OrderPut, error) {
	all, _, err := s.Find(ctx, merchant, known.ID)
	if err != nil || len(all) == 0 {
		return nil, err
	}
	if slices.Contains(all[0].Listed, st.Facts.ID) {
		part := st.update()
		part.Customer, part.Payee = "", "" // another spelling of the customer would separate it too
		return part, nil
	}
	if st.Facts.Refunded.Minor <= known.Refunded.Minor {
		return nil, nil
	}
	whole := st.narrowing(false, true)
	whole.OrderNo, whole.Version, whole.ChangedAt, whole.OtherNumbers = known.ID, "", nil, nil
	return whole, nil
}

// stopsPayouts reports whether an order in this state is locked, cancelled or refunded, or on its way there.
func (s *Registry) stopsPayouts(ctx context.Context, merchant, said string) (bool, error) {
	state := domain.OrderState(said)
	switch state {
	case "", domain.OrderPaid, domain.OrderShipped, domain.OrderCompleted: // most requests need no policy
		return false, nil
	}
	policy, err := s.policy(ctx, merchant)
	if policy != nil {
		state, _ = policy.ReadOrderState(said)
	}
	return slices.Contains([]string{domain.OrderLocked, domain.OrderCancelling, domain.OrderCancelled, domain.OrderRefunded}, state), err
}

// addsParts reports whether a statement lists a number that its stored purchase lacks.
func (s *Registry) addsParts(ctx context.Context, merchant string, st Statement) (bool, error) {
	listed := domain.Each(st.Body.OtherNumbers)
	if len(listed) == 0 {
		return false, nil
	}
	all, _, err := s.Find(ctx, merchant, st.Facts.ID)
	if err != nil || len(all) == 0 {
		return false, err
	}
	numbers := slices.Concat([]string{"", all[0].ID}, all[0].Stored, all[0].Listed)
	return slices.ContainsFunc(listed, func(no string) bool { return !slices.Contains(numbers, no) }), nil
}

func isNewer(stated, stored *domain.OrderFacts) bool {
	undated := stored.Version == "" && stored.ChangedAt.IsZero()
	return undated || stored.OlderThan(stated)
}

// changes reports whether the statement gives another value to a fact that limits or directs a payout.
func (st Statement) changes(stored *domain.OrderFacts) bool {
	stated := st.Facts
	differs := func(is, was string) bool { return is != "" && is != was }
	otherRefund := st.Body.Refunded != nil && stated.Refunded.Minor != stored.Refunded.Minor
	otherParty := differs(stated.Customer, stored.Customer) || differs(stated.Payee, stored.Payee)
	return otherRefund || otherParty || stated.Total != stored.Total || differs(stated.State, stored.State)
}

// omitted names the facts that the statement lacks. Requests often state only a part of an order.
func (st Statement) omitted() []string {
	facts := []string{"other_numbers"} // those that it lists join the stored ones
	add := func(fact string, lacks bool) {
		if lacks {
			facts = append(facts, fact)
		}
	}
	add("customer", st.Facts.Customer == "")
	add("payee", st.Facts.Payee == "")
	add("state", st.Facts.State == "")
	add("refunded", st.Body.Refunded == nil)
	return facts
}

// update is the statement as an order to store, without what a request ignores.
func (st Statement) update(keep ...string) *types.OrderPut {
	put := &types.OrderPut{OrderNo: st.Facts.ID, OrderFacts: *st.Body}
	put.Item, put.Articles, put.TrackingNumbers, put.CustomerNamespace = "", nil, nil, ""
	if keep != nil {
		put.Merge = &types.OrderMerge{Keep: keep}
	}
	return put
}

// narrowing is an update of nothing but the parts, and the state or the refund if so chosen.
func (st Statement) narrowing(state, refund bool) *types.OrderPut {
	keep := []string{"other_numbers", "total", "customer", "payee", "placed_at", "completed_at"}
	if !state {
		keep = append(keep, "state")
	}
	if !refund {
		keep = append(keep, "refunded")
	}
	put := st.update(keep...)
	put.Payee = ""
	return put
}
