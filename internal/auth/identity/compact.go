package identity

import (
	"encoding/base64"
	"net/http"
	"slices"
	"strings"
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

// parse takes a token apart (RFC 7515, 7.1: the compact form only). jwx checks only
// the signature: its jwt.Parse accepts a claim given twice, a date as a string, and several
// texts of one token.
func parse(token string) (*compact, *Refusal) {
	if token == "" {
		return nil, refuse(Missing, "empty token")
	}
	if len(token) > MaxTokenBytes {
		return nil, refuse(TooLarge, "%d bytes", len(token))
	}
	parts := strings.Split(token, ".")
	if len(parts) != 3 {
		return nil, refuse(Malformed, "segments: %d, expected 3", len(parts))
	}
	header, r := decode("header", parts[0])
	if r != nil {
		return nil, r
	}
	c := &compact{text: token, headers: len(header)}
	if r := c.readHeader(header); r != nil {
		return nil, r
	}
	if c.claims, r = decode("claims", parts[1]); r != nil {
		return nil, r
	}
	if parts[2] == "" {
		return nil, refuse(Malformed, "no signature")
	}
	if _, r := bytesOf("signature", parts[2]); r != nil {
		return nil, r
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

func decode(what, part string) (members, *Refusal) {
	b, r := bytesOf(what, part)
	if r != nil {
		return nil, r
	}
	m, err := object(b)
	if err != nil {
		return nil, refuse(Malformed, "%s: %v", what, err)
	}
	return m, nil
}

// bytesOf decodes base64url without padding. The decoder would skip line breaks.
func bytesOf(what, part string) ([]byte, *Refusal) {
	if strings.ContainsAny(part, "\r\n") {
		return nil, refuse(Malformed, "%s: contains a line break", what)
	}
	b, err := strict.DecodeString(part)
	if err != nil {
		return nil, refuse(Malformed, "%s: not base64url", what)
	}
	return b, nil
}
