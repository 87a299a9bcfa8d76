package api

import (
	"bytes"
	"encoding/json"
	"fmt"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/eventstore"
	"github.com/amends-ledger/amends/internal/feed/bus"
	"github.com/amends-ledger/amends/internal/feed/published"
)

func (w *world) cloudEvents(query string) (all []bus.CloudEvent) {
	w.t.Helper()
	for line := range bytes.Lines(w.want(w.send(asAuditor, "GET", "/v1/events?format=cloudevents&"+query, nil), 200, nil).body) {
		var e bus.CloudEvent
		if err := json.Unmarshal(line, &e); err != nil {
			w.t.Fatal(err)
		}
		all = append(all, e)
	}
	return all
}

// Every request precedes the consumer's start. At any hour, one of the two changes of zone affects the day.
func TestConsumerWithoutStateEqualsStatistics(t *testing.T) {
	t.Parallel()
	w := newWorld(t)
	w.open()
	w.must(asPlatform, "PATCH", m1, node{"zone": "Etc/GMT+12"})
	first, second := w.submitted("o1", "sandbox"), w.submitted("o2", "sandbox")
	q := w.payoutOf("o3", "7.00")
	q.Reason, q.External, q.Entry = "price_difference", "TICKET-77", "after_sales_detail"
	var third types.PayoutReceipt
	w.want(w.must(asOwner, "POST", m1+"/payouts", q), 201, &third)
	code, err := w.inbox.Code(t.Context(), "m1", third.PayoutNo)
	if err != nil {
		t.Fatal(err)
	}
	w.must(asOwner, "POST", m1+"/payouts/"+third.PayoutNo+":confirm", types.Deed{Code: code})
	w.process(domain.SubmitPayout{Payout: third.PayoutNo, Rail: "sandbox"}, "submit o3")
	cancelled := w.newPayout("o4", "1.00")
	middle, err := w.store.Tail(t.Context())
	if err != nil {
		t.Fatal(err)
	}

	w.process(domain.RecordPaid{Payout: first, RailID: "r1"}, "paid o1")
	w.must(asPlatform, "PATCH", m1, node{"zone": "Pacific/Kiritimati"}) // 26 hours later
	w.process(domain.RecordPaid{Payout: second, RailID: "r2"}, "paid o2")
	w.process(domain.RecordPaid{Payout: third.PayoutNo, RailID: "r3"}, "paid o3")
	w.returned(first)()
	end := w.must(asAgent, "POST", m1+"/payouts/"+cancelled+":cancel", types.Deed{}).Header.Get("Ledger-Position")

	events := w.cloudEvents(fmt.Sprint("type=PayoutEnded&after=", middle))
	if len(events) != 5 || events[2].OrderNo != "o3" || events[2].External != "TICKET-77" || events[2].Entry != q.Entry || events[4].OrderNo != "o4" {
		t.Fatalf("the ends of the payouts: %+v", events)
	}
	for by, groups := range map[string]func(bus.CloudEvent) string{
		"day":          func(e bus.CloudEvent) string { return e.BookingDay },
		"requested_by": func(e bus.CloudEvent) string { return e.Requester },
		"reason":       func(e bus.CloudEvent) string { return e.Reason },
	} {
		got, want := map[string]int64{}, map[string]int64{}
		for _, e := range events {
			if kind := strings.Split(e.Type, ".")[2]; kind != "PayoutCancelled" {
				got[groups(e)+" "+kind] += minorOf(t, e.Amount)
			}
		}
		var stats types.Statistics
		w.want(w.send(asAuditor, "GET", m1+"/statistics?by="+by+"&min_position="+end, nil), 200, &stats)
		for _, g := range stats.Groups {
			for kind, tally := range map[string]types.Tally{"PayoutPaid": g.Booked.Paid, "PayoutReturned": g.Booked.Returned} {
				if tally.Count > 0 {
					want[g.Group+" "+kind] = minorOf(t, tally.Sum.Amount)
				}
			}
		}
		if diff := cmp.Diff(want, got); diff != "" || len(want) < 2 {
			t.Errorf("by %s, statistics are %v (-statistics +consumer):\n%s", by, want, diff)
		}
	}
	if paid := w.cloudEvents("type=io.amends.PayoutPaid.v1"); len(paid) != 3 || paid[0].BookingDay != events[0].BookingDay {
		t.Errorf("by the delivered type name: %+v", paid)
	}
	w.want(w.send(asAuditor, "GET", "/v1/events?type=PayoutPaid,PayoutCanceled", nil), 400, nil)
}

func minorOf(t *testing.T, amount string) int64 {
	m, err := domain.ParseMoney(amount, "CNY")
	if err != nil {
		t.Fatal(err)
	}
	return m.Minor
}

