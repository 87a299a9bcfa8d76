package payouts

import (
	"cmp"
	"context"
	"net/http"
	"slices"
	"time"

	"github.com/danielgtaylor/huma/v2"

	"github.com/amends-ledger/amends/api/access"
	"github.com/amends-ledger/amends/api/internal/query"
	"github.com/amends-ledger/amends/api/internal/route"
	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/explain"
	"github.com/amends-ledger/amends/projections"
	"github.com/amends-ledger/amends/projections/exposure"
	"github.com/amends-ledger/amends/projections/records"
	"github.com/amends-ledger/amends/projections/statistics"
)

const (
	// tasksShown bounds the list: nobody works through more at once.
	tasksShown = 200
	// A wallet is low when it lasts for less than so many days at the pace of the last
	// week: a transfer into it takes as long.
	paceDays, lowDays = 7, 3
)

func (s *Handlers) taskRoutes() {
	route.Add(s.router, huma.Operation{
		OperationID: "list-tasks", Method: http.MethodGet, Path: "/v1/merchants/{merchant}/tasks",
		Summary: "List tasks that need attention", Tags: []string{"payouts"},
		Description: "Includes pending approvals and verification codes, payouts awaiting the customer's claim or confirmation, unknown outcomes, payouts that their provider refuses, payouts whose customer is still unpaid (until they are paid, replaced or closed), " +
			"the caller's payouts that somebody else rejected or cancelled in the last 7 days, an agent's payouts that were approved and complaints that were dismissed in that time, payouts to review, recent refunds after a payout, disputes, breaks, a bank's return that is not yet assigned to a payout, findings, a low balance, amounts owed, and the agreement and phone that the owner of an imported shop has yet to give. " +
			"A claim whose link is revoked has the detail revoked, and a resolved dispute whose follow-up payout came back the detail unsettled. One whose rest is still owed has the detail underpaid, and the claimed amount. Agents see only their own payouts, and those that they can approve. " +
			"At most 200 unpaid payouts and 200 other tasks are listed; the counts include the rest, and list-payouts with unpaid=true has all unpaid payouts.",
	}, s.listTasks)
}

func (s *Handlers) listTasks(ctx context.Context, c *route.Call, in *struct {
	route.OfMerchant
	query.Fresh
},
) (*route.Body[types.Tasks], error) {
	if err := s.Wait(ctx, in.Fresh, records.Name, statistics.Name); err != nil {
		return nil, err
	}
	t := tasks{
		role: c.Actor.Role, id: c.Actor.ID, now: s.Clock.Now(),
		lang: c.Lang, about: explain.Context{Merchant: c.Merchant, Zone: s.messageZone(ctx, c.Merchant), HTTP: c.FromProgram()},
	}
	var zone string
	var available types.Money
	var minor int64
	var err error
	if t.linksToStaff, err = s.linksToStaff(ctx, c); err != nil {
		return nil, err
	}
	t.approver, err = s.approverOf(ctx, c)
	if err != nil {
		return nil, err
	}
	err = s.View(ctx, c, func(m *domain.Merchant) {
		t.out.Revision, zone, minor = m.Rev, m.Profile.Zone, m.Wallet.Available
		available = route.Money(minor, string(m.Profile.Currency))
		t.ofState(m)
	})
	if err == nil {
		err = s.tasksOfUnpaid(ctx, c.Merchant, &t)
	}
	if err == nil && t.may("list-disputes") {
		err = s.tasksOfDisputes(ctx, c.Merchant, &t)
	}
	if err == nil {
		err = s.tasksOfReviews(ctx, c.Merchant, &t)
	}
	if err == nil && t.may("request-payout") {
		err = s.tasksOfDecisions(ctx, c.Merchant, &t)
	}
	if err == nil && t.role == domain.RoleAgent {
		err = s.tasksOfApproved(ctx, c.Merchant, &t)
	}
	if err == nil && t.role == domain.RoleAgent {
		err = s.tasksOfDismissed(ctx, c.Merchant, &t)
	}
	if err == nil && t.role != domain.RoleAgent {
		err = s.taskOfBalance(ctx, c.Merchant, zone, minor, available, &t)
	}
	if err == nil && t.role != domain.RoleAgent {
		err = s.tasksOfImport(ctx, c, &t)
	}
	if err == nil && t.role != domain.RoleAgent {
		err = s.tasksOfRefunds(ctx, c.Merchant, in.Fresh, &t)
	}
	if err == nil && t.may("list-disputes") {
		err = s.tasksOfUnsettled(ctx, c.Merchant, &t)
	}
	if err == nil && t.role != domain.RoleAgent {
		s.taskOfBankReturn(ctx, c, available.Currency, &t)
	}
	list := t.list()
	if err == nil {
		err = s.addDetails(ctx, c.Merchant, list.Tasks)
	}
	if err == nil {
		err = s.addBlocked(ctx, c.Merchant, t.approver.latest, list.Tasks)
	}
	if err == nil {
		err = s.addStatuses(ctx, c.Merchant, list.Tasks)
	}
	if err == nil {
		err = s.addReplaceable(ctx, c.Merchant, list.Tasks)
	}
	return route.OK(list), err
}

