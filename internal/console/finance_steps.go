package console

import (
	"cmp"
	"maps"
	"slices"

	"github.com/amends-ledger/amends/api/types"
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

// DueMonth is a row for To do and Home while last month is not closed, and the person can close it. It is nil
// otherwise, and if the books cannot be read: Finance reports that.
func DueMonth(v *Visit) *TaskRow {
	if v.Merchant.ID() == "" || !v.Open(&FinancePage) || !v.Can("close-day") {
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
