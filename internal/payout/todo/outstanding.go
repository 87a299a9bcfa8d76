package todo

import (
	"context"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/eventstore"
	"github.com/amends-ledger/amends/internal/workflow"
	"github.com/amends-ledger/amends/projections"
	"github.com/amends-ledger/amends/projections/records"
)

// tally adds up amounts in minor units.
type tally struct {
	count int
	minor int64
}

func (t *tally) add(minor int64) { t.count, t.minor = t.count+1, t.minor+minor }

func (t *tally) addRecord(r records.Record) error {
	t.add(r.Amount)
	return nil
}

// Outstanding adds up what a merchant would leave behind. The view of records must be current.
func (s *Lister) Outstanding(ctx context.Context, merchant string) (types.Outstanding, error) {
	var open, unpaid, cases tally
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
	ended := records.Filter{Merchant: merchant, Statuses: mayBeUnpaid, Unpaid: true, Now: s.Clock.Now()}
	if _, err := records.Each(ctx, s.Views, ended, unpaid.addRecord); err != nil {
		return types.Outstanding{}, err
	}
	if _, err := records.Each(ctx, s.Views, records.Filter{Merchant: merchant, Disputed: true}, cases.addRecord); err != nil {
		return types.Outstanding{}, err
	}
	err = s.eachUnsettled(ctx, merchant, func(_ *records.Dispute, _ string, owed projections.Null) { cases.add(owed.V) })
	total := func(t tally) types.OutstandingTotal {
		return types.OutstandingTotal{Count: t.count, Money: *money(t.minor, string(currency))}
	}
	return types.Outstanding{OpenPayouts: total(open), Unpaid: total(unpaid), OpenCases: total(cases)}, err
}

// Simulated adds up the payouts that only the sandbox has paid. It is zero if there are none.
// Those that nobody has touched since the ledger went live were rehearsals.
func (s *Lister) Simulated(ctx context.Context, merchant string) (total types.OutstandingTotal, err error) {
	filter := records.Filter{Merchant: merchant, Statuses: []string{string(domain.Paid)}, Rail: types.SandboxRail}
	for rec, err := range s.Store.ReadStream(ctx, domain.LiveStream, 0, eventstore.ReadOptions{}) {
		if err != nil {
			return total, err
		}
		if rec.Type == domain.TypeName(domain.RailWentLive{}) {
			filter.After = rec.Position
			break
		}
	}
	var paid tally
	_, err = records.Each(ctx, s.Views, filter, func(r records.Record) error {
		if r.Imported == 0 {
			paid.add(r.Amount)
			total = types.OutstandingTotal{Count: paid.count, Money: *money(paid.minor, r.Currency)}
		}
		return nil
	})
	return total, err
}
