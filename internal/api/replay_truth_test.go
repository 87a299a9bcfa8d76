package api

import (
	"encoding/json"
	"slices"
	"strings"
	"testing"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/audit/replay"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/api/route"
	"github.com/amends-ledger/amends/internal/dev/test/testpolicy"
)

func (w *world) conclusionOf(no string) (c replay.Conclusion, text string) {
	w.t.Helper()
	replayed, _ := w.replayOf(asAuditor, no)
	if err := json.Unmarshal(replayed.Conclusion, &c); err != nil {
		w.t.Fatal(err)
	}
	return c, strings.Join(replayed.Summary, "\n")
}

// followUp pays on top of a disputed payout.
func (w *world) followUp(disputed, order, amount string) string {
	var got types.PayoutReceipt
	w.want(w.must(asAgent, "POST", m1+"/payouts", types.PayoutRequest{Money: cny(amount), Reason: "shipping", OrderNo: order, Earlier: disputed}), 201, &got)
	w.sendOn(asAgent, got.PayoutNo)
	w.process(domain.RecordPaid{Payout: got.PayoutNo}, "paid "+got.PayoutNo)
	return got.PayoutNo
}

func TestReplayFollowsTheFollowUp(t *testing.T) {
	t.Parallel()
	w := signingWorld(t)
	first := w.paid("o1")
	w.must(asPlatform, "POST", m1+"/payouts/"+first+"/disputes", types.DisputeOpen{Kind: "underpaid", Side: "customer", Claimed: new(cny("5.00"))})
	second := w.followUp(first, "o1", "5.00")
	w.must(asPlatform, "POST", m1+"/payouts/"+first+"/disputes/-:resolve", types.DisputeResolve{Outcome: "upheld", Reason: "the chat", FollowUp: second})
	want := func(when string, standing domain.Standing, state string) {
		t.Helper()
		c, text := w.conclusionOf(first)
		if len(c.FollowUps) != 1 || c.FollowUps[0].Standing != standing || c.Disputes[0].State != state {
			t.Fatalf("%s: the follow-ups are %+v, and the cases %+v", when, c.FollowUps, c.Disputes)
		}
		if known := w.dispute(asAuditor, c.Disputes[0].ID); known.State != state {
			t.Errorf("%s: the case is %s", when, known.State)
		}
		file := w.must(asAuditor, "GET", m1+"/payouts/"+first+"/evidence", nil).body
		for _, text := range []string{text, string(file)} {
			if strings.Contains(text, "Still owed CNY 5.00") != (standing == domain.StandingUnpaid) {
				t.Errorf("%s:\n%s", when, text)
			}
		}
	}
	want("once it is paid", domain.StandingPaid, "resolved")
	w.must(asPlatform, "POST", m1+"/payouts/"+second+":resolve", types.Outcome{Outcome: "returned", Evidence: "a letter"})
	want("once it came back", domain.StandingUnpaid, "unsettled")
	w.process(domain.RecordPaid{Payout: w.replacement(second, "o1", "5.00")}, "paid again")
	want("once it is paid again", domain.StandingPaid, "resolved")
}

func TestReplayNamesTheRestThatIsMissing(t *testing.T) {
	t.Parallel()
	w := unpaidWorld(t)
	first := w.paid("o1")
	w.must(asPlatform, "POST", m1+"/payouts/"+first+"/disputes", types.DisputeOpen{Kind: "underpaid", Side: "customer", Claimed: new(cny("5.00"))})
	w.must(asPlatform, "POST", m1+"/payouts/"+first+"/disputes/-:resolve", types.DisputeResolve{Outcome: "upheld", Reason: "the chat"})
	w.followUp(first, "o1", "2.00")
	c, text := w.conclusionOf(first)
	if len(c.Rests) != 1 || c.Rests[0].Missing.Minor != 3_00 || len(c.FollowUps) != 1 || !strings.Contains(text, "CNY 3.00") {
		t.Errorf("the rests are %+v:\n%s", c.Rests, text)
	}
}

func TestRepaymentIsNoComplaint(t *testing.T) {
	t.Parallel()
	w := unpaidWorld(t)
	repaid, disputed := w.paid("o1"), w.paid("o2")
	w.must(asPlatform, "POST", m1+"/payouts/"+repaid+"/recoveries", types.Recovered{Money: cny("2.00")})
	w.must(asPlatform, "POST", m1+"/payouts/"+disputed+"/disputes", types.DisputeOpen{})
	w.must(asPlatform, "POST", m1+"/payouts/"+disputed+"/disputes/-:resolve", types.DisputeResolve{Outcome: "upheld", Reason: "too much", Recovered: new(cny("2.00"))})
	for no, complaints := range map[string]int{repaid: 0, disputed: 1} {
		c, text := w.conclusionOf(no)
		if len(c.Disputes[0].Complaints) != complaints || strings.Count(text, "Complaint:") != complaints || !strings.Contains(text, "Recovery:") {
			t.Errorf("want %d complaints:\n%s", complaints, text)
		}
	}
}

