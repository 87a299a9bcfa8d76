package callout

import (
	"errors"
	"net/http"
	"net/http/httptest"
	"net/http/httptrace"
	"sync"
	"sync/atomic"
	"testing"
	"time"
)

// Tracing libraries tell programs to wrap http.DefaultTransport.
func TestWrappedDefaultTransport(t *testing.T) {
	server := httptest.NewServer(http.NotFoundHandler())
	defer server.Close()
	standard := http.DefaultTransport
	http.DefaultTransport = struct{ http.RoundTripper }{standard}
	defer func() { http.DefaultTransport = standard }()

	response, err := New(Options{}).Get(server.URL)
	if err != nil {
		t.Fatal(err)
	}
	defer response.Body.Close()
	if response.StatusCode != http.StatusNotFound {
		t.Errorf("status %d, want 404", response.StatusCode)
	}
}

func TestBurstKeepsItsConnections(t *testing.T) {
	guard, err := NewGuard("127.0.0.1")
	if err != nil {
		t.Fatal(err)
	}
	const calls = 40
	for name, transport := range map[string]http.RoundTripper{"default": nil, "guarded": guard.Transport()} {
		var arrived, kept, dropped atomic.Int64
		complete := make(chan struct{})
		server := httptest.NewServer(http.HandlerFunc(func(_ http.ResponseWriter, r *http.Request) {
			if arrived.Add(1) == calls {
				close(complete)
			}
			select {
			case <-complete:
			case <-r.Context().Done():
			}
		}))
		ctx := httptrace.WithClientTrace(t.Context(), &httptrace.ClientTrace{PutIdleConn: func(err error) {
			if err != nil {
				dropped.Add(1)
				return
			}
			kept.Add(1)
		}})
		request, err := http.NewRequestWithContext(ctx, http.MethodGet, server.URL, nil)
		if err != nil {
			t.Fatal(err)
		}
		client := New(Options{Transport: transport})
		var callers sync.WaitGroup
		for range calls {
			callers.Go(func() {
				response, err := client.Do(request.Clone(ctx))
				if err != nil {
					t.Error(err)
					return
				}
				response.Body.Close()
			})
		}
		callers.Wait()
		server.Close()
		if dropped.Load() > 0 || kept.Load() == 0 {
			t.Errorf("%s: the pool kept %d connections and dropped %d", name, kept.Load(), dropped.Load())
		}
	}
}

func TestProviderTransportIsGuarded(t *testing.T) {
	server := httptest.NewServer(http.NotFoundHandler())
	defer server.Close()
	client := New(Options{Transport: new(Guard).Transport()})
	for scheme, want := range map[string]error{"http://": errPlain, "https://": ErrPrivate} {
		_, err := client.Get(scheme + server.Listener.Addr().String())
		if !errors.Is(err, want) {
			t.Errorf("%s: got %v, want %v", scheme, err, want)
		}
	}
}

func TestConnectionsAreNotTrustedForLong(t *testing.T) {
	t.Parallel()
	provider, webhooks := NewTransport(), controlled(nil)
	if provider.IdleConnTimeout >= 8*time.Second {
		t.Errorf("an idle connection is kept for %s, but WeChat Pay closes it after 8s", provider.IdleConnTimeout)
	}
	for _, transport := range []*http.Transport{provider, webhooks} {
		if transport.HTTP2 == nil || transport.HTTP2.SendPingTimeout == 0 {
			t.Error("a dead HTTP/2 connection would stay in use")
		}
	}
}
