package jetstream

import (
	"bufio"
	"errors"
	"io"
	"io/fs"
	"net"
	"strings"
	"testing"

	"github.com/nats-io/nats-server/v2/server"
)

// announcing is a proxy that changes the version in a server's greetings.
func announcing(t *testing.T, url, version string) string {
	l, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { l.Close() })
	relay := func(client net.Conn) {
		defer client.Close()
		upstream, err := net.Dial("tcp", strings.TrimPrefix(url, "nats://"))
		if err != nil {
			return
		}
		go func() {
			defer upstream.Close()
			_, _ = io.Copy(upstream, client)
		}()
		lines := bufio.NewReader(upstream)
		for {
			line, err := lines.ReadString('\n')
			if err != nil {
				return
			}
			if strings.HasPrefix(line, "INFO ") {
				line = strings.Replace(line, server.VERSION, version, 1)
			}
			_, _ = io.WriteString(client, line)
		}
	}
	go func() {
		for {
			client, err := l.Accept()
			if err != nil {
				return
			}
			go relay(client)
		}
	}()
	return "nats://" + l.Addr().String()
}

func TestOldServerIsNamedBeforeAStreamIsCreated(t *testing.T) {
	t.Parallel()
	url := listening(t, server.Options{})
	for _, version := range []string{"2.9.10", "2.11.17"} {
		_, err := Open(t.Context(), Options{Address: announcing(t, url, version)})
		if !errors.Is(err, ErrUnfit) || !errors.Is(err, errors.ErrUnsupported) || !strings.Contains(err.Error(), version) {
			t.Fatalf("%s: got %v, want an error that names the version", version, err)
		}
	}
	if _, err := Open(t.Context(), Options{Address: url, MustExist: true}); !errors.Is(err, fs.ErrNotExist) {
		t.Fatalf("got %v, want that no stream exists", err)
	}
	for _, version := range []string{"2.12.0", "2.12.0-RC.1", "3.0.0", "custom"} {
		s, err := Open(t.Context(), Options{Address: announcing(t, url, version)})
		if err != nil {
			t.Fatalf("%s: %v", version, err)
		}
		s.Close()
	}
}
