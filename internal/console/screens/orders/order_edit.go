package orders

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
	"github.com/amends-ledger/amends/internal/console/display"
	"github.com/amends-ledger/amends/internal/console/parts"
	"github.com/amends-ledger/amends/internal/console/shell"
	"github.com/amends-ledger/amends/internal/text/pasted"
)

// orderEditHandler adds one order, or corrects the one that its address names.
var orderEditHandler = shell.Handler{
	Of: &shell.OrderEditPage, Actions: []string{"save"},
	Get: showOrderEdit,
	Post: func(v *shell.Visit) (any, error) {
		shown, err := showOrderEdit(v)
		view, ok := shown.(*orderEditView)
		if !ok {
			return shown, err
		}
		no, err := view.save(v)
		if err != nil {
			return view, err
		}
		return v.GoTo(shell.Root + "/orders/" + display.Escape(no))
	},
}

type orderEditView struct {
	Form    *display.Form
	OrderNo string       // "" for a new order
	New     string       // the number that was not found
	Sample  *types.Money // has the order's currency
	// Was has the stored values by field.
	Was      map[string]string
	Item     string
	Customer string // masked
	State    parts.SelectField
	Account  parts.AccountFields
}

func (o *orderEditView) PageTitle(v *shell.Visit) string {
	if o.OrderNo == "" {
		return v.Say("order_edit.add")
	}
	return v.Say("order_edit.correct") + " " + o.OrderNo
}

func showOrderEdit(v *shell.Visit) (any, error) {
	if !v.Can("put-orders") { // that page says who can allow it
		return shell.Redirect(shell.Root + "/upload/orders"), nil
	}
	view := &orderEditView{
		Form: v.NewForm(), OrderNo: v.FormValue("order"), Sample: &types.Money{Amount: "0", Currency: v.About.Profile.Currency},
		Was:     map[string]string{"total": "", "refunded": "", "state": domain.OrderCompleted, "placed": v.Console.Now().In(v.Zone).Format(time.DateOnly)},
		Account: parts.NewAccountFields(v, nil), New: v.URL.Query().Get("new"),
	}
	if parts.HasCondition(v, "restore_unchecked") { // with today's date, a lost order would pass for a new one
		view.Was["placed"] = ""
	}
	if view.OrderNo != "" {
		o, err := v.Merchant.Order(v.Context(), view.OrderNo)
		if err != nil {
			return nil, err
		}
		view.OrderNo = o.OrderNo // the address may have another of its numbers
		view.Account = parts.NewAccountFields(v, o.PayeeKinds)
		view.Item, view.Customer, view.Sample = o.Item, o.Customer, cmp.Or(o.Paid, view.Sample)
		view.Was = map[string]string{"total": view.Sample.Amount, "refunded": o.Refunded.Amount, "state": o.State, "placed": ""}
		if o.PlacedAt != nil {
			view.Was["placed"] = o.PlacedAt.In(v.Zone).Format(time.DateOnly)
		}
	}
	states := []string{domain.OrderPaid, domain.OrderShipped, domain.OrderCompleted, domain.OrderCancelled, domain.OrderRefunded}
	view.State = parts.SelectField{Name: "state", Label: v.Say("upload.field.state"), Value: view.Was["state"]}
	if !slices.Contains(states, view.State.Value) { // the source's own word
		states = slices.Insert(states, 0, view.State.Value)
	}
	for _, state := range states {
		label := cmp.Or(parts.OrderState(v, state), "–")
		if state == domain.OrderRefundedUnshipped { // or two choices would read "Refunded"
			label = display.Capital(v.Lang, v.Label("order_state", state))
		}
		view.State.Choices = append(view.State.Choices, display.KeyValue{Key: state, Value: label})
	}
	return view, nil
}

// save stores the form, and returns the order's number.
func (o *orderEditView) save(v *shell.Visit) (string, error) {
	e, err := v.EditIn("content", o)
	if err != nil {
		return "", err
	}
	put, err := o.update(e)
	if err != nil {
		return "", err
	}
	if o.OrderNo == "" {
		switch known, err := v.Merchant.Order(v.Context(), put.OrderNo); {
		case err == nil && known.Paid != nil:
			return "", v.WrongField("order_no", "order_edit.exists")
		case err != nil && !client.IsNotFound(err):
			return "", err
		}
	}
	stored, err := v.Merchant.PutOrders(v.Context(), []types.OrderPut{put})
	if shell.RejectsField(err, "refunded") {
		return "", v.WrongField("refunded", "order_edit.over_refunded")
	}
	if err == nil && stored.Older+stored.Protected+stored.Unknown > 0 {
		err = v.Wrong("order_edit.overruled")
	}
	return put.OrderNo, err
}

// update is the form as an update that keeps whatever was not changed.
func (o *orderEditView) update(e *shell.Edit) (put types.OrderPut, err error) {
	v := e.Form
	put = types.OrderPut{OrderNo: cmp.Or(o.OrderNo, pasted.Number(v.Text("order_no"))), Merge: &types.OrderMerge{Keep: []string{"completed_at", "version"}}}
	put.Merge.Correction = true
	put.Total, put.State, put.Item, put.Customer = *o.Sample, v.Text("state"), v.Text("item"), v.Text("customer_account")
	switch {
	case put.OrderNo == "":
		return put, v.WrongField("order_no", "order_edit.number")
	case put.Customer != "" && !person.Identifies(put.Customer):
		return put, v.WrongField("customer_account", "pay.customer.missing")
	case put.Customer == "":
		put.Merge.Keep = append(put.Merge.Keep, "customer")
	}
	if put.Payee, err = o.Account.Payee(v); err != nil {
		return put, err
	} else if put.Payee == "" {
		put.Merge.Keep = append(put.Merge.Keep, "payee")
	}
	changed := func(field, fact string) bool {
		same := !e.Changed(field)
		if same {
			put.Merge.Keep = append(put.Merge.Keep, fact)
		}
		return !same
	}
	now := v.Console.Now()
	if state, refunded := changed("state", "state"), changed("refunded", "refunded"); o.OrderNo != "" && (state || refunded) {
		put.ChangedAt = &now // only a newer update lowers a refund or revives an order
	} else {
		put.Merge.Keep = append(put.Merge.Keep, "changed_at")
	}
	if changed("total", "total") {
		if put.Total, err = parts.Money(v, v.Text("total")); err != nil {
			return put, err
		}
		put.Total.Currency = o.Sample.Currency
	}
	refunded := types.Money{Amount: "0"}
	if text := v.Text("refunded"); strings.Trim(text, "0.。") != "" {
		if refunded, err = parts.Money(v, text); err != nil {
			return put, err
		}
	}
	refunded.Currency, put.Refunded = o.Sample.Currency, &refunded
	if changed("placed", "placed_at") {
		day, _, err := localday.Bounds(v.Text("placed"), v.Zone)
		if err != nil || day.After(now) {
			return put, v.WrongField("placed", "order_edit.placed")
		}
		put.PlacedAt = &day
	}
	return put, nil
}
