package identity

import (
	"bytes"
	"context"
	"crypto/ed25519"
	"encoding/base64"
	"log/slog"
	"net/http"
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"

	"github.com/amends-ledger/amends/domain"
)

func TestGoodTokens(t *testing.T) {
	w := newWorld(t)
	token, issued := w.issue(amy)
	for range 2 { // fresh, and from memory
		got, err := w.verifier.Verify(context.Background(), token)
		must(t, err)
		want := Principal{
			Subject: "amy", Role: domain.RoleAgent, Merchant: "m1", Method: "builtin", Issuer: w.ring.name(),
			IssuedAt: monday, ExpiresAt: monday.Add(DefaultTTL), TokenID: issued.ID, Person: "token:" + issued.ID,
		}
		if diff := cmp.Diff(want, got); diff != "" {
			t.Errorf("(-want +got):\n%s", diff)
		}
		if got.Actor() != (domain.Actor{Role: domain.RoleAgent, ID: "amy"}) {
			t.Errorf("actor %v", got.Actor())
		}
	}
	person, err := w.ring.PersonID(domain.PersonProvider, "u-17")
	must(t, err)
	for name, token := range map[string]string{
		"RSA": w.good(), "ECDSA": forge(o{"alg": "ES256", "kid": "e1"}, w.claims(), withECDSA(theirs().ec)),
		"Ed25519":     forge(o{"alg": "EdDSA", "kid": "d1", "typ": "at+jwt"}, w.claims(), withEd25519(theirs().ed)),
		"RFC 9864":    forge(o{"alg": "Ed25519", "kid": "d1", "x5t": "hint"}, w.claims(), withEd25519(theirs().ed)),
		"several aud": forge(headerRSA, w.claims().with(o{"aud": []string{"other", "ledger"}, "amends_role": []string{"x", "support"}}), withRSA(theirs().rsa)),
		"fraction":    forge(headerRSA, w.claims().with(o{"iat": 1772442000.25}), withRSA(theirs().rsa)),
	} {
		got, err := w.verifier.Verify(context.Background(), token)
		if err != nil {
			t.Errorf("%s: %s", name, describe(err))
			continue
		}
		want := Principal{
			Subject: "u-17", Role: domain.RoleAgent, Merchant: "m1", Method: "oidc:corp", Issuer: w.idp.issuer(),
			IssuedAt: monday, ExpiresAt: monday.Add(time.Hour), TokenID: "j1", Person: person,
		}
		if diff := cmp.Diff(want, got); diff != "" {
			t.Errorf("%s (-want +got):\n%s", name, diff)
		}
	}
}

