// Package s3test is a fake S3 server on loopback, with one bucket and path-style addressing.
//
// It follows the Amazon S3 API Reference (https://docs.aws.amazon.com/AmazonS3/latest/API/):
// PutObject, GetObject, DeleteObject, ListObjectsV2, and Signature Version 4 in the Authorization
// header. It rejects every other request. make test-s3 runs the same tests on a real server.
package s3test

import (
	"crypto/md5"
	"encoding/base64"
	"encoding/xml"
	"fmt"
	"io"
	"maps"
	"math/rand/v2"
	"net/http"
	"net/http/httptest"
	"net/url"
	"os"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/amends-ledger/amends/internal/clock"
)

const (
	bucketName = "backups"
	region     = "us-east-1"
	accessKey  = "test-access-key"
	secretKey  = "test-secret-key"
	// pageSize is small so that tests need several pages: S3 may return fewer keys than requested.
	pageSize = 7
	// maxKeyBytes is S3's limit.
	maxKeyBytes = 1024
)

// Server is a running fake.
type Server struct {
	url, credentials string

	mu       sync.Mutex
	objects  map[string][]byte
	down     bool
	uploaded int64
	delay    atomic.Int64 // see SetDelay
}

// New starts a server that stops with the test.
func New(t testing.TB) *Server {
	s := &Server{objects: map[string][]byte{}, credentials: writeCredentials(t)}
	server := httptest.NewServer(http.HandlerFunc(s.serve))
	t.Cleanup(server.Close)
	s.url = server.URL
	return s
}

func writeCredentials(t testing.TB) string {
	name := filepath.Join(t.TempDir(), "credentials")
	if err := os.WriteFile(name, []byte("[default]\naws_access_key_id = "+accessKey+"\naws_secret_access_key = "+secretKey+"\n"), 0o600); err != nil {
		t.Fatal(err)
	}
	return name
}

// Address is the complete address of a prefix in the bucket, with endpoint and credentials.
func (s *Server) Address(prefix string) string { return address(s.url, s.credentials, prefix) }

func address(endpoint, credentials, prefix string) string {
	return "s3://" + bucketName + "/" + prefix + "?" + url.Values{"endpoint": {endpoint}, "region": {region}, "credentials": {credentials}}.Encode()
}

// SetDown makes every request fail with 503, or work again.
func (s *Server) SetDown(down bool) {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.down = down
}

// SetDelay delays each upload by a random time below limit. One whose client has gone is not stored.
func (s *Server) SetDelay(limit time.Duration) { s.delay.Store(int64(limit)) }

// Uploaded is the size of all accepted uploads.
func (s *Server) Uploaded() int64 {
	s.mu.Lock()
	defer s.mu.Unlock()
	return s.uploaded
}

// Objects returns the bucket's content by key.
func (s *Server) Objects() map[string][]byte {
	s.mu.Lock()
	defer s.mu.Unlock()
	return maps.Clone(s.objects)
}

type apiError struct {
	XMLName xml.Name `xml:"Error"`
	status  int
	Code    string
	Message string
}

func fail(status int, code string) *apiError {
	return &apiError{status: status, Code: code, Message: code}
}

func (s *Server) serve(w http.ResponseWriter, r *http.Request) {
	if failure := s.handle(w, r); failure != nil {
		w.Header().Set("Content-Type", "application/xml")
		w.WriteHeader(failure.status)
		_ = xml.NewEncoder(w).Encode(failure) // the client may be gone
	}
}

func (s *Server) handle(w http.ResponseWriter, r *http.Request) *apiError {
	body, err := io.ReadAll(r.Body)
	if err != nil {
		return fail(http.StatusBadRequest, "IncompleteBody")
	}
	if failure := authenticate(r, body); failure != nil {
		return failure
	}
	if limit := s.delay.Load(); limit > 0 && r.Method == http.MethodPut && clock.Sleep(r.Context(), time.Duration(rand.Int64N(limit))) != nil {
		return fail(http.StatusBadRequest, "RequestTimeout")
	}
	s.mu.Lock()
	defer s.mu.Unlock()
	bucket, key, _ := strings.Cut(r.URL.Path[1:], "/")
	switch {
	case s.down:
		return fail(http.StatusServiceUnavailable, "ServiceUnavailable")
	case bucket != bucketName:
		return fail(http.StatusNotFound, "NoSuchBucket")
	case len(key) > maxKeyBytes:
		return fail(http.StatusBadRequest, "KeyTooLongError")
	case key == "" && r.Method == http.MethodGet && r.URL.Query().Get("list-type") == "2":
		s.list(w, r.URL.Query())
	case key == "" || r.URL.RawQuery != "":
		return fail(http.StatusNotImplemented, "NotImplemented")
	case r.Method == http.MethodPut:
		sum := md5.Sum(body)
		if r.ContentLength < 0 {
			return fail(http.StatusLengthRequired, "MissingContentLength")
		}
		if want := r.Header.Get("Content-MD5"); want != "" && want != base64.StdEncoding.EncodeToString(sum[:]) {
			return fail(http.StatusBadRequest, "BadDigest")
		}
		s.objects[key] = body
		s.uploaded += int64(len(body))
		w.Header().Set("ETag", fmt.Sprintf(`"%x"`, sum))
	case r.Method == http.MethodGet:
		content, found := s.objects[key]
		if !found {
			return fail(http.StatusNotFound, "NoSuchKey")
		}
		w.Header().Set("Last-Modified", time.Now().UTC().Format(http.TimeFormat))
		w.Header().Set("Content-Length", strconv.Itoa(len(content)))
		_, _ = w.Write(content) // the client may be gone
	case r.Method == http.MethodDelete:
		delete(s.objects, key)
		w.WriteHeader(http.StatusNoContent)
	default:
		return fail(http.StatusMethodNotAllowed, "MethodNotAllowed")
	}
	return nil
}

func (s *Server) list(w http.ResponseWriter, q url.Values) {
	type object struct {
		Key  string
		Size int
	}
	var page struct {
		XMLName               xml.Name `xml:"ListBucketResult"`
		EncodingType          string   `xml:",omitempty"`
		IsTruncated           bool
		NextContinuationToken string `xml:",omitempty"`
		Contents              []object
		CommonPrefixes        []struct{ Prefix string }
	}
	encode := func(key string) string { return key }
	if page.EncodingType = q.Get("encoding-type"); page.EncodingType == "url" {
		encode = url.QueryEscape
	}
	prefix, delimiter, last := q.Get("prefix"), q.Get("delimiter"), q.Get("continuation-token")
	for _, key := range slices.Sorted(maps.Keys(s.objects)) {
		rest, matches := strings.CutPrefix(key, prefix)
		dir, _, grouped := strings.Cut(rest, delimiter)
		if grouped = grouped && delimiter != ""; grouped {
			key = prefix + dir + delimiter
		}
		if !matches || key <= last {
			continue
		}
		if len(page.Contents)+len(page.CommonPrefixes) == pageSize {
			page.IsTruncated, page.NextContinuationToken = true, last
			break
		}
		if last = key; grouped {
			page.CommonPrefixes = append(page.CommonPrefixes, struct{ Prefix string }{encode(key)})
		} else {
			page.Contents = append(page.Contents, object{encode(key), len(s.objects[key])})
		}
	}
	_ = xml.NewEncoder(w).Encode(page) // the client may be gone
}
