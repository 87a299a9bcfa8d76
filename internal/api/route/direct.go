package route

import (
	"bytes"
	"context"
	"errors"
	"net/http"
	"reflect"
	"strconv"
	"unicode/utf8"

	"github.com/danielgtaylor/huma/v2"
	"github.com/danielgtaylor/huma/v2/adapters/humago"
)

// responseRoom is what the usual response of a direct route needs.
const responseRoom = 2 << 10

var jsonContent = []string{"application/json"} // net/http only reads it

// AddDirect is Add for a command that is most of a busy server's work, so that huma's reflection would show. Its Shape
// reads the body B. handle appends the response to its last argument, and the OpenAPI document describes that as R.
//
// huma only refuses the requests that have a wrong parameter or no JSON body, as it does on every route.
func AddDirect[B, R any](s *Router, op huma.Operation, handle func(context.Context, *Call, *ChangeInput[B], []byte) (*Written[[]byte], error)) {
	var shapeOf func(huma.Context) *Shape
	op = s.withAdmission(op, reflect.TypeFor[ChangeInput[B]](), func(ctx context.Context, hc huma.Context, refuse func(huma.Context)) {
		r, _ := humago.Unwrap(hc)
		var in ChangeInput[B]
		in.Merchant, in.Key = r.PathValue("merchant"), r.Header.Get("Idempotency-Key")
		body := s.jsonBody(hc, op.MaxBodyBytes)
		if len(body) == 0 || !hasValidParameters(r, hc.Operation(), in.Merchant, in.Key) {
			toHuma(ctx, hc, refuse)
			return
		}
		if p := shapeOf(hc).Read(body, &in.Body); p != nil {
			writeProblem(hc, p)
			return
		}
		_ = r.Body.Close() // it only frees the memory
		s.serveDirect(ctx, hc, func(ctx context.Context, c *Call, room []byte) (*Written[[]byte], error) {
			return handle(ctx, c, &in, room)
		})
	})
	s.route(op, func(api huma.API) {
		shapeOf = bodyShape(api, reflect.TypeFor[B]())
		huma.Register(api, s.withBodyCheck(api, op), func(ctx context.Context, _ *ChangeInput[B]) (*Written[R], error) {
			return nil, s.Failed(ctx, CallOf(ctx), errors.New("huma has accepted a request that AddDirect cannot read"))
		})
	})
}

// hasValidParameters is given the values of ChangeInput's parameters, whose only rule is their length.
func hasValidParameters(r *http.Request, op *huma.Operation, values ...string) bool {
	for i, value := range values {
		if utf8.RuneCountInString(value) > *op.Parameters[i].Schema.MaxLength {
			return false
		}
	}
	return r.URL.RawQuery == "" || len(r.URL.Query()) == 0
}

func (s *Router) serveDirect(ctx context.Context, hc huma.Context, handle func(context.Context, *Call, []byte) (*Written[[]byte], error)) {
	room := bodyPool.Get().(*bytes.Buffer)
	defer recycleBody(room)
	room.Grow(responseRoom)
	var out *Written[[]byte]
	p := s.serve(ctx, hc.Operation(), func(ctx context.Context, c *Call) (err error) {
		out, err = handle(ctx, c, room.AvailableBuffer())
		return err
	})
	if p != nil {
		writeProblem(hc, p)
		return
	}
	_, w := humago.Unwrap(hc)
	w.Header()["Content-Type"] = jsonContent
	w.Header()["Ledger-Position"] = []string{strconv.FormatInt(out.Position, 10)}
	if out.Replayed != "" {
		hc.SetHeader("Idempotency-Replayed", out.Replayed)
	}
	hc.SetStatus(out.Status)
	_, _ = hc.BodyWriter().Write(out.Body) // a caller who has left asks again with the same key
}
