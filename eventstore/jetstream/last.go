package jetstream

import (
	"context"
	"fmt"

	"github.com/amends-ledger/amends/eventstore"
	"github.com/amends-ledger/amends/internal/eventlog/distant"
)

// tail is the last message of a subject: where the next one has to follow.
type tail struct {
	seq      uint64 // 0: there is none
	first    int64  // of its revisions
	revision int64  // and the last; -1: there is none
	// lostBy names the leader if that cannot read the message. It then cannot check an append.
	lostBy string
}

var noTail = tail{revision: -1}

func tailOf(m *stored) (t tail, err error) {
	t.seq = m.seq
	if t.first, t.revision, err = readRevisions(m.says); err != nil {
		return noTail, fmt.Errorf("message %d of %s: %w", m.seq, m.subject, err)
	}
	return t, nil
}

// lastOf asks the leader where a stream ends. One that lacks what was acknowledged to this
// process may not know yet that it was deposed, and is asked again.
func (l *lane) lastOf(ctx context.Context, stream string) (tail, error) {
	s := l.store
	known, _ := s.tails.get(stream)
	d := distant.LastPause / 8
	for try := 0; ; try++ {
		t, err := l.askLastOf(ctx, stream, known)
		if err != nil {
			return noTail, err
		}
		if t.seq >= known.seq || try == behindTries {
			if t.seq < known.seq {
				s.tails.forget(stream) // an old copy was put back
			}
			s.tails.learn(stream, t)
			return t, nil
		}
		if !s.life.Pause(ctx, &d) {
			return noTail, s.life.Open(ctx)
		}
	}
}

// askLastOf takes the leader's word if that agrees with what is known of the stream.
func (l *lane) askLastOf(ctx context.Context, stream string, known tail) (tail, error) {
	if known.seq > 0 && !l.store.leaderHasGaps.Load() {
		m, err := l.fromLeader(ctx, getQuestion{LastFor: l.store.subject(stream)})
		if err != nil {
			return noTail, err
		}
		if m != nil && m.seq >= known.seq {
			return tailOf(m)
		}
	}
	return l.verifyLastOf(ctx, stream)
}

// verifyLastOf checks the leader's answer against its message counts. A damaged leader reports
// no error: it answers "no message" if a subject's last one fails its checksum, and with an older
// one if it dropped messages at startup (loadLastLocked and rebuildStateFromBufLocked in
// nats-server's filestore.go).
func (l *lane) verifyLastOf(ctx context.Context, stream string) (tail, error) {
	subject := l.store.subject(stream)
	i, err := l.look(ctx, infoQuestion{Subjects: subject})
	if err != nil {
		return noTail, err
	}
	t := noTail
	if i.State.Subjects[subject] > 0 {
		if t, err = l.findLast(ctx, subject, i.leader()); err != nil {
			return noTail, err
		}
	}
	if i.missing() == 0 {
		return t, nil
	}
	g, err := l.gapsOf(ctx, i)
	if err != nil {
		return noTail, err
	}
	if lost := g.tails[stream]; lost.seq > t.seq {
		return lost, nil
	}
	return t, nil
}

// findLast reads the last message of a subject that is known to have one.
func (l *lane) findLast(ctx context.Context, subject, leaderName string) (tail, error) {
	lostBy := ""
	m, err := l.search(ctx, getQuestion{LastFor: subject}, func(m *stored, leader bool) (bool, error) {
		if leader {
			lostBy = ""
			return true, nil
		}
		// A replica may lag: its last message counts only if the leader can read none from there on.
		lostBy = leaderName
		later, err := l.fromLeader(ctx, getQuestion{Seq: m.seq, NextFor: subject})
		return later == nil, err
	})
	if err != nil {
		return noTail, err
	}
	if m == nil {
		return noTail, l.store.noCopy("the last message of " + subject)
	}
	t, err := tailOf(m)
	if t.lostBy = lostBy; lostBy != "" {
		l.store.suspect(m.seq)
	}
	return t, err
}

// gaps describes the messages that a leader has dropped.
type gaps struct {
	leader  string
	missing uint64
	tails   map[string]tail // by stream, the last of them
}

// gapsOf reads from other replicas what the leader has dropped, once for each state of it. Any
// stream may end there, so without a copy the end of no stream is known.
func (l *lane) gapsOf(ctx context.Context, i *info) (*gaps, error) {
	s := l.store
	if g := s.gaps.Load(); g != nil && g.leader == i.leader() && g.missing == i.missing() {
		return g, nil
	}
	i, err := l.look(ctx, infoQuestion{Deleted: true})
	if err != nil {
		return nil, err
	}
	g, found := &gaps{leader: i.leader(), missing: i.missing(), tails: map[string]tail{}}, uint64(0)
	for _, c := range i.dropped() {
		s.suspect(c.from)
		if err := l.frames(ctx, c, func(f *frame) bool {
			g.tails[f.stream] = tail{seq: f.seq, first: f.first, revision: f.last(), lostBy: g.leader}
			found++
			return true
		}); err != nil {
			return nil, err
		}
	}
	if found < g.missing {
		return nil, fmt.Errorf("NATS server %s has lost %d messages of stream %s and lists only %d; %s: %w",
			g.leader, g.missing, s.o.Stream, found, s.repair(), eventstore.ErrCorrupt)
	}
	s.gaps.Store(g)
	return g, nil
}

// dropped lists the ranges of sequences that a server lacks, in order.
func (i *info) dropped() (all []scan) {
	if i.State.FirstSeq > 1 {
		all = append(all, scan{from: 1, upTo: i.State.FirstSeq - 1, batch: batchMessages})
	}
	for _, seq := range i.State.Deleted {
		if n := len(all); n > 0 && all[n-1].upTo+1 == seq {
			all[n-1].upTo = seq
		} else {
			all = append(all, scan{from: seq, upTo: seq, batch: batchMessages})
		}
	}
	return all
}

// trustedTail is the remembered end of a stream, if the leader can be relied on to reject an
// append after an outdated one.
func (s *Store) trustedTail(stream string) (tail, bool) {
	t, known := s.tails.get(stream)
	return t, known && t.lostBy == "" && !s.leaderHasGaps.Load()
}
