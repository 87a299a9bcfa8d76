package domain

import (
	"encoding/binary"
	"errors"
	"fmt"
	"hash/fnv"
	"reflect"
	"strconv"
)

// A snapshot of a merchant is its core (everything but records) with the records
// that are open, and the ledger keeps every other record beside it, to be
// recalled. All are of one revision: the ledger writes what changed since the
// last time, in one step.

var corePacking = packingOf(reflect.TypeFor[Merchant]())

// recordsVersion is raised when the way in which records are written changes.
const recordsVersion = 5

// Shape is a hash of what a state is made of and how it is written, and of
// StateVersion. What was kept under another one can't be read and is made again
// from the events.
func Shape() uint64 { return shapeOf(shapes()) }

// shapes are the versions, the core and every kind of record.
func shapes() []string {
	all := []string{strconv.Itoa(StateVersion), strconv.Itoa(recordsVersion), corePacking.shape}
	for _, t := range []reflect.Type{
		reflect.TypeFor[Payout](), reflect.TypeFor[Order](), reflect.TypeFor[Customer](),
		reflect.TypeFor[Statement](), reflect.TypeFor[Booking](), reflect.TypeFor[PayoutDisputes](),
	} {
		all = append(all, packingOf(t).shape)
	}
	return all
}

func shapeOf(shapes []string) uint64 {
	h := fnv.New64a()
	for _, s := range shapes {
		h.Write(binary.AppendUvarint(nil, uint64(len(s))))
		h.Write([]byte(s))
	}
	return h.Sum64()
}

// AppendCore writes the state without its records.
func (m *Merchant) AppendCore(b []byte) []byte { return corePacking.put(b, reflect.ValueOf(m).Elem()) }

// UnpackCore reads what AppendCore of the same Shape wrote. The open records are
// to be put back with Recall before anything is decided.
func UnpackCore(data []byte) (*Merchant, error) {
	m := new(Merchant)
	if err := unpack(data, func(r *unpacker) { corePacking.get(r, reflect.ValueOf(m).Elem()) }); err != nil {
		return nil, fmt.Errorf("decode state: %w", err)
	}
	return m, nil
}

// find is a record in memory, or nil.
func (m *Merchant) find(k ColdKey) record {
	switch k.Kind {
	case ColdPayout:
		if p := m.Payouts[k.ID]; p != nil {
			return p
		}
	case ColdOrder:
		if o := m.Orders[k.ID]; o != nil {
			return o
		}
	case ColdCustomer:
		if c := m.Customers[k.ID]; c != nil {
			return c
		}
	case ColdStatement:
		if s := m.Statements[k.ID]; s != nil {
			return s
		}
	case ColdBooking:
		if b := m.Bookings[k.ID]; b != nil {
			return b
		}
	case ColdDisputes:
		if d := m.Disputes[k.ID]; d != nil {
			return d
		}
	}
	return nil
}

// Recall puts a record back. One that is in memory stays as it is there: memory
// is never older than what was kept.
func (m *Merchant) Recall(c Cold) error {
	k := ColdKey{c.Kind, c.ID}
	if m.Holds(k) {
		return nil
	}
	r, err := unpackRecord(c.Kind, c.Data)
	if err != nil {
		return fmt.Errorf("recall %s %s of merchant %s: %w", c.Kind, c.ID, m.ID, err)
	}
	switch r := r.(type) {
	case *Payout:
		put(&m.Payouts, c.ID, r)
		m.setDeadline(r, r.Deadline)
	case *Order:
		put(&m.Orders, c.ID, r)
	case *Customer:
		put(&m.Customers, c.ID, r)
	case *Statement:
		put(&m.Statements, c.ID, r)
	case *Booking:
		put(&m.Bookings, c.ID, r)
	case *PayoutDisputes:
		put(&m.Disputes, c.ID, r)
	}
	if at := r.at(); r.isOpen() {
		at.open = true
	} else {
		m.idle(c.Kind, c.ID, at)
	}
	return nil
}

var errKind = errors.New("unknown record kind")

func newRecord(kind string) record {
	switch kind {
	case ColdPayout:
		return &Payout{Challenge: noChallenge}
	case ColdOrder:
		return new(Order)
	case ColdCustomer:
		return new(Customer)
	case ColdStatement:
		return new(Statement)
	case ColdBooking:
		return new(Booking)
	case ColdDisputes:
		return new(PayoutDisputes)
	}
	return nil
}
