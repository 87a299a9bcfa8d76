package cases

import (
	"html"
	"regexp"
	"testing"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/api/apitest"
	"github.com/amends-ledger/amends/internal/console/parts"
	"github.com/amends-ledger/amends/internal/console/shell"
	"github.com/amends-ledger/amends/internal/dev/test/consoletest"
	"github.com/amends-ledger/amends/internal/dev/test/poll"
)

// ownRest returns a payout of which the owner alone has found that 12.00 is missing.
func ownRest(s *consoletest.FormSite, no string) (caseID string) {
	ctx, id := s.T.Context(), domain.DisputeID(no, 1)
	s.Must(s.Owner().Contest(ctx, no, types.DisputeOpen{Kind: "underpaid", Why: "too little", Claimed: new(apitest.CNY("12.00"))}))
	s.Must(s.Owner().ResolveDispute(ctx, no, id, types.DisputeResolve{Outcome: "upheld", Reason: "she is right"}))
	return id
}

var followUpLink = regexp.MustCompile(`href="(/console/pay\?[^"]*case=[^"]*)"`)

func followUp(p consoletest.Shown, t *testing.T) string {
	t.Helper()
	link := followUpLink.FindStringSubmatch(p.HTML)
	if link == nil {
		t.Fatalf("%s offers no follow-up", p.At)
	}
	return html.UnescapeString(link[1])
}

func TestRestOfTheMerchantsOwnCaseGoesToThePlatform(t *testing.T) {
	t.Parallel()
	s := &consoletest.FormSite{Site: consoletest.NewSite(t)}
	s.Publish(func(p *domain.Policy) { p.OrderCountMax = 1 })
	no := s.Pay("o1", "20.00")
	ownRest(s, no)
	amy := s.Session(apitest.Agent)
	todo := amy.Get(shell.TodoAddress)
	todo.Lacks(t, shell.CasesPath, `name="unpaid"`)
	amy.Get(shell.PayoutAddress(no)).Has(t, `id="pay-follow-up"`, "¥12.00")
	rest := consoletest.PayoutAt(amy.PressOn(amy.Get(followUp(todo, t)), "ask"))

	s.Session(apitest.Owner).Get(shell.PayoutAddress(rest)).Has(t, consoletest.English("payment.approval.platform"))
	if _, err := s.Owner().Approve(t.Context(), rest, ""); parts.FailuresOf(err, domain.RuleRoleForbidden) == nil {
		t.Errorf("the owner's approval: %v", err)
	}
	s.Must(s.Platform().Approve(t.Context(), rest, ""))
	s.ApproveAndPay(rest)
	s.Session(apitest.Owner).Get(shell.TodoAddress).Lacks(t, consoletest.English("todo.dispute.rest"))
}

func TestSingleShopApprovesTheRestOfItsOwnCaseWithOneTap(t *testing.T) {
	t.Parallel()
	s := consoletest.NewTypingShop(t)
	no := s.SendToCard("", "r1", "20.00", consoletest.FirstCard, "PAID")
	for _, packet := range []string{"a", "b"} { // which fill the order
		s.Must(s.Owner().RecordPaidElsewhere(t.Context(), "r1", types.PaidElsewhereRequest{Money: apitest.CNY("1.00"), Reason: "other", External: packet}))
	}
	opened := s.Wang.Act(shell.PayoutAddress(no), "dispute", "kind", "underpaid", "why", "too little", "claimed", "12")
	s.Wang.Get(followUp(s.Wang.Act(opened.At, "uphold"), t)).Has(t, `value="ask"`)
	rest := s.Send(types.PayoutRequest{OrderNo: "r1", Money: apitest.CNY("12.00"), Reason: "quality", Earlier: no, PayeeOf: no}, "AWAITING_APPROVAL")
	if !s.Payout(rest).Waiting.NeedsPlatform {
		t.Fatal("the follow-up does not need the platform")
	}
	s.Wang.PressOn(s.Wang.Get(shell.TodoAddress), "approve")
	poll.Until(t, "the rest is paid", func() bool { return s.Payout(rest).Status == "PAID" })
}

func TestRestClosesAsPaidElsewhere(t *testing.T) {
	t.Parallel()
	for recorded, unrecorded := range map[string]string{"": "12.00", "5.00": "7.00", "12.00": ""} {
		s, ctx := &consoletest.FormSite{Site: consoletest.NewSite(t)}, t.Context()
		no := s.Pay("o1", "20.00")
		id := ownRest(s, no)
		if recorded != "" {
			s.Must(s.Owner().RecordPaidElsewhere(ctx, "o1", types.PaidElsewhereRequest{Money: apitest.CNY(recorded), External: "packet"}))
			s.Session(apitest.Owner).Get(shell.TodoAddress).Has(t, "#rest-elsewhere")
		}
		owner := s.Session(apitest.Owner)
		page := owner.Get(parts.CaseAddress(id))
		if unrecorded == "" {
			page.Lacks(t, `name="unrecorded"`)
		} else {
			page.Has(t, `value="`+unrecorded+`"`)
		}
		owner.Confirmed(owner.PressOn(page, "rest_elsewhere", "where", "red packet")).Lacks(t, `id="close-rest"`, `id="rest-elsewhere"`)
		replay, err := s.Platform().Replay(ctx, no)
		s.Must(replay, err)
		if got := replay.Compensation.Totals; got.Elsewhere.Amount != "12.00" || got.Closed.Amount != "0.00" || got.Owed.Amount != "0.00" {
			t.Errorf("with %q recorded before, the totals are %+v", recorded, got)
		}
	}
}

func TestRestStaysIfTooLittleWasPaidElsewhere(t *testing.T) {
	t.Parallel()
	s := &consoletest.FormSite{Site: consoletest.NewSite(t)}
	id := ownRest(s, s.Pay("o1", "20.00"))
	owner := s.Session(apitest.Owner)
	owner.Confirmed(owner.PressOn(owner.Get(parts.CaseAddress(id)), "rest_elsewhere", "where", "red packet", "unrecorded", "5")).Has(t, consoletest.English("case.elsewhere.short"))
	s.Session(apitest.Owner).Get(shell.TodoAddress).Has(t, consoletest.English("todo.dispute.rest"))
}

func TestToDoClosesARest(t *testing.T) {
	t.Parallel()
	s := &consoletest.FormSite{Site: consoletest.NewSite(t)}
	no := s.Pay("o1", "20.00")
	id := ownRest(s, no)
	owner := s.Session(apitest.Owner)
	owner.Get(shell.Root+"/records?unpaid=yes").Has(t, consoletest.English("todo.dispute.rest")+" · ¥12.00")
	owner.Get(shell.PayoutAddress(no)).Has(t, id+"#close-rest")
	asked := owner.Act(shell.TodoAddress, "close_unpaid", "unpaid", id, "close_why", "a voucher")
	asked.Has(t, "¥12.00")
	asked.Lacks(t, "¥20.00")
	owner.Confirmed(asked).Lacks(t, consoletest.English("todo.dispute.rest"))
}
