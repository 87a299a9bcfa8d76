package finance

import (
	"cmp"
	"maps"
	"slices"
	"strconv"
	"strings"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/client"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/console/display"
	"github.com/amends-ledger/amends/internal/console/parts"
	"github.com/amends-ledger/amends/internal/console/shell"
	"github.com/amends-ledger/amends/internal/text/explain"
)

// filesShown is two months of daily files.
const filesShown = 62

// listFiles lists the latest files that a reconciliation rests on.
func (f *financeView) listFiles(v *shell.Visit) error {
	if !f.Decide {
		return nil
	}
	all, err := v.API.StatementFiles(v.Context())
	if client.IsNotFound(err) { // the server stores none
		return nil
	}
	f.nameFiles(all.Files)
	f.Files = slices.DeleteFunc(all.Files, func(file types.StatementFile) bool { return file.Period != nil && file.Period.FirstDay > f.Closing.Day })
	f.Files = f.Files[:min(len(f.Files), filesShown)]
	return err
}

// decideItems acts on the selected lines and items.
func decideItems(v *shell.Visit) error {
	d := types.BankDecision{Action: v.Action(), Day: v.PostFormValue("day"), Currency: v.About.Profile.Currency, Why: v.Text("why")}
	d.Items = slices.Compact(slices.Sorted(strings.FieldsSeq(strings.Join(slices.Concat(v.PostForm["item"], v.PostForm["rest"]), " "))))
	switch {
	case len(d.Items) == 0:
		return v.Wrong("finance.select")
	case d.Action == domain.ReconcileExplain && d.Why == "":
		return v.Wrong("finance.why.missing")
	case d.Action == domain.ReconcilePair:
		return decideBank(v, d)
	}
	bank, err := v.API.BankReconciliation(v.Context(), d.Day, d.Currency, parts.OpenedLine(v))
	if err != nil {
		return err
	}
	switch d.Action {
	case "assign":
		return assign(v, d, bank)
	case "accept":
		return accept(v, d, bank)
	}
	var items []types.ReconcilingItem
	for _, line := range bank.Differences {
		items = append(items, types.ReconcilingItem{ID: line.ID, Amount: line.Amount, Count: line.Count, Day: line.Day, Text: line.Text, Counterparty: line.Counterparty, Return: line.Return})
	}
	if bank.Opened != nil {
		items = append(items, bank.Opened.Items...)
	}
	items = slices.DeleteFunc(items, func(it types.ReconcilingItem) bool { return !slices.Contains(d.Items, it.ID) })
	if d.Action == domain.ReconcileExplain {
		return explainItems(v, d, items)
	}
	rows := types.BankItems{Day: d.Day, Items: d.Items}
	if len(items) < len(d.Items) {
		return requireJustBooked(v, rows)
	}
	return bookRows(v, rows, items)
}

// explainItems asks first if the bank calls one of them a return, since a customer may be unpaid.
func explainItems(v *shell.Visit, d types.BankDecision, items []types.ReconcilingItem) error {
	c := shell.Confirmation{Action: "explain_return", Everywhere: true, Danger: true}
	for _, it := range items {
		amount, err := display.ShowMoney(it.Amount)
		if err != nil {
			return err
		}
		if it.Return {
			c.Facts = append(c.Facts, display.KeyValue{Key: it.Day, Value: amount + " " + it.Text + " " + it.Counterparty})
		}
	}
	if len(c.Facts) > 0 {
		if err := v.Confirm(c); err != nil {
			return err
		}
	}
	return decideBank(v, d)
}

// walletFact names the wallet that an entry goes to.
func walletFact(v *shell.Visit) display.KeyValue {
	return display.KeyValue{Key: v.Say("finance.wallet"), Value: shopLabel(v, v.Merchant.ID())}
}

func decideBank(v *shell.Visit, d types.BankDecision) error {
	_, err := v.API.DecideReconciliation(v.Context(), d, v.Key(shell.HashOf(d.Action+strings.Join(d.Items, " "))))
	return err
}

// bookingReference differs for each form, since rows whose booking was undone need a new reference.
func bookingReference(v *shell.Visit, rows types.BankItems) string {
	return "bank-" + rows.Day + "-" + shell.HashOf(v.PostFormValue("key") + strings.Join(rows.Items, " "))[:8]
}

// requireJustBooked accepts rows that are no longer open only if their confirmation is sent a second time.
func requireJustBooked(v *shell.Visit, rows types.BankItems) error {
	if v.PostFormValue(shell.ConfirmField) != "" {
		latest, err := v.Merchant.WalletEntriesPage(v.Context(), client.EntryFilter{Categories: []string{v.PostFormValue("book_as")}}, client.Page{})
		if err != nil || slices.ContainsFunc(latest.Entries, func(e types.Entry) bool { return e.Reference == bookingReference(v, rows) }) {
			return err
		}
	}
	return v.Wrong("problem.ITEM_NOT_OPEN")
}

func bookRows(v *shell.Visit, rows types.BankItems, items []types.ReconcilingItem) error {
	currency, sum, count := domain.Currency(v.About.Profile.Currency), int64(0), 0
	for _, it := range items {
		sum, count = sum+display.MinorOf(it.Amount), count+max(it.Count, 1)
	}
	if sum == 0 {
		return v.Wrong("problem.ITEMS_UNBALANCED")
	}
	a := types.Adjustment{Category: v.PostFormValue("book_as"), Money: display.Minor(max(sum, -sum), currency), Reference: bookingReference(v, rows), Rows: &rows}
	if err := v.Confirm(shell.Confirmation{Action: "adjust", Amount: &a.Money, Everywhere: true, Facts: []display.KeyValue{
		walletFact(v),
		{Key: v.Say("finance.category"), Value: v.Label(explain.WalletCategory, a.Category)},
		{Key: explain.Header(v.Lang, "", "lines"), Value: strconv.Itoa(count)},
	}}); err != nil {
		return err
	}
	_, err := v.Merchant.Adjust(v.Context(), a, v.Key(a.Reference))
	return err
}

// takeBack undoes a decision, or withdraws a file.
func takeBack(v *shell.Visit) error {
	d := types.BankDecision{Action: v.Action(), Items: v.PostForm[v.Action()], Why: v.Text("withdraw_why")}
	switch {
	case len(d.Items) == 0:
		return v.Wrong("finance.select")
	case d.Action == domain.ReconcileWithdraw && d.Why == "":
		return v.Wrong("finance.why.missing")
	}
	return decideBank(v, d)
}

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
