package route

import (
	"bytes"
	"hash/maphash"
	"net/http"
	"slices"
	"strconv"

	"github.com/danielgtaylor/huma/v2"

	"github.com/amends-ledger/amends/domain"
)

// pathLocks enforce If-Match (RFC 9110, 13.1.1): a change is made only if what it
// changes is what the caller has seen. What is there is asked of the route that shows
// it, and changes with If-Match of the same path wait for each other, on all servers. A change
// without one does not wait, so it protects those who all send it. A tag that is
// marked as weak counts like the one that it was: proxies that compress do that.
type pathLocks struct {
	seed  maphash.Seed
	locks [64]chan struct{}
}

func newPathLocks() pathLocks {
	p := pathLocks{seed: maphash.MakeSeed()}
	for i := range p.locks {
		p.locks[i] = make(chan struct{}, 1)
	}
	return p
}

// withoutTag are paths whose GET does not show what PUT changes.
var withoutTag = map[string]bool{"/v1/merchants/{merchant}/orders/{order}": true}

// takes tells whether changes of a path take If-Match.
func (s *Router) takes(method, path string) bool {
	item := s.OpenAPI().Paths[path]
	return item != nil && item.Get != nil && !withoutTag[path] && (method == http.MethodPut || method == http.MethodPatch || method == http.MethodDelete)
}

// keyed tells whether a route that takes If-Match also takes an idempotency key.
func (s *Router) keyed(method, path string) bool {
	item := s.OpenAPI().Paths[path]
	op := map[string]*huma.Operation{http.MethodPut: item.Put, http.MethodPatch: item.Patch, http.MethodDelete: item.Delete}[method]
	return op != nil && slices.ContainsFunc(op.Parameters, func(p *huma.Param) bool { return p.Name == "Idempotency-Key" })
}

// keyUsed tells whether the idempotency key of a request has a stored answer.
func (s *Router) keyUsed(r *http.Request) (bool, error) {
	key, stream := r.Header.Get("Idempotency-Key"), domain.PlatformStream
	if key == "" {
		return false, nil
	}
	if merchant := r.PathValue("merchant"); merchant != "" {
		stream = domain.MerchantStream(merchant)
	}
	receipt, err := s.Ledger.Lookup(r.Context(), stream, key)
	return receipt.Repeated, err
}

// guard keeps If-Match for one route.
func (s *Router) guard(method, path string, next http.HandlerFunc) http.HandlerFunc {
	return func(w http.ResponseWriter, r *http.Request) {
		wanted := r.Header.Get("If-Match")
		if wanted == "" {
			next(w, r)
			return
		}
		if _, err := s.Identify(r.Context(), r.Header); err != nil { // the route tells who sent no token, and nobody else learns what it takes
			next(w, r)
			return
		}
		if !s.takes(method, path) {
			BadRequest("header.If-Match", "this operation does not support If-Match").Write(w)
			return
		}
		s.HoldBody(w, r, maxBody)
		lock := s.locks.locks[maphash.String(s.locks.seed, r.URL.EscapedPath())%uint64(len(s.locks.locks))]
		select {
		case lock <- struct{}{}:
			defer func() { <-lock }()
		case <-r.Context().Done():
			return // who is gone needs no answer
		}
		release, err := s.Lock(r.Context(), "If-Match "+r.URL.Path)
		if err != nil {
			problemOf(err).Write(w)
			return
		}
		defer release()
		if s.keyed(method, path) { // a retry gets its stored answer, though the first try changed the tag
			switch used, err := s.keyUsed(r); {
			case err != nil:
				problemOf(err).Write(w)
				return
			case used:
				next(w, r)
				return
			}
		}
		now, problem := s.look(r, path)
		switch {
		case problem != nil:
			problem.Write(w)
		case now.status == http.StatusOK && !matches(wanted, now.header.Get("ETag")),
			now.status == http.StatusNotFound && !bytes.Contains(now.body.Bytes(), []byte(NoMerchant().Detail)):
			NewProblem(http.StatusPreconditionFailed, "CHANGED_MEANWHILE", "the resource has changed and no longer matches If-Match", "retrieve the resource again and retry with its new ETag").Write(w)
		case now.status >= http.StatusInternalServerError:
			NewProblem(http.StatusServiceUnavailable, "PRECONDITION_UNKNOWN", "cannot read the resource to evaluate If-Match", "the request had no effect; retry later").Retry(1).Write(w)
		default: // whoever may not see it is told by the route itself
			next(w, r)
		}
	}
}

// look asks for what is there now. A view is asked to hold all of the log first.
func (s *Router) look(r *http.Request, path string) (*heldWriter, *Problem) {
	get := r.Clone(r.Context())
	get.Method, get.Body, get.ContentLength, get.URL.RawQuery = http.MethodGet, http.NoBody, 0, ""
	for _, name := range []string{"If-Match", "If-None-Match", "Content-Type", "Range"} {
		get.Header.Del(name)
	}
	for _, param := range s.OpenAPI().Paths[path].Get.Parameters {
		if param.Name != "min_position" {
			continue
		}
		tail, err := s.Store.Tail(r.Context())
		if err != nil {
			return nil, problemOf(err)
		}
		get.URL.RawQuery = "min_position=" + strconv.FormatUint(uint64(tail), 10)
	}
	held := &heldWriter{header: http.Header{}, status: http.StatusOK}
	s.ServeHTTP(held, get)
	return held, nil
}
