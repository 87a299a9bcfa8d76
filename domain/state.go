package domain

import (
	"cmp"
	"encoding/json"
	"fmt"
	"iter"
	"maps"
	"slices"
)

// StateVersion is raised when a field of Merchant changes its meaning. Evidence bundles of
// another version cannot be replayed, so a new field does not raise it: Shape discards the snapshots.
const StateVersion = 3

// MarshalState writes the whole state as JSON, to compare or copy it. Records that left memory
// (Retire) are not in it. The same state gives the same bytes.
func (m *Merchant) MarshalState() ([]byte, error) {
	data, err := json.Marshal(m)
	if err != nil {
		return nil, fmt.Errorf("encode state of merchant %s: %w", m.ID, err)
	}
	return data, nil
}

// UnmarshalState reads what MarshalState of the same StateVersion wrote.
func UnmarshalState(data []byte) (*Merchant, error) {
	m := &Merchant{}
	if err := json.Unmarshal(data, m); err != nil {
		return nil, fmt.Errorf("decode state: %w", err)
	}
	m.rebuild()
	return m, nil
}

// rebuild makes anew what is derived from the state and not written with it.
func (m *Merchant) rebuild() {
	m.closed, m.timers = retirees{}, nil
	for _, p := range inOrderOfRequest(maps.Values(m.Payouts)) {
		if !p.IsOpen() {
			m.idle(ColdPayout, p.No, &p.resident)
		}
		m.setDeadline(p, p.Deadline)
	}
	for id, s := range m.Statements {
		m.idle(ColdStatement, id, &s.resident)
	}
	for id, b := range m.Bookings {
		m.idle(ColdBooking, id, &b.resident)
	}
	for no, d := range m.Disputes {
		m.idle(ColdDisputes, no, &d.resident)
	}
	for no, o := range m.Orders {
		if o.Open == 0 {
			m.idle(ColdOrder, no, &o.resident)
		}
	}
	for id, c := range m.Customers {
		if c.Open == 0 {
			m.idle(ColdCustomer, id, &c.resident)
		}
	}
}

func inOrderOfRequest(payouts iter.Seq[*Payout]) []*Payout {
	return slices.SortedFunc(payouts, func(a, b *Payout) int {
		return cmp.Or(a.RequestedAt.Compare(b.RequestedAt), cmp.Compare(a.No, b.No))
	})
}
