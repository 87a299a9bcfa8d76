package identity

import (
	"context"
	"crypto"
	"crypto/ecdsa"
	"crypto/ed25519"
	"crypto/elliptic"
	"crypto/hmac"
	"crypto/rand"
	"crypto/rsa"
	"crypto/sha256"
	"crypto/x509"
	"encoding/base64"
	"encoding/json"
	"encoding/pem"
	"maps"
	"math/big"
	mathrand "math/rand/v2"
	"net/http"
	"net/http/httptest"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/clock"
	"github.com/amends-ledger/amends/internal/storage/vfs"
)

// Tokens of these tests are made with the standard library alone, so that a
// mistake of the library that checks them does not hide itself.

var monday = time.Date(2026, 3, 2, 9, 0, 0, 0, time.UTC)

// world is a ring, an identity provider and a verifier of both.
type world struct {
	t        testing.TB
	fs       *vfs.Mem
	clock    *clock.Manual
	ring     *Ring
	provider *Provider
	idp      *idp
	verifier *Verifier
}

func newWorld(t testing.TB) *world {
	t.Helper()
	w := &world{t: t, fs: vfs.NewCrashMem(), clock: clock.NewManual(monday), idp: newIDP(t)}
	must(t, w.fs.MkdirAll("/home"))
	w.ring = w.openRing()
	var err error
	w.provider, err = NewProvider(ProviderOptions{
		Name: "corp", Issuer: w.idp.issuer(), Audience: "ledger", Clock: w.clock, Client: w.idp.server.Client(),
		Mapping: Mapping{Roles: map[string]domain.Role{"shop-owner": domain.RoleOwner, "support": domain.RoleAgent, "ops": domain.RolePlatform}},
	})
	must(t, err)
	w.verifier, err = NewVerifier(Options{Ring: w.ring, Providers: []*Provider{w.provider}, Clock: w.clock})
	must(t, err)
	return w
}

// openRing is the ring as another process opens it.
func (w *world) openRing() *Ring {
	w.t.Helper()
	r, err := OpenRing(context.Background(), RingOptions{
		Path: "/home/identity.json", FS: w.fs, Clock: w.clock, Random: mathrand.NewChaCha8([32]byte{1, byte(len(w.fs.Bytes("/home/identity.json")))}),
	})
	must(w.t, err)
	return r
}

func (w *world) issue(g Grant) (string, Issued) {
	w.t.Helper()
	token, issued, err := w.ring.Issue(context.Background(), g)
	must(w.t, err)
	return token, issued
}

// amy is an agent.
var amy = Grant{Subject: "amy", Role: domain.RoleAgent, Merchant: "m1"}

// refused requires a kind of refusal, "" for none, and the one public text.
func (w *world) refused(token string, want Kind) *Refusal {
	w.t.Helper()
	p, err := w.verifier.Verify(context.Background(), token)
	got := KindOf(err)
	if got != want {
		w.t.Errorf("%s, want %q: %v", describe(err), want, p)
	}
	if err == nil {
		return nil
	}
	if p != (Principal{}) {
		w.t.Errorf("a principal beside an error: %v", p)
	}
	text := PublicText
	if want == Unavailable {
		text = UnavailableText
	}
	if err.Error() != text {
		w.t.Errorf("the caller is told %q", err)
	}
	return err.(*Refusal)
}

func describe(err error) string {
	if r, ok := err.(*Refusal); ok {
		return r.LogValue().String()
	}
	return "accepted"
}

