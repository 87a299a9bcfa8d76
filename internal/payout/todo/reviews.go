package todo

import (
	"cmp"
	"context"
	"slices"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/eventstore"
	"github.com/amends-ledger/amends/projections"
	"github.com/amends-ledger/amends/projections/exposure"
	"github.com/amends-ledger/amends/projections/records"
	"github.com/amends-ledger/amends/rails"
)

// addReviewSigns compares each payout under review with those that it replaces, and with the others on its purchase.
func (s *Lister) addReviewSigns(ctx context.Context, merchant string, rows []records.Record, tasks map[string]*types.Task) error {
	rows = slices.DeleteFunc(slices.Clone(rows), func(r records.Record) bool { return tasks[r.Payout].Kind != Review })
	for i, r := range rows {
		request, err := s.requestOf(ctx, &r)
		if err != nil {
			return err
		}
		tasks[r.Payout].SameExternal = request.SameExternalAs
		if tasks[r.Payout].SameAmount, err = s.sameAmountAs(ctx, &r, request.Order); err != nil {
			return err
		}
		if err := s.compareWithReplaced(ctx, tasks[r.Payout], &rows[i]); err != nil {
			return err
		}
	}
	return nil
}

// sameAmountAs returns an earlier payout of the same amount that still counts against the purchase, or "". The
// request's SameAmountAs cannot tell: it is absent after an approval or a case, and stays if that payout fails.
func (s *Lister) sameAmountAs(ctx context.Context, r *records.Record, decidedOn *domain.OrderFacts) (string, error) {
	if r.OrderNo == "" {
		return "", nil
	}
	cost, err := s.Purchases.Cost(ctx, r.Merchant, r.OrderNo, s.StoredOrder(ctx, r.Merchant, r.OrderNo))
	if err != nil {
		return "", err
	}
	numbers := cost.Numbers
	if decidedOn != nil { // a request may list parts that the stored order lacks
		numbers = slices.Concat(numbers, domain.Each(decidedOn.Parts))
	}
	counted, err := exposure.PayoutsOn(ctx, s.Views, r.Merchant, numbers)
	for _, other := range slices.Backward(counted) {
		if other.Position < r.RequestedPosition && other.Amount == r.Amount {
			return other.Payout, err
		}
	}
	return "", err
}

// compareWithReplaced follows the whole chain, so that an attempt in between cannot hide a change.
func (s *Lister) compareWithReplaced(ctx context.Context, t *types.Task, r *records.Record) error {
	if r.Replaces == "" {
		return nil
	}
	account, err := s.accountOfRecord(ctx, r)
	if err != nil {
		return err
	}
	for later := r; later.Replaces != ""; {
		found, err := s.recordsOf(ctx, r.Merchant, []string{later.Replaces})
		earlier := found[later.Replaces]
		if err != nil || earlier == nil || earlier.RequestedPosition >= later.RequestedPosition {
			return err
		}
		mistyped := earlier.Status == string(domain.Cancelled)
		if earlier.Amount != r.Amount && !mistyped {
			t.EarlierMoney = money(earlier.Amount, earlier.Currency)
		}
		before, err := s.accountOfRecord(ctx, earlier)
		if err == nil && holderChanged(before, account) {
			t.EarlierPayee, _, err = s.Privacy.MaskedPayee(ctx, r.Merchant, earlier.Payee)
		}
		if err != nil {
			return err
		}
		later = earlier
	}
	return nil
}

// accountOfRecord is zero if the payout has no account, or if that was erased.
func (s *Lister) accountOfRecord(ctx context.Context, r *records.Record) (rails.Account, error) {
	if r.Payee == "" {
		return rails.Account{}, nil
	}
	text, err := s.Privacy.Value(ctx, r.Merchant, r.Payee)
	account, _ := rails.ReadAccount(text, s.Privacy.AccountKinds()...)
	return account, err
}