// TestAttacks are tokens that somebody without a private key could send, or that
// were made for another purpose.
func TestAttacks(t *testing.T) {
	w := newWorld(t)
	keys := theirs()
	header, claims, ring := w.ours()
	good, _ := w.issue(amy)
	own := jwkEd("d1", ed25519.NewKeyFromSeed(bytes.Repeat([]byte{7}, 32)).Public().(ed25519.PublicKey))
	mallory := withEd25519(ed25519.NewKeyFromSeed(bytes.Repeat([]byte{7}, 32)))
	his := func(header o) string { return forge(header, w.claims(), withRSA(keys.rsa)) }
	for name, tt := range map[string]struct {
		token string
		want  Kind
	}{
		"empty":                     {"", Missing},
		"no signature":              {forge(header.with(o{"alg": "none"}), claims, unsigned), BadAlgorithm},
		"none in capitals":          {forge(header.with(o{"alg": "NONE"}), claims, unsigned), BadAlgorithm},
		"none, signed":              {forge(header.with(o{"alg": "none"}), claims, withEd25519(ring)), BadAlgorithm},
		"none of the provider":      {forge(headerRSA.with(o{"alg": "nOnE"}), w.claims(), unsigned), BadAlgorithm},
		"no alg":                    {forge(header.with(o{"alg": nil}), claims, withEd25519(ring)), BadAlgorithm},
		"alg is a number":           {forge(header.with(o{"alg": 1}), claims, withEd25519(ring)), Malformed},
		"HS256 with public Ed25519": {forge(header.with(o{"alg": "HS256"}), claims, withHMAC(ring.Public().(ed25519.PublicKey))), BadAlgorithm},
		"HS256 with public RSA":     {forge(headerRSA.with(o{"alg": "HS256"}), w.claims(), withHMAC(asPEM(&keys.rsa.PublicKey))), BadAlgorithm},
		"HS256 with modulus":        {forge(headerRSA.with(o{"alg": "HS256"}), w.claims(), withHMAC(keys.rsa.N.Bytes())), BadAlgorithm},
		"EdDSA with RSA's kid":      {forge(o{"alg": "EdDSA", "kid": "r1"}, w.claims(), mallory), BadAlgorithm},
		"RS256 with EC's kid":       {forge(o{"alg": "RS256", "kid": "e1"}, w.claims(), withRSA(keys.rsa)), BadAlgorithm},
		"PS256 with an RS256 key":   {his(headerRSA.with(o{"alg": "PS256"})), BadAlgorithm},
		"RS512 is not allowed":      {his(headerRSA.with(o{"alg": "RS512"})), BadAlgorithm},
		"jwk header":                {forge(o{"alg": "EdDSA", "kid": "d1", "jwk": own}, w.claims(), mallory), BadHeader},
		"jku header":                {his(headerRSA.with(o{"jku": "https://mallory.example/keys"})), BadHeader},
		"x5u header":                {his(headerRSA.with(o{"x5u": "https://mallory.example/cert"})), BadHeader},
		"x5c header":                {his(headerRSA.with(o{"x5c": []string{"MIIB"}})), BadHeader},
		"crit header":               {his(headerRSA.with(o{"crit": []string{"exp"}, "exp": 1})), BadHeader},
		"b64 header":                {his(headerRSA.with(o{"b64": true})), BadHeader},
		"a token in a token":        {his(headerRSA.with(o{"cty": "JWT"})), BadHeader},
		"x5t is a number":           {his(headerRSA.with(o{"x5t": 1})), BadSignature},
		"no kid":                    {his(headerRSA.with(o{"kid": nil})), BadHeader},
		"empty kid":                 {his(headerRSA.with(o{"kid": ""})), BadHeader},
		"long kid":                  {his(headerRSA.with(o{"kid": strings.Repeat("k", maxKidBytes+1)})), BadHeader},
		"unknown kid":               {forge(header.with(o{"kid": "k_other"}), claims, withEd25519(ring)), UnknownKey},
		"the provider's kid":        {forge(header.with(o{"kid": "d1"}), claims, withEd25519(keys.ed)), UnknownKey},
		"kid as a path":             {forge(header.with(o{"kid": "../../identity.json"}), claims, withEd25519(ring)), UnknownKey},
		"another's signature":       {forge(header, claims, mallory), BadSignature},
		"another RSA key":           {forge(headerRSA, w.claims(), withRSA(keys.other)), BadSignature},
		"provider's key, our name":  {forge(o{"alg": "EdDSA", "kid": header["kid"], "typ": "at+jwt"}, claims, withEd25519(keys.ed)), BadSignature},
		"claims exchanged":          {good[:strings.Index(good, ".")+1] + encode(claims.with(o{"sub": "bob"})) + good[strings.LastIndex(good, "."):], BadSignature},
		"our key, provider's name":  {forge(header, w.claims(), withEd25519(ring)), UnknownKey},
		"unknown issuer":            {forge(headerRSA, w.claims().with(o{"iss": "https://mallory.example"}), withRSA(keys.rsa)), UnknownIssuer},
		"issuer with a slash":       {forge(headerRSA, w.claims().with(o{"iss": w.idp.issuer() + "/"}), withRSA(keys.rsa)), UnknownIssuer},
		"no issuer":                 {forge(headerRSA, w.claims().with(o{"iss": nil}), withRSA(keys.rsa)), UnknownIssuer},
		"issuer is a list":          {forge(headerRSA, w.claims().with(o{"iss": []string{w.idp.issuer()}}), withRSA(keys.rsa)), Malformed},
		"one part":                  {"abc", Malformed},
		"four parts":                {good + ".x", Malformed},
		"five parts, as encrypted":  {good + ".x.y", Malformed},
		"oversized":                 {good + strings.Repeat("A", MaxTokenBytes), TooLarge},
		"oversized claims":          {forge(header, claims.with(o{"x": strings.Repeat("x", MaxTokenBytes)}), withEd25519(ring)), TooLarge},
		"claim twice":               {forge(header, `{"sub":"amy",`+text(t, claims)[1:], withEd25519(ring)), Malformed},
		"claim twice, escaped":      {forge(header, `{"\u0073ub":"amy",`+text(t, claims)[1:], withEd25519(ring)), Malformed},
		"nested claim twice":        {forge(header, `{"x":{"a":1,"a":2},`+text(t, claims)[1:], withEd25519(ring)), Malformed},
		"header twice":              {forge(`{"alg":"EdDSA",`+text(t, header)[1:], claims, withEd25519(ring)), Malformed},
		"header of another case":    {forge(`{"ALG":"none",`+text(t, header)[1:], claims, withEd25519(ring)), BadHeader},
		"two objects":               {forge(header, text(t, claims)+"{}", withEd25519(ring)), Malformed},
		"a list":                    {forge(header, "[]", withEd25519(ring)), Malformed},
		"null":                      {forge(header, "null", withEd25519(ring)), Malformed},
		"not UTF-8":                 {forge(header, "{\"a\":\"\xff\"}", withEd25519(ring)), Malformed},
		"deeply nested":             {forge(header, `{"a":`+strings.Repeat("[", 500)+strings.Repeat("]", 500)+"}", withEd25519(ring)), Malformed},
	} {
		t.Run(name, func(t *testing.T) {
			w.t = t
			for range 2 { // nothing of it is remembered
				w.refused(tt.token, tt.want)
			}
		})
	}
	w.t = t
	w.refused(good, "")
	w.refused(w.good(), "")
}

