// Package finance has the wallet and its reconciliation.
package finance

import (
	"cmp"
	"embed"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/client"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/books/reconcile"
	"github.com/amends-ledger/amends/internal/console/display"
	"github.com/amends-ledger/amends/internal/console/parts"
	"github.com/amends-ledger/amends/internal/console/shell"
	"github.com/amends-ledger/amends/internal/payout/todo"
	"github.com/amends-ledger/amends/internal/text/explain"
)

//go:embed templates
var templates embed.FS

// Screen is for console.Screens.
var Screen = shell.Screen{Templates: templates, Handlers: []shell.Handler{financeHandler, pastHandler, walletHandler}}

// financeHandler closes a merchant's month in three steps: upload the statement, settle its differences, close the books.
var financeHandler = shell.Handler{
	Of:      &shell.FinancePage,
	Actions: []string{"break", "settle", "adjust", "reverse_entry", "close", "pair", "accept", "assign", "explain", "book", "undo", "withdraw"},
	Get:     showFinance,
	Post: func(v *shell.Visit) (any, error) {
		act := closeDay
		switch v.Action() {
		case "settle", "adjust", "reverse_entry":
			act = adjust
		case "pair", "accept", "assign", "explain", "book":
			act = decideItems
		case "undo", "withdraw":
			act = takeBack
		case "break":
			act = parts.CloseTask
			if v.PostFormValue("unassigned") != "" {
				act = closeUnassignedBreak
			}
		}
		err := act(v)
		if err == nil {
			return v.GoTo(parts.FinancePath(cmp.Or(v.PostFormValue("day"), v.URL.Query().Get("through"))))
		}
		return parts.OrShow(v, showFinance)(nil, err)
	},
}

// The lists of the page are cut so that it stays small enough for a phone.
const breaksShown, statementsShown, closedDaysShown, monthsShown = 20, 20, 10, 13

type financeView struct {
	types.Reconciliation
	Form                   *display.Form
	Differences, Accounted []differenceRow
	Suggestions            suggestions
	Closable               []closableDay
	MoreBreaks             int
	Days                   []closedDayRow
	Statements             []statementRow
	Files                  []types.StatementFile
	Pager                  *display.Pager
	Paging                 bool // the person is browsing the statements
	Closing                *parts.ClosingView
	Categories             []string // of adjustments; none if the person may book none
	CloseAll               bool     // the person may close the days of several merchants
	SingleShop             bool

	Upload, CloseBreaks, CloseDays, Decide, Export, Report bool // the person may
}

type closedDayRow struct {
	types.ClosedDay
	At *shell.Moment
	By string
}

type statementRow struct {
	types.Statement
	Name     string
	Imported *shell.Moment
	File     string // its name, if the person may see files
}

func showFinance(v *shell.Visit) (any, error) {
	books, err := v.Merchant.Reconciliation(v.Context())
	if err != nil {
		return nil, err
	}
	books.Months = books.Months[:min(len(books.Months), monthsShown)]
	view := &financeView{
		Reconciliation: books, Form: v.NewForm(), Upload: v.Open(&shell.StatementUploadPage), CloseBreaks: v.Can("close-break"), CloseDays: v.Can("close-day"),
		Decide: v.Can("decide-reconciliation"), Export: v.Can("create-export"), Report: v.Open(&shell.ReportPage),
		CloseAll: len(v.Shops) > 1, SingleShop: v.IsSingleShop(),
	}
	for _, d := range books.ClosedDays[:min(len(books.ClosedDays), closedDaysShown)] {
		view.Days = append(view.Days, closedDayRow{d, v.At(&d.ClosedAt), parts.Who(v, d.ClosedBy)})
	}
	if v.Can("adjust-wallet") {
		view.Categories = slices.DeleteFunc(slices.Clone(domain.AdjustmentCategories), func(category string) bool {
			return category == domain.AdjustSurplus && v.Caller.Role != string(domain.RolePlatform) // it creates money, like a top-up
		})
	}
	if view.Closing, err = parts.ShownClosing(v, books); err != nil {
		return nil, err
	}
	view.Closable = closableDays(books, view.Closing.Day)
	view.listDifferences(v)
	return view, cmp.Or(view.listStatements(v), view.listFiles(v))
}

