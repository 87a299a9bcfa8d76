// Package feedlag measures how far the durable consumers of the NATS feed are behind. Register a
// Meter with Prometheus; it queries NATS only when it is scraped.
package feedlag

import (
	"cmp"
	"context"
	"encoding/json"
	"fmt"
	"time"

	"github.com/nats-io/nats.go"
	"github.com/nats-io/nats.go/jetstream"

	"github.com/amends-ledger/amends/eventstore"
	"github.com/amends-ledger/amends/internal/feed/bus"
)

const (
	// maxConsumers limits the series, and the requests of one scrape.
	maxConsumers = 1000
	// usualMessageBytes stands in for the average of an empty stream.
	usualMessageBytes = 1000
)

// Meter is a prometheus.Collector. All fields are required.
type Meter struct {
	Conn    *nats.Conn
	Feed    *bus.Feed
	Store   eventstore.Store
	Now     func() time.Time // the clock that dated the events
	Timeout time.Duration    // of one scrape
}

type lag struct {
	events uint64
	age    time.Duration // of the oldest of them
	span   uint64        // all events since that one, including those that the consumer filters out

	retentionUsed float64
}

// measure returns the lag by consumer. With an error, some are missing.
func (m Meter) measure(ctx context.Context) (map[string]lag, error) {
	js, err := jetstream.New(m.Conn)
	if err != nil {
		return nil, err
	}
	stream, err := js.Stream(ctx, bus.Stream)
	if err != nil || stream.CachedInfo().State.Consumers == 0 {
		return nil, err
	}
	info := stream.CachedInfo()
	unpublished, err := m.unpublished(ctx, info)
	if err != nil {
		return nil, err
	}
	var durable []*jetstream.ConsumerInfo
	list := stream.ListConsumers(ctx)
	for c := range list.Info() { // to its end, or the client's goroutine stays
		if c.Config.Durable != "" && len(durable) < maxConsumers {
			durable = append(durable, c)
		}
	}
	all := map[string]lag{}
	for _, c := range durable {
		l, err := m.inStream(ctx, c, info.State.LastSeq)
		if err != nil {
			return all, fmt.Errorf("consumer %s: %w", c.Name, err)
		}
		l.events += unpublished.events
		l.span += unpublished.events
		l.age = max(l.age, unpublished.age)
		l.retentionUsed = l.shareOfLimits(info)
		all[c.Name] = l
	}
	return all, list.Err()
}

// unpublished is what an idle feed has left in the log. After a restart, a consumer that never
// returns has no lag in the stream, but those events expire all the same.
func (m Meter) unpublished(ctx context.Context, stream *jetstream.StreamInfo) (lag, error) {
	after := m.Feed.Stats().Position
	starting := after == 0 && stream.State.LastSeq > 0
	if !m.Feed.Idle() || starting {
		return lag{}, nil
	}
	tail, err := m.Store.Tail(ctx)
	if err != nil {
		return lag{}, err
	}
	l := lag{events: m.Store.Caps().Between(after, tail)}
	for first, err := range m.Store.ReadAll(ctx, after, eventstore.Filter{}, 1) {
		if err != nil {
			return lag{}, err
		}
		l.age = m.Now().Sub(first.RecordedAt)
	}
	return l, nil
}

func (m Meter) inStream(ctx context.Context, c *jetstream.ConsumerInfo, lastSeq uint64) (lag, error) {
	l := lag{events: c.NumPending + uint64(c.NumAckPending)}
	if l.events == 0 {
		return l, nil
	}
	after := c.Delivered.Stream
	if c.NumAckPending > 0 {
		after = c.AckFloor.Stream
	}
	filters := c.Config.FilterSubjects
	if len(filters) == 0 {
		filters = []string{cmp.Or(c.Config.FilterSubject, ">")}
	}
	for _, filter := range filters {
		oldest, err := m.nextMessage(ctx, after, filter)
		if err != nil {
			return l, err
		}
		if oldest != nil && oldest.Seq <= lastSeq {
			l.age = max(l.age, c.TimeStamp.Sub(oldest.Time)) // both by the NATS server's clock
			l.span = max(l.span, lastSeq-oldest.Seq+1)
		}
	}
	return l, nil
}

type message struct {
	Seq  uint64    `json:"seq"`
	Time time.Time `json:"time"`
}

// nextMessage returns nil if there is none. The client's GetMsg would send a direct get, which the
// embedded server takes for a consumer that wants the feed to start.
func (m Meter) nextMessage(ctx context.Context, after uint64, filter string) (*message, error) {
	request, err := json.Marshal(map[string]any{"seq": after + 1, "next_by_subj": filter})
	if err != nil {
		return nil, err
	}
	reply, err := m.Conn.RequestWithContext(ctx, "$JS.API.STREAM.MSG.GET."+bus.Stream, request)
	if err != nil {
		return nil, err
	}
	var response struct {
		Error   *jetstream.APIError `json:"error"`
		Message *message            `json:"message"`
	}
	if err := json.Unmarshal(reply.Data, &response); err != nil {
		return nil, err
	}
	if response.Error != nil && response.Error.ErrorCode != jetstream.JSErrCodeMessageNotFound {
		return nil, response.Error
	}
	return response.Message, nil
}

func (l lag) shareOfLimits(stream *jetstream.StreamInfo) (share float64) {
	if stream.Config.MaxAge > 0 {
		share = l.age.Seconds() / stream.Config.MaxAge.Seconds()
	}
	if stream.Config.MaxBytes <= 0 {
		return share
	}
	each := uint64(usualMessageBytes)
	if stream.State.Msgs > 0 {
		each = stream.State.Bytes / stream.State.Msgs
	}
	return max(share, float64(l.span*each)/float64(stream.Config.MaxBytes))
}
