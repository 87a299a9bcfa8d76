package api

import (
	"fmt"
	"strings"
	"testing"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/client"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/clock/clocktest"
	"github.com/amends-ledger/amends/internal/dev/test/poll"
	"github.com/amends-ledger/amends/internal/dev/test/replaycheck"
	"github.com/amends-ledger/amends/internal/dev/test/testpolicy"
	"github.com/amends-ledger/amends/ledger"
)

func (w *world) checkReplays() {
	w.t.Helper()
	w.checkReplaysBy(replaycheck.Facts{})
}

func (w *world) checkReplaysBy(facts replaycheck.Facts) {
	w.t.Helper()
	c, err := client.New(w.http.URL, client.Options{Tokens: client.Token(asPlatform), Patience: poll.Timeout})
	if err == nil {
		_, err = replaycheck.Payouts(w.t.Context(), c, "m1", facts, func(kind, detail string) { w.t.Errorf("%s: %s", kind, detail) })
	}
	if err != nil {
		w.t.Fatal(err)
	}
}

// refusedOn makes a request that is refused for its amount.
func (w *world) refusedOn(order, customer, key string) string {
	terms := domain.PayoutTerms{Money: domain.Money{Minor: 9999_00, Currency: "CNY"}, Reason: "shipping", Entry: "api", OrderNo: order, Customer: &domain.Subject{Pseudonym: customer}}
	receipt, err := w.ledger.Do(w.t.Context(), ledger.Request{Merchant: "m1", Key: key, Actor: domain.Actor{Role: domain.RoleAgent, ID: "amy"}, Command: domain.RequestPayout{PayoutTerms: terms}})
	if err != nil {
		w.t.Fatal(err)
	}
	return receipt.Payout()
}

func TestEvidenceLeavesOutOtherCustomers(t *testing.T) {
	t.Parallel()
	w := signingWorld(t)
	own := w.paid("o1")
	other := w.refusedOn("o1", "cu_stranger", "k")
	replayed, _ := w.replayOf(asAuditor, own)
	if rows := replayed.Compensation.Rows; len(rows) != 2 || !rows[1].OtherCustomer {
		t.Errorf("staff see %+v", rows)
	}
	file := string(w.must(asAuditor, "GET", m1+"/payouts/"+own+"/evidence", nil).body)
	if strings.Contains(file, other) || strings.Contains(file, "cu_stranger") || !strings.Contains(file, `"others_omitted":1`) {
		t.Errorf("the evidence is\n%s", file)
	}
	w.checkReplays()
}

func TestEvidenceOfACorrectedCustomerHasOneAccount(t *testing.T) {
	t.Parallel()
	w := signingWorld(t)
	send := func(customer, card, replaces string) string {
		w.must(asPlatform, "PUT", m1+"/orders/o1", types.OrderFacts{State: "completed", Customer: customer, Payee: "bank:" + card + ", Li Si", Total: cny("300.00"), PlacedAt: new(clocktest.Now())})
		var got types.PayoutReceipt
		w.want(w.must(asAgent, "POST", m1+"/payouts", types.PayoutRequest{Money: cny("5.00"), Reason: "shipping", OrderNo: "o1", Replaces: replaces, NewAccount: replaces != ""}), 201, &got)
		w.sendOn(asAgent, got.PayoutNo)
		return got.PayoutNo
	}
	first := send("karl", "6222021234567892108", "")
	w.process(domain.RecordFailed{Payout: first, Code: "ACCOUNT_CLOSED"}, "failed")
	second := send("walter", "6222021234567899996", first)
	for _, c := range []struct{ payout, own, other string }{{first, "*2108", "*9996"}, {second, "*9996", "*2108"}} {
		file := string(w.must(asAuditor, "GET", m1+"/payouts/"+c.payout+"/evidence", nil).body)
		if !strings.Contains(file, c.own) || strings.Contains(file, c.other) {
			t.Errorf("want %s without %s in\n%s", c.own, c.other, file)
		}
	}
	w.checkReplays()
}

