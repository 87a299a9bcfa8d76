package finance

import (
	"cmp"
	"maps"
	"net/url"
	"slices"
	"strconv"
	"strings"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/books/counterparty"
	"github.com/amends-ledger/amends/internal/console/display"
	"github.com/amends-ledger/amends/internal/console/parts"
	"github.com/amends-ledger/amends/internal/console/shell"
	"github.com/amends-ledger/amends/internal/text/explain"
)

// differenceRow is a line of the month's list.
type differenceRow struct {
	types.Difference
	Form                display.Form // for the line's merchant
	Title, Advice, Shop string
	Link, More          string // open its items, and their next page
	Opened              *types.OpenedDifference
	Found, Settled      *shell.Moment // of its break
	Allowed             bool          // the person may take its step
}

// InAcceptAll reports whether accepting all suggestions takes the line's step. No other line is called a suggestion.
func (d differenceRow) InAcceptAll() bool { return d.Suggested && d.Step != "explain" }

// suggestions are the lines that one form accepts, as IDs between spaces.
type suggestions struct {
	IDs, Rest string          // Rest needs a tick of its own
	Fees      []differenceRow // that may be the shop's own, so each needs a tick too
}

// Button is the key of the form's label. With only ticks left, no line is called a suggestion.
func (s suggestions) Button() string {
	switch {
	case s.IDs != "":
		return "finance.do.accept"
	case len(s.Fees) > 0:
		return "finance.do.book"
	}
	return "finance.do.explain"
}

// awaitsStatement reports whether a line is open only because the statement of its day is not uploaded yet.
func awaitsStatement(bank *types.BankReconciliation, d types.Difference) bool {
	return bank.StatementsEnd != "" && d.Day > bank.StatementsEnd && d.Statement == nil && d.Break == nil
}

// listDifferences shows only the merchant's breaks to a person who may not see the accounts.
func (f *financeView) listDifferences(v *shell.Visit) {
	bank := f.Closing.Bank
	if bank == nil {
		f.listBreaks(v)
		return
	}
	for _, d := range bank.Differences {
		if awaitsStatement(bank, d) {
			continue
		}
		row := f.newRow(v, d, bank.Opened)
		f.Differences = append(f.Differences, row)
		switch s := &f.Suggestions; {
		case !d.Suggested && d.Kind == "unbooked_fee" && d.Step == "book" && row.Allowed:
			s.Fees = append(s.Fees, row)
		case row.InAcceptAll():
			s.IDs += " " + d.ID
		case d.Suggested:
			s.Rest += " " + d.ID
		}
	}
	for _, d := range bank.Accounted {
		f.Accounted = append(f.Accounted, f.newRow(v, d, bank.Opened))
	}
}

func (f *financeView) listBreaks(v *shell.Visit) {
	for i, b := range f.Breaks {
		var opened *types.OpenedDifference
		if b.Break == v.URL.Query().Get("open") {
			opened = &types.OpenedDifference{ID: b.Break}
		} else if i >= breaksShown {
			f.MoreBreaks++
			continue
		}
		d := types.Difference{ID: b.Break, Kind: "break", Step: b.Step, Merchant: v.Merchant.ID(), PayoutNo: b.PayoutNo, Break: &b}
		f.Differences = append(f.Differences, f.newRow(v, d, opened))
	}
}

