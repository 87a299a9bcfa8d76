package console

import (
	"net/http"
	"strings"
	"testing"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/client"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/api/apitest"
	"github.com/amends-ledger/amends/internal/dev/test/testpolicy"
	"github.com/amends-ledger/amends/ledger"
)

func (p shown) lacks(t *testing.T, texts ...string) {
	t.Helper()
	for _, text := range texts {
		if p.status != http.StatusOK || strings.Contains(p.html, text) {
			t.Errorf("%s, %d: want a page without %q:\n%s", p.at, p.status, text, p.html)
		}
	}
}

func warns(t *testing.T, page shown, want ...string) {
	t.Helper()
	got := wordsAt(t, page, "warnings")
	for _, text := range want {
		if !strings.Contains(got, text) {
			t.Errorf("the warnings at %s lack %q: %s", page.at, text, got)
		}
	}
}

func TestFirstMerchantForSomebodyElse(t *testing.T) {
	t.Parallel()
	s := &formSite{site: newSiteWith(t, nil, nil)}
	admin := s.as(apitest.Platform)
	add := func(id string) shown {
		return admin.confirmed(admin.post(platformPath, "key", id, "do", "register", "id", id, "name", "Tea", "owner", "li", "phone", "13800138002",
			"zone", "Asia/Tokyo", "currency", "jpy", "policy", "standard"))
	}
	owner, _ := s.join(s.shownText(add("m1"), "link"), "li")
	hash := attribute(readDocument(t, owner.get(Root+"/service")).find("name", "text_hash"), "value")
	owner.post(Root+"/service", "key", "open", "do", "open", "read", "yes", "agreement", domain.DefaultAgreement, "text_hash", hash)
	add("m2")
	p, err := s.As(apitest.Platform).Policy(t.Context(), "standard")
	if err != nil || p.Version != 1 || s.latestPolicy().AmountMax.Currency != "JPY" {
		t.Errorf("policy %+v, %v", p, err)
	}
}

func TestRecordWarnsOfAResetPasswordOnlyInADispute(t *testing.T) {
	if testing.Short() {
		t.Skip("long: hashes passwords")
	}
	t.Parallel()
	s := &formSite{site: newSiteWith(t, nil, nil)}
	s.openShop()
	s.session(apitest.Auditor).get(Root+"/records/"+s.request("1.00", "PAID")).lacks(t, `id="warnings"`)
	boss := s.ownerLogin()
	s.join(s.shownText(boss.post(Root+"/team/amy", "do", "invite"), "link"), "amy-li")
	link, err := s.owner().InviteMember(t.Context(), types.MemberInvite{Role: "agent", Account: "amy"})
	s.must(nil, err)
	session, err := s.As("").AcceptInvitation(t.Context(), types.InvitationAccept{Code: link.Code, Name: "amy-li", Password: "another " + testPassword})
	s.must(nil, err)
	asked, err := s.As(client.Token(session.Token)).Merchant("m1").RequestPayout(t.Context(), types.PayoutRequest{Money: apitest.CNY("1.00"), Reason: "shipping", OrderNo: "o1"})
	s.must(nil, err)
	s.awaitStatus(asked.Value.PayoutNo, "PAID")
	auditor, at := s.session(apitest.Auditor), payoutAddress(asked.Value.PayoutNo)
	fact := []string{"agent amy, as login amy-li", "by the owner (boss)"}
	auditor.get(at).lacks(t, `id="warnings"`)
	auditor.get(at+"/replay").has(t, fact...)
	s.must(s.owner().Contest(t.Context(), asked.Value.PayoutNo, types.DisputeOpen{Why: "not mine"}))
	warns(t, auditor.get(at), fact...)
}

