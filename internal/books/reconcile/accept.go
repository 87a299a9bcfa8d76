package reconcile

import (
	"cmp"
	"context"
	"maps"
	"slices"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/workflow"
	"github.com/amends-ledger/amends/ledger"
	"github.com/amends-ledger/amends/projections/wallet"
)

// Acceptance selects differences whose steps are to be taken.
type Acceptance struct {
	IDs      []string
	Why      string // for the step explain
	Payout   string // that the one selected credit belongs to
	Merchant string // whose wallet takes the entries that may be several merchants'
}

// Accept takes the steps of differences, after checking them all. Each becomes a decision of its own, so
// one can be undone alone, and an interrupted request leaves the others in the list.
func (b Books) Accept(ctx context.Context, files Originals, q BankQuery, r ledger.Request, a Acceptance) (ledger.Receipt, error) {
	a.IDs = slices.Compact(slices.Sorted(slices.Values(a.IDs)))
	r.Command = requestFor(newID(a), a.Why)
	return b.checked(ctx, &r, func() error {
		m, err := b.match(ctx, files, q)
		if err != nil {
			return err
		}
		selected, err := m.selected(a)
		if err != nil {
			return err
		}
		var steps []func() error
		for _, d := range selected {
			own := r
			own.Key = workflow.KeyOrNew("")
			step, err := b.prepare(ctx, m, own, d, a)
			if err != nil {
				return err
			}
			steps = append(steps, step)
		}
		for _, step := range steps {
			if err := step(); err != nil {
				return err
			}
		}
		return nil
	})
}

// requestFor is the command that stores a request's key. Its ID is no item's, so it decides nothing.
func requestFor(id, why string) domain.DecideReconciliation {
	return domain.DecideReconciliation{Action: domain.ReconcilePair, Items: []string{id}, Why: why}
}

// selected returns the differences to accept. A payout's debit comes before what came back of it, and
// a fee before its refund.
func (m *matcher) selected(a Acceptance) (all []*difference, err error) {
	for _, id := range a.IDs {
		i := slices.IndexFunc(m.differences, func(d *difference) bool { return d.id == id })
		switch items := m.byID[id]; {
		case a.Payout != "" && len(a.IDs) > 1:
			return nil, ErrNotItsPayout
		case a.Payout != "" && items != nil && items[0].open():
			all = append(all, &difference{heading: heading{step: stepAssign, payout: a.Payout}, items: items})
		case i < 0:
			return nil, ErrNotOpen
		default:
			all = append(all, m.differences[i])
		}
	}
	slices.SortStableFunc(all, func(a, b *difference) int {
		return cmp.Compare(total(filter(a.items, (*openItem).isRow)), total(filter(b.items, (*openItem).isRow)))
	})
	return all, nil
}

// prepare checks a difference's step, and returns the function that takes it.
func (b Books) prepare(ctx context.Context, m *matcher, r ledger.Request, d *difference, a Acceptance) (func() error, error) {
	switch d.step {
	case stepPair:
		return func() error { return b.pairSuggested(ctx, m, r, d) }, nil
	case stepExplain:
		if a.Why == "" {
			return nil, &domain.Invalid{Field: "why", Why: "must not be empty"}
		}
		explain := domain.DecideReconciliation{Action: domain.ReconcileExplain, Items: idsOf(d.items), Rows: m.rowIDs(d.items), Why: a.Why}
		return func() error { return b.record(ctx, r, "", explain) }, nil
	case stepBook:
		r.Merchant = cmp.Or(d.merchant, a.Merchant)
		return b.prepareBooking(ctx, m, r, d)
	case stepReturn, stepAssign:
		return b.prepareCredit(ctx, m, r, d)
	case stepReassign:
		if len(a.IDs) > 1 { // two lines may have the same rival
			return nil, ErrNotItsPayout
		}
		return b.prepareReassignment(ctx, m, r, m.contestIn(d))
	case stepRepayment:
		minor, _ := signedMinor(d.breaks[0].Theirs.Amount, m.Currency)
		r.Merchant = d.merchant
		r.Command = domain.RecordRecovery{Payout: d.payout, Money: domain.Money{Minor: minor, Currency: m.Currency}, BankReference: d.breaks[0].RailID}
		_, err := workflow.DryRun(ctx, b.Ledger, r)
		return func() error { return b.doAll(ctx, []ledger.Request{r}) }, err
	case stepClose:
		return func() error { return b.doAll(ctx, closings(r, d.breaks)) }, nil
	}
	return nil, ErrNoStep
}

