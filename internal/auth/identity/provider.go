package identity

import (
	"context"
	"errors"
	"fmt"
	"net"
	"net/http"
	"net/url"
	"slices"
	"strings"
	"time"

	"github.com/amends-ledger/amends/internal/clock"
)

// ProviderOptions configure an identity provider. Its tokens must be access tokens
// in the form of JWTs (RFC 9068, or what OpenID Connect providers issue).
type ProviderOptions struct {
	Name     string // short; the principal's method is "oidc:" and this
	Issuer   string // its iss, exactly; an https address
	Audience string // what its tokens call this ledger; exactly
	// KeysURL is where its keys are; default is what its discovery document says,
	// at Issuer + "/.well-known/openid-configuration".
	KeysURL    string
	Algorithms []string      // allowed ones; default DefaultAlgorithms
	Longest    time.Duration // a token may live, default a day, at most MaxTTL
	Mapping    Mapping
	Clock      clock.Clock  // default the machine's
	Client     *http.Client // default one that trusts the machine's roots; redirects are never followed
}

// defaultLongest: providers issue tokens for an hour, some for a day.
const defaultLongest = 24 * time.Hour

// Provider is an identity provider whose tokens count. Its methods may be called
// concurrently. It asks for nothing before the first token comes.
type Provider struct {
	o    ProviderOptions
	keys *keySet
}

// NewProvider checks a configuration. It does not use the network.
func NewProvider(o ProviderOptions) (*Provider, error) {
	p, err := newProvider(o)
	if err != nil {
		return nil, fmt.Errorf("configure provider %q: %w", o.Name, err)
	}
	return p, nil
}

func newProvider(o ProviderOptions) (*Provider, error) {
	switch {
	case o.Name == "" || strings.Trim(o.Name, "abcdefghijklmnopqrstuvwxyz0123456789-") != "":
		return nil, errors.New("name must contain only a-z, digits and -")
	case o.Audience == "":
		return nil, errors.New("audience is required: set it to the aud value of the provider's tokens")
	case o.Longest < 0 || o.Longest > MaxTTL:
		return nil, fmt.Errorf("the maximum token lifetime must not exceed %v", MaxTTL)
	}
	if err := checkAddress(o.Issuer); err != nil {
		return nil, fmt.Errorf("issuer: %w", err)
	}
	if o.KeysURL != "" {
		if err := checkAddress(o.KeysURL); err != nil {
			return nil, fmt.Errorf("JWKS URL: %w", err)
		}
	}
	if len(o.Algorithms) == 0 {
		o.Algorithms = DefaultAlgorithms
	}
	for _, a := range o.Algorithms {
		if !slices.Contains(algorithms, a) {
			return nil, fmt.Errorf("unsupported algorithm %s; use one of: %s", a, strings.Join(algorithms, ", "))
		}
	}
	if o.Longest == 0 {
		o.Longest = defaultLongest
	}
	if o.Clock == nil {
		o.Clock = clock.Real{}
	}
	var err error
	if o.Mapping, err = o.Mapping.complete(); err != nil {
		return nil, err
	}
	p := &Provider{o: o}
	f := fetcher{client: careful(o.Client), issuer: o.Issuer, keysURL: o.KeysURL, allowed: o.Algorithms}
	p.keys = &keySet{fetch: f.keys, timeout: FetchTimeout}
	return p, nil
}

// checkAddress requires https, except where nothing leaves the machine. Keys that
// came in the clear could be anybody's.
func checkAddress(address string) error {
	u, err := url.Parse(address)
	if err != nil || u.Host == "" || u.User != nil || u.Fragment != "" {
		return fmt.Errorf("invalid URL %s", shown(address))
	}
	ip := net.ParseIP(u.Hostname())
	local := u.Hostname() == "localhost" || ip != nil && ip.IsLoopback()
	if u.Scheme != "https" && !(u.Scheme == "http" && local) {
		return fmt.Errorf("URL %s must start with https://", shown(address))
	}
	return nil
}

func (p *Provider) name() string { return p.o.Issuer }

func (p *Provider) find(ctx context.Context, now time.Time, kid string) (*publicKey, *Refusal) {
	return p.keys.find(ctx, now, kid)
}

// types of tokens that may be an access token. An ID token is "JWT" too: what keeps
// it out is its audience, which is the client's.
var types = []string{"", "jwt", "at+jwt", "application/at+jwt"}

func (p *Provider) read(c *compact) (Principal, lifetime, *Refusal) {
	if !slices.Contains(types, strings.ToLower(c.typ)) {
		return Principal{}, lifetime{}, refuse(BadHeader, "type %s", shown(c.typ))
	}
	if no := checkAudience(c.claims, p.o.Audience); no != nil {
		return Principal{}, lifetime{}, no
	}
	life, no := readLifetime(c.claims, p.o.Longest)
	if no != nil {
		return Principal{}, life, no
	}
	who, no := p.o.Mapping.read(c.claims)
	who.Method = methodProvider + p.o.Name
	return who, life, no
}

// Name is the provider's configured name.
func (p *Provider) Name() string { return p.o.Name }

// Ready is why the provider's tokens can't be checked now, nil if they can. It gets
// the keys if there are none, for at most FetchTimeout.
func (p *Provider) Ready(ctx context.Context) error {
	// No key has this name, so either the keys are there or they can't be had.
	_, no := p.keys.find(ctx, p.o.Clock.Now(), "")
	switch {
	case no.Kind != Unavailable:
		return nil
	case no.Err == nil:
		return fmt.Errorf("get keys of provider %s: %s", p.o.Name, no.Detail)
	}
	return fmt.Errorf("get keys of provider %s: %s: %w", p.o.Name, no.Detail, no.Err)
}
