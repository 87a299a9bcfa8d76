package jetstream

import (
	"context"
	"errors"
	"fmt"
	"strconv"
	"time"

	"github.com/google/uuid"
	"github.com/nats-io/nats.go"

	"github.com/amends-ledger/amends/eventstore"
	"github.com/amends-ledger/amends/internal/eventlog/distant"
	"github.com/amends-ledger/amends/internal/eventlog/remotelog"
)

// batchesAtOnce bounds the atomic batches of this process; a server takes 50 of all
// processes by default.
const batchesAtOnce = 8

// errMoved: the plan does not follow the last message of its subject.
var errMoved = errors.New("the stream was changed concurrently")

// publish stores plans, all or none. It sends the very same again until there is an answer,
// since each try expects the same last messages: at most one can be accepted. sent tells
// whether some try had no answer, so that what is found behind errMoved may be the plans
// themselves. seq is that of the last message.
func (s *Store) publish(ctx context.Context, ps []*plan) (seq uint64, sent bool, err error) {
	limited, cancel := context.WithTimeout(ctx, s.o.Patience)
	defer cancel()
	if countMessages(ps) > 1 {
		select {
		case s.batches <- struct{}{}:
			defer func() { <-s.batches }()
		case <-limited.Done():
			return 0, false, fmt.Errorf("%w: other batches are being stored: %w", eventstore.ErrUnavailable, limited.Err())
		}
	}
	var d time.Duration
	tries := 0
	for {
		if err := remotelog.Admit(limited); err != nil {
			return 0, sent, distant.Outcome(sent, err)
		}
		var seq uint64
		err := briefly(limited, &tries, func(ctx context.Context) (err error) {
			seq, err = s.send(ctx, ps)
			return err
		})
		if passing(err) {
			s.outages.Add(1)
		}
		switch {
		case err == nil:
			return seq, sent, nil
		case isAnswer(err, codeWrongLast):
			return 0, sent, errMoved
		case errors.Is(err, errNoAnswer):
			sent = true
		case errors.Is(err, errNoResponders) && tries > 1: // no leader, or no stream any more
			if _, gone := s.writes.look(limited, infoQuestion{}); isAnswer(gone, codeNotFound) {
				return 0, sent, distant.Outcome(sent, gone)
			}
		case passing(err), isAnswer(err, codeInFlight, codeBatchesOpen, codeBatchLost):
		default:
			return 0, sent, distant.Outcome(sent, err)
		}
		if !s.life.Pause(limited, &d) {
			if ctx.Err() != nil {
				err = fmt.Errorf("%w: %w", err, ctx.Err())
			}
			return 0, sent, distant.Outcome(sent, err)
		}
	}
}

// send tries once: a message, or an atomic batch of several.
func (s *Store) send(ctx context.Context, ps []*plan) (seq uint64, err error) {
	count, n, batch := countMessages(ps), 0, ""
	if count > 1 {
		batch = uuid.NewString()
	}
	for _, p := range ps {
		for i := range p.messages {
			m := &p.messages[i]
			h := nats.Header{headerRevisions: {revisions(m.first, m.last)}}
			if i == 0 && !p.follows {
				h["Nats-Expected-Last-Subject-Sequence"] = []string{strconv.FormatUint(p.after.seq, 10)}
			}
			n++
			if batch != "" {
				h["Nats-Batch-Id"], h["Nats-Batch-Sequence"] = []string{batch}, []string{strconv.Itoa(n)}
			}
			out := &nats.Msg{Subject: p.subject, Header: h, Data: m.data}
			if n < count { // it has no answer of its own: should it get lost, the last one's says so
				if err := s.link.conn.PublishMsg(out); err != nil {
					return 0, s.link.why(ctx, err)
				}
				continue
			}
			if batch != "" {
				h["Nats-Batch-Commit"] = []string{"1"}
			}
			if seq, err = s.acknowledged(ctx, out); err != nil {
				return 0, err
			}
		}
	}
	return seq, nil
}

func (s *Store) acknowledged(ctx context.Context, m *nats.Msg) (uint64, error) {
	answer, err := s.link.ask(ctx, m)
	if err != nil {
		return 0, err
	}
	var ack struct {
		Seq uint64 `json:"seq"`
	}
	if err := readAnswer(answer.Data, &ack); err != nil {
		return 0, err
	}
	if ack.Seq == 0 {
		return 0, fmt.Errorf("acknowledgement has no sequence number: %w", errNoAnswer)
	}
	return ack.Seq, nil
}

// committed notes what is stored now.
func (s *Store) committed(stream string, at tail, p *plan) {
	s.tails.learn(stream, at)
	s.races.won(stream)
	s.ids.Add(stream, p.after.revision+1, p.ids)
}

// arrived tells who follows the log that it has grown.
func (s *Store) arrived(seq uint64) {
	s.grown.raise(seq)
	s.hint()
}

// room is how much a message holds.
func (s *Store) room() int { return min(messageBytes, int(s.link.conn.MaxPayload())-headroom) }
