package evidence_test

import (
	"errors"
	"fmt"
	"slices"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"

	"github.com/amends-ledger/amends/audit/replay"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/eventstore"
)

// claimedPayout is an agent's payout of 30.00 that the owner approved and the customer claimed through
// a link that the agent saw. If the order is refunded before the claim, the platform approves that.
func claimedPayout(t *testing.T, refunded int64) (policy domain.Policy, no string, log []eventstore.Recorded) {
	share, _ := domain.ParsePercent("30")
	policy = domain.Policy{ApprovalPercent: &share, ClaimLinksToStaff: true}
	s, amy := newShop(t, policy), domain.Actor{Role: domain.RoleAgent, ID: "amy"}
	s.do(owner, domain.AddAgent{Agent: domain.Operator{ID: "amy", Phone: domain.Subject{Pseudonym: "ph_2"}}}, "AgentAdded")
	s.do(owner, domain.GrantPermissions{Agent: "amy", Permissions: []string{"view", "initiate", "export"}}, "PermissionsGranted")
	s.do(owner, domain.SuggestedQuota("amy", "CNY"), "QuotaSet")
	order := domain.OrderFacts{ID: "o1", Total: cny(80_00), FetchedAt: s.now, Source: "shop.example"}
	terms := domain.PayoutTerms{Money: cny(30_00), Reason: "quality", Entry: "api", Order: new(order), External: "T-7", Claim: domain.ClaimAccount}
	no = s.do(amy, domain.RequestPayout{PayoutTerms: terms}, "PayoutRequested").(domain.PayoutRequested).Payout
	s.do(owner, domain.ApprovePayout{Payout: no}, "PayoutApproved")
	s.do(amy, domain.ConfirmSMS{Payout: no, Code: "123456"}, "SMSAttempted")
	s.do(amy, domain.CompareSMS{Payout: no, Challenge: no + "-1", Attempt: 1, Matched: true}, "SMSConfirmed")
	s.do(amy, domain.ShowClaimLink{Payout: no}, "ClaimLinkShown")
	order.Refunded = cny(refunded)
	s.do(domain.Actor{Role: domain.RoleCustomer}, domain.ClaimPayout{Payout: no, Link: 1, Transfer: 1, Rail: "sandbox", Order: &order}, "PayoutClaimed")
	if refunded > 0 {
		s.do(platform, domain.ApprovePayout{Payout: no, Order: &order}, "PayoutApproved")
	}
	for e, err := range s.log.ReadAll(t.Context(), 0, eventstore.Filter{}, 0) {
		if err != nil {
			t.Fatal(err)
		}
		e.Data, e.Meta = slices.Clone(e.Data), slices.Clone(e.Meta)
		log = append(log, e)
	}
	return policy, no, log
}

func TestConclusionListsEveryDecision(t *testing.T) {
	_, no, log := claimedPayout(t, 40_00)
	story, err := replay.Tell(no, []replay.Stretch{{Events: log}}, replay.Options{})
	if err != nil {
		t.Fatal(err)
	}
	c := replay.Conclude(story)
	got := []string{c.Ticket}
	for _, d := range c.Decisions {
		line := fmt.Sprintf("%s %s %s %q %v", d.Step, d.Outcome, d.By, d.Host, d.Changes)
		for _, f := range d.Rules {
			line += " above " + f.Limit
		}
		got = append(got, line)
	}
	if diff := cmp.Diff([]string{
		"T-7",
		`request needs_approval agent/amy "shop.example" [] above 24.00`,
		`approval approved owner/boss "" [] above 24.00`,
		`code passed agent/amy "" []`,
		`claim needs_approval customer "shop.example" [{refunded 0.00 40.00}] above 12.00`,
		`approval approved platform "shop.example" [] above 12.00`,
	}, got); diff != "" {
		t.Error(diff)
	}
}

func TestWhatIfCoversClaimsAndApprovals(t *testing.T) {
	for _, test := range []struct {
		refunded int64
		change   func(*domain.Policy)
		want     string
	}{
		{40_00, func(*domain.Policy) {}, ""},
		{0, func(p *domain.Policy) { p.ApprovalPercent = new(*p.ApprovalPercent / 2) }, ""},
		{0, func(p *domain.Policy) { p.PayeeNotOnOrder = domain.PayeeRequireApproval }, "claim claim_approval"},
		{40_00, func(p *domain.Policy) { p.ApprovalFloor = new(cny(25_00)) }, "claim_approval claim"},
		{0, func(p *domain.Policy) { p.PlatformApprovalAbove = new(cny(5_00)) }, "approved PAYEE_NOT_ON_ORDER"},
	} {
		policy, _, log := claimedPayout(t, test.refunded)
		test.change(&policy)
		all, m := replay.NewWhatIf(policy, time.Time{}, time.Time{}, replay.Folded{M: domain.NewMerchant("m1")}, nil), domain.NewMerchant("m1")
		var one *replay.Under
		for _, e := range log {
			var err error
			if e.Type == "PayoutRequested" {
				one, err = replay.DecideUnder(m, &e, policy, nil)
			} else if one != nil {
				err = one.Follow(m, &e)
			}
			if err = errors.Join(err, all.Fold(&e), replay.Fold(m, &e)); err != nil {
				t.Fatal(err)
			}
		}
		var ofAll, ofOne string
		for _, turn := range all.Result().Changes {
			ofAll += turn.Before + " " + turn.After
		}
		if one.Before != one.After {
			ofOne = one.Before + " " + one.After
		}
		if ofAll != test.want || ofOne != test.want {
			t.Errorf("the merchant's what-if has %q and the payout's %q, want %q", ofAll, ofOne, test.want)
		}
	}
}
