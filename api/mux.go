package api

import (
	"net/http"
	"path"
	"slices"
	"strings"
	"sync"

	"github.com/danielgtaylor/huma/v2"
	"github.com/danielgtaylor/huma/v2/adapters/humago"
)

// verbs are the last part of paths such as /payouts/P1:confirm. http.ServeMux knows
// no wildcard within a segment, so that the verb is a segment of its own there.
var verbs = []string{
	"accept", "approve", "batch", "book", "cancel", "check", "close", "confirm", "disable", "enable", "erase", "rebuild", "reject", "renew", "replay", "resend", "resolve", "resume", "reveal",
	"fetch-receipt", "reissue-link", "revoke-link", "show-link",
	"settle", "step-up", "suspend", "switch", "test", "verify",
}

// verbMux is a ServeMux for paths with verbs.
type verbMux struct {
	mux     *http.ServeMux
	streams map[string]bool // "GET /v1/events": answers without an end, that nothing may hold back
	pre     *preconditions
	unknown func(w http.ResponseWriter, r *http.Request, allowed ...string)
}

// HandleFunc registers a pattern such as "POST /v1/payouts/{id}:confirm".
func (m verbMux) HandleFunc(pattern string, handler func(http.ResponseWriter, *http.Request)) {
	switch method, of, _ := strings.Cut(pattern, " "); {
	case method != http.MethodGet:
		handler = m.pre.guard(method, of, m, handler)
	case !m.streams[pattern]:
		handler = conditional(handler)
	}
	m.mux.HandleFunc(splitVerb(pattern), handler)
}

// ServeHTTP splits the verb off a POST's path and hands the request on. The request
// keeps its own URL for everybody who was given it before.
func (m verbMux) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	// http.ServeMux answers a path with dots, double slashes or nothing with a
	// redirect, and asks nobody for a token first.
	if raw := r.URL.EscapedPath(); raw != cleaned(raw) {
		m.unknown(w, r)
		return
	}
	if r.Method == http.MethodPost {
		if split := splitVerb(r.URL.EscapedPath()); split != r.URL.EscapedPath() {
			r = r.Clone(r.Context())
			r.URL.Path, r.URL.RawPath = splitVerb(r.URL.Path), split
		}
	}
	m.mux.ServeHTTP(w, r)
}

// route makes a route, with make, for its operation: see Options.Brief.
func (s *Server) route(op huma.Operation, make func(huma.API)) {
	if !s.o.Brief {
		make(s.api)
		return
	}
	made := sync.OnceValue(func() http.HandlerFunc {
		var one oneRoute
		c := config(s.o.Version)
		c.OpenAPIPath = ""
		make(huma.NewAPI(c, humago.NewAdapter(&one, "")))
		return one.HandlerFunc
	})
	s.mux.HandleFunc(op.Method+" "+op.Path, func(w http.ResponseWriter, r *http.Request) { made()(w, r) })
}

// oneRoute is a mux for a single route, whose path another has matched.
type oneRoute struct{ http.HandlerFunc }

// HandleFunc implements humago.Mux.
func (o *oneRoute) HandleFunc(_ string, handler func(http.ResponseWriter, *http.Request)) {
	o.HandlerFunc = handler
}

// splitVerb makes a segment of a verb at the end of a path.
func splitVerb(p string) string {
	at := strings.LastIndexByte(p, ':')
	if at < 0 || !slices.Contains(verbs, p[at+1:]) {
		return p
	}
	return p[:at] + "/:" + p[at+1:]
}

// cleaned is a path as http.ServeMux wants it.
func cleaned(p string) string {
	if p == "" || p[0] != '/' {
		return "/" + p
	}
	if !strings.Contains(p, "//") && !strings.Contains(p, "/.") {
		return p
	}
	clean := path.Clean(p)
	if strings.HasSuffix(p, "/") && clean != "/" {
		clean += "/"
	}
	return clean
}
