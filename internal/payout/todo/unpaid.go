package todo

import (
	"cmp"
	"context"
	"encoding/json"
	"slices"
	"strings"
	"time"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/derive/eventtypes"
	"github.com/amends-ledger/amends/internal/derive/promise"
	"github.com/amends-ledger/amends/internal/payout"
	"github.com/amends-ledger/amends/internal/payout/outstanding"
	"github.com/amends-ledger/amends/projections"
	"github.com/amends-ledger/amends/projections/records"
)

// decisionShown is how long a requester is told that somebody approved, rejected or cancelled their payout.
const decisionShown = 7 * 24 * time.Hour

// mayBeUnpaid adds PAID, because a payment may have reached somebody else.
var mayBeUnpaid = append([]string{string(domain.Paid)}, payout.Ended...)

// answersFor returns the requesters whose payouts are the caller's, as records name them: the caller,
// and the automated agents whose approver they are.
func (t *tasks) answersFor(m *domain.Merchant) []string {
	caller := domain.Actor{Role: t.Actor.Role, ID: t.Actor.ID}
	if t.isOwner() {
		caller.ID = m.Owner.ID
	}
	all := []string{caller.String()}
	if t.isOwner() {
		all = append(all, string(domain.RoleOwner))
	}
	for id, a := range m.Agents {
		if a.Automated() && m.ApproverOf(a) == caller {
			all = append(all, domain.Actor{Role: domain.RoleAgent, ID: id}.String())
		}
	}
	return all
}

// tasksOfUnpaid adds the list of what customers are owed. Its open payouts have come from the state.
func (s *Lister) tasksOfUnpaid(ctx context.Context, t *tasks) error {
	list, err := s.Owed.Read(ctx, t.Merchant)
	if err != nil {
		return err
	}
	filter := records.Filter{Merchant: t.Merchant, Statuses: mayBeUnpaid}
	if t.isAgent() {
		filter.Requesters = t.requesters
	}
	list.NarrowToPromises(&filter)
	page, err := records.Find(ctx, s.Views, filter, projections.PageOptions{Limit: tasksShown})
	if err != nil {
		return err
	}
	yours := t.May("request-payout")
	t.noteNotOwed(list.NotOwed)
	for i := range list.Rests {
		if rest := &list.Rests[i]; !t.isAgent() || slices.Contains(t.requesters, rest.Disputed.RequestedBy) {
			t.all = append(t.all, t.restTask(rest, &rest.Disputed, yours))
		}
	}
	for i := range page.Rows {
		task, err := s.unpaidTask(ctx, &page.Rows[i])
		if err != nil {
			return err
		}
		task.Yours = yours
		t.addEnded(task)
	}
	if page.Next == "" {
		return nil
	}
	count, _, err := records.CountUnpaid(ctx, s.Views, filter)
	unlisted := max(0, count-len(page.Rows))
	t.countUnlisted(unlisted, yours)
	t.out.Unpaid += unlisted
	return err
}

// noteNotOwed keeps the task of a hanging transfer, which is no debt, and leaves an expired resend to its case.
func (t *tasks) noteNotOwed(all []outstanding.NotOwed) {
	for _, r := range all {
		if r.Disputed != "" {
			t.expired[r.Disputed] = money(r.Amount, r.Currency)
		}
		if i := slices.IndexFunc(t.all, func(task types.Task) bool { return task.PayoutNo == r.Payout }); i >= 0 {
			t.all[i].Unpaid = false
		}
	}
}

// restTask is the task of a rest, which is about the disputed payout.
func (c *Caller) restTask(rest *outstanding.Rest, disputed *records.Record, yours bool) types.Task {
	task := taskOf(Dispute, disputed)
	task.ID, task.Detail, task.Unpaid, task.Yours = rest.Case.ID, domain.DisputeUnderpaid, true, yours
	task.Since = instant(rest.Case.ResolvedAt)
	task.Money = optionalMoney(projections.Null{V: rest.Amount, Valid: rest.Amount > 0}, rest.Case.Currency)
	if c.May("list-disputes") {
		task.OpenedBy = rest.Case.OpenedBy
	}
	return task
}

// IsRest reports whether a task is the rest of an upheld case.
func IsRest(t *types.Task) bool { return t.Kind == Dispute && t.Detail == domain.DisputeUnderpaid }

// addEnded adds the task of a payout that has ended, unless it has one: as unpaid, or because the state still had it as open.
func (t *tasks) addEnded(task types.Task) {
	if !t.listed[task.PayoutNo] {
		t.listed[task.PayoutNo] = true
		t.all = append(t.all, task)
	}
}

// unpaidTask is the task of a payout whose customer is unpaid. Its kind is the payout's status.
func (s *Lister) unpaidTask(ctx context.Context, r *records.Record) (task types.Task, err error) {
	task = taskOf(strings.ToLower(r.Status), r)
	task.Unpaid, task.Since, task.Simulated = true, instant(r.UnpaidAt), r.Voided == 1
	task.Detail, task.ProviderError = cmp.Or(r.FailureCode, r.FailureWhy), payout.ProviderErrorOf(r)
	switch domain.PayoutState(r.Status) {
	case domain.Submitted:
		task.Kind, task.Since = Pending, instant(r.RequestedAt)
	case domain.Unknown:
		task.Since = instant(r.RequestedAt)
	case domain.Paid:
		task.Kind = Misdirected
	case domain.Expired:
		task.Detail, task.StoppedBy, err = s.expiredIn(ctx, r)
	}
	return task, err
}

