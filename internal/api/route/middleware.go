package route

import (
	"context"
	"encoding/binary"
	"log/slog"
	"math/rand/v2"
	"net/http"
	"runtime/debug"
	"strings"
	"time"

	"github.com/google/uuid"
	"github.com/klauspost/compress/gzhttp"

	"github.com/amends-ledger/amends/internal/clock/patience"
	"github.com/amends-ledger/amends/internal/network/deadline"
)

// RequestHeader carries the id by which a request is found in the log.
const RequestHeader = "Request-Id"

// maxRequestID bounds an id that a caller chose.
const maxRequestID = 128

// Wrap adds what every answer has: an id, safe headers, compression, a line in
// the log, and an answer even where a handler panics. It ends the registration of routes and schemas.
func (s *Router) Wrap(next http.Handler) http.Handler {
	s.OpenAPI().Components.Schemas.(*schemas).sealed = true
	compress, err := gzhttp.NewWrapper(gzhttp.MinSize(compressFrom), gzhttp.ExceptContentTypes([]string{"text/event-stream"}))
	if err != nil {
		panic("api: invalid compression options: " + err.Error())
	}
	plain := s.withLargeBodies(s.recovered(next))
	compressed := s.recovered(compress(plain))
	return s.logged(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if r.Header["Accept-Encoding"] == nil {
			plain.ServeHTTP(w, r)
			return
		}
		compressed.ServeHTTP(w, r)
	}))
}

// withLargeBodies lets a large response, such as evidence with attachments, outlast the request's deadline.
func (s *Router) withLargeBodies(next http.Handler) http.Handler {
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if !owned(r.Context()) {
			w = largeBodyWriter{deadline.Writer{ResponseWriter: w, Timeout: s.Timeout}}
		}
		next.ServeHTTP(w, r)
	})
}

// largeBodyWriter leaves the deadline of small writes as it is: feeds and exports set their own.
type largeBodyWriter struct{ deadline.Writer }

func (w largeBodyWriter) Write(b []byte) (int, error) {
	if len(b) <= deadline.Chunk {
		return w.ResponseWriter.Write(b)
	}
	return w.Writer.Write(b)
}

// compressFrom is the size in bytes of a body from which compressing pays: less fits
// one packet anyway.
const compressFrom = 1_400

// answerTime is how long a reader may take for an answer, beyond what making it takes:
// a megabyte over a poor line.
const answerTime = 15 * time.Second

// logged gives the request its id, and logs it when it is answered.
func (s *Router) logged(next http.Handler) http.Handler {
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		id := r.Header.Get(RequestHeader)
		if !plainID(id) {
			id = newRequestID()
		}
		// One slice for both headers, and one for all answers where the value is
		// always the same: net/http only reads them.
		ids := []string{id}
		r.Header[RequestHeader] = ids
		h := w.Header()
		h[RequestHeader] = ids
		h["X-Content-Type-Options"] = nosniff
		h["Cache-Control"] = noStore
		began := time.Now()
		// A reader who takes nothing must not keep a place for ever. Feeds and files,
		// which may last, set deadlines of their own. Where there is no connection
		// there is nothing to wait for.
		if !owned(r.Context()) {
			r = r.WithContext(patience.Short(r.Context()))
			ctl, body := http.NewResponseController(w), s.bodyTime(r)
			_ = ctl.SetWriteDeadline(began.Add(body - s.BodyTimeout + s.Timeout + answerTime))
			if r.ContentLength != 0 {
				_ = ctl.SetReadDeadline(began.Add(body))
			}
		}
		if !s.Log.Enabled(r.Context(), slog.LevelDebug) {
			next.ServeHTTP(w, r)
			return
		}
		seen := &seenWriter{ResponseWriter: w, status: http.StatusOK}
		next.ServeHTTP(seen, r)
		s.Log.DebugContext(r.Context(), "request", "request_id", id, "method", r.Method, "path", r.URL.Path,
			"status", seen.status, "bytes", seen.bytes, "took", time.Since(began))
	})
}

var (
	nosniff = []string{"nosniff"}
	noStore = []string{"no-store"} // money and names: nobody's cache keeps them
)

// newRequestID is a random UUID. It is a name and no secret, so that the runtime's own
// randomness will do.
func newRequestID() string {
	var id uuid.UUID
	binary.LittleEndian.PutUint64(id[:], rand.Uint64())
	binary.LittleEndian.PutUint64(id[8:], rand.Uint64())
	id[6], id[8] = id[6]&0x0f|4<<4, id[8]&0x3f|0x80 // RFC 9562, version 4
	return id.String()
}

// plainID tells whether a caller's id can be written into a log as it is.
func plainID(id string) bool {
	return id != "" && len(id) <= maxRequestID && strings.IndexFunc(id, func(r rune) bool { return r <= ' ' || r > '~' }) < 0
}

// recovered answers when a handler panics: a mistake of ours ends one request, and
// the log says where.
func (s *Router) recovered(next http.Handler) http.Handler {
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		defer func() {
			p := recover()
			if p == nil {
				return
			}
			if p == http.ErrAbortHandler { //nolint:errorlint // net/http compares it like this too
				panic(p)
			}
			s.Log.ErrorContext(r.Context(), "api: request handler panicked", "request_id", r.Header.Get(RequestHeader), "panic", p, "stack", string(debug.Stack()))
			answer := NewProblem(http.StatusInternalServerError, "FAULT", "internal error; see the server log", "")
			answer.RequestID = r.Header.Get(RequestHeader)
			answer.Write(w)
		}()
		next.ServeHTTP(w, r)
	})
}

// seenWriter notes what was answered.
type seenWriter struct {
	http.ResponseWriter
	status int
	bytes  int64
}

func (w *seenWriter) WriteHeader(status int) {
	w.status = status
	w.ResponseWriter.WriteHeader(status)
}

func (w *seenWriter) Write(b []byte) (int, error) {
	n, err := w.ResponseWriter.Write(b)
	w.bytes += int64(n)
	return n, err
}

// Flush sends what is written so far. The compression asks for it by type.
func (w *seenWriter) Flush() {
	_ = http.NewResponseController(w.ResponseWriter).Flush() // a connection that is gone is noticed by the next write
}

// Unwrap lets http.ResponseController reach what is below.
func (w *seenWriter) Unwrap() http.ResponseWriter { return w.ResponseWriter }

// bounded is ctx with the deadline of a request. The folder's owner has as much time as they
// take.
func (s *Router) bounded(ctx context.Context) (context.Context, context.CancelFunc) {
	if owned(ctx) {
		return context.WithCancel(ctx)
	}
	return context.WithTimeout(ctx, s.Timeout)
}

// WriteTimeout limits one write of a feed or a file: a reader that takes nothing for so long is gone.
const WriteTimeout = 10 * time.Second
