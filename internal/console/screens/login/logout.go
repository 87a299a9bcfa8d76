package login

import (
	"net/http"
	"net/url"
	"slices"
	"strings"

	"github.com/amends-ledger/amends/internal/console/display"
	"github.com/amends-ledger/amends/internal/console/parts"
	"github.com/amends-ledger/amends/internal/console/shell"
	"github.com/amends-ledger/amends/internal/text/explain"
)

// providerCookie has the name of the identity provider of this login, a dot, and its ID token if
// that fits. The provider needs the token to end its own session without asking.
const providerCookie = "amends_provider"

func keepProvider(w http.ResponseWriter, r *http.Request, g *gate, idToken string) {
	if len(idToken) > shell.CookieRoom {
		idToken = ""
	}
	k := shell.Cookie(r, providerCookie, g.Name+"."+idToken)
	k.Path, k.MaxAge = shell.Root+"/logout", int(shell.LanguageKept.Seconds()) // no other page needs so long a header
	http.SetCookie(w, k)
}

// dropProvider forgets the identity provider. The cookie's path hides it from other pages, so it is
// deleted unseen.
func dropProvider(w http.ResponseWriter, r *http.Request) {
	k := shell.Cookie(r, providerCookie, "")
	k.Path, k.MaxAge = shell.Root+"/logout", -1
	http.SetCookie(w, k)
}

// logOut ends the session here, and then at its identity provider. A pasted token stays valid,
// since a program may be using it.
func (c *door) logOut(w http.ResponseWriter, r *http.Request) {
	if token := shell.TokenOf(r); token != "" {
		api, _ := c.ClientFor(r, token)
		caller, err := api.Caller(r.Context())
		if err == nil && caller.Session != "" {
			err = api.EndSession(r.Context(), caller.Session)
		}
		if err != nil && parts.ProblemCode(err) != "UNAUTHENTICATED" { // the browser still forgets its token
			c.Options.Log.WarnContext(r.Context(), "console: cannot end the session", "error", err)
		}
	}
	c.KeepToken(w, r, "", nil)
	dropProvider(w, r)
	to := c.providerLogout(r)
	if to == "" {
		http.Redirect(w, r, shell.Root+"/login", http.StatusSeeOther)
		return
	}
	// The content security policy forbids a form to redirect to another site, so a page does it.
	w.Header().Set("Refresh", "0; url="+to)
	lang := shell.LanguageOf(r)
	c.Write(w, r, http.StatusOK, &shell.ScreenView{Lang: lang, Langs: explain.Langs(), Page: "logout", Title: display.Say(lang, "logout.title"), Here: shell.Root + "/login", Content: to})
}

// providerLogout is the address that ends the provider's session, by OpenID Connect RP-Initiated
// Logout 1.0; "" if the login had no provider or the provider has no such address.
func (c *door) providerLogout(r *http.Request) string {
	k, err := shell.CookieOf(r, providerCookie)
	if err != nil {
		return ""
	}
	name, idToken, _ := strings.Cut(k.Value, ".")
	i := slices.IndexFunc(c.gates, func(g *gate) bool { return g.Name == name })
	if i < 0 {
		return ""
	}
	var metadata struct {
		Endpoint string `json:"end_session_endpoint"`
	}
	document, err := c.gates[i].about(r.Context())
	if err == nil {
		err = document.Claims(&metadata)
	}
	if err != nil {
		c.Options.Log.WarnContext(r.Context(), "console: cannot log out at the identity provider", "provider", name, "error", err)
		return ""
	}
	to, err := url.Parse(metadata.Endpoint)
	if err != nil || to.Scheme != "https" && to.Scheme != "http" {
		return ""
	}
	q := to.Query()
	q.Set("client_id", c.gates[i].ClientID)
	q.Set("post_logout_redirect_uri", parts.OriginOf(r)+shell.Root+"/login")
	if issuer, err := url.Parse(c.gates[i].Issuer); err == nil && strings.Contains(issuer.Host, "cognito-idp.") {
		q.Set("logout_uri", parts.OriginOf(r)+shell.Root+"/login") // Amazon Cognito ignores the standard parameter
	}
	if idToken != "" {
		q.Set("id_token_hint", idToken)
	}
	to.RawQuery = q.Encode()
	return to.String()
}
