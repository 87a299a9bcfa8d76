package embedded

import (
	"encoding/json"
	"errors"
	"fmt"
	"strings"
	"sync"
	"time"

	"github.com/nats-io/nats-server/v2/server"
	"github.com/nats-io/nats.go"
)

// With Options.OnDemand, the stream is filled only when the first consumer connects. A consumer that
// asked for new messages, or the last one, in the meantime would get old ones. Delaying all
// connections would be simpler, but clients give up after two seconds, and a week of events takes
// longer. So subject mappings divert requests to a relay until Release. It holds those whose answer
// depends on the end of the stream, and passes on the others.
const (
	divertedPrefix = "_AMENDS_DIVERTED."
	passedPrefix   = "_AMENDS_PASSED."
	// connectDelay is how long a consumer's connection waits for Release, so that a small backlog
	// is never seen in part.
	connectDelay = time.Second
	// maxHeld bounds the held requests; further ones time out.
	maxHeld = 4 * maxConnections
	// ownName is the connection name of the service and of its payout workers.
	ownName = "amends"
)

// demand is the state of a server with Options.OnDemand.
type demand struct {
	account  *server.Account
	subjects []string // that are diverted
	wanted   chan struct{}
	want     func() // closes wanted
	released chan struct{}

	mu   sync.Mutex
	conn *nats.Conn
	held []*nats.Msg
}

// Demand is closed when the first consumer connects. It is nil without Options.OnDemand.
func (s *Server) Demand() <-chan struct{} {
	if s.demand == nil {
		return nil
	}
	return s.demand.wanted
}

// Release reports that the stream has its backlog, and answers the requests that waited for it.
func (s *Server) Release() {
	d := s.demand
	if d == nil {
		return
	}
	d.mu.Lock()
	defer d.mu.Unlock()
	if d.isReleased() {
		return
	}
	_ = d.conn.Flush() // requests that were passed on need their mapping; it fails only after Close
	for _, subject := range d.subjects {
		d.account.RemoveMapping(subject)
		d.account.RemoveMapping(passedPrefix + subject)
	}
	close(d.released)
	for _, m := range d.held {
		d.forward("", m)
	}
	d.held = nil
}

// divert adds the mappings, before the server accepts connections.
func divert(account *server.Account, stream string) (*demand, error) {
	d := &demand{account: account, wanted: make(chan struct{}), released: make(chan struct{})}
	d.want = sync.OnceFunc(func() { close(d.wanted) })
	for _, request := range []string{
		"CONSUMER.CREATE.%s", "CONSUMER.CREATE.%s.>", "CONSUMER.DURABLE.CREATE.%s.>", "CONSUMER.MSG.NEXT.%s.>", "DIRECT.GET.%s", "DIRECT.GET.%s.>",
	} {
		subject := "$JS.API." + fmt.Sprintf(request, stream)
		if err := errors.Join(account.AddMapping(subject, divertedPrefix+subject), account.AddMapping(passedPrefix+subject, subject)); err != nil {
			return nil, fmt.Errorf("start NATS: divert %s: %w", subject, err)
		}
		d.subjects = append(d.subjects, subject)
	}
	return d, nil
}

// listen starts the relay. Its connection ends with the server.
func (d *demand) listen(s *Server) (err error) {
	d.mu.Lock()
	defer d.mu.Unlock()
	if d.conn, err = s.Connect(); err != nil {
		return err
	}
	if _, err := d.conn.Subscribe(divertedPrefix+">", d.relay); err != nil {
		return err
	}
	return d.conn.Flush()
}

func (d *demand) relay(m *nats.Msg) {
	d.want() // also for a consumer that admit took for a worker
	d.mu.Lock()
	defer d.mu.Unlock()
	switch {
	case d.isReleased():
		d.forward("", m)
	case !needsBacklog(m):
		d.forward(passedPrefix, m)
	case len(d.held) < maxHeld:
		d.held = append(d.held, m)
	}
}

// forward sends a request on with its sender's reply subject. If that fails, the sender times out.
func (d *demand) forward(prefix string, m *nats.Msg) {
	_ = d.conn.PublishMsg(&nats.Msg{Subject: prefix + strings.TrimPrefix(m.Subject, divertedPrefix), Reply: m.Reply, Header: m.Header, Data: m.Data})
}

// needsBacklog reports whether the answer to a request depends on where the stream ends.
func needsBacklog(m *nats.Msg) bool {
	if strings.HasPrefix(m.Subject, divertedPrefix+"$JS.API.DIRECT.") {
		return true
	}
	var request server.CreateConsumerRequest
	if json.Unmarshal(m.Data, &request) != nil { // a pull may be a bare number; the server refuses anything else
		return false
	}
	policy := request.Config.DeliverPolicy
	return request.Action != server.ActionUpdate && policy != server.DeliverAll && policy != server.DeliverByStartSequence
}

func (d *demand) isReleased() bool {
	select {
	case <-d.released:
		return true
	default:
		return false
	}
}

// admit starts filling the stream for a reader that connects, and delays it briefly.
func (d *demand) admit(name string) {
	if d == nil || d.isReleased() || name == ownName { // a worker, whose token may allow reading too
		return
	}
	d.want()
	select {
	case <-d.released:
	case <-time.After(connectDelay):
	}
}
