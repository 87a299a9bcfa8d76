package kurrent_test

import (
	"context"
	"errors"
	"maps"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/EventStore/EventStore-Client-Go/v4/protos/shared"

	"github.com/amends-ledger/amends/eventstore"
	"github.com/amends-ledger/amends/eventstore/kurrent/kurrenttest"
	"github.com/amends-ledger/amends/eventstore/storetest"
)

const recordedVersion = "26.1.0"

func fakeOf(t *testing.T, version string, servers int) *kurrenttest.Fake {
	f := kurrenttest.New(t, servers)
	f.SetVersion(version)
	return f
}

func (r response) events() []string {
	return slices.DeleteFunc(slices.Clone(r.Messages), func(m string) bool { return !strings.Contains(m, "@") })
}

var (
	// readTrailers are those that the adapter reads.
	readTrailers = []string{"exception", "leader-endpoint-host", "leader-endpoint-port", "maximum-append-size", "maximum-append-event-size"}
	// rejectsRead has the ways in which the adapter must be told that a read starts at no record.
	rejectsRead = regexp.MustCompile(`^UNKNOWN .*ReadAllResult: (InvalidPosition|Error)|^INVALID_ARGUMENT .*invalid position`)
	// rejectsSubscription is wider, because the adapter then reads to find the reason.
	rejectsSubscription = regexp.MustCompile(`^UNKNOWN |^INVALID_ARGUMENT .*invalid position`)
)

// reliedOn reduces the response to a call to what the adapter uses. That excludes the wording of
// errors, a conflict's current revision, and all messages but events.
func reliedOn(call recordedCall, r response) response {
	out := response{Revision: r.Revision, Position: r.Position, Messages: r.events(), Open: r.Open}
	if r.Wrong != nil {
		out.Wrong = map[string]any{"conflict": true}
	}
	rejected := r.Error != nil && rejectsPosition(call.Op, r.Error)
	// Past its last record, a server may reject a position or accept it. The adapter checks that itself.
	pastTheEnd := strings.HasSuffix(call.Case, "a position that is no record") && call.Got.Error == nil
	switch {
	case pastTheEnd && rejected, pastTheEnd && r.Error == nil:
		out.Open = false
	case rejected:
		out.Error = &callError{Message: "no record has this position"}
	case r.Error != nil:
		out.Error = &callError{Code: r.Error.Code, Trailers: maps.Clone(r.Error.Trailers)}
		maps.DeleteFunc(out.Error.Trailers, func(key, _ string) bool { return !slices.Contains(readTrailers, key) })
	}
	return out
}

func rejectsPosition(op string, e *callError) bool {
	said := e.Code + " " + e.Message
	if op == "subscribe_all" {
		return rejectsSubscription.MatchString(said)
	}
	return op == "read_all" && rejectsRead.MatchString(said)
}

func TestComparisonKeepsWhatTheAdapterReliesOn(t *testing.T) {
	t.Parallel()
	failure := func(code, message string, trailers map[string]string) response {
		return response{Error: &callError{code, message, trailers}}
	}
	const noRecord = "read all: a position that is no record"
	rejection := failure("UNKNOWN", "Unexpected FilteredReadAllResult: InvalidPosition >> …", nil)
	redirection := failure("NOT_FOUND", "", map[string]string{"exception": "not-leader"})
	for name, c := range map[string]struct {
		call recordedCall
		got  response
	}{
		"a wrong position is accepted": {recordedCall{Case: noRecord, Op: "read_all", Got: rejection}, response{}},
		"another failure":              {recordedCall{Case: noRecord, Op: "read_all", Got: rejection}, failure("UNKNOWN", "Exception was thrown by handler.", nil)},
		"an event past the end":        {recordedCall{Case: noRecord, Op: "read_all"}, response{Messages: []string{"e3@2"}}},
		"no redirection":               {recordedCall{Op: "subscribe_all", Got: redirection}, failure("NOT_FOUND", "", nil)},
		"a subscription ends":          {recordedCall{Op: "subscribe_all", Got: response{Open: true}}, response{}},
		"no conflict":                  {recordedCall{Op: "append", Got: response{Wrong: map[string]any{"current": 0}}}, response{}},
	} {
		if new(cluster).compare(c.call, c.got) == "" {
			t.Errorf("%s: the comparison passes", name)
		}
	}
}

