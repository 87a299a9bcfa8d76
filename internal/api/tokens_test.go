package api

import (
	"crypto"
	"crypto/ed25519"
	"crypto/hmac"
	"crypto/rand"
	"crypto/rsa"
	"crypto/sha256"
	"crypto/x509"
	"encoding/base64"
	"encoding/json"
	"fmt"
	"math/big"
	"net/http"
	"net/http/httptest"
	"regexp"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/auth/identity"
	"github.com/amends-ledger/amends/internal/clock/clocktest"
	"github.com/amends-ledger/amends/internal/dev/test/testpolicy"
	"github.com/amends-ledger/amends/internal/network/limit"
	"github.com/amends-ledger/amends/internal/storage/vfs"
)

// provider is an identity provider on a loopback address.
type provider struct {
	*httptest.Server
	key     *rsa.PrivateKey
	fetches atomic.Int64
}

func newProvider(t *testing.T) *provider {
	key, err := rsa.GenerateKey(rand.Reader, 2048)
	if err != nil {
		t.Fatal(err)
	}
	p := &provider{key: key}
	p.Server = httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if strings.HasSuffix(r.URL.Path, "openid-configuration") {
			fmt.Fprintf(w, `{"issuer":%q,"jwks_uri":%q}`, p.URL, p.URL+"/keys")
			return
		}
		p.fetches.Add(1)
		fmt.Fprintf(w, `{"keys":[{"kty":"RSA","kid":"r1","use":"sig","alg":"RS256","n":%q,"e":%q}]}`,
			b64(key.N.Bytes()), b64(big.NewInt(int64(key.E)).Bytes()))
	}))
	t.Cleanup(p.Close)
	return p
}

func b64(b []byte) string { return base64.RawURLEncoding.EncodeToString(b) }

// forged is a token of any header and claims, signed by anything.
func forged(header, claims map[string]any, sign func(string) []byte) string {
	h, _ := json.Marshal(header) // maps of plain values
	c, _ := json.Marshal(claims)
	text := b64(h) + "." + b64(c)
	return text + "." + b64(sign(text))
}

func (p *provider) sign(text string) []byte {
	sum := sha256.Sum256([]byte(text))
	sig, err := rsa.SignPKCS1v15(rand.Reader, p.key, crypto.SHA256, sum[:])
	if err != nil {
		panic(err)
	}
	return sig
}

func with(m map[string]any, name string, value any) map[string]any {
	out := map[string]any{}
	for k, v := range m {
		out[k] = v
	}
	if out[name] = value; value == nil {
		delete(out, name)
	}
	return out
}

