package route

import (
	"bytes"
	"crypto/sha256"
	"encoding/base64"
	"net/http"
	"strings"
)

// conditional gives the answer to a query a strong ETag, and answers 304 to who has
// it already: a page that asks every second then costs its reader nothing. It holds
// one answer in memory, which a page's limits bound.
func conditional(next http.HandlerFunc) http.HandlerFunc {
	return func(w http.ResponseWriter, r *http.Request) {
		held := &heldWriter{header: w.Header(), status: http.StatusOK}
		next(held, r)
		if held.status == http.StatusOK && w.Header().Get("Cache-Control") != SecretCaching {
			sum := sha256.Sum256(held.body.Bytes())
			tag := `"` + base64.RawURLEncoding.EncodeToString(sum[:tagBytes]) + `"`
			w.Header().Set("ETag", tag)
			w.Header().Set("Cache-Control", "private, no-cache") // may be kept by who asked, and is asked for again
			if matches(r.Header.Get("If-None-Match"), tag) {
				w.WriteHeader(http.StatusNotModified)
				return
			}
		}
		w.WriteHeader(held.status)
		_, _ = w.Write(held.body.Bytes()) // who is gone needs no answer
	}
}

// tagBytes of a hash tell answers apart; a tag is no proof of anything.
const tagBytes = 16

// matches tells whether an If-None-Match header names the tag (RFC 9110, 13.1.2),
// also as a weak one, as compression makes of it.
func matches(header, tag string) bool {
	for candidate := range strings.SplitSeq(header, ",") {
		candidate = strings.TrimPrefix(strings.TrimSpace(candidate), "W/")
		if candidate == "*" || candidate == tag {
			return true
		}
	}
	return false
}

// heldWriter keeps an answer until it is whole.
type heldWriter struct {
	header http.Header
	status int
	body   bytes.Buffer
}

func (w *heldWriter) Header() http.Header { return w.header }

func (w *heldWriter) WriteHeader(status int) { w.status = status }

func (w *heldWriter) Write(b []byte) (int, error) { return w.body.Write(b) }

// SecretCaching differs from the default, so that conditional leaves such a response alone.
const SecretCaching = "private, no-store"
