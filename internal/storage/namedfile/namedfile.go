// Package namedfile reads files that a user names in an argument or a setting. Such a name may be
// a directory, a pipe or an endless device.
package namedfile

import (
	"crypto/tls"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
)

// Small is the limit for keys, tokens, mappings and the like. The largest, a system's bundle of
// CA certificates, has about a quarter of it.
const Small = 1 << 20

// These are returned inside an *fs.PathError.
var (
	ErrDirectory = errors.New("is a directory, not a file")
	ErrTooLarge  = errors.New("the file is too large")
)

// Open opens anything but a directory.
func Open(name string) (*os.File, error) {
	if info, err := os.Stat(name); err == nil && info.IsDir() {
		return nil, &fs.PathError{Op: "read", Path: name, Err: ErrDirectory}
	}
	return os.Open(name)
}

// Read returns a file of at most limit bytes.
func Read(name string, limit int64) ([]byte, error) {
	f, err := Open(name)
	if err != nil {
		return nil, err
	}
	defer f.Close()
	content, err := io.ReadAll(io.LimitReader(f, limit+1))
	if int64(len(content)) > limit {
		return nil, &fs.PathError{Op: "read", Path: name, Err: fmt.Errorf("%w: the limit is %d bytes", ErrTooLarge, limit)}
	}
	return content, err
}

// KeyPair is tls.LoadX509KeyPair with a limit.
func KeyPair(certFile, keyFile string) (tls.Certificate, error) {
	cert, err := Read(certFile, Small)
	if err != nil {
		return tls.Certificate{}, err
	}
	key, err := Read(keyFile, Small)
	if err != nil {
		return tls.Certificate{}, err
	}
	return tls.X509KeyPair(cert, key)
}