// These are the responses in which a real EventStoreDB 23.10.8 differed from the recording.
func TestFakeRespondsAsEventStoreDB(t *testing.T) {
	t.Parallel()
	c := dialCluster(t, fakeOf(t, "23.10.8", 2).URL())
	r := &replayer{cluster: c, client: c.leader, prefix: "test-", ids: map[string]*shared.UUID{}}
	r.do(t, recordedCall{Op: "append", Stream: "a", Expect: "no_stream", Events: []string{"e1", "e2", "e3"}})
	expect := func(call recordedCall, want callError) {
		t.Helper()
		if diff := difference(response{Error: &want}, r.do(t, call)); diff != "" {
			t.Errorf("%s from %v (-real +fake):\n%s", call.Op, call.From, diff)
		}
	}
	expect(recordedCall{Op: "read_all", From: "e2-1", Count: 10}, callError{Code: "UNKNOWN", Message: "Unexpected FilteredReadAllResult: Error"})
	expect(recordedCall{Op: "subscribe_all", From: "e2-1"}, callError{Code: "UNKNOWN", Message: "Exception was thrown by handler."})
	r.client = c.follower
	expect(recordedCall{Op: "subscribe_all", From: "start"}, callError{
		Code: "NOT_FOUND", Message: "Leader info available",
		Trailers: map[string]string{"exception": "not-leader", "leader-endpoint-host": "…", "leader-endpoint-port": "…"},
	})
}

func TestConformanceOfEventStoreDB(t *testing.T) {
	if testing.Short() {
		t.Skip("SKIPPED: with -short one version is enough")
	}
	t.Parallel()
	storetest.Run(t, func(t *testing.T) storetest.Harness { return &fakeHarness{fake: fakeOf(t, "23.10.8", 1)} })
}

// In each case the server changes between the subscriber's last read and its subscription.
func TestVersionsAreTreatedAlike(t *testing.T) {
	t.Parallel()
	for name, change := range map[string]func(f *kurrenttest.Fake, earlier kurrenttest.Copy){
		"the position is no record": func(f *kurrenttest.Fake, earlier kurrenttest.Copy) {
			f.Restore(earlier)
			f.Write("other", "T", strings.Repeat(" ", 1000))
		},
		"a follower": func(f *kurrenttest.Fake, _ kurrenttest.Copy) { f.Lead(1) },
	} {
		for _, version := range []string{recordedVersion, "23.10.8"} {
			t.Run(name+" on "+version, func(t *testing.T) {
				t.Parallel()
				f := fakeOf(t, version, 2)
				s, other := open(t, f.URL()), open(t, f.URL())
				first := appendTo(t, s, "s", -1, 1)
				earlier := f.Copy()
				f.Write("other", "T", "{}")
				f.Write("other", "T", "{}")

				var second eventstore.Position
				received := errors.New("received")
				err := s.Subscribe(t.Context(), first, eventstore.Filter{}, func(_ context.Context, n eventstore.Notice) error {
					if n.Kind == eventstore.CaughtUpNotice && second == 0 {
						change(f, earlier)
						second = appendTo(t, other, "s", 0, 2)
					}
					if n.Kind == eventstore.EventNotice && n.Position == second {
						return received
					}
					return nil
				})
				if !errors.Is(err, received) {
					t.Errorf("the subscription ended: %v", err)
				}
				if _, err := s.EventAt(t.Context(), second-1); !errors.Is(err, eventstore.ErrPosition) {
					t.Errorf("the event at no record: %v", err)
				}
				for _, err = range s.ReadAll(t.Context(), first+1, eventstore.Filter{}, 0) {
				}
				if !errors.Is(err, eventstore.ErrPosition) {
					t.Errorf("a read after no record: %v", err)
				}
			})
		}
	}
}
