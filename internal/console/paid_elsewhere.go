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
var paidElsewhereHandler = handler{
	of: &paidElsewherePage, actions: []string{"record", "withdraw"},
	get: func(v *visit) (any, error) {
		if v.FormValue("order") == "" {
			return redirect(Root + "/orders"), nil
		}
		return newPaidElsewhereView(v)
	},
	post: func(v *visit) (any, error) {
		view, err := newPaidElsewhereView(v)
		if err != nil {
			return nil, err
		}
		act := view.record
		if v.action() == "withdraw" {
			act = view.withdraw
		}
		if err := act(v); err != nil {
			return view, err
		}
		return v.goTo(view.Back)
	},
}

type paidElsewhereView struct {
	types.Order
	Form    *form
	Back    string // address of the page that led here
	FromPay bool
	Records []elsewhereRow
	Unit    *types.Money // has the currency of the amount
	Reasons selectField

	Amount, Day, Note string
}

// elsewhereRow is a record of what was paid elsewhere.
type elsewhereRow struct{ Number, Facts string }

func elsewhereRows(v *visit, all []types.PaidElsewhere) (rows []elsewhereRow) {
	for _, e := range all {
		money, _ := showMoney(e.Money) // the API wrote it
		day, reason := "", ""
		if e.PaidAt != nil {
			day = e.PaidAt.In(v.zone).Format(time.DateOnly)
		}
		if e.Reason != "" {
			reason = reasonName(v, e.Reason)
		}
		facts := v.say("paid_elsewhere.facts", "money", money, "note", e.Note, "reason", reason, "day", day, "who", who(v, e.RecordedBy))
		if e.AboveTotal {
			facts += " · " + v.say("warn.elsewhere.over")
		}
		rows = append(rows, elsewhereRow{e.Number, facts})
	}
	return rows
}

func newPaidElsewhereView(v *visit) (*paidElsewhereView, error) {
	order, err := v.merchant.Order(v.Context(), v.FormValue("order"))
	if err != nil {
		return nil, err
	}
	reasons, err := allowedReasons(v)
	if err != nil {
		return nil, err
	}
	choices := []keyValue{{"", v.say("paid_elsewhere.reason.any")}}
	for _, reason := range reasonOptions(v, reasons) {
		choices = append(choices, keyValue{reason.Code, reason.Label})
	}
	view := &paidElsewhereView{
		Order: order, Form: v.newForm(), Back: Root + "/orders/" + escape(order.OrderNo), FromPay: v.FormValue("from") == "pay" || v.panel != nil,
		Records: elsewhereRows(v, order.PaidElsewhere), Unit: &types.Money{Amount: "0", Currency: v.about.Profile.Currency},
		Reasons: selected(v, "reason", v.say("pay.reason"), choices),
		Amount:  v.PostFormValue("amount"), Day: v.PostFormValue("day"), Note: strings.TrimSpace(v.PostFormValue("note")),
	}
	if v.action() != "record" {
		view.Day = v.c.now().In(v.zone).Format(time.DateOnly)
	}
	if view.FromPay {
		view.Back = Root + "/pay?order=" + url.QueryEscape(order.OrderNo)
	}
	return view, nil
}

func (p *paidElsewhereView) record(v *visit) error {
	money, err := money(v, p.Amount)
	if err != nil {
		return err
	}
	paid := types.PaidElsewhereRequest{Money: money, Reason: p.Reasons.Value, Note: p.Note}
	day, _, err := localday.Bounds(p.Day, v.zone)
	if err != nil {
		return v.wrongField("day", "paid_elsewhere.day.wrong")
	}
	paid.PaidAt, paid.External = &day, importer.ElsewhereReference(p.OrderNo, p.Day, money, paid.Reason)
	answer, err := v.merchant.RecordPaidElsewhere(v.Context(), p.OrderNo, paid, v.key(""))
	if rejectsField(err, "paid_at") {
		return v.wrongField("day", "paid_elsewhere.day.wrong")
	}
	if err == nil && len(answer.Value.Events) == 0 {
		return v.wrong("paid_elsewhere.known")
	}
	return err
}

// withdraw acts as the administrator, if the person is one, for a record that the owner cannot withdraw.
func (p *paidElsewhereView) withdraw(v *visit) error {
	number, merchant := v.PostFormValue("number"), v.merchant
	isPlatforms := func(e types.PaidElsewhere) bool {
		return e.Number == number && domain.ParseActor(e.RecordedBy).Role == domain.RolePlatform
	}
	if v.administrator != nil && slices.ContainsFunc(p.PaidElsewhere, isPlatforms) {
		merchant = v.administrator.Merchant(merchant.ID())
	}
	_, err := merchant.WithdrawPaidElsewhere(v.Context(), p.OrderNo, number, v.key(number))
	return err
}

// OtherPayoutsShown is nil if the listed records are all that the order has had, so that To do does not repeat them.
func (r taskRow) OtherPayoutsShown() *types.Money {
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
