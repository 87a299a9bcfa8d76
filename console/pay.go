package console

import (
	"cmp"
	"encoding/json"
	"errors"
	"net/http"
	"slices"
	"strings"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/client"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/explain"
	"github.com/amends-ledger/amends/internal/format/person"
	"github.com/amends-ledger/amends/internal/format/sheet/cell"
)

// payPage pays a customer something for an order: what the order has had already, how much
// is possible, and the request.
var payPage = page{
	name: "pay", path: "/pay", needs: []string{"request-payout", "check-payout", "get-order"},
	does:    map[string]string{"orders show": "/pay?order={1}"},
	actions: []string{"ask", "check"},
	get: func(v *visit) (any, error) {
		view := v.payView()
		return view, view.prepare(v)
	},
	post: func(v *visit) (any, error) {
		view := v.payView()
		if err := view.prepare(v); err != nil {
			return view, err
		}
		q, err := view.request(v)
		if err != nil {
			return view, err
		}
		if v.action() == "check" {
			return view, view.judge(v, q)
		}
		if err := view.confirmExempt(v, q); err != nil {
			return view, err
		}
		asked, err := v.merchant.RequestPayout(v.Context(), q, v.key(""))
		if err != nil {
			view.earlierOf(err)
			return view, err
		}
		return v.goOn(Root+"/pay/"+asked.Value.PayoutNo, asked.Position)
	},
}

// confirmExempt asks for confirmation of a payout that would go out at once. For any other,
// entering the SMS code is the confirmation.
func (p *payView) confirmExempt(v *visit, q types.PayoutRequest) error {
	answer, err := v.merchant.CheckPayout(v.Context(), q)
	if client.IsRefusal(err) { // the request records the refusal, or finds that it is a repetition
		return nil
	}
	if err != nil || answer.Status != string(domain.Authorized) {
		return err
	}
	payee := &types.Payout{Payee: answer.Payee, PayeeOrigin: answer.PayeeOrigin}
	action := "pay"
	if opensClaim(&answer) {
		action = "pay_claim"
	}
	return v.confirm(confirmation{Action: action, Amount: &q.Money, Payout: payee, Facts: []keyValue{
		v.fact("order_no", q.OrderNo), v.fact("customer_account", cmp.Or(q.Customer, p.Order.Customer)), v.entered("pay.payee", "payee"), v.fact("reason", v.reason(q.Reason)),
	}})
}

// payView is the page, and what was typed into it.
type payView struct {
	Form    *form
	OrderNo string
	Entry   string // where the person came from: one of domain.Entries
	Order   *types.Order
	Placed  *moment
	Status  string // of the order

	Customer string // typed, for an order that names none

	Amount, Reason, Payee, BuyerNote, InternalNote string
	Reasons                                        []reasonOption
	// Earlier is a payout that this one may repeat, and Again that this is meant.
	Earlier string
	Again   bool
	Case    string // the dispute case that this payout follows up

	Sent    bool // the form was submitted, so it stays even if no payout is possible now
	Room    *room
	Judged  *verdict
	Lately  []types.Payout // nobody has looked for an order yet
	Several bool           // whether several at once are open to the person
	Try     string         // an order to try with, in a demo
}

// payView is what the address and the form say.
func (v *visit) payView() *payView {
	view := &payView{
		Form: v.newForm(), OrderNo: strings.TrimSpace(v.FormValue("order")), Entry: v.FormValue("entry"), Amount: strings.TrimSpace(v.FormValue("amount")),
		Reason: v.FormValue("reason"), Payee: strings.TrimSpace(v.FormValue("payee")), BuyerNote: v.FormValue("buyer_note"), InternalNote: v.FormValue("internal_note"), Earlier: v.FormValue("earlier"),
		Customer: strings.TrimSpace(v.FormValue("customer_account")), Again: v.FormValue("again") != "", Several: v.can("batch-payouts"), Sent: v.Method == http.MethodPost,
	}
	if id := v.FormValue("case"); domain.IsPayoutNo(domain.PayoutOfDispute(id)) {
		view.Case = id
	}
	if !slices.Contains(domain.Entries, view.Entry) {
		view.Entry = "console"
	}
	return view
}

// asError is a refusal as the error that it is; nil if it names no rule.
func asError(p *types.Problem) error {
	if len(p.Failures) == 0 {
		return nil
	}
	return p
}

// latelyShown is how many payouts of one's own are on the page before there is an order.
const latelyShown = 5