func (f *financeView) listStatements(v *shell.Visit) error {
	all, err := v.Merchant.Statements(v.Context())
	all.Statements = joinStatementParts(all.Statements)
	skip, _ := strconv.Atoi(v.URL.Query().Get(shell.CursorParameter)) // anything else is the first page
	skip = min(max(skip, 0), len(all.Statements))
	list, next := all.Statements[skip:], ""
	if len(list) > statementsShown {
		list, next = list[:statementsShown], strconv.Itoa(skip+statementsShown)
	}
	for _, s := range list {
		f.Statements = append(f.Statements, statementRow{Statement: s, Name: statementName(v.Lang, v.Zone, s), Imported: v.At(&s.ImportedAt)})
	}
	f.Pager, f.Paging = v.NewPager(next), skip > 0
	return err
}

// statementName names a statement by its period, since its ID is mostly a hash.
func statementName(lang explain.Lang, zone *time.Location, s types.Statement) string {
	first, last := s.From.In(zone), s.To.Add(-time.Nanosecond).In(zone)
	days := []string{first.Format(time.DateOnly), last.Format(time.DateOnly)}
	month := parts.MonthsUpTo(first, 1)
	if days[0] == month.From() && days[1] == month.To() {
		days = []string{month.Month()}
	}
	span := strings.Join(slices.Compact(days), " – ")
	if reconcile.IsPaired(s.Statement) {
		return display.Say(lang, "finance.statement.paired", "period", span)
	}
	return display.Say(lang, "finance.statement.name", "period", span)
}

// joinStatementParts adds up a long statement, which is imported as ID/1, ID/2, … Both lists have the latest first.
func joinStatementParts(parts []types.Statement) (all []types.Statement) {
	add := func(a, b types.Money) types.Money {
		return display.Minor(display.MinorOf(types.Sum(a))+display.MinorOf(types.Sum(b)), domain.Currency(a.Currency))
	}
	for i := len(parts) - 1; i >= 0; i-- {
		whole := parts[i]
		id, isFirst := strings.CutSuffix(whole.Statement, "/1")
		for n := 2; isFirst && i > 0; n++ {
			next := parts[i-1]
			if next.Statement != id+"/"+strconv.Itoa(n) || next.Rail != whole.Rail || !next.From.Equal(whole.From) {
				break
			}
			whole.Statement = id
			whole.Lines += next.Lines
			whole.Breaks += next.Breaks
			whole.Paid = add(whole.Paid, next.Paid)
			whole.Returned = add(whole.Returned, next.Returned)
			i--
		}
		all = append(all, whole)
	}
	slices.Reverse(all)
	return all
}

// nameFiles gives each statement the name of its newest file.
func (f *financeView) nameFiles(files []types.StatementFile) {
	for i, row := range f.Statements {
		for _, file := range files {
			if file.Rail == row.Rail && slices.Contains(file.Statements, row.Statement.Statement) {
				f.Statements[i].File = file.Name
				break
			}
		}
	}
}

// closeDay closes a day, or a month by its last day, after showing what is still open.
func closeDay(v *shell.Visit) error {
	day := types.DayClose{Day: v.PostFormValue("day")}
	day.Early = day.Day == v.Console.Now().In(v.Zone).Format(time.DateOnly)
	breaks, err := v.Merchant.Breaks(v.Context())
	if err != nil {
		return err
	}
	closing, err := parts.ClosingOf(v, day.Day)
	if err != nil {
		return err
	}
	available := types.Money(closing.Period.Closing.Available)
	open := len(breaks.Breaks)
	if closing.Bank != nil {
		open = len(closing.Bank.Differences)
	}
	c := shell.Confirmation{Action: "close_day", Amount: &available, Facts: []display.KeyValue{
		{Key: v.Say("finance.through"), Value: day.Day},
		{Key: v.Say("finance.lines"), Value: strconv.Itoa(open)},
		v.Fact("open_payouts", strconv.Itoa(v.About.OpenPayouts)),
	}}
	if bank := closing.Bank; bank != nil && bank.OpenItems > 0 {
		c.Warning = v.Say("finance.close.unreconciled")
	} else if bank != nil && bank.StatementsEnd != "" {
		c.Warning = v.Say("finance.bank.stale", "day", bank.StatementsEnd)
	} else if bank != nil && !bank.Reconciled {
		c.Warning = v.Say("finance.bank.none")
	}
	if day.Early {
		c.Action = "close_today"
	}
	if v.PostFormValue("all") != "" {
		return closeDayOfAll(v, day, c.Warning)
	}
	if err := v.Confirm(c); err != nil {
		return err
	}
	_, err = v.Merchant.CloseDay(v.Context(), day, v.Key(day.Day))
	return err
}

