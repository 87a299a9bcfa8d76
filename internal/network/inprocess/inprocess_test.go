package inprocess

import (
	"context"
	"errors"
	"net/http"
	"net/http/httptest"
	"testing"
	"testing/synctest"
)

func TestHandlerEndsAfterItsCallerHasLeft(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		left, written := make(chan struct{}), make(chan error)
		transport := &Transport{Handler: http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) {
			<-left
			_, err := w.Write([]byte("too late"))
			written <- err
		})}
		ctx, cancel := context.WithCancel(t.Context())
		cancel()
		response, err := transport.RoundTrip(httptest.NewRequestWithContext(ctx, http.MethodGet, "/", nil))
		if err == nil {
			response.Body.Close()
			t.Fatal("a cancelled request was answered")
		}
		close(left)
		if err := <-written; !errors.Is(err, context.Canceled) {
			t.Errorf("the handler's write ended with %v", err)
		}
	})
}
