package reconcile

import (
	"cmp"
	"context"
	"errors"
	"maps"
	"slices"
	"strconv"
	"strings"
	"sync"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/eventstore"
	"github.com/amends-ledger/amends/internal/workflow"
	"github.com/amends-ledger/amends/ledger"
	"github.com/amends-ledger/amends/projections/wallet"
)

// Reasons for rejecting a decision.
var (
	ErrNotOpen      = errors.New("an item is already booked, paired or explained, or has changed; retrieve the reconciliation again")
	ErrUnbalanced   = errors.New("the two sides do not have the same amount")
	ErrWrongKind    = errors.New("a payout cannot be explained, and only statement rows that no open break is about can be booked")
	ErrMaybeBooked  = errors.New("the books have an open entry that may be these rows; pair, explain or reverse that entry first")
	ErrOtherShop    = errors.New("a row belongs to the account or the payout of another merchant; use that merchant's wallet")
	ErrNoStep       = errors.New("the step of a difference cannot be accepted; take it as the list describes")
	ErrNotItsPayout = errors.New("select one open credit, and name a payout that was paid before it and has not come back, of at least its amount")
)

// Decisions are what people have decided in the bank reconciliation.
type Decisions struct {
	inForce   []decision      // oldest first
	withdrawn map[string]bool // files
}

type decision struct {
	types.BankDecisionMade
	items []string
	rows  []string // see domain.DecideReconciliation; nil in decisions of earlier releases

	revision  int64 // of its first event
	ofPayouts bool  // a pairing that may have imported statement lines
}

// Marks in the idempotency keys of a decision's further events.
const (
	partMark   = ":part:"   // follows the decision's ID
	payoutMark = "payouts:" // follows partMark in a pairing of payouts
	moreMark   = ":more:"   // follows the key of the event that this one continues
)

// decisionID is the same for all events of one request, so that they are undone together.
func decisionID(key string) string {
	if id, _, isPart := strings.Cut(key, partMark); isPart {
		return id
	}
	return newID(key)
}

// decisionLog has the decisions up to some revision of their stream.
type decisionLog struct {
	mu        sync.Mutex
	next      int64 // revision
	all       Decisions
	requested map[string]bool // by decision
	at        map[string]int  // index in inForce, by key
}

// Decisions reads them from the log, so all nodes have the same.
func (b Books) Decisions(ctx context.Context) (Decisions, error) {
	l := &b.Bank.decisions
	l.mu.Lock()
	defer l.mu.Unlock()
	if l.at == nil {
		l.all.withdrawn, l.requested, l.at = map[string]bool{}, map[string]bool{}, map[string]int{}
	}
	for rec, err := range b.Reader.Store.ReadStream(ctx, domain.ReconciliationStream, l.next, eventstore.ReadOptions{}) {
		if err != nil {
			return Decisions{}, err
		}
		event, err := domain.Decode(rec.Type, rec.Version, rec.Data)
		meta, _, metaErr := domain.DecodeMeta(rec.Meta)
		if err := cmp.Or(err, metaErr); err != nil {
			return Decisions{}, err
		}
		if e, ok := event.(domain.ReconciliationDecided); ok {
			l.add(e, meta, rec.Revision)
		}
		l.next = rec.Revision + 1
	}
	all := Decisions{slices.Clone(l.all.inForce), maps.Clone(l.all.withdrawn)}
	for i, d := range all.inForce { // the request of a booking is in its merchant's stream
		all.inForce[i].Booked = d.Action == domain.ReconcilePair && !l.requested[d.ID] && !d.ofPayouts
	}
	return all, nil
}

func (l *decisionLog) add(e domain.ReconciliationDecided, meta domain.Meta, revision int64) {
	all := &l.all
	switch e.Action {
	case domain.ReconcileWithdraw:
		for _, id := range e.Items {
			all.withdrawn[id] = true
		}
	case domain.ReconcileUndo:
		clear(l.at)
		all.inForce = slices.DeleteFunc(all.inForce, func(d decision) bool { return slices.Contains(e.Items, d.ID) })
	case domain.ReconcilePair, domain.ReconcileExplain:
		first, _, _ := strings.Cut(meta.Key, moreMark)
		if i, continues := l.at[first]; continues {
			d := &all.inForce[i]
			d.items, d.rows = append(d.items, e.Items...), append(d.rows, e.Rows...)
			return
		}
		if strings.Contains(meta.Key, partMark) {
			l.at[meta.Key] = len(all.inForce)
		}
		made := types.BankDecisionMade{ID: decisionID(meta.Key), Action: e.Action, Why: e.Why, By: meta.Actor.String(), At: meta.EffectiveAt}
		l.requested[made.ID] = l.requested[made.ID] || !strings.Contains(meta.Key, partMark)
		ofPayouts, last := strings.Contains(meta.Key, partMark+payoutMark), len(all.inForce)-1
		if !ofPayouts && last >= 0 && all.inForce[last].ofPayouts && all.inForce[last].ID == made.ID { // its request repeats it
			return
		}
		all.inForce = append(all.inForce, decision{made, e.Items, e.Rows, revision, ofPayouts})
	}
}

// checked issues a request after its check, which may complete it, while no other decision is made on any node. A retry
// gets its stored answer, although its items are no longer open.
func (b Books) checked(ctx context.Context, r *ledger.Request, check func() error) (receipt ledger.Receipt, err error) {
	b.Bank.deciding.Lock()
	defer b.Bank.deciding.Unlock()
	release, err := b.Lock(ctx, domain.ReconciliationStream)
	if err != nil {
		return receipt, err
	}
	defer release()
	receipt, err = workflow.DryRun(ctx, b.Ledger, *r)
	switch {
	case err != nil || receipt.Repeated:
	case len(receipt.Events) == 0: // its reference is booked
		err = ErrNotOpen
	default:
		err = check()
	}
	if err != nil && receipt.Refusal() == nil { // a refusal is recorded
		return receipt, err
	}
	r.BindKey = true
	return workflow.Do(ctx, b.Ledger, *r)
}

