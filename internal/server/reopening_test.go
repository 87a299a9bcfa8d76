package server

import (
	"context"
	"errors"
	"fmt"
	"io"
	"net/http"
	"testing"

	"github.com/amends-ledger/amends/internal/config/datadir"
	"github.com/amends-ledger/amends/internal/config/settings"
)

// A request that reopens the ledger is answered by the old opening, and the next by the new one.
func TestReopen(t *testing.T) {
	cfg, err := settings.New(settings.File{}, func(name string) string { return map[string]string{"AMENDS_NATS": settings.NATSOff}[name] },
		func(string) (string, bool) { return "", false })
	if err != nil {
		t.Fatal(err)
	}
	home, refused := datadir.Home(t.TempDir()), errors.New("refused")
	served, results := make(chan *Service, 2), make(chan (<-chan error), 1)
	o := Options{
		Home: home, Config: cfg, Listen: "127.0.0.1:0", Log: io.Discard,
		Front: func(s *Service, _ http.Handler) (http.Handler, error) {
			return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
				if r.URL.Path == "/reopen" {
					results <- s.Reopen(func(ctx context.Context) error { return errors.Join(held(ctx, home), refused) })
				}
				_, err := s.Store.Tail(r.Context())
				fmt.Fprint(w, s.Reopened, err)
			}), nil
		},
		Tell: func(_ context.Context, s *Service) error { served <- s; return nil },
	}
	ctx, stop := context.WithCancel(t.Context())
	defer stop()
	ended := make(chan error, 1)
	go func() { ended <- Run(ctx, o) }()
	var s *Service
	select {
	case s = <-served:
	case err := <-ended:
		t.Fatal(err)
	}
	for _, step := range []struct{ path, want string }{{"/reopen", "false <nil>"}, {"/", "true <nil>"}} {
		answer, err := http.Get(s.Address + step.path)
		if err != nil {
			t.Fatal(err)
		}
		body, _ := io.ReadAll(answer.Body)
		answer.Body.Close()
		if string(body) != step.want {
			t.Errorf("%s: %s, want %s", step.path, body, step.want)
		}
	}
	if err := <-<-results; err == nil || err.Error() != refused.Error() {
		t.Errorf("between: %v, want only its own error, with the log unlocked", err)
	}
	stop()
	if err := <-ended; err != nil {
		t.Error(err)
	}
}