// prepare finds what the API says of the order and of what is possible for it.
func (p *payView) prepare(v *visit) error {
	ctx := v.Context()
	if p.OrderNo == "" {
		if demo := v.c.o.Demo; demo != nil && demo.Order != nil {
			p.Try = demo.Order(ctx, v.merchant.ID())
		}
		if v.about.Service.State != "open" { // then there is something else to do first
			obstacles, err := v.obstacles()
			if err != nil || len(obstacles.Failures) > 0 {
				return errors.Join(err, asError(obstacles))
			}
		}
		filter := client.PayoutFilter{}
		if v.caller.Role == string(domain.RoleAgent) {
			filter.Agent = v.caller.Subject
		}
		lately, err := v.merchant.PayoutsPage(ctx, filter, client.Page{Limit: latelyShown}, v.fresh())
		p.Lately = lately.Payouts
		return err
	}
	order, err := v.merchant.Order(ctx, p.OrderNo, v.fresh())
	if err != nil {
		if client.IsNotFound(err) {
			return v.wrongField("order", "pay.unknown", "order", p.OrderNo)
		}
		return err
	}
	p.Order, p.Placed, p.Status = &order, v.at(order.PlacedAt), v.orderState(cmp.Or(order.StateRead, order.State))
	reasons, err := v.allowedReasons()
	if err != nil {
		return err
	}
	if len(reasons) == 0 {
		return v.wrong("pay.noreason")
	}
	p.Reasons = v.reasonOptions(reasons)
	q := types.PayoutRequest{OrderNo: p.OrderNo, Entry: p.Entry, Reason: reasons[0], Earlier: domain.PayoutOfDispute(p.Case)}
	p.Room, err = v.roomFor(q)
	if rejectsField(err, "payee") {
		p.Room, err = v.roomUnknown(q, &order)
	}
	return err
}

// request is what the form asks for.
func (p *payView) request(v *visit) (types.PayoutRequest, error) {
	q := types.PayoutRequest{
		OrderNo: p.OrderNo, Entry: p.Entry, Reason: p.Reason, Payee: p.Payee, BuyerNote: p.BuyerNote, InternalNote: p.InternalNote,
		Earlier: domain.PayoutOfDispute(p.Case),
	}
	if p.Again {
		q.Earlier = p.Earlier
	}
	if p.Room.NeedsCustomer {
		if q.Customer = p.Customer; q.Customer == "" || person.Masked(q.Customer) {
			return q, v.wrongField("customer_account", "pay.customer.missing")
		}
	}
	var err error
	if q.Money, err = v.money(p.Amount); err == nil && p.Reason == "" {
		err = v.wrongField("reason", "pay.reason.missing")
	}
	return q, err
}

// money is an amount as people type it, with a sign, commas or wide digits, in the
// merchant's currency.
func (v *visit) money(text string) (types.Money, error) {
	if strings.TrimSpace(text) == "" {
		return types.Money{}, v.wrongAmount(text, "pay.amount.missing")
	}
	currency := domain.Currency(v.about.Profile.Currency)
	scale, _ := currency.Scale() // a merchant has none that is not known
	var asTyped *cell.Habits
	a, err := asTyped.Amount(cell.Cell{Text: text}, string(currency), scale)
	if err != nil { // another currency is an error
		return types.Money{}, v.wrongAmount(text, "pay.amount.wrong", "text", text)
	}
	m, err := domain.ParseMoney(a.Text, currency)
	if err != nil {
		return types.Money{}, v.wrongAmount(text, "pay.amount.wrong", "text", text)
	}
	if a.Negative || m.Minor <= 0 {
		return types.Money{}, v.wrongAmount(text, "pay.amount.positive")
	}
	return types.Money{Amount: m.Amount(), Currency: string(currency)}, nil
}

// earlierOf notes the payout that a refusal found to be the same, so that the form can ask
// whether both are meant.
func (p *payView) earlierOf(err error) {
	if refused, ok := errors.AsType[*types.Problem](err); ok {
		for _, f := range refused.Failures {
			if f.Earlier != "" {
				p.Earlier = f.Earlier
			}
		}
	}
}

// verdict is what would become of a request.
type verdict struct {
	Status string
	Claim  bool        // it would wait for the customer's claim
	Over   []ruleBox   // limits for which it needs approval
	No     *problemBox // why it would be refused
}

// judge asks what would become of a request, and records nothing.
func (p *payView) judge(v *visit, q types.PayoutRequest) error {
	answer, err := v.merchant.CheckPayout(v.Context(), q)
	if client.IsRefusal(err) {
		p.earlierOf(err)
		p.Judged = &verdict{No: v.problem(err)}
		return nil
	}
	if err != nil {
		return err
	}
	p.Judged = &verdict{Status: answer.Status, Claim: opensClaim(&answer)}
	for _, f := range excess(&answer) {
		words := explain.Failure(v.lang, f, explain.Context{Merchant: v.merchant.ID(), Order: q.OrderNo, Agent: v.caller.Subject, Zone: v.zone})
		p.Judged.Over = append(p.Judged.Over, ruleBox{What: capital(v.lang, amounts(words.What))})
	}
	return nil
}

// excess are the limits that a request would exceed with an approval.
func excess(r *types.PayoutReceipt) []domain.Failure {
	for _, e := range r.Events {
		var asked domain.ApprovalRequested
		if e.Type == domain.TypeName(asked) && json.Unmarshal(e.Data, &asked) == nil {
			return asked.Excess
		}
	}
	return nil
}
