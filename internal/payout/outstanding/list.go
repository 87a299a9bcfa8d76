// Package outstanding is the list of what customers are owed: unpaid promises, and the rests of upheld cases. The view
// of records finds the candidates, and package domain says which of them are owed, and how much.
//
// Call [Source.Read], let [List.Narrow] select the list's records, and ask [Source.Debts] for their amounts.
// [Warning] words what a merchant would leave behind.
package outstanding

import (
	"context"
	"slices"
	"time"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/workflow"
	"github.com/amends-ledger/amends/ledger"
	"github.com/amends-ledger/amends/projections"
	"github.com/amends-ledger/amends/projections/records"
)

// Source reads the list. The view of records must be current.
type Source struct {
	Ledger *ledger.Ledger
	Views  *projections.DB
	Now    func() time.Time
}

// List is how the list differs from the records that have ended or hang without a payment. Those can be many, so
// they stay in the view.
type List struct {
	Rests   []Rest    // the earliest deadline first
	NotOwed []NotOwed // although their records say unpaid

	now time.Time
}

// Rest is what an upheld case has left to pay, and no payout stands for.
type Rest struct {
	Case   records.Dispute
	Amount int64 // in minor units; 0 if no complaint named one

	Disputed records.Record // only in a List
}

// NotOwed is a transfer that hangs although another has paid its promise, or a resend that expired during a case.
type NotOwed struct {
	records.Record
	Disputed string // the payout of that case
}

// mayNotBeOwed are the statuses of NotOwed.
var mayNotBeOwed = []string{string(domain.Submitted), string(domain.Unknown), string(domain.Expired)}

// Read returns the list of one merchant, or of all ("").
func (s Source) Read(ctx context.Context, merchant string) (*List, error) {
	l := &List{now: s.Now()}
	var err error
	if l.NotOwed, err = s.notOwed(ctx, merchant, l.now); err != nil {
		return nil, err
	}
	if l.Rests, err = s.rests(ctx, merchant, nil, l.now); err != nil {
		return nil, err
	}
	for some := range slices.Chunk(l.Rests, projections.MaxPage) {
		if err := s.addDisputed(ctx, some); err != nil {
			return nil, err
		}
	}
	return l, nil
}

// Narrow makes a filter keep only the records under whose numbers something is owed.
func (l *List) Narrow(f *records.Filter) {
	l.NarrowToPromises(f)
	for i := range l.Rests {
		f.Rests = append(f.Rests, l.Rests[i].Disputed.RequestedPosition)
	}
}

// NarrowToPromises is Narrow without the rests.
func (l *List) NarrowToPromises(f *records.Filter) {
	f.Unpaid, f.Now, f.NotOwed, f.Rests = true, l.now, nil, nil
	for i := range l.NotOwed {
		f.NotOwed = append(f.NotOwed, l.NotOwed[i].RequestedPosition)
	}
}

func (s Source) notOwed(ctx context.Context, merchant string, now time.Time) (all []NotOwed, err error) {
	var related []records.Record // a payout that is a promise by itself is always owed
	filter := records.Filter{Merchant: merchant, Statuses: mayNotBeOwed, Unpaid: true, Now: now}
	_, err = records.Each(ctx, s.Views, filter, func(r records.Record) error {
		if r.MayShareItsPromise() {
			related = append(related, r)
		}
		return nil
	})
	if err != nil {
		return nil, err
	}
	err = s.eachPayout(ctx, related, func(r *records.Record, m *domain.Merchant, p *domain.Payout) {
		if disputed := m.PromiseOf(p).AwaitingRuling(now); disputed != nil {
			all = append(all, NotOwed{Record: *r, Disputed: disputed.No})
		} else if m.DueOn(p, now).Minor == 0 {
			all = append(all, NotOwed{Record: *r})
		}
	})
	return all, err
}

// eachPayout visits the payouts of records in the ledger's state, with one look for each merchant.
func (s Source) eachPayout(ctx context.Context, rows []records.Record, visit func(*records.Record, *domain.Merchant, *domain.Payout)) error {
	for merchant, own := range byMerchant(rows, func(r *records.Record) string { return r.Merchant }) {
		var numbers []string
		for _, r := range own {
			numbers = append(numbers, r.Payout)
		}
		err := s.Ledger.ViewPayouts(ctx, merchant, numbers, func(m *domain.Merchant) {
			for _, r := range own {
				if p := m.Payouts[r.Payout]; p != nil {
					visit(r, m, p)
				}
			}
		})
		if err != nil {
			return err
		}
	}
	return nil
}

func byMerchant[T any](all []T, merchantOf func(*T) string) map[string][]*T {
	groups := map[string][]*T{}
	for i := range all {
		merchant := merchantOf(&all[i])
		groups[merchant] = append(groups[merchant], &all[i])
	}
	return groups
}

// rests takes merchant and payouts as records.OwingRest does.
func (s Source) rests(ctx context.Context, merchant string, payouts []string, now time.Time) (all []Rest, err error) {
	cases, err := records.OwingRest(ctx, s.Views, merchant, payouts)
	if err != nil {
		return nil, err
	}
	amounts, left := map[string]domain.Money{}, map[string]bool{}
	for merchant, own := range byMerchant(cases, func(d *records.Dispute) string { return d.Merchant }) {
		// Unlike a view of the state, a trial loads whichever records the domain turns out to read.
		trial := ledger.Request{Merchant: merchant, Key: workflow.DryKey, Actor: domain.Actor{Role: domain.RoleOwner}, Command: domain.RequestPayout{}}
		err := s.Ledger.Try(ctx, trial, func(m *domain.Merchant, _ domain.Meta, _ *domain.PolicyPublished) {
			for _, d := range own {
				amounts[d.ID], left[d.ID] = m.RestLeft(d.Payout, now)
			}
		})
		if err != nil {
			return nil, err
		}
	}
	for _, d := range cases {
		if left[d.ID] {
			all = append(all, Rest{Case: d, Amount: amounts[d.ID].Minor})
		}
	}
	return all, nil
}

func (s Source) addDisputed(ctx context.Context, rests []Rest) error {
	var filter records.Filter
	for i := range rests {
		filter.Payouts = append(filter.Payouts, rests[i].Case.Payout)
	}
	_, err := records.Each(ctx, s.Views, filter, func(r records.Record) error {
		rests[slices.Index(filter.Payouts, r.Payout)].Disputed = r
		return nil
	})
	return err
}
