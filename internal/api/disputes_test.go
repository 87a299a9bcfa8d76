package api

import (
	"sync/atomic"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/clock/clocktest"
)

// disputeIDs lists disputes as the platform.
func (w *world) disputeIDs(merchant, query string) (ids []string, next string) {
	w.t.Helper()
	var page types.Disputes
	w.want(w.send(asPlatform, "GET", "/v1/merchants/"+merchant+"/disputes?"+query, nil), 200, &page)
	for _, d := range page.Disputes {
		ids = append(ids, d.Dispute)
	}
	return ids, page.Next
}

func (w *world) dispute(token, id string) (c types.DisputeCase) {
	w.t.Helper()
	w.want(w.send(token, "GET", m1+"/disputes/"+id, nil), 200, &c)
	return c
}

// A refused request is disputed, paid after all, and owed again when that payment comes back.
func TestDisputeOfRefusedRequest(t *testing.T) {
	t.Parallel()
	w := newWorld(t)
	w.open()
	w.openAs("m2", "other", "ann")
	tooSmall := w.payoutOf("o1", "0.01")
	var refusal types.Problem
	w.want(w.send(asAgent, "POST", m1+"/payouts", tooSmall, "Idempotency-Key", "small"), 422, &refusal)
	no, id := refusal.PayoutNo, domain.DisputeID(refusal.PayoutNo, 1)
	path := m1 + "/payouts/" + no + "/disputes"
	w.want(w.send(asPlatform, "POST", "/v1/merchants/m2/payouts/"+no+"/disputes", nil), 404, nil)

	w.must(asOwner, "POST", path, types.DisputeOpen{Why: "a typo"})
	if c := w.dispute(asOwner, id); !c.MayResolve || c.Kind != domain.DisputeOther || c.PayoutStatus != "REFUSED" {
		t.Errorf("the owner's own case is %+v", c.Dispute)
	}
	w.must("auditor::ann", "POST", path, types.DisputeOpen{Why: "nothing came", Kind: domain.DisputeNotReceived, Claimed: new(cny("12.30")), Side: domain.SideCustomer})
	w.must("auditor::ann", "POST", path+"/-/replies", types.DisputeReply{Text: "checking", Internal: true})
	w.must(asOwner, "POST", path+"/"+id+"/replies", types.DisputeReply{Text: "sorry"})
	w.restart()
	dismiss := types.DisputeResolve{Outcome: domain.DisputeDismissed}
	w.want(w.send(asOwner, "POST", path+"/-:resolve", dismiss, "Idempotency-Key", "own"), 403, nil)
	w.want(w.send(asPlatform, "POST", path+"/-:resolve", dismiss, "Idempotency-Key", "via", "Amends-Actor", "owner"), 403, nil)
	w.want(w.send(asPlatform, "GET", "/v1/merchants/m2/disputes/"+id, nil), 404, nil)
	c := w.dispute(asOwner, id)
	if c.MayResolve || c.Kind != domain.DisputeNotReceived || c.Why != "nothing came" || *c.Claimed != cny("12.30") || !c.CustomerIsParty || c.OrderNo != "o1" {
		t.Errorf("the case that the customer joined is %+v", c.Dispute)
	}

	followUp := w.paid("o1")
	w.must("auditor::ann", "POST", path+"/-:resolve", types.DisputeResolve{Outcome: domain.DisputeUpheld, Reason: "owed", Why: "see the chat", FollowUp: followUp})
	w.returned(followUp)()
	c = w.dispute(asOwner, id)
	if c.State != "unsettled" || c.FollowUp != followUp || *c.FollowUpMoney != cny("12.30") || c.Reason != "owed" || c.Note != "see the chat" {
		t.Errorf("the case whose follow-up came back is %+v", c.Dispute)
	}
	var shown []string
	for _, e := range c.History {
		if !e.Internal {
			shown = append(shown, e.Type+" "+e.Side+" "+e.Text)
		}
	}
	if diff := cmp.Diff([]string{"joined customer nothing came", "replied merchant sorry", "resolved platform owed", "follow_up_returned  "}, shown); diff != "" {
		t.Errorf("the customer's copy: %s", diff)
	}
	var tasks types.Tasks
	if w.want(w.send(asOwner, "GET", m1+"/tasks", nil), 200, &tasks); tasks.Total != 2 || tasks.Tasks[0].Kind != "returned" || tasks.Tasks[1].ID != id || tasks.Tasks[1].Detail != "unsettled" {
		t.Errorf("the tasks are %+v", tasks.Tasks)
	}
	w.replacement(followUp, "o1", "12.30")
	w.want(w.send(asOwner, "GET", m1+"/tasks", nil), 200, &tasks)
	if tasks.Total != 0 {
		t.Errorf("after a replacement, the tasks are %+v", tasks.Tasks)
	}
	w.must(asPlatform, "POST", path, nil)
	if ids, _ := w.disputeIDs("m1", "state=unsettled"); ids != nil {
		t.Errorf("after a new case, %v is still unsettled", ids)
	}
	w.want(w.send(asPlatform, "GET", m1+"/payouts/"+no+"/replay", nil), 200, nil)
}

