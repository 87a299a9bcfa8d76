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

// Lacks fails if the page has one of the texts, or is an error.
func (p Shown) Lacks(t *testing.T, texts ...string) {
	t.Helper()
	for _, text := range texts {
		if p.Status != http.StatusOK || strings.Contains(p.HTML, text) {
			t.Errorf("%s, %d: want a page without %q:\n%s", p.At, p.Status, text, p.HTML)
		}
	}
}

func warns(t *testing.T, page Shown, want ...string) {
	t.Helper()
	got := WordsAt(t, page, "warnings")
	for _, text := range want {
		if !strings.Contains(got, text) {
			t.Errorf("the warnings at %s lack %q: %s", page.At, text, got)
		}
	}
}

func TestFirstMerchantForSomebodyElse(t *testing.T) {
	t.Parallel()
	s := &FormSite{Site: NewSiteWith(t, nil, nil)}
	admin := s.BrowserAs(apitest.Platform)
	add := func(id string) Shown {
		return admin.Confirmed(admin.Post(PlatformPath, "key", id, "do", "register", "id", id, "name", "Tea", "owner", "li", "phone", "13800138002",
			"zone", "Asia/Tokyo", "currency", "jpy", "policy", "standard"))
	}
	owner, _ := s.Join(s.ShownText(add("m1"), "link"), "li")
	hash := Attribute(ReadDocument(t, owner.Get(Root+"/service")).Find("name", "text_hash"), "value")
	owner.Post(Root+"/service", "key", "open", "do", "open", "read", "yes", "agreement", domain.DefaultAgreement, "text_hash", hash)
	add("m2")
	p, err := s.As(apitest.Platform).Policy(t.Context(), "standard")
	if err != nil || p.Version != 1 || s.LatestPolicy().AmountMax.Currency != "JPY" {
		t.Errorf("policy %+v, %v", p, err)
	}
}

func TestRecordWarnsOfAResetPasswordOnlyInADispute(t *testing.T) {
	if testing.Short() {
		t.Skip("long: hashes passwords")
	}
	t.Parallel()
	s := &FormSite{Site: NewSiteWith(t, nil, nil)}
	s.OpenShop()
	s.Session(apitest.Auditor).Get(Root+"/records/"+s.Request("1.00", "PAID")).Lacks(t, `id="warnings"`)
	boss := s.OwnerLogin()
	s.Join(s.ShownText(boss.Post(Root+"/team/amy", "do", "invite"), "link"), "amy-li")
	link, err := s.Owner().InviteMember(t.Context(), types.MemberInvite{Role: "agent", Account: "amy"})
	s.Must(nil, err)
	session, err := s.As("").AcceptInvitation(t.Context(), types.InvitationAccept{Code: link.Code, Name: "amy-li", Password: "another " + TestPassword})
	s.Must(nil, err)
	asked, err := s.As(client.Token(session.Token)).Merchant("m1").RequestPayout(t.Context(), types.PayoutRequest{Money: apitest.CNY("1.00"), Reason: "shipping", OrderNo: "o1"})
	s.Must(nil, err)
	s.AwaitStatus(asked.Value.PayoutNo, "PAID")
	auditor, at := s.Session(apitest.Auditor), PayoutAddress(asked.Value.PayoutNo)
	fact := []string{"agent amy, as login amy-li", "by the owner (boss)"}
	auditor.Get(at).Lacks(t, `id="warnings"`)
	auditor.Get(at+"/replay").Has(t, fact...)
	s.Must(s.Owner().Contest(t.Context(), asked.Value.PayoutNo, types.DisputeOpen{Why: "not mine"}))
	warns(t, auditor.Get(at), fact...)
}

