// Package todo lists what waits for somebody in a shop. The table in kinds.go declares each kind of task.
package todo

import (
	"cmp"
	"context"
	"log/slog"
	"slices"
	"time"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/payout"
	"github.com/amends-ledger/amends/internal/payout/outstanding"
	"github.com/amends-ledger/amends/internal/report"
	"github.com/amends-ledger/amends/internal/workflow"
	"github.com/amends-ledger/amends/projections"
	"github.com/amends-ledger/amends/projections/records"
)

// tasksShown bounds the list: nobody works through more at once.
const tasksShown = 200

// Lister has what the lists read.
type Lister struct {
	*payout.Preparer
	workflow.Reader
	Reports report.Source
	Owed    outstanding.Source
	Log     *slog.Logger
}

// Caller is whom a list is for, with what only their interface knows.
type Caller struct {
	Merchant  string
	Actor     domain.Actor
	Zone      *time.Location          // the merchant's
	Policy    *domain.PolicyPublished // the merchant's latest; nil if none is published
	IsLive    bool                    // the merchant is not in the sandbox
	Brief     bool                    // tasks get no details but their status and amount
	DetailsOf string                  // a payout whose tasks get their details also in a brief list
	Refusals  bool                    // adds the tasks of the kind EmptyWallet

	May           func(operation string) bool // by the caller's role
	Rights        func(*domain.Merchant, *domain.Payout) domain.ApprovalRights
	Excess        func(*domain.Payout) []types.Failure // describes what approving accepts
	AwaitView     func(name string) error
	HasOpenReturn func(currency string) (bool, error)
	WasLive       func(*records.Record) (bool, error) // the merchant, at the time of a request
}

// tasks are what was found so far for a caller.
type tasks struct {
	Caller
	now  time.Time
	shop shopFacts
	all  []types.Task
	out  types.Tasks

	requesters []string                // see answersFor
	listed     map[string]bool         // the payouts that have a task about their status
	confirming []string                // payouts that wait for their customer, and share their promise
	resends    map[string]string       // the payout that awaits approval, by each other payout of its promise
	expired    map[string]*types.Money // the amount of an expired resend, by the disputed payout
	unreviewed []string                // payout numbers
	typed      []domain.TypedOrder     // of some of those
}

// shopFacts are what the sources in views need of the merchant's state.
type shopFacts struct {
	currency              domain.Currency
	available             int64
	isEmptied             bool // the shop is open, has paid, and has nothing left
	agreement, ownerPhone string
	paidTwice             map[string]bool // both payouts of each open PAID_TWICE break
}

// List returns a caller's tasks. The views of records and statistics must be current.
func (s *Lister) List(ctx context.Context, c Caller) (types.Tasks, error) {
	t := &tasks{Caller: c, now: s.Clock.Now(), expired: map[string]*types.Money{}}
	seen := slices.DeleteFunc(slices.Clone(sources), func(from source) bool { return !from.seenBy(t) })
	err := workflow.View(ctx, s.Ledger, c.Merchant, func(m *domain.Merchant) {
		t.noteShop(m)
		for _, from := range seen {
			if from.inState != nil {
				from.inState(t, m)
			}
		}
	})
	if err != nil {
		return types.Tasks{}, err
	}
	for _, from := range seen {
		if from.inViews == nil {
			continue
		}
		if err := from.inViews(s, ctx, t); err != nil {
			return types.Tasks{}, err
		}
	}
	list := t.list()
	return list, s.addDetails(ctx, t, list.Tasks)
}

func (t *tasks) noteShop(m *domain.Merchant) {
	t.out.Revision, t.requesters = m.Rev, t.answersFor(m)
	t.shop = shopFacts{
		currency: m.Profile.Currency, available: m.Wallet.Available, agreement: m.Agreement.Version, ownerPhone: m.Owner.Phone.Pseudonym,
		isEmptied: m.Service == domain.ServiceIsOpen && m.Wallet.Paid > 0 && m.Wallet.Available == 0,
		paidTwice: map[string]bool{},
	}
	for _, b := range m.Breaks {
		if b.Kind == domain.BreakPaidTwice {
			t.shop.paidTwice[b.Payout], t.shop.paidTwice[b.Other] = true, true
		}
	}
}

func (t *tasks) isAgent() bool { return t.Actor.Role == domain.RoleAgent }

func (t *tasks) isOwner() bool { return t.Actor.Role == domain.RoleOwner }

func (t *tasks) own(by domain.Actor) bool { return by.Role == t.Actor.Role && by.ID == t.Actor.ID }

// list is the answer: first what the caller can do, and of that what ends first.
func (t *tasks) list() types.Tasks {
	end := func(at *time.Time) int64 {
		if at == nil {
			return 1 << 62
		}
		return at.UnixNano()
	}
	slices.SortFunc(t.all, func(a, b types.Task) int {
		if a.Yours != b.Yours {
			return boolOrder(b.Yours) - boolOrder(a.Yours)
		}
		return cmp.Or(cmp.Compare(end(a.Until), end(b.Until)), cmp.Compare(end(b.Since), end(a.Since)), cmp.Compare(a.Kind+a.PayoutNo+a.ID, b.Kind+b.PayoutNo+b.ID))
	})
	t.out.Tasks = []types.Task{}
	shown := map[bool]int{} // unpaid payouts have their own limit, so that neither kind hides the other
	for _, task := range t.all {
		t.out.Total++
		t.out.Yours += boolOrder(task.Yours)
		t.out.Unpaid += boolOrder(task.Unpaid)
		if shown[task.Unpaid] < tasksShown {
			shown[task.Unpaid]++
			t.out.Tasks = append(t.out.Tasks, task)
		}
	}
	return t.out
}

// countUnlisted counts tasks that were not read.
func (t *tasks) countUnlisted(n int, yours bool) {
	t.out.Total += n
	t.out.Yours += n * boolOrder(yours)
}

func boolOrder(b bool) int {
	if b {
		return 1
	}
	return 0
}

// taskOf is the task about a record.
func taskOf(kind Kind, r *records.Record) types.Task {
	return types.Task{Kind: kind, PayoutNo: r.Payout, OrderNo: r.OrderNo, Money: money(r.Amount, r.Currency), By: r.RequestedBy, Status: r.Status, Since: instant(r.ChangedAt)}
}

func money(minor int64, currency string) *types.Money {
	return workflow.WireMoney(domain.Money{Minor: minor, Currency: domain.Currency(currency)})
}

func optionalMoney(n projections.Null, currency string) *types.Money {
	if !n.Valid {
		return nil
	}
	return money(n.V, currency)
}

func instant(i projections.Instant) *time.Time { return workflow.OptionalTime(i.Time()) }
