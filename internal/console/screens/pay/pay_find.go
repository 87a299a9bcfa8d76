package pay

import (
	"cmp"
	"maps"
	"net/url"
	"slices"
	"time"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/client"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/console/display"
	"github.com/amends-ledger/amends/internal/console/parts"
	"github.com/amends-ledger/amends/internal/console/shell"
	"github.com/amends-ledger/amends/internal/text/pasted"
	"github.com/amends-ledger/amends/rails"
)

// find lists the orders that the box's text may mean. It returns the address of the only one, but
// not for a link from another system: its order may just be missing, and is not the similar one.
func (p *payView) find(v *shell.Visit) (only string, err error) {
	if p.InPanel {
		all, err := v.PanelOrders()
		p.offer(v, all)
		return "", err
	}
	if !v.Can("search-orders") {
		return "", v.WrongField("order", "pay.unknown", "order", p.OrderNo)
	}
	found, err := parts.FindOrders(v, v.Merchant, p.OrderNo, shell.PayMatches)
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
		newest, _ := v.Merchant.SearchOrders(v.Context(), "", client.Page{Limit: shell.PayMatches}) // only a hint
		if shown, err := p.showOffer(v, newest.Orders); shown {
			return "", err
		}
		p.Missing = newMissingOrder(v, p.OrderNo, found.UploadedAt, newest.Orders)
		if p.Missing.Customer {
			p.AsNumber = asWholeNumber(v, p.OrderNo)
		}
		return "", v.WrongField("order", "pay.unknown", "order", p.OrderNo)
	case !p.Ambiguous && slices.ContainsFunc(found.Orders, func(o types.StoredOrder) bool { return o.OrderNo == p.OrderNo }):
		return "", v.WrongField("order", "pay.not_at_shop", "order", p.OrderNo)
	case len(found.Orders) == 1 && !hasOthers && !found.Partial && !p.Ambiguous && v.FormValue("find") != "":
		query := url.Values{"order": {found.Orders[0].OrderNo}, "entry": {p.Entry}}
		if p.External != "" {
			query.Set("external", p.External)
		}
		return shell.Root + "/pay?" + query.Encode(), nil
	}
	p.MoreMatches = found.Next != ""
	p.offer(v, found.Orders)
	return "", nil
}

func (p *payView) offer(v *shell.Visit, orders []types.StoredOrder) {
	for _, o := range orders {
		p.Matches = append(p.Matches, parts.NewOrderRow(v, o))
	}
}

// order returns the order that the box's text is a number of, or errNoOrder.
func (p *payView) order(v *shell.Visit) (types.Order, error) {
	order, err := v.Merchant.Order(v.Context(), p.OrderNo)
	// A link names a main number, but a person may have typed another order's part or parcel.
	p.Ambiguous = shell.FitsSeveralOrders(err) || len(order.AlsoFits) > 0 && v.FormValue("find") != ""
	switch {
	case client.IsNotFound(err) && p.InPanel:
		return order, v.Wrong("panel.unknown", "order", p.OrderNo)
	case client.IsNotFound(err) || p.Ambiguous:
		return order, errNoOrder
	case err == nil && (!p.InPanel || v.PanelCovers(order.OrderNo)):
		if len(domain.Each(order.OtherNumbers)) > 0 {
			p.askedNo = p.OrderNo
		}
		p.OrderNo = order.OrderNo
	}
	return order, err
}

// missingOrder says how current the orders are, and how to add one.
type missingOrder struct {
	Uploaded, Newest *shell.Moment
	Add              string // address of the form
	Message          string // for the owner, from somebody who cannot add orders
	Customer         bool   // the text names a customer, so it is no new order
	Contact          bool   // it looks like a phone or an e-mail address
	MayUpload        bool
}

func newMissingOrder(v *shell.Visit, text string, uploaded *time.Time, newest []types.StoredOrder) *missingOrder {
	no := cmp.Or(pasted.OrderNumber(text), text)
	m := &missingOrder{Uploaded: v.At(uploaded), Customer: namesCustomer(v, text, newest), MayUpload: v.Caller.Role != string(domain.RoleAgent)}
	if len(newest) > 0 {
		m.Newest = v.At(newest[0].PlacedAt)
	}
	if m.Customer {
		m.Contact = pasted.AccountKind(no) == rails.KindAlipay
		return m
	}
	m.Add = shell.Root + "/edit/order?new=" + url.QueryEscape(no)
	if !m.MayUpload {
		m.Message = v.Say("pay.missing.message", "order", no, "link", parts.OriginOf(v.Request)+shell.WithMerchant(m.Add, v.Merchant.ID()))
	}
	return m
}

func namesCustomer(v *shell.Visit, text string, newest []types.StoredOrder) bool {
	if isWholeNumber(v) {
		return !pasted.MayBeOrderNumber(text)
	}
	return pasted.NamesCustomer(text, parts.OrderMatches{Orders: newest}.Numbers())
}

// isWholeNumber reports whether the person has overruled the guess that the text is a customer, or
// the end of another number.
func isWholeNumber(v *shell.Visit) bool { return v.FormValue("whole") != "" }

// asWholeNumber returns the address that overrules that guess; "" if the text can be no number.
func asWholeNumber(v *shell.Visit, text string) string {
	if !pasted.MayBeOrderNumber(text) {
		return ""
	}
	query := v.URL.Query()
	query.Set("order", text)
	query.Set("whole", "yes")
	return v.URL.Path + "?" + query.Encode()
}

