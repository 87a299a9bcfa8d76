package console

import (
	"net/http"
	"strings"
	"sync/atomic"
	"testing"

	"github.com/amends-ledger/amends/api"
	"github.com/amends-ledger/amends/api/apitest"
	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/client"
	"github.com/amends-ledger/amends/domain"
)

// addAdministrator adds a password session, for the forms with which it acts as the owner.
func (s *formSite) addAdministrator() {
	link, err := s.As(apitest.Platform).InviteMember(s.t.Context(), types.MemberInvite{Role: "platform", Account: "admin"})
	s.must(nil, err)
	session, err := s.As("").AcceptInvitation(s.t.Context(), types.InvitationAccept{Code: link.Code, Name: "wang", Password: testPassword})
	s.must(nil, err)
	s.sessions = append(s.sessions, client.Token(session.Token))
}

// The checklist follows the ledger, whoever changes it.
func TestSetupFollowsTheLedger(t *testing.T) {
	var live atomic.Bool
	s, ctx := &formSite{site: newSiteWith(t, func(o *api.Options) {
		o.Sandbox = func(string) types.Sandbox { return types.Sandbox{Payouts: types.SandboxNone, SMS: !live.Load()} }
	}, nil)}, t.Context()
	expect := func(as client.Token, want string, unfinished bool) {
		t.Helper()
		page, done := readDocument(t, s.session(as).get(setupPath)), []string{}
		for n := range page.root.Descendants() {
			if strings.Contains(attribute(n, "class"), "complete") {
				done = append(done, strings.TrimPrefix(attribute(n, "id"), "step-"))
			}
		}
		if got := strings.Join(done, " "); page.status != http.StatusOK || got != want {
			t.Errorf("as %s: status %d, done %q, want %q", as, page.status, got, want)
		}
		if got := strings.Contains(s.session(as).get("/console/home").html, `id="setup"`); got != unfinished {
			t.Errorf("after %q the home page links to the checklist: %t", want, got)
		}
	}
	expect(apitest.Platform, "", true)
	s.must(nil, s.Register(ctx))
	expect(apitest.Platform, "policy merchant", true)
	s.must(nil, s.Shop(ctx))
	expect(apitest.Owner, "policy merchant agreement funds orders staff", true)
	s.pay("o1", "1.00")
	s.must(s.owner().DisableQuota(ctx, "amy"))
	expect(apitest.Owner, "policy merchant agreement funds orders payout", false)
	live.Store(true)
	expect(apitest.Platform, "policy merchant agreement funds orders payout live", false)

	if _, err := s.As(apitest.Foreign).Setup(ctx, "m1"); !client.IsNotFound(err) {
		t.Errorf("another merchant's owner: %v", err)
	}
}

// The first policy is in the chosen currency, and the shop that is registered under it can open.
func TestSetupInAnotherCurrency(t *testing.T) {
	s := &formSite{site: newSiteWith(t, nil, nil)}
	b := s.as(apitest.Platform)
	b.confirmed(b.post(setupPath, "key", client.NewKey(), "do", "limits", "currency", "jpy", "amount_max", "3000"))
	b.confirmed(b.post(setupPath, "key", client.NewKey(), "do", "register", "id", "m1", "name", "Shop", "phone", "+8613800138000", "zone", "Asia/Tokyo"))
	owner := s.As("owner:m1:owner").Merchant("m1")
	s.must(owner.OpenService(t.Context(), "1"))
	m, err := owner.Get(t.Context())
	s.must(nil, err)
	adopted, err := owner.Policy(t.Context())
	s.must(nil, err)
	p, err := policyIn(&adopted)
	if err != nil || m.Profile.Currency != "JPY" || *p.AmountMax != (domain.Money{Minor: 3000, Currency: "JPY"}) || p.PayeeNotOnOrder != domain.PayeeRequireApproval {
		t.Errorf("profile %+v, policy %+v, %v", m.Profile, p, err)
	}
}
