package exposure

import (
	"fmt"
	"strings"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/projections"
)

type orderKey struct{ merchant, order string }

type writer struct {
	orders     *projections.Table[orderKey, Order]
	payouts    *projections.Table[string, Payout]
	refunds    *projections.Log[Refund]
	suspicions *projections.Log[Suspicion]
}

func newWriter() *writer {
	return &writer{
		orders: projections.NewTable(orders, (*Order).fields, orders.Key,
			func(k orderKey) []any { return []any{k.merchant, k.order} }),
		payouts:    projections.NewTable(payouts, (*Payout).fields, []string{"payout_no"}, func(k string) []any { return []any{k} }),
		refunds:    projections.NewLog(refunds, (*Refund).fields),
		suspicions: projections.NewLog(suspicions, (*Suspicion).fields),
	}
}

func (w *writer) Caches() []projections.Cache {
	return []projections.Cache{w.orders, w.payouts, w.refunds, w.suspicions}
}

// Apply loads payouts first: they name the orders of the events after them.
func (w *writer) Apply(tx *projections.Tx, events []projections.Event) error {
	for i := range events {
		if b, ok := counted(events[i].Body).(domain.PayoutRequested); ok {
			if orderOf(&b.PayoutTerms) != "" {
				projections.WantRequest(w.payouts, &events[i], b.Payout)
			}
		} else if c, ok := changeOf(events[i].Body); ok {
			w.payouts.Want(c.payout)
		}
	}
	if err := w.payouts.Load(tx); err != nil {
		return err
	}
	for i := range events {
		w.wantOrder(&events[i])
	}
	if err := w.orders.Load(tx); err != nil {
		return err
	}
	for i := range events {
		if err := w.apply(&events[i]); err != nil {
			return err
		}
	}
	return nil
}

func (w *writer) wantOrder(e *projections.Event) {
	switch b := counted(e.Body).(type) {
	case domain.PayoutRequested:
		if no := orderOf(&b.PayoutTerms); no != "" {
			w.orders.Want(orderKey{e.Merchant, no})
		}
	case domain.RefundObserved:
		w.orders.Want(orderKey{e.Merchant, b.OrderNo})
	case domain.RefundCorrected:
		w.orders.Want(orderKey{e.Merchant, b.OrderNo})
	case domain.RefundReviewed:
		w.orders.Want(orderKey{e.Merchant, b.OrderNo})
	case domain.PaidElsewhereRecorded:
		w.orders.Want(orderKey{e.Merchant, b.OrderNo})
	case domain.PaidElsewhereWithdrawn:
		w.orders.Want(orderKey{e.Merchant, b.OrderNo})
	case domain.DuplicateSuspected:
		w.orders.Want(orderKey{e.Merchant, b.OrderNo})
	default:
		if c, ok := changeOf(b); ok {
			// A payout that is requested in this batch has wanted its order itself.
			if p := w.payouts.Get(c.payout); p != nil {
				w.orders.Want(orderKey{p.Merchant, p.OrderNo})
			}
		}
	}
}

// counted turns the late order of a lost payout into the request that it stands for.
func counted(body domain.Event) domain.Event {
	if b, ok := body.(domain.LostOrderNamed); ok {
		return domain.PayoutRequested{Payout: b.Payout, PayoutTerms: domain.PayoutTerms{Money: b.Money, OrderNo: b.OrderNo, Order: b.Order}}
	}
	return body
}

// orderOf is the number under which the ledger counts payouts on the order.
func orderOf(t *domain.PayoutTerms) string {
	if t.OrderNo == "" && t.Order != nil {
		return t.Order.ID
	}
	return t.OrderNo
}

// change is what an event does to a payout's part in its order.
type change struct {
	payout string
	minor  int64 // that the customer does not have after all; negative: has after all
	ends   bool  // no money went out: it does not count, unless it turns out to be paid
}

// changeOf is false for the payment of a hold, which has counted since its request.
func changeOf(body domain.Event) (change, bool) {
	effect := domain.EffectOf(body)
	minor := effect.Released.Minor - effect.Net.Minor
	return change{effect.Payout, minor, effect.Ends.GaveBack()}, minor != 0
}

