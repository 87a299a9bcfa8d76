package jetstream

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"iter"
	"log/slog"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"
	"github.com/nats-io/nats-server/v2/server"
	"github.com/nats-io/nats.go"
	"github.com/nats-io/nats.go/jetstream"

	"github.com/amends-ledger/amends/eventstore"
	"github.com/amends-ledger/amends/internal/dev/test/poll"
	"github.com/amends-ledger/amends/internal/feed/bus/natstest"
)

// damageLog is twelve messages of one event each. Sequences 4 and 9 are damaged in these tests:
// one in the middle of stream a, and the last of stream b.
const damageLog = "abaababab" + "ccc"

func mark(seq int) []byte { return fmt.Appendf(nil, "message %02d.", seq) }

func writeDamageLog(t *testing.T, s *Store) {
	t.Helper()
	for i, stream := range strings.Split(damageLog, "") {
		w := write(stream, int64(strings.Count(damageLog[:i], stream))-1, byte(i+1))
		w.Events[0].Data = mark(i + 1)
		if stream == "c" {
			w.Events[0].Meta = make([]byte, 20_000) // two don't fit into the smallest block
		}
		if _, err := s.Append(t.Context(), w); err != nil {
			t.Fatal(err)
		}
	}
}

func streamDir(server *natstest.Server) string {
	return filepath.Join(server.Dir(), "jetstream", "$G", "streams", DefaultStream)
}

// flip stops a server and inverts one bit of each message in its first block.
func flip(t *testing.T, server *natstest.Server, seqs ...int) {
	t.Helper()
	poll.Until(t, "the server to store the whole log", func() bool {
		blocks, _ := filepath.Glob(filepath.Join(streamDir(server), "msgs", "*.blk"))
		return slices.ContainsFunc(blocks, func(name string) bool {
			block, _ := os.ReadFile(name)
			return bytes.Contains(block, mark(len(damageLog)))
		})
	})
	server.Stop()
	name := filepath.Join(streamDir(server), "msgs", "1.blk")
	block, err := os.ReadFile(name)
	if err != nil {
		t.Fatal(err)
	}
	for _, seq := range seqs {
		block[bytes.Index(block, mark(seq))] ^= 1
	}
	if err := os.WriteFile(name, block, 0o600); err != nil {
		t.Fatal(err)
	}
}

func mustOpen(t *testing.T, address string) *Store {
	t.Helper()
	s, err := Open(t.Context(), Options{Address: address})
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { s.Close() })
	return s
}

// damagedRead is one kind of read that meets a damaged message.
type damagedRead struct {
	want []uint64 // sequences, or for Head a revision
	read func(context.Context, *Store) ([]uint64, error)
}

func damagedReads() map[string]damagedRead {
	sequences := func(events iter.Seq2[eventstore.Recorded, error]) (all []uint64, _ error) {
		for e, err := range events {
			if err != nil {
				return all, err
			}
			if seq := sequence(e.Position); bytes.Equal(e.Data, mark(int(seq))) {
				all = append(all, seq)
			}
		}
		return all, nil
	}
	all := func(prefix string, want ...uint64) damagedRead {
		return damagedRead{want, func(ctx context.Context, s *Store) ([]uint64, error) {
			return sequences(s.ReadAll(ctx, 0, eventstore.Filter{StreamPrefix: prefix}, 0))
		}}
	}
	stream := func(name string, from int64, o eventstore.ReadOptions, want ...uint64) damagedRead {
		return damagedRead{want, func(ctx context.Context, s *Store) ([]uint64, error) {
			return sequences(s.ReadStream(ctx, name, from, o))
		}}
	}
	everything := []uint64{1, 2, 3, 4, 5, 6, 7, 8, 9, 10, 11, 12}
	return map[string]damagedRead{
		"log":          all("", everything...),
		"filtered log": all("b", 2, 5, 7, 9),
		"stream":       stream("a", 0, eventstore.ReadOptions{}, 1, 3, 4, 6, 8),
		"one revision": stream("a", 2, eventstore.ReadOptions{Limit: 1}, 4),
		"backwards":    stream("b", -1, eventstore.ReadOptions{Backwards: true}, 9, 7, 5, 2),
		"head": {[]uint64{3}, func(ctx context.Context, s *Store) ([]uint64, error) {
			head, err := s.Head(ctx, "b")
			return []uint64{uint64(head)}, err
		}},
		"position": {[]uint64{4}, func(ctx context.Context, s *Store) ([]uint64, error) {
			return sequences(func(yield func(eventstore.Recorded, error) bool) { yield(s.EventAt(ctx, endOf(4))) })
		}},
		"subscription": {everything, func(ctx context.Context, s *Store) (got []uint64, err error) {
			caughtUp := errors.New("caught up")
			err = s.Subscribe(ctx, 0, eventstore.Filter{}, func(_ context.Context, n eventstore.Notice) error {
				if n.Kind != eventstore.EventNotice {
					return caughtUp
				}
				got = append(got, sequence(n.Position))
				return nil
			})
			if errors.Is(err, caughtUp) {
				err = nil
			}
			return got, err
		}},
	}
}

