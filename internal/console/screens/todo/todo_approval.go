package todo

import (
	"slices"
	"time"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/client"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/console/display"
	"github.com/amends-ledger/amends/internal/console/parts"
	"github.com/amends-ledger/amends/internal/console/shell"
	"github.com/amends-ledger/amends/internal/text/explain"
)

// approvalsInList limits the size, queries and downloads of one page. Later rows link to their payout.
// A batch has no photos, and is always listed whole.
const approvalsInList = 20

// completeApprovals loads the photos and accounts of the approvals that the user can decide in the list.
func completeApprovals(v *shell.Visit, rows []parts.TaskRow, rejections map[string]parts.Rejection) error {
	shown := 0
	for i := range rows {
		row := &rows[i]
		row.Decide = row.Decide && (row.Batch != "" || shown < approvalsInList)
		if !row.Decide {
			continue
		}
		if row.Batch == "" {
			shown++
		}
		if err := addEvidence(row, v); err != nil {
			return err
		}
		if err := explainClosing(row, v); err != nil {
			return err
		}
		if err := addClosings(row, v); err != nil {
			return err
		}
		if rejections[row.OrderNo].Text == "" {
			continue
		}
		rejection, err := parts.LastRejection(v, row.OrderNo) // with its reason
		if err != nil {
			return err
		}
		row.Rejection = rejection
	}
	return nil
}

// obstaclesInList limits the queries of one page. Later rows link to their payout.
const obstaclesInList = 50

// explainObstacles says why the person cannot approve a payout: a rule refuses it, or it is somebody else's to decide.
func explainObstacles(v *shell.Visit, rows []parts.TaskRow) error {
	isOwner, asked := v.Caller.Role == string(domain.RoleOwner), 0
	for i := 0; i < len(rows) && asked < obstaclesInList; i++ {
		row := &rows[i]
		reserved := isOwner && row.Kind == "approval" && !row.Yours
		hindered := row.Blocked || reserved
		if !hindered || row.RequesterRemoved {
			continue
		}
		asked++
		p, err := v.Merchant.Payout(v.Context(), row.PayoutNo)
		switch {
		case err != nil:
			return err
		case p.Waiting == nil: // it has just been decided
		case len(p.Waiting.BlockedBy) > 0:
			row.Why = v.Say("todo.approval.blocked.why", "why", v.Rule(&p.Waiting.BlockedBy[0]).What)
		case !row.Blocked:
			row.Why = parts.OtherApprover(v, p.Waiting, v.IsCaller(p.RequestedBy))
		}
	}
	return nil
}

// explainClosing gives the reason of a decision not to pay, which approving would overrule.
func explainClosing(r *parts.TaskRow, v *shell.Visit) error {
	for i, f := range domain.Each(r.Task.Over) {
		if f.Rule != string(domain.RuleReplacementAtRisk) || f.Name != "closed" {
			continue
		}
		p, err := v.Merchant.Payout(v.Context(), f.Earlier)
		if err != nil {
			return err
		}
		if p.Closed != nil {
			r.Over[i].What = v.Say("unpaid.closed", "who", parts.Who(v, p.Closed.By), "why", p.Closed.Why)
		}
	}
	return nil
}

// addClosings names the closed payouts that a request comes on top of. Their customer may have been
// compensated in another way.
func addClosings(r *parts.TaskRow, v *shell.Visit) error {
	for some := range slices.Chunk(domain.Each(r.AdditionalTo), parts.PayoutsPerFilter) {
		page, err := v.Merchant.PayoutsPage(v.Context(), client.PayoutFilter{PayoutNos: some}, client.Page{Limit: parts.PayoutsPerFilter})
		if err != nil {
			return err
		}
		for _, p := range page.Payouts {
			if p.Closed != nil {
				money, _ := display.ShowMoney(p.Money) // the API wrote it
				r.Closings = append(r.Closings, v.Say("todo.approval.closed", "money", money, "why", p.Closed.Why))
			}
		}
	}
	return nil
}

