package uploads

import (
	"slices"
	"strconv"
	"strings"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/client"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/account/accountcheck"
	"github.com/amends-ledger/amends/internal/console/parts"
	"github.com/amends-ledger/amends/internal/console/shell"
	"github.com/amends-ledger/amends/rails"
)

func newJudgedRow(q *types.BatchRequest, answer types.BatchRow) shell.JudgedRow {
	return shell.JudgedRow{BatchRow: answer, OrderNo: q.OrderNo, Reason: q.Reason, Money: q.Money, Doubtful: doubtfulCard(q.Payee)}
}

func notOnOrder(r shell.JudgedRow) bool { return domain.PayeeOrigin(r.PayeeOrigin).NotOnOrder() }

// previewRow is a line of a batch as the preview shows it.
type previewRow struct {
	shell.JudgedRow
	*tableRow

	request *types.BatchRequest // nil unless the row can be requested
}

func (r *previewRow) isRequested() bool { return r.Ticked && r.Problem == nil }

// lacksOnlyMoney reports whether a top-up would let a row pass. Such a row is requested with the others, because
// only a refusal that the ledger has recorded reminds the owner of the customer.
func (r *previewRow) lacksOnlyMoney() bool {
	if r.Problem == nil {
		return false
	}
	isApprovable := func(f types.Failure) bool { return f.LiftedBy == domain.LiftedByApprover }
	return parts.OnlyNeedsTopUp(slices.DeleteFunc(slices.Clone(r.Problem.Failures), isApprovable))
}

// urgency orders the rows of a long table. It does not depend on ticks, so a row stays on its page.
func (r *previewRow) urgency() int {
	switch {
	case r.Ask != nil:
		return 0
	case r.Holds != nil, r.Faults != nil, r.Problem != nil:
		return 1
	case r.Doubtful, r.Unpaid != nil, r.Rejection != "", r.OtherPayouts != nil:
		return 2
	case notOnOrder(r.JudgedRow), r.NeedsApproval, r.RefundOpen, r.request == nil:
		return 3
	}
	return 4
}

// previewRows returns the rows and lines in the table's order.
func (s *severalView) previewRows(v *shell.Visit) (all []*previewRow) {
	for _, r := range s.Sheet.rows(v) {
		row := &previewRow{tableRow: r}
		all = append(all, row)
		if r.index < 0 {
			continue
		}
		read := s.batch.Requests[r.index]
		q := &types.BatchRequest{PayoutRequest: read.Request}
		row.JudgedRow = newJudgedRow(q, types.BatchRow{})
		row.Line = s.Sheet.line(read.Line)
		if r.isOffered() {
			row.request, row.Reason = q, parts.ReasonName(v, q.Reason)
		}
	}
	return all
}

// check decides each of some rows behind those before it, and records nothing.
func check(v *shell.Visit, rows []*previewRow) error {
	if len(rows) == 0 {
		return nil
	}
	requests := make([]types.BatchRequest, len(rows))
	for i, r := range rows {
		requests[i] = *r.request
	}
	answers, err := v.Merchant.CheckBatch(v.Context(), requests)
	for i := 0; err == nil && i < len(rows); i++ {
		if rows[i].BatchRow = answers[i]; answers[i].RepeatsRow > 0 {
			rows[i].RepeatsRow = rows[answers[i].RepeatsRow-1].Line
		}
	}
	return err
}

// judge fills in the preview.
func (s *severalView) judge(v *shell.Visit) error {
	all := s.previewRows(v)
	rows := slices.DeleteFunc(slices.Clone(all), func(r *previewRow) bool { return r.request == nil })
	if err := check(v, rows); err != nil {
		return err
	}
	rejections, err := parts.RejectionsByOrder(v, len(rows))
	if err != nil {
		return err
	}
	toggled := toggledTicks(v)
	for _, r := range rows {
		r.Rejection = rejections[r.request.OrderNo].Text
		r.holdDoubtful(v)
		r.setTick(r.Holds == nil, toggled)
	}
	if len(all) > parts.RowsShown {
		slices.SortStableFunc(all, func(a, b *previewRow) int { return a.urgency() - b.urgency() })
	}
	if ticked := slices.DeleteFunc(slices.Clone(rows), func(r *previewRow) bool { return !r.Ticked }); len(ticked) < len(rows) {
		if err := check(v, ticked); err != nil { // the others use up no limit
			return err
		}
	}
	s.count(v, rows)
	s.showPage(v, all)
	s.Judged = s.digest()
	return nil
}

