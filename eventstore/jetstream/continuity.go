package jetstream

import (
	"context"
	"fmt"
	"time"

	"github.com/amends-ledger/amends/eventstore"
)

// A client cannot address a replica, only ask again. With one healthy replica of three, the
// chance that these 64 requests all miss it is below 10⁻¹¹. The pauses between the rounds add up
// to about two seconds, in which a replica that has just restarted begins to answer.
const (
	searchRounds = 16
	searchTries  = 4
)

// search asks the leader, and then other replicas, for one message until accept takes an answer.
// It returns nil if no server has an acceptable one.
func (l *lane) search(ctx context.Context, q getQuestion, accept func(m *stored, leader bool) (bool, error)) (*stored, error) {
	s := l.store
	var pause time.Duration
	for try := range searchRounds * (1 + searchTries) {
		leader := try%(1+searchTries) == 0
		if try > 0 && (s.replicas <= 1 || leader && !s.life.Pause(ctx, &pause)) {
			break
		}
		m, err := l.one(ctx, q, leader)
		if err != nil {
			return nil, err
		}
		if m == nil {
			continue
		}
		if ok, err := accept(m, leader); ok || err != nil {
			return m, err
		}
	}
	return nil, s.life.Open(ctx)
}

// one reads a message from the leader or from any replica; nil if that server has none.
func (l *lane) one(ctx context.Context, q getQuestion, leader bool) (*stored, error) {
	if leader {
		return l.fromLeader(ctx, q)
	}
	got, err := l.fromAny(ctx, q, nil)
	if len(got) == 0 {
		return nil, err
	}
	return got[0], err
}

// scan is a read of consecutive messages.
type scan struct {
	subject    string // "" for all
	from, upTo uint64 // sequences; upTo is known to be stored
	batch      int    // how many messages to ask for first
	// follows reports whether a message of the subject is the next one. The log needs none, since
	// its sequences have no gaps.
	follows func(*frame) bool
}

// frames passes the messages of a scan to each, until that returns false. It never skips one:
// what a replica omits is read from another, and is ErrCorrupt if none has it.
func (l *lane) frames(ctx context.Context, c scan, each func(*frame) bool) error {
	for ; c.from <= c.upTo; c.batch = min(2*c.batch, batchMessages) {
		got, err := l.fromAny(ctx, getQuestion{Seq: c.from, NextFor: c.subject, Batch: c.batch}, nil)
		if err != nil {
			return err
		}
		complete := len(got) > 0
		for _, m := range got {
			f, err := l.store.frame(m)
			if complete = err == nil && c.continuesWith(f); !complete {
				break
			}
			if c.from = f.seq + 1; !each(f) || c.from > c.upTo {
				return nil
			}
		}
		if complete {
			continue
		}
		f, err := l.next(ctx, c)
		if err != nil {
			return err
		}
		// An empty answer near the end of the log is from a replica that lags.
		if len(got) > 0 || f.seq+batchMessages < l.store.grown.level() {
			l.store.suspect(f.seq)
		}
		if c.from = f.seq + 1; !each(f) {
			return nil
		}
	}
	return nil
}

func (c scan) continuesWith(f *frame) bool {
	if c.subject == "" {
		return f.seq == c.from
	}
	return f.seq <= c.upTo && c.follows(f)
}

// next finds the next message of a scan on whichever server has it.
func (l *lane) next(ctx context.Context, c scan) (f *frame, err error) {
	var malformed error
	m, err := l.search(ctx, getQuestion{Seq: c.from, NextFor: c.subject}, func(m *stored, _ bool) (bool, error) {
		f, malformed = l.store.frame(m)
		return malformed == nil && c.continuesWith(f), nil
	})
	switch {
	case err != nil:
		return nil, err
	case m != nil:
		return f, nil
	case malformed != nil:
		return nil, malformed
	case c.subject != "":
		return nil, l.store.noCopy(fmt.Sprintf("the message that continues %s after sequence %d", c.subject, c.from-1))
	}
	return nil, l.store.noCopy(fmt.Sprintf("message %d", c.from))
}

func (s *Store) noCopy(what string) error {
	return fmt.Errorf("no running NATS server has an intact copy of %s in stream %s; start any that is down, or restore a backup: %w",
		what, s.o.Stream, eventstore.ErrCorrupt)
}
