package follow

import (
	"context"
	"errors"
	"fmt"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"github.com/google/go-cmp/cmp"

	"github.com/amends-ledger/amends/eventstore"
	"github.com/amends-ledger/amends/internal/dev/test/poll"
)

// leads appends the next event of a key, as a handler does that goes on with it.
func leads(t *testing.T, store eventstore.Store, w Work) int64 {
	t.Helper()
	add(t, store, "s"+w.Key, asked, w.Key)
	return w.Event.Revision + 1
}

// Whoever has worked on the event that it led to is not called for it: whether the reader comes to
// that event before the answer or behind it.
func TestAlso(t *testing.T) {
	store := newStore(t)
	const keys = 300
	var n atomic.Int64
	d := newDesk(func(_ context.Context, w Work) (Answer, error) {
		also := leads(t, store, w)
		if n.Add(1)%2 == 0 {
			time.Sleep(2 * time.Millisecond) // the reader may be there by now
		}
		return Answer{Also: also}, nil
	})
	keeper := &Memory{}
	f, stop := start(t, Options{Store: store, Keeper: keeper, Workers: 8, MaxOpen: 4}, d)
	poll.Until(t, "live", func() bool { return isLive(f) })
	for k := range keys {
		add(t, store, fmt.Sprint("s", k), asked, fmt.Sprint(k))
	}
	d.wait(t, keys)
	poll.Until(t, "the reader is at the end", func() bool {
		tail, _ := store.Tail(t.Context())
		return f.Stats() == Stats{Position: tail}
	})
	stop()
	if got := len(d.list()); got != keys {
		t.Errorf("%d keys were worked on %d times", keys, got)
	}
	later := newDesk(done)
	f, stop = start(t, Options{Store: store, Keeper: keeper}, later)
	poll.Until(t, "live", func() bool { return isLive(f) })
	stop()
	if got := later.list(); len(got) > 0 {
		t.Errorf("the next process does again: %v", got)
	}
}

// stuck reads no event that a handler has led to before it is let go.
type stuck struct {
	*desk
	letGo chan struct{}
}

func (s stuck) Read(e *eventstore.Recorded) (Change, error) {
	if e.Revision > 0 {
		<-s.letGo
	}
	return s.desk.Read(e)
}

// A handler that is far ahead of the reader is told not to go on: its answers would have to be kept.
func TestGoOnIsBounded(t *testing.T) {
	store := newStore(t)
	const bound, keys = 4, 100
	for k := range keys {
		add(t, store, fmt.Sprint("s", k), asked, fmt.Sprint(k))
	}
	var early, later atomic.Int64
	d := newDesk(func(_ context.Context, w Work) (Answer, error) {
		if w.Event.Revision > 0 {
			later.Add(1)
			return Answer{}, nil
		}
		also := leads(t, store, w)
		if !w.GoOn {
			return Answer{}, nil
		}
		early.Add(1)
		return Answer{Also: also}, nil
	})
	letGo := make(chan struct{})
	f, stop := start(t, Options{Store: store, MaxOpen: bound, Workers: 1}, stuck{d, letGo})
	d.wait(t, keys)
	poll.Until(t, "the last answer is taken", func() bool { return f.Stats().Active == 0 })
	if early.Load() != bound {
		t.Errorf("%d answers are kept, not %d; open is %+v", early.Load(), bound, f.Stats())
	}
	close(letGo)
	d.wait(t, keys-bound)
	stop()
	if later.Load() != keys-bound {
		t.Errorf("%d keys were worked on later, not %d", later.Load(), keys-bound)
	}
}

// What is to be tried again after such an answer is the later event, which somebody has begun.
func TestAlsoIsTriedAgain(t *testing.T) {
	for name, answer := range map[string]struct {
		Answer
		error
	}{
		"again":   {Answer{Outcome: Again, After: time.Minute}, nil},
		"a fault": {Answer{}, errors.New("the other side is away")},
	} {
		for _, late := range []time.Duration{0, time.Second} { // the answer comes before or behind the reader
			t.Run(fmt.Sprint(name, late), func(t *testing.T) {
				synctest.Test(t, func(t *testing.T) {
					store := newFake()
					var revisions []int64
					d := newDesk(func(_ context.Context, w Work) (Answer, error) {
						revisions = append(revisions, w.Event.Revision)
						if w.Attempt > 0 {
							return Answer{}, nil
						}
						a := answer
						a.Also = leads(t, store, w)
						time.Sleep(late)
						return a.Answer, a.error
					})
					f, stop := start(t, Options{Store: store}, d)
					synctest.Wait()
					add(t, store, "sk", asked, "k")
					time.Sleep(time.Hour)
					synctest.Wait()
					if diff := cmp.Diff([]string{"Asked/k/true/0", "Asked/k/true/1"}, d.list()); diff != "" || !cmp.Equal(revisions, []int64{0, 1}) {
						t.Errorf("revisions %v, work (-want +got):\n%s", revisions, diff)
					}
					if got := f.Stats(); got.Active+got.Parked != 0 {
						t.Errorf("open is %+v", got)
					}
					stop()
				})
			})
		}
	}
}

// A process that dies behind the answer, and before its reader was there, leaves nothing that the
// log does not end.
func TestAlsoBeforeACrash(t *testing.T) {
	s := newOpenSet(nil)
	s.live = true
	event := func(revision int64, typ string) *eventstore.Recorded {
		return &eventstore.Recorded{Event: eventstore.Event{Type: typ, Data: []byte("k")}, Stream: "s", Revision: revision, Position: eventstore.Position(revision + 1)}
	}
	fold := func(s *openSet, revision int64, typ string) {
		e := event(revision, typ)
		c, err := read(e)
		if err != nil {
			t.Fatal(err)
		}
		s.apply(e, c)
	}
	fold(s, 0, asked)
	s.end(s.begin(), Answer{Also: 1}, time.Now())
	if got := s.pointers(); len(got) != 1 || got[0].Revision != 0 || s.active() != 0 {
		t.Fatalf("open is %+v, %d active", got, s.active())
	}
	next := newOpenSet(s.pointers()) // the next process folds on
	fold(next, 1, asked)
	if len(next.items) != 1 {
		t.Error("what may not be over is not open")
	}
	fold(next, 2, answered)
	fold(s, 1, asked)
	if len(next.items)+len(s.items) != 0 || s.early != 0 {
		t.Errorf("open is %+v and %+v", next.pointers(), s.pointers())
	}
}
