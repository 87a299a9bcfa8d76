package route

import (
	"errors"

	"github.com/danielgtaylor/huma/v2"
)

// huma builds its errors with package variables, which belong to the program that embeds the ledger.
// So they stay as they are, and each error becomes a Problem on its way out.

type humaContext = huma.Context

// problemContext lets asProblem change a response's status, which huma has chosen before.
type problemContext struct {
	humaContext
	status int // 0: huma's
}

// Unwrap lets the adapter find the request.
func (c *problemContext) Unwrap() huma.Context { return c.humaContext }

// SetStatus implements huma.Context.
func (c *problemContext) SetStatus(status int) {
	if c.status != 0 {
		status = c.status
	}
	c.humaContext.SetStatus(status)
}

// withProblems must be an operation's last middleware, so that asProblem gets its context.
func withProblems(hc huma.Context, next func(huma.Context)) {
	next(&problemContext{humaContext: hc})
}

// asProblem is a huma.Transformer that replaces huma's own errors.
func asProblem(hc huma.Context, _ string, body any) (any, error) {
	var p *Problem
	switch e := body.(type) {
	case *Problem:
		return body, nil
	case *huma.ErrorModel:
		mistakes := make([]error, len(e.Errors))
		for i, detail := range e.Errors {
			mistakes[i] = detail
		}
		p = FromHuma(e.Status, e.Detail, mistakes...)
	case huma.StatusError: // the embedding program's type, of which only the status can be read
		p = FromHuma(e.GetStatus(), InvalidRequest)
	default:
		return body, nil
	}
	c, ok := hc.(*problemContext)
	if !ok {
		return nil, errors.New("the operation lacks the middleware withProblems")
	}
	c.status, p.RequestID = p.Status, hc.Header(RequestHeader)
	hc.SetHeader("Content-Type", problemJSON)
	return p, nil
}

const problemJSON = "application/problem+json"

// writeProblem responds from a middleware.
func writeProblem(hc huma.Context, p *Problem) {
	if p.RequestID == "" {
		p.RequestID = hc.Header(RequestHeader)
	}
	p.headers(hc.SetHeader)
	hc.SetHeader("Content-Type", problemJSON)
	hc.SetStatus(p.Status)
	_ = writeJSON(hc.BodyWriter(), p) // fails only if the caller has left
}