func (f *financeView) newRow(v *shell.Visit, d types.Difference, opened *types.OpenedDifference) differenceRow {
	row := differenceRow{Difference: d, Form: *f.Form, Title: titleOf(v, d), Advice: adviceOn(v, d)}
	row.Form.Merchant = cmp.Or(d.Merchant, row.Form.Merchant)
	row.Allowed = f.Decide
	if d.NeedsAdministrator {
		row.Allowed = v.Can("record-recovery")
	}
	if len(v.Shops) > 1 {
		row.Shop = shopLabel(v, d.Merchant)
	}
	address := parts.FinancePath(f.Closing.Day) + "&open=" + url.QueryEscape(d.ID)
	if d.Count > 1 || d.Step == "pair" || d.Step == "" {
		row.Link = address + "#opened"
	}
	if opened != nil && opened.ID == d.ID {
		row.Opened = opened
		if opened.Next > 0 {
			row.More = address + "&skip=" + strconv.Itoa(opened.Next) + "#opened"
		}
	}
	if b := d.Break; b != nil && !b.OpenedAt.IsZero() {
		row.Found, row.Settled = v.At(&b.OpenedAt), v.At(b.SettledAt)
	}
	return row
}

// shopLabel is a merchant's name, or its ID if the page has not read that.
func shopLabel(v *shell.Visit, id string) string {
	if id == v.Merchant.ID() {
		return cmp.Or(v.About.Profile.Name, id)
	}
	if i := slices.IndexFunc(v.Shops, func(s types.Balance) bool { return s.Merchant == id }); i >= 0 {
		return cmp.Or(v.Shops[i].Name, id)
	}
	return id
}

func titleOf(v *shell.Visit, d types.Difference) string {
	title := v.Say("finance.item." + d.Kind)
	if d.Kind == "break" && d.Break != nil {
		title = v.Say("finance.break", "kind", v.Label(explain.BreakKind, d.Break.Kind))
	}
	if d.Count > 1 {
		title += " (" + strconv.Itoa(d.Count) + ")"
	}
	return title
}

// adviceOn describes a line's step, in the words for its kind if there are any.
func adviceOn(v *shell.Visit, d types.Difference) string {
	return v.Say(differenceAdviceKey(d), "payout", d.PayoutNo, "reference", d.Reference, "wallet", shopLabel(v, cmp.Or(d.Merchant, v.Merchant.ID())), "category", v.Label(explain.WalletCategory, cmp.Or(d.Category, "fee")))
}

func differenceAdviceKey(d types.Difference) string {
	key := "finance.step." + cmp.Or(d.Step, "open")
	elsewhere := d.Step == "investigate" || d.Step == "upload"
	switch {
	case d.Step == "assign" && d.Category == domain.AdjustRepayment:
		return "finance.step.assign.repayment"
	case d.Step == "select" && d.Category != "": // an open entry keeps it from being booked
		return "finance.step.select.booked"
	case display.HasText(key + "." + d.Kind):
		key += "." + d.Kind
	case elsewhere && d.Kind == "break":
		return "break.advice." + d.Break.Kind
	}
	return key
}

// accept takes the steps of the selected lines. It asks first unless each can be undone, and concerns no customer.
func accept(v *shell.Visit, d types.BankDecision, bank types.BankReconciliation) error {
	d.Why, d.Wallet = v.Say("finance.item.other_business"), v.Merchant.ID()
	c, routine := shell.Confirmation{Action: "accept", Everywhere: true}, true
	for _, line := range bank.Differences {
		if !slices.Contains(d.Items, line.ID) {
			continue
		}
		routine = routine && line.Break == nil && slices.Contains([]string{"pair", "book", "explain"}, line.Step)
		amount, err := display.ShowMoney(line.Amount)
		if line.Step == "pair" || line.Step == "reassign" {
			amount, err = display.ShowMoney(line.Statement)
		} else if line.Break != nil {
			amount, err = display.ShowMoney(line.Break.Theirs)
		}
		if err != nil {
			return err
		}
		step := line
		if line.Step == "book" { // the advice for its kind offers a choice, which has been made
			step.Kind = ""
		}
		c.Facts = append(c.Facts, display.KeyValue{Key: titleOf(v, line), Value: amount + " " + line.Text + " · " + adviceOn(v, step)})
	}
	if len(c.Facts) == 0 { // the API knows whether it is a retry
		return decideBank(v, d)
	}
	if len(c.Facts) < len(d.Items) && v.PostFormValue(shell.ConfirmField) == "" {
		return v.Wrong("problem.ITEM_NOT_OPEN")
	}
	warnings, err := overdrafts(v, d, bank)
	if err != nil {
		return err
	}
	c.Warning = strings.Join(warnings, " ")
	if routine && c.Warning == "" {
		return decideBank(v, d)
	}
	if err := v.Confirm(c); err != nil {
		return err
	}
	return decideBank(v, d)
}

