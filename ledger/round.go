package ledger

import (
	"time"

	"github.com/google/uuid"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/eventstore"
	"github.com/amends-ledger/amends/internal/eventlog/keyindex"
)

// round is the working memory of one append: what was decided together and is stored
// together. A loop has two and keeps them, so that a round allocates nothing once it
// has grown to its size.
type round struct {
	number   uint64
	tasks    []*task // with a write each; they are their callers' once all is stored
	idle     []*task // nothing to write, but what they saw must be durable first
	again    []*task // to be decided once more, after this round
	pending  map[uuid.UUID]struct{}
	policies bool  // some task changes the platform's policies
	ready    error // why new payouts can't be taken now

	writes []eventstore.Write
	events []eventstore.Event // backs the writes
	bytes  []byte             // backs the events

	entries []keyindex.Entry // of the keys

	// What came of it.
	results []eventstore.Result
	keysErr error
	failed  bool           // not all of it is stored and indexed
	began   time.Time      // when the store was asked, and
	ended   time.Time      // when it had answered; zero where nobody observes
	unknown bool           // of some task it is not known whether it is stored
	token   keyindex.Token // if unknown: stays open until that is known
	stored  chan struct{}  // holds one: the committer is done with it
}

func newRound() *round {
	return &round{pending: make(map[uuid.UUID]struct{}), stored: make(chan struct{}, 1)}
}

// reset makes the round empty, with another number.
func (r *round) reset(number uint64) {
	clear(r.pending)
	clear(r.tasks)
	clear(r.idle)
	clear(r.again)
	if cap(r.bytes) > maxRoundBytes {
		r.bytes = nil
	}
	*r = round{
		number: number, tasks: r.tasks[:0], idle: r.idle[:0], again: r.again[:0], pending: r.pending,
		writes: r.writes[:0], events: r.events[:0], bytes: r.bytes[:0], entries: r.entries[:0], stored: r.stored,
	}
}

// maxRoundBytes bounds what a round keeps of its memory: a full one of usual events
// takes 4 MB.
const maxRoundBytes = 16 << 20

// empty says whether all tasks of the round were answered while it was decided.
func (r *round) empty() bool { return len(r.tasks)+len(r.idle)+len(r.again) == 0 }

// add encodes t's events as the next write of its stream and folds them into the
// state, where the next task of the stream finds them.
func (r *round) add(l *Ledger, t *task) error {
	d := &t.decided
	begin := len(r.events)
	for n, e := range d.events {
		if err := r.encode(e, d, n); err != nil {
			r.events = r.events[:begin]
			return err
		}
	}
	end := len(r.events)
	r.tasks = append(r.tasks, t)
	r.pending[t.meta.ID] = struct{}{}
	// Should r.events move as it grows, the writes before keep the place where
	// theirs are. The same is true of r.bytes and the events.
	r.writes = append(r.writes, eventstore.Write{
		Stream: t.stream, Expect: eventstore.At(d.first - 1), Events: r.events[begin:end:end], Reserve: domain.RecordsOutcome(t.command),
		Follows: d.st.round == r.number,
	})
	for n, e := range d.events {
		l.recordPoint(d.st, e)
		domain.Apply(d.st.m, e, d.meta, d.first+int64(n))
		if _, ok := e.(domain.MerchantRegistered); ok {
			d.st.born = unsettled
		}
		d.st.change(e, d.meta.EventID(n), d.meta.RecordedAt)
	}
	d.st.round = r.number
	return nil
}

// encode appends event n of a decision.
func (r *round) encode(e domain.Event, d *decision, n int) (err error) {
	begin := len(r.bytes)
	if r.bytes, err = domain.AppendData(r.bytes, e); err != nil {
		return err
	}
	middle := len(r.bytes)
	if r.bytes, err = domain.AppendMeta(r.bytes, &d.meta, n, len(d.events)); err != nil {
		return err
	}
	end := len(r.bytes)
	name, version := domain.EventName(e)
	r.events = append(r.events, eventstore.Event{
		ID: d.meta.EventID(n), Type: name, Version: version, RecordedAt: d.meta.RecordedAt,
		Data: r.bytes[begin:middle:middle], Meta: r.bytes[middle:end:end],
	})
	return nil
}
