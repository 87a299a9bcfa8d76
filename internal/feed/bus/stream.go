package bus

import (
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"time"

	"github.com/nats-io/nats.go"
	"github.com/nats-io/nats.go/jetstream"

	"github.com/amends-ledger/amends/eventstore"
	"github.com/amends-ledger/amends/internal/eventlog/epochs"
	"github.com/amends-ledger/amends/internal/eventlog/follow"
	"github.com/amends-ledger/amends/internal/eventlog/moves"
)

// replicas is how many servers of a cluster keep the events: one may be lost.
const replicas = 3

// shortestDuplicates is the shortest time for which a server can remember ids.
const shortestDuplicates = 100 * time.Millisecond

// codeNoStorage is JSStorageResourcesExceededErr of the server.
const codeNoStorage = 10047

var errNoAck = errors.New("stream " + Stream + " has no_ack set, so publishes cannot be confirmed; unset no_ack or delete the stream")

// resume returns the position after which to publish, once there is demand.
func (f *Feed) resume(ctx context.Context, conn *nats.Conn, js jetstream.JetStream) (eventstore.Position, epochs.List, error) {
	if f.Idle() { // a consumer must find the stream, and an operator must learn of one that does not fit
		if _, _, err := f.attach(ctx, conn, js); err != nil {
			return 0, nil, err
		}
		select {
		case <-f.o.Demand:
			f.o.Log.Info("event feed: a consumer has connected; publishing from the log")
		case <-ctx.Done():
			return 0, nil, ctx.Err()
		}
	}
	after, restores, err := f.attach(ctx, conn, js)
	if err == nil && f.o.Demand != nil {
		after, err = f.skipExpired(ctx, js, after)
	}
	return after, restores, err
}

// attach finds the stream and the position of its last event.
func (f *Feed) attach(ctx context.Context, conn *nats.Conn, js jetstream.JetStream) (eventstore.Position, epochs.List, error) {
	info, err := f.ensureStream(ctx, conn, js)
	if err != nil {
		return 0, nil, err
	}
	restores, err := epochs.ForConsumers(ctx, f.o.Store)
	if err != nil {
		return 0, nil, err
	}
	after, err := f.place(ctx, conn, info, restores)
	if err != nil {
		return 0, nil, err
	}
	tail, err := f.o.Store.Tail(ctx)
	if err != nil {
		return 0, nil, err
	}
	f.mu.Lock()
	if after == tail || f.Idle() { // otherwise the first acknowledgement shows that the feed works
		f.forgetFaults()
	}
	f.stats, f.stream, f.seq, f.fault = follow.Stats{Position: after}, info.Created, info.State.LastSeq, nil
	f.mu.Unlock()
	f.save() // from now on, place can count from here
	return after, restores, nil
}

// ensureStream makes the stream, or finds it. Limits that the settings changed are
// changed in it, and compression is switched off: with it, nats-server up to 2.15.3 can damage its
// last block after a crash. Everything else is left as its operator has it.
func (f *Feed) ensureStream(ctx context.Context, conn *nats.Conn, js jetstream.JetStream) (*jetstream.StreamInfo, error) {
	s, err := js.Stream(ctx, Stream)
	if errors.Is(err, jetstream.ErrStreamNotFound) {
		c := jetstream.StreamConfig{
			Name: Stream, Description: "Every event of an Amends ledger, as CloudEvents", Subjects: []string{merchantSubjects + "*.*", platformSubjects + "*"},
			Retention: jetstream.LimitsPolicy, Discard: jetstream.DiscardOld, Storage: jetstream.FileStorage, Replicas: 1,
			MaxAge: f.o.Keep, MaxBytes: limit(f.o.Bytes), AllowDirect: true,
			// Each message says which one is before it, so there is nothing to find in a list of ids.
			Duplicates: shortestDuplicates,
			// What a server had not written yet when it died comes again, from the log.
			PersistMode: jetstream.AsyncPersistMode,
		}
		if conn.ConnectedClusterName() != "" {
			c.Replicas, c.PersistMode = replicas, jetstream.DefaultPersistMode
		}
		s, err = js.CreateStream(ctx, c)
		if api := (*jetstream.APIError)(nil); errors.As(err, &api) && api.ErrorCode == codeNoStorage {
			err = fmt.Errorf("NATS has no space for %d MB of events; free disk space or lower the stream's size limit: %w", f.o.Bytes>>20, err)
		}
	}
	if errors.Is(err, nats.ErrNoResponders) {
		return nil, fmt.Errorf("JetStream is not enabled on the NATS server, or its cluster has no leader: %w", err)
	}
	if err != nil {
		return nil, fmt.Errorf("stream %s: %w", Stream, err)
	}
	info, err := s.Info(ctx)
	if err != nil {
		return nil, fmt.Errorf("stream %s: %w", Stream, err)
	}
	if info.Config.NoAck {
		return nil, errNoAck
	}
	if c := info.Config; c.MaxAge != f.o.Keep || c.MaxBytes != limit(f.o.Bytes) || c.Compression != jetstream.NoCompression {
		c.MaxAge, c.MaxBytes, c.Compression = f.o.Keep, limit(f.o.Bytes), jetstream.NoCompression
		if _, err := js.UpdateStream(ctx, c); err != nil {
			return nil, fmt.Errorf("update the settings of stream %s: %w", Stream, err)
		}
	}
	return info, nil
}

