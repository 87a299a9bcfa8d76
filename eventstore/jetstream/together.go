package jetstream

import (
	"context"

	"github.com/amends-ledger/amends/internal/eventlog/remotelog"
)

// maxBatch is how many messages are stored together, half of what a server takes.
const maxBatch = 500

// group are plans of several streams that are stored together.
type group struct {
	plans []*plan
	runs  []*remotelog.Run
	upTo  []int // the writes of each run that are in its plan
	bytes int
}

// together stores the first writes of many streams in as few atomic batches as it can: a
// single server syncs once for each. If one stream of a batch has moved, or it has no
// answer, nothing is lost: each stream is then written by itself, and what was sent can't be
// accepted a second time.
func (s *Store) together(ctx context.Context, runs []*remotelog.Run) {
	remotelog.Each(runs, streamsAtOnce, func(r *remotelog.Run) {
		if _, known := s.tails.get(r.Stream); !known {
			_, _ = s.writes.lastOf(ctx, r.Stream) // who writes it by itself asks again, and tells
		}
	})
	g := &group{}
	for _, r := range runs {
		at, known := s.trustedTail(r.Stream)
		if !known {
			continue
		}
		p, j, err := s.plan(ctx, r, at)
		if err != nil || j == 0 {
			continue
		}
		if len(g.plans) > 0 && (countMessages(g.plans)+len(p.messages) > maxBatch || g.bytes+p.bytes > planBytes) {
			s.storeGroup(ctx, g)
			g = &group{}
		}
		g.plans, g.runs, g.upTo = append(g.plans, p), append(g.runs, r), append(g.upTo, j)
		g.bytes += p.bytes
	}
	s.storeGroup(ctx, g)
}

func (s *Store) storeGroup(ctx context.Context, g *group) {
	if len(g.plans) < 2 {
		return
	}
	seq, sent, err := s.publish(ctx, g.plans)
	for i, r := range g.runs {
		if sent {
			r.Sent = g.upTo[i]
		}
	}
	if err != nil {
		return
	}
	end := seq - uint64(countMessages(g.plans)) // before the first message
	for i, p := range g.plans {
		end += uint64(len(p.messages))
		r := g.runs[i]
		s.committed(r.Stream, p.commit(end, r.Results[:g.upTo[i]]), p)
		r.Done = g.upTo[i]
	}
	s.arrived(seq)
}
