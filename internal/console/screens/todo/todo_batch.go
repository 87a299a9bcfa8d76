package todo

import (
	"cmp"
	"slices"
	"strings"
	"time"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/client"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/console/display"
	"github.com/amends-ledger/amends/internal/console/parts"
	"github.com/amends-ledger/amends/internal/console/shell"
	"github.com/amends-ledger/amends/internal/text/explain"
)

// batchRow stands for the payouts of one batch that the person can approve.
type batchRow struct {
	Rows  []parts.TaskRow // in the batch's order
	Total types.Money
	Why   []string // that they need approval, each once

	Reasons, Items, Notes string // what it is for
}

// First has what the rows share.
func (b batchRow) First() parts.TaskRow { return b.Rows[0] }

// Pays reports whether no code follows any of the approvals.
func (b batchRow) Pays() bool {
	return !slices.ContainsFunc(b.Rows, func(r parts.TaskRow) bool { return !r.ApprovalPays })
}

// needsOwnLook reports whether an approval has a warning that a batch's single line would hide.
func needsOwnLook(r parts.TaskRow) bool {
	ofOrder := r.RefundOpen || r.OrderRefunded != nil || r.OtherPayouts != nil || r.Rejection != ""
	toCheck := len(r.Typed) > 0 || r.Check != ""
	return r.Blocked || ofOrder || toCheck || len(r.Doubts()) > 0
}

// foldBatches takes the plain approvals of each batch out of the rows, if it has several.
func foldBatches(v *shell.Visit, rows []parts.TaskRow) (rest []parts.TaskRow, batches []batchRow) {
	keyOf := func(r parts.TaskRow) string {
		if !r.Decide || r.Batch == "" || needsOwnLook(r) {
			return ""
		}
		return r.Task.By + "\n" + r.Batch
	}
	members := map[string][]parts.TaskRow{}
	for _, r := range rows {
		members[keyOf(r)] = append(members[keyOf(r)], r)
	}
	for _, r := range rows {
		switch key := keyOf(r); {
		case key == "" || len(members[key]) == 1:
			rest = append(rest, r)
		case members[key][0].PayoutNo == r.PayoutNo:
			batches = append(batches, newBatchRow(v, members[key]))
		}
	}
	return rest, batches
}

func newBatchRow(v *shell.Visit, rows []parts.TaskRow) batchRow {
	b := batchRow{Rows: slices.SortedFunc(slices.Values(rows), func(a, b parts.TaskRow) int { return cmp.Compare(a.BatchRow, b.BatchRow) })}
	var amounts []types.Money
	for _, r := range b.Rows {
		amounts = append(amounts, *r.Money)
		for _, over := range r.Over {
			if !slices.Contains(b.Why, over.Title) {
				b.Why = append(b.Why, over.Title)
			}
		}
	}
	b.Reasons = b.summary(func(r parts.TaskRow) string { return explain.ReasonLabel(v.Lang, r.Reason, r.ReasonLabel) })
	b.Items = b.summary(func(r parts.TaskRow) string { return r.Item })
	b.Notes = b.summary(func(r parts.TaskRow) string { return r.InternalNote })
	b.Total = parts.SumAmounts(v, amounts)
	return b
}

// valuesInSummary keeps a batch's row short. Its list has the rest.
const valuesInSummary = 2

// summary names the first distinct values of the rows.
func (b batchRow) summary(of func(parts.TaskRow) string) string {
	var values []string
	for _, r := range b.Rows {
		if value := of(r); value != "" && !slices.Contains(values, value) {
			values = append(values, value)
		}
	}
	if len(values) > valuesInSummary {
		values = append(values[:valuesInSummary], "…")
	}
	return strings.Join(values, " / ")
}

// currentApprovals returns the tasks by their payouts.
func currentApprovals(v *shell.Visit) (map[string]types.Task, error) {
	tasks, err := cmp.Or(v.Owner, v.API).Merchant(v.Merchant.ID()).Tasks(v.Context()) // whatWaits would keep them for the next page
	if err != nil {
		return nil, err
	}
	waiting := map[string]types.Task{}
	for _, t := range tasks.Tasks {
		if t.Kind == "approval" {
			waiting[t.PayoutNo] = t
		}
	}
	return waiting, nil
}

