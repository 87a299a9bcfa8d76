package api

import (
	"strings"
	"testing"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/clock/clocktest"
	"github.com/amends-ledger/amends/internal/dev/test/replaycheck"
	"github.com/amends-ledger/amends/internal/dev/test/testpolicy"
	"github.com/amends-ledger/amends/ledger"
)

// tellings returns the replay of a payout as text, and its evidence file.
func (w *world) tellings(no string) []string {
	_, text := w.conclusionOf(no)
	return []string{text, string(w.must(asAuditor, "GET", m1+"/payouts/"+no+"/evidence", nil).body)}
}

func (w *world) customersCopy(no string) string {
	return string(w.must(asAuditor, "GET", m1+"/disputes/"+no+"-D1/document?for_customer=true", nil).body)
}

func (w *world) says(text, want, never string) {
	w.t.Helper()
	if !strings.Contains(text, want) || strings.Contains(text, never) {
		w.t.Errorf("want %q without %q in\n%.1500s", want, never, text)
	}
}

func TestSimulatedPayoutOnALiveLedger(t *testing.T) {
	t.Parallel()
	w := signingWorld(t, func(o *Options) {
		o.Sandbox = func(string) types.Sandbox { return types.Sandbox{Payouts: types.SandboxNone} }
	})
	no := w.paid("o1")
	w.checkReplays()
	for _, text := range w.tellings(no) {
		w.says(text, "Received through Amends CNY 0.00", "reported it as")
	}
	w.must(asPlatform, "POST", m1+"/payouts/"+no+"/disputes", types.DisputeOpen{Kind: "not_received", Side: "customer"})
	w.says(w.customersCopy(no), "No money moved", "reported it as")
}

func TestUndecidedCaseLeavesNoDebt(t *testing.T) {
	t.Parallel()
	later := &sharedClock{}
	w := signingWorld(t, func(o *Options) { o.Clock = later })
	later.Store(&w.clock)
	no := w.paid("o1")
	var resend types.PayoutReceipt
	w.want(w.must(asAgent, "POST", m1+"/payouts", types.PayoutRequest{Money: cny("12.30"), Reason: "shipping", OrderNo: "o1", Replaces: no, Because: "not_received"}), 201, &resend)
	w.nextDays(8)
	expiry := ledger.Request{Merchant: "m1", Key: "expiry", Actor: domain.Actor{Role: domain.RoleClock}, Command: domain.ExpirePayout{Payout: resend.PayoutNo}}
	if _, err := w.ledger.Do(t.Context(), expiry); err != nil {
		t.Fatal(err)
	}
	w.checkReplays()
	for _, text := range w.tellings(no) {
		w.says(text, "Under way or disputed CNY 12.30", "Still owed CNY 12.30")
	}
	w.must(asPlatform, "POST", m1+"/payouts/"+no+"/disputes/-:resolve", types.DisputeResolve{Outcome: "upheld", Reason: "the statement"})
	w.checkReplays()
	w.says(w.tellings(no)[1], "Still owed CNY 12.30", "Under way or disputed")
}

func TestRecordsOfACorrectedCustomer(t *testing.T) {
	t.Parallel()
	w, paidTo, payoutOf := signingWorld(t), map[string]string{}, map[string]string{}
	var merchant types.Merchant
	w.want(w.send(asPlatform, "GET", m1, nil), 200, &merchant)
	w.must(asPlatform, "PUT", "/v1/policies/"+merchant.Profile.Policy, testpolicy.Only(`{"order_count_max":4}`))
	for _, c := range []struct{ name, card, reason, amount string }{{"anna", "6222021234567892108", "shipping", "3.00"}, {"bert", "6222021234567899996", "quality", "7.00"}} {
		w.must(asPlatform, "PUT", m1+"/orders/o1", types.OrderFacts{State: "completed", Customer: c.name, Payee: "bank:" + c.card + ", Li Si", Total: cny("300.00"), PlacedAt: new(clocktest.Now())})
		w.must(asOwner, "POST", m1+"/orders/o1/paid-elsewhere", types.PaidElsewhereRequest{Money: cny(c.amount), Reason: "other", External: c.amount, Note: "a packet for " + c.name})
		var got types.PayoutReceipt
		w.want(w.must(asAgent, "POST", m1+"/payouts", types.PayoutRequest{Money: cny("5.00"), Reason: c.reason, OrderNo: "o1"}), 201, &got)
		w.sendOn(asAgent, got.PayoutNo)
		w.process(domain.RecordPaid{Payout: got.PayoutNo}, "paid "+c.name)
		paidTo[got.PayoutNo], paidTo[domain.ElsewhereNo(c.amount)], payoutOf[c.amount] = c.name, c.name, got.PayoutNo
	}
	w.checkReplaysBy(replaycheck.Facts{PaidTo: paidTo})
	for amount, no := range payoutOf {
		w.says(w.tellings(no)[1], "Recorded as paid elsewhere CNY "+amount, "a packet for")
		w.must(asPlatform, "POST", m1+"/payouts/"+no+"/disputes", types.DisputeOpen{Kind: "underpaid", Side: "customer"})
		w.says(w.customersCopy(no), "CNY "+amount, "a packet for")
		whole := string(w.must(asAuditor, "GET", m1+"/payouts/"+no+"/evidence?whole=true", nil).body)
		w.says(whole, "Recorded as paid elsewhere CNY "+amount, "“a packet for")
	}
}

