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

const TestPassword = "correct horse battery" // The password of every login.

// ShownText is the text of an element of a page.
func (s *Site) ShownText(page Shown, id string) string {
	s.T.Helper()
	n := ReadDocument(s.T, page).Find("id", id)
	if n == nil {
		s.T.Fatalf("no #%s at %s (%d): %s", id, page.At, page.Status, page.HTML)
	}
	return TextOf(n)
}

// Join opens a link in a new browser and accepts it.
func (s *Site) Join(link, name string) (*Browser, Shown) {
	s.T.Helper()
	b, path := s.Browser(), strings.TrimPrefix(link, s.URL)
	if page := b.Get(path); page.Status != http.StatusOK || page.Header.Get("Referrer-Policy") != "same-origin" {
		s.T.Fatalf("open the link: %d: %s", page.Status, page.HTML)
	}
	_, code, _ := strings.Cut(path, "code=")
	return b, b.Post("/console/join", "code", code, "name", name, "password", TestPassword)
}

// Expect fails unless a page has that address and text.
func (b *Browser) Expect(page Shown, prefix, text string) {
	b.S.T.Helper()
	if !strings.HasPrefix(page.At, prefix) || !strings.Contains(page.HTML, text) {
		b.S.T.Fatalf("want %q at %s, got %d at %s: %s", text, prefix, page.Status, page.At, page.HTML)
	}
}

func TestAdministratorIsAlsoOwner(t *testing.T) {
	t.Parallel()
	s := NewSiteWith(t, nil, nil)
	path, err := s.World.Server.SetUpPath(t.Context())
	if err != nil {
		t.Fatal(err)
	}
	admin, page := s.Join(path, "wang")
	admin.Expect(page, "/console/setup", "")
	admin.Expect(s.Browser().Get(path), "/console/join", English("join.invalid"))
	if err := s.Shop(t.Context()); err != nil {
		t.Fatal(err)
	}
	link := s.ShownText(admin.Post("/console/platform/people", "do", "invite", "role", "owner", "of", "m1"), "link")
	s.Join(link, "wang")

	b := s.Browser()
	b.Expect(b.Post("/console/login", "name", "wang", "password", "wrong"), "/console/login", English("login.failed"))
	b.Expect(b.Post("/console/login", "name", "Wang", "password", TestPassword, "to", "/console/team"), "/console/team", `name="owner_password"`)
	b.Expect(b.Post("/console/roles", "do", "switch", "as", "owner/m2"), "/console/roles", English("problem.ROLE_MISSING"))
	b.Expect(b.Post("/console/roles", "do", "switch", "as", "owner/m1", "to", "/console/team"), "/console/team", `name="owner_password"`)

	phone := []string{"do", "phone", "phone", "13700137000", "owner_password"}
	b.Expect(b.Post("/console/team", append(phone, "wrong")...), "/console/team", English("password.wrong"))
	pasted := s.BrowserAs(apitest.Owner)
	pasted.Expect(pasted.Post("/console/team", append(phone, "")...), "/console/team", English("problem.VERIFICATION_NEEDED"))
	pasted.Expect(pasted.Post("/console/team/boss", append(phone, "")...), "/console/team", English("problem.VERIFICATION_NEEDED"))
	b.Expect(b.Post("/console/team", append(phone, TestPassword)...), "/console/login", English("login.phone"))
}

func TestAgentJoinsAndLeaves(t *testing.T) {
	t.Parallel()
	s := NewSite(t)
	boss := s.BrowserAs(apitest.Owner)
	amy, _ := s.Join(s.ShownText(boss.Post("/console/team/amy", "do", "invite"), "link"), "amy")
	amy.Expect(amy.Get("/console/pay"), "/console/pay", "amy")

	// Logging out ends the session, and not only its cookie.
	address, err := url.Parse(s.URL + Root)
	if err != nil {
		t.Fatal(err)
	}
	thief := s.Browser()
	thief.Jar.SetCookies(address, amy.Jar.Cookies(address))
	thief.Expect(thief.Get("/console/account"), "/console/account", English("account.current"))
	amy.Post("/console/logout")
	amy.Expect(amy.Post("/console/login", "name", "amy", "password", TestPassword, "to", "/console/pay"), "/console/pay", "amy")
	everyNodeSeesSessions(s, amy)
	thief.Expect(thief.Get("/console/pay"), "/console/login", English("login.over"))

	boss.Confirmed(boss.Post("/console/team/amy", "key", "k", "do", "remove"))
	amy.Expect(amy.Get("/console/pay"), "/console/login", English("login.over"))
}

// everyNodeSeesSessions makes each node read the sessions, which it otherwise caches for a second.
func everyNodeSeesSessions(s *Site, b *Browser) {
	for range s.Consoles {
		b.Get("/console/account")
	}
}

func TestEnrolAuthenticator(t *testing.T) {
	t.Parallel()
	s := NewSite(t)
	boss := s.BrowserAs(apitest.Owner)
	page := boss.Post("/console/account", "do", "enrol")
	boss.Expect(page, "/console/account", `src="data:image/png;base64,`)
	form := ReadDocument(t, page).Find("name", "uri")
	key, uri := s.ShownText(page, "secret"), Attribute(form, "value")
	secret, err := base32.StdEncoding.WithPadding(base32.NoPadding).DecodeString(key)
	if err != nil || !strings.Contains(uri, "secret="+key) {
		t.Fatalf("%s in %s: %v", key, uri, err)
	}
	confirm := []string{"do", "confirm", "secret", key, "uri", uri, FactorField}
	if again := s.ShownText(boss.Post("/console/account", append(confirm, "x")...), "secret"); again != key {
		t.Errorf("after a wrong code the page shows %q", again)
	}
	boss.Expect(boss.Post("/console/account", append(confirm, totp.Code(secret, clocktest.Now()))...), "/console/account", English("account.factor.replace"))
}

