package exhaustive

import (
	"fmt"
	"maps"
	"reflect"

	"github.com/amends-ledger/amends/domain"
)

// entry is an event of a log. Logs that begin alike share their entries.
type entry struct {
	event    domain.Event
	meta     domain.Meta
	previous *entry

	index, ofCommand int32 // among the events of its command, and how many those are
}

// ledger is a merchant's log and its state. Copies share the state until they record an event.
type ledger struct {
	last  *entry
	state *domain.Merchant
	owned bool
	// probing is set in a copy that only answers a question, where restarts are not worth their time.
	probing  bool
	inMemory bool // no record is evicted
}

func fold(last *entry) *domain.Merchant {
	if last == nil {
		return domain.NewMerchant("m1")
	}
	m := fold(last.previous)
	domain.Apply(m, last.event, last.meta, m.Rev+1)
	return m
}

// give decides a command and records its events. It decides twice, the second time with every record
// evicted that may be, and returns an error if memory makes a difference.
func (l *ledger) give(c domain.Command, meta domain.Meta, policy *domain.PolicyPublished) (events []domain.Event, invalid, memory error) {
	events, meta, invalid = domain.Decide(l.state, c, meta, policy)
	if changesState(events) && !l.owned {
		l.state, l.owned = fold(l.last), true
	}
	if l.probing || l.inMemory {
		l.record(l.state, events, meta)
		return events, invalid, nil
	}

	cold := evicted(l.state)
	var again []domain.Event
	load := func(k domain.ColdKey) error {
		share(cold, l.state, k)
		return nil
	}
	_ = cold.WithRecords(nil, load, func() { again, _, _ = domain.Decide(cold, c, meta, policy) })
	if !reflect.DeepEqual(events, again) {
		return nil, invalid, fmt.Errorf("%s is decided differently after a restart", domain.CommandName(c))
	}
	if !changesState(events) {
		return events, invalid, nil
	}

	mustNotExist := func(k domain.ColdKey) error {
		if l.state.Holds(k) {
			return fmt.Errorf("the events of %s read a %s that was not loaded", domain.CommandName(c), k.Kind)
		}
		return nil
	}
	memory = cold.WithRecords(nil, mustNotExist, func() { l.record(cold, events, meta) })
	l.state = reunited(cold, l.state)
	return events, invalid, memory
}

func (l *ledger) record(m *domain.Merchant, events []domain.Event, meta domain.Meta) {
	if !changesState(events) {
		return
	}
	for i, e := range events {
		domain.Apply(m, e, meta, m.Rev+1)
		l.last = &entry{e, meta, l.last, int32(i), int32(len(events))}
	}
}

func changesState(events []domain.Event) bool {
	for _, e := range events {
		if !isRefusal(e) {
			return true
		}
	}
	return false
}

func isRefusal(e domain.Event) bool {
	switch e.(type) {
	case domain.PayoutRefused, domain.CommandRefused:
		return true
	}
	return false
}

// evicted returns a shallow copy of the state with only the records that never leave memory.
func evicted(m *domain.Merchant) *domain.Merchant {
	cold := *m
	cold.Payouts = keep(m.Payouts, func(p *domain.Payout) bool { return p.IsOpen() || !p.Deadline.IsZero() })
	cold.Orders = keep(m.Orders, func(o *domain.Order) bool { return o.Open > 0 })
	cold.Customers = keep(m.Customers, func(c *domain.Customer) bool { return c.Open > 0 })
	cold.Statements, cold.Bookings, cold.Disputes = nil, nil, nil
	return &cold
}

func keep[R any](records map[string]*R, stays func(*R) bool) map[string]*R {
	kept := maps.Clone(records)
	maps.DeleteFunc(kept, func(_ string, r *R) bool { return !stays(r) })
	return kept
}

// share loads a record, if it exists.
func share(cold, whole *domain.Merchant, k domain.ColdKey) {
	switch k.Kind {
	case domain.ColdPayout:
		add(&cold.Payouts, k.ID, whole.Payouts[k.ID])
	case domain.ColdOrder:
		add(&cold.Orders, k.ID, whole.Orders[k.ID])
	case domain.ColdCustomer:
		add(&cold.Customers, k.ID, whole.Customers[k.ID])
	case domain.ColdStatement:
		add(&cold.Statements, k.ID, whole.Statements[k.ID])
	case domain.ColdBooking:
		add(&cold.Bookings, k.ID, whole.Bookings[k.ID])
	case domain.ColdDisputes:
		add(&cold.Disputes, k.ID, whole.Disputes[k.ID])
	default:
		panic("no record has the kind " + k.Kind)
	}
}

// reunited gives cold all the records that it was without.
func reunited(cold, whole *domain.Merchant) *domain.Merchant {
	addAll(&cold.Payouts, whole.Payouts)
	addAll(&cold.Orders, whole.Orders)
	addAll(&cold.Customers, whole.Customers)
	addAll(&cold.Statements, whole.Statements)
	addAll(&cold.Bookings, whole.Bookings)
	addAll(&cold.Disputes, whole.Disputes)
	return cold
}

func addAll[R any](to *map[string]*R, from map[string]*R) {
	for id, r := range from {
		add(to, id, r)
	}
}

func add[R any](to *map[string]*R, id string, r *R) {
	if r == nil {
		return
	}
	if *to == nil {
		*to = map[string]*R{}
	}
	(*to)[id] = r
}
