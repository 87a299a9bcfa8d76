package ledger

import (
	"context"
	"fmt"
	"time"

	"github.com/amends-ledger/amends/domain"
)

// CheckBatch is the dry run of commands of one merchant: each is decided as if
// those before it had been stored, and nothing is recorded. The receipts have no
// position. Keys are not looked up: a row that was sent before is decided anew.
//
// It decides on a copy of what the commands read, so it holds the merchant up for
// a moment only. Commands that look at every payout (CloseService) see those alone
// that other commands of the batch name.
func (l *Ledger) CheckBatch(ctx context.Context, merchant string, rs []Request) ([]Result, error) {
	results := make([]Result, len(rs))
	tasks := make([]*task, len(rs))
	var reads []domain.Command
	var records []domain.ColdKey
	for i, r := range l.withEarlierRows(rs) {
		if r.Merchant != merchant {
			return nil, &domain.Invalid{Field: "merchant", Why: "all commands of a batch must be for the same merchant"}
		}
		if tasks[i], results[i].Err = l.ready(ctx, r); results[i].Err == nil {
			reads = append(reads, r.Command)
			records = append(records, domain.ColdKey{Kind: domain.ColdPayout, ID: domain.PayoutNo(tasks[i].meta.ID)})
		}
	}
	c, err := l.copyState(ctx, merchant, reads, records)
	if err != nil {
		return nil, err
	}
	for i, t := range tasks {
		if t != nil {
			results[i] = l.checkOn(c.m, c.zone, t, c.load)
		}
	}
	return results, nil
}

// stateCopy is a merchant's state for dry runs outside its loop.
type stateCopy struct {
	m    *domain.Merchant
	zone *time.Location
	load func(domain.ColdKey) error // copies a further record: see domain.Merchant.WithRecords
}

// copyState copies these records, and those that the commands are likely to read.
func (l *Ledger) copyState(ctx context.Context, merchant string, reads []domain.Command, records []domain.ColdKey) (stateCopy, error) {
	var state []byte
	absent := map[domain.ColdKey]bool{}
	look := l.newTask()
	look.merchant, look.stream, look.reads, look.records = merchant, domain.MerchantStream(merchant), reads, records
	look.look = func(m *domain.Merchant) { state = scratch(m, reads, records, absent) }
	if err := l.carryOut(ctx, look).Err; err != nil {
		return stateCopy{}, err
	}
	m, err := domain.UnmarshalState(state)
	if err != nil {
		return stateCopy{}, err
	}
	if err := l.freshPolicies(ctx); err != nil {
		return stateCopy{}, err
	}
	zone, err := l.zone(m.Profile.Zone)
	if err != nil {
		return stateCopy{}, fmt.Errorf("calendar of %s: %w", domain.MerchantStream(merchant), err)
	}
	load := func(k domain.ColdKey) error {
		if absent[k] {
			return nil
		}
		return l.copyRecord(ctx, merchant, k, m)
	}
	return stateCopy{m, zone, load}, nil
}

// copyRecord adds a record of a merchant, if it exists, to a copy of its state.
func (l *Ledger) copyRecord(ctx context.Context, merchant string, k domain.ColdKey, to *domain.Merchant) error {
	var record []byte
	t := l.newTask()
	t.merchant, t.stream, t.records = merchant, domain.MerchantStream(merchant), []domain.ColdKey{k}
	t.look = func(m *domain.Merchant) { record, _ = m.AppendRecord(nil, k) }
	if err := l.carryOut(ctx, t).Err; err != nil {
		return err
	}
	return recallRecords(to, record)
}

// ready stamps a request that can be decided.
func (l *Ledger) ready(ctx context.Context, r Request) (*task, error) {
	if err := l.payable(ctx, &r); err != nil {
		return nil, err
	}
	if err := l.checkZone(r.Command); err != nil {
		return nil, err
	}
	if _, ok := r.Command.(domain.CompareSMS); ok {
		return nil, &domain.Invalid{Field: "command", Why: "CompareSMS is internal to the ledger and cannot be submitted"}
	}
	return l.stamp(r)
}

// checkOn decides a task on a state of its own, and folds what it leads to.
func (l *Ledger) checkOn(m *domain.Merchant, zone *time.Location, t *task, load func(domain.ColdKey) error) Result {
	t.meta.Zone = zone
	var (
		events []domain.Event
		meta   domain.Meta
		err    error
	)
	decide := func() { events, meta, err = l.decide(m, t.command, t.meta) }
	if loadErr := m.WithRecords(nil, load, decide); loadErr != nil {
		return Result{Err: loadErr}
	}
	if err != nil {
		return Result{Err: err}
	}
	first, last := m.Rev+1, int64(-1)
	for _, e := range events {
		last = m.Rev + 1
		domain.Apply(m, e, meta, last)
	}
	return Result{Receipt: Receipt{
		Merchant: t.merchant, Stream: t.stream, ID: t.meta.ID, First: first, Last: last, Events: events,
		EffectiveAt: meta.EffectiveAt, RecordedAt: meta.RecordedAt,
	}}
}

// scratch is a state with only these records and those that the commands are likely to read. It notes
// which of them are absent.
func scratch(m *domain.Merchant, reads []domain.Command, records []domain.ColdKey, absent map[domain.ColdKey]bool) []byte {
	few := *m
	few.Payouts, few.Orders = map[string]*domain.Payout{}, map[string]*domain.Order{}
	few.Customers, few.Statements = map[string]*domain.Customer{}, map[string]*domain.Statement{}
	few.Bookings, few.Disputes = map[string]*domain.Booking{}, map[string]*domain.PayoutDisputes{}
	take := func(keys []domain.ColdKey) {
		for _, k := range keys {
			switch {
			case !m.Holds(k):
				absent[k] = true
			case k.Kind == domain.ColdPayout:
				few.Payouts[k.ID] = m.Payouts[k.ID]
			case k.Kind == domain.ColdOrder:
				few.Orders[k.ID] = m.Orders[k.ID]
			case k.Kind == domain.ColdCustomer:
				few.Customers[k.ID] = m.Customers[k.ID]
			case k.Kind == domain.ColdStatement:
				few.Statements[k.ID] = m.Statements[k.ID]
			case k.Kind == domain.ColdBooking:
				few.Bookings[k.ID] = m.Bookings[k.ID]
			case k.Kind == domain.ColdDisputes:
				few.Disputes[k.ID] = m.Disputes[k.ID]
			}
		}
	}
	take(records)
	for _, c := range reads {
		take(domain.Needs(c))
		take(few.NeedsMore(c)) // not m, which names only the records that it lacks itself
	}
	for _, o := range few.Orders { // a request may replace a payout that is still at its provider
		for _, standing := range o.Payouts {
			if p := m.Payouts[standing.Payout]; p != nil && p.IsOpen() {
				few.Payouts[p.No] = p
			}
		}
	}
	state, err := few.MarshalState()
	if err != nil {
		panic("ledger: a state can't be encoded: " + err.Error()) // plain fields only
	}
	return state
}
