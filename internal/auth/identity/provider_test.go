package identity

import (
	"bytes"
	"context"
	"encoding/json"
	"fmt"
	"net/http"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/dev/test/poll"
)

func TestConfiguration(t *testing.T) {
	good := ProviderOptions{
		Name: "corp", Issuer: "https://id.example/realm", Audience: "ledger", Mapping: Mapping{Roles: map[string]domain.Role{"x": domain.RoleAgent}},
	}
	if _, err := NewProvider(good); err != nil {
		t.Fatal(err)
	}
	for name, change := range map[string]func(*ProviderOptions){
		"no name":           func(o *ProviderOptions) { o.Name = "" },
		"a strange name":    func(o *ProviderOptions) { o.Name = "corp builtin" },
		"no audience":       func(o *ProviderOptions) { o.Audience = "" },
		"in the clear":      func(o *ProviderOptions) { o.Issuer = "http://id.example" },
		"no address":        func(o *ProviderOptions) { o.Issuer = "id.example" },
		"a password":        func(o *ProviderOptions) { o.Issuer = "https://a:b@id.example" },
		"keys in the clear": func(o *ProviderOptions) { o.KeysURL = "http://id.example/keys" },
		"keys in a file":    func(o *ProviderOptions) { o.KeysURL = "file:///etc/keys" },
		"HS256":             func(o *ProviderOptions) { o.Algorithms = []string{"RS256", "HS256"} },
		"none":              func(o *ProviderOptions) { o.Algorithms = []string{"none"} },
		"for ever":          func(o *ProviderOptions) { o.Longest = MaxTTL + 1 },
		"no roles":          func(o *ProviderOptions) { o.Mapping.Roles = nil },
		"a role of ours":    func(o *ProviderOptions) { o.Mapping.Roles = map[string]domain.Role{"x": domain.RoleSender} },
		"an empty claim":    func(o *ProviderOptions) { o.Mapping.Role = []string{"a", ""} },
		"one shop's, platform": func(o *ProviderOptions) {
			o.Mapping.Only, o.Mapping.Roles = "m1", map[string]domain.Role{"x": domain.RolePlatform}
		},
	} {
		bad := good
		change(&bad)
		if _, err := NewProvider(bad); err == nil {
			t.Errorf("%s: accepted", name)
		}
	}
}

// configured gives the world a provider that is configured otherwise.
func (w *world) configured(change func(*ProviderOptions)) {
	w.t.Helper()
	options := w.provider.o
	change(&options)
	var err error
	w.provider, err = NewProvider(options)
	must(w.t, err)
	w.verifier, err = NewVerifier(Options{Ring: w.ring, Providers: []*Provider{w.provider}, Clock: w.clock})
	must(w.t, err)
}

