package audit

import (
	"bytes"
	"cmp"
	"context"
	"slices"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/audit/replay"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/eventstore"
	"github.com/amends-ledger/amends/internal/derive/compensation"
	"github.com/amends-ledger/amends/internal/derive/promise"
	"github.com/amends-ledger/amends/projections/records"
)

// maxRefused limits the undisputed refusals in a summary. They count for nothing, and a program can make any number.
const maxRefused = 20

// order is what a replay needs of a payout's order.
type order struct {
	summary *types.Compensation   // with other customers' rows
	scope   replay.Scope          // without them
	events  []eventstore.Recorded // of the scope
}

func (s *Handlers) orderOf(ctx context.Context, stream string, record *records.Story) (*order, error) {
	l := lookup{Handlers: s, merchant: record.Merchant, stream: stream, payouts: []string{record.Payout}}
	if err := l.run(ctx, record.OrderNo); err != nil {
		return nil, err
	}
	customer, err := s.customerOf(ctx, record.Merchant, record.OrderNo)
	if err != nil {
		return nil, err
	}
	summary, err := compensation.SummarizeOrder(record.Payout, l.events, s.Clock.Now(), customer)
	if err != nil {
		return nil, err
	}
	summary.Orders, summary.RefusedOmitted = l.used, l.omitted
	scope := replay.Scope{Orders: l.used, RefusedOmitted: l.omitted, Accounts: map[string]string{}}
	if s.IsSimulated(types.SandboxRail) {
		compensation.DiscountSimulated(summary)
	} else {
		scope.Sandbox = slices.ContainsFunc(summary.Rows, func(r types.CompensationRow) bool { return r.Simulated })
	}
	masked := map[string]string{}
	for _, r := range summary.Rows {
		if masked[r.Payee], _, err = s.Privacy.MaskedPayee(ctx, record.Merchant, r.Payee); err != nil {
			return nil, err
		}
	}
	for _, r := range compensation.WithOwnAccounts(summary, record.Payout) {
		if r.OtherCustomer {
			scope.OthersOmitted++
			continue
		}
		if r.Result != compensation.ResultRest {
			scope.Numbers = append(scope.Numbers, r.Number)
		}
		if r.Payee != "" {
			scope.Accounts[r.Payee] = masked[r.Payee]
		}
	}
	compensation.NamePayees(summary, masked)
	return &order{summary, scope, compensation.Select(l.events, scope.Numbers, scope.Orders)}, nil
}

// lookup finds the events of an order, of its parts, and of the payouts on other orders that its cases link.
type lookup struct {
	*Handlers
	merchant, stream string
	orders, payouts  []string // both grow while they are read
	used             []string // the orders with a row; only those numbers are in the log anyway
	refused          []refusal
	omitted          int
	events           []eventstore.Recorded
}

type refusal struct {
	payout   string
	position int64
}

func (l *lookup) run(ctx context.Context, orderNo string) error {
	if l.merchant != "" {
		err := l.Ledger.ViewPayouts(ctx, l.merchant, l.payouts, func(m *domain.Merchant) {
			l.orders = appendNew(nil, cmp.Or(m.Payouts[l.payouts[0]], &domain.Payout{Order: orderNo}).Order)
		})
		if err != nil {
			return err
		}
	}
	for i := 0; i < len(l.orders); i++ {
		if err := l.readOrder(ctx, l.orders[i]); err != nil {
			return err
		}
	}
	if len(l.payouts) > 1 { // the ledger may be ahead of the view
		if err := l.WaitForTail(ctx, records.Name); err != nil {
			return err
		}
	}
	slices.SortFunc(l.refused, func(a, b refusal) int { return cmp.Compare(b.position, a.position) })
	for i, r := range l.refused {
		if i < maxRefused {
			l.payouts = appendNew(l.payouts, r.payout)
		} else if r.payout != l.payouts[0] {
			l.omitted++
		}
	}
	for i := 0; i < len(l.payouts); i++ {
		if err := l.readPayout(ctx, l.payouts[i]); err != nil {
			return err
		}
	}
	slices.Sort(l.used)
	slices.SortFunc(l.events, func(a, b eventstore.Recorded) int { return cmp.Compare(a.Revision, b.Revision) })
	l.events = slices.CompactFunc(l.events, func(a, b eventstore.Recorded) bool { return a.Revision == b.Revision })
	return nil
}

func (l *lookup) readOrder(ctx context.Context, no string) error {
	parts, err := l.Finder.Numbers(ctx, l.merchant, no)
	if err != nil {
		return err
	}
	l.orders = appendNew(l.orders, parts...)
	var elsewhere []int64
	err = l.Ledger.ViewOrder(ctx, l.merchant, no, func(m *domain.Merchant) {
		o := cmp.Or(m.Orders[no], &domain.Order{})
		l.orders = appendNew(l.orders, o.Linked...)
		for _, p := range o.Payouts {
			l.used = appendNew(l.used, no)
			if p.Elsewhere != nil {
				elsewhere = append(elsewhere, p.Elsewhere.Began)
			} else { // the view lacks the order of a payout that a restore had lost
				l.payouts = appendNew(l.payouts, p.Payout)
			}
		}
	})
	if err != nil {
		return err
	}
	_, err = records.Each(ctx, l.Views, records.Filter{Merchant: l.merchant, Order: no}, func(r records.Record) error {
		l.used = appendNew(l.used, no)
		if r.Status == string(domain.Refused) && r.Irregular == 0 {
			l.refused = append(l.refused, refusal{r.Payout, r.RequestedPosition})
		} else {
			l.payouts = appendNew(l.payouts, r.Payout)
		}
		return nil
	})
	if err != nil {
		return err
	}
	events, err := l.eventsAt(ctx, l.stream, elsewhere)
	l.events = append(l.events, events...)
	return err
}

func (l *lookup) readPayout(ctx context.Context, no string) error {
	record, err := l.Story(ctx, l.merchant, no)
	if err != nil { // it may have been requested since
		if err := l.WaitForTail(ctx, records.Name); err != nil {
			return err
		}
		if record, err = l.Story(ctx, l.merchant, no); err != nil {
			return err
		}
	}
	revisions, err := l.revisionsOf(ctx, &record)
	if err != nil {
		return err
	}
	events, err := l.eventsAt(ctx, l.stream, revisions)
	l.events = append(l.events, events...)
	if err != nil || l.merchant == "" {
		return err
	}
	l.payouts = appendNew(l.payouts, promise.FollowUps([]string{no}, events)...)
	return l.Ledger.ViewDisputes(ctx, l.merchant, no, func(m *domain.Merchant) {
		if p := m.Payouts[no]; p != nil {
			for _, member := range m.PromiseOf(p).Summary(m.At).Payouts {
				l.payouts = appendNew(l.payouts, member.No)
			}
		}
		l.payouts = appendNew(l.payouts, domain.PayoutOfDispute(m.CaseSettledBy(no)))
	})
}

func appendNew(all []string, more ...string) []string {
	for _, s := range more {
		if s != "" && !slices.Contains(all, s) {
			all = append(all, s)
		}
	}
	return all
}

func (s *Handlers) eventsAt(ctx context.Context, stream string, revisions []int64) (all []eventstore.Recorded, err error) {
	for _, revision := range revisions {
		for e, err := range s.Store.ReadStream(ctx, stream, revision, eventstore.ReadOptions{Limit: 1}) {
			if err != nil {
				return nil, err
			}
			e.Data, e.Meta = bytes.Clone(e.Data), bytes.Clone(e.Meta)
			all = append(all, e)
		}
	}
	return all, nil
}
