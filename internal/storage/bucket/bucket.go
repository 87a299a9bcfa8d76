// Package bucket stores named objects in a directory or in an S3-compatible bucket.
package bucket

import (
	"context"
	"errors"
	"strings"
)

// Bucket is a set of objects whose names are slash-separated paths. Its methods may be called
// concurrently. Get sees every write that has returned; List may lag behind.
type Bucket interface {
	// Put creates or replaces an object, atomically and durably.
	Put(ctx context.Context, name string, content []byte) error
	// Get reads an object. A missing one is fs.ErrNotExist.
	Get(ctx context.Context, name string) ([]byte, error)
	// List returns the entries directly below dir, which ends in a slash.
	List(ctx context.Context, dir string) ([]Entry, error)
	// Delete removes an object, if it exists.
	Delete(ctx context.Context, name string) error
	// String is the address, without credentials.
	String() string
}

// Entry is an object, or a directory if its Name ends in a slash.
type Entry struct {
	Name string // relative to the listed directory
	Size int64
}

// maxObjectBytes limits the memory that Get uses.
const maxObjectBytes = 256 << 20

var (
	// ErrDenied reports that the server rejected the credentials or the request.
	ErrDenied = errors.New("access denied")
	// ErrNoBucket reports that the S3 bucket does not exist.
	ErrNoBucket = errors.New("the bucket does not exist")
	// ErrAddress reports that the server wants the bucket addressed in another way.
	ErrAddress = errors.New("wrong bucket address")
	// ErrUnavailable reports any other failed request.
	ErrUnavailable = errors.New("the bucket is unavailable")

	errTooLarge = errors.New("the object is too large")
)

// IsURL reports whether an address is meant as a URL, and not as a directory.
func IsURL(address string) bool { return strings.Contains(address, "://") }

// Open returns the bucket at an address: a directory, or s3://BUCKET/PREFIX?OPTIONS. env looks up
// environment variables. Open makes no request and creates nothing.
func Open(address string, env func(string) string) (Bucket, error) {
	if IsURL(address) {
		return OpenGuarded(address, env, nil)
	}
	return directory(address), nil
}
