package route

import (
	"bytes"
	"net/http"
	"slices"

	"github.com/danielgtaylor/huma/v2"
	"github.com/danielgtaylor/huma/v2/adapters/humago"
)

const (
	// smallBody is the size up to which a body is cheap to decode, whatever it contains.
	smallBody = 4 << 10
	// maxUntyped limits the values of a body for which its schema states no limit. The largest
	// policy has fewer.
	maxUntyped = 5_000
)

// withBodyCheck validates a large JSON body before huma decodes it into maps, which can take a
// hundred times its size. On routes for bulk data, this replaces huma's validation. Small bodies
// are checked too if an embedding program's error type would swallow what huma finds.
func (s *Router) withBodyCheck(api huma.API, op huma.Operation) huma.Operation {
	limit, bulk := op.MaxBodyBytes, op.MaxBodyBytes > maxBody
	op.MaxBodyBytes-- // HoldBody cuts a body at the limit, so huma must refuse that size
	op.SkipValidateBody = op.SkipValidateBody || bulk
	op.Middlewares = append(slices.Clip(op.Middlewares), func(hc huma.Context, next func(huma.Context)) {
		r, w := humago.Unwrap(hc)
		declared := hc.Operation().RequestBody
		if declared == nil || declared.Content["application/json"] == nil {
			next(hc)
			return
		}
		if bulk && r.ContentLength == 0 { // a request that was built in this process may still have a body
			r.ContentLength = -1
			s.HoldBody(w, r, limit)
		}
		body := HeldBody(r, limit)
		checked := len(body) > smallBody || bulk || s.checksAllBodies
		if checked && len(body) > 0 && s.IsJSON(r.Header.Get("Content-Type")) {
			if p := CheckJSON(api.OpenAPI().Components.Schemas, declared.Content["application/json"].Schema, body); p != nil {
				writeProblem(hc, p)
				return
			}
		}
		next(hc)
	}, withProblems)
	return op
}

// IsJSON reports whether a body with this Content-Type is read as JSON.
func (s *Router) IsJSON(contentType string) bool {
	return s.api.Unmarshal(contentType, []byte("0"), new(int)) == nil
}

// HeldBody returns what HoldBody has read, or nil if the body is incomplete or reaches the limit.
func HeldBody(r *http.Request, limit int64) []byte {
	held, _ := r.Body.(heldBody)
	if whole, ok := held.Reader.(*bytes.Buffer); ok && int64(whole.Len()) < limit {
		return whole.Bytes()
	}
	return nil
}
