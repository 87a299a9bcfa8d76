package login

import (
	"context"
	"html"
	"net/http"
	"net/url"
	"regexp"
	"strings"
	"testing"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/api"
	"github.com/amends-ledger/amends/internal/auth/identity"
	"github.com/amends-ledger/amends/internal/clock/clocktest"
	"github.com/amends-ledger/amends/internal/console/shell"
	"github.com/amends-ledger/amends/internal/dev/test/consoletest"
	"github.com/amends-ledger/amends/internal/dev/test/idp"
)

// eitherTokens are those of package apitest, and real ones.
type eitherTokens struct {
	api.Tokens
	real *identity.Verifier
}

func (e eitherTokens) Verify(ctx context.Context, token string) (identity.Principal, error) {
	if strings.Count(token, ".") == 2 {
		return e.real.Verify(ctx, token)
	}
	return e.Tokens.Verify(ctx, token)
}

func (e eitherTokens) VerifyLogin(ctx context.Context, token string) ([]identity.Principal, error) {
	return e.real.VerifyLogin(ctx, token)
}

// newHouse is a site whose people have their accounts at a provider. audience is what its
// tokens must be for.
func newHouse(t *testing.T, audience string) (*consoletest.Site, *idp.Provider) {
	t.Helper()
	p := idp.New(t, map[string]any{"sub": "amy", "role": "clerk", "shop": "m1"})
	p.Now = clocktest.Now
	tokens, err := identity.NewProvider(identity.ProviderOptions{
		Clock: clocktest.Clock{},
		Name:  "house", Issuer: p.URL, Audience: audience,
		Mapping: identity.Mapping{Role: []string{"role"}, Merchant: []string{"shop"}, Roles: map[string]domain.Role{"clerk": domain.RoleAgent}},
	})
	if err != nil {
		t.Fatal(err)
	}
	s := consoletest.NewSiteWith(t, func(o *api.Options) {
		stores, _ := o.Users(t.Context()) // these are open already
		real, err := identity.NewVerifier(identity.Options{Clock: clocktest.Clock{}, Ring: stores.Ring, Providers: []*identity.Provider{tokens}})
		if err != nil {
			t.Fatal(err)
		}
		o.Tokens = eitherTokens{o.Tokens, real}
	}, func(o *shell.Options) {
		o.Providers = []shell.Provider{{
			Name: "house", Title: "Corner Shop", Issuer: p.URL, ClientID: idp.ClientID, Secret: func() (string, error) { return idp.ClientSecret, nil },
		}}
	})
	if err := s.Shop(t.Context()); err != nil {
		t.Fatal(err)
	}
	return s, p
}

// Who has an account at the provider logs in by one click, and is then where they wanted to
// go, with the rights that the API gives them. An identity token does where an access token
// says nothing to us.
func TestProvider(t *testing.T) {
	t.Parallel()
	for _, opaque := range []bool{false, true} {
		s, p := newHouse(t, map[bool]string{false: "amends", true: idp.ClientID}[opaque])
		p.Opaque = opaque
		b := s.Browser()
		at := b.Get("/console/pay?order=o1")
		link := regexp.MustCompile(`href="(/console/login/house[^"]*)">Corner Shop<`).FindStringSubmatch(at.HTML)
		if link == nil {
			t.Fatalf("no way to the provider: %s", at.HTML)
		}
		at = b.Get(html.UnescapeString(link[1]))
		if at.At != "/console/pay?order=o1" || at.Status != http.StatusOK || !strings.Contains(at.HTML, "amy") {
			t.Fatalf("opaque %t: %d at %s: %s", opaque, at.Status, at.At, at.HTML)
		}
		address, err := url.Parse(s.URL + "/console")
		if err != nil {
			t.Fatal(err)
		}
		for _, k := range b.Jar.Cookies(address) {
			if strings.HasPrefix(k.Name, handshakeCookie) {
				t.Error("what the login began with is still there")
			}
		}
	}
}

// A login that did not begin in this browser, that the provider declines, or whose account
// has no role here lets nobody in, and says why.
func TestProviderRefuses(t *testing.T) {
	t.Parallel()
	s, p := newHouse(t, "amends")
	// begun is a browser that was sent to the provider, and where it was sent.
	begun := func() (*consoletest.Browser, *url.URL) {
		t.Helper()
		b := s.Browser()
		b.CheckRedirect = func(*http.Request, []*http.Request) error { return http.ErrUseLastResponse }
		to, err := url.Parse(b.Get("/console/login/house?to=/console/todo").Header.Get("Location"))
		if err != nil || to.Path != "/authorize" {
			t.Fatalf("%v, %v", to, err)
		}
		b.CheckRedirect = nil
		return b, to
	}
	// back is the way back to the console that the provider gives for a login.
	back := func(to *url.URL) string {
		t.Helper()
		ask := &http.Client{Transport: consoletest.Transport, CheckRedirect: func(*http.Request, []*http.Request) error { return http.ErrUseLastResponse }}
		res, err := ask.Get(to.String())
		if err != nil {
			t.Fatal(err)
		}
		defer res.Body.Close()
		return strings.TrimPrefix(res.Header.Get("Location"), s.URL)
	}
	wants := func(name string, b *consoletest.Browser, path, words string) {
		t.Helper()
		got := b.Get(path)
		if !strings.HasPrefix(got.At, "/console/login?") || !strings.Contains(got.HTML, words) {
			t.Errorf("%s: at %s: %s", name, got.At, got.HTML)
		}
		if again := b.Get("/console/todo"); !strings.HasPrefix(again.At, "/console/login") {
			t.Errorf("%s: it let somebody in", name)
		}
	}
	mine, to := begun()
	theirs, _ := begun()
	wants("the way back of another browser", theirs, back(to), consoletest.English("login.late"))
	wants("no login at all", s.Browser(), back(to), consoletest.English("login.late"))
	wants("a code that is none", mine, "/console/login/house/back?code=x&state="+to.Query().Get("state"), consoletest.English("login.silent"))
	wants("a provider that is not there", s.Browser(), "/console/login/other", consoletest.English("login.title"))

	p.Claims["role"] = "guest"
	b, to := begun()
	wants("no role", b, back(to), consoletest.English("login.stranger"))
	p.Declines = "access_denied"
	b, to = begun()
	wants("declined", b, back(to), consoletest.English("login.declined"))
	p.Close()
	wants("after the provider is gone", b, "/console/login/house/back?code=x&state=y", consoletest.English("login.late"))
}