func TestMapping(t *testing.T) {
	w := newWorld(t)
	w.configured(func(o *ProviderOptions) {
		o.Mapping.Role, o.Mapping.Merchant = []string{"realm_access", "roles"}, []string{"https://shop.example/merchant"}
		o.Mapping.Subject, o.Mapping.Prefix = []string{"uid"}, "corp-"
	})
	claims := w.claims().with(o{"realm_access": o{"roles": []string{"shop-owner", "offline"}}, "https://shop.example/merchant": "m9", "uid": "7"})
	got, err := w.verifier.Verify(ctx, forge(headerRSA, claims, withRSA(theirs().rsa)))
	must(t, err)
	if got.Subject != "corp-7" || got.Role != domain.RoleOwner || got.Merchant != "m9" || !got.SecondFactorAt.IsZero() {
		t.Errorf("%+v", got)
	}
	for _, nested := range []any{nil, "text", []string{"a"}, o{}, o{"roles": 1}, o{"roles": o{}}} {
		w.refused(forge(headerRSA, claims.with(o{"realm_access": nested}), withRSA(theirs().rsa)), BadClaims)
	}
	w.refused(forge(headerRSA, claims.with(o{"uid": nil}), withRSA(theirs().rsa)), BadClaims) // a prefix alone is nobody

	w = newWorld(t)
	login := monday.Add(-time.Minute).Unix()
	for name, tt := range map[string]struct {
		claims o
		want   time.Time
	}{
		"none":           {o{"amr": []string{"pwd"}}, time.Time{}},
		"at login":       {o{"amr": []string{"pwd", "otp"}, "auth_time": login}, monday.Add(-time.Minute)},
		"a code alone":   {o{"amr": []string{"otp"}, "auth_time": login}, time.Time{}},
		"a key alone":    {o{"amr": []string{"hwk", "user"}, "auth_time": login}, time.Time{}},
		"a key and PIN":  {o{"amr": []string{"hwk", "pin"}, "auth_time": login}, monday.Add(-time.Minute)},
		"two of a kind":  {o{"amr": []string{"otp", "hwk"}, "auth_time": login}, time.Time{}},
		"two secrets":    {o{"amr": []string{"pwd", "pin"}, "auth_time": login}, time.Time{}},
		"no time":        {o{"amr": []string{"mfa"}}, monday},
		"only with amr":  {o{"auth_time": login}, time.Time{}},
		"ours is no one": {o{"second_factor_at": login}, time.Time{}},
	} {
		got, err := w.verifier.Verify(ctx, forge(headerRSA, w.claims().with(tt.claims), withRSA(theirs().rsa)))
		if err != nil || !got.SecondFactorAt.Equal(tt.want) {
			t.Errorf("%s: %v, %s", name, got.SecondFactorAt, describe(err))
		}
	}
}

// TestNamedFactors: who names values of amr knows what they mean there.
func TestNamedFactors(t *testing.T) {
	w := newWorld(t)
	w.configured(func(o *ProviderOptions) { o.Mapping.Factors = []string{"otp"} })
	for method, want := range map[string]bool{"otp": true, "mfa": false} {
		got, err := w.verifier.Verify(ctx, forge(headerRSA, w.claims().with(o{"amr": []string{method}}), withRSA(theirs().rsa)))
		if err != nil || got.SecondFactorAt.IsZero() == want {
			t.Errorf("%s: %v, %s", method, got.SecondFactorAt, describe(err))
		}
	}
}

// TestOneShopsProvider can't speak for another shop.
func TestOneShopsProvider(t *testing.T) {
	w := newWorld(t)
	w.configured(func(o *ProviderOptions) {
		o.Mapping.Only, o.Mapping.Roles = "m1", map[string]domain.Role{"support": domain.RoleAgent}
	})
	for merchant, want := range map[any]Kind{nil: "", "": "", "m1": "", "m2": BadClaims, "M1": BadClaims} {
		w.refused(forge(headerRSA, w.claims().with(o{"amends_merchant": merchant}), withRSA(theirs().rsa)), want)
	}
}