func TestCustomersCopyOfASettledRest(t *testing.T) {
	t.Parallel()
	w := signingWorld(t)
	no := w.paid("o1")
	w.must(asPlatform, "POST", m1+"/payouts/"+no+"/disputes", types.DisputeOpen{Kind: "underpaid", Side: "customer", Claimed: new(cny("5.00"))})
	w.must(asPlatform, "POST", m1+"/payouts/"+no+"/disputes/-:resolve", types.DisputeResolve{Outcome: "upheld", Reason: "the chat"})
	w.followUp(no, "o1", "5.00")
	w.checkReplays()
	w.says(w.customersCopy(no), "Claimed in the complaint", "is missing")
	w.says(w.customersCopy(no), "Resolved", "· platform")
}

func TestFormerOwnerIsNamedSo(t *testing.T) {
	t.Parallel()
	w := signingWorld(t)
	no := w.paid("o1")
	w.must(asOwner, "POST", m1+"/payouts/"+no+"/disputes", types.DisputeOpen{Why: "a typo"})
	w.must(asOwner, "POST", m1+"/payouts/"+no+"/disputes/-:resolve", types.DisputeResolve{Outcome: "dismissed", Reason: "it was right"})
	w.says(w.tellings(no)[0], "decided by the owner", "former")
	change := domain.ChangeOwner{Owner: domain.Operator{ID: "heir", Phone: domain.Subject{Pseudonym: "ph_heir"}}}
	if _, err := w.ledger.Do(t.Context(), ledger.Request{Merchant: "m1", Key: "sold", Actor: domain.Actor{Role: domain.RolePlatform}, Command: change}); err != nil {
		t.Fatal(err)
	}
	w.checkReplays()
	for _, text := range w.tellings(no) {
		w.says(text, "decided by the former owner", "by the owner")
	}
}

func TestApprovalAfterTheQuotaWasRaised(t *testing.T) {
	t.Parallel()
	w := signingWorld(t)
	w.order("o1")
	w.must(asOwner, "PUT", m1+"/quotas/amy", node{"per_payout": cny("5.00")})
	var got types.PayoutReceipt
	w.want(w.must(asAgent, "POST", m1+"/payouts", types.PayoutRequest{Money: cny("12.30"), Reason: "shipping", OrderNo: "o1"}), 201, &got)
	w.must(asOwner, "PUT", m1+"/quotas/amy", node{"per_payout": cny("100.00")})
	w.must(asOwner, "POST", m1+"/payouts/"+got.PayoutNo+":approve", types.Deed{})
	w.checkReplays()
	told := w.tellings(got.PayoutNo)
	w.says(told[0], "CNY 5.00; that limit was changed to CNY 100.00 at ", "before the approval")
	w.says(told[1], "CNY 5.00; that limit was changed to CNY 100.00 before the approval at ", "100.00 at ")
}

func TestSandboxAmountIsCalledSimulated(t *testing.T) {
	t.Parallel()
	w := signingWorld(t)
	no := w.paid("o1")
	w.must(asPlatform, "POST", m1+"/payouts/"+no+"/disputes", types.DisputeOpen{Kind: "underpaid", Side: "customer"})
	for _, text := range append(w.tellings(no), w.customersCopy(no)) {
		w.says(text, "Received through Amends (simulated)", "Received through Amends CNY")
	}
}
