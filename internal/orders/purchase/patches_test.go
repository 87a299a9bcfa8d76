package purchase_test

import (
	"strings"
	"testing"
	"time"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/orders"
	"github.com/amends-ledger/amends/internal/orders/purchase"
)

func TestMalformedOrdersAreRejected(t *testing.T) {
	t.Parallel()
	w := open(t)
	longest := strings.Repeat("9", domain.MaxReferenceBytes)
	refundRow := types.OrderMerge{Refunds: []types.Refund{{Money: yuan(5), Reference: "r1"}}}
	for name, c := range map[string]struct {
		order types.OrderPut
		field string
	}{
		"the longest number":        {order(longest), ""},
		"a longer number":           {order(longest + "9"), "order.order_no"},
		"a line break in the state": {order("A", inState("pa\nid")), "order.state"},
		"the longest part":          {order("A", listing(longest)), ""},
		"a longer part":             {order("A", listing(longest+"9")), "order.other_numbers"},
		"a tab in a parcel":         {order("A", shippedAs("SF\t1")), "order.tracking_numbers"},
		"a foreign refund":          {order("A", inDollars, refunded(5)), "order.refunded.currency"},
		"a merge that ignores it":   {merging(order("A", refunded(5), inDollars, costing(80)), types.OrderMerge{Keep: []string{"refunded"}}), ""},
		"a refund row":              {merging(order("A"), refundRow), ""},
		"a foreign refund row":      {merging(order("A", inDollars), refundRow), "order.merge.refunds.money"},
	} {
		s := w.newSeller(order("A"))
		_, err := s.PutAll(w.ctx, s.feed(), puts{c.order})
		expect(t, name, kindOf(err), c.field)
	}
}

func TestDatesOfAnOrderAreReadInUTC(t *testing.T) {
	t.Parallel()
	local := yesterday.In(time.FixedZone("", 8*60*60))
	st, err := purchase.ReadStatement("A", &types.OrderFacts{Total: yuan(80), PlacedAt: &local, CompletedAt: &local, ChangedAt: &local})
	if err != nil {
		t.Fatal(err)
	}
	expect(t, "placed", st.Facts.PlacedAt, yesterday)
	expect(t, "completed", st.Facts.CompletedAt, yesterday)
	expect(t, "changed", st.Facts.ChangedAt, yesterday)
}

func TestMaskIsNoCustomer(t *testing.T) {
	t.Parallel()
	w := open(t)
	masked := order("A", soldTo("b***a"))
	for name, c := range map[string]struct {
		stored string
		update types.OrderPut
		want   string
	}{
		"a merged mask":                         {"bea", merging(masked, types.OrderMerge{}), "bea"},
		"a mask in a complete order":            {"bea", masked, ""},
		"a merged removal":                      {"bea", merging(order("A", soldTo("")), types.OrderMerge{}), ""},
		"a mask that an earlier release stored": {"b***a", merging(masked, types.OrderMerge{}), ""},
		"no stored customer":                    {"", merging(masked, types.OrderMerge{}), ""},
		"no stored order":                       {"bea", merging(order("B", soldTo("b***a")), types.OrderMerge{}), ""},
	} {
		s := w.newSeller()
		facts := domain.OrderFacts{ID: "A", Total: domain.Money{Minor: 80_00, Currency: "CNY"}}
		if c.stored != "" {
			facts.Customer = s.pseudonym(c.stored)
		}
		w.must(w.file().Put(w.ctx, s.merchant, facts))
		s.store(c.update)
		expect(t, name, s.reveal(s.stored(c.update.OrderNo).Customer), c.want)
	}
}

func TestMergedAccountBelongsToTheStoredCustomer(t *testing.T) {
	t.Parallel()
	s := open(t).newSeller(order("A"), order("B", paidTo(account)))
	for _, no := range []string{"A", "NEW"} {
		s.store(merging(order(no, soldTo(""), paidTo(account)), types.OrderMerge{Keep: []string{"customer"}}))
	}
	expect(t, "the customer's pseudonym of the account", s.stored("A").Payee, s.stored("B").Payee)
	expect(t, "an order without a customer has it too", s.stored("NEW").Payee == s.stored("B").Payee, false)
}

func TestUpdateBringsBackNothingOfAnErasedCustomer(t *testing.T) {
	t.Parallel()
	w := open(t)
	for _, erased := range []bool{false, true} {
		s := w.newSeller(order("A"))
		if erased {
			s.eraseCustomerOf("A")
		}
		update := order("A", paidTo(account), listing("PART"), shippedAs("PARCEL"))
		update.Item, update.Digest = "Teapot", "digest"
		expect(t, "counted as erased", s.store(update).Erased == 1, erased)
		expect(t, "logged", strings.Contains(s.log.String(), "erased=1"), erased)
		found, err := w.file().Search(w.ctx, orders.Query{Merchant: s.merchant, Limit: 1})
		w.check(err)
		digests, err := w.file().Digests(w.ctx, s.merchant, []string{"A"})
		w.check(err)
		expect(t, "account withheld", found[0].Payee == "", erased)
		expect(t, "item withheld", found[0].Item == "", erased)
		expect(t, "parts withheld", found[0].OtherNumbers == nil, erased)
		expect(t, "parcels withheld", found[0].TrackingNumbers == nil, erased)
		expect(t, "digest withheld", digests[0] == "", erased)
	}
}
