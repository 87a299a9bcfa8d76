package purchase_test

import (
	"errors"
	"testing"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/client"
	"github.com/amends-ledger/amends/internal/api/apitest"
	"github.com/amends-ledger/amends/internal/orders/purchase"
)

func TestLookUpFindsTheMainOrder(t *testing.T) {
	t.Parallel()
	w := open(t)
	parcel := func(o *types.OrderFacts) { o.TrackingNumbers = &[]string{"SF1"} }
	w.put("Main-1", sale("a", listing("part-1"), parcel))
	w.put("Main-2", sale("b", parcel))
	for typed, want := range map[string]string{
		"Main-1": "Main-1", " Main-1 ": "Main-1", "MAIN-2": "Main-2", "part-1": "Main-1", "SF1": "ORDER_AMBIGUOUS", "Main-3": "NOT_FOUND",
	} {
		o, err := w.agent.Order(w.ctx, typed)
		got := o.OrderNo
		if p, ok := errors.AsType[*types.Problem](err); ok {
			got = p.Code
		}
		if got != want {
			t.Errorf("%q finds %q, want %q: %v", typed, got, want, err)
		}
	}
}

func TestFailuresOfASource(t *testing.T) {
	t.Parallel()
	w := open(t)
	w.atSource.Store(&types.OrderPut{OrderNo: "euro", OrderFacts: types.OrderFacts{Total: types.Money{Amount: "80.00", Currency: "EUR"}}})
	_, err := w.agent.Order(w.ctx, "euro")
	if p, _ := errors.AsType[*types.Problem](err); p == nil || p.Code != "ORDER_SOURCE_INVALID" {
		t.Errorf("an order in another currency: %v", err)
	}
	if got := w.verdict("o1"); got != "ORDER_MISSING" {
		t.Errorf("a stored order that the source lacks: %q", got)
	}
}

func TestLowerTotalIsARefundOfTheWholePurchase(t *testing.T) {
	t.Parallel()
	for total, want := range map[int]int{21: 1, 20: 61} {
		w := open(t)
		for no, amount := range map[string]int{"main": 11, "part": 9} {
			w.put(no, sale("main"))
			w.must(w.agent.RequestPayout(w.ctx, types.PayoutRequest{OrderNo: no, Money: yuan(amount), Reason: "quality"}))
		}
		w.put("main", sale("main", listing("part"), refunded(1), func(o *types.OrderFacts) { o.Total = yuan(total) }))
		o, err := w.agent.Order(w.ctx, "main")
		w.check(err)
		if len(o.Suspicions) == 0 || o.Suspicions[0].Refunded != yuan(want) {
			t.Errorf("a total of %d with payouts of 20: got %+v, want a refund of %d", total, o.Suspicions, want)
		}
	}
}

func TestNumbersAsStaffSpellThem(t *testing.T) {
	t.Parallel()
	w := open(t)
	for _, no := range []string{"#1002", "001003", "1004", "#1005", "01005", "01006", "001006", "#Ab7"} {
		w.put(no, sale(no))
	}
	for typed, want := range map[string]string{"1002": "#1002", "1003": "001003", "#01004": "1004", "1005": "#1005", "1006": "", "100": "", "aB7": "#Ab7"} {
		if o, _ := w.agent.Order(w.ctx, typed); o.OrderNo != want {
			t.Errorf("%s finds %q, want %q", typed, o.OrderNo, want)
		}
	}
}

func TestOrderThatOnlyTheLedgerKnows(t *testing.T) {
	t.Parallel()
	w := open(t)
	paid := types.PaidElsewhereRequest{Money: yuan(8), External: "packet"}
	if _, err := w.platform.RecordPaidElsewhere(w.ctx, "a", paid); !client.IsNotFound(err) {
		t.Errorf("before its refund: %v", err)
	}
	w.must(w.platform.ObserveRefund(w.ctx, "a", types.Refund{Money: yuan(5), Reference: "r1"}))
	w.must(w.platform.RecordPaidElsewhere(w.ctx, "a", paid))
}

