package jetstream

import (
	"context"
	"encoding/json"
	"fmt"
	"log/slog"
	"maps"
	"math"
	"slices"
	"time"

	"github.com/google/uuid"
	"github.com/nats-io/nats.go"

	"github.com/amends-ledger/amends/eventstore"
	"github.com/amends-ledger/amends/internal/clock"
)

const (
	// reportEvery bounds how often damage is investigated and logged.
	reportEvery = time.Minute
	// headerProbe ties a trace event to its request.
	headerProbe = "Amends-Probe"
)

// Health is what Check found.
type Health struct {
	// Replicas names the servers whose copy was read. One that is down or lags is not among them.
	Replicas []string
	// Damaged has an ErrCorrupt for each of them that lacks a message.
	Damaged []error
	// Missing counts the replicas that are down or lag.
	Missing int
}

// Check reads the whole log from every running replica. Ordinary reads cannot replace it: they
// go to one replica at a time, and succeed as long as any has the message. Since a replica
// cannot be addressed, it transfers the log about twice for each.
func (s *Store) Check(ctx context.Context) (h Health, err error) {
	found, err := s.inspect(ctx, 1, math.MaxUint64)
	if err != nil {
		return h, fmt.Errorf("check the replicas of stream %s: %w", s.o.Stream, err)
	}
	h.Replicas = slices.Sorted(maps.Keys(found))
	if len(found) > 0 { // an empty log is not read
		h.Missing = max(0, s.replicas-len(found))
	}
	for _, server := range h.Replicas {
		if seq := found[server]; seq > 0 {
			h.Damaged = append(h.Damaged, fmt.Errorf("NATS server %s cannot read message %d of stream %s; %s: %w",
				server, seq, s.o.Stream, s.repair(), eventstore.ErrCorrupt))
		}
	}
	return h, nil
}

// repair is the advice for a damaged replica.
func (s *Store) repair() string {
	if s.replicas <= 1 {
		return "restore a backup"
	}
	return fmt.Sprintf("if the other replicas are healthy, stop that server, move its directory streams/%s away and start it again", s.o.Stream)
}

// suspect reports that some replica did not return a message which another one has.
func (s *Store) suspect(seq uint64) {
	select {
	case s.suspects <- seq:
	default: // the damage will be met again
	}
}

// reportDamage logs which replicas lack the suspected messages. No read waits for it.
func (s *Store) reportDamage() {
	ctx, cancel := s.life.Bound(context.Background())
	defer cancel()
	for {
		select {
		case seq := <-s.suspects:
			found, err := s.inspect(ctx, seq, seq)
			if err != nil && ctx.Err() == nil {
				slog.Warn("jetstream: a replica skipped a message and cannot be identified", "stream", s.o.Stream, "sequence", seq, "error", err)
			}
			for server, lacks := range found {
				if lacks > 0 {
					slog.Error("jetstream: replica is damaged", "stream", s.o.Stream, "server", server, "sequence", lacks, "fix", s.repair())
				}
			}
		case <-ctx.Done():
			return
		}
		if clock.Sleep(ctx, reportEvery) != nil {
			return
		}
	}
}

// inspect reads a range of messages from every running replica. It returns, by server, the first
// sequence that it lacks, or 0 if it has them all. A server that lags is left out.
func (s *Store) inspect(ctx context.Context, from, upTo uint64) (map[string]uint64, error) {
	i, err := s.log.look(ctx, infoQuestion{})
	if err != nil || i.State.LastSeq == 0 {
		return nil, err
	}
	// An empty answer proves damage only if the replica does not merely lag.
	newest, err := s.survey(ctx, i.running(), getQuestion{Seq: i.State.LastSeq})
	if err != nil {
		return nil, err
	}
	found, servers := map[string]uint64{}, slices.Collect(maps.Keys(newest))
	for upTo = min(upTo, i.State.LastSeq); from <= upTo && len(servers) > 0; {
		batch := min(upTo-from+1, batchMessages)
		answers, err := s.survey(ctx, servers, getQuestion{Seq: from, Batch: int(batch)})
		if err != nil {
			return found, err
		}
		next := from + batch
		servers = servers[:0]
		for server, got := range answers {
			intact := 0
			for intact < len(got) && got[intact].seq == from+uint64(intact) {
				intact++
			}
			switch end := from + uint64(intact); {
			case intact < len(got), intact == 0 && (len(newest[server]) > 0 || server == i.leader()):
				found[server] = end
			case intact > 0:
				servers, next = append(servers, server), min(next, end)
			}
		}
		from = next
	}
	for _, server := range servers {
		found[server] = 0
	}
	return found, nil
}

// survey repeats a request until each of the servers has answered it, and returns the answers by
// server. An answer does not name its server, so the request is traced (msgtrace.go in
// nats-server). Traces go to the subject for hints, which needs no further permission.
func (s *Store) survey(ctx context.Context, servers []string, q getQuestion) (map[string][]*stored, error) {
	traces, err := s.log.link.conn.SubscribeSync(s.hints())
	if err != nil {
		return nil, s.log.link.why(ctx, err)
	}
	defer func() { _ = traces.Unsubscribe() }() // a connection that is cut has none
	answers := map[string][]*stored{}
	for try := 0; try < searchRounds*searchTries && len(answers) < len(servers); try++ {
		probe := uuid.NewString()
		got, err := s.log.fromAny(ctx, q, nats.Header{"Nats-Trace-Dest": {s.hints()}, headerProbe: {probe}})
		if err != nil {
			return nil, err
		}
		server, err := responder(ctx, traces, probe)
		if err != nil {
			return nil, fmt.Errorf("trace a request on %s: %w", s.hints(), s.log.link.why(ctx, err))
		}
		if slices.Contains(servers, server) {
			answers[server] = got
		}
	}
	return answers, nil
}

// responder waits for the trace event of the server at which a request ended.
func responder(ctx context.Context, traces *nats.Subscription, probe string) (string, error) {
	ctx, cancel := context.WithTimeout(ctx, cutPatience)
	defer cancel()
	for {
		m, err := traces.NextMsgWithContext(ctx)
		if err != nil {
			return "", err
		}
		var trace struct {
			Server  struct{ Name string }
			Request struct{ Header nats.Header }
			Hops    int // servers that it forwarded the request to
		}
		// Hints and the traces of other requests come on the same subject.
		if json.Unmarshal(m.Data, &trace) == nil && trace.Request.Header.Get(headerProbe) == probe && trace.Hops == 0 {
			return trace.Server.Name, nil
		}
	}
}