// tasks are what was found so far, for somebody.
type tasks struct {
	role domain.Role
	id   string
	all  []types.Task
	out  types.Tasks

	approver approver

	now   time.Time
	lang  explain.Lang
	about explain.Context

	linksToStaff bool            // the policy lets staff see claim links
	requesters   []string        // see answersFor
	open         map[string]bool // the open payouts that have a task
	unreviewed   []string        // payout numbers
}

// may tells whether an operation is for the caller's role.
func (t *tasks) may(operation string) bool {
	return slices.Contains(access.Of(operation).Roles, t.role)
}

func (t *tasks) own(by domain.Actor) bool { return by.Role == t.role && by.ID == t.id }

// ofState finds what a merchant's state says; it keeps nothing of it.
func (t *tasks) ofState(m *domain.Merchant) {
	currency := string(m.Profile.Currency)
	t.requesters = t.answersFor(m)
	t.ofOpenPayouts(m)
	if t.role == domain.RoleAgent {
		return
	}
	if t.may("review-payouts") {
		t.unreviewed = slices.Clone(m.Owner.Unreviewed)
		for _, a := range m.Agents {
			t.unreviewed = append(t.unreviewed, a.Unreviewed...)
		}
	}
	for id, b := range m.Breaks {
		t.all = append(t.all, types.Task{Kind: "break", ID: id, PayoutNo: b.Payout, OtherPayout: b.Other, Detail: b.Kind, Yours: t.may("close-break")})
	}
	for id, f := range m.Findings {
		t.all = append(t.all, types.Task{Kind: "finding", ID: id, Detail: f.Why, Yours: t.may("close-finding")})
	}
	for kind, owes := range map[string]int64{"arrears": m.Arrears, "owed": m.Wallet.Owed} {
		if owes > 0 {
			amount := route.Money(owes, currency)
			t.all = append(t.all, types.Task{Kind: kind, Money: &amount, Yours: t.role == domain.RoleOwner})
		}
	}
}

// tasksOfDisputes adds the open disputes.
func (s *Handlers) tasksOfDisputes(ctx context.Context, merchant string, t *tasks) error {
	page, err := records.Find(ctx, s.Views, records.Filter{Merchant: merchant, Disputed: true}, projections.PageOptions{Limit: tasksShown})
	for i := 0; err == nil && i < len(page.Rows); i++ {
		task := taskOf("dispute", &page.Rows[i])
		task.Detail = page.Rows[i].FailureCode
		err = s.describeDisputeTask(ctx, t, &page.Rows[i], &task)
		t.all = append(t.all, task)
	}
	return err
}

// taskOfBankReturn has no amount, because the credit of a shared account may be another merchant's.
func (s *Handlers) taskOfBankReturn(ctx context.Context, c *route.Call, currency string, t *tasks) {
	open, err := s.HasOpenReturn(ctx, c, currency)
	if err != nil && ctx.Err() == nil { // a damaged statement file must not hide the other tasks
		s.Log.WarnContext(ctx, "tasks: cannot read the bank's returns", "error", err)
	}
	if open {
		t.all = append(t.all, types.Task{Kind: "bank_return", Yours: t.may("decide-reconciliation")})
	}
}

// taskOfBalance tells of a wallet that will be empty soon.
func (s *Handlers) taskOfBalance(ctx context.Context, merchant, zone string, minor int64, available types.Money, t *tasks) error {
	at, err := time.LoadLocation(zone)
	if err != nil {
		return err
	}
	today := s.Clock.Now().In(at)
	days, _, err := statistics.Sum(ctx, s.Views, statistics.Filter{
		Merchant: merchant, Currency: available.Currency, From: today.AddDate(0, 0, 1-paceDays).Format(time.DateOnly), To: today.Format(time.DateOnly),
	}, statistics.ByMerchant)
	if err != nil || len(days) == 0 {
		return err
	}
	if spent := days[0].Paid.Amount; minor/lowDays < spent/paceDays {
		t.all = append(t.all, types.Task{Kind: "low_balance", Money: &available, Yours: t.role == domain.RoleOwner})
	}
	return nil
}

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