func TestOnlyThePlatformIsOfferedItsApproval(t *testing.T) {
	t.Parallel()
	s, ctx := &formSite{site: newSiteWith(t, nil, nil)}, t.Context()
	s.openShop()
	limits := testpolicy.Plain("CNY")
	limits.OrderRequired, limits.PlatformApprovalAbove = false, &domain.Money{Minor: 10_00, Currency: "CNY"}
	policy := testpolicy.JSON(limits)
	s.must(s.As(apitest.Platform).PublishPolicy(ctx, "standard", policy))
	asked, err := s.As(apitest.Agent).Merchant("m1").RequestPayout(ctx, types.PayoutRequest{Money: apitest.CNY("12.00"), Reason: "shipping", OrderNo: "unknown", Customer: "a-friend"})
	s.must(nil, err)
	no := asked.Value.PayoutNo
	s.awaitStatus(no, "AWAITING_APPROVAL")
	owner, admin := s.session(apitest.Owner).get(Root+"/records/"+no), s.session(apitest.Platform).get(Root+"/records/"+no)
	owner.lacks(t, `value="approve"`)
	owner.has(t, `value="reject"`, english("payment.approval.platform"))
	admin.has(t, `value="approve"`)
	warns(t, admin, "typed by staff in the request: agent amy")
}

func TestClaimLinkDuringACase(t *testing.T) {
	t.Parallel()
	s := newFormSite(t, ledgerState{"claim", (*formSite).awaitClaim})
	s.refusal.Store(nil)
	no := s.payouts[0]
	at := Root + "/records/" + no
	_, err := s.ledger.Do(t.Context(), ledger.Request{
		Merchant: "m1", Key: "claimed", Actor: domain.Actor{Role: domain.RoleCustomer}, Command: domain.ClaimPayout{Payout: no, Link: 1, Transfer: 1, Rail: "sandbox"},
	})
	s.must(nil, err)
	s.awaitStatus(no, "PAID")
	s.must(s.platform().Contest(t.Context(), no, types.DisputeOpen{Side: domain.SideCustomer, Why: "not received"}))
	for _, staff := range []client.Token{apitest.Owner, apitest.Agent} {
		page := s.session(staff).get(at)
		page.lacks(t, `value="revoke"`, `value="reissue"`, `value="show"`)
		page.has(t, english("claimlink.dispute"))
	}
	s.session(apitest.Platform).get(at).has(t, `value="reissue"`)
}

func TestSeenLinkIsNotCalledHidden(t *testing.T) {
	t.Parallel()
	s, ctx := newFormSite(t, ledgerState{"claim", (*formSite).awaitClaim}), t.Context()
	s.refusal.Store(nil)
	s.must(s.owner().ShowClaimLink(ctx, s.payouts[0]))
	policy := testpolicy.JSON(testpolicy.Plain("CNY"))
	s.must(s.As(apitest.Platform).PublishPolicy(ctx, "standard", policy))

	page := s.session(apitest.Owner).get(Root + "/records/" + s.payouts[0])
	page.has(t, english("claimlink.shown"))
	page.lacks(t, english("claimlink.platform"), `value="show"`)
}

func TestReplayNamesTheAdministrator(t *testing.T) {
	t.Parallel()
	s := &formSite{site: newSiteWith(t, nil, nil)}
	s.openShop()
	s.addAdministrator()
	no := s.request("1.00", "PAID")
	s.must(s.As(s.sessions[len(s.sessions)-1]).Merchant("m1").Contest(t.Context(), no, types.DisputeOpen{Why: "check"}))
	s.session(apitest.Auditor).get(Root+"/records/"+no+"/replay").has(t, "as login wang, ID")
	s.session(apitest.Owner).get(Root+"/records/"+no+"/replay").lacks(t, "wang")
	eve := s.session(apitest.Auditor)
	eve.lang = "zh-Hans"
	eve.get(Root+accessPath).lacks(t, "platform/", "平台 admin")
}

func TestChangeOfAnOrder(t *testing.T) {
	t.Parallel()
	e := &domain.OrdersChanged{AccountsAdded: domain.OrderList{Count: 1, Orders: []string{"a"}}, AccountsReplaced: domain.OrderList{Count: 2, Orders: []string{"b"}}}
	for order, want := range map[string]string{"a": "added", "b": "replaced", "c": "unlisted"} {
		if got := changeOf(e, order); got != want {
			t.Errorf("order %s: %q, want %q", order, got, want)
		}
	}
	if e.AccountsReplaced.Count = 1; changeOf(e, "c") != "" {
		t.Error("complete lists include another order")
	}
}
