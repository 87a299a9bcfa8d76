package console

import (
	"cmp"
	"net/url"
	"slices"
	"strconv"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/client"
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
		return Root + "/finance"
	}
	return Root + "/finance?through=" + url.QueryEscape(day)
}

// ShownClosing is the day that was asked for. Otherwise it is the end of last month while that has
// statements and is not closed, or today.
func ShownClosing(v *Visit, books types.Reconciliation) (*ClosingView, error) {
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

// AwaitsMonthsEnd reports whether last month is closed, and all that is open is this month's ordinary
// business, or waits for its statement.
func (f *financeView) AwaitsMonthsEnd() bool {
	if len(f.Months) < 2 || f.Months[1].State != "closed" || f.Closing.Day < f.Today {
		return false
	}
	bank, closed := f.Closing.Bank, f.Months[1].LastDay
	stated := cmp.Or(bank.StatementsEnd, f.Today)
	needsAttention := func(d types.Difference) bool {
		ordinary := isOrdinaryLine(d) && d.Day > closed
		unstated := d.Statement == nil && d.Break == nil && d.Day > stated
		return !ordinary && !unstated
	}
	return stated >= closed && !slices.ContainsFunc(bank.Differences, needsAttention)
}

// AwaitsStatement reports whether the statements end too early for a verdict, and show nothing unusual so far.
func (f *financeView) AwaitsStatement() bool {
	return f.Closing.Bank.StatementsEnd != "" && !slices.ContainsFunc(f.Differences, func(d differenceRow) bool { return !isOrdinaryLine(d.Difference) })
}

// isOrdinaryLine reports whether every month has such lines, and they concern no customer.
func isOrdinaryLine(d types.Difference) bool {
	paired := d.Kind == "unnumbered_payout" && d.Suggested
	return paired || slices.Contains([]string{"other_business", "payout_fee", "unbooked_fee", "matching_entry"}, d.Kind)
}

// OpenedLine asks for the items that the page's address opens.
func OpenedLine(v *Visit) client.Option {
	skip, _ := strconv.Atoi(v.URL.Query().Get("skip")) // anything else is the first page
	return client.OpenDifference(v.URL.Query().Get("open"), skip)
}

// ClosingOf describes the state of the books on a day.
func ClosingOf(v *Visit, day string) (*ClosingView, error) {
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

// closeDayOfAll closes a day for every merchant. The bank reconciliation, which the warning is about,
// covers them all.
func closeDayOfAll(v *Visit, day types.DayClose, warning string) error {
	c := Confirmation{Action: "close_all", Everywhere: true, Warning: warning, Facts: []KeyValue{{Key: v.Say("finance.through"), Value: day.Day}}}
	if err := v.Confirm(c); err != nil {
		return err
	}
	_, err := v.API.AllMerchants().CloseDay(v.Context(), day, v.Key(day.Day+" all"))
	return err
}
