package lossguard

import (
	"context"
	"errors"
	"fmt"
	"log/slog"
	"strings"
	"testing"
	"time"

	"github.com/google/uuid"

	"github.com/amends-ledger/amends/eventstore"
	"github.com/amends-ledger/amends/internal/payout/raildispatch"
	"github.com/amends-ledger/amends/rails"
)

// resumeChecks is the number of periodic checks in the 5 s that a node may take to resume.
const resumeChecks = int(5 * time.Second / Interval)

// countingRail counts what it is asked to pay.
type countingRail struct {
	rails.Rail
	paid int
}

func (r *countingRail) Pay(context.Context, rails.Payment) (rails.Result, error) {
	r.paid++
	return rails.Result{}, nil
}

// guarded is a guard with what a node does through it. The test runs its periodic check.
type guarded struct {
	*Guard
	t       *testing.T
	server  *faulty
	bank    countingRail
	streams int
}

func openGuarded(t *testing.T, server *faulty) *guarded {
	n := &guarded{t: t, server: server}
	noError(t, note(t.Context(), server, "first", -1))
	var err error
	n.Guard, _, err = OpenGuard(t.Context(), GuardOptions{Store: server})
	noError(t, err)
	return n
}

// newWrite starts a stream, so every copy of the log accepts it.
func (n *guarded) newWrite() eventstore.Write {
	n.streams++
	e := eventstore.Event{ID: uuid.New(), Type: "Noted", Version: 1, RecordedAt: time.Unix(1, 0).UTC(), Data: []byte("{}")}
	return eventstore.Write{Stream: fmt.Sprint("s", n.streams), Expect: eventstore.At(-1), Events: []eventstore.Event{e}}
}

func (n *guarded) write(w eventstore.Write) error {
	_, err := n.Writer().Append(n.t.Context(), w)
	return err
}

// secondWrite starts a stream, and returns its next write. The client remembers where the stream
// ends as long as no check reads it, so another stream gets the newest event.
func (n *guarded) secondWrite() eventstore.Write {
	w := n.newWrite()
	w.Expect = eventstore.At(0)
	noError(n.t, note(n.t.Context(), n.Writer(), w.Stream, -1), n.write(n.newWrite()))
	n.check(n.t.Context())
	return w
}

// writeInDoubt has a write stored, and its response lost. beforeRetry must end the append.
func (n *guarded) writeInDoubt(w eventstore.Write, beforeRetry func(guard func() error) error) {
	n.t.Helper()
	defer func() { n.server.admit = nil }()
	n.server.loseResponse.Store(true)
	n.server.admit = func(guard func() error) error {
		if lost := !n.server.loseResponse.Load(); lost {
			return beforeRetry(guard)
		}
		return guard()
	}
	if err := n.write(w); !errors.Is(err, eventstore.ErrUnknownOutcome) {
		n.t.Fatalf("a write without a response: %v", err)
	}
}

// timeOut is a beforeRetry: the append has no time left.
func timeOut(func() error) error { return eventstore.ErrUnavailable }

// depose is a beforeRetry: the retry reaches a server with the older log.
func (n *guarded) depose(guard func() error) error {
	n.server.swap("newest", "older")
	return guard()
}

// writeToOlderLog replaces the log after the guard has admitted the request.
func (n *guarded) writeToOlderLog(w eventstore.Write) error {
	swapped := false
	defer func() { n.server.admit = nil }()
	n.server.admit = func(guard func() error) error {
		if swapped {
			return nil
		}
		swapped = true
		err := guard()
		n.server.swap("newest", "older")
		return err
	}
	return n.write(w)
}

// pays reports whether a payment reaches the bank.
func (n *guarded) pays() bool {
	before := n.bank.paid
	_, _ = n.Payments(raildispatch.Options{Rail: &n.bank}).Rail.Pay(n.t.Context(), rails.Payment{})
	return n.bank.paid > before
}

// resumes reports whether the node pays again in time.
func (n *guarded) resumes() bool {
	for range resumeChecks {
		if n.check(n.t.Context()); n.pays() {
			return true
		}
	}
	return false
}

