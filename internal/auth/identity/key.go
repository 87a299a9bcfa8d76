package identity

import (
	"crypto"
	"crypto/ecdsa"
	"crypto/ed25519"
	"crypto/elliptic"
	"crypto/rsa"
	"errors"
	"fmt"
	"slices"

	"github.com/lestrrat-go/jwx/v4/jwa"
	"github.com/lestrrat-go/jwx/v4/jwk"
	"github.com/lestrrat-go/jwx/v4/jws"
)

// algorithms are all that a configuration may allow: asymmetric ones, so that who
// can check a token can't make one. EdDSA is Ed25519, also under its newer name of
// RFC 9864.
var algorithms = []string{"RS256", "RS384", "RS512", "PS256", "PS384", "PS512", "ES256", "ES384", "ES512", "EdDSA", "Ed25519"}

// DefaultAlgorithms are allowed where a provider's configuration says nothing: what
// the large providers sign with.
var DefaultAlgorithms = []string{"RS256", "PS256", "ES256", "EdDSA", "Ed25519"}

const (
	// maxRSABits bounds the work of one signature: a set that somebody else
	// writes could otherwise hold a key that takes seconds. The least, 2048 bits,
	// is what the library enforces.
	maxRSABits = 8192
	// maxKeys bounds the keys of one issuer. Providers have two to a dozen.
	maxKeys = 64
)

// publicKey is a key that an issuer signs with, and the algorithms that it may be
// used for: the key decides, not the token. It never changes, so that the same
// pointer means the same key.
type publicKey struct {
	kid        string
	algs       []string
	raw        any    // ed25519.PublicKey, *rsa.PublicKey or *ecdsa.PublicKey
	thumbprint []byte // RFC 7638; set for a provider's key
}

// verify checks the token's signature with the key, and nothing else.
func (k *publicKey) verify(c *compact) *Refusal {
	if !slices.Contains(k.algs, c.alg) {
		return refuse(BadAlgorithm, "key %s does not support algorithm %s", shown(k.kid), c.alg)
	}
	alg, ok := jwa.LookupSignatureAlgorithm(c.alg)
	if !ok || alg.IsSymmetric() {
		return refuse(BadAlgorithm, "algorithm %s", shown(c.alg))
	}
	if _, err := jws.Verify([]byte(c.text), jws.WithKey(alg, k.raw), jws.WithCompact()); err != nil {
		return refuse(BadSignature, "key %s", shown(k.kid))
	}
	return nil
}

// parseKeys reads a key set (RFC 7517, 5) that somebody else wrote. Keys that are
// not for checking signatures, that have no kid, or that are unknown to us are left
// out, as that chapter asks; of two with the same kid both are, since nobody can
// tell which one a token means.
func parseKeys(b []byte, allowed []string) (map[string]*publicKey, error) {
	// jwk.Parse alone would accept a single key in place of a set, and any nesting.
	document, err := object(b)
	if err != nil {
		return nil, fmt.Errorf("key set: %w", err)
	}
	if document["keys"] == nil {
		return nil, errors.New("key set: missing keys array")
	}
	set, err := jwk.Parse(b, jwk.WithMaxKeys(maxKeys), jwk.WithIgnoreParseError(true))
	if err != nil {
		return nil, fmt.Errorf("key set: %.200q", err) // it may quote the provider's text
	}
	keys, twice := map[string]*publicKey{}, map[string]bool{}
	for _, parsed := range set.All() {
		k := signatureKey(parsed, allowed)
		if k == nil {
			continue
		}
		if twice[k.kid] = keys[k.kid] != nil || twice[k.kid]; twice[k.kid] {
			delete(keys, k.kid)
			continue
		}
		keys[k.kid] = k
	}
	if len(keys) == 0 {
		return nil, errors.New("key set: no usable key")
	}
	return keys, nil
}

// signatureKey returns nil for a key that may verify none of the allowed algorithms.
func signatureKey(parsed jwk.Key, allowed []string) *publicKey {
	kid, _ := parsed.KeyID()
	if kid == "" || len(kid) > maxKidBytes {
		return nil
	}
	if use, there := parsed.KeyUsage(); there && use != "sig" {
		return nil
	}
	if ops, there := parsed.KeyOps(); there && !slices.Contains(ops, jwk.KeyOpVerify) {
		return nil
	}
	raw, err := jwk.Export[any](parsed)
	if err != nil {
		return nil
	}
	algs := algorithmsOf(raw)
	if alg, there := parsed.Algorithm(); there {
		algs = slices.DeleteFunc(algs, func(a string) bool { return a != alg.String() })
	}
	algs = slices.DeleteFunc(algs, func(a string) bool { return !slices.Contains(allowed, a) })
	thumbprint, err := parsed.Thumbprint(crypto.SHA256)
	if err != nil || len(algs) == 0 {
		return nil
	}
	return &publicKey{kid: kid, algs: algs, raw: raw, thumbprint: thumbprint}
}

// algorithmsOf are those that a public key can be used for. Everything else has
// none: shared secrets, and private keys that somebody published by mistake.
func algorithmsOf(raw any) []string {
	switch k := raw.(type) {
	case ed25519.PublicKey:
		return []string{"EdDSA", "Ed25519"}
	case *rsa.PublicKey:
		if k.N.BitLen() > maxRSABits {
			return nil
		}
		return []string{"RS256", "RS384", "RS512", "PS256", "PS384", "PS512"}
	case *ecdsa.PublicKey:
		switch k.Curve {
		case elliptic.P256():
			return []string{"ES256"}
		case elliptic.P384():
			return []string{"ES384"}
		case elliptic.P521():
			return []string{"ES512"}
		}
	}
	return nil
}
