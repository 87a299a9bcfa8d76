package purchase_test

import (
	"errors"
	"net/http"
	"strings"
	"testing"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/dev/test/testpolicy"
)

func TestReportLimitsAnUnknownOrderWithoutMakingItPayable(t *testing.T) {
	t.Parallel()
	w := open(t)
	s := w.seller("m1")
	w.state("7", sale("a", inState("cancelled")))
	w.state("ended", sale("a", inState("locked")))
	w.state("ended", sale("a", inState("paid")))
	current := func(no string) string { return outcome(s.Current(w.ctx, "m1", no)) }
	expect(t, "if the policy requires an order", current("7"), "")
	expect(t, "it confirms a typed order", s.Counting(w.ctx, "m1", "7") != nil, false)
	numbers, err := s.PurchaseNumbers(w.ctx, "m1", "7")
	w.check(err)
	expect(t, "purchases", len(numbers), 0)

	w.publish(domain.Policy{OrderStatesDenied: []string{"cancelled"}, TypedOrders: true})
	expect(t, "if it requires none", w.verdict(" 7"), "ORDER_STATE_FORBIDDEN")
	expect(t, "a report that has ended", current("ended"), "")
	typed := types.PayoutRequest{OrderNo: "7", Order: &types.OrderFacts{Total: yuan(80), Customer: "bea"}, Money: yuan(5), Reason: "quality"}
	expect(t, "typed by an agent", w.codeOf(w.agent.CheckPayout(w.ctx, typed)), "ORDER_STATE_FORBIDDEN")
	s.store(order("007", costing(90)))
	expect(t, "beside another sale with zeros", current("7"), "7")
}

func TestPastedNumberFindsAStoredOrderWithItsReport(t *testing.T) {
	t.Parallel()
	w := open(t)
	s := w.newSeller(order("7"))
	s.remember(order("7", refunded(5)))
	expect(t, "the order", s.lookUp("#7"), "7")
}

func TestEveryReportedStateThatForbidsPayoutsCounts(t *testing.T) {
	t.Parallel()
	w := open(t)
	w.publish(domain.Policy{OrderStatesDenied: []string{"before_payment", "refund_open", "fraud"}})
	const forbidden = "ORDER_STATE_FORBIDDEN"
	for state, want := range map[string]string{
		"before_payment": forbidden, "refund_open": forbidden, "fraud": forbidden, "chargeback": "ORDER_STATE_UNKNOWN", "shipped": "",
	} {
		w.put(state, sale(state, inState("paid")))
		w.state(state, sale(state, inState(state)))
		expect(t, state, w.verdict(state), want)
		w.put(state, sale(state, inState("completed")))
		expect(t, state+", after an update", w.verdict(state), "")
	}
	w.publish(domain.Policy{})
	expect(t, "a word that the policy ignores is stored", w.seller("m1").remember(order("8", inState("chargeback"))), false)
}

func TestRefundThatStaffHadUploadedCountsOnceARequestReportsIt(t *testing.T) {
	t.Parallel()
	w := open(t)
	w.must(w.platform.SetOrderUploads(w.ctx, true))
	for no, want := range map[string]string{"reported": "ORDER_AMOUNT_EXCEEDED", "only uploaded": ""} {
		w.upload(w.owner, no, sale(no, refunded(75)))
		if want != "" {
			w.state(no, sale(no, refunded(75)))
		}
		w.upload(w.owner, no, sale(no, refunded(5), atVersion("2")))
		expect(t, no, w.verdict(no), want)
	}
}

func TestPartsJoinIfTheCustomerHasTwoNames(t *testing.T) {
	t.Parallel()
	w := open(t)
	s := w.seller("m1")
	for no, c := range map[string]struct {
		other change
		want  string
	}{"A": {costing(80), "A"}, "B": {costing(70), ""}, "C": {secondsLater, ""}} {
		s.store(order(no, soldTo("a nickname")))
		s.remember(order(no, listing(no+"1"), c.other))
		expect(t, no, s.lookUp(no+"1"), c.want)
	}
}

func TestWaitingPayoutStopsOnceAnOwnSaleIsReportedUnderASharedNumber(t *testing.T) {
	t.Parallel()
	w := open(t)
	w.seller("").store(order("A"))
	s := w.newSeller()
	s.remember(order("A", soldTo("bea"), costing(30), refunded(25)))
	facts, err := s.OfPayout(w.ctx, s.merchant, "A")
	w.check(err)
	expect(t, "the order", summary(facts), "A 80-25 "+domain.OrderOutdated)
}

func TestWaitingPayoutKeepsItsTotalIfAnotherCustomersOrderListsItsNumber(t *testing.T) {
	t.Parallel()
	w := open(t)
	s := w.newSeller(order("A"), order("B", soldTo("bea"), costing(500), listing("A")))
	facts, err := s.OfPayout(w.ctx, s.merchant, "A")
	w.check(err)
	expect(t, "the order", summary(facts), "A 80-0")
}