func TestIssueTopUpKey(t *testing.T) {
	t.Parallel()
	s := NewSite(t)
	market := s.BrowserAs(apitest.Platform)
	form := []string{"do", "issue", "role", "platform", "account", "billing", "days", "0", "can", "record-top-ups"}
	market.Expect(market.Post("/console/platform/tokens", append(form, "can", "request-payouts")...), "/console/platform/tokens", English("tokens.can.alone"))
	key := s.ShownText(market.Post("/console/platform/tokens", form...), "link")
	topUp := types.Movement{Money: apitest.CNY("5.00"), Reference: "bank-77"}
	if _, err := s.As(client.Token(key)).Merchant("m1").Credit(t.Context(), topUp); err != nil {
		t.Error(err)
	}
}

func TestIssueAndRevokeToken(t *testing.T) {
	t.Parallel()
	s := NewSite(t)
	market := s.BrowserAs(apitest.Platform)
	token := s.ShownText(market.Post("/console/platform/tokens", "do", "issue", "role", "finance", "of", "m1", "account", "erp", "days", "7"), "link")
	list, err := s.As(apitest.Platform).AccessTokens(t.Context())
	if err != nil || len(list.Tokens) != 1 || list.Tokens[0].ExpiresAt.Sub(list.Tokens[0].IssuedAt) != 7*24*time.Hour {
		t.Fatalf("%+v, %v", list, err)
	}
	erp := s.BrowserAs(client.Token(token))
	market.Confirmed(market.Post("/console/platform/tokens", "key", "k", "do", "revoke", "id", list.Tokens[0].ID))
	erp.Expect(erp.Get("/console/records"), "/console/login", English("login.over"))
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
	s := NewSiteWith(t, func(o *api.Options) {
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
	b := s.Browser()
	b.Expect(b.Get("/console/login/house"), "/console/roles", `value="finance/m1/amy"`)
	b.Expect(b.Post("/console/roles", "do", "switch", "as", "finance/m1/amy", "to", "/console/account"), "/console/account", "Finance")

	// A change of phone ends the provider's tokens for that role, and spares the other.
	earlier := p.Token(nil)
	if _, err := s.As(apitest.Owner).Merchant("m1").ChangePhone(t.Context(), types.Phone{Account: "amy", Phone: "+8613700137000"}); err != nil {
		t.Fatal(err)
	}
	b.Expect(b.Post("/console/roles", "do", "switch", "as", "agent/m1/amy"), "/console/roles", English("problem.ROLE_MISSING"))
	if session, err := s.As("").LogIn(t.Context(), types.Login{ProviderToken: earlier}); err != nil || len(session.Roles) != 1 || session.Role != "finance" {
		t.Errorf("a login with an earlier token: %+v, %v", session.Roles, err)
	}

	to, ok := strings.CutPrefix(b.Post("/console/logout").Header.Get("Refresh"), "0; url=")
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

// AddLogins makes the forms of logins appear: an administrator who is also the owner and has two
// sessions, pending invitations, and an API token.
func (s *FormSite) AddLogins() {
	ctx, market := s.T.Context(), s.As(apitest.Platform)
	s.OpenShop()
	link, err := market.InviteMember(ctx, types.MemberInvite{Role: "platform", Account: "admin"})
	s.Must(nil, err)
	session, err := s.As("").AcceptInvitation(ctx, types.InvitationAccept{Code: link.Code, Name: "wang", Password: TestPassword})
	s.Must(nil, err)
	admin := s.As(client.Token(session.Token))
	s.Must(admin.Merchant("m1").AssumeOwnership(ctx))
	s.Must(s.As("").LogIn(ctx, types.Login{Name: "wang", Password: TestPassword}))
	session, err = admin.SwitchRole(ctx, types.RoleSwitch{Role: "owner", Merchant: "m1"})
	s.Must(nil, err)
	s.Sessions = []client.Token{client.Token(session.Token)}
	link, err = market.InviteMember(ctx, types.MemberInvite{Role: "finance", Account: "books"}) // a role to switch to
	s.Must(nil, err)
	s.Must(s.As("").AcceptInvitation(ctx, types.InvitationAccept{Code: link.Code, Name: "wang", Password: TestPassword}))
	s.Must(market.InviteMember(ctx, types.MemberInvite{Role: "auditor", Account: "eve"}))
	link, err = s.Owner().InviteMember(ctx, types.MemberInvite{Role: "finance", Account: "fred"})
	s.Must(nil, err)
	s.Batches = append(s.Batches, link.Path)
	s.Must(market.IssueToken(ctx, types.AccessTokenIssue{Role: "auditor", Account: "reports"}))
}

func TestOnlyTheTickMakesASessionLong(t *testing.T) {
	t.Parallel()
	s := NewSite(t)
	s.Join(s.ShownText(s.BrowserAs(apitest.Owner).Post("/console/team/amy", "do", "invite"), "link"), "amy")
	if HasAttribute(ReadDocument(t, s.Browser().Get("/console/login")).Find("name", "stay"), "checked") {
		t.Error("the box is ticked by default")
	}
	s.Browser().Post("/console/login", "name", "amy", "password", TestPassword)
	s.Browser().Post("/console/login", "name", "amy", "password", TestPassword, "stay", "yes")
	token, err := s.As("").LogIn(t.Context(), types.Login{Name: "amy", Password: TestPassword})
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
