package bucket

import (
	"bytes"
	"context"
	"crypto/md5"
	"crypto/sha256"
	"encoding/base64"
	"encoding/hex"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"net"
	"net/http"
	"net/url"
	"strings"
	"sync/atomic"
	"time"

	"github.com/minio/minio-go/v7"

	"github.com/amends-ledger/amends/internal/clock"
	"github.com/amends-ledger/amends/internal/network/callout"
)

const (
	// responseTimeout is how long a server may take to start its response.
	responseTimeout = 15 * time.Second
	// transferTimeout limits a whole request: some megabytes on a slow link, or a long listing.
	transferTimeout = 5 * time.Minute
	// attempts of a request. Callers repeat their work, so a dead server is reported quickly.
	attempts = 3
	// throttlePause outlasts Cloudflare R2's limit of one write a second to an object.
	throttlePause = time.Second
)

type s3 struct {
	s3Address
	client    *minio.Core
	transport *http.Transport
	versioned atomic.Bool
}

// Versioned reports whether a write has shown that the bucket keeps old versions of objects.
func Versioned(b Bucket) bool {
	s, ok := b.(*s3)
	return ok && s.versioned.Load()
}

// Server returns the URL of a bucket's server, "" for a directory, and the transport that reaches it.
func Server(b Bucket) (http.RoundTripper, string) {
	if s, ok := b.(*s3); ok {
		return s.transport, s.endpoint.String()
	}
	return nil, ""
}

// OpenGuarded is Open for an s3:// address whose server must pass a guard; nil admits any.
func OpenGuarded(address string, env func(string) string, guard *callout.Guard) (Bucket, error) {
	a, err := parseAddress(address, env)
	if err != nil {
		return nil, err
	}
	creds, err := a.credentials(env)
	if err != nil {
		return nil, err
	}
	transport := callout.NewTransport()
	transport.ResponseHeaderTimeout, transport.DisableCompression = responseTimeout, true
	if guard != nil { // a proxy would resolve the name itself
		transport.Proxy, transport.DialContext = nil, (&net.Dialer{Timeout: responseTimeout, Control: guard.Control}).DialContext
	}
	client, err := minio.NewCore(a.endpoint.Host, &minio.Options{
		Creds: creds, Secure: a.endpoint.Scheme == "https", Region: a.region, BucketLookup: a.lookup, Transport: impatient{transport}, MaxRetries: attempts,
	})
	if err != nil {
		return nil, err
	}
	return &s3{s3Address: a, client: client, transport: transport}, nil
}

func (b *s3) String() string { return strings.TrimSuffix("s3://"+b.bucket+"/"+b.prefix, "/") }

// Put sends one plain request, which every S3-compatible server accepts. Buckets with Object Lock
// require the MD5.
func (b *s3) Put(ctx context.Context, name string, content []byte) error {
	ctx, cancel := startRequest(ctx)
	defer cancel()
	md, sha := md5.Sum(content), sha256.Sum256(content)
	for attempt := 1; ; attempt++ {
		info, err := b.client.PutObject(ctx, b.bucket, b.prefix+name, bytes.NewReader(content), int64(len(content)),
			base64.StdEncoding.EncodeToString(md[:]), hex.EncodeToString(sha[:]), minio.PutObjectOptions{DisableContentSha256: true})
		if info.VersionID != "" && info.VersionID != "null" {
			b.versioned.Store(true)
		}
		throttled := minio.ToErrorResponse(err).StatusCode == http.StatusTooManyRequests
		if !throttled || attempt == attempts || clock.Sleep(ctx, throttlePause) != nil {
			return b.failure("upload", name, err)
		}
	}
}

func (b *s3) Get(ctx context.Context, name string) ([]byte, error) {
	ctx, cancel := startRequest(ctx)
	defer cancel()
	body, _, _, err := b.client.GetObject(ctx, b.bucket, b.prefix+name, minio.GetObjectOptions{})
	if err != nil {
		return nil, b.failure("download", name, err)
	}
	defer body.Close()
	content, err := io.ReadAll(io.LimitReader(body, maxObjectBytes+1))
	if len(content) > maxObjectBytes {
		err = errTooLarge
	}
	return content, b.failure("download", name, err)
}

func (b *s3) List(ctx context.Context, dir string) (entries []Entry, err error) {
	ctx, cancel := startRequest(ctx)
	defer cancel()
	for o := range b.client.ListObjectsIter(ctx, b.bucket, minio.ListObjectsOptions{Prefix: b.prefix + dir}) {
		if o.Err != nil {
			return nil, b.failure("list", dir, o.Err)
		}
		if name := strings.TrimPrefix(o.Key, b.prefix+dir); name != "" { // some servers list the directory itself
			entries = append(entries, Entry{name, o.Size})
		}
	}
	return entries, b.failure("list", dir, ctx.Err()) // the iterator ends silently with its context
}

func (b *s3) Delete(ctx context.Context, name string) error {
	ctx, cancel := startRequest(ctx)
	defer cancel()
	err := b.failure("delete", name, b.client.RemoveObject(ctx, b.bucket, b.prefix+name, minio.RemoveObjectOptions{}))
	if errors.Is(err, fs.ErrNotExist) {
		return nil
	}
	return err
}

// failure classifies the error of a request.
func (b *s3) failure(action, name string, err error) error {
	if err == nil {
		return nil
	}
	kind := ErrUnavailable
	switch response := minio.ToErrorResponse(err); {
	case response.Code == minio.NoSuchKey:
		kind = fs.ErrNotExist
	case response.Code == minio.NoSuchBucket:
		kind = ErrNoBucket
	case response.Region != "" && response.Region != b.region && (response.StatusCode == http.StatusMovedPermanently || response.StatusCode == http.StatusBadRequest):
		kind = fmt.Errorf("%w: the bucket is in another region; set region=%.32s", ErrAddress, url.QueryEscape(response.Region))
	case response.Code == "PathStyleDomainForbidden":
		kind = fmt.Errorf("%w: set addressing=virtual", ErrAddress)
	case response.Code == "PublicEndpointForbidden":
		kind = fmt.Errorf("%w: use the region's internal endpoint", ErrAddress)
	case response.StatusCode == http.StatusForbidden || response.Code == "AuthorizationHeaderMalformed": // the latter: wrong region
		kind = ErrDenied
	}
	return fmt.Errorf("%s %s/%s: %w: %v", action, b, name, kind, err)
}
