package domain

// Orders, customers, statements, bookings, disputes and closed payouts would grow for ever. They
// leave memory as from a cache: the ledger keeps them on disk (Keep), and puts them back
// (Recall) when a decision reads them (WithRecords) or before it folds an event that changes
// them (AppendAffected). So no limit ever forgets, and no decision depends on what is in memory.
//
// Open payouts, and orders and customers that have some, do not leave: a
// payout's end must find what it gives back to.

// Kinds of records that leave memory.
const (
	ColdPayout    = "payout"
	ColdOrder     = "order"
	ColdCustomer  = "customer"
	ColdStatement = "statement"
	ColdBooking   = "booking"
	ColdDisputes  = "disputes" // of a payout number
)

// ColdKey names a record of a merchant.
type ColdKey struct {
	Kind string
	ID   string // payout no., order no., customer pseudonym, statement id, or what Needs names a booking
}

// Cold is a record as the ledger keeps it. Data is what Keep wrote.
type Cold struct {
	Kind, ID string
	Data     []byte
}

// resident is what a record in memory knows of its place in the cache. It is no
// part of the state: decisions never read it.
type resident struct {
	queued bool   // in the queue of what may leave
	used   bool   // since it was queued or last passed over
	open   bool   // among the open records of the last snapshot
	marked uint32 // the Keep that writes down, or wrote down, its last change
	kept   uint32 // the last Keep that wrote it down
}

// retirees is the queue of records that may leave memory, each in it once.
type retirees struct {
	keys []ColdKey
	head int
}

func (q *retirees) push(k ColdKey) {
	if q.head > len(q.keys)/2 { // more than half is free: move up
		n := copy(q.keys, q.keys[q.head:])
		clear(q.keys[n:])
		q.keys, q.head = q.keys[:n], 0
	}
	q.keys = append(q.keys, k)
}

func (q *retirees) pop() (k ColdKey, ok bool) {
	if q.head == len(q.keys) {
		return ColdKey{}, false
	}
	k, q.keys[q.head] = q.keys[q.head], ColdKey{}
	q.head++
	return k, true
}

// idle says that a record may leave memory from now on, or was used once more.
func (m *Merchant) idle(kind, id string, r *resident) {
	if r.queued {
		r.used = true
		return
	}
	r.queued, r.used = true, false
	m.closed.push(ColdKey{kind, id})
}

// Idle is the number of records that could leave memory, at the most.
func (m *Merchant) Idle() int { return len(m.closed.keys) - m.closed.head }

// Records is the number of records in memory.
func (m *Merchant) Records() int {
	return len(m.Payouts) + len(m.Orders) + len(m.Customers) + len(m.Statements) + len(m.Bookings) + len(m.Disputes)
}

// Retire takes up to max records out of memory, those that were not used for
// longest first, and says which. Those that are not kept as they are stay (see Mark).
// It looks at 4 × max records at most.
func (m *Merchant) Retire(max int) []ColdKey {
	var out []ColdKey
	for range min(m.Idle(), 4*max) {
		if len(out) == max {
			break
		}
		k, _ := m.closed.pop()
		if m.retire(k) {
			out = append(out, k)
		}
	}
	return out
}

// retire takes one record out, unless it is open again (it comes back to the
// queue when it is idle), was used (it gets a second turn) or is not kept as it is.
func (m *Merchant) retire(k ColdKey) (gone bool) {
	r := m.find(k)
	at := r.at()
	switch {
	case r.isOpen():
		at.queued = false
		return false
	case at.used || !m.isKept(at):
		at.used = false
		m.closed.push(k)
		return false
	}
	switch k.Kind {
	case ColdPayout:
		delete(m.Payouts, k.ID)
	case ColdOrder:
		delete(m.Orders, k.ID)
	case ColdCustomer:
		delete(m.Customers, k.ID)
	case ColdStatement:
		delete(m.Statements, k.ID)
	case ColdBooking:
		delete(m.Bookings, k.ID)
	case ColdDisputes:
		delete(m.Disputes, k.ID)
	}
	return true
}

func put[T any](records *map[string]*T, id string, v *T) {
	if *records == nil {
		*records = map[string]*T{}
	}
	(*records)[id] = v
}

// Holds tells whether a record is in memory.
func (m *Merchant) Holds(k ColdKey) bool {
	switch k.Kind {
	case ColdPayout:
		return m.Payouts[k.ID] != nil
	case ColdOrder:
		return m.Orders[k.ID] != nil
	case ColdCustomer:
		return m.Customers[k.ID] != nil
	case ColdStatement:
		return m.Statements[k.ID] != nil
	case ColdBooking:
		return m.Bookings[k.ID] != nil
	case ColdDisputes:
		return m.Disputes[k.ID] != nil
	}
	return false
}