// A node that has seen nothing must publish what one that has followed the log does.
func TestAttributesDependOnTheLogAlone(t *testing.T) {
	t.Parallel()
	w := newWorld(t)
	w.open()
	w.returned(w.paid("o1"))()
	w.paid("o2")
	missing := w.send(asAgent, "POST", m1+"/payouts/P0000000000000000000X:cancel", types.Deed{}, "Idempotency-Key", "missing")
	w.want(missing, 404, nil)
	tail, err := w.store.Tail(t.Context())
	if err != nil {
		t.Fatal(err)
	}
	w.want(w.send(asAuditor, "GET", fmt.Sprint(m1, "/payouts?min_position=", tail), nil), 200, nil)

	following, described := published.New(w.store, nil), 0
	for rec, err := range w.store.ReadAll(t.Context(), 0, eventstore.Filter{}, 0) {
		if err != nil {
			t.Fatal(err)
		}
		want, err := following.Attributes(t.Context(), &rec)
		if err != nil {
			t.Fatal(err)
		}
		if payout, _ := domain.PayoutOf(rec.Data); (payout != "" && rec.Stream == domain.MerchantStream("m1") && rec.Type != "CommandRefused") != bytes.Contains(want, []byte(`"amount":`)) {
			t.Errorf("%s has the attributes %q", rec.Type, want)
		}
		described += bytes.Count(want, []byte(`"amount":`))
		for _, fresh := range []*published.Describer{published.New(w.store, nil), published.New(w.store, w.views)} {
			if got, err := fresh.Attributes(t.Context(), &rec); err != nil || !bytes.Equal(got, want) {
				t.Errorf("%s: got %s, %v, want %s", rec.Type, got, err, want)
			}
		}
	}
	if described == 0 {
		t.Error("no event has attributes")
	}
}

func TestOrderUpdateReportsItsResult(t *testing.T) {
	t.Parallel()
	w := newWorld(t)
	w.open()
	refund := cny("5.00")
	for _, c := range []struct {
		facts types.OrderFacts
		want  string
	}{
		{types.OrderFacts{Total: cny("50.00"), Version: "2", Refunded: &refund}, "applied"},
		{types.OrderFacts{Total: cny("60.00"), Version: "1"}, "ignored"},
		{types.OrderFacts{Total: cny("50.00"), Version: "2"}, "applied"},
		{types.OrderFacts{Total: cny("50.00"), Version: "2", Refunded: new(cny("0.00"))}, "protected"},
	} {
		if got := w.want(w.send(asPlatform, "PUT", m1+"/orders/o9", c.facts), 204, nil).Header.Get("Order-Result"); got != c.want {
			t.Errorf("%+v: got %q, want %q", c.facts, got, c.want)
		}
	}
	dollars := types.Money{Amount: "50.00", Currency: "USD"}
	for _, facts := range []types.OrderFacts{{Total: dollars}, {Total: cny("50.00"), Refunded: &dollars}, {Total: cny("50.00"), State: "not\npaid"}} {
		w.want(w.send(asPlatform, "PUT", m1+"/orders/o8", facts), 400, nil)
	}

	var stored types.OrdersStored
	foreign := types.OrderPut{OrderNo: "o7", OrderFacts: types.OrderFacts{Total: dollars, Customer: "bea"}}
	w.want(w.send(asPlatform, "POST", m1+"/orders", types.OrdersPut{Orders: []types.OrderPut{foreign}}), 200, &stored)
	if stored.OtherCurrency != 1 || stored.FirstOtherCurrency != "o7" {
		t.Errorf("a batch with an order in dollars: %+v", stored)
	}
	q := types.PayoutRequest{Money: cny("1.00"), Reason: "shipping", OrderNo: "o7"}
	if r := w.want(w.send(asAgent, "POST", m1+"/payouts", q, "Idempotency-Key", "k"), 400, nil); !bytes.Contains(r.body, []byte("body.order_no")) {
		t.Errorf("the payout's error: %s", r.body)
	}
}

func TestPaidElsewhereHasNoAmountInTheFeed(t *testing.T) {
	t.Parallel()
	w := newWorld(t)
	w.open()
	w.newPayout("o1", "5.00")
	w.want(w.send(asPlatform, "POST", m1+"/orders/o1/paid-elsewhere", types.PaidElsewhereRequest{Money: cny("8.00"), External: "p1"}), 200, nil)
	w.want(w.send(asPlatform, "POST", m1+"/orders/o1/paid-elsewhere:withdraw", types.PaidElsewhereWithdrawal{Number: domain.ElsewhereNo("p1")}), 200, nil)
	describer, records := published.New(w.store, w.views), 0
	for rec, err := range w.store.ReadAll(t.Context(), 0, eventstore.Filter{}, 0) {
		attributes, failed := describer.Attributes(t.Context(), &rec)
		if err != nil || failed != nil {
			t.Fatal(err, failed)
		}
		if isRecord := bytes.HasPrefix([]byte(rec.Type), []byte("PaidElsewhere")); isRecord && !bytes.Contains(attributes, []byte("amount")) {
			records++
		}
	}
	if records != 2 {
		t.Errorf("%d of the two events have no amount", records)
	}
}
