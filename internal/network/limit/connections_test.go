package limit

import (
	"bufio"
	"fmt"
	"net"
	"net/http"
	"net/http/httptest"
	"testing"
	"time"

	"github.com/amends-ledger/amends/internal/dev/test/poll"
)

// Whoever holds connections without asking anything keeps nobody out, and a request
// that is worked on is not cut off.
func TestConnections(t *testing.T) {
	const most = 8
	c := NewConnections(most)
	entered, release := make(chan struct{}), make(chan struct{})
	srv := httptest.NewUnstartedServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if r.URL.Path == "/long" {
			close(entered)
			<-release
		}
		_, _ = w.Write([]byte("ok"))
	}))
	srv.Config.ConnState = c.State
	srv.Start()
	defer srv.Close()
	dial := func() net.Conn {
		conn, err := net.Dial("tcp", srv.Listener.Addr().String())
		if err != nil {
			t.Fatal(err)
		}
		t.Cleanup(func() { _ = conn.Close() })
		_ = conn.SetDeadline(time.Now().Add(poll.Timeout))
		return conn
	}
	status := func(conn net.Conn, path string) int {
		if _, err := fmt.Fprintf(conn, "GET %s HTTP/1.1\r\nHost: x\r\n\r\n", path); err != nil {
			return 0
		}
		res, err := http.ReadResponse(bufio.NewReader(conn), nil)
		if err != nil {
			return 0
		}
		return res.StatusCode
	}
	long, answered := dial(), make(chan int)
	go func() { answered <- status(long, "/long") }()
	<-entered
	first := dial()
	for range 5 * most {
		dial()
		if got := status(dial(), "/"); got != 200 {
			t.Fatalf("a newcomer is answered with %d", got)
		}
	}
	if open, closed := c.Stats(); open > most || closed < 8*most {
		t.Errorf("%d connections are open, %d were closed", open, closed)
	}
	if got := status(first, "/"); got != 0 {
		t.Errorf("the connection that waited longest still gets %d", got)
	}
	close(release)
	if got := <-answered; got != 200 {
		t.Errorf("a request that was worked on got %d", got)
	}
}

func BenchmarkConnectionState(b *testing.B) {
	c := NewConnections(1_000)
	conn, other := net.Pipe()
	defer conn.Close()
	defer other.Close()
	c.State(conn, http.StateNew)
	b.ReportAllocs()
	for b.Loop() {
		c.State(conn, http.StateActive)
		c.State(conn, http.StateIdle)
	}
}
