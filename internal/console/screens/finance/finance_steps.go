package finance

import (
	"cmp"
	"maps"
	"slices"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/internal/console/display"
	"github.com/amends-ledger/amends/internal/console/shell"
)

// Uploaded reports whether the statements cover the day that is shown.
func (f *financeView) Uploaded() bool {
	bank := f.Closing.Bank
	return bank != nil && len(bank.Accounts) > 0 && bank.StatementsEnd == ""
}

// OpenLines is the number of lines to settle, including those that the page leaves out.
func (f *financeView) OpenLines() int { return len(f.Differences) + f.MoreBreaks }

// Settled reports whether the books are reconciled, and no line needs a decision.
func (f *financeView) Settled() bool {
	return f.Uploaded() && f.Closing.Bank.Reconciled && f.OpenLines() == 0
}

// Closed reports whether the day that is shown is closed.
func (f *financeView) Closed() bool { return isClosedThrough(f.Reconciliation, f.Closing.Day) }

func isClosedThrough(books types.Reconciliation, day string) bool {
	return len(books.ClosedDays) > 0 && books.ClosedDays[0].Day >= day
}

// closableDay is a day that the books can be closed through.
type closableDay struct {
	Day      string
	Message  string // key of its description; "" for an ordinary day
	Selected bool
}

// closableDays lists them, oldest first. It selects the day that is shown if that has ended, or else the
// latest month that is due, or else yesterday. A close cannot be undone, so today is the last resort.
func closableDays(books types.Reconciliation, shown string) (days []closableDay) {
	if shown >= books.Today || isClosedThrough(books, shown) {
		shown = ""
	}
	messages, monthsEnd := map[string]string{shown: "", books.DueDay: ""}, ""
	delete(messages, "")
	for _, month := range books.Months {
		if month.State == "due" {
			messages[month.LastDay] = "finance.close_month"
			monthsEnd = max(monthsEnd, month.LastDay)
		}
	}
	if !books.TodayClosed {
		messages[books.Today] = "finance.close_today"
	}
	selected := cmp.Or(shown, monthsEnd, books.DueDay, books.Today)
	for _, day := range slices.Sorted(maps.Keys(messages)) {
		days = append(days, closableDay{day, messages[day], day == selected})
	}
	return days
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

// closeDayOfAll closes a day for every merchant. The bank reconciliation, which the warning is about,
// covers them all.
func closeDayOfAll(v *shell.Visit, day types.DayClose, warning string) error {
	c := shell.Confirmation{Action: "close_all", Everywhere: true, Warning: warning, Facts: []display.KeyValue{{Key: v.Say("finance.through"), Value: day.Day}}}
	if err := v.Confirm(c); err != nil {
		return err
	}
	_, err := v.API.AllMerchants().CloseDay(v.Context(), day, v.Key(day.Day+" all"))
	return err
}