func TestDisputeQueue(t *testing.T) {
	t.Parallel()
	now := &offsetClock{}
	w := newWorldWith(t, func(o *Options) { o.Clock = now })
	w.open()
	w.openAs("m2", "other", "ann")
	open := func(order, kind string, due time.Time) string {
		no := w.paid(order)
		w.must(asPlatform, "POST", m1+"/payouts/"+no+"/disputes", types.DisputeOpen{Kind: kind, AnswerBy: &due})
		return domain.DisputeID(no, 1)
	}
	day := 24 * time.Hour
	far := open("o1", "underpaid", time.Date(9999, 1, 1, 0, 0, 0, 0, time.UTC))
	second, first := open("o2", "underpaid", clocktest.Now().Add(2*day)), open("o3", "other", clocktest.Now().Add(day))
	closed := open("o4", "other", clocktest.Now().Add(day))
	w.must(asPlatform, "POST", m1+"/payouts/"+domain.PayoutOfDispute(closed)+"/disputes/-:resolve", types.DisputeResolve{Outcome: "dismissed"})
	now.offset.Store(int64(3 * day))

	for query, want := range map[string][]string{
		"":                                      {closed, first, second, far},
		"state=open":                            {first, second, far},
		"state=resolved":                        {closed},
		"kind=underpaid":                        {second, far},
		"overdue=true":                          {first, second},
		"overdue=true&kind=other":               {first},
		"overdue=true&state=resolved":           nil,
		"payout=" + domain.PayoutOfDispute(far): {far},
	} {
		for _, merchant := range []string{"m1", "-"} {
			got, next := w.disputeIDs(merchant, "limit=1&"+query)
			for more := got; next != ""; got = append(got, more...) {
				more, next = w.disputeIDs(merchant, "limit=1&cursor="+next+"&"+query)
			}
			if diff := cmp.Diff(want, got); diff != "" {
				t.Errorf("%s of %s: %s", query, merchant, diff)
			}
		}
		if got, _ := w.disputeIDs("m2", query); got != nil {
			t.Errorf("%s: another merchant has %v", query, got)
		}
	}
	if !w.dispute(asPlatform, first).Overdue || w.dispute(asPlatform, closed).Overdue || w.dispute(asPlatform, far).Overdue {
		t.Error("only open cases past their deadline are overdue")
	}
	w.want(w.send(asOwner, "GET", "/v1/merchants/-/disputes", nil), 404, nil)
}

// offsetClock runs ahead of the harness's.
type offsetClock struct{ offset atomic.Int64 }

func (c *offsetClock) Now() time.Time { return clocktest.Now().Add(time.Duration(c.offset.Load())) }
