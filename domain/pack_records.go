package domain

import "reflect"

// record is a part of a state that is kept by itself and can leave memory.
type record interface {
	at() *resident
	isOpen() bool // it can't be missing from memory
}

func (r *resident) at() *resident { return r }

func (p *Payout) isOpen() bool         { return p.IsOpen() || !p.Deadline.IsZero() }
func (o *Order) isOpen() bool          { return o.Open > 0 }
func (c *Customer) isOpen() bool       { return c.Open > 0 }
func (s *Statement) isOpen() bool      { return false }
func (b *Booking) isOpen() bool        { return false }
func (d *PayoutDisputes) isOpen() bool { return false }

// recordPackings has the packing of each kind of record.
var recordPackings = map[string]packing{
	ColdPayout:    packingOf(reflect.TypeFor[Payout]()),
	ColdOrder:     packingOf(reflect.TypeFor[Order]()),
	ColdCustomer:  packingOf(reflect.TypeFor[Customer]()),
	ColdStatement: packingOf(reflect.TypeFor[Statement]()),
	ColdBooking:   packingOf(reflect.TypeFor[Booking]()),
	ColdDisputes:  packingOf(reflect.TypeFor[PayoutDisputes]()),
}

func packRecord(b []byte, kind string, r record) []byte {
	return recordPackings[kind].put(b, reflect.ValueOf(r).Elem())
}

func unpackRecord(kind string, data []byte) (record, error) {
	r := newRecord(kind)
	if r == nil {
		return nil, errKind
	}
	err := unpack(data, func(u *unpacker) { recordPackings[kind].get(u, reflect.ValueOf(r).Elem()) })
	if p, isPayout := r.(*Payout); isPayout && *p.Challenge == *noChallenge {
		p.Challenge = noChallenge
	}
	return r, err
}