func (r *previewRow) holdDoubtful(v *shell.Visit) {
	if r.RepeatsPayout != "" {
		r.Holds = append(r.Holds, v.Say("several.before", "payout", r.RepeatsPayout))
	}
	if r.BouncedPayout != "" {
		r.Holds = append(r.Holds, v.Say("several.bounced", "payout", r.BouncedPayout))
	}
}

func (s *severalView) count(v *shell.Visit, rows []*previewRow) {
	var good []types.Money
	var lines, unfunded []string
	for _, r := range rows {
		if r.Ticked && r.lacksOnlyMoney() {
			unfunded = append(unfunded, strconv.Itoa(r.Line))
		}
		if !r.isRequested() {
			continue
		}
		good, lines = append(good, r.Money), append(lines, strconv.Itoa(r.Line))
		if r.RepeatsPayout != "" || r.BouncedPayout != "" {
			s.Again = "yes"
		}
		for counter, counts := range map[*int]bool{
			&s.NotOnOrder: notOnOrder(r.JudgedRow), &s.Approvals: r.NeedsApproval, &s.OnPaid: r.OtherPayouts != nil, &s.OnUnpaid: r.Unpaid != nil,
		} {
			if counts {
				*counter++
			}
		}
	}
	s.Good, s.Bad = len(good), len(s.Sheet.sheet.Rows)-len(good)-len(unfunded)
	s.Sum, s.Requested, s.Unfunded = parts.SumAmounts(v, good), strings.Join(lines, " "), strings.Join(unfunded, " ")
}

// showPage describes the rows of the chosen page.
func (s *severalView) showPage(v *shell.Visit, all []*previewRow) {
	from, to := s.choosePage(v, len(all))
	s.Rows = all[from:to]
	for _, r := range s.Rows {
		if r.Problem != nil {
			r.explainRefusal(v)
			if r.Ticked && r.Holds == nil && !r.lacksOnlyMoney() { // there is nothing to choose
				r.Tick = ""
			}
		}
		s.show(s.Sheet, r.tableRow)
		r.PayeeOrigin = v.UnusualOrigin(r.PayeeOrigin)
	}
}

func (r *previewRow) explainRefusal(v *shell.Visit) {
	box := v.Problem(r.Problem)
	if box.Detail == v.Say("problem.field.payee") { // which describes the API's single field
		box.Detail = v.Say("several.account")
	}
	if r.Rules = box.Rules; len(r.Rules) == 0 {
		r.Rules = []shell.RuleBox{{What: strings.TrimRight(box.Detail, ".。")}}
	}
	if r.RepeatsRow > 0 {
		r.Rules = []shell.RuleBox{{What: v.Say("several.repeats", "line", r.RepeatsRow)}}
	} else {
		addCause(&r.JudgedRow, v, r.request)
	}
}

// addCause looks up what a refusal leaves out. If that fails, the refusal's own words stay.
func addCause(r *shell.JudgedRow, v *shell.Visit, q *types.BatchRequest) {
	if q.Payee == "" && r.Rules[0].What == v.Say("several.account") {
		if _, err := v.Merchant.Order(v.Context(), q.OrderNo); client.IsNotFound(err) {
			r.Rules = []shell.RuleBox{{What: v.Say("several.unknown", "order", q.OrderNo)}}
		}
	}
	for _, f := range parts.FailuresOf(r.Problem, domain.RuleDuplicateSuspected) {
		if earlier, err := v.Merchant.Payout(v.Context(), f.Earlier); err == nil {
			r.Rules = append(r.Rules, shell.RuleBox{What: v.Say("several.earlier", "facts", parts.NewEarlierPayout(v, earlier).Facts)})
		}
	}
}

// doubtfulCard reports whether a payee is a card number that fails its check.
func doubtfulCard(payee string) bool {
	account, _ := rails.ReadAccount(payee) // the API reports its errors
	return accountcheck.Doubtful(account.Kind, account.ID)
}