func TestBatchDoesNotFetchWhatItHadNoTimeFor(t *testing.T) {
	t.Parallel()
	var registry purchase.Registry
	_, err := registry.LookUp(registry.Prefetch(t.Context(), "m1", nil), "m1", "a")
	if failure, _ := errors.AsType[*purchase.SourceError](err); failure == nil || failure.Kind != purchase.SourceUnavailable {
		t.Errorf("got %v", err)
	}
}

func TestParcelOfAnErasedCustomerFindsNothing(t *testing.T) {
	t.Parallel()
	w := open(t)
	shared := types.OrderPut{OrderNo: "a", OrderFacts: sale("a", func(o *types.OrderFacts) { o.TrackingNumbers = &[]string{"SF1"} })}
	w.must(w.As(apitest.Platform).Merchant("-").PutOrders(w.ctx, []types.OrderPut{shared}))
	other := types.MerchantPut{Profile: types.MerchantProfile{Zone: "UTC", Currency: "CNY", Policy: "standard"}, Owner: &types.Operator{ID: "other", Phone: "+8613600136000"}}
	w.must(w.As(apitest.Platform).Merchant("m2").Put(w.ctx, other))
	w.must(w.agent.Order(w.ctx, "SF1"))
	w.must(w.As(apitest.Auditor).Merchant("m1").ErasePerson(w.ctx, types.PersonRequest{PersonQuery: types.PersonQuery{Account: "buyer-a"}, Why: "asked"}))
	if _, err := w.agent.Order(w.ctx, "SF1"); !client.IsNotFound(err) {
		t.Errorf("got %v", err)
	}
}

func TestPartIsNotPayableWithoutItsMainOrderAtTheSource(t *testing.T) {
	t.Parallel()
	w := open(t)
	w.put("main", sale("a", listing("part")))
	w.atSource.Store(&types.OrderPut{OrderNo: "part", OrderFacts: sale("a")})
	if o, err := w.agent.Order(w.ctx, "part"); !client.IsNotFound(err) {
		t.Errorf("got %s, %v", o.OrderNo, err)
	}
}

func TestOnlyWhatTheSourceSuppliesNowIsFound(t *testing.T) {
	t.Parallel()
	w := open(t)
	whole, part := order("M", listing("P")), order("P")
	parted := order("M", listing([]string{}...))
	for name, c := range map[string]struct {
		stored             puts
		source             responses
		typed, want, calls string
	}{
		"an order":                     {nil, responses{"P": part}, "P", "P", "P"},
		"a pasted number":              {nil, responses{"P": part}, "#P", "P", "#P P"},
		"an unknown number":            {nil, nil, "P", "", "P"},
		"an alias":                     {nil, responses{"X": part}, "X", "P", "X"},
		"a dropped order":              {puts{order("1001")}, nil, "1001", "", "1001"},
		"a part":                       {puts{whole}, responses{"M": whole, "P": part}, "P", "M+P", "P M"},
		"an alias of a part":           {puts{whole}, responses{"M": whole, "X": part}, "X", "M+P", "X M"},
		"a listed number":              {puts{whole}, responses{"M": whole}, "P", "M", "P M"},
		"a number no longer listed":    {puts{whole}, responses{"M": parted}, "P", "", "P M"},
		"a former part":                {puts{whole}, responses{"M": parted, "P": part}, "P", "P", "P M"},
		"a dropped former part":        {puts{whole, part}, responses{"M": parted}, "P", "", "P M"},
		"a part of an unfetched order": {puts{whole, order("N", listing("P"))}, responses{"M": parted, "P": part}, "P", "", "P M"},
	} {
		s := w.newSeller(c.stored...)
		s.connect(c.source)
		facts, err := s.LookUp(w.ctx, s.merchant, c.typed)
		expect(t, name, outcome(facts, err), c.want)
		expect(t, name+", calls", s.calls(), c.calls)
		if facts != nil {
			expect(t, name+", source", facts.Source, sourceHost)
		}
	}
}
