package console

import (
	"encoding/base32"
	"net/http"
	"net/url"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/client"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/api"
	"github.com/amends-ledger/amends/internal/api/apitest"
	"github.com/amends-ledger/amends/internal/auth/identity"
	"github.com/amends-ledger/amends/internal/auth/totp"
	"github.com/amends-ledger/amends/internal/clock/clocktest"
	"github.com/amends-ledger/amends/internal/dev/test/idp"
)

const testPassword = "correct horse battery"

// shownText is the text of an element of a page.
func (s *site) shownText(page shown, id string) string {
	s.t.Helper()
	n := readDocument(s.t, page).find("id", id)
	if n == nil {
		s.t.Fatalf("no #%s at %s (%d): %s", id, page.at, page.status, page.html)
	}
	return textOf(n)
}

// join opens a link in a new browser and accepts it.
func (s *site) join(link, name string) (*browser, shown) {
	s.t.Helper()
	b, path := s.browser(), strings.TrimPrefix(link, s.URL)
	if page := b.get(path); page.status != http.StatusOK || page.header.Get("Referrer-Policy") != "same-origin" {
		s.t.Fatalf("open the link: %d: %s", page.status, page.html)
	}
	_, code, _ := strings.Cut(path, "code=")
	return b, b.post("/console/join", "code", code, "name", name, "password", testPassword)
}

func (b *browser) expect(page shown, prefix, text string) {
	b.s.t.Helper()
	if !strings.HasPrefix(page.at, prefix) || !strings.Contains(page.html, text) {
		b.s.t.Fatalf("want %q at %s, got %d at %s: %s", text, prefix, page.status, page.at, page.html)
	}
}

func TestAdministratorIsAlsoOwner(t *testing.T) {
	t.Parallel()
	s := newSiteWith(t, nil, nil)
	path, err := s.World.Server.SetUpPath(t.Context())
	if err != nil {
		t.Fatal(err)
	}
	admin, page := s.join(path, "wang")
	admin.expect(page, "/console/setup", "")
	admin.expect(s.browser().get(path), "/console/join", english("join.invalid"))
	if err := s.Shop(t.Context()); err != nil {
		t.Fatal(err)
	}
	link := s.shownText(admin.post("/console/platform/people", "do", "invite", "role", "owner", "of", "m1"), "link")
	s.join(link, "wang")

	b := s.browser()
	b.expect(b.post("/console/login", "name", "wang", "password", "wrong"), "/console/login", english("login.failed"))
	b.expect(b.post("/console/login", "name", "Wang", "password", testPassword, "to", "/console/team"), "/console/team", `name="owner_password"`)
	b.expect(b.post("/console/roles", "do", "switch", "as", "owner/m2"), "/console/roles", english("problem.ROLE_MISSING"))
	b.expect(b.post("/console/roles", "do", "switch", "as", "owner/m1", "to", "/console/team"), "/console/team", `name="owner_password"`)

	phone := []string{"do", "phone", "phone", "13700137000", "owner_password"}
	b.expect(b.post("/console/team", append(phone, "wrong")...), "/console/team", english("password.wrong"))
	pasted := s.as(apitest.Owner)
	pasted.expect(pasted.post("/console/team", append(phone, "")...), "/console/team", english("problem.VERIFICATION_NEEDED"))
	pasted.expect(pasted.post("/console/team/boss", append(phone, "")...), "/console/team", english("problem.VERIFICATION_NEEDED"))
	b.expect(b.post("/console/team", append(phone, testPassword)...), "/console/login", english("login.phone"))
}

func TestAgentJoinsAndLeaves(t *testing.T) {
	t.Parallel()
	s := newSite(t)
	boss := s.as(apitest.Owner)
	amy, _ := s.join(s.shownText(boss.post("/console/team/amy", "do", "invite"), "link"), "amy")
	amy.expect(amy.get("/console/pay"), "/console/pay", "amy")

	// Logging out ends the session, and not only its cookie.
	address, err := url.Parse(s.URL + Root)
	if err != nil {
		t.Fatal(err)
	}
	thief := s.browser()
	thief.Jar.SetCookies(address, amy.Jar.Cookies(address))
	thief.expect(thief.get("/console/account"), "/console/account", english("account.current"))
	amy.post("/console/logout")
	amy.expect(amy.post("/console/login", "name", "amy", "password", testPassword, "to", "/console/pay"), "/console/pay", "amy")
	everyNodeSeesSessions(s, amy)
	thief.expect(thief.get("/console/pay"), "/console/login", english("login.over"))

	boss.confirmed(boss.post("/console/team/amy", "key", "k", "do", "remove"))
	amy.expect(amy.get("/console/pay"), "/console/login", english("login.over"))
}

