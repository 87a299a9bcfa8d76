package kurrent_test

import (
	"errors"
	"fmt"
	"maps"
	"slices"
	"testing"
	"time"

	"github.com/amends-ledger/amends/eventstore"
	"github.com/amends-ledger/amends/eventstore/kurrent"
	"github.com/amends-ledger/amends/eventstore/kurrent/kurrenttest"
	"github.com/amends-ledger/amends/internal/dev/test/poll"
)

// harms are the ways in which the stream s, with two events, can lose some.
var harms = map[string]func(*kurrenttest.Fake){
	"soft delete":              func(f *kurrenttest.Fake) { f.Delete("amends-s") },
	"hard delete":              func(f *kurrenttest.Fake) { f.Tombstone("amends-s") },
	"truncation":               func(f *kurrenttest.Fake) { f.SetMetadata("amends-s", `{"$tb":1}`) },
	"truncation of everything": func(f *kurrenttest.Fake) { f.SetMetadata("amends-s", `{"$tb":2}`) },
	"maximum count":            func(f *kurrenttest.Fake) { f.SetMetadata("amends-s", `{"$maxCount":1}`) },
}

// subscribed is a store with a live subscription, on a fake of its own.
type subscribed struct {
	*kurrent.Store
	fake     *kurrenttest.Fake
	received <-chan eventstore.Position
}

func newSubscribed(t *testing.T, maxLag time.Duration) subscribed {
	f := kurrenttest.New(t, 1)
	s := open(t, f.URL())
	s.SetMaxLag(maxLag)
	received := subscribe(t, s, 0)
	awaitSubscriptions(t, f, 1)
	awaitLosses(t, s)
	return subscribed{s, f, received}
}

// start writes the stream s, and waits until the subscription has delivered it.
func (s subscribed) start(t *testing.T) {
	wantEvent(t, s.received, appendTo(t, s.Store, "s", -1, 1))
	wantEvent(t, s.received, appendTo(t, s.Store, "s", 0, 2))
}

func awaitLosses(t *testing.T, s *kurrent.Store, want ...string) {
	t.Helper()
	poll.For(t, func() error {
		if losses, err := s.Losses(t.Context()); err != nil || !slices.Equal(slices.Sorted(maps.Keys(losses)), want) {
			return fmt.Errorf("the losses are %v, %v, want %v", losses, err, want)
		}
		return nil
	})
}

func (s subscribed) wantRefused(t *testing.T, after int64) {
	t.Helper()
	tail, err := s.Tail(t.Context())
	if err != nil {
		t.Fatal(err)
	}
	if _, err := s.Append(t.Context(), write(after, 9)); !errors.Is(err, eventstore.ErrCorrupt) {
		t.Errorf("append after revision %d: got %v", after, err)
	}
	wantTail(t, s.Store, tail)
}

func TestMetadataIsReadOnce(t *testing.T) {
	t.Parallel()
	s := newSubscribed(t, time.Hour)
	var first int
	for n := range int64(10) {
		appendTo(t, s.Store, "s", n-1, byte(n+1))
		head, err1 := s.Head(t.Context(), "absent")
		later, err2 := revisions(t, s.Store, n+1, false)
		if err := errors.Join(err1, err2); err != nil || head != -1 || later != nil {
			t.Fatal(head, later, err)
		}
		if n == 0 {
			_, first = s.fake.Reads()
		}
	}
	if _, all := s.fake.Reads(); all != first {
		t.Errorf("%d further reads of metadata", all-first)
	}
}

func TestLossIsDetected(t *testing.T) {
	t.Parallel()
	for when, scenario := range map[string]func(*testing.T, func(*kurrenttest.Fake)){
		"while subscribed": func(t *testing.T, harm func(*kurrenttest.Fake)) {
			s := newSubscribed(t, time.Hour)
			s.start(t)
			harm(s.fake)
			awaitLosses(t, s.Store, "amends-s")
			s.wantRefused(t, 1)
		},
		"while the subscription is down": func(t *testing.T, harm func(*kurrenttest.Fake)) {
			for _, idle := range []bool{true, false} {
				s := newSubscribed(t, time.Hour)
				s.start(t)
				s.fake.Stop()
				awaitSubscriptions(t, s.fake, 0)
				harm(s.fake)
				s.fake.Write("shop", "Sold", "{}")
				s.fake.Start()
				if awaitSubscriptions(t, s.fake, 1); idle {
					awaitLosses(t, s.Store, "amends-s")
				}
				s.wantRefused(t, 1)
			}
		},
		"while the subscription is behind": func(t *testing.T, harm func(*kurrenttest.Fake)) {
			s := newSubscribed(t, 0)
			s.start(t)
			s.fake.Nodes[0].CutOff.Store(true)
			appendTo(t, s.Store, "other", -1, 3)
			harm(s.fake)
			s.wantRefused(t, 1)
		},
		"before the first append": func(t *testing.T, harm func(*kurrenttest.Fake)) {
			s := newSubscribed(t, time.Hour)
			if head, err := s.Head(t.Context(), "s"); err != nil || head != -1 {
				t.Fatal(head, err)
			}
			s.fake.Nodes[0].CutOff.Store(true)
			appendTo(t, open(t, s.fake.URL()), "s", -1, 1, 2)
			harm(s.fake)
			s.wantRefused(t, -1)
		},
		"by a read that overtakes the subscription": func(t *testing.T, harm func(*kurrenttest.Fake)) {
			s := newSubscribed(t, time.Hour)
			s.start(t)
			s.fake.Nodes[0].CutOff.Store(true)
			harm(s.fake)
			if got, err := revisions(t, s.Store, 0, false); err != nil || !slices.Equal(got, []int64{0, 1}) {
				t.Errorf("got revisions %v, %v", got, err)
			}
			s.wantRefused(t, 1)
		},
		"after a restart": func(t *testing.T, harm func(*kurrenttest.Fake)) {
			f := kurrenttest.New(t, 1)
			last := appendTo(t, open(t, f.URL()), "s", -1, 1, 2)
			harm(f)
			f.Write("shop", "Sold", "{}")
			s := open(t, f.URL())
			subscribe(t, s, last)
			awaitLosses(t, s, "amends-s")
		},
	} {
		for what, harm := range harms {
			t.Run(what+" "+when, func(t *testing.T) { scenario(t, harm) })
		}
	}
}

func TestAppendThatOvertakesADeletionKeepsItsRevision(t *testing.T) {
	t.Parallel()
	s := newSubscribed(t, time.Hour)
	s.start(t)
	s.fake.Nodes[0].CutOff.Store(true)
	s.fake.Delete("amends-s")
	appendTo(t, s.Store, "s", 1, 3)
	if got, err := revisions(t, s.Store, 0, false); err != nil || !slices.Equal(got, []int64{0, 1, 2}) {
		t.Errorf("got revisions %v, %v", got, err)
	}
}

func TestLossesOmitForeignAndRepairedStreams(t *testing.T) {
	t.Parallel()
	s := newSubscribed(t, time.Hour)
	s.start(t)
	s.fake.Write("amends-report", "Sold", "{}")
	s.fake.Delete("amends-report")
	s.fake.Tombstone("amends-links")
	harms["truncation"](s.fake)
	awaitLosses(t, s.Store, "amends-s")
	s.fake.SetMetadata("amends-s", `{"$acl":{"$d":"$admins"}}`)
	passed := s.fake.Counts().RecordsPassed
	awaitLosses(t, s.Store)
	if s.fake.Counts().RecordsPassed != passed {
		t.Error("$all was searched again for the foreign streams")
	}
	appendTo(t, s.Store, "s", 1, 3)
}
