package query

import (
	"context"
	"slices"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/derive/promise"
	"github.com/amends-ledger/amends/internal/payout"
	"github.com/amends-ledger/amends/projections"
	"github.com/amends-ledger/amends/projections/records"
)

// Payouts returns records as the API shows them, each with its promise.
func (s *Reader) Payouts(ctx context.Context, rows []records.Record) ([]types.Payout, error) {
	people, err := s.Privacy.ReadPayouts(ctx, rows)
	if err != nil {
		return nil, err
	}
	all := make([]types.Payout, len(rows))
	for i := range rows {
		if all[i], err = s.payout(ctx, &rows[i], people); err != nil {
			return nil, err
		}
	}
	err = s.eachPromise(ctx, rows, func(i int, summary domain.PromiseSummary, p *domain.Payout) {
		body := &all[i]
		body.Promise = new(promise.Wire(summary))
		if p != nil {
			body.InDoubt, body.Misdirected = p.Delivery == domain.DeliveryUnconfirmed, p.IsMisdirected()
			body.MaybePaidBack = p.Delivery == domain.DeliveryCredited
		}
	})
	if err != nil {
		return nil, err
	}
	for i := range all {
		all[i].NotKept = payout.IsNotKept(&all[i])
		if all[i].Closed, err = s.closing(ctx, &all[i]); err != nil {
			return nil, err
		}
	}
	return all, s.addOwed(ctx, rows, all)
}

// Promises returns the promise of each record, by payout number. A refused request has none.
func (s *Reader) Promises(ctx context.Context, rows []records.Record) (map[string]domain.PromiseSummary, error) {
	all := make(map[string]domain.PromiseSummary, len(rows))
	return all, s.eachPromise(ctx, rows, func(i int, summary domain.PromiseSummary, _ *domain.Payout) { all[rows[i].Payout] = summary })
}

// eachPromise visits the index of each record that has a promise. The payout is nil if the record is ordinary.
func (s *Reader) eachPromise(ctx context.Context, rows []records.Record, visit func(int, domain.PromiseSummary, *domain.Payout)) error {
	irregular := map[string][]int{} // by merchant
	for i := range rows {
		switch r := &rows[i]; {
		case IsOrdinary(r):
			visit(i, s.ordinaryPromise(r), nil)
		case r.Status != string(domain.Refused):
			irregular[r.Merchant] = append(irregular[r.Merchant], i)
		}
	}
	for merchant, indexes := range irregular {
		var numbers []string
		for _, i := range indexes {
			numbers = append(numbers, rows[i].Payout)
		}
		err := s.ViewPayouts(ctx, merchant, numbers, func(m *domain.Merchant) {
			for _, i := range indexes {
				if p := m.Payouts[rows[i].Payout]; p != nil {
					visit(i, m.PromiseOf(p).Summary(s.Now()), p)
				}
			}
		})
		if err != nil {
			return err
		}
	}
	return nil
}

// IsOrdinary reports whether a record has all that there is to know about its promise. Nearly all do, and
// reading the ledger's state for them would hold up their merchant's commands.
func IsOrdinary(r *records.Record) bool {
	state := domain.PayoutState(r.Status)
	withoutPayment := state.GaveBack() || state == domain.Returned || state == domain.Refused
	return !withoutPayment && !r.MayShareItsPromise()
}

func (s *Reader) ordinaryPromise(r *records.Record) domain.PromiseSummary {
	p := &domain.Payout{
		No: r.Payout, State: domain.PayoutState(r.Status), Money: domain.Money{Minor: r.Amount, Currency: domain.Currency(r.Currency)},
		ClosedAt: r.PaidAt.Time(), UnpaidAt: r.UnpaidAt.Time(),
	}
	return noState.PromiseOf(p).Summary(s.Now())
}

// noState suffices for a payout that is a promise by itself.
var noState = &domain.Merchant{}

// closing returns the latest decision to close a payout's promise, if that is closed. A payout that waits for
// an approver to lift the closing has none.
func (s *Reader) closing(ctx context.Context, p *types.Payout) (latest *types.UnpaidClosing, err error) {
	if p.Promise == nil || p.Promise.Standing != string(domain.StandingClosed) {
		return nil, nil
	}
	waits := func(member types.PromisePayout) bool {
		return member.PayoutNo == p.PayoutNo && member.Result == string(domain.ResultWaiting)
	}
	if slices.ContainsFunc(p.Promise.Payouts, waits) {
		return nil, nil
	}
	for _, member := range p.Promise.Payouts {
		page, err := records.FindDecisions(ctx, s.Views, records.DecisionFilter{Merchant: p.Merchant, Payout: member.PayoutNo}, projections.PageOptions{})
		if err != nil {
			return nil, err
		}
		for _, d := range page.Rows {
			isLatest := latest == nil || d.DecidedAt.Time().After(latest.At)
			if d.Kind == records.DecisionClosed && isLatest {
				latest = &types.UnpaidClosing{Why: d.Why, By: d.DecidedBy, At: d.DecidedAt.Time()}
			}
		}
	}
	return latest, nil
}