func TestOnlyThePlatformIsOfferedItsApproval(t *testing.T) {
	t.Parallel()
	s, ctx := &FormSite{Site: NewSiteWith(t, nil, nil)}, t.Context()
	s.OpenShop()
	limits := testpolicy.Plain("CNY")
	limits.OrderRequired, limits.PlatformApprovalAbove = false, &domain.Money{Minor: 10_00, Currency: "CNY"}
	policy := testpolicy.JSON(limits)
	s.Must(s.As(apitest.Platform).PublishPolicy(ctx, "standard", policy))
	asked, err := s.As(apitest.Agent).Merchant("m1").RequestPayout(ctx, types.PayoutRequest{Money: apitest.CNY("12.00"), Reason: "shipping", OrderNo: "unknown", Customer: "a-friend"})
	s.Must(nil, err)
	no := asked.Value.PayoutNo
	s.AwaitStatus(no, "AWAITING_APPROVAL")
	owner, admin := s.Session(apitest.Owner).Get(Root+"/records/"+no), s.Session(apitest.Platform).Get(Root+"/records/"+no)
	owner.Lacks(t, `value="approve"`)
	owner.Has(t, `value="reject"`, English("payment.approval.platform"))
	admin.Has(t, `value="approve"`)
	warns(t, admin, "typed by staff in the request: agent amy")
}

func TestClaimLinkDuringACase(t *testing.T) {
	t.Parallel()
	s := NewFormSite(t, LedgerState{Name: "claim", SetUp: (*FormSite).AwaitClaim})
	s.Refusal.Store(nil)
	no := s.Payouts[0]
	at := Root + "/records/" + no
	_, err := s.Ledger.Do(t.Context(), ledger.Request{
		Merchant: "m1", Key: "claimed", Actor: domain.Actor{Role: domain.RoleCustomer}, Command: domain.ClaimPayout{Payout: no, Link: 1, Transfer: 1, Rail: "sandbox"},
	})
	s.Must(nil, err)
	s.AwaitStatus(no, "PAID")
	s.Must(s.Platform().Contest(t.Context(), no, types.DisputeOpen{Side: domain.SideCustomer, Why: "not received"}))
	for _, staff := range []client.Token{apitest.Owner, apitest.Agent} {
		page := s.Session(staff).Get(at)
		page.Lacks(t, `value="revoke"`, `value="reissue"`, `value="show"`)
		page.Has(t, English("claimlink.dispute"))
	}
	s.Session(apitest.Platform).Get(at).Has(t, `value="reissue"`)
}

func TestSeenLinkIsNotCalledHidden(t *testing.T) {
	t.Parallel()
	s, ctx := NewFormSite(t, LedgerState{Name: "claim", SetUp: (*FormSite).AwaitClaim}), t.Context()
	s.Refusal.Store(nil)
	s.Must(s.Owner().ShowClaimLink(ctx, s.Payouts[0]))
	policy := testpolicy.JSON(testpolicy.Plain("CNY"))
	s.Must(s.As(apitest.Platform).PublishPolicy(ctx, "standard", policy))

	page := s.Session(apitest.Owner).Get(Root + "/records/" + s.Payouts[0])
	page.Has(t, English("claimlink.shown"))
	page.Lacks(t, English("claimlink.platform"), `value="show"`)
}

func TestReplayNamesTheAdministrator(t *testing.T) {
	t.Parallel()
	s := &FormSite{Site: NewSiteWith(t, nil, nil)}
	s.OpenShop()
	s.AddAdministrator()
	no := s.Request("1.00", "PAID")
	s.Must(s.As(s.Sessions[len(s.Sessions)-1]).Merchant("m1").Contest(t.Context(), no, types.DisputeOpen{Why: "check"}))
	s.Session(apitest.Auditor).Get(Root+"/records/"+no+"/replay").Has(t, "as login wang, ID")
	s.Session(apitest.Owner).Get(Root+"/records/"+no+"/replay").Lacks(t, "wang")
	eve := s.Session(apitest.Auditor)
	eve.Lang = "zh-Hans"
	eve.Get(Root+AccessPath).Lacks(t, "platform/", "平台 admin")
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
