package parts

import (
	"net/url"
	"strconv"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/client"
	"github.com/amends-ledger/amends/internal/console/shell"
)

// ClosingView is the end of a day: its balances and its bank reconciliation.
type ClosingView struct {
	Day       string
	Period    types.Period
	Bank      *types.BankReconciliation // nil if the person may not see it
	Decisions []decisionRow
}

// FinancePath is the Finance page, with the end of a day unless that is empty.
func FinancePath(day string) string {
	if day == "" {
		return shell.Root + "/finance"
	}
	return shell.Root + "/finance?through=" + url.QueryEscape(day)
}

// ShownClosing is the day that was asked for. Otherwise it is the end of last month while that has
// statements and is not closed, or today.
func ShownClosing(v *shell.Visit, books types.Reconciliation) (*ClosingView, error) {
	query := v.URL.Query()
	if day := query.Get("through"); day != "" {
		return ClosingOf(v, day)
	}
	if len(books.Months) > 1 && books.Months[1].State == "due" && !query.Has("open") {
		c, err := ClosingOf(v, books.Months[1].LastDay)
		if err != nil {
			return nil, err
		}
		if c.Bank != nil && len(c.Bank.Accounts) > 0 {
			return c, nil
		}
	}
	return ClosingOf(v, books.Today)
}

// OpenedLine asks for the items that the page's address opens.
func OpenedLine(v *shell.Visit) client.Option {
	skip, _ := strconv.Atoi(v.URL.Query().Get("skip")) // anything else is the first page
	return client.OpenDifference(v.URL.Query().Get("open"), skip)
}

// ClosingOf describes the state of the books on a day.
func ClosingOf(v *shell.Visit, day string) (*ClosingView, error) {
	period, err := v.Merchant.WalletPeriod(v.Context(), client.Days{Day: day})
	if err != nil {
		return nil, err
	}
	c := &ClosingView{Day: day, Period: period}
	if v.Can("get-bank-reconciliation") {
		bank, err := v.API.BankReconciliation(v.Context(), day, period.Paid.Currency, OpenedLine(v))
		if err != nil {
			return nil, err
		}
		c.Bank = &bank
		c.listDecisions(v)
	}
	return c, nil
}

type decisionRow struct {
	types.BankDecisionMade
	When *shell.Moment
}

func (c *ClosingView) listDecisions(v *shell.Visit) {
	for _, d := range c.Bank.Decisions {
		d.By = Who(v, d.By)
		c.Decisions = append(c.Decisions, decisionRow{d, v.At(&d.At)})
	}
}

// DueMonth is a row for To do and Home while last month is not closed, and the person can close it. It is nil
// otherwise, and if the books cannot be read: Finance reports that.
func DueMonth(v *shell.Visit) *TaskRow {
	if v.Merchant.ID() == "" || !v.Open(&shell.FinancePage) || !v.Can("close-day") {
		return nil
	}
	books, err := v.Merchant.Reconciliation(v.Context())
	if err != nil || len(books.Months) < 2 || books.Months[1].State != "due" {
		return nil
	}
	month := books.Months[1]
	row := &TaskRow{What: v.Say("todo.month", "month", month.Month), Href: FinancePath(month.LastDay), Next: v.Say("todo.next.break"), Tone: "wait"}
	row.Detail = month.Month // see shopTasks.Version
	row.Pin(v.PinnedMerchant())
	return row
}
