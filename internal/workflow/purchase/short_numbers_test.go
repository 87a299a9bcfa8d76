package purchase_test

import (
	"strings"
	"testing"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/domain"
)

func TestShortNumberIsTheStoredOrderOnlyOfItsCustomer(t *testing.T) {
	t.Parallel()
	w := open(t)
	w.publish(domain.Policy{})
	w.seller("m1").store(order("#5003", listing("P")), order("#6"), order("6", soldTo("")), order("AB"))
	const respelled = "#5003 " + types.WarningOrderNumberRespelled
	for name, c := range map[string]struct {
		q    types.PayoutRequest
		want string
	}{
		"whole":                       {types.PayoutRequest{OrderNo: "#5003"}, "#5003"},
		"pasted":                      {types.PayoutRequest{OrderNo: " ab"}, "AB"},
		"a part":                      {types.PayoutRequest{OrderNo: "P"}, "#5003"},
		"bare":                        {types.PayoutRequest{OrderNo: "5003"}, respelled},
		"bare, for another customer":  {types.PayoutRequest{OrderNo: "5003", Customer: "bea"}, "ORDER_CUSTOMER_MISMATCH"},
		"stated":                      {types.PayoutRequest{OrderNo: "5003", Order: new(sale("a"))}, respelled},
		"stated beside its customer":  {types.PayoutRequest{OrderNo: "5003", Customer: "buyer-a", Order: new(sale("a", soldTo("")))}, respelled},
		"stated for another customer": {types.PayoutRequest{OrderNo: "5003", Order: new(sale("b"))}, "5003"},
		"an order of its own":         {types.PayoutRequest{OrderNo: "6", Order: new(sale("a"))}, "6"},
	} {
		c.q.Money, c.q.Reason = yuan(1), "quality"
		outcome := func(r types.PayoutReceipt, err error) string {
			return w.codeOf(nil, err) + strings.Join(append([]string{r.OrderNo}, r.Warnings...), " ")
		}
		expect(t, name+", dry", outcome(w.platform.CheckPayout(w.ctx, c.q, asOwner)), c.want)
		response, err := w.platform.RequestPayout(w.ctx, c.q, asOwner)
		expect(t, name, outcome(response.Value, err), c.want)
	}
}

func TestPayoutUnderAShortNumberCountsIfItsTotalMatches(t *testing.T) {
	t.Parallel()
	w := open(t)
	w.publish(domain.Policy{})
	s := w.seller("m1")
	for no, refund := range map[string]int{"1": 0, "2": 0, "3": 0, "4": 5} {
		w.request(types.PayoutRequest{OrderNo: no, Order: new(sale("a", refunded(refund))), Money: yuan(5), Reason: "quality"})
	}
	s.store(order("#01"), order("#2", costing(90)), order("#3"), order("3"), order("#4"))
	for no, want := range map[string]string{"#01": "#01+1", "#2": "#2", "#3": "#3", "#4": "#4+4"} {
		expect(t, no, s.lookUp(no), want)
	}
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
