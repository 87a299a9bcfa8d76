package jetstream

import (
	"context"
	"encoding/json"
	"fmt"
	"time"

	"github.com/nats-io/nats.go"
)

// A server handles a connection's requests in order, and cuts the connection when 64 MB
// (max_pending) wait to be sent on it. These limits, times batchBytes, stay below that.
const (
	appendReads = 8  // on the connection for writes
	streamReads = 16 // on the connection for reads
	logReads    = 8  // on the connection for reads
)

// lane is the connection and the concurrency limit for one kind of read. Appends have their own
// for the reads that they need, and reads of one stream never wait for scans of the log.
type lane struct {
	store *Store
	link  *link
	slots chan struct{}
	size  batchSize
}

func (s *Store) newLane(l *link, reads int) *lane {
	return &lane{store: s, link: l, slots: make(chan struct{}, reads)}
}

// fromAny asks a replica that the servers choose at random. It may lag, and it silently passes
// over messages that it cannot read, so the caller must check what it gets.
func (l *lane) fromAny(ctx context.Context, q getQuestion, h nats.Header) (got []*stored, err error) {
	s := l.store
	tries := 0
	err = s.life.Patiently(ctx, s.o.Patience, passing, func(ctx context.Context) error {
		select {
		case l.slots <- struct{}{}:
			defer func() { <-l.slots }()
		case <-ctx.Done():
			return fmt.Errorf("%w: earlier reads are still waiting", errNoAnswer)
		}
		return l.link.briefly(ctx, &tries, func(ctx context.Context) error {
			if q.Batch > 0 {
				q.MaxBytes = l.size.limit()
			}
			body, err := json.Marshal(q)
			if err != nil {
				return err
			}
			began := time.Now()
			got, err = l.link.askMany(ctx, &nats.Msg{Subject: "$JS.API.DIRECT.GET." + s.o.Stream, Header: h, Data: body}, q.Batch > 0)
			l.size.adapt(q.MaxBytes, got, time.Since(began))
			return err
		})
	})
	return got, err
}