// approveBatch approves the ticked payouts that are still as their rows showed them, and returns where to go on.
func approveBatch(v *shell.Visit) (next string, err error) {
	ticked := v.PostForm["ticked"]
	if len(ticked) == 0 {
		return "", v.Wrong("todo.batch.none")
	}
	waiting, err := currentApprovals(v)
	if err != nil {
		return "", err
	}
	next, changed := shell.TodoAddress, 0
	for _, tick := range ticked {
		no, _, _ := strings.Cut(tick, " ")
		t, waits := waiting[no]
		if !waits { // somebody has decided it, or the form was sent twice
			p, err := v.Merchant.Payout(v.Context(), no)
			if err != nil {
				return "", err
			}
			if slices.Contains([]domain.PayoutState{domain.Rejected, domain.Cancelled, domain.Expired}, domain.PayoutState(p.Status)) {
				changed++
			}
			continue
		}
		if (parts.TaskRow{Task: t}).Tick() != tick {
			changed++
			continue
		}
		answer, err := parts.Decider(v, no).ApproveFigures(v.Context(), no, t.Figures, "", v.Key(no))
		switch {
		case client.IsRefusal(err):
			changed++
		case err != nil:
			return "", err
		case next == shell.TodoAddress:
			next = afterApproval(v, no, answer.Value.Status)
		}
	}
	if changed > 0 {
		return "", v.Wrong("todo.batch.changed", "n", changed)
	}
	return next, nil
}

// rejectBatch rejects the ticked payouts that still wait, and fails if somebody has decided another.
func rejectBatch(v *shell.Visit) error {
	if len(v.PostForm["ticked"]) == 0 {
		return v.Wrong("todo.batch.none")
	}
	waiting, err := currentApprovals(v)
	if err != nil {
		return err
	}
	var numbers, decided []string
	var amounts []types.Money
	for _, tick := range v.PostForm["ticked"] {
		no, _, _ := strings.Cut(tick, " ")
		if t, waits := waiting[no]; waits {
			numbers, amounts = append(numbers, no), append(amounts, *t.Money)
		} else {
			decided = append(decided, no)
		}
	}
	if len(amounts) > 0 {
		facts := []display.KeyValue{{Key: v.Say("todo.approval"), Value: v.Say("todo.batch", "n", len(numbers))}, v.Entered("payment.why", "why")}
		if err := v.Confirm(shell.Confirmation{Action: "reject_batch", Amount: new(parts.SumAmounts(v, amounts)), Danger: true, Facts: facts}); err != nil {
			return err
		}
	}
	// Of the decided ones, the ledger tells a repeated form from one that came after somebody's approval.
	for _, no := range slices.Concat(numbers, decided) {
		if _, err := parts.Decider(v, no).Reject(v.Context(), no, v.Text("why"), v.Key("reject-"+no)); err != nil {
			return err
		}
	}
	return nil
}

// reviews sorts the payouts that skipped approval by how much attention they need.
type reviews struct {
	Unusual []parts.TaskRow
	Days    []reviewDay
}

// reviewDay is one day's reviews with nothing unusual.
type reviewDay struct {
	Day   string
	Rows  []parts.TaskRow
	Total types.Money
}

// troubleWith names a task that casts doubt on where a payout's money went, or returns "".
func troubleWith(v *shell.Visit, payoutNo string, tasks []types.Task) string {
	for _, t := range tasks {
		doubts := t.Kind == "dispute" || t.Kind == "misdirected" || t.Kind == "break"
		if doubts && t.PayoutNo == payoutNo {
			return parts.NewTaskRow(v, t).What
		}
	}
	return ""
}

func (r *reviews) add(v *shell.Visit, row parts.TaskRow) {
	if row.Marked() {
		r.Unusual = append(r.Unusual, row)
		return
	}
	day := r.dayOf(row.Task.Since.In(v.Zone).Format(time.DateOnly))
	day.Rows = append(day.Rows, row)
	day.Total = parts.SumAmounts(v, []types.Money{day.Total, *row.Money})
}

func (r *reviews) dayOf(date string) *reviewDay {
	i := slices.IndexFunc(r.Days, func(d reviewDay) bool { return d.Day == date })
	if i < 0 {
		i = len(r.Days)
		r.Days = append(r.Days, reviewDay{Day: date})
	}
	return &r.Days[i]
}