// holderChanged goes by the account itself where a name is missing.
func holderChanged(before, now rails.Account) bool {
	switch {
	case before.ID == "" || now.ID == "":
		return false
	case before.Name == "" || now.Name == "":
		return before.Identity() != now.Identity()
	}
	return domain.FoldWord(before.Name) != domain.FoldWord(now.Name)
}

// addOtherOrders notes an account's other orders if only the requester says whose this order is. It reads
// the request, because the order may have been given a customer since.
func (s *Lister) addOtherOrders(ctx context.Context, t *types.Task, r *records.Record, others int) error {
	if t.Kind != Review || others <= 0 {
		return nil
	}
	request, err := s.requestOf(ctx, r)
	if err != nil {
		return err
	}
	if request.Order == nil || request.Order.Customer == "" {
		t.OtherOrders = others
	}
	return nil
}

func (s *Lister) requestOf(ctx context.Context, r *records.Record) (domain.PayoutRequested, error) {
	stored, err := eventstore.EventAt(ctx, s.Store, eventstore.Position(r.RequestedPosition))
	if err != nil {
		return domain.PayoutRequested{}, err
	}
	event, err := domain.Decode(stored.Type, stored.Version, stored.Data)
	request, _ := event.(domain.PayoutRequested)
	return request, err
}

func (t *tasks) noteUnreviewed(m *domain.Merchant) {
	t.unreviewed, t.typed = slices.Clone(m.Owner.Unreviewed), slices.Clone(m.Owner.Typed)
	for _, a := range m.Agents {
		t.unreviewed = append(t.unreviewed, a.Unreviewed...)
		t.typed = append(t.typed, a.Typed...)
	}
}

// compareTypedOrders returns how the real orders differ from typed ones, by payout. It holds back the review of one
// whose order may yet arrive. No hook in an upload could notice that an order never does.
func (s *Lister) compareTypedOrders(ctx context.Context, t *tasks) map[string]domain.TypedVerdict {
	verdicts := map[string]domain.TypedVerdict{}
	policy := &cmp.Or(t.Policy, &domain.PolicyPublished{}).Policy
	for _, typed := range t.typed {
		verdicts[typed.Payout] = typed.Compare(s.Purchases.Counting(ctx, t.Merchant, typed.Order), policy, t.now)
	}
	t.unreviewed = slices.DeleteFunc(t.unreviewed, func(no string) bool { return verdicts[no] == domain.TypedAwaited })
	return verdicts
}

// tasksOfReviews lists the payouts that await the owner's review.
func (s *Lister) tasksOfReviews(ctx context.Context, t *tasks) error {
	for _, task := range t.all {
		if task.DisputeKind != "" { // its review waits for the outcome
			t.unreviewed = slices.DeleteFunc(t.unreviewed, func(no string) bool { return no == task.PayoutNo })
		}
	}
	verdicts := s.compareTypedOrders(ctx, t)
	if len(t.unreviewed) == 0 {
		return nil
	}
	t.out.Reviews = len(t.unreviewed)
	slices.SortFunc(t.unreviewed, func(a, b string) int { return cmp.Or(cmp.Compare(verdicts[b], verdicts[a]), cmp.Compare(a, b)) }) // contradicted ones first
	shown := t.unreviewed[:min(len(t.unreviewed), tasksShown)]
	t.countUnlisted(len(t.unreviewed)-len(shown), true)
	page, err := records.Find(ctx, s.Views, records.Filter{Merchant: t.Merchant, Payouts: shown}, projections.PageOptions{Limit: tasksShown})
	for i := range page.Rows {
		task := taskOf(Review, &page.Rows[i])
		task.Yours, task.Since = true, instant(page.Rows[i].RequestedAt)
		task.Detail = string(verdicts[task.PayoutNo])
		if page.Rows[i].Recovered > 0 {
			task.Detail = "paid_back"
		}
		t.all = append(t.all, task)
	}
	return err
}
