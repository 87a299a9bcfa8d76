package recovery

import (
	"context"
	"maps"
	"slices"
	"strings"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/client"
	"github.com/amends-ledger/amends/domain"
)

// entryRecovery is the entry point of a payout that was booked after a restore had lost it.
const entryRecovery = "recovery"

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
			r.compareOrder(e.Payout, e.OrderNo) // its record has no order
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
			if err := r.listPossibleRepeats(ctx, p); err != nil {
				return err
			}
			continue
		}
		named := r.withOrder(ctx, Action{Action: actionOrderNamed, Merchant: p.Merchant, Subject: no, Money: p.Money.Currency + " " + p.Money.Amount, OrderNo: o.orderNo})
		err = r.repeat(named, func() (client.Answer[types.Changed], error) {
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

// maxRepeatsListed keeps a line of the report readable.
const maxRepeatsListed = 20

// listPossibleRepeats names the payouts of a lost one's amount that were paid since the restore. Without
// its order, no break would show that one of them repeats it.
func (r *run) listPossibleRepeats(ctx context.Context, lost *types.Payout) error {
	if r.state.Active || r.state.StartedAt == nil {
		return nil
	}
	sameAmount := client.PayoutFilter{
		From: *r.state.StartedAt, Statuses: []string{string(domain.Paid)},
		Currency: lost.Money.Currency, MinAmount: lost.Money.Amount, MaxAmount: lost.Money.Amount,
	}
	var numbers []string
	for p, err := range r.o.Ledger.Merchant(lost.Merchant).Payouts(ctx, sameAmount, r.session.Fresh) {
		if err != nil {
			return err
		}
		if p.Entry != entryRecovery {
			numbers = append(numbers, p.PayoutNo)
		}
	}
	if len(numbers) > maxRepeatsListed {
		numbers = append(numbers[:maxRepeatsListed], "…")
	}
	if numbers != nil {
		r.check(r.say("recover.same_amount", "payout", lost.PayoutNo, "others", strings.Join(numbers, ", ")))
	}
	return nil
}
