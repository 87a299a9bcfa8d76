package domain

import "iter"

// A record that is not in memory may still exist (see retire.go). Rules therefore read records only
// through the accessors of this file, which note each miss for WithRecords.

// WithRecords calls decide, and repeats that until it has run with every existing record that it reads
// in memory. decide is a function around [Decide] that does nothing but assign its results. Afterwards
// the records that its events change are in memory too.
//
// load puts a record back with [Merchant.Recall], and does nothing if there is none. It is called
// between the attempts, once for a key. hint may be nil: its [Needs] only save attempts.
func (m *Merchant) WithRecords(hint Command, load func(ColdKey) error, decide func()) error {
	l := loader{m: m, load: load, absent: map[ColdKey]bool{}}
	if hint != nil {
		if _, err := l.loadAll(Needs(hint)); err != nil {
			return err
		}
		if _, err := l.loadAll(m.NeedsMore(hint)); err != nil {
			return err
		}
	}
	for {
		missed, finished := m.attempt(decide)
		found, err := l.loadAll(missed)
		if err != nil {
			return err
		}
		if found {
			continue
		}
		if !finished {
			decide() // no record explains the panic, so the caller gets it, with its stack
		}
		return nil
	}
}

type loader struct {
	m      *Merchant
	load   func(ColdKey) error
	absent map[ColdKey]bool
}

// loadAll reports whether it has brought a record into memory.
func (l *loader) loadAll(keys []ColdKey) (found bool, err error) {
	for _, k := range keys {
		if l.absent[k] || l.m.Holds(k) {
			continue
		}
		if err := l.load(k); err != nil {
			return false, err
		}
		if l.m.Holds(k) {
			found = true
		} else {
			l.absent[k] = true
		}
	}
	return found, nil
}

// attempt returns the records that decide did not find. A rule may rely on a record that must exist,
// such as a payout's order, so a miss can end the attempt with a panic.
func (m *Merchant) attempt(decide func()) (missed []ColdKey, finished bool) {
	m.missed = &missed
	defer func() {
		_ = recover() // see WithRecords
		m.missed = nil
	}()
	decide()
	return missed, true
}

func (m *Merchant) noteMiss(kind, id string) {
	if m.missed != nil && id != "" {
		*m.missed = append(*m.missed, ColdKey{kind, id})
	}
}

// noteAffected notes the records that folding the events would miss: Apply cannot be repeated.
func (m *Merchant) noteAffected(events []Event) {
	if m.missed == nil {
		return
	}
	var room [8]ColdKey
	for _, e := range events {
		for _, k := range m.AppendAffected(room[:0], e) {
			if !m.Holds(k) {
				m.noteMiss(k.Kind, k.ID)
			}
		}
	}
}

func findIn[R any](m *Merchant, records map[string]*R, kind, id string) *R {
	r := records[id]
	switch {
	case r != nil:
	case m.original != nil:
		m.copyRecord(ColdKey{kind, id})
		r = records[id]
	default:
		m.noteMiss(kind, id)
	}
	return r
}

// startEmpty gives a preview maps of its own. findIn relies on none of them being nil.
func (m *Merchant) startEmpty() {
	m.Payouts, m.Orders, m.Customers = map[string]*Payout{}, map[string]*Order{}, map[string]*Customer{}
	m.Statements, m.Bookings, m.Disputes = map[string]*Statement{}, map[string]*Booking{}, map[string]*PayoutDisputes{}
}

// These return nil if there is no such record.

func (m *Merchant) findPayout(no string) *Payout { return findIn(m, m.Payouts, ColdPayout, no) }
func (m *Merchant) findOrder(no string) *Order   { return findIn(m, m.Orders, ColdOrder, no) }
func (m *Merchant) findBooking(id string) *Booking {
	return findIn(m, m.Bookings, ColdBooking, id)
}

func (m *Merchant) findCustomer(id string) *Customer {
	return findIn(m, m.Customers, ColdCustomer, id)
}

func (m *Merchant) findStatement(id string) *Statement {
	return findIn(m, m.Statements, ColdStatement, id)
}

func (m *Merchant) findDisputes(no string) *PayoutDisputes {
	return findIn(m, m.Disputes, ColdDisputes, no)
}

// openPayout returns nil unless the payout is open. Open payouts never leave memory, so it loads nothing.
func (m *Merchant) openPayout(no string) *Payout {
	if p := m.Payouts[no]; p != nil && p.IsOpen() {
		return p
	}
	return nil
}

// openPayouts yields the open payouts in no particular order.
func (m *Merchant) openPayouts() iter.Seq[*Payout] {
	return func(yield func(*Payout) bool) {
		for _, p := range m.Payouts {
			if p.IsOpen() && !yield(p) {
				return
			}
		}
	}
}

func (m *Merchant) addPayout(p *Payout)                      { put(&m.Payouts, p.No, p) }
func (m *Merchant) addOrder(no string, o *Order)             { put(&m.Orders, no, o) }
func (m *Merchant) addCustomer(id string, c *Customer)       { put(&m.Customers, id, c) }
func (m *Merchant) addStatement(id string, s *Statement)     { put(&m.Statements, id, s) }
func (m *Merchant) addBooking(id string, b *Booking)         { put(&m.Bookings, id, b) }
func (m *Merchant) addDisputes(no string, d *PayoutDisputes) { put(&m.Disputes, no, d) }
