package bucket

import (
	"context"
	"errors"
	"net/http"
	"sync/atomic"
	"time"
)

const (
	// stallTimeout ends a request's first attempt, so that it is repeated while a payment still waits
	// for it. Amazon advises 2 seconds (S3 user guide, "Timeouts and retries for latency-sensitive
	// applications"). Later attempts get responseTimeout, so a slow server still works.
	stallTimeout = 2 * time.Second
	// slowUplink, in bytes a second, extends it for an upload.
	slowUplink = 100_000
)

var errStalled = errors.New("no response")

// attemptedKey holds an *atomic.Bool in a request's context.
type attemptedKey struct{}

func startRequest(ctx context.Context) (context.Context, context.CancelFunc) {
	return context.WithTimeout(context.WithValue(ctx, attemptedKey{}, new(atomic.Bool)), transferTimeout)
}

// impatient applies stallTimeout. The S3 client repeats the request.
type impatient struct{ *http.Transport }

func (t impatient) RoundTrip(r *http.Request) (*http.Response, error) {
	if attempted, ok := r.Context().Value(attemptedKey{}).(*atomic.Bool); !ok || attempted.Swap(true) {
		return t.Transport.RoundTrip(r)
	}
	ctx, cancel := context.WithCancel(r.Context()) // it ends with the request's
	timer := time.AfterFunc(stallTimeout+time.Duration(r.ContentLength)*time.Second/slowUplink, cancel)
	response, err := t.Transport.RoundTrip(r.WithContext(ctx))
	if timer.Stop() {
		return response, err
	}
	if err == nil {
		response.Body.Close()
	}
	t.CloseIdleConnections() // they may be dead too
	return nil, errStalled
}
