package login

import (
	"context"
	"crypto/subtle"
	"encoding/base64"
	"encoding/json"
	"errors"
	"fmt"
	"net/http"
	"net/url"
	"slices"
	"strings"
	"sync"
	"time"

	"github.com/coreos/go-oidc/v3/oidc"
	"golang.org/x/oauth2"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/internal/console/display"
	"github.com/amends-ledger/amends/internal/console/parts"
	"github.com/amends-ledger/amends/internal/console/shell"
	"github.com/amends-ledger/amends/internal/network/callout"
	"github.com/amends-ledger/amends/internal/text/explain"
)

const (
	// handshakeCookie has what a login must come back with.
	handshakeCookie = "amends_handshake"
	// handshakeTime is for typing a password, and looking for a phone.
	handshakeTime = 10 * time.Minute
	// providerPatience bounds each question to a provider: a person waits.
	providerPatience = 10 * time.Second
	// documentKept is how long a provider's addresses count before they are asked for anew.
	documentKept = time.Hour
)

// gate is a Provider with what it says of itself.
type gate struct {
	shell.Provider
	client *http.Client
	now    func() time.Time

	mu       sync.Mutex
	document *oidc.Provider
	asked    time.Time
}

func newGates(all []shell.Provider, now func() time.Time) (gates []*gate, err error) {
	for _, p := range all {
		if p.Name == "" || url.PathEscape(p.Name) != p.Name || strings.ContainsAny(p.Name, ".") || p.Issuer == "" || p.ClientID == "" {
			return nil, fmt.Errorf("console: provider %q needs a URL-safe name, an issuer and a client ID", p.Name)
		}
		if slices.ContainsFunc(gates, func(g *gate) bool { return g.Name == p.Name }) {
			return nil, fmt.Errorf("console: duplicate provider %s", p.Name)
		}
		if p.Title == "" {
			p.Title = p.Name
		}
		client := http.Client{}
		if p.Client != nil {
			client = *p.Client
		}
		if client.Transport == nil {
			client.Transport = callout.NewTransport() // it notices a dead HTTP/2 connection
		}
		client.Timeout = providerPatience
		client.CheckRedirect = func(*http.Request, []*http.Request) error { return http.ErrUseLastResponse } // it could lead anywhere
		gates = append(gates, &gate{Provider: p, client: &client, now: now})
	}
	return gates, nil
}

// about is what the provider says of itself.
func (g *gate) about(ctx context.Context) (*oidc.Provider, error) {
	g.mu.Lock()
	defer g.mu.Unlock()
	if g.document != nil && time.Since(g.asked) < documentKept {
		return g.document, nil
	}
	document, err := oidc.NewProvider(oidc.ClientContext(ctx, g.client), g.Issuer)
	if err != nil {
		return nil, err
	}
	g.document, g.asked = document, time.Now()
	return document, nil
}

// oauth is the flow for a person who is at an address of ours.
func (g *gate) oauth(r *http.Request, document *oidc.Provider) (*oauth2.Config, error) {
	o := &oauth2.Config{ClientID: g.ClientID, Endpoint: document.Endpoint(), Scopes: append([]string{oidc.ScopeOpenID}, g.Scopes...)}
	o.RedirectURL = parts.OriginOf(r) + shell.Root + "/login/" + g.Name + "/back"
	if g.Secret != nil {
		var err error
		if o.ClientSecret, err = g.Secret(); err != nil {
			return nil, err
		}
	}
	// Trying both ways would cost the code, which counts once.
	var takes struct {
		Methods []string `json:"token_endpoint_auth_methods_supported"`
	}
	o.Endpoint.AuthStyle = oauth2.AuthStyleInHeader
	if err := document.Claims(&takes); err != nil {
		return nil, err
	}
	if o.ClientSecret == "" || len(takes.Methods) > 0 && !slices.Contains(takes.Methods, "client_secret_basic") {
		o.Endpoint.AuthStyle = oauth2.AuthStyleInParams
	}
	return o, nil
}

// gateOf is the provider that an address names, nil for none.
func (c *door) gateOf(r *http.Request) *gate {
	i := slices.IndexFunc(c.gates, func(g *gate) bool { return g.Name == r.PathValue("provider") })
	if i < 0 {
		return nil
	}
	return c.gates[i]
}

// handshake is what a login begins with, kept by the browser that began it: an answer that
// another one was given is worth nothing here.
type handshake struct {
	Provider string
	State    string
	Nonce    string
	Verifier string
	To       string // where the person wanted to go
}

// toProvider sends somebody to log in at a provider.
func (c *door) toProvider(w http.ResponseWriter, r *http.Request) {
	to := shell.Inside(r.FormValue("to"))
	g := c.gateOf(r)
	if g == nil {
		c.LoginAgain(w, r, "", to)
		return
	}
	document, err := g.about(r.Context())
	var o *oauth2.Config
	if err == nil {
		o, err = g.oauth(r, document)
	}
	if err != nil {
		c.Options.Log.WarnContext(r.Context(), "begin a login", "provider", g.Name, "error", err)
		c.LoginAgain(w, r, "silent", to)
		return
	}
	h := handshake{g.Name, oauth2.GenerateVerifier(), oauth2.GenerateVerifier(), oauth2.GenerateVerifier(), to}
	c.keepHandshake(w, r, &h)
	http.Redirect(w, r, o.AuthCodeURL(h.State, oidc.Nonce(h.Nonce), oauth2.S256ChallengeOption(h.Verifier)), http.StatusSeeOther)
}

