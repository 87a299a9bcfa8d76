package embedded

import (
	"bufio"
	"fmt"
	"net"
	"strings"
	"testing"
	"time"

	"github.com/nats-io/nats.go/jetstream"

	"github.com/amends-ledger/amends/internal/dev/test/poll"
)

// nats.go reads a status from an ordinary header too, so this test speaks the protocol itself.
func TestPullFromDeletedConsumerGetsStatusLine(t *testing.T) {
	t.Parallel()
	s, ctx := startUsersServer(t, t.TempDir()), t.Context()
	ann := s.connect("ann")
	must(must(ann.CreateConsumer(ctx, "EVENTS", jetstream.ConsumerConfig{Durable: "reports"}))(t).Next())(t)
	must(0, s.service.DeleteConsumer(ctx, "EVENTS", "reports"))(t)

	conn := must(net.Dial("tcp", strings.TrimPrefix(s.URL(), "nats://")))(t)
	defer conn.Close()
	must(0, conn.SetDeadline(time.Now().Add(poll.Timeout)))(t)
	longToken := "ann:" + strings.Repeat("x", 8000) // the API takes 8 KB
	must(fmt.Fprintf(conn, "CONNECT {\"verbose\":false,\"headers\":true,\"auth_token\":%q}\r\nSUB _INBOX.a 1\r\nPUB $JS.API.CONSUMER.MSG.NEXT.EVENTS.reports _INBOX.a 0\r\n\r\n", longToken))(t)
	lines := bufio.NewScanner(conn)
	for lines.Scan() && !strings.HasPrefix(lines.Text(), "NATS/1.0") {
	}
	if got := lines.Text(); got != "NATS/1.0 503" {
		t.Errorf("got %q, %v, want the status line", got, lines.Err())
	}
}
