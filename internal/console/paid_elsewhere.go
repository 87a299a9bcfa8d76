package console

import (
	"net/url"
	"slices"
	"strings"
	"time"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/clock/localday"
	"github.com/amends-ledger/amends/internal/importer"
)

// paidElsewhereHandler records a compensation of an order that the ledger did not pay, and withdraws such records.
var paidElsewhereHandler = Handler{
	Of: &PaidElsewherePage, Actions: []string{"record", "withdraw"},
	Get: func(v *Visit) (any, error) {
		if v.FormValue("order") == "" {
			return Redirect(Root + "/orders"), nil
		}
		return newPaidElsewhereView(v)
	},
	Post: func(v *Visit) (any, error) {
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
	Form    *Form
	Back    string // address of the page that led here
	FromPay bool
	Records []ElsewhereRow
	Unit    *types.Money // has the currency of the amount
	Reasons SelectField

	Amount, Day, Note string
}

// ElsewhereRow is a record of what was paid elsewhere.
type ElsewhereRow struct{ Number, Facts string }

// ElsewhereRows describes what was paid outside Amends.
func ElsewhereRows(v *Visit, all []types.PaidElsewhere) (rows []ElsewhereRow) {
	for _, e := range all {
		money, _ := ShowMoney(e.Money) // the API wrote it
		day, reason := "", ""
		if e.PaidAt != nil {
			day = e.PaidAt.In(v.Zone).Format(time.DateOnly)
		}
		if e.Reason != "" {
			reason = ReasonName(v, e.Reason)
		}
		facts := v.Say("paid_elsewhere.facts", "money", money, "note", e.Note, "reason", reason, "day", day, "who", Who(v, e.RecordedBy))
		if e.AboveTotal {
			facts += " · " + v.Say("warn.elsewhere.over")
		}
		rows = append(rows, ElsewhereRow{Number: e.Number, Facts: facts})
	}
	return rows
}

func newPaidElsewhereView(v *Visit) (*paidElsewhereView, error) {
	order, err := v.Merchant.Order(v.Context(), v.FormValue("order"))
	if err != nil {
		return nil, err
	}
	reasons, err := AllowedReasons(v)
	if err != nil {
		return nil, err
	}
	choices := []KeyValue{{Key: "", Value: v.Say("paid_elsewhere.reason.any")}}
	for _, reason := range ReasonOptions(v, reasons) {
		choices = append(choices, KeyValue{Key: reason.Code, Value: reason.Label})
	}
	view := &paidElsewhereView{
		Order: order, Form: v.NewForm(), Back: Root + "/orders/" + Escape(order.OrderNo), FromPay: v.FormValue("from") == "pay" || v.Panel != nil,
		Records: ElsewhereRows(v, order.PaidElsewhere), Unit: &types.Money{Amount: "0", Currency: v.About.Profile.Currency},
		Reasons: Selected(v, "reason", v.Say("pay.reason"), choices),
		Amount:  v.PostFormValue("amount"), Day: v.PostFormValue("day"), Note: strings.TrimSpace(v.PostFormValue("note")),
	}
	if v.Action() != "record" {
		view.Day = v.Console.Now().In(v.Zone).Format(time.DateOnly)
	}
	if view.FromPay {
		view.Back = Root + "/pay?order=" + url.QueryEscape(order.OrderNo)
	}
	return view, nil
}

func (p *paidElsewhereView) record(v *Visit) error {
	money, err := Money(v, p.Amount)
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
	if RejectsField(err, "paid_at") {
		return v.WrongField("day", "paid_elsewhere.day.wrong")
	}
	if err == nil && len(answer.Value.Events) == 0 {
		return v.Wrong("paid_elsewhere.known")
	}
	return err
}

// withdraw acts as the administrator, if the person is one, for a record that the owner cannot withdraw.
func (p *paidElsewhereView) withdraw(v *Visit) error {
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

// OtherPayoutsShown is nil if the listed records are all that the order has had, so that To do does not repeat them.
func (r TaskRow) OtherPayoutsShown() *types.Money {
	if r.OtherPayouts != nil && *r.OtherPayouts == r.elsewhereSum {
		return nil
	}
	return r.OtherPayouts
}

func amountsOf(records *[]types.PaidElsewhere) (all []types.Money) {
	for _, record := range domain.Each(records) {
		all = append(all, record.Money)
	}
	return all
}
