package compare

import (
	"context"
	"errors"
	"fmt"
	"os"
	"runtime"
	"sync/atomic"
	"syscall"
	"time"

	"github.com/nats-io/nats.go"
	"github.com/nats-io/nats.go/jetstream"

	"github.com/amends-ledger/amends/internal/bench"
	"github.com/amends-ledger/amends/internal/feed/bus"
	"github.com/amends-ledger/amends/internal/network/port"
	"github.com/amends-ledger/amends/internal/storage/bucket/s3test"
)

// load is as many payout requests as the service answers.
type load struct {
	many     bool  // for all merchants, not for one
	batch    int   // payouts in each request, if not one
	alipay   bool  // instead of the sandbox rail
	backup   bool  // continuous, to a fake S3 server
	consumer bool  // reads the event feed meanwhile
	payouts  int64 // if set, short loads follow each other until there are so many
	env      []string
}

// loaded is the result of a load.
type loaded struct {
	bench.Served
	payouts int64   // including those of the warm-up
	peak    float64 // MiB
}

// costs are those of the server, per payout.
func (r loaded) costs(name string) []figure {
	return []figure{
		{name + "_cpu", r.CPUPerAck().Seconds() * 1e6, "µs"},
		{name + "_allocations", float64(r.Allocs) / float64(r.Acks), "objects"},
		{name + "_allocated", float64(r.Bytes) / float64(r.Acks), "bytes"},
	}
}

// warmUp is long enough to load every merchant's state.
const warmUp = time.Second

// underLoad starts the service, measures a load and stops it.
func (s *side) underLoad(ctx context.Context, l load) (r loaded, err error) {
	feed, err := port.Hold()
	if err != nil {
		return r, err
	}
	defer feed.Close()
	if l.backup {
		bucket := s3test.New(s.tb)
		l.env = append(l.env, "AMENDS_BACKUP_TO="+bucket.Address("compare"))
		defer func() {
			if err == nil && bucket.Uploaded() == 0 {
				err = errors.New("nothing was uploaded")
			}
		}()
	}
	service := &bench.Service{Home: s.home(), Token: s.token, Env: append(l.env, "AMENDS_NATS_LISTEN="+feed.Address())}
	defer func() {
		if err = errors.Join(err, service.Stop()); err == nil {
			r.peak = peakMiB(service.Process())
		}
	}()
	if err := service.Start(ctx, s.binary); err != nil {
		return r, err
	}
	requests := bench.Load{For: min(warmUp, s.load), Merchants: 1, Batch: l.batch, Alipay: s.alipay}
	if l.many {
		requests.Merchants = s.merchants
	}
	if l.batch > 0 {
		requests.Callers = 2
	}
	if l.consumer {
		conn, err := nats.Connect("nats://"+feed.Address(), nats.Token(s.token), nats.Timeout(idleTimeout), nats.NoReconnect())
		if err != nil {
			return r, err
		}
		defer conn.Close()
		if requests.Consumed, err = consume(ctx, conn); err != nil {
			return r, fmt.Errorf("consume the event feed: %w", err)
		}
	}
	warm, err := service.Run(ctx, requests)
	if err != nil {
		return r, err
	}
	if requests.For = s.load; l.payouts > 0 {
		requests.For = min(s.load, time.Second)
	}
	s.meet()
	for r.payouts = warm.Acks; ; {
		r.Served, err = service.Run(ctx, requests)
		if r.payouts += r.Acks; err != nil || r.payouts >= l.payouts {
			return r, err
		}
	}
}

// consume reads and acknowledges every event with a durable consumer, as docs/events.md advises.
// consumed is the sequence of the last message. That is its event's position, because the ledger
// is new and its positions count events.
func consume(ctx context.Context, conn *nats.Conn) (consumed func() (int64, error), err error) {
	js, err := jetstream.New(conn, jetstream.WithDefaultTimeout(idleTimeout))
	if err != nil {
		return nil, err
	}
	c, err := js.CreateConsumer(ctx, bus.Stream, jetstream.ConsumerConfig{Durable: "compare", AckPolicy: jetstream.AckExplicitPolicy})
	if err != nil {
		return nil, err
	}
	var last atomic.Int64
	_, err = c.Consume(func(m jetstream.Msg) { // until the connection is closed
		if about, err := m.Metadata(); err == nil && m.Ack() == nil {
			last.Store(max(last.Load(), int64(about.Sequence.Stream)))
		}
	})
	return func() (int64, error) { return last.Load(), conn.LastError() }, err
}

// peakMiB is the peak resident memory of a process that has ended.
func peakMiB(p *os.ProcessState) float64 {
	peak := float64(p.SysUsage().(*syscall.Rusage).Maxrss)
	if runtime.GOOS == "darwin" { // bytes; other systems count KiB
		peak /= 1 << 10
	}
	return peak / (1 << 10)
}
