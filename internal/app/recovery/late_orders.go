package recovery

import (
	"context"
	"maps"
	"slices"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/client"
	"github.com/amends-ledger/amends/domain"
)

// nameOrders gives the payouts that were booked without an order the one that the input names, and
// lists the others. It needs no statement, so it works long after the recovery.
func (r *run) nameOrders(ctx context.Context) error {
	awaited := map[string]bool{}
	err := r.eachEvent(ctx, func(_ string, e domain.Event, _ *types.Event) {
		switch e := e.(type) {
		case domain.LostOrderAwaited:
			awaited[e.Payout] = true
		case domain.LostOrderNamed:
			delete(awaited, e.Payout)
		}
	}, domain.TypeName(domain.LostOrderAwaited{}), domain.TypeName(domain.LostOrderNamed{}))
	if err != nil || len(awaited) == 0 {
		return err
	}
	if err := r.catchUp(ctx); err != nil {
		return err
	}
	for _, no := range slices.Sorted(maps.Keys(awaited)) {
		p, err := r.session.FindPayout(ctx, no)
		if err != nil {
			return err
		}
		if p == nil || p.Status != string(domain.Paid) {
			continue
		}
		o := r.owners[no]
		if o.orderNo == "" || o.merchant != p.Merchant {
			r.advise(r.say("recover.no_order", "payout", no, "currency", p.Money.Currency, "amount", p.Money.Amount, "merchant", p.Merchant))
			continue
		}
		err = r.repeat(Action{Action: actionOrderNamed, Merchant: p.Merchant, Subject: no, OrderNo: o.orderNo}, func() (client.Answer[types.Changed], error) {
			return r.bookLost(ctx, o, no, types.LostPayout{
				Money: p.Money, Rail: p.Rail, Evidence: "the operator's records", OrderNo: o.orderNo, Reason: o.reason,
			})
		})
		if err != nil {
			return err
		}
	}
	return nil
}