// A server with the built-in issuer and a provider takes good tokens of both, and
// answers every forged one with the same 401. What each check is for is tried in
// package identity.
func TestTokenAttacks(t *testing.T) {
	t.Parallel()
	idp := newProvider(t)
	ring, err := identity.OpenRing(t.Context(), identity.RingOptions{Clock: clocktest.Clock{}, Path: "/ring.json", FS: vfs.NewMem()})
	if err != nil {
		t.Fatal(err)
	}
	theirs, err := identity.NewProvider(identity.ProviderOptions{
		Clock: clocktest.Clock{},
		Name:  "shop", Issuer: idp.URL, Audience: "amends", Mapping: identity.Mapping{Roles: map[string]domain.Role{"owner": domain.RoleOwner}},
	})
	if err != nil {
		t.Fatal(err)
	}
	w := newWorldWith(t, func(o *Options) {
		if o.Tokens, err = identity.NewVerifier(identity.Options{Clock: clocktest.Clock{}, Ring: ring, Providers: []*identity.Provider{theirs}}); err != nil {
			t.Fatal(err)
		}
		o.StepUp = ring.StepUp
	})
	platform, _, err := ring.Issue(t.Context(), identity.Grant{Subject: "market", Role: domain.RolePlatform})
	if err != nil {
		t.Fatal(err)
	}
	own, issued, err := ring.Issue(t.Context(), identity.Grant{Subject: "boss", Role: domain.RoleOwner, Merchant: "m1"})
	if err != nil {
		t.Fatal(err)
	}
	w.want(w.send(platform, "PUT", "/v1/policies/standard", testpolicy.JSON(testpolicy.Plain("CNY"))), 200, nil)
	w.want(w.send(platform, "PUT", "/v1/merchants/m1", types.MerchantPut{
		Profile: types.MerchantProfile{Mode: "POP-SOP", SelfAfterSales: true, WalletOpen: true, Zone: "Asia/Shanghai", Currency: "CNY", Policy: "standard"},
		Owner:   &types.Operator{ID: "boss", Phone: "+8613800138000"},
	}), 200, nil)
	now := clocktest.Now().Unix()
	header := map[string]any{"alg": "RS256", "kid": "r1", "typ": "JWT"}
	claims := map[string]any{"iss": idp.URL, "aud": "amends", "sub": "boss", "amends_role": "owner", "amends_merchant": "m1", "iat": now, "exp": now + 600}
	good := forged(header, claims, idp.sign)
	w.want(w.send(own, "GET", "/v1/merchants/m1", nil), 200, nil)
	w.want(w.send(good, "GET", "/v1/merchants/m1", nil), 200, nil)
	public, err := x509.MarshalPKIXPublicKey(&idp.key.PublicKey)
	if err != nil {
		t.Fatal(err)
	}
	hs256 := func(key []byte) func(string) []byte {
		return func(text string) []byte {
			m := hmac.New(sha256.New, key)
			m.Write([]byte(text))
			return m.Sum(nil)
		}
	}
	_, mallory, _ := ed25519.GenerateKey(rand.Reader)
	malice := func(text string) []byte { return ed25519.Sign(mallory, []byte(text)) }
	part := strings.Split(own, ".")
	swapped := part[0] + "." + strings.Split(platform, ".")[1] + "." + part[2]
	ownHeader := map[string]any{"alg": "EdDSA", "kid": issued.Key, "typ": "at+jwt"}
	ownClaims := map[string]any{}
	if b, err := base64.RawURLEncoding.DecodeString(part[1]); err != nil || json.Unmarshal(b, &ownClaims) != nil {
		t.Fatal("the token's claims can't be read")
	}
	answers := map[string]bool{}
	for name, token := range map[string]string{
		"none": forged(with(header, "alg", "none"), claims, func(string) []byte { return []byte("x") }), "none, unsigned": strings.TrimRight(forged(with(header, "alg", "none"), claims, func(string) []byte { return nil }), "x"),
		"own, none": forged(with(ownHeader, "alg", "none"), ownClaims, func(string) []byte { return []byte("x") }), "HS256 with the public key": forged(with(header, "alg", "HS256"), claims, hs256(public)),
		"HS256 with the modulus": forged(with(header, "alg", "HS256"), claims, hs256(idp.key.N.Bytes())), "HS256 with nothing": forged(with(header, "alg", "HS256"), claims, hs256(nil)),
		"own, RS256": forged(with(ownHeader, "alg", "RS256"), ownClaims, idp.sign), "own, HS256": forged(with(ownHeader, "alg", "HS256"), ownClaims, hs256(public)),
		"jku": forged(with(header, "jku", "http://127.0.0.1:1/keys"), claims, idp.sign), "x5u": forged(with(header, "x5u", "http://127.0.0.1:1/cert"), claims, idp.sign),
		"jwk": forged(with(header, "jwk", map[string]any{"kty": "OKP"}), claims, idp.sign), "crit": forged(with(header, "crit", []string{"exp"}), claims, idp.sign),
		"another audience": forged(header, with(claims, "aud", "other"), idp.sign), "no audience": forged(header, with(claims, "aud", nil), idp.sign),
		"another issuer": forged(header, with(claims, "iss", "https://other.example"), idp.sign), "own issuer": forged(header, with(claims, "iss", ownClaims["iss"]), idp.sign),
		"expired": forged(header, with(with(claims, "iat", now-700), "exp", now-100), idp.sign), "no expiry": forged(header, with(claims, "exp", nil), idp.sign), "expires in years": forged(header, with(claims, "exp", now+400*86400), idp.sign),
		"not yet": forged(header, with(claims, "nbf", now+300), idp.sign), "of the future": forged(header, with(with(claims, "iat", now+300), "exp", now+900), idp.sign),
		"unknown kid": forged(with(header, "kid", "r2"), claims, idp.sign), "no kid": forged(with(header, "kid", nil), claims, idp.sign), "own, unknown kid": forged(with(ownHeader, "kid", "k_other"), ownClaims, malice),
		"another's key": forged(ownHeader, ownClaims, malice), "tampered": own[:len(own)-6] + "AAAAAA", "claims exchanged": swapped,
		"a role that none stands for": forged(header, with(claims, "amends_role", "platform"), idp.sign), "no merchant": forged(header, with(claims, "amends_merchant", nil), idp.sign),
		"an ID token's type": forged(with(header, "typ", "id+jwt"), claims, idp.sign), "nothing": "x", "long": strings.Repeat("a", 7_000),
	} {
		r := w.send(token, "GET", "/v1/merchants/m1", nil)
		w.refusedWith(r, 401, "UNAUTHENTICATED")
		if !strings.HasPrefix(r.Header.Get("WWW-Authenticate"), "Bearer") {
			t.Errorf("%s: no WWW-Authenticate", name)
		}
		answers[plain(r.body)] = true
	}
	if len(answers) != 1 {
		t.Errorf("the answers tell refusals apart: %v", answers)
	}
	// Made-up key names make the provider's keys be fetched no more than once more.
	for n := range 100 {
		w.refusedWith(w.send(forged(with(header, "kid", fmt.Sprint("x", n)), claims, idp.sign), "GET", "/v1/merchants/m1", nil), 401, "UNAUTHENTICATED")
	}
	if n := idp.fetches.Load(); n > 2 {
		t.Errorf("the keys were fetched %d times", n)
	}
	w.want(w.send(good, "GET", "/v1/merchants/m1", nil), 200, nil)
	// A revoked token is none, and the log has no part of any.
	if _, err := ring.RevokeToken(t.Context(), issued.ID); err != nil {
		t.Fatal(err)
	}
	w.refusedWith(w.send(own, "GET", "/v1/merchants/m1", nil), 401, "UNAUTHENTICATED")
	for _, token := range []string{own, good, platform} {
		for _, secret := range strings.Split(token, ".")[1:] {
			if strings.Contains(w.log.String(), secret) {
				t.Error("the log has a part of a token")
			}
		}
	}
}

