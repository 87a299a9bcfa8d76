package console

import (
	"cmp"
	"slices"
	"strings"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/client"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/text/explain"
)

// batchRow stands for the payouts of one batch that the person can approve.
type batchRow struct {
	Rows  []TaskRow // in the batch's order
	Total types.Money
	Why   []string // that they need approval, each once

	Reasons, Items, Notes string // what it is for
}

// First has what the rows share.
func (b batchRow) First() TaskRow { return b.Rows[0] }

// Pays reports whether no code follows any of the approvals.
func (b batchRow) Pays() bool {
	return !slices.ContainsFunc(b.Rows, func(r TaskRow) bool { return !r.ApprovalPays })
}

// Tick is the value of a row's box in a batch. It changes with anything that the row says.
func (r TaskRow) Tick() string { return r.PayoutNo + " " + r.Figures + " " + r.OrderShown() }

// needsOwnLook reports whether an approval has a warning that a batch's single line would hide.
func needsOwnLook(r TaskRow) bool {
	ofOrder := r.RefundOpen || r.OrderRefunded != nil || r.OtherPayouts != nil || r.Rejection != ""
	toCheck := len(r.Typed) > 0 || r.Check != ""
	return r.Blocked || ofOrder || toCheck || len(r.Doubts()) > 0
}

// foldBatches takes the plain approvals of each batch out of the rows, if it has several.
func foldBatches(v *Visit, rows []TaskRow) (rest []TaskRow, batches []batchRow) {
	keyOf := func(r TaskRow) string {
		if !r.Decide || r.Batch == "" || needsOwnLook(r) {
			return ""
		}
		return r.Task.By + "\n" + r.Batch
	}
	members := map[string][]TaskRow{}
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

func newBatchRow(v *Visit, rows []TaskRow) batchRow {
	b := batchRow{Rows: slices.SortedFunc(slices.Values(rows), func(a, b TaskRow) int { return cmp.Compare(a.BatchRow, b.BatchRow) })}
	var amounts []types.Money
	for _, r := range b.Rows {
		amounts = append(amounts, *r.Money)
		for _, over := range r.Over {
			if !slices.Contains(b.Why, over.Title) {
				b.Why = append(b.Why, over.Title)
			}
		}
	}
	b.Reasons = b.summary(func(r TaskRow) string { return explain.ReasonLabel(v.Lang, r.Reason, r.ReasonLabel) })
	b.Items = b.summary(func(r TaskRow) string { return r.Item })
	b.Notes = b.summary(func(r TaskRow) string { return r.InternalNote })
	b.Total = SumAmounts(v, amounts)
	return b
}

// valuesInSummary keeps a batch's row short. Its list has the rest.
const valuesInSummary = 2

// summary names the first distinct values of the rows.
func (b batchRow) summary(of func(TaskRow) string) string {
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
func currentApprovals(v *Visit) (map[string]types.Task, error) {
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
func approveBatch(v *Visit) (next string, err error) {
	ticked := v.PostForm["ticked"]
	if len(ticked) == 0 {
		return "", v.Wrong("todo.batch.none")
	}
	waiting, err := currentApprovals(v)
	if err != nil {
		return "", err
	}
	next, changed := TodoAddress, 0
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
		if (TaskRow{Task: t}).Tick() != tick {
			changed++
			continue
		}
		answer, err := Decider(v, no).ApproveFigures(v.Context(), no, t.Figures, "", v.Key(no))
		switch {
		case client.IsRefusal(err):
			changed++
		case err != nil:
			return "", err
		case next == TodoAddress:
			next = afterApproval(v, no, answer.Value.Status)
		}
	}
	if changed > 0 {
		return "", v.Wrong("todo.batch.changed", "n", changed)
	}
	return next, nil
}

// rejectBatch rejects the ticked payouts that still wait, and fails if somebody has decided another.
func rejectBatch(v *Visit) error {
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
		facts := []KeyValue{{Key: v.Say("todo.approval"), Value: v.Say("todo.batch", "n", len(numbers))}, v.Entered("payment.why", "why")}
		if err := v.Confirm(Confirmation{Action: "reject_batch", Amount: new(SumAmounts(v, amounts)), Danger: true, Facts: facts}); err != nil {
			return err
		}
	}
	// Of the decided ones, the ledger tells a repeated form from one that came after somebody's approval.
	for _, no := range slices.Concat(numbers, decided) {
		if _, err := Decider(v, no).Reject(v.Context(), no, v.Text("why"), v.Key("reject-"+no)); err != nil {
			return err
		}
	}
	return nil
}
