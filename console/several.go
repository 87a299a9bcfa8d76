package console

import (
	"crypto/sha256"
	"encoding/csv"
	"encoding/hex"
	"errors"
	"io"
	"net/http"
	"net/url"
	"slices"
	"strconv"
	"strings"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/client"
	"github.com/amends-ledger/amends/domain"
)

// severalPage pays several customers at once: a table is pasted or chosen, every row is
// judged, and one code confirms all.
var severalPage = page{
	name: "several", path: "/several", under: "pay", needs: []string{"batch-payouts", "get-batch"},
	does:    map[string]string{"payouts import": "/several"},
	actions: []string{"judge", "ask"},
	get: func(v *visit) (any, error) {
		if v.URL.Query().Has("template") {
			return v.sendBatchTemplate()
		}
		return v.severalView(), nil
	},
	post: func(v *visit) (any, error) {
		view := v.severalView()
		table, pasted, err := view.given(v)
		if err != nil {
			return view, err
		}
		t, err := v.readTable(table, pasted)
		if err != nil {
			return view, err
		}
		view.Mistakes, view.Unread = t.mistakes, t.unread
		if len(t.mistakes) > 0 || len(t.rows) == 0 {
			return view, v.wrong("several.mistakes")
		}
		if v.action() == "ask" && pasted && v.PostFormValue("judged") == hashOf(view.Table) {
			return view.ask(v, t)
		}
		if !pasted { // a file cannot be put back into the form
			view.Table = t.text()
		}
		view.Judged = hashOf(view.Table)
		return view, view.judge(v, t)
	},
}

// severalView is the page.
type severalView struct {
	Form     *form
	Table    string
	Mistakes []string
	Unread   []string // names the columns, sheets and rows that are left out
	Reasons  string   // that the policy allows

	Judged  string // hash of the table that the rows are of: another one is judged anew
	Rows    []judgedRow
	More    int // rows that would be taken and are not shown
	MoreBad int // rows that would be refused and are not shown
	Leave   string
	Good    int
	Bad     int
	Sum     types.Money // of the good ones

	NotOnOrder int // good rows whose account is not the order's
	Approvals  int // good rows that need approval
	OnPaid     int // good rows whose order has had a payout
	OnUnpaid   int // good rows that leave a payout of their order unpaid
}

// severalView is the page with the table that was submitted, if any.
func (v *visit) severalView() *severalView {
	codes, _ := v.allowedReasons() // the page works without the list
	var labels []string
	for _, code := range codes {
		labels = append(labels, v.reason(code))
	}
	return &severalView{Form: v.newForm(), Table: strings.ReplaceAll(v.PostFormValue("table"), "\r\n", "\n"), Reasons: strings.Join(labels, " / ")}
}

// sendBatchTemplate sends a table to fill in. Its byte order mark makes Excel read it as UTF-8.
func (v *visit) sendBatchTemplate() (any, error) {
	v.w.Header().Set("Content-Type", "text/csv; charset=utf-8")
	v.w.Header().Set("Content-Disposition", `attachment; filename="payouts.csv"`)
	rows, out := v.batchTemplate(), csv.NewWriter(v.w)
	rows[0][0], out.UseCRLF = "\ufeff"+rows[0][0], true
	for i, text := range rows[1] { // a reason's label is a user's text, and must not become a formula
		rows[1][i] = strings.TrimLeft(text, "=+-@\t\r ")
	}
	_ = out.WriteAll(rows) // the client is gone
	return answered{}, nil
}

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

// UnpaidPayouts lists the payouts of the row's order that it leaves unpaid.
func (r judgedRow) UnpaidPayouts() string { return strings.Join(domain.Each(r.Unpaid), ", ") }

func (r judgedRow) hasWarning() bool {
	return r.Doubtful || r.Unpaid != nil || r.Rejection != "" || r.OtherPayouts != nil
}

func (r judgedRow) notOnOrder() bool { return domain.PayeeOrigin(r.PayeeOrigin).NotOnOrder() }

// given is the table of the form: a file goes before what was pasted.
func (s *severalView) given(v *visit) (table []byte, pasted bool, err error) {
	file, _, err := v.FormFile("file")
	switch {
	case errors.Is(err, http.ErrMissingFile), errors.Is(err, http.ErrNotMultipart):
	case err != nil:
		return nil, false, err
	default:
		defer file.Close()
		if table, err = io.ReadAll(file); err != nil || len(table) > 0 {
			return table, false, err
		}
	}
	if strings.TrimSpace(s.Table) == "" {
		return nil, true, v.wrong("several.nothing")
	}
	return []byte(s.Table), true, nil
}

func hashOf(table string) string {
	sum := sha256.Sum256([]byte(table))
	return hex.EncodeToString(sum[:8])
}

// rowsShown keeps the page short: rows that would be refused come first, then those with
// a remark.
const rowsShown = 60