func TestSummaryLimitsUndisputedRefusals(t *testing.T) {
	t.Parallel()
	w := unpaidWorld(t)
	var all []string
	for i := range 24 {
		all = append(all, w.refusedOn("o1", "cu_1", fmt.Sprint("k", i)))
	}
	w.must(asPlatform, "POST", m1+"/payouts/"+all[0]+"/disputes", types.DisputeOpen{Why: "promised"})
	replayed, _ := w.replayOf(asAuditor, all[1])
	if c := replayed.Compensation; len(c.Rows) != 22 || c.RefusedOmitted != 2 || len(c.Cases) != 1 {
		t.Errorf("%d rows, %d omitted, %d cases", len(c.Rows), c.RefusedOmitted, len(c.Cases))
	}
}

func TestSummaryFollowsACaseToAnotherOrder(t *testing.T) {
	t.Parallel()
	w := signingWorld(t)
	earlier, _ := w.conclusionOf(w.paid("o1"))
	mistyped := w.refusedOn("o1x", earlier.Customer, "k")
	w.must(asPlatform, "POST", m1+"/payouts/"+mistyped+"/disputes", types.DisputeOpen{Why: "promised"})
	followUp := w.followUp(earlier.Promise.No, "o1", "5.00")
	w.must(asPlatform, "POST", m1+"/payouts/"+mistyped+"/disputes/-:resolve", types.DisputeResolve{Outcome: "upheld", Reason: "a typo", FollowUp: followUp})
	for no, received := range map[string]string{mistyped: "5.00", followUp: "17.30"} {
		replayed, _ := w.replayOf(asAuditor, no)
		if c := replayed.Compensation; c.Totals.Received.Amount != received || len(c.Cases) != 1 {
			t.Errorf("want %s and the case: %+v", received, c)
		}
	}
	w.checkReplays()
}

func TestSummaryOutlastsAnErasure(t *testing.T) {
	t.Parallel()
	w := signingWorld(t)
	first := w.paid("o1")
	w.followUp(first, "o1", "5.00")
	c, _ := w.conclusionOf(first)
	w.nextDays(400)
	w.must(asAuditor, "POST", m1+"/personal-data/"+c.Customer+":erase", types.Reason{Why: "on request"})
	replayed, _ := w.replayOf(asAuditor, first)
	if c := replayed.Compensation; c.Totals.Received.Amount != "17.30" || strings.Contains(replayed.Customer, "*") {
		t.Errorf("got %+v", c)
	}
	w.checkReplays()
}

func TestPastHasTheCoverAndPhones(t *testing.T) {
	t.Parallel()
	w := unpaidWorld(t)
	var merchant types.Merchant
	w.want(w.send(asOwner, "GET", m1, nil), 200, &merchant)
	w.must(asPlatform, "PUT", "/v1/policies/"+merchant.Profile.Policy, testpolicy.Only(`{"sms_cover_max":{"amount":"100.00","currency":"CNY"}}`))
	owner := domain.Actor{Role: domain.RoleOwner, ID: "boss"}
	var cover domain.SetSMSCover
	cover.Total, cover.Minutes = domain.Money{Minor: 77_00, Currency: "CNY"}, 5
	w.give(owner, "cover", cover)
	w.give(owner, "phone", domain.ChangePhone{Account: "amy", Phone: domain.Subject{Pseudonym: "ph_new", Commitment: "c"}})
	for path, want := range map[string]string{"/past?since=2020-01-01": "sms_cover.total", "/access-changes?of=authority": "PhoneChanged"} {
		if got := string(w.must(asAuditor, "GET", m1+path, nil).body); !strings.Contains(got, want) {
			t.Errorf("%s lacks %s: %s", path, want, got)
		}
	}
}

func TestSummaryCoversPartsThatNoRequestNamed(t *testing.T) {
	t.Parallel()
	w := signingWorld(t)
	no := w.paid("o1")
	w.order("o2")
	w.give(domain.Actor{Role: domain.RoleOwner, ID: "boss"}, "packet", domain.RecordPaidElsewhere{OrderNo: "o2", Money: domain.Money{Minor: 3_00, Currency: "CNY"}, External: "r1"})
	want := func(amount string) {
		t.Helper()
		if replayed, _ := w.replayOf(asAuditor, no); replayed.Compensation.Totals.Elsewhere.Amount != amount {
			t.Errorf("want %s elsewhere: %+v", amount, replayed.Compensation)
		}
	}
	want("0.00")
	w.must(asPlatform, "PUT", m1+"/orders/o2", types.OrderFacts{State: "completed", Customer: "buyer-o1", Total: cny("600.00"), OtherNumbers: &[]string{"o1"}})
	want("3.00")
	w.checkReplays()
}
