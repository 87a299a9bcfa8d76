package sim

import (
	"context"
	"crypto/sha256"
	"fmt"

	"github.com/google/uuid"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/eventstore"
)

// observer follows the log of every process from its first event, as a reader
// does who believes what it is shown. What it has seen once must be there for
// ever, as it was (I2, I10): recovery serves nothing that a second crash takes.
type observer struct {
	w        *world
	seen     [][sha256.Size]byte // by position, from 1: the hash of the envelope
	root     [sha256.Size]byte   // over all envelopes in order
	commands map[uuid.UUID]*logged
	judge    *judge
	witness  witness

	heads map[string]int64 // of each stream: the last revision
	open  *logged          // the command whose events are coming
	buf   []byte
}

// logged is a command as the log has it.
type logged struct {
	id     uuid.UUID
	stream string
	first  int64
	of     int
	key    string
	events []string
}

func newObserver(w *world) *observer {
	return &observer{w: w, commands: map[uuid.UUID]*logged{}, heads: map[string]int64{}, judge: newJudge(w)}
}

// follow subscribes to a process's log until the process ends.
func (o *observer) follow(ctx context.Context, l *life) error {
	return l.Store.Subscribe(ctx, 0, eventstore.Filter{}, func(_ context.Context, n eventstore.Notice) error {
		if o.w.gate.isDead(l) {
			return errDead
		}
		if n.Kind == eventstore.EventNotice {
			o.see(n.Event)
		}
		return nil
	})
}

func (o *observer) see(e eventstore.Recorded) {
	o.buf = eventstore.AppendEnvelope(o.buf[:0], e)
	sum := sha256.Sum256(o.buf)
	switch at := int(e.Position); {
	case at <= len(o.seen):
		if o.seen[at-1] != sum {
			o.w.violate("I10", "position %d is another event than it was: now revision %d of %s, a %s", at, e.Revision, e.Stream, e.Type)
		}
		return
	case at != len(o.seen)+1:
		o.w.violate("I8", "position %d comes after %d", at, len(o.seen))
		return
	}
	o.seen = append(o.seen, sum)
	o.witness.add(o.buf)
	h := sha256.New()
	h.Write(o.root[:])
	h.Write(o.buf)
	h.Sum(o.root[:0])
	if err := o.extend(e); err != nil {
		o.w.violate("I8", "position %d, revision %d of %s: %v", e.Position, e.Revision, e.Stream, err)
	}
}

// extend takes in an event that was never seen before.
func (o *observer) extend(e eventstore.Recorded) error {
	head, ok := o.heads[e.Stream]
	if !ok {
		head = -1
	}
	if e.Revision != head+1 {
		return fmt.Errorf("the stream was at %d", head)
	}
	o.heads[e.Stream] = e.Revision
	meta, of, err := domain.DecodeMeta(e.Meta)
	if err != nil {
		return err
	}
	body, err := domain.Decode(e.Type, e.Version, e.Data)
	if err != nil {
		return err
	}
	if err := o.group(e, meta, of); err != nil {
		return err
	}
	meta.ID, meta.RecordedAt = o.open.id, e.RecordedAt
	o.w.reach(e.Type)
	o.judge.add(e, body, meta)
	return nil
}

// group collects the events of a command, which are there entirely or not at all,
// side by side (I2).
func (o *observer) group(e eventstore.Recorded, meta domain.Meta, of int) error {
	c := o.open
	if c != nil && len(c.events) < c.of {
		if of != 0 || e.Stream != c.stream || e.ID != (domain.Meta{ID: c.id}).EventID(len(c.events)) {
			return fmt.Errorf("event %s is not number %d of %d of command %s", e.ID, len(c.events)+1, c.of, c.id)
		}
	} else {
		if of < 1 {
			return fmt.Errorf("event %s is not the first of a command, but none is open", e.ID)
		}
		if o.commands[e.ID] != nil {
			return fmt.Errorf("command %s (key %q) is there twice", e.ID, meta.Key)
		}
		c = &logged{id: e.ID, stream: e.Stream, first: e.Revision, of: of, key: meta.Key}
		o.open, o.commands[e.ID] = c, c
	}
	c.events = append(c.events, fmt.Sprintf("%s/%d %s", e.Type, e.Version, e.Data))
	return nil
}

// whole tells whether the log ends with a whole command.
func (o *observer) whole() bool { return o.open == nil || len(o.open.events) == o.open.of }