func addEvidence(r *parts.TaskRow, v *shell.Visit) error {
	if r.Attachments > 0 {
		files, err := parts.Attachments(v, r.PayoutNo, "", false)
		if err != nil {
			return err
		}
		r.Pictures = files.Pictures()
		r.Attachments -= len(r.Pictures)
	}
	if r.Replaces == "" && !r.NamesAccount {
		return nil
	}
	p, err := v.Merchant.Payout(v.Context(), r.PayoutNo)
	if err != nil {
		return err
	}
	r.Payout = &p
	earlier, err := parts.PicturesOfReplaced(v, &p)
	r.Pictures = append(r.Pictures, earlier...)
	return err
}

// decideInList approves or rejects the payout of a row, and returns where to go on.
func decideInList(v *shell.Visit) (next string, err error) {
	no := v.PostFormValue("payout")
	if err := checkRowIsCurrent(v, no); err != nil {
		return "", err
	}
	act := parts.ActOnPayment
	if v.Action() == "approve" { // its row is the confirmation
		act = parts.DecidePayment
	}
	answer, err := act(v, no)
	if client.IsRefusal(err) { // approving may have found a larger excess
		if changed := checkRowIsCurrent(v, no); changed != nil {
			return "", changed
		}
	}
	if err != nil {
		return "", err
	}
	return afterApproval(v, no, answer.Value.Status), nil
}

// takeOver cancels a removed agent's request, and returns the Pay form that replaces it. Its customer is
// listed as unpaid until that form is sent.
func takeOver(v *shell.Visit, no string) (next string, err error) {
	p, err := v.Merchant.Payout(v.Context(), no)
	if err != nil {
		return "", err
	}
	orphaned := p.Waiting != nil && p.Waiting.RequesterRemoved
	if !orphaned && p.Status != string(domain.Cancelled) { // the row is out of date
		return "", v.Wrong("todo.take_over.late", "state", v.Label(explain.State, p.Status))
	}
	_, err = v.Merchant.CancelStillUnpaid(v.Context(), no, "", v.Key("take-over-"+no))
	return shell.WithMerchant(parts.PayAgainAddress(p.OrderNo, no), v.Merchant.ID()), err
}

// afterApproval is the payout's page if its code comes to this user, and otherwise To do.
func afterApproval(v *shell.Visit, no, status string) string {
	if status != string(domain.AwaitingSMS) {
		return shell.TodoAddress
	}
	p, err := v.Merchant.Payout(v.Context(), no)
	if err == nil && p.Waiting != nil && (v.IsCaller(p.RequestedBy) || parts.IsApprover(v, p.Waiting)) {
		return shell.PayoutAddress(no)
	}
	return shell.TodoAddress // it is approved, whatever the query did
}

// checkRowIsCurrent refuses an approval whose limits or order are no longer as its row showed them.
func checkRowIsCurrent(v *shell.Visit, no string) error {
	if v.Action() != "approve" {
		return nil
	}
	p, err := v.Merchant.Payout(v.Context(), no)
	if err != nil || p.Waiting == nil || p.Waiting.For != "approval" { // then the ledger answers
		return err
	}
	if p.Waiting.RequesterRemoved {
		return v.Wrong("todo.removed")
	}
	waiting, err := currentApprovals(v)
	if err != nil {
		return err
	}
	t, waits := waiting[no]
	if waits && p.Waiting.Figures == v.PostFormValue("shown") && (parts.TaskRow{Task: t}).OrderShown() == v.PostFormValue("order_shown") {
		return nil
	}
	money, _ := display.ShowMoney(p.Money) // the API wrote it
	return v.Wrong("todo.approval.changed", "money", money, "order", p.OrderNo)
}

// before returns the text, unless the rejected request was made after a time.
func before(r parts.Rejection, at time.Time) string {
	if r.RequestedAt.After(at) {
		return ""
	}
	return r.Text
}

// doubtfulFirst makes the rows of tasks, and otherwise keeps their order.
func doubtfulFirst(v *shell.Visit, tasks []types.Task) []parts.TaskRow {
	var doubtful, routine []parts.TaskRow
	for _, t := range tasks {
		if row := parts.NewTaskRow(v, t); row.Doubts() != nil {
			doubtful = append(doubtful, row)
		} else {
			routine = append(routine, row)
		}
	}
	return append(doubtful, routine...)
}