// overdrafts has a warning for each wallet that cannot cover the entries of the selected lines.
func overdrafts(v *shell.Visit, d types.BankDecision, bank types.BankReconciliation) (warnings []string, _ error) {
	changes := map[string]int64{}
	for _, line := range bank.Differences {
		if !slices.Contains(d.Items, line.ID) || !slices.Contains([]string{"book", "return", "repayment"}, line.Step) {
			continue
		}
		changes[cmp.Or(line.Merchant, d.Wallet)] += display.MinorOf(line.Amount)
	}
	maps.DeleteFunc(changes, func(_ string, change int64) bool { return change >= 0 })
	for _, merchant := range slices.Sorted(maps.Keys(changes)) {
		available, err := availableTo(v, merchant)
		if err != nil {
			return nil, err
		}
		if lacking := -changes[merchant] - available; lacking > 0 {
			money, err := display.ShowMoney(display.Minor(lacking, domain.Currency(d.Currency)))
			if err != nil {
				return nil, err
			}
			warnings = append(warnings, v.Say("confirm.accept.overdraws", "wallet", shopLabel(v, merchant), "money", money))
		}
	}
	return warnings, nil
}

func availableTo(v *shell.Visit, merchant string) (int64, error) {
	found, err := v.API.Merchant(merchant).Wallet(v.Context())
	if err != nil || len(found.Balances) == 0 {
		return 0, err
	}
	return display.MinorOf(types.Sum(found.Balances[0].Available)), nil
}

// assign says which payout a credit belongs to. A part of a payout moves no money yet, so it needs no confirmation
// unless somebody else sent it.
func assign(v *shell.Visit, d types.BankDecision, bank types.BankReconciliation) error {
	d.Action, d.PayoutNo = "accept", strings.ToUpper(v.Text("payout_no"))
	if d.PayoutNo == "" {
		return v.Wrong("finance.payout.missing")
	}
	c := shell.Confirmation{Action: "assign", Everywhere: true, Facts: []display.KeyValue{v.Fact("payout_no", d.PayoutNo)}}
	if p, err := v.Merchant.Payout(v.Context(), d.PayoutNo); err == nil { // else it may be another shop's, which the API checks
		isPart := func(line types.Difference) bool { return line.ID == d.Items[0] && line.Amount != types.Sum(p.Money) }
		if sender := otherSender(bank, d.Items[0], p.Payee); sender != "" {
			c.Warning, c.Danger = v.Say("confirm.assign.other_party", "party", sender), true
		} else if slices.ContainsFunc(bank.Differences, isPart) {
			return decideBank(v, d)
		}
		c.Payout, c.Facts = &p, append(c.Facts, v.Fact("order_no", p.OrderNo), walletFact(v))
	}
	if err := v.Confirm(c); err != nil {
		return err
	}
	return decideBank(v, d)
}

// otherSender is the counterparty of a line or an item if it differs from a payee, or else "".
func otherSender(bank types.BankReconciliation, id, payee string) string {
	senders := map[string]string{}
	for _, line := range bank.Differences {
		senders[line.ID] = line.Counterparty
	}
	if bank.Opened != nil {
		for _, it := range bank.Opened.Items {
			senders[it.ID] = it.Counterparty
		}
	}
	if counterparty.Parse(senders[id]).Compare(counterparty.OfPayee(payee)) >= counterparty.Unknown {
		return ""
	}
	return senders[id]
}