// everyNodeSeesSessions makes each node read the sessions, which it otherwise caches for a second.
func everyNodeSeesSessions(s *site, b *browser) {
	for range s.consoles {
		b.get("/console/account")
	}
}

func TestEnrolAuthenticator(t *testing.T) {
	t.Parallel()
	s := newSite(t)
	boss := s.as(apitest.Owner)
	page := boss.post("/console/account", "do", "enrol")
	boss.expect(page, "/console/account", `src="data:image/png;base64,`)
	form := readDocument(t, page).find("name", "uri")
	key, uri := s.shownText(page, "secret"), attribute(form, "value")
	secret, err := base32.StdEncoding.WithPadding(base32.NoPadding).DecodeString(key)
	if err != nil || !strings.Contains(uri, "secret="+key) {
		t.Fatalf("%s in %s: %v", key, uri, err)
	}
	confirm := []string{"do", "confirm", "secret", key, "uri", uri, factorField}
	if again := s.shownText(boss.post("/console/account", append(confirm, "x")...), "secret"); again != key {
		t.Errorf("after a wrong code the page shows %q", again)
	}
	boss.expect(boss.post("/console/account", append(confirm, totp.Code(secret, clocktest.Now()))...), "/console/account", english("account.factor.replace"))
}

func TestIssueTopUpKey(t *testing.T) {
	t.Parallel()
	s := newSite(t)
	market := s.as(apitest.Platform)
	form := []string{"do", "issue", "role", "platform", "account", "billing", "days", "0", "can", "record-top-ups"}
	market.expect(market.post("/console/platform/tokens", append(form, "can", "request-payouts")...), "/console/platform/tokens", english("tokens.can.alone"))
	key := s.shownText(market.post("/console/platform/tokens", form...), "link")
	topUp := types.Movement{Money: apitest.CNY("5.00"), Reference: "bank-77"}
	if _, err := s.As(client.Token(key)).Merchant("m1").Credit(t.Context(), topUp); err != nil {
		t.Error(err)
	}
}

func TestIssueAndRevokeToken(t *testing.T) {
	t.Parallel()
	s := newSite(t)
	market := s.as(apitest.Platform)
	token := s.shownText(market.post("/console/platform/tokens", "do", "issue", "role", "finance", "of", "m1", "account", "erp", "days", "7"), "link")
	list, err := s.As(apitest.Platform).AccessTokens(t.Context())
	if err != nil || len(list.Tokens) != 1 || list.Tokens[0].ExpiresAt.Sub(list.Tokens[0].IssuedAt) != 7*24*time.Hour {
		t.Fatalf("%+v, %v", list, err)
	}
	erp := s.as(client.Token(token))
	market.confirmed(market.post("/console/platform/tokens", "key", "k", "do", "revoke", "id", list.Tokens[0].ID))
	erp.expect(erp.get("/console/records"), "/console/login", english("login.over"))
}

