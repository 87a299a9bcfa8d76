package login

import (
	"encoding/base32"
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
	"github.com/amends-ledger/amends/internal/console/htmlform"
	"github.com/amends-ledger/amends/internal/console/shell"
	"github.com/amends-ledger/amends/internal/dev/test/consoletest"
	"github.com/amends-ledger/amends/internal/dev/test/idp"
)

func TestAdministratorIsAlsoOwner(t *testing.T) {
	t.Parallel()
	s := consoletest.NewSiteWith(t, nil, nil)
	path, err := s.World.Server.SetUpPath(t.Context())
	if err != nil {
		t.Fatal(err)
	}
	admin, page := s.Join(path, "wang")
	admin.Expect(page, "/console/setup", "")
	admin.Expect(s.Browser().Get(path), "/console/join", consoletest.English("join.invalid"))
	if err := s.Shop(t.Context()); err != nil {
		t.Fatal(err)
	}
	link := s.ShownText(admin.Post("/console/platform/people", "do", "invite", "role", "owner", "of", "m1"), "link")
	s.Join(link, "wang")

	b := s.Browser()
	b.Expect(b.Post("/console/login", "name", "wang", "password", "wrong"), "/console/login", consoletest.English("login.failed"))
	b.Expect(b.Post("/console/login", "name", "Wang", "password", consoletest.TestPassword, "to", "/console/team"), "/console/team", `name="owner_password"`)
	b.Expect(b.Post("/console/roles", "do", "switch", "as", "owner/m2"), "/console/roles", consoletest.English("problem.ROLE_MISSING"))
	b.Expect(b.Post("/console/roles", "do", "switch", "as", "owner/m1", "to", "/console/team"), "/console/team", `name="owner_password"`)

	phone := []string{"do", "phone", "phone", "13700137000", "owner_password"}
	b.Expect(b.Post("/console/team", append(phone, "wrong")...), "/console/team", consoletest.English("password.wrong"))
	pasted := s.BrowserAs(apitest.Owner)
	pasted.Expect(pasted.Post("/console/team", append(phone, "")...), "/console/team", consoletest.English("problem.VERIFICATION_NEEDED"))
	pasted.Expect(pasted.Post("/console/team/boss", append(phone, "")...), "/console/team", consoletest.English("problem.VERIFICATION_NEEDED"))
	b.Expect(b.Post("/console/team", append(phone, consoletest.TestPassword)...), "/console/login", consoletest.English("login.phone"))
}

func TestAgentJoinsAndLeaves(t *testing.T) {
	t.Parallel()
	s := consoletest.NewSite(t)
	boss := s.BrowserAs(apitest.Owner)
	amy, _ := s.Join(s.ShownText(boss.Post("/console/team/amy", "do", "invite"), "link"), "amy")
	amy.Expect(amy.Get("/console/pay"), "/console/pay", "amy")

	// Logging out ends the session, and not only its cookie.
	address, err := url.Parse(s.URL + shell.Root)
	if err != nil {
		t.Fatal(err)
	}
	thief := s.Browser()
	thief.Jar.SetCookies(address, amy.Jar.Cookies(address))
	thief.Expect(thief.Get("/console/account"), "/console/account", consoletest.English("account.current"))
	amy.Post("/console/logout")
	amy.Expect(amy.Post("/console/login", "name", "amy", "password", consoletest.TestPassword, "to", "/console/pay"), "/console/pay", "amy")
	everyNodeSeesSessions(s, amy)
	thief.Expect(thief.Get("/console/pay"), "/console/login", consoletest.English("login.over"))

	boss.Confirmed(boss.Post("/console/team/amy", "key", "k", "do", "remove"))
	amy.Expect(amy.Get("/console/pay"), "/console/login", consoletest.English("login.over"))
}

// everyNodeSeesSessions makes each node read the sessions, which it otherwise caches for a second.
func everyNodeSeesSessions(s *consoletest.Site, b *consoletest.Browser) {
	for range s.Consoles {
		b.Get("/console/account")
	}
}

