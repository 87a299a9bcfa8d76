package sandbox

import (
	"context"
	"fmt"

	"github.com/amends-ledger/amends/internal/storage/pgsql"
	"github.com/amends-ledger/amends/rails"
)

// booking is a payment on its way into the shared book.
type booking struct {
	rails.Payment
	fault   Fault
	checked bool // against the standing orders; else it is booked only while there are none
}

// Pay implements rails.Rail. It answers when the payment is durable in the book.
func (s *Shared) Pay(ctx context.Context, p rails.Payment) (rails.Result, error) {
	e, err := s.pay(ctx, p)
	if err != nil {
		return rails.Result{}, fmt.Errorf("pay %s: %w", p.Reference, err)
	}
	return e.result(), nil
}

func (s *Shared) pay(ctx context.Context, p rails.Payment) (*Entry, error) {
	if err := valid(p); err != nil {
		return nil, err
	}
	b := booking{Payment: p}
	e, err := s.bookings.Ask(ctx, b)
	if e == nil && err == nil {
		b.checked = true
		err = s.db.Repeat(ctx, func(ctx context.Context, l pgsql.Look) (err error) {
			b.fault, err = takeFault(ctx, l, &p)
			return err
		})
		if err == nil && b.fault.Kind != LoseRequest {
			e, err = s.bookings.Ask(ctx, b)
		}
	}
	switch {
	case err != nil:
		return nil, err
	case b.fault.losesAnswer():
		return nil, ErrTimeout
	case e.Merchant != p.Merchant || e.Money != p.Money || e.Payee != p.Payee || e.Note != p.Note:
		return nil, ErrOtherContent
	}
	return e, nil
}

// The update changes nothing, but returns the entry that a reference has already. Rows are inserted in one order,
// or two nodes would wait for each other.
const bookShared = `INSERT INTO ~demo_rail (reference, merchant, amount, currency, payee, note, state, code, why)
	SELECT reference, merchant, amount, currency, payee, note, state, code, why
	FROM unnest($1::text[], $2::text[], $3::bigint[], $4::text[], $5::text[], $6::text[], $7::text[], $8::text[], $9::text[], $10::boolean[])
		AS b (reference, merchant, amount, currency, payee, note, state, code, why, checked)
	WHERE checked OR NOT EXISTS (SELECT FROM ~demo_rail_faults) ORDER BY reference COLLATE "C"
	ON CONFLICT (reference) DO UPDATE SET state = demo_rail.state RETURNING ` + entryColumns

// book returns the entry of each payment, or nil if it must be checked first. It fails for a reference that is
// repeated, whose callers then ask one by one.
func (s *Shared) book(ctx context.Context, all []booking) ([]*Entry, error) {
	var references, merchants, currencies, payees, notes, states, codes, whys []string
	var amounts []int64
	var checked []bool
	for _, b := range all {
		references, merchants = append(references, b.Reference), append(merchants, b.Merchant)
		amounts, currencies = append(amounts, b.Money.Minor), append(currencies, string(b.Money.Currency))
		payees, notes = append(payees, b.Payee), append(notes, b.Note)
		states, codes, whys = append(states, b.fault.state()), append(codes, b.fault.code()), append(whys, b.fault.Why)
		checked = append(checked, b.checked)
	}
	booked := map[string]*Entry{}
	err := s.db.Write(ctx, func(ctx context.Context, l pgsql.Look) error {
		clear(booked)
		var e Entry
		return l.Each(ctx, e.fields(), func() error { booked[e.Reference] = new(e); return nil },
			bookShared, references, merchants, amounts, currencies, payees, notes, states, codes, whys, checked)
	})
	entries := make([]*Entry, len(all))
	for i, b := range all {
		entries[i] = booked[b.Reference]
	}
	return entries, err
}
