package records

import (
	"strings"
	"testing"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/client"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/api/apitest"
	"github.com/amends-ledger/amends/internal/console/htmlform"
	"github.com/amends-ledger/amends/internal/console/shell"
	"github.com/amends-ledger/amends/internal/dev/test/consoletest"
	"github.com/amends-ledger/amends/internal/dev/test/testpolicy"
	"github.com/amends-ledger/amends/ledger"
)

func warns(t *testing.T, page consoletest.Shown, want ...string) {
	t.Helper()
	got := consoletest.WordsAt(t, page, "warnings")
	for _, text := range want {
		if !strings.Contains(got, text) {
			t.Errorf("the warnings at %s lack %q: %s", page.At, text, got)
		}
	}
}

func TestFirstMerchantForSomebodyElse(t *testing.T) {
	t.Parallel()
	s := &consoletest.FormSite{Site: consoletest.NewSiteWith(t, nil, nil)}
	admin := s.BrowserAs(apitest.Platform)
	add := func(id string) consoletest.Shown {
		return admin.Confirmed(admin.Post(shell.PlatformPath, "key", id, "do", "register", "id", id, "name", "Tea", "owner", "li", "phone", "13800138002",
			"zone", "Asia/Tokyo", "currency", "jpy", "policy", "standard"))
	}
	owner, _ := s.Join(s.ShownText(add("m1"), "link"), "li")
	hash := htmlform.Attribute(consoletest.ReadDocument(t, owner.Get(shell.Root+"/service")).Find("name", "text_hash"), "value")
	owner.Post(shell.Root+"/service", "key", "open", "do", "open", "read", "yes", "agreement", domain.DefaultAgreement, "text_hash", hash)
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
	s := &consoletest.FormSite{Site: consoletest.NewSiteWith(t, nil, nil)}
	s.OpenShop()
	s.Session(apitest.Auditor).Get(shell.Root+"/records/"+s.Request("1.00", "PAID")).Lacks(t, `id="warnings"`)
	boss := s.OwnerLogin()
	s.Join(s.ShownText(boss.Post(shell.Root+"/team/amy", "do", "invite"), "link"), "amy-li")
	link, err := s.Owner().InviteMember(t.Context(), types.MemberInvite{Role: "agent", Account: "amy"})
	s.Must(nil, err)
	session, err := s.As("").AcceptInvitation(t.Context(), types.InvitationAccept{Code: link.Code, Name: "amy-li", Password: "another " + consoletest.TestPassword})
	s.Must(nil, err)
	asked, err := s.As(client.Token(session.Token)).Merchant("m1").RequestPayout(t.Context(), types.PayoutRequest{Money: apitest.CNY("1.00"), Reason: "shipping", OrderNo: "o1"})
	s.Must(nil, err)
	s.AwaitStatus(asked.Value.PayoutNo, "PAID")
	auditor, at := s.Session(apitest.Auditor), shell.PayoutAddress(asked.Value.PayoutNo)
	fact := []string{"agent amy, as login amy-li", "by the owner (boss)"}
	auditor.Get(at).Lacks(t, `id="warnings"`)
	auditor.Get(at+"/replay").Has(t, fact...)
	s.Must(s.Owner().Contest(t.Context(), asked.Value.PayoutNo, types.DisputeOpen{Why: "not mine"}))
	warns(t, auditor.Get(at), fact...)
}