// pairSuggested pairs day by day, so that a corrected file reopens only the day that it changes.
func (b Books) pairSuggested(ctx context.Context, m *matcher, r ledger.Request, d *difference) error {
	byDay := map[string][]*openItem{}
	for pair := range slices.Chunk(d.items, 2) {
		byDay[pair[0].day] = append(byDay[pair[0].day], pair...)
	}
	var groups [][]*openItem
	for _, day := range slices.Sorted(maps.Keys(byDay)) {
		groups = append(groups, byDay[day])
	}
	if d.kind != matchingEntry {
		return b.pair(ctx, m, r, "", groups...)
	}
	r.Command = domain.DecideReconciliation{Action: domain.ReconcilePair, Items: idsOf(d.items), Rows: m.rowIDs(d.items)}
	return b.doAll(ctx, []ledger.Request{r})
}

func (b Books) prepareBooking(ctx context.Context, m *matcher, r ledger.Request, d *difference) (func() error, error) {
	sum := total(d.items)
	entry := domain.AdjustWallet{Category: d.category, Money: domain.Money{Minor: max(sum, -sum), Currency: m.Currency}, Reference: "bank-" + m.Day + "-" + newID(r.Key)[:8]}
	pairing, err := m.booking(r.Merchant, entry, d.items)
	r.Command = entry
	return func() error {
		if _, err := workflow.DryRun(ctx, b.Ledger, r); err != nil { // only now, since a refund needs its fee
			return err
		}
		if err := b.record(ctx, r, "", pairing); err != nil {
			return err
		}
		return b.doAll(ctx, []ledger.Request{r})
	}, err
}

// prepareCredit gives a credit its payout's number. The whole amount is a return; a part opens a break,
// which asks who sent it. The pairing applies once the books have the money.
func (b Books) prepareCredit(ctx context.Context, m *matcher, r ledger.Request, d *difference) (func() error, error) {
	row := d.items[0]
	if len(d.items) > 1 || row.kind != unbookedCredit || row.awaits != "" || d.payout == "" {
		return nil, ErrNotItsPayout
	}
	var payment wallet.Entry
	var began string // its payment may be booked long after the debit
	var kept int64   // by the customer, according to the books
	_, err := wallet.EachEntry(ctx, b.Reader.Views, wallet.EntryFilter{Currency: string(m.Currency), Payout: d.payout}, func(e wallet.Entry) error {
		began = cmp.Or(began, e.Day)
		if e.Category == wallet.CategoryPaid {
			payment = e
		}
		kept -= e.Change()
		return nil
	})
	entry := m.creditID(d.payout, row.minor)
	booked := m.byID[entry]
	switch {
	case err != nil:
		return nil, err
	case payment.Payout == "" || began > addDays(row.day, 1): // the bank's day may lag
		return nil, ErrNotItsPayout
	case !m.owners.mayOwn(payment.Merchant, row):
		return nil, ErrOtherShop
	case booked != nil:
		return func() error { return b.pair(ctx, m, r, d.payout, []*openItem{row, booked[0]}) }, nil
	case row.minor > kept:
		return nil, ErrNotItsPayout
	}
	imports, err := b.statementsOf(ctx, r, []pairedLine{{payment.Merchant, d.payout, row, row.minor}})
	pairing := domain.DecideReconciliation{Action: domain.ReconcilePair, Items: []string{row.id, entry}, Rows: []string{m.rowID(row), ""}, Why: d.payout}
	return func() error {
		if err := b.record(ctx, r, payoutMark, pairing); err != nil {
			return err
		}
		return b.doAll(ctx, imports)
	}, err
}

// creditID is the ID that a payout's item has, or will have, for money that came back and is not yet paired.
func (m *matcher) creditID(payout string, minor int64) string {
	for nth := 0; ; nth++ {
		id := m.itemID(payout, -minor, nth)
		if known := m.byID[id]; known == nil || known[0].open() {
			return id
		}
	}
}
