package todo

import (
	"context"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/workflow"
	"github.com/amends-ledger/amends/projections/records"
)

// tally adds up amounts in minor units.
type tally struct {
	count int
	minor int64
}

func (t *tally) add(minor int64) { t.count, t.minor = t.count+1, t.minor+minor }

// Outstanding adds up what a merchant would leave behind. The view of records must be current.
func (s *Lister) Outstanding(ctx context.Context, merchant string) (types.Outstanding, error) {
	var open, cases tally
	var currency domain.Currency
	err := workflow.View(ctx, s.Ledger, merchant, func(m *domain.Merchant) {
		currency = m.Profile.Currency
		for _, p := range m.Payouts {
			if p.IsOpen() {
				open.add(p.Money.Minor)
			}
		}
	})
	if err != nil {
		return types.Outstanding{}, err
	}
	unpaid, simulated, err := s.addUpDebts(ctx, merchant)
	if err != nil {
		return types.Outstanding{}, err
	}
	_, err = records.Each(ctx, s.Views, records.Filter{Merchant: merchant, Disputed: true}, func(r records.Record) error {
		cases.add(r.Amount)
		return nil
	})
	total := func(t tally) types.OutstandingTotal {
		return types.OutstandingTotal{Count: t.count, Money: *money(t.minor, string(currency))}
	}
	left := types.Outstanding{OpenPayouts: total(open), Unpaid: total(unpaid), OpenCases: total(cases)}
	if simulated.count > 0 {
		left.Simulated = total(simulated)
	}
	return left, err
}

// addUpDebts leaves out open payouts, which have their own total.
func (s *Lister) addUpDebts(ctx context.Context, merchant string) (unpaid, simulated tally, err error) {
	list, err := s.Owed.Read(ctx, merchant)
	if err != nil {
		return unpaid, simulated, err
	}
	for i := range list.Rests {
		unpaid.add(list.Rests[i].Amount)
	}
	filter := records.Filter{Merchant: merchant, Statuses: mayBeUnpaid}
	list.NarrowToPromises(&filter)
	var ended []records.Record
	_, err = records.Each(ctx, s.Views, filter, func(r records.Record) error {
		ended = append(ended, r)
		return nil
	})
	if err != nil {
		return unpaid, simulated, err
	}
	debts, err := s.Owed.Debts(ctx, ended)
	for i := range ended {
		total := &unpaid
		if ended[i].Voided == 1 {
			total = &simulated
		}
		total.add(debts[ended[i].Payout].Due)
	}
	return unpaid, simulated, err
}