func must(t testing.TB, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

// object members in a test.
type o map[string]any

func (m o) with(more o) o {
	c := maps.Clone(m)
	for k, v := range more {
		if c[k] = v; v == nil {
			delete(c, k)
		}
	}
	return c
}

func encode(v any) string {
	if s, ok := v.(string); ok { // as it is
		return base64.RawURLEncoding.EncodeToString([]byte(s))
	}
	b, err := json.Marshal(v)
	if err != nil {
		panic(err)
	}
	return base64.RawURLEncoding.EncodeToString(b)
}

type signer func(input []byte) []byte

// forge writes any token: header and claims as objects, or as texts.
func forge(header, claims any, sign signer) string {
	input := encode(header) + "." + encode(claims)
	return input + "." + base64.RawURLEncoding.EncodeToString(sign([]byte(input)))
}

func withEd25519(k ed25519.PrivateKey) signer {
	return func(input []byte) []byte { return ed25519.Sign(k, input) }
}

func withRSA(k *rsa.PrivateKey) signer {
	return func(input []byte) []byte {
		h := sha256.Sum256(input)
		sig, err := rsa.SignPKCS1v15(nil, k, crypto.SHA256, h[:])
		if err != nil {
			panic(err)
		}
		return sig
	}
}

func withECDSA(k *ecdsa.PrivateKey) signer {
	return func(input []byte) []byte {
		h := sha256.Sum256(input)
		r, s, err := ecdsa.Sign(rand.Reader, k, h[:])
		if err != nil {
			panic(err)
		}
		return append(r.FillBytes(make([]byte, 32)), s.FillBytes(make([]byte, 32))...)
	}
}

func withHMAC(secret []byte) signer {
	return func(input []byte) []byte {
		h := hmac.New(sha256.New, secret)
		h.Write(input)
		return h.Sum(nil)
	}
}

func unsigned([]byte) []byte { return nil }

// asPEM is a public key in the form that the RS/HS confusion takes for a secret.
func asPEM(public any) []byte {
	der, err := x509.MarshalPKIXPublicKey(public)
	if err != nil {
		panic(err)
	}
	return pem.EncodeToMemory(&pem.Block{Type: "PUBLIC KEY", Bytes: der})
}

// Keys of the provider, made once: RSA keys take their time.
var theirs = sync.OnceValue(func() (k struct {
	rsa, other *rsa.PrivateKey
	ec         *ecdsa.PrivateKey
	ed         ed25519.PrivateKey
},
) {
	var errs [3]error
	k.rsa, errs[0] = rsa.GenerateKey(rand.Reader, 2048)
	k.other, errs[1] = rsa.GenerateKey(rand.Reader, 2048)
	k.ec, errs[2] = ecdsa.GenerateKey(elliptic.P256(), rand.Reader)
	for _, err := range errs {
		if err != nil {
			panic(err)
		}
	}
	k.ed = ed25519.NewKeyFromSeed(make([]byte, ed25519.SeedSize))
	return k
})

func b64(b []byte) string { return base64.RawURLEncoding.EncodeToString(b) }

func jwkRSA(kid string, k *rsa.PublicKey) o {
	return o{"kty": "RSA", "kid": kid, "use": "sig", "alg": "RS256", "n": b64(k.N.Bytes()), "e": b64(big.NewInt(int64(k.E)).Bytes())}
}

func jwkEC(kid string, k *ecdsa.PublicKey) o {
	point, err := k.Bytes()
	if err != nil {
		panic(err)
	}
	return o{"kty": "EC", "kid": kid, "crv": "P-256", "x": b64(point[1:33]), "y": b64(point[33:])}
}

func jwkEd(kid string, k ed25519.PublicKey) o {
	return o{"kty": "OKP", "kid": kid, "crv": "Ed25519", "x": b64(k)}
}

// idp is an identity provider: a discovery document and a key set. Its methods may
// be called while it serves.
type idp struct {
	server *httptest.Server

	mu       sync.Mutex
	keys     []o
	document o // nil: the right one
	handle   http.HandlerFunc
	asked    map[string]int
}

func newIDP(t testing.TB) *idp {
	p := &idp{asked: map[string]int{}, keys: []o{
		jwkRSA("r1", &theirs().rsa.PublicKey), jwkEC("e1", &theirs().ec.PublicKey),
		jwkEd("d1", theirs().ed.Public().(ed25519.PublicKey)),
	}}
	p.server = httptest.NewServer(p)
	t.Cleanup(p.server.Close)
	return p
}

func (p *idp) issuer() string { return p.server.URL + "/realm" }

func (p *idp) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	p.mu.Lock()
	p.asked[r.URL.Path]++
	handle, keys, document := p.handle, p.keys, p.document
	p.mu.Unlock()
	switch {
	case handle != nil:
		handle(w, r)
	case r.URL.Path == "/realm"+wellKnown:
		if document == nil {
			document = o{"issuer": p.issuer(), "jwks_uri": p.server.URL + "/keys"}
		}
		json.NewEncoder(w).Encode(document)
	case r.URL.Path == "/keys":
		json.NewEncoder(w).Encode(o{"keys": keys})
	default:
		http.NotFound(w, r)
	}
}

func (p *idp) set(change func(*idp)) {
	p.mu.Lock()
	defer p.mu.Unlock()
	change(p)
}

func (p *idp) fetches() int {
	p.mu.Lock()
	defer p.mu.Unlock()
	return p.asked["/keys"]
}

// claims of a good token of the provider, now.
func (w *world) claims() o {
	now := w.clock.Now()
	return o{
		"iss": w.idp.issuer(), "aud": "ledger", "sub": "u-17", "jti": "j1", "iat": now.Unix(), "exp": now.Add(time.Hour).Unix(),
		"amends_role": "support", "amends_merchant": "m1",
	}
}

var headerRSA = o{"alg": "RS256", "kid": "r1", "typ": "JWT"}

// good is a token of the provider that is right.
func (w *world) good() string { return forge(headerRSA, w.claims(), withRSA(theirs().rsa)) }

// ours are header, claims and key of a good token of the ring, to be changed.
func (w *world) ours() (header, claims o, key ed25519.PrivateKey) {
	token, issued := w.issue(amy)
	parts := strings.Split(token, ".")
	for i, to := range []*o{&header, &claims} {
		b, err := base64.RawURLEncoding.DecodeString(parts[i])
		must(w.t, err)
		must(w.t, json.Unmarshal(b, to))
	}
	for _, name := range []string{"iat", "exp"} { // not as floats
		claims[name] = map[string]int64{"iat": issued.Issued.Unix(), "exp": issued.Expires.Unix()}[name]
	}
	return header, claims, ed25519.NewKeyFromSeed(w.ring.latest.Load().file.signer().Seed)
}
