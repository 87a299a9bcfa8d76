package console

import (
	"cmp"
	"maps"
	"slices"
	"strconv"
	"strings"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/client"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/importer"
)

// rowsShown keeps a page short. A longer table begins with the rows that need a look.
const rowsShown = 60

// judgedRow is a row and what would become of it.
type judgedRow struct {
	types.BatchRow  // its payee is masked
	OrderNo, Reason string
	Money           types.Money
	Line            int
	Rules           []ruleBox
	Doubtful        bool   // its card number fails the check
	Rejection       string // see rejectionsByOrder
}

func newJudgedRow(q *types.BatchRequest, answer types.BatchRow) judgedRow {
	return judgedRow{BatchRow: answer, OrderNo: q.OrderNo, Reason: q.Reason, Money: q.Money, Doubtful: doubtfulCard(q.Payee)}
}

// UnpaidPayouts lists the payouts of the row's order that it leaves unpaid.
func (r judgedRow) UnpaidPayouts() string { return strings.Join(domain.Each(r.Unpaid), ", ") }

func (r judgedRow) notOnOrder() bool { return domain.PayeeOrigin(r.PayeeOrigin).NotOnOrder() }

// previewRow is a line of the table as the preview shows it.
type previewRow struct {
	judgedRow
	Text string       // of a line that is no row
	Ask  *selectField // what that line says about the rows

	Cells  []keyValue // by heading: all but the order and the amount
	Amount string     // as written
	Faults []string
	Skip   string   // why it cannot be ticked
	Holds  []string // why it starts unticked
	Tick   string   // the value of its checkbox; "" if it has none
	Ticked bool

	request *types.BatchRequest // nil unless the row can be requested
	cells   string              // hash of its cells, and of how many equal rows are before it
}

func (r *previewRow) isRequested() bool { return r.Ticked && r.Problem == nil }

// lacksOnlyMoney reports whether a top-up would let a row pass. Such a row is requested with the others, because
// only a refusal that the ledger has recorded reminds the owner of the customer.
func (r *previewRow) lacksOnlyMoney() bool {
	if r.Problem == nil {
		return false
	}
	isApprovable := func(f types.Failure) bool { return f.LiftedBy == domain.LiftedByApprover }
	return onlyNeedsTopUp(slices.DeleteFunc(slices.Clone(r.Problem.Failures), isApprovable))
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
	case r.notOnOrder(), r.NeedsApproval, r.RefundOpen, r.request == nil:
		return 3
	}
	return 4
}

// The value of a checkbox begins with how it starts. It names its row by the cells and by what holds it back, so a
// person's choice outlasts other edits, but is void if the row gets another remark.
const startsTicked, startsUnticked = "t", "u"

// toggledTicks returns the checkboxes that a person has changed from how they start, on any page of the preview.
func (v *visit) toggledTicks() map[string]bool {
	toggled := map[string]bool{}
	for tick := range strings.FieldsSeq(v.PostFormValue("toggled")) {
		toggled[tick] = true
	}
	for tick := range strings.FieldsSeq(v.PostFormValue("shown")) {
		toggled[tick] = slices.Contains(v.PostForm["tick"], tick) != strings.HasPrefix(tick, startsTicked)
	}
	maps.DeleteFunc(toggled, func(_ string, is bool) bool { return !is })
	return toggled
}

func joinTicks(ticks map[string]bool) string {
	return strings.Join(slices.Sorted(maps.Keys(ticks)), " ")
}

// previewRows returns the rows and lines in the table's order.
func (t *batchTable) previewRows(v *visit) (all []*previewRow) {
	seen := map[string]int{}
	for _, r := range t.sheet.Rows {
		row := &previewRow{Skip: r.Skip, Holds: slices.Clone(r.Remarks)}
		q := &types.BatchRequest{PayoutRequest: r.Request}
		row.judgedRow = newJudgedRow(q, types.BatchRow{})
		row.Line, row.OrderNo, row.Amount = t.line(r.Line), r.Text("order_no"), r.Text("amount")
		for i, c := range r.Cells {
			text, _ := c.Said()
			row.cells += text + "\n"
			if text != "" && !slices.Contains(r.Table.Columns("order_no"), i) && !slices.Contains(r.Table.Columns("amount"), i) {
				row.Cells = append(row.Cells, keyValue{t.heading(i), text})
			}
		}
		seen[row.cells]++
		row.cells = hashOf(row.cells + strconv.Itoa(seen[row.cells]))
		switch {
		case r.Paid:
			row.Skip = v.say("several.marked_paid")
		case r.Skip != "":
		case r.Faults() != nil:
			row.Faults = r.Faults()
		default:
			row.request, row.Reason = q, v.reason(q.Reason)
		}
		all = append(all, row)
	}
	rows := all
	for _, l := range t.sheet.Lines {
		line := &previewRow{judgedRow: judgedRow{Line: t.line(l.Line)}, Text: l.Text}
		all = append(all, line)
		if !l.Asks {
			continue
		}
		line.Ask = new(t.lines[l.Line])
		for _, row := range rows {
			below, above := line.Ask.Value == lineHoldsBelow && row.Line > line.Line, line.Ask.Value == lineHoldsAbove && row.Line < line.Line
			if below || above {
				row.Holds = append(row.Holds, v.say("several.line.holds", "line", line.Line, "text", l.Text))
			}
		}
	}
	slices.SortStableFunc(all, func(a, b *previewRow) int { return a.Line - b.Line })
	return all
}