// expiredIn returns the status in which a payout expired, and the rule that had kept it there, if any.
func (s *Lister) expiredIn(ctx context.Context, r *records.Record) (status, stoppedBy string, err error) {
	story, err := records.Show(ctx, s.Views, r.Merchant, r.Payout)
	if err != nil {
		return "", "", err
	}
	for _, step := range story.Steps {
		var details records.Details
		if err := json.Unmarshal([]byte(cmp.Or(step.Details, "{}")), &details); err != nil {
			return "", "", err
		}
		obstacles := promise.Obstacles(details.Failures)
		isAttempt := step.Type == heldBackType || slices.Contains(stepsToGoOn, details.Command)
		switch {
		case step.Type == domain.TypeName(domain.PayoutExpired{}):
			return details.State, stoppedBy, nil
		case isAttempt && len(obstacles) > 0:
			stoppedBy = string(obstacles[0].Rule)
		case slices.Contains(progressTypes, step.Type):
			stoppedBy = ""
		}
	}
	return "", "", nil
}

var (
	heldBackType  = domain.TypeName(domain.PayoutHeldBack{})
	progressTypes = eventtypes.Of(domain.SMSConfirmed{}, domain.PayoutApproved{}, domain.PayoutAuthorized{}, domain.PayoutClaimed{})
	stepsToGoOn   = []string{domain.CommandName(domain.ConfirmSMS{}), domain.CommandName(domain.ApprovePayout{}), domain.CommandName(domain.ClaimPayout{})}
)

// tasksOfDecisions tells the caller which of their payouts somebody else has rejected or cancelled
// lately, until they are requested again. If the owner pays less instead, it says how much.
func (s *Lister) tasksOfDecisions(ctx context.Context, t *tasks) error {
	filter := records.DecisionFilter{Merchant: t.Merchant, From: t.now.Add(-decisionShown), Told: t.requesters}
	page, err := records.FindDecisions(ctx, s.Views, filter, projections.PageOptions{Limit: tasksShown})
	if err != nil {
		return err
	}
	var numbers []string
	for _, d := range page.Rows {
		numbers = append(numbers, d.Payout)
	}
	byNumber, err := s.recordsOf(ctx, t.Merchant, numbers)
	if err != nil {
		return err
	}
	replacements, err := s.replacementsOf(ctx, t.Merchant, byNumber)
	if err != nil {
		return err
	}
	for _, d := range page.Rows {
		r := byNumber[d.Payout]
		if r == nil || r.Voided == 1 || !strings.EqualFold(r.Status, d.Kind) {
			continue
		}
		task := taskOf(d.Kind, r)
		task.DecidedBy, task.Detail, task.Since = d.DecidedBy, d.Why, instant(d.DecidedAt)
		next := replacements[r.ReplacedBy]
		task.LoweredTo = loweredTo(r, next)
		if task.LoweredTo != nil {
			task.LoweredPayout, task.LoweredStatus = next.Payout, next.Status
		}
		done := r.ReplacedBy != ""
		if task.LoweredTo != nil {
			if done, err = s.isOldNews(ctx, t, next); err != nil {
				return err
			}
		}
		if !done {
			t.addEnded(task)
		}
	}
	return nil
}

// loweredTo returns the amount of a rejected payout's replacement, if the owner asked for less and
// that has not been replaced in turn. next may be nil.
func loweredTo(r, next *records.Record) *types.Money {
	byOwner := next != nil && strings.HasPrefix(next.RequestedBy, string(domain.RoleOwner)) && next.RequestedBy != r.RequestedBy
	if !byOwner || r.Status != string(domain.Rejected) || next.Amount >= r.Amount || next.ReplacedBy != "" {
		return nil
	}
	return money(next.Amount, next.Currency)
}

// dueInstead is types.Task.Due for a payout of an amount.
func dueInstead(due int64, own domain.Money) *types.Money {
	if due == 0 || due == own.Minor {
		return nil
	}
	return money(due, string(own.Currency))
}

// addReplaceable says of unpaid and ended payouts whether they can be paid again, and whether a later payout
// has paid their customer.
func (s *Lister) addReplaceable(ctx context.Context, merchant string, concerned []*types.Task) error {
	if len(concerned) == 0 {
		return nil
	}
	var numbers []string
	for _, task := range concerned {
		numbers = append(numbers, task.PayoutNo)
	}
	terms := make([]*domain.PayoutTerms, len(concerned))
	customers, now := make([]string, len(concerned)), s.Clock.Now()
	err := s.Ledger.ViewPayouts(ctx, merchant, numbers, func(m *domain.Merchant) {
		for i, task := range concerned {
			if p := m.Payouts[task.PayoutNo]; p != nil {
				task.Replaceable = payout.Replaceable(m, p)
				if task.Unpaid {
					task.PaidLater, task.Due = payout.PaidLater(m, p), dueInstead(m.DueOn(p, now).Minor, p.Money)
				}
				customers[i] = p.Customer.Pseudonym
				terms[i] = payout.AgainFromAllowance(p, task.Replaceable)
			}
		}
	})
	if err != nil {
		return err
	}
	for i, task := range concerned {
		task.Replaceable, err = s.UnlessErased(ctx, merchant, customers[i], task.Replaceable)
		if err != nil {
			return err
		}
		task.AllowanceLeft = s.AllowanceShortOf(ctx, merchant, terms[i])
	}
	return nil
}