// What is taken away in the merchant's stream counts at once, though the token still
// says what it said.
func TestRevokedDeniesTheNext(t *testing.T) {
	t.Parallel()
	w := newWorld(t)
	w.open()
	n := 0
	ask := func() reply {
		n++
		no := fmt.Sprint("o", n)
		w.order(no)
		return w.send(asAgent, "POST", "/v1/merchants/m1/payouts", types.PayoutRequest{Money: cny("1.00"), Reason: "shipping", OrderNo: no}, "Idempotency-Key", no)
	}
	rules := func(r reply) (out []string) {
		var p types.Problem
		if json.Unmarshal(r.body, &p) == nil {
			for _, f := range p.Failures {
				out = append(out, f.Rule)
			}
		}
		return out
	}
	w.want(ask(), 201, nil)
	const agent = "/v1/merchants/m1/agents/amy"
	grant := func(permissions ...string) {
		t.Helper()
		permissions = append([]string{}, permissions...) // none, and not none said
		w.want(w.send(asOwner, "PATCH", agent, types.AgentPatch{Permissions: permissions}), 200, nil)
	}
	grant("view", "export")
	if r := ask(); r.StatusCode != 403 || fmt.Sprint(rules(r)) != "[PERMISSION_MISSING]" {
		t.Errorf("without the permission: %d %v", r.StatusCode, rules(r))
	}
	w.want(w.send(asAgent, "GET", "/v1/merchants/m1/payouts", nil), 200, nil)
	grant("view", "initiate", "export")
	w.want(ask(), 201, nil)
	w.want(w.send(asOwner, "POST", "/v1/merchants/m1/quotas/amy:disable", nil), 200, nil)
	if r := ask(); r.StatusCode < 400 || len(rules(r)) == 0 || !strings.HasPrefix(rules(r)[0], "QUOTA") {
		t.Errorf("without a quota: %d %v", r.StatusCode, rules(r))
	}
	w.want(w.send(asOwner, "POST", "/v1/merchants/m1/quotas/amy:enable", nil), 200, nil)
	w.want(ask(), 201, nil)
	grant()
	w.refusedWith(w.send(asAgent, "GET", "/v1/merchants/m1/payouts", nil), 403, "PERMISSION_MISSING")
	w.want(w.send(asOwner, "DELETE", agent, nil), 200, nil)
	w.refusedWith(w.send(asAgent, "GET", "/v1/merchants/m1/payouts", nil), 403, "PERMISSION_MISSING")
	if r := ask(); r.StatusCode != 403 {
		t.Errorf("an agent who was removed: %d %s", r.StatusCode, r.body)
	}
	// A former owner's token says owner still.
	w.refusedWith(w.send("owner:m1:former", "GET", "/v1/merchants/m1/payouts", nil), 403, "OWNER_ONLY")
	w.refusedWith(w.send("owner:m1:former", "POST", "/v1/merchants/m1/service:suspend", nil), 403, "OWNER_ONLY")
}