// wantIntact repeats each read so often that it reaches the damaged replica.
func wantIntact(t *testing.T, s *Store) {
	t.Helper()
	for name, c := range damagedReads() {
		for range 30 {
			if got, err := c.read(t.Context(), s); err != nil || !cmp.Equal(got, c.want) {
				t.Fatalf("%s: got %v, %v, want %v", name, got, err, c.want)
			}
		}
	}
	if tail, err := s.Tail(t.Context()); err != nil || tail != endOf(12) {
		t.Errorf("tail: got %d, %v", tail, err)
	}
}

func wantCorrupt(t *testing.T, s *Store) {
	t.Helper()
	for name, c := range damagedReads() {
		if got, err := c.read(t.Context(), s); !errors.Is(err, eventstore.ErrCorrupt) || errors.Is(err, eventstore.ErrUnavailable) {
			t.Errorf("%s: got %v, %v, want ErrCorrupt", name, got, err)
		}
	}
}

func namesDamage(h Health) bool {
	return len(h.Damaged) == 1 && strings.Contains(h.Damaged[0].Error(), "server n2 cannot read message 4 ")
}

// lead makes a server the stream's leader.
func lead(t *testing.T, c *natstest.Cluster, n int) {
	t.Helper()
	conn, err := nats.Connect(c.URL(), nats.Timeout(poll.Timeout))
	if err != nil {
		t.Fatal(err)
	}
	defer conn.Close()
	poll.Until(t, "another leader", func() bool {
		if c.Leader(DefaultStream) == c.Servers[n] {
			return true
		}
		_, _ = conn.Request("$JS.API.STREAM.LEADER.STEPDOWN."+DefaultStream, fmt.Appendf(nil, `{"placement":{"preferred":"n%d"}}`, n), time.Second)
		return false
	})
}

// logLines passes on what is logged.
type logLines chan string

func (l logLines) Write(line []byte) (int, error) {
	select {
	case l <- string(line):
	default:
	}
	return len(line), nil
}

// Not parallel, since it replaces the default logger.
func TestOneDamagedReplica(t *testing.T) {
	if testing.Short() {
		t.Skip("SKIPPED: with -short one server is enough")
	}
	lines := make(logLines, 100)
	defer slog.SetDefault(slog.Default())
	slog.SetDefault(slog.New(slog.NewTextHandler(lines, nil)))
	c := natstest.NewCluster(t, 3)
	s := mustOpen(t, c.URL())
	writeDamageLog(t, s)
	lead(t, c, 0)
	if h, err := s.Check(t.Context()); err != nil || len(h.Damaged) > 0 {
		t.Errorf("health before the damage: got %v, %v", h, err)
	}
	flip(t, c.Servers[2], 4, 9)
	c.Servers[2].Start()
	poll.Until(t, "Check to name the damaged replica", func() bool {
		h, err := s.Check(t.Context())
		return err == nil && namesDamage(h)
	})

	wantIntact(t, s)
	poll.Until(t, "a log line", func() bool { return len(lines) > 0 })
	if line := <-lines; !strings.Contains(line, "server=n2") {
		t.Errorf("the log does not name the replica: %s", line)
	}

	lead(t, c, 2)
	wantIntact(t, s)
	wantIntact(t, mustOpen(t, c.URL()))
	if _, err := s.Append(t.Context(), write("b", 3, 20)); !errors.Is(err, eventstore.ErrCorrupt) || !strings.Contains(err.Error(), "n2") {
		t.Errorf("append after a message that the leader cannot read: got %v", err)
	}
	lead(t, c, 0)
	if _, err := s.Append(t.Context(), write("b", 3, 20)); err != nil {
		t.Errorf("append with a healthy leader: %v", err)
	}

	// The repair that the errors advise.
	c.Servers[2].Stop()
	if err := os.RemoveAll(streamDir(c.Servers[2])); err != nil {
		t.Fatal(err)
	}
	poll.Until(t, "Check to miss the stopped replica", func() bool {
		h, err := s.Check(t.Context())
		return err == nil && h.Missing == 1
	})
	c.Servers[2].Start()
	poll.Until(t, "three healthy replicas", func() bool {
		h, err := s.Check(t.Context())
		return err == nil && len(h.Replicas) == 3 && len(h.Damaged)+h.Missing == 0
	})
}

