// Package idp is a small identity provider on this machine, for tests: OpenID Connect's
// discovery, keys, and code flow with PKCE. Whoever comes is logged in at once.
package idp

import (
	"crypto/ed25519"
	"crypto/rand"
	"crypto/sha256"
	"encoding/base64"
	"encoding/json"
	"fmt"
	"maps"
	"net/http"
	"net/http/httptest"
	"net/url"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"
)

// Client is what the provider knows of the one program that may use the code flow.
const (
	ClientID     = "console"
	ClientSecret = "a client's secret" //nolint:gosec // of a test
)

// Provider is one. Its fields may be changed between requests.
type Provider struct {
	*httptest.Server
	// Claims are those of its tokens, beside the usual ones.
	Claims map[string]any
	// Opaque makes access tokens that only the provider can read.
	Opaque bool
	// Declines is the error that it answers to a login; "" for none.
	Declines string
	// Now dates its tokens; by default time.Now.
	Now func() time.Time

	key    ed25519.PrivateKey
	mu     sync.Mutex
	logins map[string]url.Values // what was asked for, by the code that was given
}

// New starts a provider, which ends with the test.
func New(t testing.TB, claims map[string]any) *Provider {
	t.Helper()
	public, private, err := ed25519.GenerateKey(rand.Reader)
	if err != nil {
		t.Fatal(err)
	}
	p := &Provider{Claims: claims, Now: time.Now, key: private, logins: map[string]url.Values{}}
	mux := http.NewServeMux()
	p.Server = httptest.NewServer(mux)
	t.Cleanup(p.Close)
	document := map[string]any{
		"issuer": p.URL, "jwks_uri": p.URL + "/keys", "authorization_endpoint": p.URL + "/authorize", "token_endpoint": p.URL + "/token",
		"id_token_signing_alg_values_supported": []string{"EdDSA"}, "end_session_endpoint": p.URL + "/logout",
	}
	keys := map[string]any{"keys": []any{map[string]string{
		"kty": "OKP", "crv": "Ed25519", "kid": "k1", "alg": "EdDSA", "use": "sig", "x": base64.RawURLEncoding.EncodeToString(public),
	}}}
	mux.HandleFunc("GET /.well-known/openid-configuration", func(w http.ResponseWriter, _ *http.Request) { answer(w, http.StatusOK, document) })
	mux.HandleFunc("GET /keys", func(w http.ResponseWriter, _ *http.Request) { answer(w, http.StatusOK, keys) })
	mux.HandleFunc("GET /authorize", p.authorize)
	mux.HandleFunc("POST /token", p.exchange)
	mux.HandleFunc("GET /logout", p.logOut)
	return p
}

func answer(w http.ResponseWriter, status int, v any) {
	w.Header().Set("Content-Type", "application/json")
	w.WriteHeader(status)
	_ = json.NewEncoder(w).Encode(v) // who is gone needs none
}

// Token is a token for audience "amends", with claims added or changed.
func (p *Provider) Token(more map[string]any) string {
	now := p.Now()
	claims := map[string]any{
		"iss": p.URL, "aud": "amends", "sub": "u-1", "iat": now.Unix(), "exp": now.Add(time.Hour).Unix(), "jti": fmt.Sprint(now.UnixNano()),
	}
	maps.Copy(claims, p.Claims)
	maps.Copy(claims, more)
	part := func(v any) string {
		b, err := json.Marshal(v)
		if err != nil {
			panic(err) // claims of a test that are none
		}
		return base64.RawURLEncoding.EncodeToString(b)
	}
	signed := part(map[string]string{"alg": "EdDSA", "kid": "k1", "typ": "JWT"}) + "." + part(claims)
	return signed + "." + base64.RawURLEncoding.EncodeToString(ed25519.Sign(p.key, []byte(signed)))
}

// authorize logs somebody in and sends them back with a code (RFC 6749, 4.1).
func (p *Provider) authorize(w http.ResponseWriter, r *http.Request) {
	q := r.URL.Query()
	back, err := url.Parse(q.Get("redirect_uri"))
	if err != nil || q.Get("client_id") != ClientID || q.Get("response_type") != "code" || q.Get("code_challenge_method") != "S256" ||
		!slices.Contains(strings.Fields(q.Get("scope")), "openid") {
		http.Error(w, "this is no login: "+r.URL.RawQuery, http.StatusBadRequest)
		return
	}
	out := url.Values{"state": {q.Get("state")}}
	if p.Declines != "" {
		out.Set("error", p.Declines)
	} else {
		code := rand.Text()
		out.Set("code", code)
		p.mu.Lock()
		p.logins[code] = q
		p.mu.Unlock()
	}
	back.RawQuery = out.Encode()
	http.Redirect(w, r, back.String(), http.StatusFound)
}

// logOut follows OpenID Connect RP-Initiated Logout 1.0: it redirects only for an ID token of its
// own that was issued to the named client.
func (p *Provider) logOut(w http.ResponseWriter, r *http.Request) {
	q := r.URL.Query()
	parts := append(strings.Split(q.Get("id_token_hint"), "."), "", "")
	payload, _ := base64.RawURLEncoding.DecodeString(parts[1]) // what is malformed fails the signature check
	signature, _ := base64.RawURLEncoding.DecodeString(parts[2])
	var claims struct{ Aud string }
	if !ed25519.Verify(p.key.Public().(ed25519.PublicKey), []byte(parts[0]+"."+parts[1]), signature) ||
		json.Unmarshal(payload, &claims) != nil || claims.Aud != ClientID || q.Get("client_id") != ClientID {
		http.Error(w, "invalid id_token_hint or client_id", http.StatusBadRequest)
		return
	}
	http.Redirect(w, r, q.Get("post_logout_redirect_uri"), http.StatusFound)
}

// exchange gives tokens for a code, once, to who began the login.
func (p *Provider) exchange(w http.ResponseWriter, r *http.Request) {
	p.mu.Lock()
	asked := p.logins[r.PostFormValue("code")]
	delete(p.logins, r.PostFormValue("code"))
	p.mu.Unlock()
	id, secret, _ := r.BasicAuth()
	if given, err := url.QueryUnescape(secret); err == nil {
		secret = given
	}
	sum := sha256.Sum256([]byte(r.PostFormValue("code_verifier")))
	switch {
	case id != ClientID || secret != ClientSecret:
		answer(w, http.StatusUnauthorized, map[string]string{"error": "invalid_client"})
	case asked == nil || asked.Get("redirect_uri") != r.PostFormValue("redirect_uri") || asked.Get("code_challenge") != base64.RawURLEncoding.EncodeToString(sum[:]):
		answer(w, http.StatusBadRequest, map[string]string{"error": "invalid_grant"})
	default:
		access := p.Token(nil)
		if p.Opaque {
			access = "opaque-" + rand.Text()
		}
		answer(w, http.StatusOK, map[string]any{
			"access_token": access, "token_type": "Bearer", "expires_in": 3600, "id_token": p.Token(map[string]any{"aud": ClientID, "nonce": asked.Get("nonce")}),
		})
	}
}
