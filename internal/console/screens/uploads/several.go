package uploads

import (
	"encoding/csv"
	"errors"
	"mime/multipart"
	"net/url"
	"slices"
	"strconv"
	"strings"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/client"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/console/display"
	"github.com/amends-ledger/amends/internal/console/parts"
	"github.com/amends-ledger/amends/internal/console/shell"
	"github.com/amends-ledger/amends/internal/importer"
)

// severalHandler pays several customers at once: a table is pasted or chosen, every row is
// judged, and one code confirms all.
var severalHandler = shell.Handler{
	Of: &shell.SeveralPage, Actions: []string{"judge", "ask"},
	Get: func(v *shell.Visit) (any, error) {
		if v.URL.Query().Has("template") {
			return sendBatchTemplate(v)
		}
		if v.PostFormValue("headings") != "" { // back from the confirmation, or an unknown action: the preview stays
			return submitBatch(v, false)
		}
		return newSeveralView(v), nil
	},
	Post: func(v *shell.Visit) (any, error) { return submitBatch(v, v.Action() == "ask") },
	Again: func(v *shell.Visit) (any, error) {
		page, err := submitBatch(v, false)
		if view, ok := page.(*severalView); ok && err == nil {
			view.Changed = v.Action() == "ask" && !view.isAsPreviewed(v)
		}
		return page, err
	},
}

// submitBatch previews the form's table, or requests it if it is asked for as it was previewed.
func submitBatch(v *shell.Visit, ask bool) (any, error) {
	view := newSeveralView(v)
	content, err := view.given(v)
	if err != nil {
		return view, err
	}
	view.Sheet, err = view.File.readTable(v, importer.BatchForm, content, func(in *importer.Table, terms importer.Terms) (_ *importer.Sheet, err error) {
		view.batch, err = importer.ReadBatch(in, terms)
		return view.batch.Sheet, err
	})
	view.Toggled = joinTicks(toggledTicks(v))
	if err != nil {
		return view, err
	}
	if view.Sheet.Mistakes != nil {
		return view, v.Wrong("several.mistakes")
	}
	if ask && view.isAsPreviewed(v) {
		return view.ask(v)
	}
	view.Changed = ask
	return view, view.judge(v)
}

// severalView is the page.
type severalView struct {
	Form    *display.Form
	Table   string // as pasted
	File    upload // its Content is "" unless one was chosen
	Reasons string // that the policy allows
	Sheet   *keptTable
	batch   *importer.Batch

	tablePage
	Rows    []*previewRow
	Changed bool // nothing was requested, because the form differs from the last preview

	// These travel with the form.
	Requested string // the lines to request
	Unfunded  string // the lines that are requested only to be refused: see lacksOnlyMoney
	Again     string // not empty if a person has ticked a row that may repeat a batch, or whose account has bounced
	Judged    string // the digest of all that the preview was made with

	Good int
	Bad  int
	Sum  types.Money // of the good ones

	NotOnOrder int // good rows whose account is not the order's
	Approvals  int // good rows that need approval
	OnPaid     int // good rows whose order has had a payout
	OnUnpaid   int // good rows that leave a payout of their order unpaid
}

// Ready reports whether the preview can be requested.
func (s *severalView) Ready() bool {
	hasRows := s.Good > 0 || s.Unfunded != ""
	return hasRows && s.Sheet.Open() == 0
}

func (s *severalView) digest() string {
	return shell.HashOf(strings.Join([]string{s.Sheet.digest(), s.Requested, s.Unfunded, s.Again, s.Toggled}, "\n"))
}

// isAsPreviewed reports whether the table, the answers and the ticks are those whose total the person saw.
func (s *severalView) isAsPreviewed(v *shell.Visit) bool {
	sent := *s
	sent.Requested, sent.Unfunded, sent.Again = v.PostFormValue("requested"), v.PostFormValue("unfunded"), v.PostFormValue("again")
	return s.Sheet.Open() == 0 && v.PostFormValue("judged") == sent.digest()
}

// newSeveralView is the page with the table that was submitted, if any.
func newSeveralView(v *shell.Visit) *severalView {
	codes, _ := parts.AllowedReasons(v) // the page works without the list
	var labels []string
	for _, code := range codes {
		labels = append(labels, parts.ReasonName(v, code))
	}
	return &severalView{Form: v.NewForm(), Table: strings.ReplaceAll(v.PostFormValue("table"), "\r\n", "\n"), Reasons: strings.Join(labels, " / ")}
}

// sendBatchTemplate sends a table to fill in. Its byte order mark makes Excel read it as UTF-8.
func sendBatchTemplate(v *shell.Visit) (any, error) {
	v.Writer.Header().Set("Content-Type", "text/csv; charset=utf-8")
	v.Writer.Header().Set("Content-Disposition", `attachment; filename="payouts.csv"`)
	rows, out := batchTemplate(v), csv.NewWriter(v.Writer)
	rows[0][0], out.UseCRLF = "\ufeff"+rows[0][0], true
	for i, text := range rows[1] { // a reason's label is a user's text, and must not become a formula
		rows[1][i] = strings.TrimLeft(text, "=+-@\t\r ")
	}
	_ = out.WriteAll(rows) // the client is gone
	return shell.Answered{}, nil
}