// text is the object as JSON.
func text(t *testing.T, m o) string {
	t.Helper()
	b, err := base64.RawURLEncoding.DecodeString(encode(m))
	must(t, err)
	return string(b)
}

// TestNoOtherText: one token has one text. Every cut and every changed character of
// a good one is refused.
func TestNoOtherText(t *testing.T) {
	w := newWorld(t)
	for _, good := range []string{first(w.issue(amy)), w.good()} {
		for i := range len(good) {
			for _, other := range []string{
				good[:i], good[:i] + good[i+1:], good[:i] + "=" + good[i:], good[:i] + "\n" + good[i:], good[:i] + flip(good[i]) + good[i+1:],
			} {
				if p, err := w.verifier.Verify(context.Background(), other); err == nil {
					t.Fatalf("accepted as %v: changed at %d of %d", p, i, len(good))
				}
			}
		}
		for _, other := range []string{good + "=", good + "\n", " " + good, good + " ", "Bearer " + good} {
			w.refused(other, Malformed)
		}
		w.refused(good, "")
	}
}

func first(token string, _ Issued) string { return token }

// flip changes the last bit of a base64url digit: at the end of a part it can be
// one of those that carry nothing.
func flip(c byte) string {
	const digits = "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789-_"
	if at := strings.IndexByte(digits, c); at >= 0 {
		return digits[at^1 : at^1+1]
	}
	return "A"
}

