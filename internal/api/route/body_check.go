package route

import (
	"net/http"
	"reflect"
	"slices"
	"sync"

	"github.com/danielgtaylor/huma/v2"
	"github.com/danielgtaylor/huma/v2/adapters/humago"
)

// withBodyCheck validates a JSON body with its Shape in place of huma, which would decode it twice.
func (s *Router) withBodyCheck(api huma.API, op huma.Operation) huma.Operation {
	limit := op.MaxBodyBytes
	op.MaxBodyBytes-- // HoldBody cuts a body at the limit, so huma must refuse that size
	op.SkipValidateBody = true
	shapeOf := bodyShape(api, nil)
	op.Middlewares = append(slices.Clip(op.Middlewares), func(hc huma.Context, next func(huma.Context)) {
		shape := shapeOf(hc)
		if shape == nil {
			next(hc)
			return
		}
		if body := s.jsonBody(hc, limit); len(body) > 0 {
			if p := shape.Check(body); p != nil {
				writeProblem(hc, p)
				return
			}
		}
		next(hc)
	}, withProblems)
	return op
}

// bodyShape returns the shape of one operation's JSON body, or nil if it takes none. That is prepared at the first
// request, since huma derives the schema after it has taken the middlewares.
func bodyShape(api huma.API, t reflect.Type) func(huma.Context) *Shape {
	var once sync.Once
	var shape *Shape
	return func(hc huma.Context) *Shape {
		once.Do(func() {
			if declared := hc.Operation().RequestBody; declared != nil && declared.Content["application/json"] != nil {
				shape = NewShape(api.OpenAPI().Components.Schemas, declared.Content["application/json"].Schema, t)
			}
		})
		return shape
	}
}

// jsonBody returns nothing for a body that is absent, incomplete, too large or not JSON: huma reports those.
func (s *Router) jsonBody(hc huma.Context, limit int64) []byte {
	r, w := humago.Unwrap(hc)
	if r.Body == nil || r.Body == http.NoBody || !s.IsJSON(r.Header.Get("Content-Type")) {
		return nil
	}
	if r.ContentLength == 0 { // a request that was built in this process may still have a body
		r.ContentLength = -1
	}
	s.HoldBody(w, r, limit)
	return HeldBody(r, limit)
}

// IsJSON reports whether a body with this Content-Type is read as JSON.
func (s *Router) IsJSON(contentType string) bool {
	return contentType == "application/json" || s.api.Unmarshal(contentType, []byte("0"), new(int)) == nil
}