// keepHandshake gives it to the browser; nil takes it back.
func (c *door) keepHandshake(w http.ResponseWriter, r *http.Request, h *handshake) {
	k := shell.Cookie(r, handshakeCookie, "")
	k.MaxAge = -1
	if h != nil {
		if len(h.To) > shell.CookieRoom/2 { // a long filter is not worth a login
			h.To = shell.Root
		}
		b, err := json.Marshal(h)
		if err != nil {
			panic("console: write a handshake: " + err.Error()) // it is all texts
		}
		k.Value, k.MaxAge = base64.RawURLEncoding.EncodeToString(b), int(handshakeTime/time.Second)
	}
	http.SetCookie(w, k)
}

// handshakeOf is the one that the browser kept; an empty one if it has none.
func handshakeOf(r *http.Request) (h handshake) {
	k, err := shell.CookieOf(r, handshakeCookie)
	if err != nil {
		return h
	}
	b, err := base64.RawURLEncoding.DecodeString(k.Value)
	if err != nil || json.Unmarshal(b, &h) != nil {
		return handshake{}
	}
	return h
}

// fromProvider takes somebody whom a provider sends back.
func (c *door) fromProvider(w http.ResponseWriter, r *http.Request) {
	g, h := c.gateOf(r), handshakeOf(r)
	to := shell.Inside(h.To)
	c.keepHandshake(w, r, nil)
	state := r.URL.Query().Get("state")
	if g == nil || h.Provider != g.Name || state == "" || subtle.ConstantTimeCompare([]byte(state), []byte(h.State)) != 1 {
		c.LoginAgain(w, r, "late", to)
		return
	}
	if no := r.URL.Query().Get("error"); no != "" {
		c.Options.Log.InfoContext(r.Context(), "identity provider login failed", "provider", g.Name, "error", no, "detail", r.URL.Query().Get("error_description"))
		c.LoginAgain(w, r, "declined", to)
		return
	}
	tokens, err := g.exchange(r, &h)
	if err != nil {
		c.Options.Log.WarnContext(r.Context(), "end a login", "provider", g.Name, "error", err)
		c.LoginAgain(w, r, "silent", to)
		return
	}
	why, next := "", to
	for _, token := range tokens {
		if next, why = c.admitFromProvider(w, r, token, to); why != "unknown" {
			break
		}
	}
	switch why {
	case "":
		keepProvider(w, r, g, tokens[len(tokens)-1])
		http.Redirect(w, r, next, http.StatusSeeOther)
	case "unknown":
		c.LoginAgain(w, r, "stranger", to)
	default:
		c.LoginAgain(w, r, why, to)
	}
}

// admitFromProvider exchanges a provider's token for a session, and returns the next page or why
// there is none.
func (c *door) admitFromProvider(w http.ResponseWriter, r *http.Request, token, to string) (next, why string) {
	api, _ := c.ClientFor(r, "")
	session, err := api.LogIn(r.Context(), types.Login{ProviderToken: token, Device: deviceOf(r)})
	switch code := parts.ProblemCode(err); {
	case err == nil:
		c.KeepToken(w, r, session.Token, &session.ExpiresAt)
		return afterLogin(session, to), ""
	case code == "LOGIN_FAILED", code == "INVALID_REQUEST":
		return to, "unknown"
	}
	return to, "away"
}

// exchange gets the tokens for a code that may be valid for the API: the access token if it is a
// JWT, and last the ID token.
func (g *gate) exchange(r *http.Request, h *handshake) ([]string, error) {
	ctx := oidc.ClientContext(r.Context(), g.client)
	document, err := g.about(ctx)
	if err != nil {
		return nil, err
	}
	o, err := g.oauth(r, document)
	if err != nil {
		return nil, err
	}
	answer, err := o.Exchange(ctx, r.URL.Query().Get("code"), oauth2.VerifierOption(h.Verifier))
	if err != nil {
		return nil, err
	}
	raw, _ := answer.Extra("id_token").(string) // one that is missing is none
	id, err := document.Verifier(&oidc.Config{ClientID: g.ClientID, Now: g.now}).Verify(ctx, raw)
	if err != nil {
		return nil, err
	}
	if subtle.ConstantTimeCompare([]byte(id.Nonce), []byte(h.Nonce)) != 1 {
		return nil, errors.New("the ID token belongs to another login attempt")
	}
	if strings.Count(answer.AccessToken, ".") != 2 { // it is no JWT, and nobody but the provider can read it
		return []string{raw}, nil
	}
	return []string{answer.AccessToken, raw}, nil
}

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