// limit is a bound as JetStream writes it.
func limit(n int64) int64 {
	if n <= 0 {
		return -1
	}
	return n
}

// place is the position of the last event that the stream has. The stream itself knows
// best: what was published and not noted is there, and what a server lost with its power
// is not. Only where that message is gone, nearly always with age, does the feed's own note
// count.
func (f *Feed) place(ctx context.Context, conn *nats.Conn, info *jetstream.StreamInfo, restores epochs.List) (eventstore.Position, error) {
	if info.State.LastSeq == 0 {
		return 0, nil
	}
	if info.State.Msgs == 0 {
		return f.noted(ctx, info, restores)
	}
	last, err := message(ctx, conn, info.State.LastSeq)
	if err != nil {
		return 0, fmt.Errorf("last message of stream %s: %w", Stream, err)
	}
	if last == nil {
		return f.noted(ctx, info, restores)
	}
	event, err := publishedOf(last)
	if err != nil {
		return 0, fmt.Errorf("%w: its last message is not a ledger event: %w", ErrForeign, err)
	}
	found, err := event.find(ctx, f.o.Store)
	if errors.Is(err, eventstore.ErrPosition) {
		return f.afterLoss(ctx, conn, info, event, restores)
	}
	return found, err
}

// message is the body of a message, nil if the stream has it no more. It asks the stream's
// leader: the client's own way asks any server that has a copy, and one that is late, or a
// mirror, says that there is no such message.
func message(ctx context.Context, conn *nats.Conn, seq uint64) ([]byte, error) {
	ctx, cancel := context.WithTimeout(ctx, serverPatience)
	defer cancel()
	answer, err := conn.RequestWithContext(ctx, "$JS.API.STREAM.MSG.GET."+Stream, fmt.Appendf(nil, `{"seq":%d}`, seq))
	if err != nil {
		return nil, err
	}
	var a struct {
		Error   *jetstream.APIError `json:"error"`
		Message struct {
			Data []byte `json:"data"`
		} `json:"message"`
	}
	if err := json.Unmarshal(answer.Data, &a); err != nil {
		return nil, err
	}
	switch {
	case a.Error == nil:
		return a.Message.Data, nil
	case a.Error.ErrorCode == jetstream.JSErrCodeMessageNotFound:
		return nil, nil
	}
	return nil, a.Error
}

// noted is the place by the feed's own note, 0 if it has none of this stream. The note may be
// older than the stream's last message, or newer than what a server lost with its power: each
// event is one message, so the events between the two are counted in the log.
func (f *Feed) noted(ctx context.Context, info *jetstream.StreamInfo, restores epochs.List) (eventstore.Position, error) {
	var n note
	if found, _ := f.cursor.Load(&n); !found || !n.Stream.Equal(info.Created) { // an unreadable note counts as none
		return 0, nil
	}
	event, lost, err := f.cursor.Locate(ctx, cmp.Or(n.Event, moves.Bookmark{Position: n.Position}), restores)
	if errors.Is(err, eventstore.ErrPosition) {
		return 0, fmt.Errorf("%w: it contained events that are not in the log. Delete the stream to rebuild it", ErrForeign)
	}
	if err != nil || lost {
		return event.Position, err
	}
	if last := info.State.LastSeq; n.Seq > last {
		return f.before(ctx, event.Position, n.Seq-last)
	} else if n.Seq < last {
		at, err := f.behind(ctx, event.Position, last-n.Seq)
		for _, e := range restores { // the messages that were counted may be of lost events
			if !e.Lossless && max(e.Common, e.SandboxEnd) >= event.Position {
				at = min(at, e.Common)
			}
		}
		return at, err
	}
	return event.Position, nil
}

// behind is the position of the event that is so many events further on.
func (f *Feed) behind(ctx context.Context, at eventstore.Position, events uint64) (eventstore.Position, error) {
	for rec, err := range f.o.Store.ReadAll(ctx, at, eventstore.Filter{}, int(events)) {
		if err != nil {
			return 0, err
		}
		at = rec.Position
	}
	return at, nil
}

// before is the position of the event that is so many events further back, 0 if none is.
func (f *Feed) before(ctx context.Context, at eventstore.Position, events uint64) (eventstore.Position, error) {
	if found, ok := f.o.Store.Caps().Before(at, events); ok {
		return found, nil
	}
	// The log cannot be read backwards. This scan is needed only if the server lost messages
	// and all the others have expired.
	var window []eventstore.Position
	for rec, err := range f.o.Store.ReadAll(ctx, 0, eventstore.Filter{}, 0) {
		if err != nil {
			return 0, err
		}
		if rec.Position > at {
			break
		}
		if window = append(window, rec.Position); uint64(len(window)) > events+1 {
			window = window[1:]
		}
	}
	if uint64(len(window)) <= events {
		return 0, nil
	}
	return window[0], nil
}