func (w *writer) apply(e *projections.Event) error {
	switch b := counted(e.Body).(type) {
	case domain.PayoutRequested:
		return w.count(e, &b)
	case domain.RefundObserved:
		w.refund(e, b.OrderNo, b.Reference, b.Money)
		return nil
	case domain.RefundCorrected:
		w.refund(e, b.OrderNo, b.Reference, domain.Money{Minor: b.Money.Minor - b.Previous.Minor, Currency: b.Money.Currency})
		return nil
	case domain.RefundReviewed:
		w.order(e, b.OrderNo, b.Refunded.Currency).Reviewed = b.Refunded.Minor
		return nil
	case domain.PaidElsewhereRecorded:
		w.order(e, b.OrderNo, b.Money.Currency).compensate(b.Money.Minor, b.Allowance)
		return nil
	case domain.PaidElsewhereWithdrawn:
		w.order(e, b.OrderNo, b.Money.Currency).compensate(-b.Money.Minor, b.Allowance)
		return nil
	case domain.DuplicateSuspected:
		o := w.order(e, b.OrderNo, b.Refunded.Currency)
		o.Suspicions++
		w.suspicions.Add(Suspicion{
			Merchant: e.Merchant, OrderNo: b.OrderNo, Position: int64(e.Position), Reference: b.Reference,
			Currency: string(b.Refunded.Currency), Paid: b.Paid.Minor, Refunded: b.Refunded.Minor, Compensated: b.Compensated.Minor,
			Over: b.Over.Minor, Payouts: strings.Join(b.Payouts, " "), SuspectedAt: projections.InstantOf(e.EffectiveAt),
		})
		return nil
	}
	if c, ok := changeOf(e.Body); ok {
		return w.take(e, c)
	}
	return nil
}

// compensate adds an amount that no payout has.
func (o *Order) compensate(minor int64, fromAllowance bool) {
	o.Compensated += minor
	if fromAllowance {
		o.Allowance += minor
	}
}

// refund adds m, which a correction can make negative, to the order's reported refunds.
func (w *writer) refund(e *projections.Event, order, reference string, m domain.Money) {
	w.order(e, order, m.Currency).Observed += m.Minor
	w.refunds.Add(Refund{
		Merchant: e.Merchant, OrderNo: order, Position: int64(e.Position), Currency: string(m.Currency),
		Amount: m.Minor, Reference: reference, ObservedAt: projections.InstantOf(e.EffectiveAt),
	})
}

// order is the order's row, to be changed by e.
func (w *writer) order(e *projections.Event, no string, c domain.Currency) *Order {
	o := w.orders.Ensure(orderKey{e.Merchant, no}, Order{Merchant: e.Merchant, OrderNo: no, Currency: string(c)})
	o.ChangedAt, o.Position = projections.InstantOf(e.EffectiveAt), int64(e.Position)
	return o
}

func (w *writer) count(e *projections.Event, b *domain.PayoutRequested) error {
	no := orderOf(&b.PayoutTerms)
	if no == "" {
		return nil
	}
	p := Payout{Payout: b.Payout, Merchant: e.Merchant, OrderNo: no, Amount: b.Money.Minor, Position: int64(e.Position)}
	if b.Allowance != nil {
		p.Allowance = 1
	}
	added := w.payouts.Insert(b.Payout, p)
	if !added {
		return fmt.Errorf("payout %s is already counted on its order", b.Payout)
	}
	o := w.order(e, no, b.Money.Currency)
	o.Compensated += b.Money.Minor
	o.Allowance += p.Allowance * b.Money.Minor
	o.Payouts++
	if facts := b.Order; facts != nil {
		o.Paid, o.Stated = facts.Total.Minor, facts.Refunded.Minor
	}
	return nil
}

// take undoes what a payout added to its order, or does it again. Payouts without an
// order are not known here.
func (w *writer) take(e *projections.Event, c change) error {
	p := w.payouts.Change(c.payout)
	if p == nil {
		return nil
	}
	if p.Merchant != e.Merchant || p.Amount < c.minor {
		return fmt.Errorf("payout %s of merchant %q has %d left on its order, not %d", c.payout, e.Merchant, p.Amount, c.minor)
	}
	o := w.order(e, p.OrderNo, "")
	o.Compensated -= c.minor
	o.Allowance -= p.Allowance * c.minor
	p.Amount -= c.minor
	switch {
	case c.ends:
		o.Payouts--
		p.Ended = 1
	case p.Ended == 1:
		o.Payouts++
		p.Ended = 0
	}
	return nil
}