// A server that starts without a valid index, as after a crash, truncates a block at its first
// damaged message. If later blocks follow, nothing fills the gap, and the server takes an older
// message for a stream's last.
func dropMessages(t *testing.T, address string, server *natstest.Server, replicated bool) {
	t.Helper()
	config := (&Store{o: Options{Stream: DefaultStream}}).wanted(replicated)
	config.MaxBytes = 120_000 // makes blocks small
	admin(t, address, func(ctx context.Context, js jetstream.JetStream) error {
		_, err := js.CreateStream(ctx, config)
		return err
	})
	writeDamageLog(t, mustOpen(t, address))
	flip(t, server, 4)
	if err := os.Remove(filepath.Join(streamDir(server), "msgs", "index.db")); err != nil {
		t.Fatal(err)
	}
	server.Start()
}

func TestLeaderThatDroppedMessages(t *testing.T) {
	t.Parallel()
	if testing.Short() {
		t.Skip("SKIPPED: with -short one server is enough")
	}
	c := natstest.NewCluster(t, 3)
	dropMessages(t, c.URL(), c.Servers[2], true)
	lead(t, c, 2)
	s := mustOpen(t, c.URL())
	if !s.leaderHasGaps.Load() {
		t.Fatal("the leader has dropped nothing")
	}
	wantIntact(t, s)
	// The leader itself would accept this second revision 1.
	var conflict *eventstore.Conflict
	if _, err := s.Append(t.Context(), write("b", 0, 20)); !errors.As(err, &conflict) || conflict.Actual != 3 {
		t.Errorf("append after the leader's last message: got %v, want a conflict at revision 3", err)
	}
	if h, err := s.Check(t.Context()); err != nil || !namesDamage(h) {
		t.Errorf("health: got %v, %v", h, err)
	}
}

func TestOnlyServerDroppedMessages(t *testing.T) {
	t.Parallel()
	server := natstest.NewDurable(t)
	dropMessages(t, server.URL, server, false)
	wantCorrupt(t, mustOpen(t, server.URL))
}

func TestNoHealthyCopy(t *testing.T) {
	t.Parallel()
	server := natstest.NewDurable(t)
	s := mustOpen(t, server.URL)
	writeDamageLog(t, s)
	flip(t, server, 4, 9)
	server.Start()
	wantCorrupt(t, s)
	wantCorrupt(t, mustOpen(t, server.URL))
}

// What a node has read of other nodes' writes must not be overwritten, even by a damaged leader
// whose gaps it has not heard of yet.
func TestReadsUpdateRememberedTails(t *testing.T) {
	t.Parallel()
	url := listening(t, server.Options{})
	s, other := mustOpen(t, url), mustOpen(t, url)
	for n, writer := range []*Store{s, other} {
		if _, err := writer.Append(t.Context(), write("a", int64(n-1), byte(n+1))); err != nil {
			t.Fatal(err)
		}
	}
	for _, err := range s.ReadAll(t.Context(), 0, eventstore.Filter{}, 0) {
		if err != nil {
			t.Fatal(err)
		}
	}
	if got, _ := s.trustedTail("a"); got != (tail{seq: 2, first: 1, revision: 1}) {
		t.Errorf("the next append would follow %+v", got)
	}
}