// findElsewhere lists the orders of other shops that the Pay form's box may mean.
func (p *payView) findElsewhere(v *shell.Visit) {
	if p.InPanel {
		return
	}
	p.Elsewhere = parts.OrdersElsewhere(v, p.OrderNo, "elsewhere.pay", func(no string) string {
		query := url.Values{"order": {no}, "entry": {p.Entry}}
		if p.External != "" {
			query.Set("external", p.External)
		}
		return shell.Root + "/pay?" + query.Encode()
	})
	for i := range p.Elsewhere {
		if o := &p.Elsewhere[i]; !o.Pay || o.Closed {
			o.Href = shell.WithMerchant(parts.OrderAddress(o.OrderNo), o.Merchant)
			o.Action = v.Say("elsewhere.open", "shop", o.Shop)
		}
	}
}

// shopThatPaid names another shop of the person that has a paid or open payout on an order, or returns "".
func shopThatPaid(v *shell.Visit, orderNo string) string {
	filter := client.PayoutFilter{OrderNo: orderNo, Statuses: slices.Concat(parts.OpenStates(), []string{string(domain.Paid)})}
	for _, shop := range v.OtherShops() {
		found, err := shop.Merchant.PayoutsPage(v.Context(), filter, client.Page{Limit: 1})
		if err == nil && len(found.Payouts) > 0 {
			return shop.ShopName()
		}
	}
	return ""
}

// compensationsCounted is how many of a customer's newest payouts are counted.
const compensationsCounted = 100

// compensated says how many promises an order's customer has received, also elsewhere, and links to those
// payouts. It is nil if never, and for anyone who may not see them: the pay panel is limited to its one order.
func compensated(v *shell.Visit, orderNo string) *display.Choice {
	if v.Panel != nil || !v.Can("list-payouts") {
		return nil
	}
	paid := []string{string(domain.Paid)}
	page, err := v.Merchant.PayoutsPage(v.Context(), client.PayoutFilter{CustomerOf: orderNo, Statuses: paid}, client.Page{Limit: compensationsCounted})
	if err != nil { // paying does not depend on it
		v.Console.Options.Log.WarnContext(v.Context(), "console: cannot count a customer's payouts", "error", err)
		return nil
	}
	received := map[string]types.Money{} // by promise
	for _, p := range page.Payouts {
		if p.Promise != nil && !display.IsZero(p.Promise.Received) {
			received[p.Promise.PromiseNo] = p.Promise.Received
		}
	}
	amounts := slices.AppendSeq(paidElsewhereToCustomerOf(v, orderNo), maps.Values(received))
	if len(amounts) == 0 {
		return nil
	}
	money, _ := display.ShowMoney(parts.SumAmounts(v, amounts)) // the API wrote them
	c := &display.Choice{Name: v.Say("records.compensated", "n", len(amounts), "money", money)}
	if len(received) > 0 {
		filter := parts.RecordFilter{CustomerOf: orderNo, Status: paid}
		c.Href = shell.Root + "/records" + filter.Query()
	}
	return c
}

// paidElsewhereToCustomerOf returns the amounts that are recorded on the customer's newest orders.
func paidElsewhereToCustomerOf(v *shell.Visit, orderNo string) (amounts []types.Money) {
	if !v.Can("search-orders") {
		return nil
	}
	found, err := v.Merchant.SearchOrders(v.Context(), "", client.Page{Limit: compensationsCounted}, client.CustomerOf(orderNo))
	if err != nil { // paying does not depend on it
		v.Console.Options.Log.WarnContext(v.Context(), "console: cannot list a customer's orders", "error", err)
	}
	seen := map[[2]string]bool{} // a part's record is also its main order's
	for _, order := range found.Orders {
		for _, record := range domain.Each(order.PaidElsewhere) {
			if key := [2]string{record.OrderNo, record.Number}; !seen[key] {
				seen[key], amounts = true, append(amounts, record.Money)
			}
		}
	}
	return amounts
}

// awaitedOnOtherOrder returns an unpaid or open payout for another purchase of an order's customer, or nil.
// Somebody who takes over the conversation may be about to pay the same compensation.
func awaitedOnOtherOrder(v *shell.Visit, order *types.Order) *types.Payout {
	if v.Panel != nil || !v.Can("list-payouts") {
		return nil
	}
	page, err := v.Merchant.PayoutsPage(v.Context(), client.PayoutFilter{CustomerOf: order.OrderNo}, client.Page{Limit: compensationsCounted})
	if err != nil { // paying does not depend on it
		v.Console.Options.Log.WarnContext(v.Context(), "console: cannot list a customer's payouts", "error", err)
	}
	for _, p := range page.Payouts {
		awaited := p.UnpaidSince != nil || slices.Contains(parts.OpenStates(), p.Status)
		if awaited && p.OrderNo != order.OrderNo && !slices.Contains(order.Parts, p.OrderNo) {
			return &p
		}
	}
	return nil
}

// panelHistoryShown limits the list. The order's figures above it include every payout.
const panelHistoryShown = 20

// panelHistory lists the order's payouts, newest first, with links to those that the panel may open.
func panelHistory(v *shell.Visit, o *types.Order) ([]parts.RecordRow, error) {
	filter := client.PayoutFilter{OrderNo: o.OrderNo, Statuses: append([]string{string(domain.Paid), string(domain.Rejected)}, parts.OpenStates()...)}
	page, err := v.Merchant.PayoutsPage(v.Context(), filter, client.Page{Limit: panelHistoryShown})
	if err == nil {
		page.Payouts, err = parts.WithPayoutsOfParts(v, page.Payouts, o, filter)
	}
	rows := parts.RecordRows(v, page.Payouts)
	for i := range rows {
		rows[i].Href = ""
		if v.InPanel(&rows[i].Payout) {
			rows[i].Href = shell.PayoutAddress(rows[i].PayoutNo)
		}
	}
	return rows, err
}