// check decides each of some rows behind those before it, and records nothing.
func (v *visit) check(rows []*previewRow) error {
	if len(rows) == 0 {
		return nil
	}
	requests := make([]types.BatchRequest, len(rows))
	for i, r := range rows {
		requests[i] = *r.request
	}
	answers, err := v.merchant.CheckBatch(v.Context(), requests)
	for i := 0; err == nil && i < len(rows); i++ {
		if rows[i].BatchRow = answers[i]; answers[i].RepeatsRow > 0 {
			rows[i].RepeatsRow = rows[answers[i].RepeatsRow-1].Line
		}
	}
	return err
}

// judge fills in the preview.
func (s *severalView) judge(v *visit) error {
	all := s.Sheet.previewRows(v)
	rows := slices.DeleteFunc(slices.Clone(all), func(r *previewRow) bool { return r.request == nil })
	if err := v.check(rows); err != nil {
		return err
	}
	rejections, err := v.rejectionsByOrder(len(rows))
	if err != nil {
		return err
	}
	toggled := v.toggledTicks()
	for _, r := range rows {
		r.Rejection = rejections[r.request.OrderNo].text
		r.setTick(v, toggled)
	}
	if len(all) > rowsShown {
		slices.SortStableFunc(all, func(a, b *previewRow) int { return a.urgency() - b.urgency() })
	}
	if ticked := slices.DeleteFunc(slices.Clone(rows), func(r *previewRow) bool { return !r.Ticked }); len(ticked) < len(rows) {
		if err := v.check(ticked); err != nil { // the others use up no limit
			return err
		}
	}
	s.count(v, rows)
	s.showPage(v, all)
	s.Toggled = joinTicks(toggled)
	s.Judged = s.digest()
	return nil
}

func (r *previewRow) setTick(v *visit, toggled map[string]bool) {
	if r.RepeatsPayout != "" {
		r.Holds = append(r.Holds, v.say("several.before", "payout", r.RepeatsPayout))
	}
	if r.BouncedPayout != "" {
		r.Holds = append(r.Holds, v.say("several.bounced", "payout", r.BouncedPayout))
	}
	r.Tick = startsTicked + r.cells
	if r.Holds != nil {
		r.Tick = startsUnticked + hashOf(r.cells+strings.Join(r.Holds, "\n"))
	}
	r.Ticked = (r.Holds == nil) != toggled[r.Tick]
}

func (s *severalView) count(v *visit, rows []*previewRow) {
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
			&s.NotOnOrder: r.notOnOrder(), &s.Approvals: r.NeedsApproval, &s.OnPaid: r.OtherPayouts != nil, &s.OnUnpaid: r.Unpaid != nil,
		} {
			if counts {
				*counter++
			}
		}
	}
	s.Good, s.Bad = len(good), len(s.Sheet.sheet.Rows)-len(good)-len(unfunded)
	s.Sum, s.Requested, s.Unfunded = v.sum(good), strings.Join(lines, " "), strings.Join(unfunded, " ")
}

// showPage describes the rows of the chosen page.
func (s *severalView) showPage(v *visit, all []*previewRow) {
	if len(all) > rowsShown {
		var choices []keyValue
		for from := 0; from < len(all); from += rowsShown {
			choices = append(choices, keyValue{strconv.Itoa(from), v.say("several.page.rows", "from", from+1, "to", min(from+rowsShown, len(all)), "of", len(all))})
		}
		s.Pages = new(v.selected("page", v.say("several.page"), choices))
		from, _ := strconv.Atoi(cmp.Or(s.Pages.Value, "0")) // it is one of the choices
		all = all[from:min(from+rowsShown, len(all))]
	}
	var shown []string
	for _, r := range all {
		if r.Problem != nil {
			r.explainRefusal(v, s.Reasons)
			if r.Ticked && r.Holds == nil && !r.lacksOnlyMoney() { // there is nothing to choose
				r.Tick = ""
			}
		}
		if r.Tick != "" {
			shown = append(shown, r.Tick)
		}
		r.PayeeOrigin = v.unusualOrigin(r.PayeeOrigin)
	}
	s.Rows, s.Shown = all, strings.Join(shown, " ")
}

func (r *previewRow) explainRefusal(v *visit, reasons string) {
	box := v.problem(r.Problem)
	if box.Detail == v.say("problem.field.payee") { // which describes the API's single field
		box.Detail = v.say("several.account")
	}
	if r.Rules = box.Rules; len(r.Rules) == 0 {
		r.Rules = []ruleBox{{What: strings.TrimRight(box.Detail, ".。")}}
	}
	if r.RepeatsRow > 0 {
		r.Rules = []ruleBox{{What: v.say("several.repeats", "line", r.RepeatsRow)}}
	} else {
		r.addCause(v, r.request)
	}
	if allowed, err := v.allowedReasons(); err == nil && !slices.Contains(allowed, r.request.Reason) {
		r.Rules = append(r.Rules, ruleBox{What: v.say("several.reasons", "reasons", reasons)})
	}
}

// addCause looks up what a refusal leaves out. If that fails, the refusal's own words stay.
func (r *judgedRow) addCause(v *visit, q *types.BatchRequest) {
	if q.Payee == "" && r.Rules[0].What == v.say("several.account") {
		if _, err := v.merchant.Order(v.Context(), q.OrderNo); client.IsNotFound(err) {
			r.Rules = []ruleBox{{What: v.say("several.unknown", "order", q.OrderNo)}}
		}
	}
	for _, f := range failuresOf(r.Problem, domain.RuleDuplicateSuspected) {
		if earlier, err := v.merchant.Payout(v.Context(), f.Earlier); err == nil {
			r.Rules = append(r.Rules, ruleBox{What: v.say("several.earlier", "facts", v.earlierPayout(earlier).Facts)})
		}
	}
}

// canRequest reports whether nothing in the table itself forbids a row.
func canRequest(r importer.BatchRow) bool { return !r.Paid && r.Skip == "" && r.Faults() == nil }
