// Package inprocess hands HTTP requests to a handler of the same process, in memory: the console
// and the command line are clients of the API wherever it is.
package inprocess

import (
	"context"
	"fmt"
	"io"
	"log/slog"
	"net/http"
	"runtime/debug"
	"sync"
)

// Transport hands requests to a handler as a server would, without a connection: the
// status, the header and the body come as they are written, so that feeds stream.
type Transport struct {
	Handler http.Handler
	// Remote is the address of the person whom the request is for: limits are theirs.
	Remote string
	Log    *slog.Logger
	// TokenFor, if set, chooses the bearer token for an operation of the API. It serves a person
	// with several roles; only the handler knows which operation a request is for.
	TokenFor func(operation string) string
}

type tokenKey struct{}

// Authorize gives a request the token that its Transport has for the operation, if any. The
// token is verified like any other.
func Authorize(r *http.Request, operation string) {
	if tokenFor, ok := r.Context().Value(tokenKey{}).(func(string) string); ok {
		r.Header.Set("Authorization", "Bearer "+tokenFor(operation))
	}
}

type carriedKey struct{}

// Carried reports whether a request came through a Transport, and so from this process.
func Carried(r *http.Request) bool { return r.Context().Value(carriedKey{}) != nil }

// RoundTrip implements http.RoundTripper.
func (t *Transport) RoundTrip(r *http.Request) (*http.Response, error) {
	ctx, cancel := context.WithCancel(context.WithValue(r.Context(), carriedKey{}, true))
	if t.TokenFor != nil {
		ctx = context.WithValue(ctx, tokenKey{}, t.TokenFor)
	}
	in := r.Clone(ctx)
	if in.Body == nil {
		in.Body = http.NoBody
	}
	in.RemoteAddr, in.RequestURI, in.Host = t.Remote, r.URL.RequestURI(), r.URL.Host
	body, out := io.Pipe()
	w := &answerWriter{header: http.Header{}, body: out, begun: make(chan struct{})}
	go func() {
		defer cancel()
		_ = out.CloseWithError(t.serve(w, in)) // a pipe's never fails
		w.WriteHeader(http.StatusOK)           // where nothing was written
	}()
	select {
	case <-w.begun:
	case <-ctx.Done():
		if cause := r.Context().Err(); cause != nil { // else the handler has just ended
			_ = body.CloseWithError(cause) // or the handler would wait for a reader for ever
			return nil, cause
		}
		<-w.begun
	}
	return &http.Response{
		Status: fmt.Sprintf("%d %s", w.status, http.StatusText(w.status)), StatusCode: w.status, Proto: "HTTP/1.1", ProtoMajor: 1, ProtoMinor: 1,
		Header: w.sent, Body: &answerBody{body, cancel}, ContentLength: -1, Request: r,
	}, nil
}

// serve is the error that the answer's body ends with, nil for a whole one. A handler
// that panics breaks off its answer, as it would over a connection.
func (t *Transport) serve(w http.ResponseWriter, r *http.Request) (err error) {
	defer func() {
		if p := recover(); p != nil {
			err = io.ErrUnexpectedEOF
			if p != http.ErrAbortHandler { //nolint:errorlint // net/http compares it like this too
				t.Log.ErrorContext(r.Context(), "panic in a request within the process", "panic", p, "stack", string(debug.Stack()))
			}
		}
	}()
	t.Handler.ServeHTTP(w, r)
	return nil
}

// answerWriter is the handler's side of an answer.
type answerWriter struct {
	header http.Header
	body   *io.PipeWriter
	once   sync.Once
	begun  chan struct{} // closed when status and sent are there
	status int
	sent   http.Header
}

func (w *answerWriter) Header() http.Header { return w.header }

func (w *answerWriter) WriteHeader(status int) {
	if status < http.StatusOK { // what comes before an answer is for connections
		return
	}
	w.once.Do(func() {
		w.status, w.sent = status, w.header.Clone()
		close(w.begun)
	})
}

func (w *answerWriter) Write(b []byte) (int, error) {
	w.WriteHeader(http.StatusOK)
	return w.body.Write(b)
}

// Flush implements http.Flusher: what was written is read already.
func (w *answerWriter) Flush() { w.WriteHeader(http.StatusOK) }

// answerBody is the reader's side. Who closes it ends the handler.
type answerBody struct {
	*io.PipeReader
	cancel context.CancelFunc
}

func (b *answerBody) Close() error {
	b.cancel()
	return b.PipeReader.Close()
}
