package console

import (
	"html"
	"regexp"
	"testing"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/api/apitest"
	"github.com/amends-ledger/amends/internal/dev/test/poll"
)

// ownRest returns a payout of which the owner alone has found that 12.00 is missing.
func ownRest(s *formSite, no string) (caseID string) {
	ctx, id := s.t.Context(), domain.DisputeID(no, 1)
	s.must(s.owner().Contest(ctx, no, types.DisputeOpen{Kind: "underpaid", Why: "too little", Claimed: new(apitest.CNY("12.00"))}))
	s.must(s.owner().ResolveDispute(ctx, no, id, types.DisputeResolve{Outcome: "upheld", Reason: "she is right"}))
	return id
}

var followUpLink = regexp.MustCompile(`href="(/console/pay\?[^"]*case=[^"]*)"`)

func followUp(p shown, t *testing.T) string {
	t.Helper()
	link := followUpLink.FindStringSubmatch(p.html)
	if link == nil {
		t.Fatalf("%s offers no follow-up", p.at)
	}
	return html.UnescapeString(link[1])
}

func TestRestOfTheMerchantsOwnCaseGoesToThePlatform(t *testing.T) {
	t.Parallel()
	s := &formSite{site: newSite(t)}
	s.publish(func(p *domain.Policy) { p.OrderCountMax = 1 })
	no := s.pay("o1", "20.00")
	ownRest(s, no)
	amy := s.session(apitest.Agent)
	todo := amy.get(todoAddress)
	todo.lacks(t, casesPath, `name="unpaid"`)
	amy.get(payoutAddress(no)).has(t, `id="pay-follow-up"`, "¥12.00")
	rest := payoutAt(amy.pressOn(amy.get(followUp(todo, t)), "ask"))

	s.session(apitest.Owner).get(payoutAddress(rest)).has(t, english("payment.approval.platform"))
	if _, err := s.owner().Approve(t.Context(), rest, ""); failuresOf(err, domain.RuleRoleForbidden) == nil {
		t.Errorf("the owner's approval: %v", err)
	}
	s.must(s.platform().Approve(t.Context(), rest, ""))
	s.approveAndPay(rest)
	s.session(apitest.Owner).get(todoAddress).lacks(t, english("todo.dispute.rest"))
}

func TestSingleShopApprovesTheRestOfItsOwnCaseWithOneTap(t *testing.T) {
	t.Parallel()
	s := newTypingShop(t)
	no := s.sendToCard("", "r1", "20.00", firstCard, "PAID")
	for _, packet := range []string{"a", "b"} { // which fill the order
		s.must(s.owner().RecordPaidElsewhere(t.Context(), "r1", types.PaidElsewhereRequest{Money: apitest.CNY("1.00"), Reason: "other", External: packet}))
	}
	opened := s.wang.act(payoutAddress(no), "dispute", "kind", "underpaid", "why", "too little", "claimed", "12")
	s.wang.get(followUp(s.wang.act(opened.at, "uphold"), t)).has(t, `value="ask"`)
	rest := s.send(types.PayoutRequest{OrderNo: "r1", Money: apitest.CNY("12.00"), Reason: "quality", Earlier: no, PayeeOf: no}, "AWAITING_APPROVAL")
	if !s.payout(rest).Waiting.NeedsPlatform {
		t.Fatal("the follow-up does not need the platform")
	}
	s.wang.pressOn(s.wang.get(todoAddress), "approve")
	poll.Until(t, "the rest is paid", func() bool { return s.payout(rest).Status == "PAID" })
}

func TestRestClosesAsPaidElsewhere(t *testing.T) {
	t.Parallel()
	for recorded, unrecorded := range map[string]string{"": "12.00", "5.00": "7.00", "12.00": ""} {
		s, ctx := &formSite{site: newSite(t)}, t.Context()
		no := s.pay("o1", "20.00")
		id := ownRest(s, no)
		if recorded != "" {
			s.must(s.owner().RecordPaidElsewhere(ctx, "o1", types.PaidElsewhereRequest{Money: apitest.CNY(recorded), External: "packet"}))
			s.session(apitest.Owner).get(todoAddress).has(t, "#rest-elsewhere")
		}
		owner := s.session(apitest.Owner)
		page := owner.get(caseAddress(id))
		if unrecorded == "" {
			page.lacks(t, `name="unrecorded"`)
		} else {
			page.has(t, `value="`+unrecorded+`"`)
		}
		owner.confirmed(owner.pressOn(page, "rest_elsewhere", "where", "red packet")).lacks(t, `id="close-rest"`, `id="rest-elsewhere"`)
		replay, err := s.platform().Replay(ctx, no)
		s.must(replay, err)
		if got := replay.Compensation.Totals; got.Elsewhere.Amount != "12.00" || got.Closed.Amount != "0.00" || got.Owed.Amount != "0.00" {
			t.Errorf("with %q recorded before, the totals are %+v", recorded, got)
		}
	}
}

func TestRestStaysIfTooLittleWasPaidElsewhere(t *testing.T) {
	t.Parallel()
	s := &formSite{site: newSite(t)}
	id := ownRest(s, s.pay("o1", "20.00"))
	owner := s.session(apitest.Owner)
	owner.confirmed(owner.pressOn(owner.get(caseAddress(id)), "rest_elsewhere", "where", "red packet", "unrecorded", "5")).has(t, english("case.elsewhere.short"))
	s.session(apitest.Owner).get(todoAddress).has(t, english("todo.dispute.rest"))
}

func TestToDoClosesARest(t *testing.T) {
	t.Parallel()
	s := &formSite{site: newSite(t)}
	no := s.pay("o1", "20.00")
	id := ownRest(s, no)
	owner := s.session(apitest.Owner)
	owner.get(Root+"/records?unpaid=yes").has(t, english("todo.dispute.rest")+" · ¥12.00")
	owner.get(payoutAddress(no)).has(t, id+"#close-rest")
	asked := owner.act(todoAddress, "close_unpaid", "unpaid", id, "close_why", "a voucher")
	asked.has(t, "¥12.00")
	asked.lacks(t, "¥20.00")
	owner.confirmed(asked).lacks(t, english("todo.dispute.rest"))
}
