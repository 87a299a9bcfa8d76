package purchase_test

import (
	"slices"
	"strings"
	"testing"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/dev/test/testpolicy"
)

// bookedOn is the number that a request is booked under, with the others that count for it.
func (w *world) bookedOn(q types.PayoutRequest) string {
	w.t.Helper()
	q.Money, q.Reason = yuan(1), "quality"
	dry, dryErr := w.platform.CheckPayout(w.ctx, q, asOwner)
	response, err := w.platform.RequestPayout(w.ctx, q, asOwner)
	outcome := func(r types.PayoutReceipt, err error) string {
		return w.codeOf(nil, err) + strings.Join(append([]string{r.OrderNo}, r.Warnings...), " ")
	}
	booked := outcome(response.Value, err)
	expect(w.t, "the dry run", outcome(dry, dryErr), booked)
	no := response.Value.PayoutNo
	w.check(w.options.Ledger.ViewPayouts(w.ctx, "m1", []string{no}, func(m *domain.Merchant) {
		if p := m.Payouts[no]; p != nil && slices.Contains(strings.Fields(p.Basis.Order.Parts), "#"+p.Order) {
			booked += " of #" + p.Order
		}
	}))
	return booked
}

func TestShortNumberIsTheStoredOrderOnlyOfItsCustomer(t *testing.T) {
	t.Parallel()
	w := open(t)
	w.publish(domain.Policy{})
	w.seller("m1").store(order("#5003", listing("P")), order("#5004"), order("#6"), order("6", soldTo("")), order("AB"))
	const counted = "5003 of #5003"
	for name, c := range map[string]struct {
		q    types.PayoutRequest
		want string
	}{
		"whole":                       {types.PayoutRequest{OrderNo: "#5003"}, "#5003"},
		"pasted":                      {types.PayoutRequest{OrderNo: " ab"}, "AB"},
		"a part":                      {types.PayoutRequest{OrderNo: "P"}, "#5003"},
		"bare":                        {types.PayoutRequest{OrderNo: "5003"}, "ORDER_AMBIGUOUS"},
		"bare, for its customer":      {types.PayoutRequest{OrderNo: "5003", Customer: "buyer-a"}, "#5003"},
		"bare, for another customer":  {types.PayoutRequest{OrderNo: "5003", Customer: "bea"}, "ORDER_CUSTOMER_MISMATCH"},
		"stated":                      {types.PayoutRequest{OrderNo: "5003", Order: new(sale("a"))}, counted},
		"stated beside its customer":  {types.PayoutRequest{OrderNo: "5003", Customer: "buyer-a", Order: new(sale("a", soldTo("")))}, counted},
		"stated for another customer": {types.PayoutRequest{OrderNo: "5003", Order: new(sale("b", secondsLater))}, "5003"},
		"stated under another name":   {types.PayoutRequest{OrderNo: "5004", Order: new(sale("b"))}, "5004"},
		"stated for nobody":           {types.PayoutRequest{OrderNo: "5003", Order: &types.OrderFacts{Total: yuan(80)}}, counted},
		"another total, for nobody":   {types.PayoutRequest{OrderNo: "5003", Order: new(sale("a", soldTo(""), costing(70)))}, "5003"},
		"an order of its own":         {types.PayoutRequest{OrderNo: "6", Order: new(sale("a"))}, "6"},
	} {
		expect(t, name, w.bookedOn(c.q), c.want)
	}
}

func TestEqualTotalDoesNotChooseAnotherSalesAccount(t *testing.T) {
	t.Parallel()
	w := open(t)
	w.publish(domain.Policy{})
	w.put("#7", sale("a", soldTo("l**"), paidTo(account)))
	for name, c := range map[string]struct{ customer, payee, want string }{
		"another account":  {"bea", otherAccount, "7"},
		"only an account":  {"", otherAccount, "7"},
		"only a customer":  {"bea", "", "7"},
		"the same account": {"", account, "7 of #7"},
		"nobody":           {"", "", "7 of #7"},
	} {
		expect(t, name, w.bookedOn(asking("7", types.OrderFacts{Customer: c.customer, Payee: c.payee, Total: yuan(80)})), c.want)
	}
}

func TestPayoutUnderAShortNumberCountsIfItsTotalOrCustomerMatches(t *testing.T) {
	t.Parallel()
	w := open(t)
	w.publish(domain.Policy{})
	s := w.seller("m1")
	for no, refund := range map[string]int{"1": 0, "2": 0, "3": 0, "4": 5, "5": 0, "6": 0, "7": 0} {
		w.request(types.PayoutRequest{OrderNo: no, Order: new(sale("a", refunded(refund))), Money: yuan(5), Reason: "quality"})
	}
	w.must(w.platform.RequestPayout(w.ctx, asking("8", sale("a", soldTo(""), paidTo(account))), asOwner))
	s.store(order("#8", costing(90), soldTo("")))
	expect(t, "neither names a customer", s.lookUp("#8"), "#8")
	s.store(order("#01"), order("#2", costing(90), soldTo("bea")), order("#3"), order("3"), order("#4"),
		order("#5", costing(90)), order("#6", costing(90), soldTo("")), order("#7"), order("MAIN", listing("#7")))
	for no, want := range map[string]string{"#01": "#01+1", "#2": "#2", "#3": "#3", "#4": "#4+4", "#5": "#5+5", "#6": "#6", "MAIN": "MAIN+#7+7"} {
		expect(t, no, s.lookUp(no), want)
	}
	_, parts, err := s.Stated(w.ctx, "m1", "#01", []string{"1"})
	w.check(err)
	expect(t, "if a request lists it too", strings.Join(domain.Each(parts), " "), "1")
}

