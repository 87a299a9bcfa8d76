package console

import (
	"cmp"
	"slices"
	"strings"
	"time"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/client"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/account/person"
	"github.com/amends-ledger/amends/internal/clock/localday"
	"github.com/amends-ledger/amends/internal/text/pasted"
)

// orderEditHandler adds one order, or corrects the one that its address names.
var orderEditHandler = handler{
	of: &orderEditPage, actions: []string{"save"},
	get: showOrderEdit,
	post: func(v *visit) (any, error) {
		shown, err := showOrderEdit(v)
		view, ok := shown.(*orderEditView)
		if !ok {
			return shown, err
		}
		no, err := view.save(v)
		if err != nil {
			return view, err
		}
		return v.goTo(Root + "/orders/" + escape(no))
	},
}

type orderEditView struct {
	Form    *form
	OrderNo string       // "" for a new order
	New     string       // the number that was not found
	Sample  *types.Money // has the order's currency
	// Was has the stored values by field.
	Was      map[string]string
	Item     string
	Customer string // masked
	State    selectField
	Account  accountFields
}

func (o *orderEditView) title(v *visit) string {
	if o.OrderNo == "" {
		return v.say("order_edit.add")
	}
	return v.say("order_edit.correct") + " " + o.OrderNo
}

func showOrderEdit(v *visit) (any, error) {
	if !v.can("put-orders") { // that page says who can allow it
		return redirect(Root + "/upload/orders"), nil
	}
	view := &orderEditView{
		Form: v.newForm(), OrderNo: v.FormValue("order"), Sample: &types.Money{Amount: "0", Currency: v.about.Profile.Currency},
		Was:     map[string]string{"total": "", "refunded": "", "state": domain.OrderCompleted, "placed": v.c.now().In(v.zone).Format(time.DateOnly)},
		Account: newAccountFields(v, nil), New: v.URL.Query().Get("new"),
	}
	if hasCondition(v, "restore_unchecked") { // with today's date, a lost order would pass for a new one
		view.Was["placed"] = ""
	}
	if view.OrderNo != "" {
		o, err := v.merchant.Order(v.Context(), view.OrderNo)
		if err != nil {
			return nil, err
		}
		view.OrderNo = o.OrderNo // the address may have another of its numbers
		view.Account = newAccountFields(v, o.PayeeKinds)
		view.Item, view.Customer, view.Sample = o.Item, o.Customer, cmp.Or(o.Paid, view.Sample)
		view.Was = map[string]string{"total": view.Sample.Amount, "refunded": o.Refunded.Amount, "state": o.State, "placed": ""}
		if o.PlacedAt != nil {
			view.Was["placed"] = o.PlacedAt.In(v.zone).Format(time.DateOnly)
		}
	}
	states := []string{domain.OrderPaid, domain.OrderShipped, domain.OrderCompleted, domain.OrderCancelled, domain.OrderRefunded}
	view.State = selectField{Name: "state", Label: v.say("upload.field.state"), Value: view.Was["state"]}
	if !slices.Contains(states, view.State.Value) { // the source's own word
		states = slices.Insert(states, 0, view.State.Value)
	}
	for _, state := range states {
		label := cmp.Or(orderState(v, state), "–")
		if state == domain.OrderRefundedUnshipped { // or two choices would read "Refunded"
			label = capital(v.lang, v.label("order_state", state))
		}
		view.State.Choices = append(view.State.Choices, keyValue{state, label})
	}
	return view, nil
}

// save stores the form, and returns the order's number.
func (o *orderEditView) save(v *visit) (string, error) {
	e, err := v.editIn("content", o)
	if err != nil {
		return "", err
	}
	put, err := o.update(e)
	if err != nil {
		return "", err
	}
	if o.OrderNo == "" {
		switch known, err := v.merchant.Order(v.Context(), put.OrderNo); {
		case err == nil && known.Paid != nil:
			return "", v.wrongField("order_no", "order_edit.exists")
		case err != nil && !client.IsNotFound(err):
			return "", err
		}
	}
	stored, err := v.merchant.PutOrders(v.Context(), []types.OrderPut{put})
	if rejectsField(err, "refunded") {
		return "", v.wrongField("refunded", "order_edit.over_refunded")
	}
	if err == nil && stored.Older+stored.Protected+stored.Unknown > 0 {
		err = v.wrong("order_edit.overruled")
	}
	return put.OrderNo, err
}

// update is the form as an update that keeps whatever was not changed.
func (o *orderEditView) update(e *edit) (put types.OrderPut, err error) {
	v := e.form
	put = types.OrderPut{OrderNo: cmp.Or(o.OrderNo, pasted.Number(v.text("order_no"))), Merge: &types.OrderMerge{Keep: []string{"completed_at", "version"}}}
	put.Merge.Correction = true
	put.Total, put.State, put.Item, put.Customer = *o.Sample, v.text("state"), v.text("item"), v.text("customer_account")
	switch {
	case put.OrderNo == "":
		return put, v.wrongField("order_no", "order_edit.number")
	case put.Customer != "" && !person.Identifies(put.Customer):
		return put, v.wrongField("customer_account", "pay.customer.missing")
	case put.Customer == "":
		put.Merge.Keep = append(put.Merge.Keep, "customer")
	}
	if put.Payee, err = o.Account.payee(v); err != nil {
		return put, err
	} else if put.Payee == "" {
		put.Merge.Keep = append(put.Merge.Keep, "payee")
	}
	changed := func(field, fact string) bool {
		same := !e.changed(field)
		if same {
			put.Merge.Keep = append(put.Merge.Keep, fact)
		}
		return !same
	}
	now := v.c.now()
	if state, refunded := changed("state", "state"), changed("refunded", "refunded"); o.OrderNo != "" && (state || refunded) {
		put.ChangedAt = &now // only a newer update lowers a refund or revives an order
	} else {
		put.Merge.Keep = append(put.Merge.Keep, "changed_at")
	}
	if changed("total", "total") {
		if put.Total, err = money(v, v.text("total")); err != nil {
			return put, err
		}
		put.Total.Currency = o.Sample.Currency
	}
	refunded := types.Money{Amount: "0"}
	if text := v.text("refunded"); strings.Trim(text, "0.。") != "" {
		if refunded, err = money(v, text); err != nil {
			return put, err
		}
	}
	refunded.Currency, put.Refunded = o.Sample.Currency, &refunded
	if changed("placed", "placed_at") {
		day, _, err := localday.Bounds(v.text("placed"), v.zone)
		if err != nil || day.After(now) {
			return put, v.wrongField("placed", "order_edit.placed")
		}
		put.PlacedAt = &day
	}
	return put, nil
}
