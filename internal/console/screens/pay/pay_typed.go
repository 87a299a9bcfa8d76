package pay

import (
	"cmp"
	"errors"
	"maps"
	"slices"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/client"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/console/display"
	"github.com/amends-ledger/amends/internal/console/parts"
	"github.com/amends-ledger/amends/internal/console/shell"
	"github.com/amends-ledger/amends/internal/importer"
)

// typing is the part of Pay for an order that an agent types, because it has not been uploaded yet.
type typing struct {
	Typed    *types.Money // its total, once she has entered that
	Offer    *typingOffer // until then
	possible *typingOffer // shown only if the text finds no other order
}

// typingOffer asks for the total.
type typingOffer struct {
	Total       string
	UsualLength int                // of the shop's numbers, if this one is far shorter
	Kept        []display.KeyValue // of the page's address
	hadRequest  bool
}

// orderOrTyped is order, except that an agent who may type an unknown order gets the one that she has typed.
func (p *payView) orderOrTyped(v *shell.Visit) (types.Order, error) {
	order, err := p.order(v)
	knownByPayouts := err == nil && order.Customer == "" && order.State == "" && order.PlacedAt == nil
	unknown := errors.Is(err, errNoOrder) && !p.Ambiguous
	if !knownByPayouts && !unknown || v.Caller.Role != string(domain.RoleAgent) || p.InPanel {
		return order, err
	}
	limits, _ := v.Merchant.PayoutLimits(v.Context(), p.OrderNo, "") // without them, the order stays as it was found
	if limits.TypedOrderNo == "" || knownByPayouts && !slices.ContainsFunc(limits.Obstacles, isOrderMissing) {
		return order, err
	}
	continued := p.continued(v, limits.TypedOrderNo)
	total, wrong := parts.Money(v, cmp.Or(v.FormValue("order_total"), display.AmountOf(continued.OrderTotal)))
	if wrong != nil {
		p.offerTyping(v, order.Paid)
		p.possible.hadRequest = knownByPayouts
		return order, errNoOrder
	}
	p.Typed, p.OrderNo = &total, limits.TypedOrderNo
	return p.typedOrder(v, continued.Customer)
}

// continued returns the order's payout that the form pays again or follows up, or else the zero value. One
// that was refused, rejected or cancelled does not count, because a mistyped total or customer may be why.
func (p *payView) continued(v *shell.Visit, orderNo string) types.Payout {
	no := cmp.Or(v.FormValue("from"), domain.PayoutOfDispute(p.Case))
	if no == "" {
		return types.Payout{}
	}
	was, err := v.Merchant.Payout(v.Context(), no)
	isDoubted := slices.Contains([]domain.PayoutState{domain.Refused, domain.Rejected, domain.Cancelled}, domain.PayoutState(was.Status))
	if err != nil || was.OrderNo != orderNo || isDoubted {
		return types.Payout{}
	}
	return was
}

func isOrderMissing(f types.Failure) bool { return f.Rule == string(domain.RuleOrderMissing) }

// offerTyping suggests the total of an earlier request, which may be nil.
func (p *payView) offerTyping(v *shell.Visit, earlier *types.Money) {
	p.possible, p.Unit = &typingOffer{Total: v.FormValue("order_total")}, &types.Money{Amount: "0", Currency: v.About.Profile.Currency}
	if p.possible.Total == "" {
		p.possible.Total = display.AmountOf(earlier)
	}
	query := v.URL.Query()
	query.Del("order_total")
	for _, name := range slices.Sorted(maps.Keys(query)) {
		p.possible.Kept = append(p.possible.Kept, display.KeyValue{Key: name, Value: query.Get(name)})
	}
}

// showOffer reports whether the page offers to type the order. A number that has had a request is one, whatever its form.
func (p *payView) showOffer(v *shell.Visit, newest []types.StoredOrder) (shown bool, err error) {
	if p.possible == nil || !p.possible.hadRequest && namesCustomer(v, p.OrderNo, newest) {
		return false, nil
	}
	p.Offer = p.possible
	p.Offer.UsualLength = longerUsualLength(p.OrderNo, newest)
	if text := v.FormValue("order_total"); text != "" {
		err = v.WrongField("order_total", "pay.amount.wrong", "text", text)
	}
	return true, err
}

// longerUsualLength returns the length that three in four orders' numbers reach, if a number has less than two
// thirds of that. Otherwise it returns 0. A few odd numbers must not end the question, nor a second channel raise it.
func longerUsualLength(number string, orders []types.StoredOrder) int {
	var lengths []int
	for _, o := range orders {
		lengths = append(lengths, len(o.OrderNo))
	}
	slices.Sort(lengths)
	if len(lengths) == 0 || 3*len(number) >= 2*lengths[len(lengths)/4] {
		return 0
	}
	return lengths[len(lengths)/4]
}

// typedOrder has the typed total, and the payouts that the order has had so far.
func (p *payView) typedOrder(v *shell.Visit, customer string) (types.Order, error) {
	order, err := v.Merchant.Order(v.Context(), p.OrderNo)
	if client.IsNotFound(err) {
		zero := display.Minor(0, domain.Currency(p.Typed.Currency))
		order, err = types.Order{OrderNo: p.OrderNo, Refunded: zero, Compensated: zero, PaidOut: zero, AskedFor: zero}, nil
	}
	order.Customer = customer
	order.Paid, order.Remaining, order.PayeeKinds = p.Typed, nil, importer.PayeeKinds(v.Context(), v.Merchant)
	return order, err
}

// asksTypedCustomer keeps the customer's field on a form that an answer has turned into a replacement, so that the
// ledger compares what was entered.
func (p *payView) asksTypedCustomer() bool {
	isInherited := p.Order.Customer != "" && p.Customer == "" // see continued
	return p.Typed != nil && !isInherited
}

// newRequest is what the form's request and its dry runs have in common.
func (p *payView) newRequest(customer string) types.PayoutRequest {
	q := types.PayoutRequest{OrderNo: p.OrderNo, Entry: p.Entry, Earlier: domain.PayoutOfDispute(p.Case), Customer: customer}
	if p.Typed != nil {
		q.Order, q.Customer = &types.OrderFacts{Total: *p.Typed, Customer: customer}, ""
	}
	return q
}

// limits reads the limits for the form's order.
func (p *payView) limits(v *shell.Visit, earlier string, options ...client.Option) (types.PayoutLimits, error) {
	if p.Typed != nil {
		options = append(slices.Clip(options), client.ForOrderTotal(p.Typed.Amount))
	}
	return v.Merchant.PayoutLimits(v.Context(), cmp.Or(p.askedNo, p.OrderNo), earlier, options...)
}
