package orders

import (
	"net/url"
	"slices"
	"strings"
	"time"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/clock/localday"
	"github.com/amends-ledger/amends/internal/console/display"
	"github.com/amends-ledger/amends/internal/console/parts"
	"github.com/amends-ledger/amends/internal/console/shell"
	"github.com/amends-ledger/amends/internal/importer"
)

// paidElsewhereHandler records a compensation of an order that the ledger did not pay, and withdraws such records.
var paidElsewhereHandler = shell.Handler{
	Of: &shell.PaidElsewherePage, Actions: []string{"record", "withdraw"},
	Get: func(v *shell.Visit) (any, error) {
		if v.FormValue("order") == "" {
			return shell.Redirect(shell.Root + "/orders"), nil
		}
		return newPaidElsewhereView(v)
	},
	Post: func(v *shell.Visit) (any, error) {
		view, err := newPaidElsewhereView(v)
		if err != nil {
			return nil, err
		}
		act := view.record
		if v.Action() == "withdraw" {
			act = view.withdraw
		}
		if err := act(v); err != nil {
			return view, err
		}
		return v.GoTo(view.Back)
	},
}

type paidElsewhereView struct {
	types.Order
	Form    *display.Form
	Back    string // address of the page that led here
	FromPay bool
	Records []shell.ElsewhereRow
	Unit    *types.Money // has the currency of the amount
	Reasons parts.SelectField

	Amount, Day, Note string
}

func newPaidElsewhereView(v *shell.Visit) (*paidElsewhereView, error) {
	order, err := v.Merchant.Order(v.Context(), v.FormValue("order"))
	if err != nil {
		return nil, err
	}
	reasons, err := parts.AllowedReasons(v)
	if err != nil {
		return nil, err
	}
	choices := []display.KeyValue{{Key: "", Value: v.Say("paid_elsewhere.reason.any")}}
	for _, reason := range parts.ReasonOptions(v, reasons) {
		choices = append(choices, display.KeyValue{Key: reason.Code, Value: reason.Label})
	}
	view := &paidElsewhereView{
		Order: order, Form: v.NewForm(), Back: shell.Root + "/orders/" + display.Escape(order.OrderNo), FromPay: v.FormValue("from") == "pay" || v.Panel != nil,
		Records: parts.ElsewhereRows(v, order.PaidElsewhere), Unit: &types.Money{Amount: "0", Currency: v.About.Profile.Currency},
		Reasons: parts.Selected(v, "reason", v.Say("pay.reason"), choices),
		Amount:  v.PostFormValue("amount"), Day: v.PostFormValue("day"), Note: strings.TrimSpace(v.PostFormValue("note")),
	}
	if v.Action() != "record" {
		view.Day = v.Console.Now().In(v.Zone).Format(time.DateOnly)
	}
	if view.FromPay {
		view.Back = shell.Root + "/pay?order=" + url.QueryEscape(order.OrderNo)
	}
	return view, nil
}

func (p *paidElsewhereView) record(v *shell.Visit) error {
	money, err := parts.Money(v, p.Amount)
	if err != nil {
		return err
	}
	paid := types.PaidElsewhereRequest{Money: money, Reason: p.Reasons.Value, Note: p.Note}
	day, _, err := localday.Bounds(p.Day, v.Zone)
	if err != nil {
		return v.WrongField("day", "paid_elsewhere.day.wrong")
	}
	paid.PaidAt, paid.External = &day, importer.ElsewhereReference(p.OrderNo, p.Day, money, paid.Reason)
	answer, err := v.Merchant.RecordPaidElsewhere(v.Context(), p.OrderNo, paid, v.Key(""))
	if shell.RejectsField(err, "paid_at") {
		return v.WrongField("day", "paid_elsewhere.day.wrong")
	}
	if err == nil && len(answer.Value.Events) == 0 {
		return v.Wrong("paid_elsewhere.known")
	}
	return err
}

// withdraw acts as the administrator, if the person is one, for a record that the owner cannot withdraw.
func (p *paidElsewhereView) withdraw(v *shell.Visit) error {
	number, merchant := v.PostFormValue("number"), v.Merchant
	isPlatforms := func(e types.PaidElsewhere) bool {
		return e.Number == number && domain.ParseActor(e.RecordedBy).Role == domain.RolePlatform
	}
	if v.Administrator != nil && slices.ContainsFunc(p.PaidElsewhere, isPlatforms) {
		merchant = v.Administrator.Merchant(merchant.ID())
	}
	_, err := merchant.WithdrawPaidElsewhere(v.Context(), p.OrderNo, number, v.Key(number))
	return err
}