// describeDisputeTask completes the task of a payout's open dispute.
func (s *Handlers) describeDisputeTask(ctx context.Context, caller *tasks, r *records.Record, task *types.Task) error {
	d, err := records.ShowDispute(ctx, s.Views, r.Merchant, r.Dispute)
	task.ID, task.Until, task.OpenedBy, task.Yours = d.ID, query.OptionalTime(d.AnswerBy), d.OpenedBy, caller.may("reply-to-dispute")
	task.Since = query.OptionalTime(d.OpenedAt)
	return err
}

// tasksOfUnsettled adds the cases whose follow-up payout came back, until that is replaced or closed, and
// those whose rest is still owed.
func (s *Handlers) tasksOfUnsettled(ctx context.Context, merchant string, t *tasks) error {
	page, err := records.FindDisputes(ctx, s.Views, records.DisputeFilter{Merchant: merchant, State: records.DisputeUnsettled}, projections.PageOptions{Limit: tasksShown})
	if err != nil || len(page.Rows) == 0 {
		return err
	}
	followUps, owed := records.Filter{Merchant: merchant}, map[string]bool{}
	for _, d := range page.Rows {
		followUps.Payouts = append(followUps.Payouts, cmp.Or(d.FollowUp, d.Payout))
	}
	_, err = records.Each(ctx, s.Views, followUps, func(r records.Record) error {
		owed[r.Payout] = r.UnpaidAt != 0
		return nil
	})
	if err != nil {
		return err
	}
	for _, d := range page.Rows {
		detail, amount := records.DisputeUnsettled, d.FollowUpAmount
		if d.FollowUp == "" {
			missing, err := s.Preparer.MissingOf(ctx, merchant, d.Payout)
			if err != nil {
				return err
			}
			detail, amount = domain.DisputeUnderpaid, d.Claimed
			amount.V = missing.Minor
		} else if !owed[d.FollowUp] {
			continue
		}
		t.all = append(t.all, types.Task{
			Kind: "dispute", ID: d.ID, Detail: detail, Yours: t.may("open-dispute"), PayoutNo: d.Payout, OrderNo: d.OrderNo,
			Money: query.OptionalMoney(amount, d.Currency), OpenedBy: d.OpenedBy, Since: query.OptionalTime(d.ResolvedAt),
		})
	}
	return nil
}

// RefundShown is how long a refund after a payout stays among the tasks.
const RefundShown = 7 * 24 * time.Hour

// tasksOfRefunds lists the orders that were recently refunded after a payout.
func (s *Handlers) tasksOfRefunds(ctx context.Context, merchant string, fresh query.Fresh, t *tasks) error {
	if err := s.Wait(ctx, fresh, exposure.Name); err != nil {
		return err
	}
	page, err := exposure.WarningsSince(ctx, s.Views, merchant, s.Clock.Now().Add(-RefundShown), projections.PageOptions{Limit: tasksShown})
	if err != nil {
		return err
	}
	slices.Reverse(page.Rows) // an order's latest warning has the total
	latest := slices.CompactFunc(page.Rows, func(a, b exposure.Suspicion) bool { return a.OrderNo == b.OrderNo })
	for _, w := range latest {
		awaitsApproval := func(task types.Task) bool { return task.Kind == "approval" && task.OrderNo == w.OrderNo }
		if slices.ContainsFunc(t.all, awaitsApproval) { // that row shows the refund, and its decision changes the total
			continue
		}
		order, err := exposure.Orders(ctx, s.Views, exposure.Filter{Merchant: merchant, Order: w.OrderNo}, projections.PageOptions{Limit: 1})
		if err != nil {
			return err
		}
		if len(order.Rows) > 0 {
			current := order.Rows[0]
			w.Compensated = min(w.Compensated, current.Compensated-current.Allowance) // payouts may have ended unpaid
			if w.Compensated <= 0 || current.Reviewed >= w.Refunded {
				continue
			}
		}
		task := types.Task{
			Kind: "refund", OrderNo: w.OrderNo, Since: query.OptionalTime(w.SuspectedAt),
			Money: new(route.Money(w.Refunded, w.Currency)), Compensated: new(route.Money(w.Compensated, w.Currency)),
		}
		if w.Paid > 0 {
			task.OrderTotal = new(route.Money(w.Paid, w.Currency))
		}
		t.all = append(t.all, task)
	}
	return nil
}
