package follow

import (
	"context"
	"fmt"
	"slices"
	"strings"
	"sync/atomic"
	"testing"
	"testing/synctest"

	"github.com/amends-ledger/amends/internal/dev/test/poll"
)

// A follower that is run again goes on from what was saved last, by whomever: it does nothing
// that another has done meanwhile, and does what comes.
func TestRunAgainAfterAnother(t *testing.T) {
	store, keeper := newStore(t), &Memory{}
	first, second := newDesk(done), newDesk(done)
	f := New(Options{Name: "test", Store: store, Keeper: keeper}, first)
	run := func() (stop func()) {
		ctx, cancel := context.WithCancel(t.Context())
		ended := make(chan struct{})
		go func() { defer close(ended); _ = f.Run(ctx) }()
		return func() { cancel(); <-ended }
	}
	stop := run()
	add(t, store, "s", asked, "a")
	first.wait(t, 1)
	add(t, store, "s", answered, "a")
	stop()
	add(t, store, "s", asked, "b")
	_, stopOther := start(t, Options{Store: store, Keeper: keeper}, second)
	second.wait(t, 1)
	add(t, store, "s", answered, "b")
	stopOther()
	stop = run()
	add(t, store, "s", asked, "c")
	first.wait(t, 1)
	stop()
	var did []string
	for _, w := range first.works { // fresh or not: it may have come to them while it caught up
		did = append(did, w.Key)
	}
	if want := []string{"a", "c"}; !slices.Equal(did, want) {
		t.Errorf("it did %v, want %v", did, want)
	}
}

// Of several followers each does its own, and what another leaves behind becomes its own.
func TestOthersWork(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		store := newStore(t)
		var gone atomic.Bool
		desks := [2]*desk{newDesk(done), newDesk(done)}
		for i, d := range desks {
			f, _ := start(t, Options{Store: store, Mine: func(stream string) bool {
				return stream == fmt.Sprint(i) || i == 1 && gone.Load()
			}}, d)
			poll.Until(t, "live", func() bool { return isLive(f) })
		}
		add(t, store, "0", asked, "a")
		add(t, store, "1", asked, "b")
		desks[0].wait(t, 1)
		desks[1].wait(t, 1)
		synctest.Wait() // until the second has passed over a
		gone.Store(true)
		desks[1].wait(t, 1) // nothing in the log says that a was done
		if got, want := desks[0].list(), []string{"Asked/a/true/0"}; !slices.Equal(got, want) {
			t.Errorf("the first did %v, want %v", got, want)
		}
		if got := desks[1].list(); len(got) != 2 || got[0] != "Asked/b/true/0" || !strings.HasPrefix(got[1], "Asked/a/true/") || strings.HasSuffix(got[1], "/0") {
			t.Errorf("the second did %v", got)
		}
	})
}
