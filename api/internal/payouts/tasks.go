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
	"github.com/amends-ledger/amends/projections"
	"github.com/amends-ledger/amends/projections/exposure"
	"github.com/amends-ledger/amends/projections/records"
	"github.com/amends-ledger/amends/projections/statistics"
)

const (
	// tasksShown bounds the list: nobody works through more at once.
	tasksShown = 200
	// failedLately is how long a failed payment is told of: who asked for it then knows. A
	// rail may take longer than that to say so, up to longestOpen after the request.
	failedLately = 3 * 24 * time.Hour
	longestOpen  = 35 * 24 * time.Hour
	// A wallet is low when it lasts for less than so many days at the pace of the last
	// week: a transfer into it takes as long.
	paceDays, lowDays = 7, 3
)

func (s *Handlers) taskRoutes() {
	route.Add(s.router, huma.Operation{
		OperationID: "list-tasks", Method: http.MethodGet, Path: "/v1/merchants/{merchant}/tasks",
		Summary: "List tasks that need attention", Tags: []string{"payouts"},
		Description: "Includes pending approvals and verification codes, payouts awaiting the customer's claim or confirmation, unknown outcomes, recent failures, the caller's recently expired and rejected payouts (each until it is paid again), payouts to review, recent refunds after a payout, disputes, breaks, findings, a low balance and amounts owed. A claim whose link is revoked has the detail revoked, and a resolved dispute whose follow-up payout came back the detail unsettled. Agents see only their own payouts, and those that they can approve.",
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
	t := tasks{role: c.Actor.Role, id: c.Actor.ID}
	var zone string
	var available types.Money
	var minor int64
	err := s.View(ctx, c, func(m *domain.Merchant) {
		t.out.Revision, zone, minor = m.Rev, m.Profile.Zone, m.Wallet.Available
		available = route.Money(minor, string(m.Profile.Currency))
		t.ofState(m)
	})
	if err == nil {
		err = s.tasksOfRecords(ctx, c.Merchant, &t)
	}
	if err == nil {
		err = s.tasksOfReviews(ctx, c.Merchant, &t)
	}
	if err == nil && t.may("request-payout") {
		err = s.tasksOfUnpaid(ctx, c, &t)
	}
	if err == nil && t.role != domain.RoleAgent {
		err = s.taskOfBalance(ctx, c.Merchant, zone, minor, available, &t)
	}
	if err == nil && t.role != domain.RoleAgent {
		err = s.tasksOfRefunds(ctx, c.Merchant, in.Fresh, &t)
	}
	if err == nil && t.may("list-disputes") {
		err = s.tasksOfUnsettled(ctx, c.Merchant, &t)
	}
	list := t.list()
	if err == nil {
		err = s.addDetails(ctx, c.Merchant, list.Tasks)
	}
	return route.OK(list), err
}

// tasks are what was found so far, for somebody.
type tasks struct {
	role domain.Role
	id   string
	all  []types.Task
	out  types.Tasks

	unreviewed []string // payout numbers
	unlisted   int      // tasks that are counted but not in all
}

// may tells whether an operation is for the caller's role.
func (t *tasks) may(operation string) bool {
	return slices.Contains(access.Of(operation).Roles, t.role)
}

func (t *tasks) own(by domain.Actor) bool { return by.Role == t.role && by.ID == t.id }

// ofState finds what a merchant's state says; it keeps nothing of it.
func (t *tasks) ofState(m *domain.Merchant) {
	currency, held := string(m.Profile.Currency), len(m.HeldBackBy()) > 0
	for _, p := range m.Payouts { // what is open never leaves memory
		supervised := p.State == domain.AwaitingApproval && m.Supervises(domain.Actor{Role: t.role, ID: t.id}, p)
		if t.role == domain.RoleAgent && !t.own(m.Confirmer(p)) && !supervised {
			continue
		}
		one := types.Task{PayoutNo: p.No, OrderNo: p.Order, By: p.By.String(), Since: route.OptionalTime(p.RequestedAt), Until: route.OptionalTime(p.Deadline)}
		switch {
		case p.State == domain.AwaitingApproval:
			one.Kind, one.Yours = "approval", t.may("approve-payout") && !t.own(p.By) && (t.role == domain.RolePlatform || !p.NeedsPlatform()) &&
				(t.role != domain.RoleOwner || !m.CountsAsOwners(p))
		case p.State == domain.AwaitingSMS, p.State == domain.Requested:
			one.Kind, one.Yours = "code", t.own(m.Confirmer(p)) || t.role == domain.RoleOwner
		case p.AwaitsClaim() && p.Claim.Revoked:
			one.Kind, one.Detail, one.Yours = "claim", "revoked", t.may("reissue-claim-link")
		case p.AwaitsClaim():
			one.Kind = "claim"
		case p.State == domain.Authorized && held:
			one.Kind = "held_back"
		case p.State == domain.Submitted && p.Confirming:
			one.Kind = "customer" // who confirms in time, or is not paid: somebody may want to remind them
		case p.State == domain.Unknown:
			one.Kind, one.Yours, one.Until = "unknown", t.may("resolve-payout"), nil
		default:
			continue
		}
		amount := route.Money(p.Money.Minor, currency)
		one.Money = &amount
		t.all = append(t.all, one)
	}
	if t.role == domain.RoleAgent {
		return
	}
	if t.may("review-payouts") {
		for _, a := range m.Agents {
			t.unreviewed = append(t.unreviewed, a.Unreviewed...)
		}
	}
	for id, b := range m.Breaks {
		t.all = append(t.all, types.Task{Kind: "break", ID: id, PayoutNo: b.Payout, Detail: b.Kind, Yours: t.may("close-break")})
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

// tasksOfRecords finds what the state may have forgotten, since it is over.
func (s *Handlers) tasksOfRecords(ctx context.Context, merchant string, t *tasks) error {
	now := s.Clock.Now()
	failed := records.Filter{Merchant: merchant, Statuses: []string{string(domain.Failed)}, From: now.Add(-longestOpen)}
	if t.role == domain.RoleAgent {
		failed.Agent = t.id
	}
	for kind, f := range map[string]records.Filter{"failed": failed, "dispute": {Merchant: merchant, Disputed: true}} {
		if kind == "dispute" && !t.may("list-disputes") {
			continue
		}
		page, err := records.Find(ctx, s.Views, f, projections.PageOptions{Limit: tasksShown})
		if err != nil {
			return err
		}
		for _, r := range page.Rows {
			if kind == "failed" && r.ChangedAt.Time().Before(now.Add(-failedLately)) {
				continue
			}
			one := taskOf(kind, &r)
			one.Detail = r.FailureCode
			if kind == "failed" {
				err = s.addUnpaid(ctx, t, &r, one)
			} else if err = s.describeDisputeTask(ctx, t, &r, &one); err == nil {
				t.all = append(t.all, one)
			}
			if err != nil {
				return err
			}
		}
	}
	return nil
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
	for i := range t.all {
		t.out.Yours += boolOrder(t.all[i].Yours)
	}
	t.out.Total, t.out.Yours = len(t.all)+t.unlisted, t.out.Yours+t.unlisted
	t.out.Tasks = append([]types.Task{}, t.all[:min(len(t.all), tasksShown)]...)
	return t.out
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
	return err
}

// tasksOfUnsettled adds the cases whose follow-up payout came back: the customer is owed again.
func (s *Handlers) tasksOfUnsettled(ctx context.Context, merchant string, t *tasks) error {
	page, err := records.FindDisputes(ctx, s.Views, records.DisputeFilter{Merchant: merchant, State: records.DisputeUnsettled}, projections.PageOptions{Limit: tasksShown})
	for _, d := range page.Rows {
		t.all = append(t.all, types.Task{
			Kind: "dispute", ID: d.ID, Detail: records.DisputeUnsettled, Yours: t.may("open-dispute"), PayoutNo: d.Payout, OrderNo: d.OrderNo,
			Money: query.OptionalMoney(d.FollowUpAmount, d.Currency), OpenedBy: d.OpenedBy, Since: query.OptionalTime(d.ResolvedAt),
		})
	}
	return err
}

// RefundShown is how long a refund after a payout stays among the tasks.
const RefundShown = 7 * 24 * time.Hour

// tasksOfRefunds lists the orders that were recently refunded after a payout.
func (s *Handlers) tasksOfRefunds(ctx context.Context, merchant string, fresh query.Fresh, t *tasks) error {
	if err := s.Wait(ctx, fresh, exposure.Name); err != nil {
		return err
	}
	page, err := exposure.WarningsSince(ctx, s.Views, merchant, s.Clock.Now().Add(-RefundShown), projections.PageOptions{Limit: tasksShown})
	for i, w := range page.Rows {
		if i+1 < len(page.Rows) && page.Rows[i+1].OrderNo == w.OrderNo {
			continue // the latest has the total
		}
		refunded := route.Money(w.Refunded, w.Currency)
		t.all = append(t.all, types.Task{Kind: "refund", OrderNo: w.OrderNo, Money: &refunded, Since: query.OptionalTime(w.SuspectedAt)})
	}
	return err
}