func TestTimes(t *testing.T) {
	w := newWorld(t)
	token, _ := w.issue(Grant{Subject: "amy", Role: domain.RoleAgent, Merchant: "m1", TTL: time.Hour})
	provider := forge(headerRSA, w.claims().with(o{"nbf": monday.Add(time.Minute).Unix()}), withRSA(theirs().rsa))
	for _, tt := range []struct {
		at               time.Duration
		ring, ofProvider Kind
	}{
		{0, "", NotYet},
		{30*time.Second - 1, "", NotYet},
		{30 * time.Second, "", ""},
		{time.Hour + Leeway - 1, "", ""},
		{time.Hour + Leeway, Expired, Expired},
		{time.Hour, "", ""}, // set back: what was found expired is not remembered
		{-Leeway, "", NotYet},
		{-Leeway - time.Second, FromFuture, FromFuture},
		{24 * 365 * time.Hour, Expired, Unavailable}, // the keys are too old, and new ones were asked for a moment ago
	} {
		w.clock.Set(monday.Add(tt.at))
		if tt.ofProvider == Unavailable {
			w.idp.set(func(p *idp) { p.handle = http.NotFound })
		}
		w.refused(token, tt.ring)
		w.refused(provider, tt.ofProvider)
		w.settle() // a refresh that is still under way would bring keys to the next case
	}
}

func TestClaims(t *testing.T) {
	w := newWorld(t)
	now := monday.Unix()
	for name, tt := range map[string]struct {
		change o
		want   Kind
	}{
		"no exp":                {o{"exp": nil}, BadClaims},
		"no iat":                {o{"iat": nil}, BadClaims},
		"exp is text":           {o{"exp": "tomorrow"}, Malformed},
		"exp is a date as text": {o{"exp": monday.Add(time.Hour).Format(time.RFC3339)}, Malformed},
		"exp is null":           {o{"exp": (*int)(nil)}, Malformed},
		"exp below zero":        {o{"exp": -1}, Malformed},
		"exp is huge":           {o{"exp": 1e18}, Malformed},
		"exp overflows":         {o{"exp": 1e300}, Malformed},
		"exp before iat":        {o{"exp": now - 1}, BadClaims},
		"exp at iat":            {o{"exp": now}, BadClaims},
		"lives too long":        {o{"exp": now + 86401}, TooLong},
		"lives exactly so long": {o{"exp": now + 86400}, ""},
		"no aud":                {o{"aud": nil}, WrongAudience},
		"another aud":           {o{"aud": "other"}, WrongAudience},
		"aud is a prefix":       {o{"aud": "ledge"}, WrongAudience},
		"aud in capitals":       {o{"aud": "Ledger"}, WrongAudience},
		"aud is empty":          {o{"aud": []string{}}, WrongAudience},
		"aud of too many":       {o{"aud": strings.Split(strings.Repeat("ledger,", 20), ",")}, WrongAudience},
		"aud is a number":       {o{"aud": 1}, Malformed},
		"aud has a null":        {o{"aud": []any{"ledger", nil}}, Malformed},
		"no subject":            {o{"sub": nil}, BadClaims},
		"subject is a number":   {o{"sub": 17}, BadClaims},
		"subject is an address": {o{"sub": "amy@example.com"}, BadClaims},
		"subject with newline":  {o{"sub": "amy\nplatform"}, BadClaims},
		"subject is too long":   {o{"sub": strings.Repeat("a", domain.MaxIDBytes+1)}, BadClaims},
		"no role":               {o{"amends_role": nil}, BadClaims},
		"unknown role":          {o{"amends_role": "root"}, BadClaims},
		"our name of a role":    {o{"amends_role": "platform"}, BadClaims},
		"two roles":             {o{"amends_role": []string{"support", "ops"}}, BadClaims},
		"role twice":            {o{"amends_role": []string{"support", "support"}}, ""},
		"agent of no merchant":  {o{"amends_merchant": nil}, BadClaims},
		"owner of no merchant":  {o{"amends_merchant": "", "amends_role": "shop-owner"}, BadClaims},
		"platform of none":      {o{"amends_merchant": nil, "amends_role": "ops"}, ""},
		"merchant is a list":    {o{"amends_merchant": []string{"m1"}}, BadClaims},
		"no jti":                {o{"jti": nil}, ""},
		"an ID token":           {o{"aud": "web-client", "nonce": "n"}, WrongAudience},
		"amr is a number":       {o{"amr": 1}, BadClaims},
	} {
		t.Run(name, func(t *testing.T) {
			w.t = t
			w.refused(forge(headerRSA, w.claims().with(tt.change), withRSA(theirs().rsa)), tt.want)
		})
	}
	for typ, want := range map[string]Kind{"logout+jwt": BadHeader, "secevent+jwt": BadHeader, "AT+JWT": "", "JWS": BadHeader} {
		w.refused(forge(headerRSA.with(o{"typ": typ}), w.claims(), withRSA(theirs().rsa)), want)
	}
	// Our own key signs nothing that Issue does not write.
	header, claims, key := w.ours()
	for name, tt := range map[string]struct {
		header, claims o
		want           Kind
	}{
		"as it is":      {nil, nil, ""},
		"another type":  {o{"typ": "JWT"}, nil, BadHeader},
		"more headers":  {o{"x5t": "x"}, nil, BadHeader},
		"no jti":        {nil, o{"jti": nil}, BadClaims},
		"role clock":    {nil, o{"role": "clock"}, BadClaims},
		"no role":       {nil, o{"role": nil}, BadClaims},
		"no merchant":   {nil, o{"merchant": nil}, BadClaims},
		"aud":           {nil, o{"aud": "other"}, WrongAudience},
		"too long":      {nil, o{"exp": monday.Add(MaxTTL + time.Second).Unix()}, TooLong},
		"factor text":   {nil, o{"second_factor_at": "now"}, Malformed},
		"other's claim": {nil, o{"amends_role": "ops"}, ""},
	} {
		t.Run("ring "+name, func(t *testing.T) {
			w.t = t
			w.refused(forge(header.with(tt.header), claims.with(tt.claims), withEd25519(key)), tt.want)
		})
	}
}

