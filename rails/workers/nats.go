package workers

import (
	"context"
	"errors"
	"fmt"
	"log/slog"
	"sync"
	"time"

	"github.com/nats-io/nats.go"
	"github.com/nats-io/nats.go/jetstream"

	"github.com/amends-ledger/amends/internal/clock/backoff"
)

// Names at the NATS server.
const (
	// Jobs is the stream of hints, a work queue.
	Jobs = "AMENDS_JOBS"
	// JobsPrefix begins the subjects of hints, and CallsPrefix those of what workers say. The
	// name of a rail follows.
	JobsPrefix  = "amends.jobs."
	CallsPrefix = "amends.calls."
	// Inbox begins the subjects that workers are answered at. Answers name accounts, so nobody
	// else may hear them.
	Inbox = "_AMENDS_WORKERS"
)

const (
	// hintAge is longer than anybody waits for a call.
	hintAge = time.Minute
	// hintsMost bounds the queue's disk: the service has fewer calls under way.
	hintsMost = 100_000
	// ackWait is how soon another worker gets the hint of one that died; who lives says so
	// three times meanwhile.
	ackWait = 5 * time.Second
	// mostTries is how many workers may die of a call. The service goes on asking its rail.
	mostTries = 5
	// oneTake bounds a pull request.
	oneTake = 10 * time.Second
)

// NATS is the queue at a NATS server with JetStream: both ends of it.
type NATS struct {
	conn *nats.Conn
	js   jetstream.JetStream
	log  *slog.Logger

	mu   sync.Mutex
	from map[string]jetstream.Consumer // by rail
}

var (
	_ Queue = (*NATS)(nil)
	_ Bench = (*NATS)(nil)
)

// OverNATS is the queue behind a connection, which may be away, and comes back by itself.
func OverNATS(conn *nats.Conn, log *slog.Logger) (*NATS, error) {
	js, err := jetstream.New(conn, jetstream.WithDefaultTimeout(asking))
	if err != nil {
		return nil, err
	}
	return &NATS{conn: conn, js: js, log: log, from: map[string]jetstream.Consumer{}}, nil
}

// Keep makes the queue wherever it is missing, with a consumer for each rail, until the
// connection is closed. The service does that.
func (n *NATS) Keep(rails []string) {
	changes := n.conn.StatusChanged()
	defer n.conn.RemoveStatusListener(changes)
	for attempt := 0; !n.conn.IsClosed(); {
		pause := hintAge
		if n.conn.IsConnected() {
			err := n.make(rails)
			if err == nil {
				attempt = 0
			} else if !n.conn.IsClosed() {
				pause = backoff.Keyed(Jobs, attempt, retryFirst, retryMax)
				if attempt++; attempt == 1 {
					n.log.Warn("workers: job queue unavailable; the service calls the rail itself", "error", err)
				}
			}
		}
		timer := time.NewTimer(pause)
		select {
		case <-changes:
		case <-timer.C:
		}
		timer.Stop()
	}
}

func (n *NATS) make(rails []string) error {
	ctx, cancel := context.WithTimeout(context.Background(), 2*asking)
	defer cancel()
	_, err := n.js.Stream(ctx, Jobs)
	if errors.Is(err, jetstream.ErrStreamNotFound) {
		_, err = n.js.CreateStream(ctx, jetstream.StreamConfig{
			Name: Jobs, Description: "Hints that calls of rails wait for a worker of Amends", Subjects: []string{JobsPrefix + "*"},
			Retention: jetstream.WorkQueuePolicy, Discard: jetstream.DiscardOld, MaxMsgs: hintsMost, MaxAge: hintAge, Duplicates: hintAge, Storage: jetstream.FileStorage,
		})
	}
	if err != nil {
		return fmt.Errorf("stream %s: %w", Jobs, n.why(err))
	}
	for _, rail := range rails {
		if _, err := n.js.CreateOrUpdateConsumer(ctx, Jobs, jetstream.ConsumerConfig{
			Durable: rail, FilterSubject: JobsPrefix + rail, AckPolicy: jetstream.AckExplicitPolicy, AckWait: ackWait, MaxDeliver: mostTries, MaxAckPending: hintsMost,
		}); err != nil {
			return fmt.Errorf("consumer %s of stream %s: %w", rail, Jobs, n.why(err))
		}
	}
	return nil
}

