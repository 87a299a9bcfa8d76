package callout

import (
	"net/http"
	"net/http/httptest"
	"testing"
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