func TestBearer(t *testing.T) {
	for _, tt := range []struct {
		headers []string
		token   string
		want    Kind
	}{
		{nil, "", Missing},
		{[]string{"Bearer abc"}, "abc", ""},
		{[]string{"bearer abc"}, "abc", ""},
		{[]string{"Bearer"}, "", Missing},
		{[]string{"Bearer "}, "", Missing},
		{[]string{"Basic YTpi"}, "", Missing},
		{[]string{"Bearer abc", "Bearer def"}, "", Malformed},
	} {
		got, err := Bearer(http.Header{"Authorization": tt.headers})
		if got != tt.token || KindOf(err) != tt.want {
			t.Errorf("%q: %q, %v", tt.headers, got, err)
		}
	}
}

// TestLogSaysNoToken: what is logged of a refusal holds nothing that could be used,
// and can't forge a line.
func TestLogSaysNoToken(t *testing.T) {
	w := newWorld(t)
	good := w.good()
	sig := good[strings.LastIndex(good, ".")+1:]
	var log bytes.Buffer
	logger := slog.New(slog.NewTextHandler(&log, nil))
	for _, token := range []string{
		good + "A", strings.Replace(good, ".", "..", 1), good + "." + good,
		forge(headerRSA.with(o{"kid": "x\nlevel=ERROR"}), w.claims(), withRSA(theirs().rsa)),
		forge(headerRSA, w.claims().with(o{"iss": strings.Repeat("i", 4000)}), withRSA(theirs().rsa)),
	} {
		_, err := w.verifier.Verify(context.Background(), token)
		logger.Info("refused", "why", err)
	}
	out := log.String()
	if strings.Count(out, "\n") != 5 || strings.Contains(out, sig) || strings.Contains(out, sig[:20]) || len(out) > 2000 {
		t.Errorf("log:\n%s", out)
	}
	if !strings.Contains(out, "why.kind=unknown_key") || !strings.Contains(out, "why.kind=malformed") {
		t.Errorf("the log does not say why:\n%s", out)
	}
}

func TestIssuersAreDistinct(t *testing.T) {
	w := newWorld(t)
	if _, err := NewVerifier(Options{Ring: w.ring, Providers: []*Provider{w.provider, w.provider}}); err == nil {
		t.Error("one issuer twice")
	}
	if _, err := NewVerifier(Options{}); err == nil {
		t.Error("no ring")
	}
}
