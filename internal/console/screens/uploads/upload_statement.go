package uploads

import (
	"cmp"
	"context"
	"encoding/csv"
	"errors"
	"net/http"
	"net/url"
	"strings"
	"time"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/client"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/books/statementfile"
	"github.com/amends-ledger/amends/internal/console/display"
	"github.com/amends-ledger/amends/internal/console/parts"
	"github.com/amends-ledger/amends/internal/console/shell"
	"github.com/amends-ledger/amends/internal/text/explain"
	"github.com/amends-ledger/amends/internal/text/railtext"
	"github.com/amends-ledger/amends/internal/workflow"
)

// statementImportTimeout ends an import that hangs. It is far more than the largest upload needs.
const statementImportTimeout = 10 * time.Minute

// statementUploadHandler reconciles a rail's statement file with the ledger.
var statementUploadHandler = shell.Handler{Of: &shell.StatementUploadPage, Actions: []string{"preview", "import"}, Get: showStatementUpload, Post: showStatementUpload}

type statementUploadView struct {
	upload
	Rail       parts.SelectField
	From, Last string // the period, both days included
	Choice     bool   // the person may leave each line to its payout's merchant
	Only       bool
	Sandbox    bool // the sandbox rail can issue a statement
	NoPayments bool // but it would be empty

	// Answers to the questions that a refused file raises.
	Account                   string
	AsIs, AskAccount, AskAsIs bool

	Imported bool
	FileRows int
	Totals   []fileTotal
	HasLines bool // that name payouts
	Summary  statementfile.Summary
	Lines    []statementLine // that are not plain matches
	More     int
	Open     *int // after the import
}

// fileTotal is one of the totals of an account's statement.
type fileTotal struct {
	Name string
	Sum  types.Sum
}

// fileTotals leaves out fees of zero: a bank's file has its fees among the debits, without marking them.
func fileTotals(v *shell.Visit, t types.StatementTotals) (all []fileTotal) {
	for _, total := range [][2]string{{"debits", t.Debits}, {"credits", t.Credits}, {"fees", t.Fees}, {"balance", t.ClosingBalance}} {
		name, sum := total[0], types.Sum{Amount: total[1], Currency: cmp.Or(t.Currency, v.About.Profile.Currency)}
		if sum.Amount != "" && (name != "fees" || display.MinorOf(sum) != 0) {
			all = append(all, fileTotal{v.Say("statement_upload.total." + name), sum})
		}
	}
	return all
}

type statementLine struct {
	statementfile.LineResult
	Amount types.Money
}

func showStatementUpload(v *shell.Visit) (_ any, err error) {
	if v.Method == http.MethodGet && v.URL.Query().Get("download") == types.SandboxRail {
		return sendSandboxStatement(v)
	}
	books, err := v.Merchant.Reconciliation(v.Context())
	if err != nil {
		return nil, err
	}
	view := &statementUploadView{upload: newUpload(v), From: v.PostFormValue("from"), Last: v.PostFormValue("to"), Choice: v.Caller.Merchant == ""}
	view.Only = !view.Choice || v.PostFormValue("only") != ""
	view.Choice = view.Choice && !v.OneShop()
	view.Account, view.AsIs = v.PostFormValue(optionPrefix+"account"), v.PostFormValue(optionPrefix+"as_is") != ""
	b := view.statement(v, books.Rails)
	view.NoPayments = view.Sandbox && sandboxPaidNothing(v)
	if !hasUpload(v) {
		return view, nil
	}
	b.File, err = view.open(v, statementfile.Form)
	defer func() { err = errors.Join(err, b.File.Close()) }()
	if err == nil {
		err = view.reconcile(v, b)
	}
	view.AskAccount = view.Account != "" || b.Question == statementfile.WhichAccount
	view.AskAsIs = view.AsIs || b.Question == statementfile.IsItRight
	return view, view.explain(v, err)
}

// statement offers the rails, and returns a statement of the chosen one.
func (s *statementUploadView) statement(v *shell.Visit, rails []types.StatementRail) *statementfile.Statement {
	b := &statementfile.Statement{AsIs: s.AsIs, Accounts: strings.FieldsFunc(s.Account, func(r rune) bool { return r == ',' || r == '，' })}
	var choices []display.KeyValue
	if len(rails) != 1 {
		choices = []display.KeyValue{{Key: "", Value: v.Say("todo.resolution.choose")}}
	}
	for _, r := range rails {
		choices, s.Sandbox = append(choices, display.KeyValue{Key: r.Rail, Value: railtext.Name(string(v.Lang), r.Rail)}), s.Sandbox || r.Rail == types.SandboxRail
		if r.Rail == v.PostFormValue("rail") {
			b.Rail = r.Rail
		}
	}
	s.Rail = parts.Selected(v, "rail", explain.Header(v.Lang, "", "rail"), choices)
	return b
}