func TestProviderRolesAndLogout(t *testing.T) {
	t.Parallel()
	p := idp.New(t, map[string]any{"sub": "amy", "amends_role": []string{"clerk", "books"}, "amends_merchant": "m1"})
	p.Now = clocktest.Now
	provider, err := identity.NewProvider(identity.ProviderOptions{
		Clock: clocktest.Clock{},
		Name:  "house", Issuer: p.URL, Audience: "amends",
		Mapping: identity.Mapping{Roles: map[string]domain.Role{"clerk": domain.RoleAgent, "books": domain.RoleFinance}},
	})
	if err != nil {
		t.Fatal(err)
	}
	s := newSiteWith(t, func(o *api.Options) {
		stores, _ := o.Users(t.Context()) // these are open already
		verifier, err := identity.NewVerifier(identity.Options{Clock: clocktest.Clock{}, Ring: stores.Ring, Providers: []*identity.Provider{provider}})
		if err != nil {
			t.Fatal(err)
		}
		o.Tokens = eitherTokens{o.Tokens, verifier}
	}, func(o *Options) {
		o.Providers = []Provider{{Name: "house", Issuer: p.URL, ClientID: idp.ClientID, Secret: func() (string, error) { return idp.ClientSecret, nil }}}
	})
	if err := s.Shop(t.Context()); err != nil {
		t.Fatal(err)
	}
	b := s.browser()
	b.expect(b.get("/console/login/house"), "/console/roles", `value="finance/m1/amy"`)
	b.expect(b.post("/console/roles", "do", "switch", "as", "finance/m1/amy", "to", "/console/account"), "/console/account", "Finance")

	// A change of phone ends the provider's tokens for that role, and spares the other.
	earlier := p.Token(nil)
	if _, err := s.As(apitest.Owner).Merchant("m1").ChangePhone(t.Context(), types.Phone{Account: "amy", Phone: "+8613700137000"}); err != nil {
		t.Fatal(err)
	}
	b.expect(b.post("/console/roles", "do", "switch", "as", "agent/m1/amy"), "/console/roles", english("problem.ROLE_MISSING"))
	if session, err := s.As("").LogIn(t.Context(), types.Login{ProviderToken: earlier}); err != nil || len(session.Roles) != 1 || session.Role != "finance" {
		t.Errorf("a login with an earlier token: %+v, %v", session.Roles, err)
	}

	to, ok := strings.CutPrefix(b.post("/console/logout").header.Get("Refresh"), "0; url=")
	if !ok {
		t.Fatal("logging out does not lead to the provider")
	}
	response, err := b.Client.Get(to)
	if err != nil {
		t.Fatal(err)
	}
	defer response.Body.Close()
	if at := response.Request.URL.String(); at != s.URL+"/console/login" {
		t.Errorf("the provider's logout ends with %d at %s", response.StatusCode, at)
	}
}

// addLogins makes the forms of logins appear: an administrator who is also the owner and has two
// sessions, pending invitations, and an API token.
func (s *formSite) addLogins() {
	ctx, market := s.t.Context(), s.As(apitest.Platform)
	s.openShop()
	link, err := market.InviteMember(ctx, types.MemberInvite{Role: "platform", Account: "admin"})
	s.must(nil, err)
	session, err := s.As("").AcceptInvitation(ctx, types.InvitationAccept{Code: link.Code, Name: "wang", Password: testPassword})
	s.must(nil, err)
	admin := s.As(client.Token(session.Token))
	s.must(admin.Merchant("m1").AssumeOwnership(ctx))
	s.must(s.As("").LogIn(ctx, types.Login{Name: "wang", Password: testPassword}))
	session, err = admin.SwitchRole(ctx, types.RoleSwitch{Role: "owner", Merchant: "m1"})
	s.must(nil, err)
	s.sessions = []client.Token{client.Token(session.Token)}
	link, err = market.InviteMember(ctx, types.MemberInvite{Role: "finance", Account: "books"}) // a role to switch to
	s.must(nil, err)
	s.must(s.As("").AcceptInvitation(ctx, types.InvitationAccept{Code: link.Code, Name: "wang", Password: testPassword}))
	s.must(market.InviteMember(ctx, types.MemberInvite{Role: "auditor", Account: "eve"}))
	link, err = s.owner().InviteMember(ctx, types.MemberInvite{Role: "finance", Account: "fred"})
	s.must(nil, err)
	s.batches = append(s.batches, link.Path)
	s.must(market.IssueToken(ctx, types.AccessTokenIssue{Role: "auditor", Account: "reports"}))
}

func TestOnlyTheTickMakesASessionLong(t *testing.T) {
	t.Parallel()
	s := newSite(t)
	s.join(s.shownText(s.as(apitest.Owner).post("/console/team/amy", "do", "invite"), "link"), "amy")
	if hasAttribute(readDocument(t, s.browser().get("/console/login")).find("name", "stay"), "checked") {
		t.Error("the box is ticked by default")
	}
	s.browser().post("/console/login", "name", "amy", "password", testPassword)
	s.browser().post("/console/login", "name", "amy", "password", testPassword, "stay", "yes")
	token, err := s.As("").LogIn(t.Context(), types.Login{Name: "amy", Password: testPassword})
	if err != nil {
		t.Fatal(err)
	}
	list, err := s.As(client.Token(token.Token)).Sessions(t.Context())
	var hours []float64
	for _, session := range list.Sessions {
		hours = append(hours, session.ExpiresAt.Sub(session.StartedAt).Hours())
	}
	if want := []float64{12, 14 * 24, 12, 12}; err != nil || !slices.Equal(hours, want) {
		t.Errorf("sessions last %v hours, want %v: %v", hours, want, err)
	}
}