// An address that sends many tokens that are none is not listened to for a while; one
// of this machine, behind which a proxy may speak for everybody, is.
func TestGuessingTokens(t *testing.T) {
	t.Parallel()
	w := newWorldWith(t, func(o *Options) {
		o.Limits = limit.New(limit.Config{Failed: limit.Rate{Count: 1, Per: time.Hour, Burst: 5}})
	})
	w.open()
	from := func(address, token, path string) int {
		r, err := http.NewRequestWithContext(t.Context(), "GET", path, nil)
		if err != nil {
			t.Fatal(err)
		}
		r.RemoteAddr = address
		r.Header.Set("Authorization", "Bearer "+token)
		held := httptest.NewRecorder()
		w.server.ServeHTTP(held, r)
		return held.Code
	}
	for n := range 5 {
		path := []string{"/v1/merchants/m1", "/nowhere"}[n%2]
		if got := from("192.0.2.1:1000", "guess", path); got != 401 {
			t.Fatalf("guess %d: %d", n, got)
		}
	}
	for _, path := range []string{"/v1/merchants/m1", "/nowhere"} {
		if got := from("192.0.2.1:2000", asOwner, path); got == 429 || got == 401 {
			t.Errorf("after many guesses a valid token gets %d at %s", got, path)
		}
		if got := from("192.0.2.1:2000", "guess", path); got != 429 {
			t.Errorf("after many guesses %s answers %d", path, got)
		}
	}
	if got := from("192.0.2.2:1000", asOwner, "/v1/merchants/m1"); got != 200 {
		t.Errorf("another address: %d", got)
	}
	if !regexp.MustCompile(`"request_id":"[^"]+","address":"192.0.2.1:1000","reason":`).MatchString(w.log.String()) {
		t.Error("the log does not say which requests were refused")
	}
	for range 20 {
		if got := from("127.0.0.1:1000", "guess", "/v1/merchants/m1"); got != 401 {
			t.Fatalf("this machine: %d", got)
		}
	}
	if got := from("127.0.0.1:1000", asOwner, "/v1/merchants/m1"); got != 200 {
		t.Errorf("this machine, after guesses: %d", got)
	}
}