// TestKeySets: of a set, only what can be used without doubt.
func TestKeySets(t *testing.T) {
	k := theirs()
	rsa, ec := jwkRSA("r1", &k.rsa.PublicKey), jwkEC("e1", &k.ec.PublicKey)
	private := ec.with(o{"d": b64(make([]byte, 32))})
	for name, tt := range map[string]struct {
		set  any
		want string // kids that can be used
	}{
		"all":                {o{"keys": []o{rsa, ec}}, "e1 r1"},
		"unknown kinds":      {o{"keys": []o{rsa, {"kty": "XYZ", "kid": "x"}, {"kty": "oct", "kid": "s", "k": "AAAA"}}}, "r1"},
		"damaged":            {o{"keys": []o{rsa, {"kty": "EC", "kid": "x", "crv": "P-256", "x": "AA", "y": "AA"}}}, "r1"},
		"not on the curve":   {o{"keys": []o{rsa, ec.with(o{"x": ec["y"]})}}, "r1"},
		"too short":          {o{"keys": []o{rsa, {"kty": "RSA", "kid": "x", "n": b64(make([]byte, 64)), "e": "AQAB"}}}, "r1"},
		"too long":           {o{"keys": []o{rsa, {"kty": "RSA", "kid": "x", "n": b64(bytes.Repeat([]byte{255}, maxRSABits/8+1)), "e": "AQAB"}}}, "r1"},
		"for encryption":     {o{"keys": []o{rsa, ec.with(o{"use": "enc"})}}, "r1"},
		"for other work":     {o{"keys": []o{rsa, ec.with(o{"key_ops": []string{"deriveKey"}})}}, "r1"},
		"of another alg":     {o{"keys": []o{rsa, ec.with(o{"alg": "ES384"})}}, "r1"},
		"of no allowed alg":  {o{"keys": []o{ec, rsa.with(o{"alg": "RS512"})}}, "e1"},
		"of a shared secret": {o{"keys": []o{ec, rsa.with(o{"alg": "HS256"})}}, "e1"},
		"without kid":        {o{"keys": []o{rsa, ec.with(o{"kid": nil})}}, "r1"},
		"a private key":      {o{"keys": []o{rsa, private}}, "r1"},
		"kid twice":          {o{"keys": []o{rsa, ec.with(o{"kid": "r1"}), ec}}, "e1"},
		"kid three times":    {o{"keys": []o{rsa, rsa, rsa, ec}}, "e1"},
		"none":               {o{"keys": []o{}}, ""},
		"no list":            {o{"keys": rsa}, ""},
		"a list":             {[]o{rsa}, ""},
		"a key alone":        {rsa, ""},
		"one too many":       {o{"keys": append(slices.Repeat([]o{ec}, maxKeys), rsa)}, ""},
		"too many":           {o{"keys": make([]o, maxKeys+1)}, ""},
		"keys twice":         {json.RawMessage(`{"keys":[],"keys":[]}`), ""},
	} {
		b, err := json.Marshal(tt.set)
		must(t, err)
		got, err := parseKeys(b, DefaultAlgorithms)
		var kids []string
		for _, kid := range []string{"e1", "r1"} {
			if got[kid] != nil {
				kids = append(kids, kid)
			}
		}
		if have := strings.Join(kids, " "); have != tt.want || len(got) != len(kids) || (err == nil) != (tt.want != "") {
			t.Errorf("%s: %v, %v, want %s", name, got, err, tt.want)
		}
	}
}

// TestDiscovery: whatever else a provider's addresses answer is no key.
func TestDiscovery(t *testing.T) {
	for name, change := range map[string]func(*idp){
		"another issuer": func(p *idp) { p.document = o{"issuer": "https://mallory.example", "jwks_uri": p.server.URL + "/keys"} },
		"issuer with /":  func(p *idp) { p.document = o{"issuer": p.issuer() + "/", "jwks_uri": p.server.URL + "/keys"} },
		"no keys":        func(p *idp) { p.document = o{"issuer": p.issuer()} },
		"in the clear":   func(p *idp) { p.document = o{"issuer": p.issuer(), "jwks_uri": "http://mallory.example/keys"} },
		"not JSON":       func(p *idp) { p.handle = func(w http.ResponseWriter, _ *http.Request) { fmt.Fprint(w, "<html>") } },
		"an error":       func(p *idp) { p.handle = http.NotFound },
		"too large": func(p *idp) {
			p.handle = func(w http.ResponseWriter, _ *http.Request) { fmt.Fprint(w, strings.Repeat(" ", maxDocument+1)) }
		},
		"elsewhere": func(p *idp) {
			p.handle = func(w http.ResponseWriter, r *http.Request) {
				http.Redirect(w, r, p.server.URL+"/elsewhere"+r.URL.Path, http.StatusFound)
			}
		},
		"closed": func(p *idp) {
			p.handle = func(http.ResponseWriter, *http.Request) { panic(http.ErrAbortHandler) }
		},
	} {
		t.Run(name, func(t *testing.T) {
			w := newWorld(t)
			w.idp.set(change)
			if r := w.refused(w.good(), Unavailable); r.Err == nil {
				t.Error("it is not said why")
			}
			if w.provider.Ready(ctx) == nil {
				t.Error("ready")
			}
			own, _ := w.issue(amy)
			w.refused(own, "") // the other issuer does not mind
			w.idp.set(func(p *idp) { p.handle, p.document = nil, nil })
			w.refused(w.good(), Unavailable) // asked a moment ago
			w.clock.Advance(RefreshLimit)
			w.refused(w.good(), "")
			if err := w.provider.Ready(ctx); err != nil {
				t.Error(err)
			}
			if w.idp.asked["/elsewhere/realm"+wellKnown] > 0 {
				t.Error("a redirect was followed")
			}
		})
	}
	w := newWorld(t)
	w.configured(func(o *ProviderOptions) { o.KeysURL = w.idp.server.URL + "/keys" })
	w.refused(w.good(), "")
	if w.idp.asked["/realm"+wellKnown] != 0 {
		t.Error("where the keys are is configured, and was asked for")
	}
}