// judge decides every row behind those before it, and records nothing.
func (s *severalView) judge(v *visit, t *tableRows) error {
	answers, err := v.merchant.CheckBatch(v.Context(), t.rows)
	if err != nil {
		return err
	}
	rejections, err := v.rejectionsByOrder(len(answers))
	if err != nil {
		return err
	}
	var good []types.Money
	var taken, marked, refused []judgedRow
	var leave []string
	for i, a := range answers {
		row := newJudgedRow(&t.rows[i], a)
		row.Line, row.Reason = t.lines[i], v.reason(row.Reason)
		if a.Problem != nil {
			box := v.problem(a.Problem)
			row.Status, row.Rules = "REFUSED", box.Rules
			if a.RepeatsRow > 0 {
				row.Rules = []ruleBox{{What: v.say("several.repeats", "line", t.lines[a.RepeatsRow-1])}}
			}
			if box.Detail == v.say("problem.field.payee") { // which describes the API's single field
				box.Detail = v.say("several.account")
			}
			if len(row.Rules) == 0 {
				row.Rules = []ruleBox{{What: strings.TrimRight(box.Detail, ".。")}}
			}
			if len(refused) < rowsShown && a.RepeatsRow == 0 {
				row.addCause(v, &t.rows[i])
			}
			if allowed, err := v.allowedReasons(); err == nil && !slices.Contains(allowed, t.rows[i].Reason) {
				row.Rules = append(row.Rules, ruleBox{What: v.say("several.reasons", "reasons", s.Reasons)})
			}
			s.Bad++
			leave = append(leave, strconv.Itoa(i+1))
			refused = append(refused, row)
			continue
		}
		row.Rejection = rejections[row.OrderNo].text
		s.Good++
		good = append(good, row.Money)
		if row.notOnOrder() {
			s.NotOnOrder++
		}
		if row.NeedsApproval {
			s.Approvals++
		}
		if row.OtherPayouts != nil {
			s.OnPaid++
		}
		if row.Unpaid != nil {
			s.OnUnpaid++
		}
		if row.notOnOrder() || row.NeedsApproval || row.RefundOpen {
			marked = append(marked, row)
		} else {
			taken = append(taken, row)
		}
	}
	taken = append(marked, taken...)
	warned := slices.DeleteFunc(slices.Clone(taken), func(r judgedRow) bool { return !r.hasWarning() })
	taken = append(warned, slices.DeleteFunc(taken, judgedRow.hasWarning)...)
	s.MoreBad = max(len(refused)-rowsShown, 0)
	s.Rows = refused[:len(refused)-s.MoreBad]
	s.More = max(len(taken)-(rowsShown-len(s.Rows)), 0)
	s.Rows = append(s.Rows, taken[:len(taken)-s.More]...)
	for i := range s.Rows {
		s.Rows[i].PayeeOrigin = v.unusualOrigin(s.Rows[i].PayeeOrigin)
	}
	s.Leave, s.Sum = strings.Join(leave, " "), v.sum(good)
	return nil
}

// ask asks for the rows that were good when they were judged.
func (s *severalView) ask(v *visit, t *tableRows) (any, error) {
	leave := strings.Fields(v.PostFormValue("leave"))
	var rows []types.BatchRequest
	var skipped []string
	for i, r := range t.rows {
		if slices.Contains(leave, strconv.Itoa(i+1)) {
			skipped = append(skipped, r.OrderNo)
		} else {
			rows = append(rows, r)
		}
	}
	if len(rows) == 0 {
		return s, v.wrong("several.none")
	}
	if err := v.confirmExemptRows(rows); err != nil {
		return s, err
	}
	asked, err := v.merchant.Batch(v.Context(), rows, v.key(""))
	if err != nil {
		return s, err
	}
	query := url.Values{"rows": {strconv.Itoa(len(rows))}}
	if skipped != nil { // the log has nothing of them
		query.Set("skipped", strconv.Itoa(len(skipped)))
		query["order"] = skipped[:min(len(skipped), skippedShown)]
	}
	return v.goOn(Root + "/several/" + escape(asked.Key) + "?" + query.Encode())
}

// skippedShown keeps the address of a batch's page short.
const skippedShown = 20

// confirmExemptRows asks for confirmation if any row would go out without an SMS code.
func (v *visit) confirmExemptRows(rows []types.BatchRequest) error {
	answers, err := v.merchant.CheckBatch(v.Context(), rows)
	if err != nil {
		return err
	}
	var all, exempt []types.Money
	var marked []judgedRow
	for i, a := range answers {
		all = append(all, rows[i].Money)
		if row := newJudgedRow(&rows[i], a); a.Problem == nil && row.notOnOrder() {
			marked = append(marked, row)
		}
		if a.Status == string(domain.Authorized) {
			exempt = append(exempt, rows[i].Money)
		}
	}
	if len(exempt) == 0 {
		return nil
	}
	total := v.sum(all)
	atOnce, err := showMoney(v.sum(exempt))
	if err != nil {
		return err
	}
	return v.confirm(confirmation{Action: "several", Amount: &total, Rows: marked[:min(len(marked), rowsShown)], Facts: []keyValue{
		{v.say("several.good"), strconv.Itoa(len(rows))},
		{v.say("several.exempt"), v.say("several.exempt.sum", "n", len(exempt), "sum", atOnce)},
		{v.say("several.not_on_order"), strconv.Itoa(len(marked))},
	}})
}