// setPeriod converts the form's last day to the exclusive end that an import has.
func (s *statementUploadView) setPeriod(v *shell.Visit, b *statementfile.Statement) error {
	if s.From == "" && s.Last == "" {
		return nil
	}
	if _, err := time.Parse(time.DateOnly, s.From); err != nil {
		return v.WrongField("from", "upload.usage.time")
	}
	last, err := time.Parse(time.DateOnly, s.Last)
	if err != nil {
		return v.WrongField("to", "upload.usage.time")
	}
	b.From, b.To = s.From, last.AddDate(0, 0, 1).Format(time.DateOnly)
	return nil
}

// reconcile imports the statement if its preview was confirmed, and else makes a dry run.
func (s *statementUploadView) reconcile(v *shell.Visit, b *statementfile.Statement) error {
	if b.Rail == "" {
		return v.WrongField("rail", "upload.usage.rail")
	}
	if err := s.setPeriod(v, b); err != nil {
		return err
	}
	session := &statementfile.Session{Client: v.API, Fresh: client.MinPosition(v.Caller.Position), Actor: domain.Actor{Role: domain.Role(v.Caller.Role), ID: v.Caller.Subject}}
	if s.Only {
		session.Only = v.Merchant.ID()
	}
	dry := !s.confirmed(v)
	ctx := v.Context()
	if !dry { // closing the tab must not leave half a file
		var cancel context.CancelFunc
		ctx, cancel = context.WithTimeout(context.WithoutCancel(ctx), statementImportTimeout)
		defer cancel()
	}
	results, err := statementfile.Import(ctx, session, b, statementfile.Options{DryRun: dry})
	if b.Incomplete {
		s.Mistakes = append(s.Mistakes, display.Capital(v.Lang, v.Say("bill.incomplete")))
	}
	if said, ok := errors.AsType[*types.Problem](err); ok && said.Status == http.StatusNotFound {
		return v.Wrong("statement_upload.unknown_merchant")
	}
	if limit, ok := errors.AsType[*statementfile.BreakLimitError](err); ok {
		return &shell.Mistake{Text: display.Capital(v.Lang, limit.Message)}
	}
	if err != nil {
		return err
	}
	if len(results) > 0 && results[0].Result == statementfile.LineRefused { // then all are
		return &types.Problem{Status: http.StatusUnprocessableEntity, Failures: results[0].Failures}
	}
	s.Ready, s.Notes, s.FileRows, s.HasLines = true, b.Remarks(), b.File.Rows, len(results) > 0
	for _, t := range b.Totals() {
		s.Totals = append(s.Totals, fileTotals(v, t)...)
	}
	if b.OnlyTrades() {
		s.Notes = append(s.Notes, v.Say("bill.trades"))
	}
	s.Imported, s.Summary = !dry, statementfile.Summarize(results)
	if s.Imported {
		s.rememberMapping(v, url.Values{})
		s.Open = countOpen(v)
	}
	for _, r := range results {
		switch {
		case r.Result == statementfile.LineAgrees:
		case len(s.Lines) == parts.RowsShown:
			s.More++
		default:
			r.Words = display.Capital(v.Lang, display.Amounts(r.Words))
			s.Lines = append(s.Lines, statementLine{r, *workflow.WireMoney(r.Money)})
		}
	}
	return nil
}

// countOpen is the count on the Finance page, or nil if it cannot be read.
// The import has succeeded all the same, and Finance reports the cause.
func countOpen(v *shell.Visit) *int {
	books, err := v.Merchant.Reconciliation(v.Context())
	if err != nil {
		return nil
	}
	closing, err := parts.ShownClosing(v, books)
	if err != nil || closing.Bank == nil {
		return nil
	}
	return new(len(closing.Bank.Differences))
}

// sandboxPaidNothing asks the list of payouts, because the statement reads all of the merchant's events.
// In doubt it is false: the download reports an empty statement too.
func sandboxPaidNothing(v *shell.Visit) bool {
	mayBePaid := []string{string(domain.Submitted), string(domain.Unknown), string(domain.Paid), string(domain.Returned)}
	page, err := v.Merchant.PayoutsPage(v.Context(), client.PayoutFilter{Rail: types.SandboxRail, Statuses: mayBePaid}, client.Page{Limit: 1})
	return err == nil && len(page.Payouts) == 0
}

// sendSandboxStatement sends a file that this page accepts.
func sendSandboxStatement(v *shell.Visit) (any, error) {
	statement, err := v.Merchant.SandboxStatement(v.Context())
	if err != nil {
		return nil, err
	}
	if len(statement.Lines) == 0 {
		return nil, v.Wrong("statement_upload.sandbox.empty")
	}
	rows := [][]string{{"reference", "outcome", "amount", "currency", "settled_at"}}
	for _, l := range statement.Lines {
		rows = append(rows, []string{l.Reference, l.Outcome, l.Money.Amount, l.Money.Currency, l.SettledAt.In(v.Zone).Format(time.RFC3339)})
	}
	v.Writer.Header().Set("Content-Type", "text/csv; charset=utf-8")
	v.Writer.Header().Set("Content-Disposition", `attachment; filename="sandbox-statement.csv"`)
	_ = csv.NewWriter(v.Writer).WriteAll(rows) // a browser that is gone needs no response
	return shell.Answered{}, nil
}
