package console

import (
	"cmp"
	"slices"
	"strings"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/client"
	"github.com/amends-ledger/amends/domain"
)

// batchRow stands for the payouts of one batch that the person can approve.
type batchRow struct {
	Rows  []taskRow // in the batch's order
	Total types.Money
	Why   []string // that they need approval, each once
}

// First has what the rows share.
func (b batchRow) First() taskRow { return b.Rows[0] }

// Pays reports whether no code follows any of the approvals.
func (b batchRow) Pays() bool {
	return !slices.ContainsFunc(b.Rows, func(r taskRow) bool { return !r.ApprovalPays })
}

// Tick is the value of a row's box in a batch. It changes with anything that the row says.
func (r taskRow) Tick() string { return r.PayoutNo + " " + r.Figures + " " + r.OrderShown() }

// needsOwnLook reports whether an approval has a warning that a batch's single line would hide.
func (r taskRow) needsOwnLook() bool {
	isRisk := func(f types.Failure) bool {
		return slices.Contains([]domain.Rule{domain.RuleReplacementAtRisk, domain.RulePayeeDisputed, domain.RuleDuplicateSuspected}, domain.Rule(f.Rule))
	}
	ofAccount := r.SameAccount+r.SameHolder > 0 || r.PayeeOrigin == string(domain.PayeeReplaced)
	ofOrder := r.RefundOpen || r.OrderRefunded != nil || r.OtherPayouts != nil || r.Rejection != "" || len(r.Elsewhere)+len(r.Closings) > 0
	return r.Blocked || ofAccount || ofOrder || slices.ContainsFunc(domain.Each(r.Task.Over), isRisk)
}

// foldBatches takes the plain approvals of each batch out of the rows, if it has several.
func (v *visit) foldBatches(rows []taskRow) (rest []taskRow, batches []batchRow) {
	keyOf := func(r taskRow) string {
		if !r.Decide || r.Batch == "" || r.needsOwnLook() {
			return ""
		}
		return r.Task.By + "\n" + r.Batch
	}
	members := map[string][]taskRow{}
	for _, r := range rows {
		members[keyOf(r)] = append(members[keyOf(r)], r)
	}
	for _, r := range rows {
		switch key := keyOf(r); {
		case key == "" || len(members[key]) == 1:
			rest = append(rest, r)
		case members[key][0].PayoutNo == r.PayoutNo:
			batches = append(batches, v.batchRow(members[key]))
		}
	}
	return rest, batches
}

func (v *visit) batchRow(rows []taskRow) batchRow {
	b := batchRow{Rows: slices.SortedFunc(slices.Values(rows), func(a, b taskRow) int { return cmp.Compare(a.BatchRow, b.BatchRow) })}
	var amounts []types.Money
	for _, r := range b.Rows {
		amounts = append(amounts, *r.Money)
		for _, over := range r.Over {
			if !slices.Contains(b.Why, over.Title) {
				b.Why = append(b.Why, over.Title)
			}
		}
	}
	b.Total = v.sum(amounts)
	return b
}

// approveBatch approves the ticked payouts that are still as their rows showed them, and returns where to go on.
func (v *visit) approveBatch() (next string, err error) {
	ticked := v.PostForm["ticked"]
	if len(ticked) == 0 {
		return "", v.wrong("todo.batch.none")
	}
	tasks, err := cmp.Or(v.owner, v.api).Merchant(v.merchant.ID()).Tasks(v.Context()) // whatWaits would keep them for the next page
	if err != nil {
		return "", err
	}
	waiting := map[string]types.Task{}
	for _, t := range tasks.Tasks {
		if t.Kind == "approval" {
			waiting[t.PayoutNo] = t
		}
	}
	next, changed := todoAddress, 0
	for _, tick := range ticked {
		no, _, _ := strings.Cut(tick, " ")
		t, waits := waiting[no]
		if !waits { // somebody has decided it, or the form was sent twice
			continue
		}
		if (taskRow{Task: t}).Tick() != tick {
			changed++
			continue
		}
		answer, err := v.decider(no).ApproveFigures(v.Context(), no, t.Figures, "", v.key(no))
		switch {
		case client.IsRefusal(err):
			changed++
		case err != nil:
			return "", err
		case next == todoAddress:
			next = v.afterApproval(no, answer.Value.Status)
		}
	}
	if changed > 0 {
		return "", v.wrong("todo.batch.changed", "n", changed)
	}
	return next, nil
}
