package report

import (
	"cmp"
	"context"
	"maps"
	"slices"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/eventstore"
	"github.com/amends-ledger/amends/projections"
	"github.com/amends-ledger/amends/projections/records"
	"github.com/amends-ledger/amends/projections/statistics"
)

// payoutsPerView limits how long a reader holds up a merchant's commands.
const payoutsPerView = 256

// link is a record that may share its promise with another.
type link struct {
	merchant, payout string
	position         int64
}

func readLinks(r *projections.Reader, w projections.Where) ([]link, error) {
	w.And(records.MayShareItsPromise)
	fields := func(l *link) []any { return []any{&l.merchant, &l.payout, &l.position} }
	return projections.Collect(projections.Select(r, fields, "SELECT merchant, payout_no, requested_position FROM records_payouts"+w.String(), w.Args...))
}

// eachPromise calls visit for each record whose promise has several payouts, with their numbers, oldest first.
func (s Source) eachPromise(ctx context.Context, links []link, visit func(m *domain.Merchant, l link, payouts []string)) error {
	byMerchant := map[string][]link{}
	for _, l := range links {
		byMerchant[l.merchant] = append(byMerchant[l.merchant], l)
	}
	for merchant, all := range byMerchant {
		for some := range slices.Chunk(all, payoutsPerView) {
			var numbers []string
			for _, l := range some {
				numbers = append(numbers, l.payout)
			}
			err := s.ViewPayouts(ctx, merchant, numbers, func(m *domain.Merchant) {
				for _, l := range some {
					if p := m.Payouts[l.payout]; p != nil && p.Promise != nil {
						visit(m, l, *p.Promise)
					}
				}
			})
			if err != nil {
				return err
			}
		}
	}
	return nil
}

// paidIn returns the links that are PAID, and were paid in the filter's period.
func paidIn(r *projections.Reader, f statistics.Filter) ([]link, error) {
	var w projections.Where
	w.And("paid_day BETWEEN ? AND ?", cmp.Or(f.From, firstDay), cmp.Or(f.To, lastDay))
	w.Besides("merchant", f.Merchant)
	w.Besides("status", string(domain.Paid))
	return readLinks(r, w)
}

// markRepeats marks the payments whose promise has been counted: an earlier payout of it was paid, and has not come back.
func (s Source) markRepeats(ctx context.Context, facts []fact, paid []link) error {
	repeats := map[int64]bool{}
	err := s.eachPromise(ctx, paid, func(m *domain.Merchant, l link, payouts []string) {
		isPaid := func(no string) bool { return m.Payouts[no].State == domain.Paid }
		repeats[l.position] = slices.ContainsFunc(payouts[:slices.Index(payouts, l.payout)], isPaid)
	})
	for i := range facts {
		facts[i].repeat = repeats[facts[i].position]
	}
	return err
}

// ChangedPromises returns the records of each promise with several payouts, of which one has changed after a position.
// It also returns the position up to which it has looked. merchant is "" for all.
func (s Source) ChangedPromises(ctx context.Context, merchant string, after eventstore.Position) (positions []int64, through eventstore.Position, err error) {
	var changed []link
	err = s.Views.Read(ctx, records.Name, func(r *projections.Reader) (err error) {
		var w projections.Where
		w.And("position > ?", int64(after))
		w.Besides("merchant", merchant)
		through = r.AsOf
		changed, err = readLinks(r, w)
		return err
	})
	if err != nil {
		return nil, 0, err
	}
	members := map[string]bool{}
	err = s.eachPromise(ctx, changed, func(_ *domain.Merchant, _ link, payouts []string) {
		for _, no := range payouts {
			members[no] = true
		}
	})
	if err != nil {
		return nil, 0, err
	}
	for numbers := range slices.Chunk(slices.Sorted(maps.Keys(members)), payoutsPerView) {
		_, err := records.EachBrief(ctx, s.Views, records.Filter{Payouts: numbers}, func(r records.Record) error {
			positions = append(positions, r.RequestedPosition)
			return nil
		})
		if err != nil {
			return nil, 0, err
		}
	}
	return positions, through, nil
}