func TestEnrolAuthenticator(t *testing.T) {
	t.Parallel()
	s := consoletest.NewSite(t)
	boss := s.BrowserAs(apitest.Owner)
	page := boss.Post("/console/account", "do", "enrol")
	boss.Expect(page, "/console/account", `src="data:image/png;base64,`)
	form := consoletest.ReadDocument(t, page).Find("name", "uri")
	key, uri := s.ShownText(page, "secret"), htmlform.Attribute(form, "value")
	secret, err := base32.StdEncoding.WithPadding(base32.NoPadding).DecodeString(key)
	if err != nil || !strings.Contains(uri, "secret="+key) {
		t.Fatalf("%s in %s: %v", key, uri, err)
	}
	confirm := []string{"do", "confirm", "secret", key, "uri", uri, shell.FactorField}
	if again := s.ShownText(boss.Post("/console/account", append(confirm, "x")...), "secret"); again != key {
		t.Errorf("after a wrong code the page shows %q", again)
	}
	boss.Expect(boss.Post("/console/account", append(confirm, totp.Code(secret, clocktest.Now()))...), "/console/account", consoletest.English("account.factor.replace"))
}

func TestIssueTopUpKey(t *testing.T) {
	t.Parallel()
	s := consoletest.NewSite(t)
	market := s.BrowserAs(apitest.Platform)
	form := []string{"do", "issue", "role", "platform", "account", "billing", "days", "0", "can", "record-top-ups"}
	market.Expect(market.Post("/console/platform/tokens", append(form, "can", "request-payouts")...), "/console/platform/tokens", consoletest.English("tokens.can.alone"))
	key := s.ShownText(market.Post("/console/platform/tokens", form...), "link")
	topUp := types.Movement{Money: apitest.CNY("5.00"), Reference: "bank-77"}
	if _, err := s.As(client.Token(key)).Merchant("m1").Credit(t.Context(), topUp); err != nil {
		t.Error(err)
	}
}

func TestIssueAndRevokeToken(t *testing.T) {
	t.Parallel()
	s := consoletest.NewSite(t)
	market := s.BrowserAs(apitest.Platform)
	token := s.ShownText(market.Post("/console/platform/tokens", "do", "issue", "role", "finance", "of", "m1", "account", "erp", "days", "7"), "link")
	list, err := s.As(apitest.Platform).AccessTokens(t.Context())
	if err != nil || len(list.Tokens) != 1 || list.Tokens[0].ExpiresAt.Sub(list.Tokens[0].IssuedAt) != 7*24*time.Hour {
		t.Fatalf("%+v, %v", list, err)
	}
	erp := s.BrowserAs(client.Token(token))
	market.Confirmed(market.Post("/console/platform/tokens", "key", "k", "do", "revoke", "id", list.Tokens[0].ID))
	erp.Expect(erp.Get("/console/records"), "/console/login", consoletest.English("login.over"))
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
	s := consoletest.NewSiteWith(t, func(o *api.Options) {
		stores, _ := o.Users(t.Context()) // these are open already
		verifier, err := identity.NewVerifier(identity.Options{Clock: clocktest.Clock{}, Ring: stores.Ring, Providers: []*identity.Provider{provider}})
		if err != nil {
			t.Fatal(err)
		}
		o.Tokens = eitherTokens{o.Tokens, verifier}
	}, func(o *shell.Options) {
		o.Providers = []shell.Provider{{Name: "house", Issuer: p.URL, ClientID: idp.ClientID, Secret: func() (string, error) { return idp.ClientSecret, nil }}}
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
	b.Expect(b.Post("/console/roles", "do", "switch", "as", "agent/m1/amy"), "/console/roles", consoletest.English("problem.ROLE_MISSING"))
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

func TestOnlyTheTickMakesASessionLong(t *testing.T) {
	t.Parallel()
	s := consoletest.NewSite(t)
	s.Join(s.ShownText(s.BrowserAs(apitest.Owner).Post("/console/team/amy", "do", "invite"), "link"), "amy")
	if consoletest.HasAttribute(consoletest.ReadDocument(t, s.Browser().Get("/console/login")).Find("name", "stay"), "checked") {
		t.Error("the box is ticked by default")
	}
	s.Browser().Post("/console/login", "name", "amy", "password", consoletest.TestPassword)
	s.Browser().Post("/console/login", "name", "amy", "password", consoletest.TestPassword, "stay", "yes")
	token, err := s.As("").LogIn(t.Context(), types.Login{Name: "amy", Password: consoletest.TestPassword})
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