// TestUnknownKidsAreNoFlood: whatever tokens come in, the provider is asked at most
// once in RefreshLimit.
func TestUnknownKidsAreNoFlood(t *testing.T) {
	w := newWorld(t)
	w.refused(w.good(), "")
	if n := w.idp.fetches(); n != 1 {
		t.Fatalf("%d fetches for the first token", n)
	}
	for second := range 120 { // two minutes
		var wg sync.WaitGroup
		for i := range 5 {
			token := forge(o{"alg": "EdDSA", "kid": fmt.Sprintf("made-up-%d-%d", second, i)}, w.claims(), withEd25519(theirs().ed))
			wg.Go(func() {
				if _, err := w.verifier.Verify(ctx, token); KindOf(err) != UnknownKey {
					t.Errorf("%s", describe(err))
				}
			})
		}
		wg.Wait()
		w.clock.Advance(time.Second)
	}
	if n := w.idp.fetches(); n != 1+3 { // at 30, 60 and 90 s
		t.Errorf("%d fetches for 600 made-up kids in two minutes", n)
	}
	w.refused(w.good(), "")
}

// TestRotation: a key that the provider just made is found at once, one that it
// withdrew counts no longer than RefreshAfter.
func TestRotation(t *testing.T) {
	w := newWorld(t)
	old := w.good()
	w.refused(old, "")
	k := theirs()
	w.idp.set(func(p *idp) { p.keys = []o{jwkRSA("r2", &k.other.PublicKey)} })
	w.clock.Advance(RefreshLimit)
	w.refused(forge(headerRSA.with(o{"kid": "r2"}), w.claims(), withRSA(k.other)), "")
	w.refused(old, UnknownKey)

	w = newWorld(t)
	w.refused(w.good(), "")
	w.idp.set(func(p *idp) { p.keys = []o{jwkRSA("r1", &k.other.PublicKey)} }) // another key of the same name
	w.clock.Advance(RefreshAfter - time.Second)
	w.refused(w.good(), "")
	w.clock.Advance(time.Second)
	w.refused(w.good(), "") // begins to ask behind everybody's back
	w.settle()
	w.refused(w.good(), BadSignature)
	w.refused(forge(headerRSA, w.claims(), withRSA(k.other)), "")
}

// settle waits for the attempt under way.
func (w *world) settle() {
	w.provider.keys.mu.Lock()
	attempt := w.provider.keys.trying
	w.provider.keys.mu.Unlock()
	if attempt != nil {
		<-attempt
	}
}

