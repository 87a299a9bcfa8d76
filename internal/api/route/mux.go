package route

import (
	"net/http"
	"net/url"
	"path"
	"slices"
	"strings"
)

// verbs are the last part of paths such as /payouts/P1:confirm. http.ServeMux knows
// no wildcard within a segment, so that the verb is a segment of its own there.
var verbs = []string{
	"accept", "approve", "batch", "book", "cancel", "check", "close", "confirm", "disable", "enable", "erase", "rebuild", "reject", "renew", "replay", "resend", "resolve", "resume", "reveal", "review",
	"fetch-receipt", "reissue-link", "revoke-link", "show-link",
	"settle", "step-up", "suspend", "switch", "test", "verify",
}

// HandleFunc registers a pattern such as "POST /v1/payouts/{id}:confirm".
func (s *Router) HandleFunc(pattern string, handler func(http.ResponseWriter, *http.Request)) {
	switch method, of, _ := strings.Cut(pattern, " "); {
	case method != http.MethodGet:
		handler = s.guard(method, of, handler)
	case !s.streams[pattern]:
		handler = conditional(handler)
	}
	s.mux.HandleFunc(splitVerb(pattern), handler)
}

// ServeHTTP splits the verb off a POST's path and hands the request on. The request
// keeps its own URL for everybody who was given it before.
func (s *Router) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	// http.ServeMux answers a path with dots, double slashes or nothing with a
	// redirect, and asks nobody for a token first.
	raw := r.URL.EscapedPath()
	if raw != cleaned(raw) {
		s.unknownRoute(w, r)
		return
	}
	if r.Method == http.MethodPost {
		if split := splitVerb(raw); split != raw {
			r = r.Clone(r.Context())
			r.URL.Path, r.URL.RawPath = splitVerb(r.URL.Path), split
		}
	}
	s.mux.ServeHTTP(w, r)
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

// unknownRoute answers what no route takes; allowed are the methods that the path has.
// Without a token nobody learns which paths and methods there are.
func (s *Router) unknownRoute(w http.ResponseWriter, r *http.Request, allowed ...string) {
	if owned(r.Context()) { // a verb of another release
		NewProblem(http.StatusNotFound, "NO_ROUTE", "no route for "+r.Method+" "+whole(r.URL.Path), "").Write(w)
		return
	}
	if _, err := s.Identify(r.Context(), r.Header); err != nil {
		s.unidentified(r, err).Write(w)
		return
	}
	p := NotFound("no route for " + r.Method + " " + whole(r.URL.Path))
	p.Hint = "see /docs, which starts with the common operations: service, agents, quotas, payouts and wallet"
	if len(allowed) > 0 {
		w.Header().Set("Allow", strings.Join(append(allowed, http.MethodOptions), ", "))
		if r.Method == http.MethodOptions {
			w.WriteHeader(http.StatusNoContent)
			return
		}
		p = NewProblem(http.StatusMethodNotAllowed, "METHOD_NOT_ALLOWED", p.Detail, "allowed methods: "+strings.Join(allowed, ", "))
	}
	p.Write(w)
}

// methods are what a path may be asked with.
var methods = []string{http.MethodGet, http.MethodHead, http.MethodPost, http.MethodPut, http.MethodPatch, http.MethodDelete}

// elsewhere answers what no route takes: with the methods that the path has, if any.
func (s *Router) elsewhere(w http.ResponseWriter, r *http.Request) {
	var allowed []string
	for _, method := range methods {
		path := whole(r.URL.EscapedPath())
		if method == http.MethodPost {
			path = splitVerb(path)
		}
		at, err := url.ParseRequestURI(path)
		if err != nil {
			continue // no route has it
		}
		if _, pattern := s.mux.Handler(&http.Request{Method: method, URL: at, Host: r.Host}); pattern != "/" {
			allowed = append(allowed, method)
		}
	}
	s.unknownRoute(w, r, allowed...)
}

// whole is a path as it was before splitVerb.
func whole(p string) string {
	if at := strings.LastIndex(p, "/:"); at >= 0 {
		return p[:at] + p[at+1:]
	}
	return p
}
