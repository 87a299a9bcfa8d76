package todo

import (
	"context"
	"encoding/json"
	"slices"
	"time"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/eventstore"
	"github.com/amends-ledger/amends/projections"
	"github.com/amends-ledger/amends/projections/records"
	"github.com/amends-ledger/amends/projections/wallet"
)

// refusalShown is how long a request that the wallet could not cover stays among the tasks.
const refusalShown = 7 * 24 * time.Hour

func (t *tasks) wantsRefusals() bool { return t.Refusals && !t.isAgent() }

// tasksOfEmptyWallet lists the orders whose request the wallet could not cover, once money has come in, and
// until they get a payout. A refusal promises nothing, so the task is nobody's, and ends by itself.
func (s *Lister) tasksOfEmptyWallet(ctx context.Context, t *tasks) error {
	refused, err := s.refusedForWallet(ctx, t)
	if err != nil || len(refused) == 0 {
		return err
	}
	toppedUp, err := s.lastTopUp(ctx, t)
	if err != nil {
		return err
	}
	seen := map[string]bool{} // an order's newest refusal counts
	for i := 0; i < len(refused) && len(seen) < tasksShown; i++ {
		r := &refused[i]
		if r.OrderNo == "" || seen[r.OrderNo] {
			continue
		}
		if toppedUp < r.RequestedPosition && t.shop.available < r.Amount {
			continue
		}
		seen[r.OrderNo] = true
		forgotten, err := s.isForgotten(ctx, t, r)
		if err != nil {
			return err
		}
		if forgotten {
			t.all = append(t.all, taskOf(EmptyWallet, r))
		}
	}
	return nil
}

// refusedForWallet returns the recent refusals that a top-up can cure, newest first.
func (s *Lister) refusedForWallet(ctx context.Context, t *tasks) (all []records.Record, _ error) {
	isBalance := func(f domain.Failure) bool { return f.Rule == domain.RuleInsufficientBalance }
	for _, rule := range []domain.Rule{domain.RuleInsufficientBalance, domain.RuleArrearsOutstanding} { // the latter decides for an overdrawn wallet
		filter := records.Filter{Merchant: t.Merchant, DecidingRule: string(rule), From: t.now.Add(-refusalShown)}
		page, err := records.Find(ctx, s.Views, filter, projections.PageOptions{Limit: projections.MaxPage})
		if err != nil {
			return nil, err
		}
		for _, r := range page.Rows {
			var failures []domain.Failure
			if err := json.Unmarshal([]byte(r.Failures), &failures); err != nil {
				return nil, err
			}
			if slices.ContainsFunc(failures, isBalance) {
				all = append(all, r)
			}
		}
	}
	slices.SortFunc(all, func(a, b records.Record) int { return int(b.RequestedPosition - a.RequestedPosition) })
	return all, nil
}

// lastTopUp returns its position, or 0 if there was none while refusals are shown.
func (s *Lister) lastTopUp(ctx context.Context, t *tasks) (int64, error) {
	if err := t.AwaitView(wallet.Name); err != nil {
		return 0, err
	}
	filter := wallet.EntryFilter{Merchant: t.Merchant, Categories: []string{wallet.CategoryTopUp}, From: t.now.Add(-refusalShown)}
	page, err := wallet.Entries(ctx, s.Views, filter, projections.PageOptions{Limit: 1})
	if len(page.Rows) == 0 {
		return 0, err
	}
	return page.Rows[0].Position, err
}

// isForgotten reports whether no part of a refused request's purchase has had a payout since. One that then
// failed has its own task. So does an unpaid payout that the request would have replaced.
// A rehearsal from before the shop went live has no customer to forget.
func (s *Lister) isForgotten(ctx context.Context, t *tasks, r *records.Record) (bool, error) {
	if t.IsLive {
		if live, err := t.WasLive(r); err != nil || !live {
			return false, err
		}
	}
	cost, err := s.Purchases.Cost(ctx, r.Merchant, r.OrderNo, s.StoredOrder(ctx, r.Merchant, r.OrderNo))
	if err != nil {
		return false, err
	}
	replaces, err := s.wouldHaveReplaced(ctx, r)
	if err != nil {
		return false, err
	}
	forgotten := true
	filter := records.Filter{Merchant: r.Merchant, Order: r.OrderNo, Parts: map[string][]string{r.Merchant: append([]string{r.OrderNo}, cost.Numbers...)}}
	_, err = records.EachBrief(ctx, s.Views, filter, func(other records.Record) error {
		isLater := other.RequestedPosition > r.RequestedPosition && other.Status != string(domain.Refused)
		hasOwnTask := other.Payout == replaces && other.UnpaidSince(t.now) != 0
		if isLater || hasOwnTask {
			forgotten = false
		}
		return nil
	})
	return forgotten, err
}

// wouldHaveReplaced reads the event, because a record names only what an accepted request replaces.
func (s *Lister) wouldHaveReplaced(ctx context.Context, r *records.Record) (string, error) {
	stored, err := eventstore.EventAt(ctx, s.Store, eventstore.Position(r.RequestedPosition))
	if err != nil {
		return "", err
	}
	e, err := domain.Decode(stored.Type, stored.Version, stored.Data)
	refused, _ := e.(domain.PayoutRefused)
	return refused.Replaces, err
}