// given is the table of the form: a file goes before what was pasted.
func (s *severalView) given(v *shell.Visit) ([]byte, error) {
	chosen := v.MultipartForm != nil && slices.ContainsFunc(v.MultipartForm.File["file"], func(f *multipart.FileHeader) bool { return f.Size > 0 })
	if chosen || v.PostFormValue("content") != "" {
		content, err := s.File.receive(v)
		if err == nil { // a step keeps only fields
			v.PostForm.Set("file_name", s.File.Name)
			v.PostForm.Set("content", s.File.Content)
		}
		return content, err
	}
	if strings.TrimSpace(s.Table) == "" {
		return nil, v.Wrong("several.nothing")
	}
	return []byte(s.Table), nil
}

// ask requests the rows that the preview counted. After an error, the page has a new preview.
func (s *severalView) ask(v *shell.Visit) (any, error) {
	page, err := s.request(v)
	if _, asks := errors.AsType[*shell.Confirmation](err); err == nil || asks {
		return page, err
	}
	_ = s.judge(v) // the first error is the one to show
	return s, err
}

func (s *severalView) request(v *shell.Visit) (any, error) {
	counted, unfunded := strings.Fields(v.PostFormValue("requested")), strings.Fields(v.PostFormValue("unfunded"))
	var rows []types.BatchRequest
	var isCounted []bool
	var skipped []string
	for _, r := range s.batch.Requests {
		line := strconv.Itoa(s.Sheet.line(r.Line))
		chosen := slices.Contains(counted, line) || slices.Contains(unfunded, line)
		if chosen && r.IsOffered() && r.Faults() == nil {
			rows = append(rows, types.BatchRequest{PayoutRequest: r.Request})
			isCounted = append(isCounted, slices.Contains(counted, line))
		} else if !r.Paid {
			skipped = append(skipped, r.Request.OrderNo)
		}
	}
	if len(rows) == 0 {
		return s, v.Wrong("several.none")
	}
	answers, err := v.Merchant.CheckBatch(v.Context(), rows)
	if err != nil {
		return s, err
	}
	var toPay []types.BatchRequest
	var verdicts []types.BatchRow
	for i, a := range answers {
		if isCounted[i] {
			toPay, verdicts = append(toPay, rows[i]), append(verdicts, a)
		} else if a.Problem == nil { // money has come in, so more would be paid than the total that the person saw
			return s, v.Wrong("several.funded")
		}
	}
	if err := confirmExemptRows(v, toPay, verdicts); err != nil {
		return s, err
	}
	options := []client.Option{v.Key("")}
	if v.PostFormValue("again") == "" { // a colleague may have requested the same table since the preview
		options = append(options, client.SkipDoubtful())
	}
	asked, err := v.Merchant.Batch(v.Context(), rows, options...)
	if err != nil {
		return s, err
	}
	if !slices.ContainsFunc(asked.Value, func(a types.BatchRow) bool { return a.Status != types.RowSkipped }) {
		return s, v.Wrong("several.none")
	}
	for i, a := range asked.Value {
		if a.Status == types.RowSkipped {
			skipped = append(skipped, rows[i].OrderNo)
		}
	}
	s.Sheet.remember(v)
	query := url.Values{"rows": {strconv.Itoa(len(rows))}}
	if skipped != nil { // the log has nothing of them
		query.Set("skipped", strconv.Itoa(len(skipped)))
		query["order"] = skipped[:min(len(skipped), skippedShown)]
	}
	return v.GoOn(shell.Root + "/several/" + display.Escape(asked.Key) + "?" + query.Encode())
}

// skippedShown keeps the address of a batch's page short.
const skippedShown = 20

// confirmExemptRows asks for confirmation if any row would go out without an SMS code.
func confirmExemptRows(v *shell.Visit, rows []types.BatchRequest, answers []types.BatchRow) error {
	var all, exempt []types.Money
	var marked []shell.JudgedRow
	for i, a := range answers {
		all = append(all, rows[i].Money)
		if row := newJudgedRow(&rows[i], a); a.Problem == nil && notOnOrder(row) {
			marked = append(marked, row)
		}
		if a.Status == string(domain.Authorized) {
			exempt = append(exempt, rows[i].Money)
		}
	}
	if len(exempt) == 0 {
		return nil
	}
	total := parts.SumAmounts(v, all)
	atOnce, err := display.ShowMoney(parts.SumAmounts(v, exempt))
	if err != nil {
		return err
	}
	return v.Confirm(shell.Confirmation{Action: "several", Amount: &total, Rows: marked[:min(len(marked), parts.RowsShown)], Facts: []display.KeyValue{
		{Key: v.Say("several.good"), Value: strconv.Itoa(len(rows))},
		{Key: v.Say("several.exempt"), Value: v.Say("several.exempt.sum", "n", len(exempt), "sum", atOnce)},
		{Key: v.Say("several.not_on_order"), Value: strconv.Itoa(len(marked))},
	}})
}
