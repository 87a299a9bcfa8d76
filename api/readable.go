package api

import (
	"net/http"
	"net/netip"
	"net/url"
	"slices"
	"strings"
	"unicode"
	"unicode/utf8"

	"github.com/amends-ledger/amends/domain"
)

// readable is what is wrong with a request's line and header, whatever the route;
// nil if nothing is. Texts that no database takes, and what two readers would take
// for two different things, get no further. It allocates nothing for a plain request.
func readable(r *http.Request) *problem {
	if !printable(r.URL.Path) {
		return badRequest("path", "contains an invalid or non-printable character")
	}
	if p := readableQuery(r.URL.RawQuery); p != nil {
		return p
	}
	if how := r.Header.Get("Content-Encoding"); how != "" && how != "identity" {
		return newProblem(http.StatusUnsupportedMediaType, "UNSUPPORTED_MEDIA_TYPE", "encoded request bodies are not supported", "send the body uncompressed, without Content-Encoding")
	}
	for _, name := range single {
		if values := r.Header[name]; len(values) > 1 {
			return badRequest("header."+name, "must appear only once")
		} else if len(values) == 1 && !plainText(values[0]) && !(named(r, name) && printable(values[0])) {
			return badRequest("header."+name, "must contain only printable ASCII characters")
		}
	}
	return nil
}

// single are headers that decide what is done, in their canonical form: of two of them
// one would be ignored.
var single = []string{"Idempotency-Key", actorHeader, "If-Match", "If-None-Match", "Last-Event-Id", "Range"}

// named tells whether a header may have the name that somebody gave an account, or, of the
// folder's owner, a key: such as agent/小明, in UTF-8.
func named(r *http.Request, header string) bool {
	return header == actorHeader || header == "Idempotency-Key" && owned(r.Context())
}

// readableQuery allows every parameter once. joinRepeated has merged the values of lists.
func readableQuery(raw string) *problem {
	if raw == "" {
		return nil
	}
	q, err := url.ParseQuery(raw)
	if err != nil {
		return badRequest("query", "invalid URL encoding")
	}
	for name, values := range q {
		switch {
		case !printable(name) || slices.ContainsFunc(values, func(v string) bool { return !printable(v) }):
			return badRequest("query", "contains an invalid or non-printable character")
		case len(values) > 1:
			return badRequest("query."+name, "takes one value, so it must appear only once")
		}
	}
	return nil
}

// printable tells whether a text is UTF-8 without characters that don't print.
func printable(s string) bool {
	return utf8.ValidString(s) && strings.IndexFunc(s, func(c rune) bool { return !unicode.IsPrint(c) }) < 0
}

// plainText tells whether a text is of printable ASCII characters and blanks.
func plainText(s string) bool {
	return strings.IndexFunc(s, func(c rune) bool { return c < ' ' || c > '~' }) < 0
}

// actorIn is whom a platform acts for, by the header's text. The ledger writes it
// into events, so it is what an account's id may be.
func actorIn(text string) (domain.Actor, *problem) {
	as := domain.ParseActor(text)
	if len(as.ID) > domain.MaxIDBytes || len(as.Role) > domain.MaxReasonBytes {
		return as, badRequest("header."+actorHeader, "the value is too long")
	}
	return as, nil
}

// stranger is the address whose refused tokens are counted: "" for one of this
// machine, behind which a proxy may speak for everybody.
func stranger(r *http.Request) string {
	ip, err := netip.ParseAddrPort(r.RemoteAddr)
	if err != nil || ip.Addr().Unmap().IsLoopback() {
		return ""
	}
	return r.RemoteAddr
}
