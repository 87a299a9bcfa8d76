package server

import (
	"bytes"
	"encoding/json"
	"io"
	"net/http"

	"github.com/amends-ledger/amends/api/types"
)

// serveSecondAttempt handles a request that a peer may have applied. If this node puts it off, the
// caller must not be told that it had no effect.
func serveSecondAttempt(next http.Handler, w http.ResponseWriter, r *http.Request) {
	held := &errorBuffer{ResponseWriter: w}
	next.ServeHTTP(held, r)
	if held.status == 0 {
		return
	}
	if !unprocessed(bytes.NewReader(held.body.Bytes())) {
		w.WriteHeader(held.status)
		_, _ = held.body.WriteTo(w) // fails only if the caller has left
		return
	}
	w.Header().Del("Content-Length")
	problemJSON(w, types.Problem{
		Type: "urn:amends:problem:TIMEOUT", Title: http.StatusText(http.StatusServiceUnavailable), Status: http.StatusServiceUnavailable,
		Code: "TIMEOUT", Detail: "the node that handles this merchant has not reported the outcome", Hint: "retry with the same Idempotency-Key", Retryable: true,
	})
}

// unprocessed reports whether a response body says that its request had no effect.
func unprocessed(body io.Reader) bool {
	var p types.Problem
	err := json.NewDecoder(io.LimitReader(body, mostForwarded)).Decode(&p)
	return err == nil && p.Unprocessed()
}

// errorBuffer holds back an error response, and passes any other through.
type errorBuffer struct {
	http.ResponseWriter
	status int // 0 unless a response is held back
	body   bytes.Buffer
}

// WriteHeader implements http.ResponseWriter.
func (b *errorBuffer) WriteHeader(status int) {
	if status < http.StatusBadRequest {
		b.ResponseWriter.WriteHeader(status)
		return
	}
	b.status = status
}

// Write implements http.ResponseWriter.
func (b *errorBuffer) Write(p []byte) (int, error) {
	if b.status == 0 {
		return b.ResponseWriter.Write(p)
	}
	return b.body.Write(p)
}

// Unwrap lets an http.ResponseController set deadlines.
func (b *errorBuffer) Unwrap() http.ResponseWriter { return b.ResponseWriter }