func TestExpiredPayoutNamesWhatStoppedIt(t *testing.T) {
	t.Parallel()
	w := unpaidWorld(t)
	refunded, mistyped := w.newPayout("o1", "12.30"), w.newPayout("o2", "12.30")
	w.must(asPlatform, "POST", m1+"/orders/o1/refunds", node{"money": cny("300.00"), "reference": "r1"})
	code, err := w.inbox.Code(t.Context(), "m1", refunded)
	if err != nil {
		t.Fatal(err)
	}
	w.send(asAgent, "POST", m1+"/payouts/"+refunded+":confirm", types.Deed{Code: code}, "Idempotency-Key", "c1")
	w.send(asAgent, "POST", m1+"/payouts/"+mistyped+":confirm", types.Deed{Code: "000000"}, "Idempotency-Key", "c2")
	w.nextDays(5)
	for no, stopped := range map[string]bool{refunded: true, mistyped: false} {
		w.give(domain.Actor{Role: domain.RoleClock}, "expire "+no, domain.ExpirePayout{Payout: no})
		c, text := w.conclusionOf(no)
		if c.State != domain.Expired || (c.StoppedBy != nil) != stopped || strings.Contains(text, "every check passed") == stopped {
			t.Errorf("stopped by %+v, want %t:\n%s", c.StoppedBy, stopped, text)
		}
		var todo types.Tasks
		w.want(w.send(asOwner, "GET", m1+"/tasks", nil), 200, &todo)
		if !slices.ContainsFunc(todo.Tasks, func(k types.Task) bool {
			return k.PayoutNo == no && k.Kind == "expired" && (k.StoppedBy != "") == stopped
		}) {
			t.Errorf("To do has %+v", todo.Tasks)
		}
	}
}

func TestAuthorityHasAHistory(t *testing.T) {
	t.Parallel()
	w := newWorld(t)
	w.open()
	var merchant types.Merchant
	w.want(w.send(asOwner, "GET", m1, nil), 200, &merchant)
	for _, limit := range []string{"200.00", "10.00"} {
		w.must(asPlatform, "PUT", "/v1/policies/"+merchant.Profile.Policy, testpolicy.Only(string(route.JSON(node{"amount_max": cny(limit)}))))
		w.must(asPlatform, "PUT", "/v1/policies/unused", testpolicy.Only(string(route.JSON(node{"amount_max": cny(limit)}))))
	}
	w.must(asOwner, "PUT", m1+"/quotas/amy", node{"per_payout": cny("7.00")})

	var got []types.AccessChange
	for cursor := ""; len(got) == 0 || cursor != ""; {
		var page types.AccessChanges
		w.want(w.send(asAuditor, "GET", m1+"/access-changes?of=authority&limit=2&cursor="+cursor, nil), 200, &page)
		got, cursor = append(got, page.Changes...), page.Next
	}
	if quota := got[0]; quota.Action != "QuotaSet" || quota.Account != "amy" || quota.Actor != "owner/boss" || !strings.Contains(quota.Summary, "7.00") {
		t.Errorf("the latest change is %+v", quota)
	}
	if policy := got[1].Summary; !strings.Contains(policy, "amount_max") || !strings.Contains(policy, "200.00 →") {
		t.Errorf("the policy's change is %q", policy)
	}
	if got[len(got)-1].Action != "MerchantRegistered" || slices.ContainsFunc(got, func(c types.AccessChange) bool { return strings.Contains(c.Summary, "unused") }) {
		t.Errorf("the changes are %+v", got)
	}
}

func TestReplayTellsOfAnArrivalAfterAll(t *testing.T) {
	t.Parallel()
	w := signingWorld(t)
	no := w.paid("o1")
	path := m1 + "/payouts/" + no
	w.must(asPlatform, "POST", path+"/disputes", types.DisputeOpen{Kind: "wrong_payee"})
	w.must(asPlatform, "POST", path+"/disputes/-:resolve", types.DisputeResolve{Outcome: "upheld", Reason: "another card"})
	want := func(arrived bool) {
		t.Helper()
		p := w.payout(no)
		if p.Misdirected == arrived || (p.UnpaidSince == nil) != arrived || (p.Promise.Standing == "paid") != arrived {
			t.Errorf("arrived %t: the payout is %+v", arrived, p)
		}
		_, text := w.conclusionOf(no)
		for phrase, ifArrived := range map[string]bool{"Still owed CNY 12.30": false, "somebody else": false, "it was her card": true} {
			if strings.Contains(text, phrase) != (arrived == ifArrived) {
				t.Errorf("arrived %t, %q:\n%s", arrived, phrase, text)
			}
		}
		w.evidence(asAuditor, "GET", no, "", nil)
	}
	want(false)
	w.must(asPlatform, "POST", path+":resolve", types.Outcome{Outcome: "arrived", Evidence: "it was her card"})
	want(true)
	if _, story := w.replayOf(asAuditor, no); story.Form != replay.FormPurchase {
		t.Errorf("the story has form %d, which earlier releases would tell differently", story.Form)
	}
}

func TestHintSaysThatAnEarlierPayoutDidNotArrive(t *testing.T) {
	t.Parallel()
	w := unpaidWorld(t)
	path := m1 + "/payouts/" + w.paid("o1")
	w.must(asPlatform, "POST", path+"/disputes", types.DisputeOpen{Kind: "not_received"})
	w.must(asPlatform, "POST", path+"/disputes/-:resolve", types.DisputeResolve{Outcome: "upheld"})
	check := w.must(asAgent, "POST", m1+"/payouts:check", types.PayoutRequest{Money: cny("3.00"), Reason: "quality", OrderNo: "o1"})
	if !strings.Contains(string(check.body), "did not reach the customer") {
		t.Errorf("%s", check.body)
	}
}