// TestSameKeysStayVerified: a refresh that brings the same keys makes no token be
// verified again.
func TestSameKeysStayVerified(t *testing.T) {
	w := newWorld(t)
	w.refused(w.good(), "")
	before, _ := w.provider.keys.find(ctx, w.clock.Now(), "r1")
	w.clock.Advance(RefreshAfter)
	w.provider.keys.find(ctx, w.clock.Now(), "r1")
	w.settle()
	if after, _ := w.provider.keys.find(ctx, w.clock.Now(), "r1"); after != before || w.idp.fetches() != 2 {
		t.Errorf("%p and %p after %d fetches", before, after, w.idp.fetches())
	}
}

// TestReadyIsNoFlood: asking whether a provider is ready fetches no keys that are
// there.
func TestReadyIsNoFlood(t *testing.T) {
	w := newWorld(t)
	for range 10 {
		must(t, w.provider.Ready(ctx))
		w.clock.Advance(RefreshLimit)
	}
	if n := w.idp.fetches(); n != 1 {
		t.Errorf("%d fetches", n)
	}
}

// TestProviderDown: known keys count for a day, then nothing does.
func TestProviderDown(t *testing.T) {
	w := newWorld(t)
	w.refused(w.good(), "")
	w.idp.set(func(p *idp) { p.handle = http.NotFound })
	for hour := time.Hour; hour < MaxKeyAge; hour += time.Hour {
		w.clock.Set(monday.Add(hour))
		w.refused(w.good(), "")
		w.settle()
	}
	w.clock.Set(monday.Add(MaxKeyAge))
	w.refused(w.good(), Unavailable)
	w.idp.set(func(p *idp) { p.handle = nil })
	w.clock.Advance(RefreshLimit)
	w.refused(w.good(), "")
}

// TestProviderSlow: who waits for keys does so for a bounded time, by its own
// deadline or by that of the attempt, and so many wait at most.
func TestProviderSlow(t *testing.T) {
	w := newWorld(t)
	w.provider.keys.timeout = poll.Timeout
	release := make(chan struct{})
	w.idp.set(func(p *idp) {
		p.handle = func(_ http.ResponseWriter, r *http.Request) {
			select {
			case <-release:
			case <-r.Context().Done():
			}
		}
	})
	short, cancel := context.WithTimeout(ctx, 10*time.Millisecond)
	defer cancel()
	_, err := w.verifier.Verify(short, w.good())
	if KindOf(err) != Unavailable {
		t.Errorf("%s", describe(err))
	}
	own, _ := w.issue(amy)
	w.refused(own, "") // nobody else waits
	keys := w.provider.keys
	keys.mu.Lock()
	if keys.trying == nil {
		t.Error("the attempt ended with the caller who began it")
	}
	keys.waiting = maxWaiting
	keys.mu.Unlock()
	w.refused(w.good(), Unavailable) // at once: too many wait already
	keys.mu.Lock()
	keys.waiting = 0
	keys.mu.Unlock()
	close(release)
	w.settle()

	// With keys at hand, who has a made-up kid waits no longer for better ones.
	w = newWorld(t)
	w.refused(w.good(), "")
	w.clock.Advance(RefreshLimit)
	held := make(chan struct{})
	w.idp.set(func(p *idp) { p.handle = func(http.ResponseWriter, *http.Request) { <-held } })
	short, cancel = context.WithTimeout(ctx, 10*time.Millisecond)
	defer cancel()
	made := forge(headerRSA.with(o{"kid": "made-up"}), w.claims(), withRSA(theirs().other))
	if _, err := w.verifier.Verify(short, made); KindOf(err) != Unavailable {
		t.Errorf("%s", describe(err))
	}
	w.refused(w.good(), "")
	close(held)
	w.settle()

	w = newWorld(t)
	w.provider.keys.timeout = 20 * time.Millisecond
	w.idp.set(func(p *idp) { p.handle = func(_ http.ResponseWriter, r *http.Request) { <-r.Context().Done() } })
	w.refused(w.good(), Unavailable)
}