// adjust books a fee, a difference or a write-off, the entry that settles a break, or a reversal.
func adjust(v *shell.Visit) error {
	amount, err := parts.Money(v, v.PostFormValue("amount"))
	if err != nil {
		return err
	}
	a := types.Adjustment{Category: v.PostFormValue("category"), Money: amount, Reference: strings.TrimSpace(v.PostFormValue("reference")), Settles: v.Action() == "settle"}
	a.Reverse = v.Action() == "reverse_entry"
	warning, err := duplicateWarning(v, a)
	if err != nil {
		return err
	}
	if err := v.Confirm(shell.Confirmation{Action: v.Action(), Amount: &amount, Warning: warning, Everywhere: true, Facts: []display.KeyValue{
		walletFact(v),
		{Key: v.Say("finance.category"), Value: v.Label(explain.WalletCategory, a.Category)},
		v.Entered("wallet.reference", "reference"),
	}}); err != nil {
		return err
	}
	answer, err := v.Merchant.Adjust(v.Context(), a, v.Key(shell.HashOf(v.Action()+a.Reference)))
	return checkBooked(v, answer, err)
}

// entriesCompared is how many of a category's latest entries a new one is compared with.
const entriesCompared = 100

// duplicateWarning names an entry that differs from a new one only in its reference. Equal fees recur,
// so a person decides.
func duplicateWarning(v *shell.Visit, a types.Adjustment) (string, error) {
	if a.Settles || a.Reverse || a.Category == domain.AdjustWriteOff || !slices.Contains(domain.AdjustmentCategories, a.Category) {
		return "", nil // the ledger limits or rejects these
	}
	latest, err := v.Merchant.WalletEntriesPage(v.Context(), client.EntryFilter{Categories: []string{a.Category}}, client.Page{Limit: entriesCompared})
	if err != nil {
		return "", err
	}
	for _, e := range latest.Entries {
		if e.Money == a.Money && e.Reference != a.Reference {
			money, err := display.ShowMoney(e.Money)
			return v.Say("confirm.adjust.duplicate", "money", money, "day", e.Day, "reference", e.Reference), err
		}
	}
	return "", nil
}

func closeUnassignedBreak(v *shell.Visit) error {
	id, why := v.PostFormValue("id"), types.BreakClose{Resolution: v.PostFormValue("resolution"), Note: v.PostFormValue("why")}
	if why.Resolution == "" {
		return v.WrongField("resolution", "todo.resolution.missing")
	}
	if err := v.Confirm(shell.Confirmation{Action: "break", Facts: []display.KeyValue{
		{Key: v.Say("todo.break"), Value: id}, v.Entered("todo.why", "why"), v.Fact("resolution", v.Label(explain.Resolution, why.Resolution)),
	}}); err != nil {
		return err
	}
	_, err := v.API.CloseUnassignedBreak(v.Context(), id, why)
	return err
}

// countRefused is the number of customers whom To do lists as refused for an empty wallet.
func countRefused(v *shell.Visit) (n int) {
	if !v.Open(v.Console.PageNamed("todo")) {
		return 0
	}
	tasks, _ := v.ReadTasks(shell.WithRefusals) // the menu reports a failure
	for _, t := range tasks.Tasks {
		if t.Kind == todo.EmptyWallet {
			n++
		}
	}
	return n
}