func TestOnlyThePlatformIsOfferedItsApproval(t *testing.T) {
	t.Parallel()
	s, ctx := &consoletest.FormSite{Site: consoletest.NewSiteWith(t, nil, nil)}, t.Context()
	s.OpenShop()
	limits := testpolicy.Plain("CNY")
	limits.OrderRequired, limits.PlatformApprovalAbove = false, &domain.Money{Minor: 10_00, Currency: "CNY"}
	policy := testpolicy.JSON(limits)
	s.Must(s.As(apitest.Platform).PublishPolicy(ctx, "standard", policy))
	asked, err := s.As(apitest.Agent).Merchant("m1").RequestPayout(ctx, types.PayoutRequest{Money: apitest.CNY("12.00"), Reason: "shipping", OrderNo: "unknown", Customer: "a-friend"})
	s.Must(nil, err)
	no := asked.Value.PayoutNo
	s.AwaitStatus(no, "AWAITING_APPROVAL")
	owner, admin := s.Session(apitest.Owner).Get(shell.Root+"/records/"+no), s.Session(apitest.Platform).Get(shell.Root+"/records/"+no)
	owner.Lacks(t, `value="approve"`)
	owner.Has(t, `value="reject"`, consoletest.English("payment.approval.platform"))
	admin.Has(t, `value="approve"`)
	warns(t, admin, "typed by staff in the request: agent amy")
}

func TestClaimLinkDuringACase(t *testing.T) {
	t.Parallel()
	s := consoletest.NewFormSite(t, consoletest.LedgerState{Name: "claim", SetUp: (*consoletest.FormSite).AwaitClaim})
	s.Refusal.Store(nil)
	no := s.Payouts[0]
	at := shell.Root + "/records/" + no
	_, err := s.Ledger.Do(t.Context(), ledger.Request{
		Merchant: "m1", Key: "claimed", Actor: domain.Actor{Role: domain.RoleCustomer}, Command: domain.ClaimPayout{Payout: no, Link: 1, Transfer: 1, Rail: "sandbox"},
	})
	s.Must(nil, err)
	s.AwaitStatus(no, "PAID")
	s.Must(s.Platform().Contest(t.Context(), no, types.DisputeOpen{Side: domain.SideCustomer, Why: "not received"}))
	for _, staff := range []client.Token{apitest.Owner, apitest.Agent} {
		page := s.Session(staff).Get(at)
		page.Lacks(t, `value="revoke"`, `value="reissue"`, `value="show"`)
		page.Has(t, consoletest.English("claimlink.dispute"))
	}
	s.Session(apitest.Platform).Get(at).Has(t, `value="reissue"`)
}

func TestSeenLinkIsNotCalledHidden(t *testing.T) {
	t.Parallel()
	s, ctx := consoletest.NewFormSite(t, consoletest.LedgerState{Name: "claim", SetUp: (*consoletest.FormSite).AwaitClaim}), t.Context()
	s.Refusal.Store(nil)
	s.Must(s.Owner().ShowClaimLink(ctx, s.Payouts[0]))
	policy := testpolicy.JSON(testpolicy.Plain("CNY"))
	s.Must(s.As(apitest.Platform).PublishPolicy(ctx, "standard", policy))

	page := s.Session(apitest.Owner).Get(shell.Root + "/records/" + s.Payouts[0])
	page.Has(t, consoletest.English("claimlink.shown"))
	page.Lacks(t, consoletest.English("claimlink.platform"), `value="show"`)
}

func TestReplayNamesTheAdministrator(t *testing.T) {
	t.Parallel()
	s := &consoletest.FormSite{Site: consoletest.NewSiteWith(t, nil, nil)}
	s.OpenShop()
	s.AddAdministrator()
	no := s.Request("1.00", "PAID")
	s.Must(s.As(s.Sessions[len(s.Sessions)-1]).Merchant("m1").Contest(t.Context(), no, types.DisputeOpen{Why: "check"}))
	s.Session(apitest.Auditor).Get(shell.Root+"/records/"+no+"/replay").Has(t, "as login wang, ID")
	s.Session(apitest.Owner).Get(shell.Root+"/records/"+no+"/replay").Lacks(t, "wang")
	eve := s.Session(apitest.Auditor)
	eve.Lang = "zh-Hans"
	eve.Get(shell.Root+shell.AccessPath).Lacks(t, "platform/", "平台 admin")
}