// Decide records a decision. q is the reconciliation that lists its items. What a withdrawal or an
// undo reverses is booked first, so that a retry after a crash finishes it.
func (b Books) Decide(ctx context.Context, files Originals, q BankQuery, r ledger.Request, d domain.DecideReconciliation) (ledger.Receipt, error) {
	d.Items = slices.Compact(slices.Sorted(slices.Values(d.Items)))
	r.Command = d
	return b.checked(ctx, &r, func() error {
		if d.Action == domain.ReconcileWithdraw || d.Action == domain.ReconcileUndo {
			return b.takeBack(ctx, files, q, r, d)
		}
		m, items, err := b.openItems(ctx, files, q, d.Items)
		ofPayouts := slices.ContainsFunc(items, (*openItem).ofPayout)
		switch {
		case err != nil:
			return err
		case d.Action == domain.ReconcilePair && total(items) != 0:
			return ErrUnbalanced
		case d.Action == domain.ReconcilePair && m.owners.crosses(items):
			return ErrOtherShop
		case d.Action == domain.ReconcileExplain && ofPayouts:
			return ErrWrongKind
		case ofPayouts:
			return b.pair(ctx, m, r, d.Why, items)
		}
		d.Rows = q.rowIDs(items)
		if slices.Equal(idsOf(items), d.Items) {
			r.Command = d
			return nil
		}
		d.Items = idsOf(items) // the ID of a sum does not last, so its items are recorded too
		return b.record(ctx, r, "", d)
	})
}

func (q BankQuery) rowIDs(items []*openItem) (ids []string) {
	for _, it := range items {
		ids = append(ids, q.rowID(it))
	}
	return ids
}

// record stores a decision beside a request. A long one takes several events.
func (b Books) record(ctx context.Context, r ledger.Request, mark string, whole domain.DecideReconciliation) error {
	key := decisionID(r.Merchant+r.Key) + partMark + mark + workflow.KeyOrNew("")
	for from := 0; from < len(whole.Items); from += domain.MaxDecidedItems {
		d, to := whole, min(from+domain.MaxDecidedItems, len(whole.Items))
		d.Items, d.Rows = whole.Items[from:to], whole.Rows[from:to]
		r.Merchant, r.Key, r.Command = "", key, d
		if from > 0 {
			r.Key += moreMark + strconv.Itoa(from)
		}
		if _, err := workflow.Do(ctx, b.Ledger, r); err != nil {
			return err
		}
	}
	return nil
}

// BookRows books statement rows as one entry. Their pairing is recorded first and applies once the entry
// exists, so a crash never leaves a booked row open.
func (b Books) BookRows(ctx context.Context, files Originals, q BankQuery, r ledger.Request, a domain.AdjustWallet, ids []string) (ledger.Receipt, error) {
	r.Command = a
	return b.checked(ctx, &r, func() error {
		m, rows, err := b.openItems(ctx, files, q, ids)
		if err != nil {
			return err
		}
		pairing, err := m.booking(r.Merchant, a, rows)
		if err != nil {
			return err
		}
		return b.record(ctx, r, "", pairing)
	})
}

// booking checks that an entry books exactly some rows, and returns their pairing with it.
func (m *matcher) booking(merchant string, a domain.AdjustWallet, rows []*openItem) (d domain.DecideReconciliation, err error) {
	entry := entryItem(wallet.Entry{Merchant: merchant, Category: a.Category, Reference: a.Reference, Amount: a.Money.Minor})
	switch {
	case a.Settles || slices.ContainsFunc(rows, func(it *openItem) bool { return !m.bookable(it) }):
		return d, ErrWrongKind
	case slices.ContainsFunc(rows, func(it *openItem) bool { return !m.owners.mayOwn(merchant, it) }):
		return d, ErrOtherShop
	case m.maybeBooked(rows):
		return d, ErrMaybeBooked
	case a.Category == domain.AdjustWriteOff || total(rows) != -entry.minor:
		return d, ErrUnbalanced
	}
	return domain.DecideReconciliation{
		Action: domain.ReconcilePair, Items: append(idsOf(rows), m.itemID(entry.id, entry.minor, 0)), Rows: append(m.rowIDs(rows), ""),
	}, nil
}

// bookable is true of a row, and of a payout's difference whose break was closed without an entry. Money
// that came back is recorded on its payout instead.
func (m *matcher) bookable(it *openItem) bool {
	if !it.bankHasMore() {
		return it.isRow()
	}
	credited := slices.ContainsFunc(it.parts.rows, func(p part) bool { return p.minor > 0 })
	cameBack := credited && it.minor > 0 && it.merchant != ""
	return !cameBack && !slices.ContainsFunc(m.breaks, func(b merchantBreak) bool { return strings.HasPrefix(b.Reference, it.reference) })
}

// openItems returns a reconciliation, and its items that IDs stand for, each once, by ID.
func (b Books) openItems(ctx context.Context, files Originals, q BankQuery, ids []string) (m *matcher, items []*openItem, err error) {
	if m, err = b.match(ctx, files, q); err != nil {
		return nil, nil, err
	}
	for _, id := range slices.Compact(slices.Sorted(slices.Values(ids))) {
		if m.byID[id] == nil || !m.byID[id][0].open() {
			return nil, nil, ErrNotOpen
		}
		items = append(items, m.byID[id]...)
	}
	slices.SortFunc(items, func(a, b *openItem) int { return cmp.Compare(a.id, b.id) })
	return m, slices.Compact(items), nil
}