// The ledger repeats a write whose outcome is unknown. If it was stored, its position is an old one
// by then, as is that of a write to an older log.
func TestResumesAfterARepeatedWrite(t *testing.T) {
	t.Parallel()
	for engine, start := range map[string]func(*testing.T) *faulty{"KurrentDB": faultyKurrent("26.1.0"), "JetStream": faultyJetStream} {
		t.Run(engine, func(t *testing.T) {
			if testing.Short() && engine == "JetStream" {
				t.Skip("long: restarts a NATS server")
			}
			t.Parallel()
			n := openGuarded(t, start(t))
			n.server.swap("older", "older")
			inDoubt := n.secondWrite()
			n.writeInDoubt(inDoubt, n.depose)
			n.server.swap("older", "newest")
			noError(t, note(t.Context(), n.server, "another-node", -1))
			if !n.resumes() {
				t.Fatalf("after the first stale leader: %v", n.Err())
			}
			n.server.loseResponse.Store(engine == "JetStream") // else its client recognizes the repeat
			noError(t, n.write(inDoubt))

			n.server.swap("newest", "older")
			if n.check(t.Context()); n.pays() {
				t.Fatal("the node pays although the log is older")
			}
			n.server.swap("older", "newest")
			if !n.resumes() {
				t.Errorf("after the second stale leader: %v", n.Err())
			}
		})
	}
}

// The older log stores the repeat anew, and then has the newest event that the node has seen.
func TestRepeatInAnOlderLogHidesNoLoss(t *testing.T) {
	t.Parallel()
	n := openGuarded(t, faultyKurrent("26.1.0")(t))
	w := n.secondWrite()
	n.server.swap("older", "older")
	noError(t, n.write(n.newWrite()))
	n.writeInDoubt(w, timeOut)
	n.check(t.Context())
	if err := n.writeToOlderLog(w); !errors.Is(err, ErrLogBehind) {
		t.Errorf("the repeat: %v", err)
	}
	if n.resumes() {
		t.Error("the node pays with the older log")
	}
	if n.server.swap("older", "newest"); n.resumes() {
		t.Error("the node resumes although it wrote to the older log")
	}
}

// The newest log is back before the check that follows the write.
func TestWriteToAnOlderLogThatIsGoneAtOnce(t *testing.T) {
	t.Parallel()
	newest := memoryLog(t)
	store := &misdirected{failover{newest}, newest}
	g, _, err := OpenGuard(t.Context(), GuardOptions{Store: store})
	noError(t, err, note(t.Context(), g.Writer(), "a", -1))
	store.to = memoryLog(t)
	if err := note(t.Context(), g.Writer(), "b", -1); !errors.Is(err, ErrLogBehind) {
		t.Errorf("a write that only the older log has: %v", err)
	}
}

// misdirected sends appends to another log.
type misdirected struct {
	failover
	to eventstore.Store
}

func (m *misdirected) AppendBatch(ctx context.Context, ws []eventstore.Write) []eventstore.Result {
	return m.to.AppendBatch(ctx, ws)
}

func TestStoppedNodeLogsEachNewReason(t *testing.T) {
	var logged strings.Builder
	defer slog.SetDefault(slog.Default())
	slog.SetDefault(slog.New(slog.NewTextHandler(&logged, nil)))
	n := openGuarded(t, faultyKurrent("26.1.0")(t))
	logsOnce := func(ctx context.Context, want string) {
		t.Helper()
		n.check(ctx)
		n.check(ctx)
		if got := logged.String(); strings.Count(got, "\n") != 1 || !strings.Contains(got, want) {
			t.Errorf("want one line with %s, got:\n%s", want, got)
		}
		logged.Reset()
	}
	lost, stray := n.newWrite(), n.newWrite()
	n.server.swap("older", "older")
	noError(t, n.write(lost))
	if err := n.writeToOlderLog(stray); !errors.Is(err, ErrLogBehind) {
		t.Fatal(err)
	}
	logsOnce(t.Context(), lost.Events[0].ID.String())

	expired, cancel := context.WithTimeout(t.Context(), 0)
	defer cancel()
	logsOnce(expired, context.DeadlineExceeded.Error())
	logsOnce(t.Context(), lost.Events[0].ID.String())

	n.server.swap("older", "newest")
	logsOnce(t.Context(), stray.Events[0].ID.String())
	if err := n.Err(); !errors.Is(err, ErrLogBehind) || !strings.Contains(err.Error(), stray.Events[0].ID.String()) {
		t.Errorf("the node reports %v", err)
	}
}
