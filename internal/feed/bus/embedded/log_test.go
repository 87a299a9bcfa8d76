package embedded

import (
	"context"
	"errors"
	"fmt"
	"io"
	"log/slog"
	"net"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/nats-io/nats.go"

	"github.com/amends-ledger/amends/internal/dev/test/poll"
)

func TestTokenAsUserNameAndNeverInTheLog(t *testing.T) {
	t.Parallel()
	const token = "s3cret"
	log, err := os.Create(filepath.Join(t.TempDir(), "log"))
	if err != nil {
		t.Fatal(err)
	}
	defer log.Close()
	s, err := Start(Options{
		Dir: t.TempDir(), Listen: "127.0.0.1:0", Stream: "EVENTS",
		Log: slog.New(slog.NewTextHandler(log, &slog.HandlerOptions{Level: slog.LevelDebug})),
		Reader: func(_ context.Context, given string) (time.Time, error) {
			if given != token {
				return time.Time{}, errors.New("unknown")
			}
			return time.Now().Add(time.Hour), nil
		},
	})
	if err != nil {
		t.Fatal(err)
	}
	defer s.Close()
	conn, err := nats.Connect(s.URL(), nats.UserInfo(token, ""), nats.Timeout(poll.Timeout))
	if err != nil {
		t.Fatalf("the token as the user name: %v", err)
	}
	conn.Close()

	mistakes := []string{
		`CONNECT {"user":"s3cret","pass":"wrong"}`,
		`CONNECT {"user":"\"s3cret\""}`,
		`CONNECT {"nkey":"s3cret"}`,
		`CONNECT {"nkey":"s3cret","auth_token":"s3cret"}` + "\r\nPUB amends.events.x 0\r\n\r\nunknown",
		`CONNECT {"user":"s3cret"}` + "\r\nPUB amends.events.x 0\r\n\r\nunknown s3cret",
		`CONNECT {"auth_token":"` + strings.Repeat(token, 700) + `"}`,
	}
	for _, sent := range mistakes {
		c, err := net.Dial("tcp", strings.TrimPrefix(s.URL(), "nats://"))
		if err != nil {
			t.Fatal(err)
		}
		fmt.Fprint(c, sent+"\r\n")
		_, _ = io.Copy(io.Discard, c) // until the server hangs up, perhaps with a reset
		c.Close()
	}
	s.Close()
	logged, err := os.ReadFile(log.Name())
	if text := string(logged); err != nil || strings.Contains(text, token) || !strings.Contains(text, "authentication error") {
		t.Errorf("want refusals without the token (%v):\n%s", err, text)
	}
}