func TestOlderCopyWithAFormerAccountDoesNotUndoACorrection(t *testing.T) {
	t.Parallel()
	w := open(t)
	w.publish(domain.Policy{})
	s := w.seller("m1")
	s.store(order("A", atVersion("2"), paidTo(account)))
	s.store(merging(order("A", soldTo("bea")), types.OrderMerge{Correction: true}))
	older := types.OrderFacts{Customer: "buyer-a", Payee: otherAccount, Total: yuan(80), Version: "1"}
	expect(t, "the request", w.codeOf(w.platform.CheckPayout(w.ctx, asking("A", older), asOwner)), conflict)
}

func TestRefusalSaysHowToEndAReport(t *testing.T) {
	t.Parallel()
	w := open(t)
	w.put("updated", sale("updated", inState("locked")))
	for no, report := range map[string]change{"locked": inState("locked"), "refunded": refunded(79)} {
		w.put(no, sale(no))
		w.state(no, sale(no, report))
	}
	for no, want := range map[string]bool{"updated": false, "locked": true, "refunded": true} {
		_, err := w.platform.CheckPayout(w.ctx, types.PayoutRequest{OrderNo: no, Money: yuan(20), Reason: "quality"}, asAgent)
		p, refused := errors.AsType[*types.Problem](err)
		if !refused || strings.Contains(p.Hint, "changed_at") != want {
			t.Errorf("%s: %+v", no, p)
		}
	}
}

func TestOlderCopyNeverPaysTheStoredCustomerInPlaceOfItsOwn(t *testing.T) {
	t.Parallel()
	w := open(t)
	untimed := func(o *types.OrderFacts) { o.PlacedAt = nil }
	w.put("A", sale("a", atVersion("2"), refunded(5), paidTo(account)))
	for name, c := range map[string]struct {
		changes []change
		want    string // the end of the account, or the refusal
	}{
		"the stored account":           {[]change{paidTo(account)}, "0001"},
		"a former account":             {nil, conflict},
		"another customer":             {[]change{soldTo("bea")}, conflict},
		"another customer and time":    {[]change{soldTo("bea"), secondsLater}, conflict},
		"another customer and no time": {[]change{soldTo("bea"), untimed}, conflict},
		"only an account":              {[]change{soldTo(""), untimed}, conflict},
		"only another time":            {[]change{soldTo(""), paidTo(""), secondsLater}, "0001"},
	} {
		copied := sale("a", append([]change{atVersion("1"), paidTo(otherAccount)}, c.changes...)...)
		response, err := w.platform.CheckPayout(w.ctx, types.PayoutRequest{OrderNo: "A", Order: &copied, Money: yuan(2), Reason: "quality"}, asOwner)
		if got := w.codeOf(nil, err) + response.Payee; !strings.Contains(got, c.want) {
			t.Errorf("%s: got %q, want %q", name, got, c.want)
		}
	}
}

func TestPaymentElsewhereCountsOnAnOrderThatOnlyARequestReported(t *testing.T) {
	t.Parallel()
	w := open(t)
	w.state("7", sale("a", refunded(10)))
	w.state("8", sale("b"))
	record := types.PaidElsewhereRequest{Money: yuan(60), External: "packet"}
	w.must(w.platform.RecordPaidElsewhere(w.ctx, " 7", record))
	w.publish(domain.Policy{OrderPercentMax: testpolicy.Plain("CNY").OrderPercentMax})
	expect(t, "20.00 more", w.request(asking("7", sale("a"))), "ORDER_AMOUNT_EXCEEDED")
	_, err := w.platform.RecordPaidElsewhere(w.ctx, "8", record)
	expect(t, "an order that has left nothing behind", statusOf(err), http.StatusNotFound)
}

func TestOwnerMarksTheCustomerWhomAnOrdersRequestsName(t *testing.T) {
	t.Parallel()
	w := open(t)
	w.state("7", sale("a", refunded(10)))
	w.state("7", sale("a", soldTo("")))
	w.state("8", sale("b"))
	w.state("8", sale("c"))
	for no, want := range map[string]int{"7": http.StatusOK, "8": http.StatusNotFound, "9": http.StatusNotFound} {
		_, err := w.owner.SetCustomerMark(w.ctx, types.CustomerMarkChange{OrderNo: no, Marked: true})
		expect(t, no, statusOf(err), want)
	}
	w.publish(domain.Policy{})
	for customer, want := range map[string]bool{"a": true, "b": false, "c": false} {
		response, err := w.platform.RequestPayout(w.ctx, asking("next-"+customer, sale(customer)), asOwner)
		w.check(err)
		expect(t, customer+" needs an approval", response.Value.Status == string(domain.AwaitingApproval), want)
	}
}

func statusOf(err error) int {
	if p, ok := errors.AsType[*types.Problem](err); ok {
		return p.Status
	}
	if err != nil {
		return 0
	}
	return http.StatusOK
}
