//go:build long

package acceptance

import (
	"encoding/json"
	"io"
	"net/http"
	"net/http/httptest"
	"os"
	"os/exec"
	"strings"
	"sync"

	"github.com/nats-io/nats.go"
	"github.com/nats-io/nats.go/jetstream"

	"github.com/amends-ledger/amends/client"
	"github.com/amends-ledger/amends/internal/dev/test/poll"
)

// nightlyJob follows the steps of docs/events.md for Subscribe.
type nightlyJob struct {
	net       dailyNet
	standings map[string]string
	latest    map[string]string // the ID of each merchant's last event about a payout
	cursor    string
}

func (n *nightlyJob) run(s *copiedShop) copyFigures {
	s.must(s.ledger.Subscribe(s.waiting(), n.cursor, func(b client.EventBatch) error {
		if b.Reset {
			n.net, n.standings, n.latest = dailyNet{}, map[string]string{}, map[string]string{}
		}
		for _, e := range b.Events {
			p := e.Payout
			if p == nil {
				continue
			}
			n.latest[p.Merchant] = e.ID
			if p.NetAmount != "" {
				n.net.add(p.BookingDay, p.NetAmount)
			}
			if p.Standing != "" {
				n.standings[p.PromiseNo] = p.Standing
			}
		}
		n.cursor = b.Cursor
		return nil
	}, client.UntilCaughtUp()))
	f := copyFigures{Net: n.net}
	for promise, standing := range n.standings {
		if standing == "unpaid" {
			f.Unpaid = append(f.Unpaid, promise)
		}
	}
	return f
}

// recipeDriver follows the recipes. It passes them each message twice, and prints their figures.
const recipeDriver = `
import json, os, sys
for line in sys.stdin:
    request = json.loads(line)
    os.environ.update(request["env"])
    for message in request["messages"] or []:
        receive(**message)
        receive(**message)
    print(json.dumps({
        "net": {day: str(amount) for (day, _), amount in net.items() if amount},
        "unpaid": [promise for promise, standing in standings.items() if standing == "unpaid"],
    }), flush=True)
`

// recipeConsumer runs the Python of docs/events.md and docs/reference/event-stream.md.
type recipeConsumer struct {
	s   *copiedShop
	in  *json.Encoder
	out *json.Decoder

	mu      sync.Mutex
	waiting []object
	seen    map[string]bool
}

func newRecipeConsumer(s *copiedShop) *recipeConsumer {
	if _, err := os.Stat(python); err != nil {
		s.t.Skip(err)
	}
	pages := s.manualPage("events.md") + s.manualPage("reference/event-stream.md")
	cmd := exec.CommandContext(s.t.Context(), python, "-B", "-c", strings.Join(codeBlocks(pages, "python"), "")+recipeDriver)
	cmd.Dir, cmd.Env, cmd.Stderr = "../../../../deploy/consumers", []string{}, os.Stderr
	in, err := cmd.StdinPipe()
	s.must(err)
	out, err := cmd.StdoutPipe()
	s.must(err)
	s.must(cmd.Start())
	s.t.Cleanup(func() { _ = cmd.Wait() }) // the end of the test's context has killed it
	return &recipeConsumer{s: s, in: json.NewEncoder(in), out: json.NewDecoder(out), seen: map[string]bool{}}
}

func (c *recipeConsumer) receive(body json.RawMessage, epoch string) error {
	var e struct{ ID string }
	if err := json.Unmarshal(body, &e); err != nil {
		return err
	}
	c.mu.Lock()
	defer c.mu.Unlock()
	c.waiting, c.seen[e.ID] = append(c.waiting, object{"event": body, "epoch": epoch}), true
	return nil
}

func (c *recipeConsumer) has(latest map[string]string) bool {
	c.mu.Lock()
	defer c.mu.Unlock()
	for _, id := range latest {
		if !c.seen[id] {
			return false
		}
	}
	return true
}

func (c *recipeConsumer) listenForWebhooks() (url string) {
	server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if body, err := io.ReadAll(r.Body); err != nil || c.receive(body, r.Header.Get("Ledger-Epoch")) != nil {
			w.WriteHeader(http.StatusServiceUnavailable)
		}
	}))
	c.s.t.Cleanup(server.Close)
	return server.URL
}

func (c *recipeConsumer) readNATS(latest map[string]string) {
	s, ctx := c.s, c.s.waiting()
	conn, err := nats.Connect("nats://"+s.nats, nats.Token(s.token), nats.Timeout(hangTimeout))
	s.must(err)
	defer conn.Close()
	js, err := jetstream.New(conn)
	s.must(err)
	var durable jetstream.Consumer
	poll.For(s.t, func() error { // until the service has created the stream
		durable, err = js.CreateOrUpdateConsumer(ctx, stream, jetstream.ConsumerConfig{Durable: consumerName, AckWait: hangTimeout})
		return err
	})
	for !c.has(latest) {
		message, err := durable.Next(jetstream.FetchMaxWait(hangTimeout), jetstream.FetchHeartbeat(hangTimeout/3))
		s.must(err)
		s.must(c.receive(message.Data(), message.Headers().Get("Ledger-Epoch")))
		s.must(message.DoubleAck(ctx))
	}
}

func (c *recipeConsumer) figures(latest map[string]string) (f copyFigures) {
	s := c.s
	poll.Until(s.t, "the consumer has the latest events", func() bool { return c.has(latest) })
	c.mu.Lock()
	defer c.mu.Unlock()
	s.must(c.in.Encode(object{"messages": c.waiting, "env": object{"LEDGER_URL": s.service.url, "LEDGER_TOKEN": s.token}}))
	c.waiting = nil
	s.must(c.out.Decode(&f))
	return f
}