func TestTypedNumberGetsTheShopsZeros(t *testing.T) {
	t.Parallel()
	w := open(t)
	for _, c := range []struct{ newest, typed, want string }{
		{"#001000", "1234", "#001234"}, {"101000", "1234", "1234"}, {"001000", "12a", "12a"}, {"0100", "12345", "12345"},
	} {
		s := w.newSeller(order(c.newest))
		got, err := s.AsShopSpells(w.ctx, s.merchant, c.typed)
		w.check(err)
		expect(t, c.typed+" beside "+c.newest, got, c.want)
	}
}

// Each story ends with 75.00 of 80.00 refunded, or with another sale, and then tries to pay 20.00.
func TestRefundCountsUnderEverySpelling(t *testing.T) {
	t.Parallel()
	w := open(t)
	w.publish(domain.Policy{OrderRequired: true, OrderPercentMax: testpolicy.Plain("CNY").OrderPercentMax, TypedOrders: true})
	const exceeded = "ORDER_AMOUNT_EXCEEDED"
	plain, refund := sale("a"), sale("a", refunded(75))
	record := func(no string) {
		w.must(w.platform.ObserveRefund(w.ctx, no, types.Refund{Money: yuan(75), Reference: "r"}))
	}
	atCode := func(no string, meanwhile func()) string {
		waiting, err := w.platform.RequestPayout(w.ctx, asking(no, plain), asOwner)
		w.check(err)
		meanwhile()
		code, err := w.Code(w.ctx, waiting.Value.PayoutNo)
		w.check(err)
		return w.codeOf(w.owner.Confirm(w.ctx, waiting.Value.PayoutNo, code))
	}
	w.put("#1", plain)
	expect(t, "recorded under the short number", atCode("1", func() { record("1") }), exceeded)
	expect(t, "the long order arrives", atCode("2", func() { w.put("#2", refund) }), exceeded)
	expect(t, "it names nobody", atCode("3", func() { w.put("#3", sale("a", soldTo(""), refunded(75))) }), exceeded)
	expect(t, "it is somebody else's", atCode("4", func() { w.put("#4", sale("b", refunded(75))) }), "")
	expect(t, "it has another total than the report", atCode("5", func() {
		w.state("5", refund)
		w.put("#5", sale("a", costing(81)))
	}), exceeded)
	expect(t, "stated again", w.request(asking("5", plain)), exceeded)
	expect(t, "bare", w.verdict("5"), "ORDER_MISSING")

	w.state("006", refund)
	w.put("#006", plain)
	expect(t, "taken over", w.verdict("#006"), exceeded)
	w.put("#006", sale("a", refunded(0), atVersion("2")))
	expect(t, "ended there", w.request(asking("006", plain)), "")
	for no, report := range map[string]change{"7": refunded(5), "8": inState("locked")} {
		w.put("#"+no, plain)
		w.state(no, sale("b", secondsLater, report))
		expect(t, "a bare number that is another sale's too", w.verdict(no), "ORDER_MISSING")
	}

	w.put("0100", sale("newest", func(o *types.OrderFacts) { o.PlacedAt = &today }))
	typed := types.OrderFacts{Total: yuan(80), Customer: "bea"}
	record("9")
	expect(t, "typed, and given zeros", w.codeOf(w.agent.CheckPayout(w.ctx, asking("9", typed))), exceeded)
	for no, meanwhile := range map[string]func(string){"10": record, "11": func(no string) { w.state(no, refund) }} {
		typed.Customer = "buyer-" + no
		waiting, err := w.agent.RequestPayout(w.ctx, asking(no, typed))
		w.check(err)
		meanwhile(no)
		expect(t, "typed before the refund", w.codeOf(w.owner.Approve(w.ctx, waiting.Value.PayoutNo, "")), exceeded)
	}
}

func TestBareShortNumberPaysNobodyElse(t *testing.T) {
	t.Parallel()
	w := open(t)
	w.publish(domain.Policy{})
	w.seller("m1").store(order("#01"), order("MAIN", listing("#2")), order("#2"), order("#3", listing("3")), order("#4", soldTo(""), paidTo(account)),
		order("#5", soldTo("")), order("#6", atVersion("2")))
	const ambiguous = "ORDER_AMBIGUOUS"
	for name, c := range map[string]struct {
		q    types.PayoutRequest
		want string
	}{
		"without its zeros":        {types.PayoutRequest{OrderNo: "#1"}, ambiguous},
		"with only an account":     {types.PayoutRequest{OrderNo: "1", Payee: account}, ambiguous},
		"of a part":                {types.PayoutRequest{OrderNo: "2"}, ambiguous},
		"that the order lists":     {types.PayoutRequest{OrderNo: "3"}, "#3"},
		"of an order's account":    {types.PayoutRequest{OrderNo: "4", Customer: "bea"}, ambiguous},
		"of an order of nobody":    {types.PayoutRequest{OrderNo: "5", Customer: "bea"}, "#5"},
		"with an older, bare copy": {types.PayoutRequest{OrderNo: "6", Order: &types.OrderFacts{Total: yuan(80), Version: "1"}}, ambiguous},
	} {
		expect(t, name, w.bookedOn(c.q), c.want)
	}
}
