package jetstream

import (
	"context"
	"errors"
	"fmt"

	"github.com/amends-ledger/amends/eventstore"
	"github.com/amends-ledger/amends/internal/eventlog/distant"
	"github.com/amends-ledger/amends/internal/eventlog/remotelog"
)

// streamsAtOnce bounds how many streams of one batch are written to at the same time: a
// cluster stores what comes together with one sync.
const streamsAtOnce = 256

// Append implements eventstore.Store. A retry of a write with NoStream or Exact is looked for
// at the place where its condition puts it. One with Exists or Any may be anywhere: the first
// such write to a stream reads all of it, for its ids.
func (s *Store) Append(ctx context.Context, w eventstore.Write) (eventstore.Commit, error) {
	r := s.AppendBatch(ctx, []eventstore.Write{w})[0]
	return r.Commit, r.Err
}

// AppendBatch implements eventstore.Store. What follows each other in a stream is stored
// together.
func (s *Store) AppendBatch(ctx context.Context, ws []eventstore.Write) []eventstore.Result {
	return remotelog.AppendBatch(ctx, s.life, ws, func(runs []*remotelog.Run) {
		if len(runs) > 1 {
			s.together(ctx, runs)
		}
		remotelog.Each(runs, streamsAtOnce, func(r *remotelog.Run) {
			at, known := s.trustedTail(r.Stream)
			if err := r.Append(ctx, &writer{Run: r, store: s, at: at}, known); err != nil {
				// The outcome is unknown for the writes that were once sent without a response.
				r.Fail(r.Sent, distant.Outcome(!errors.Is(err, eventstore.ErrUnknownOutcome), err))
				r.Fail(len(r.Writes), distant.NotWritten(err))
			}
		})
	})
}

// writer implements remotelog.Writer.
type writer struct {
	*remotelog.Run
	store *Store
	at    tail
}

func (w *writer) Head() int64 { return w.at.revision }

func (w *writer) Refresh(ctx context.Context) (err error) {
	w.at, err = w.store.writes.lastOf(ctx, w.Stream)
	return err
}

func (w *writer) BackOff(ctx context.Context) { w.store.backOff(ctx, w.Stream) }

func (w *writer) Resolve(ctx context.Context, write *eventstore.Write) (eventstore.Commit, error) {
	return w.store.resolve(ctx, write, w.at)
}

func (w *writer) Write(ctx context.Context) (remotelog.Attempt, error) {
	s := w.store
	p, end, err := s.plan(ctx, w.Run, w.at)
	if err != nil || end == w.Done {
		return remotelog.Misfit, err
	}
	if w.at.lostBy != "" {
		return 0, fmt.Errorf("NATS server %s leads the stream and cannot read message %d, which this write must follow; %s: %w",
			w.at.lostBy, w.at.seq, s.repair(), eventstore.ErrCorrupt)
	}
	seq, sent, err := s.publish(ctx, []*plan{p})
	if sent {
		w.Sent = max(w.Sent, end)
	}
	if errors.Is(err, errMoved) {
		return remotelog.LostRace, nil
	}
	if err != nil {
		return 0, err
	}
	w.at, w.Done = p.commit(seq, w.Results[w.Done:end]), end
	s.committed(w.Stream, w.at, p)
	s.arrived(seq)
	return remotelog.Stored, nil
}

// plan takes the writes from r.Done on that follow each other behind at, up to j.
func (s *Store) plan(ctx context.Context, r *remotelog.Run, at tail) (p *plan, j int, err error) {
	p = &plan{subject: s.subject(r.Stream), stream: r.Stream, after: at, next: at.revision + 1, room: s.room()}
	for j = r.Done; j < len(r.Writes) && (j == r.Done || p.takes(r.Writes[j])); j++ {
		w := r.Writes[j]
		var fits bool
		switch w.Expect.Kind {
		case eventstore.NoStream:
			fits = p.next == 0
		case eventstore.Exact:
			fits = p.next == w.Expect.Revision+1
		default:
			if w.Expect.Kind == eventstore.Exists && p.next == 0 {
				return p, j, nil
			}
			place, err := s.find(ctx, w, at)
			if err != nil {
				return nil, r.Done, err
			}
			fits = place == distant.NotThere && !p.has(w)
		}
		if !fits {
			return p, j, nil
		}
		p.add(w)
	}
	return p, j, nil
}
