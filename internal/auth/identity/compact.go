package identity

import (
	"bytes"
	"encoding/base64"
	"errors"
	"net/http"
	"slices"
	"strings"

	"github.com/lestrrat-go/jwx/v4/jws/jwsbb"
)

// compact is a token that was taken apart, and nothing of it believed yet.
type compact struct {
	text    string // as it was sent
	alg     string
	kid     string
	typ     string
	headers int // how many
	claims  members
}

// own are header members by which a token would bring its own key (RFC 8725, 3.10),
// change its format, or demand extensions (RFC 7515, 4.1.11). We have none of them.
var own = []string{"jku", "jwk", "x5u", "x5c", "crit", "b64", "zip", "enc", "cty", "epk", "apu", "apv", "p2s", "p2c"}

const maxKidBytes = 128 // the longest kid of the large providers has 43 characters; some use a certificate's hash in hex

// strict refuses what Go's other base64 decoders forgive: bits behind the last
// character, which would give one token several texts.
var strict = base64.RawURLEncoding.Strict()

// Bearer takes the token out of a request's header: exactly one Authorization
// header of the scheme Bearer (RFC 6750, 2.1). Tokens in the query or the body are
// not looked for: addresses end up in logs.
func Bearer(h http.Header) (string, error) {
	all := h.Values("Authorization")
	switch {
	case len(all) == 0:
		return "", refuse(Missing, "no Authorization header")
	case len(all) > 1:
		return "", refuse(Malformed, "%d Authorization headers", len(all))
	}
	scheme, token, _ := strings.Cut(all[0], " ")
	if !strings.EqualFold(scheme, "Bearer") {
		return "", refuse(Missing, "unsupported scheme %s", shown(scheme))
	}
	if token == "" {
		return "", refuse(Missing, "empty token")
	}
	return token, nil
}

// parse reads a token in the compact form (RFC 7515, 7.1), and does not verify it. jws.Parse
// would parse a key that the sender embeds, and has one error for faults that are different Kinds here.
func parse(token string) (*compact, *Refusal) {
	if token == "" {
		return nil, refuse(Missing, "empty token")
	}
	if len(token) > MaxTokenBytes {
		return nil, refuse(TooLarge, "%d bytes", len(token))
	}
	protected, payload, signature, err := jwsbb.SplitCompactString(token)
	if err != nil {
		return nil, refuse(Malformed, "%v", err)
	}
	header, err := decode(protected)
	if err != nil {
		return nil, refuse(Malformed, "header: %v", err)
	}
	c := &compact{text: token, headers: len(header)}
	if r := c.readHeader(header); r != nil {
		return nil, r
	}
	if c.claims, err = decode(payload); err != nil {
		return nil, refuse(Malformed, "claims: %v", err)
	}
	if b, err := bytesOf(signature); err != nil || len(b) == 0 {
		return nil, refuse(Malformed, "signature: empty or not base64url")
	}
	return c, nil
}

func (c *compact) readHeader(header members) *Refusal {
	for _, name := range own {
		if _, there := header[name]; there {
			return refuse(BadHeader, "header %s", name)
		}
	}
	for name, to := range map[string]*string{"alg": &c.alg, "kid": &c.kid, "typ": &c.typ} {
		var err error
		if *to, err = header.text(name); err != nil {
			return refuse(Malformed, "header: %v", err)
		}
	}
	switch {
	case !slices.Contains(algorithms, c.alg): // none and all of HS* among them
		return refuse(BadAlgorithm, "algorithm %s", shown(c.alg))
	case c.kid == "":
		return refuse(BadHeader, "no kid")
	case len(c.kid) > maxKidBytes:
		return refuse(BadHeader, "kid of %d bytes", len(c.kid))
	}
	return nil
}

func decode(segment []byte) (members, error) {
	b, err := bytesOf(segment)
	if err != nil {
		return nil, err
	}
	return object(b)
}

// bytesOf decodes base64url without padding. The decoder would skip line breaks.
func bytesOf(segment []byte) ([]byte, error) {
	if bytes.ContainsAny(segment, "\r\n") {
		return nil, errors.New("contains a line break")
	}
	return strict.AppendDecode(nil, segment)
}
