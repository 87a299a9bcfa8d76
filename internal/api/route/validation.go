package route

import (
	"net/http"
	"net/netip"
	"net/url"
	"reflect"
	"slices"
	"strings"
	"unicode"
	"unicode/utf8"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/text/oneline"
)

// readable is what is wrong with a request's line and header, whatever the route;
// nil if nothing is. Texts that no database takes, and what two readers would take
// for two different things, get no further. It allocates nothing for a plain request.
func readable(r *http.Request) *Problem {
	path, order, _ := strings.Cut(r.URL.Path, "/orders/") // package orderno judges an order's number
	if !Printable(path) || !oneline.Valid(order) {
		return BadRequest("path", "contains an invalid or non-printable character")
	}
	if p := readableQuery(r.URL.RawQuery); p != nil {
		return p
	}
	if how := r.Header.Get("Content-Encoding"); how != "" && how != "identity" {
		return NewProblem(http.StatusUnsupportedMediaType, "UNSUPPORTED_MEDIA_TYPE", "encoded request bodies are not supported", "send the body uncompressed, without Content-Encoding")
	}
	for _, name := range SingleHeaders {
		if values := r.Header[name]; len(values) > 1 {
			return BadRequest("header."+name, "must appear only once")
		} else if len(values) == 1 && !plainText(values[0]) && !(named(r, name) && Printable(values[0])) {
			return BadRequest("header."+name, "must contain only printable ASCII characters")
		}
	}
	return nil
}

// SingleHeaders are headers that decide what is done, in their canonical form: of two of them
// one would be ignored.
var SingleHeaders = []string{"Idempotency-Key", ActorHeader, SessionHeader, "If-Match", "If-None-Match", "Last-Event-Id", "Range"}

// named tells whether a header may have the name that somebody gave an account, or, of the
// folder's owner, a key: such as agent/小明, in UTF-8.
func named(r *http.Request, header string) bool {
	return header == ActorHeader || header == "Idempotency-Key" && owned(r.Context())
}

// readableQuery allows every parameter once. joinRepeated has merged the values of lists.
func readableQuery(raw string) *Problem {
	if raw == "" {
		return nil
	}
	q, err := url.ParseQuery(raw)
	if err != nil {
		return BadRequest("query", "invalid URL encoding")
	}
	for name, values := range q {
		switch {
		case !Printable(name) || slices.ContainsFunc(values, func(v string) bool { return !oneline.Valid(v) }):
			return BadRequest("query", "contains an invalid or non-printable character")
		case name == "dry_run" && values[0] == "": // an unset variable must not make it the real thing
			return BadRequest("query.dry_run", "must be true or false")
		case len(values) > 1:
			return BadRequest("query."+name, "takes one value, so it must appear only once")
		}
	}
	return nil
}

// Printable tells whether a text is UTF-8 without characters that don't print.
func Printable(s string) bool {
	return utf8.ValidString(s) && strings.IndexFunc(s, func(c rune) bool { return !unicode.IsPrint(c) }) < 0
}

// plainText tells whether a text is of printable ASCII characters and blanks.
func plainText(s string) bool {
	return strings.IndexFunc(s, func(c rune) bool { return c < ' ' || c > '~' }) < 0
}

// actorIn is whom a platform acts for, by the header's text. The ledger writes it
// into events, so it is what an account's id may be.
func actorIn(text string) (domain.Actor, *Problem) {
	as := domain.ParseActor(text)
	if len(as.ID) > domain.MaxIDBytes || len(as.Role) > domain.MaxReasonBytes {
		return as, BadRequest("header."+ActorHeader, "the value is too long")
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

// listParameters returns the query parameters of an input type that take several values.
func listParameters(input reflect.Type) (names []string) {
	for _, f := range reflect.VisibleFields(input) {
		if name, _, _ := strings.Cut(f.Tag.Get("query"), ","); name != "" && f.Type.Kind() == reflect.Slice {
			names = append(names, name)
		}
	}
	return names
}

// joinRepeated rewrites status=A&status=B as status=A,B for the given parameters, since
// generated clients send either form. readableQuery refuses any other repeated parameter.
func joinRepeated(u *url.URL, lists []string) {
	if len(lists) == 0 || !strings.Contains(u.RawQuery, "&") {
		return
	}
	query, err := url.ParseQuery(u.RawQuery)
	if err != nil {
		return // readableQuery reports it
	}
	for _, name := range lists {
		if values := query[name]; len(values) > 1 {
			query.Set(name, strings.Join(values, ","))
			u.RawQuery = query.Encode()
		}
	}
}