// why adds what the connection knows: the client tells of a user who may not come in, or may not
// ask, as of a buffer that is full, or a deadline.
func (n *NATS) why(err error) error {
	if !n.conn.IsConnected() {
		err = errAway
	}
	if last := n.conn.LastError(); last != nil {
		return fmt.Errorf("%w: %w", err, last)
	}
	return err
}

var errAway = errors.New("no connection to NATS")

// Offer implements Queue. A hint that does not arrive leaves the call to the service.
func (n *NATS) Offer(rail, id string) {
	if !n.conn.IsConnected() {
		return
	}
	m := &nats.Msg{Subject: JobsPrefix + rail, Data: []byte(id), Header: nats.Header{jetstream.MsgIDHeader: {id}}}
	if err := n.conn.PublishMsg(m); err != nil {
		n.log.Debug("workers: cannot announce a job", "rail", rail, "error", err)
	}
}

// Hear implements Queue.
func (n *NATS) Hear(rail string, f func([]byte) []byte) error {
	_, err := n.conn.Subscribe(CallsPrefix+rail, func(m *nats.Msg) {
		answer := f(m.Data)
		if m.Reply == "" { // a heartbeat
			return
		}
		if err := m.Respond(answer); err != nil { // it asks again
			n.log.Debug("workers: cannot reply to a worker", "rail", rail, "error", err)
		}
	})
	return err
}

// Take implements Bench.
func (n *NATS) Take(ctx context.Context, rail string) (id string, done func(bool), err error) {
	for ctx.Err() == nil {
		c, err := n.consumer(ctx, rail)
		if err != nil {
			return "", nil, err
		}
		wait, cancel := context.WithTimeout(ctx, oneTake)
		m, err := c.Next(jetstream.FetchContext(wait))
		cancel()
		switch {
		case err == nil:
			return string(m.Data()), n.hold(m), nil
		case errors.Is(err, nats.ErrTimeout) || errors.Is(err, context.DeadlineExceeded):
			continue // there was none
		}
		n.mu.Lock()
		delete(n.from, rail) // it may have been made anew
		n.mu.Unlock()
		return "", nil, fmt.Errorf("fetch a job announcement for %s: %w", Jobs, n.why(err))
	}
	return "", nil, ctx.Err()
}

func (n *NATS) consumer(ctx context.Context, rail string) (c jetstream.Consumer, err error) {
	n.mu.Lock()
	defer n.mu.Unlock()
	if c = n.from[rail]; c != nil {
		return c, nil
	}
	ctx, cancel := context.WithTimeout(ctx, asking)
	defer cancel()
	if c, err = n.js.Consumer(ctx, Jobs, rail); err != nil {
		return nil, fmt.Errorf("consumer %s of stream %s: %w", rail, Jobs, n.why(err))
	}
	n.from[rail] = c
	return c, nil
}

// hold keeps a hint from others as long as this process lives, until done.
func (n *NATS) hold(m jetstream.Msg) (done func(bool)) {
	stop := make(chan struct{})
	go func() {
		for beat := time.NewTicker(ackWait / 3); ; {
			select {
			case <-beat.C:
				_ = m.InProgress() // else it comes to another worker, which asks the rail first
			case <-stop:
				beat.Stop()
				return
			}
		}
	}()
	return func(ok bool) {
		close(stop)
		end := m.Ack
		if !ok {
			end = m.Nak
		}
		if err := end(); err != nil {
			n.log.Debug("workers: cannot acknowledge a job announcement", "error", err)
		}
	}
}

// Say implements Bench.
func (n *NATS) Say(ctx context.Context, rail string, said []byte) ([]byte, error) {
	m, err := n.conn.RequestWithContext(ctx, CallsPrefix+rail, said)
	if err != nil {
		return nil, err
	}
	return m.Data, nil
}

// Broadcast implements Bench.
func (n *NATS) Broadcast(rail string, said []byte) error {
	return n.conn.Publish(CallsPrefix+rail, said)
}
