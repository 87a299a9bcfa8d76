package console

import (
	"cmp"
	"errors"
	"net/url"
	"slices"
	"time"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/client"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/text/pasted"
	"github.com/amends-ledger/amends/rails"
)

// payMatches is how many orders Pay lists; more digits narrow them down.
const payMatches = 20

// find lists the orders that the box's text may mean. It returns the address of the only one, but
// not for a link from another system: its order may just be missing, and is not the similar one.
func (p *payView) find(v *visit) (only string, err error) {
	if p.InPanel {
		all, err := v.panelOrders()
		p.offer(v, all)
		return "", err
	}
	if !v.can("search-orders") {
		return "", v.wrongField("order", "pay.unknown", "order", p.OrderNo)
	}
	found, err := findOrders(v, v.merchant, p.OrderNo, payMatches)
	if err != nil {
		return "", err
	}
	p.findElsewhere(v)
	if !isWholeNumber(v) {
		p.Unstored = found.Unstored
	}
	hasOthers := len(p.Elsewhere)+len(p.Unstored) > 0
	switch {
	case len(found.Orders) == 0 && hasOthers:
		if len(p.Elsewhere) == 0 {
			p.AsNumber = asWholeNumber(v, p.OrderNo)
		}
		return "", nil
	case len(found.Orders) == 0:
		newest, _ := v.merchant.SearchOrders(v.Context(), "", client.Page{Limit: payMatches}) // only a hint
		if shown, err := p.showOffer(v, newest.Orders); shown {
			return "", err
		}
		p.Missing = newMissingOrder(v, p.OrderNo, found.UploadedAt, newest.Orders)
		if p.Missing.Customer {
			p.AsNumber = asWholeNumber(v, p.OrderNo)
		}
		return "", v.wrongField("order", "pay.unknown", "order", p.OrderNo)
	case !p.Ambiguous && slices.ContainsFunc(found.Orders, func(o types.StoredOrder) bool { return o.OrderNo == p.OrderNo }):
		return "", v.wrongField("order", "pay.not_at_shop", "order", p.OrderNo)
	case len(found.Orders) == 1 && !hasOthers && !found.Partial && !p.Ambiguous && v.FormValue("find") != "":
		query := url.Values{"order": {found.Orders[0].OrderNo}, "entry": {p.Entry}}
		if p.External != "" {
			query.Set("external", p.External)
		}
		return Root + "/pay?" + query.Encode(), nil
	}
	p.MoreMatches = found.Next != ""
	p.offer(v, found.Orders)
	return "", nil
}

func (p *payView) offer(v *visit, orders []types.StoredOrder) {
	for _, o := range orders {
		p.Matches = append(p.Matches, newOrderRow(v, o))
	}
}

// order returns the order that the box's text is a number of, or errNoOrder.
func (p *payView) order(v *visit) (types.Order, error) {
	order, err := v.merchant.Order(v.Context(), p.OrderNo)
	// A link names a main number, but a person may have typed another order's part or parcel.
	p.Ambiguous = fitsSeveralOrders(err) || len(order.AlsoFits) > 0 && v.FormValue("find") != ""
	switch {
	case client.IsNotFound(err) && p.InPanel:
		return order, v.wrong("panel.unknown", "order", p.OrderNo)
	case client.IsNotFound(err) || p.Ambiguous:
		return order, errNoOrder
	case err == nil && (!p.InPanel || v.panelCovers(order.OrderNo)):
		if len(domain.Each(order.OtherNumbers)) > 0 {
			p.askedNo = p.OrderNo
		}
		p.OrderNo = order.OrderNo
	}
	return order, err
}

func fitsSeveralOrders(err error) bool {
	p, ok := errors.AsType[*types.Problem](err)
	return ok && p.Code == "ORDER_AMBIGUOUS"
}

// missingOrder says how current the orders are, and how to add one.
type missingOrder struct {
	Uploaded, Newest *moment
	Add              string // address of the form
	Message          string // for the owner, from somebody who cannot add orders
	Customer         bool   // the text names a customer, so it is no new order
	Contact          bool   // it looks like a phone or an e-mail address
	MayUpload        bool
}

func newMissingOrder(v *visit, text string, uploaded *time.Time, newest []types.StoredOrder) *missingOrder {
	no := cmp.Or(pasted.OrderNumber(text), text)
	m := &missingOrder{Uploaded: v.at(uploaded), Customer: namesCustomer(v, text, newest), MayUpload: v.caller.Role != string(domain.RoleAgent)}
	if len(newest) > 0 {
		m.Newest = v.at(newest[0].PlacedAt)
	}
	if m.Customer {
		m.Contact = pasted.AccountKind(no) == rails.KindAlipay
		return m
	}
	m.Add = Root + "/edit/order?new=" + url.QueryEscape(no)
	if !m.MayUpload {
		m.Message = v.say("pay.missing.message", "order", no, "link", originOf(v.Request)+withMerchant(m.Add, v.merchant.ID()))
	}
	return m
}

func namesCustomer(v *visit, text string, newest []types.StoredOrder) bool {
	if isWholeNumber(v) {
		return !pasted.MayBeOrderNumber(text)
	}
	return pasted.NamesCustomer(text, orderMatches{Orders: newest}.numbers())
}

// isWholeNumber reports whether the person has overruled the guess that the text is a customer, or
// the end of another number.
func isWholeNumber(v *visit) bool { return v.FormValue("whole") != "" }

// asWholeNumber returns the address that overrules that guess; "" if the text can be no number.
func asWholeNumber(v *visit, text string) string {
	if !pasted.MayBeOrderNumber(text) {
		return ""
	}
	query := v.URL.Query()
	query.Set("order", text)
	query.Set("whole", "yes")
	return v.URL.Path + "?" + query.Encode()
}
