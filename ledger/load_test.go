package ledger

import (
	"context"
	"errors"
	"fmt"
	"iter"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/eventstore"
	"github.com/amends-ledger/amends/internal/clock/patience"
	"github.com/amends-ledger/amends/internal/storage/vfs"
)

var largeStream = domain.MerchantStream("large")

// pacedStore calls before for each event of the large merchant that it is about to deliver.
type pacedStore struct {
	eventstore.Store
	before    func(ctx context.Context, revision int64) error
	delivered atomic.Int64
}

func (s *pacedStore) ReadStream(ctx context.Context, stream string, from int64, o eventstore.ReadOptions) iter.Seq2[eventstore.Recorded, error] {
	return func(yield func(eventstore.Recorded, error) bool) {
		for e, err := range s.Store.ReadStream(ctx, stream, from, o) {
			if err == nil && stream == largeStream {
				s.delivered.Add(1)
				err = s.before(ctx, e.Revision)
			}
			if !yield(e, err) || err != nil {
				return
			}
		}
	}
}

// silentAt returns a store that hangs at a revision of the large merchant until resume is called.
func silentAt(store eventstore.Store, at int64) (_ *pacedStore, resume func()) {
	resumed := make(chan struct{})
	return &pacedStore{Store: store, before: func(ctx context.Context, revision int64) error {
		if revision != at {
			return nil
		}
		select {
		case <-resumed:
			return nil
		case <-ctx.Done():
			return ctx.Err()
		}
	}}, func() { close(resumed) }
}

func topUp(n int) Request {
	key := fmt.Sprint("top-up-", n)
	return Request{Merchant: "large", Key: key, Actor: platform, EffectiveAt: day(0), Command: domain.CreditWallet{Money: cny(1), Reference: key}}
}

// grow adds one event to the large merchant for each number from first up to end.
func (h *harness) grow(first, end int) {
	h.t.Helper()
	var batch []Request
	for n := first; n < end; n++ {
		batch = append(batch, topUp(n))
	}
	for _, res := range h.DoBatch(h.t.Context(), batch) {
		if res.Err != nil {
			h.t.Fatal(res.Err)
		}
	}
}

// withLarge sets up a small and a large merchant.
func (h *harness) withLarge(topUps int) *harness {
	h.merchant("small", 1_000_00, 100_00)
	h.merchant("large", 1_000_00, 100_00)
	h.grow(0, topUps)
	return h
}

// newNode opens a ledger with one loop. By default it has no snapshots.
func newNode(t *testing.T, o Options) *harness {
	t.Helper()
	o.Codes, o.Clock, o.Loops, o.FingerprintKey = testCodes{}, testClock{}, 1, []byte("a key of thirty-two bytes, or so")
	l, err := Open(t.Context(), o)
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { l.Close() })
	return &harness{t: t, Ledger: l, store: o.Store}
}

func (h *harness) wantLoading(ctx context.Context, r Request, after time.Duration) {
	h.t.Helper()
	began := time.Now()
	_, err := h.Do(ctx, r)
	retryable := errors.Is(err, ErrLoading) && errors.Is(err, ErrBusy) && !errors.Is(err, eventstore.ErrUnknownOutcome)
	if took := time.Since(began); !retryable || took != after {
		h.t.Errorf("got %v after %v, want ErrLoading after %v", err, took, after)
	}
}

func TestLoadRejectsOnlyCallersThatCannotWait(t *testing.T) {
	for name, c := range map[string]struct {
		open   func(*testing.T) *harness
		inline int
	}{"embedded": {newHarness, inlineLocal}, "remote": {newShared, inlineRemote}} {
		t.Run(name, func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				first := c.open(t).withLarge(c.inline + 100)
				head, stuck := first.head(largeStream), int64(c.inline+50)
				store, resume := silentAt(first.store, stuck)
				h := newNode(t, Options{Store: store, QueueLength: 3})

				h.wantLoading(patience.Short(t.Context()), topUp(-1), loadWait)
				h.wantLoading(patience.Short(t.Context()), topUp(-2), 0)
				limited, cancel := context.WithTimeout(t.Context(), 10*time.Second)
				defer cancel()
				h.wantLoading(limited, topUp(-3), 10*time.Second)
				h.do(payout("small", "meanwhile", 1_00))
				if got, want := h.Loads(), (Load{"large", stuck, head + 1}); len(got) != 1 || got[0] != want {
					t.Errorf("progress %+v, want %+v", got, want)
				}

				waited := make(chan []Result)
				go func() { waited <- h.DoBatch(t.Context(), []Request{topUp(-4), topUp(-5), topUp(-6)}) }()
				synctest.Wait()
				h.wantLoading(t.Context(), topUp(-7), 0) // too many wait
				resume()
				for i, res := range <-waited { // in order, and without the rejected ones
					if res.Err != nil || res.Receipt.First != head+1+int64(i) {
						t.Errorf("command %d after revision %d: %+v", i, head, res)
					}
				}
				if got := h.Loads(); len(got) > 0 {
					t.Errorf("still loading: %+v", got)
				}
			})
		})
	}
}

func TestSmallMerchantWaitsThroughAnElection(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		store, resume := silentAt(newShared(t).withLarge(10).store, 5)
		time.AfterFunc(13*time.Second, resume)
		if _, err := newNode(t, Options{Store: store}).Do(patience.Short(t.Context()), topUp(-1)); err != nil {
			t.Error(err)
		}
	})
}

func TestInterruptedLoadKeepsItsProgress(t *testing.T) {
	for name, want := range map[string]error{"silence": eventstore.ErrUnavailable, "close": ErrClosed} {
		t.Run(name, func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				first := newShared(t).withLarge(1_000)
				store, resume := silentAt(first.store, 800)
				o := Options{Store: store, Snapshots: newHarness(t).snaps}
				h := newNode(t, o)
				if name == "close" {
					time.AfterFunc(time.Second, func() { h.Close() })
				}
				if _, err := h.Do(t.Context(), topUp(-1)); !errors.Is(err, want) {
					t.Fatalf("got %v, want %v", err, want)
				}
				resume()
				if got, want := newNode(t, o).wallet("large"), first.wallet("large"); got != want {
					t.Errorf("wallet %+v, want %+v", got, want)
				}
				if n := store.delivered.Load(); n > 1_020 {
					t.Errorf("%d events were read", n)
				}
			})
		})
	}
}

func TestLoadReportsCorruptionAtOnce(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		h := newNode(t, Options{Store: &pacedStore{Store: newShared(t).withLarge(500).store, before: func(_ context.Context, revision int64) error {
			if revision == 400 {
				return eventstore.ErrCorrupt
			}
			return nil
		}}})
		began := time.Now()
		if _, err := h.Do(t.Context(), topUp(-1)); !errors.Is(err, eventstore.ErrCorrupt) || time.Since(began) > 0 {
			t.Errorf("got %v after %v", err, time.Since(began))
		}
	})
}

func TestCachedStateThatIsFarBehindIsLoaded(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		first := newShared(t).withLarge(100)
		store, resume := silentAt(first.store, 1_000)
		h := newNode(t, Options{Store: store})
		h.wallet("large")
		first.grow(100, 2_000)
		seen := make(chan domain.Wallet)
		read := func() { seen <- h.wallet("large") }
		go read()
		synctest.Wait()
		h.do(payout("small", "meanwhile", 1_00))

		first.do(topUp(-1)) // after the load has begun its read, and before the second reader asks
		go read()
		synctest.Wait()
		resume()
		for range 2 {
			if got, want := <-seen, first.wallet("large"); got != want {
				t.Errorf("wallet %+v, want %+v", got, want)
			}
		}
		for _, n := range []int{150, 1_500} { // folded by the loop, and by the load
			if stored, err := h.Lookup(t.Context(), largeStream, topUp(n).Key); err != nil || !stored.Repeated {
				t.Errorf("key %d is unknown: %v", n, err)
			}
		}
	})
}

func TestPastContinuesAfterATimeout(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		store, resume := silentAt(newHarness(t).withLarge(pointEvery).store, 4_000)
		past := NewPast(store, vfs.NewMem(), "/past")
		defer past.Close()
		limited, cancel := context.WithTimeout(t.Context(), time.Second)
		defer cancel()
		if err := past.Visit(limited, largeStream, []int64{pointEvery}, nil); !errors.Is(err, context.DeadlineExceeded) {
			t.Fatal(err)
		}
		resume()
		err := past.Visit(t.Context(), largeStream, []int64{pointEvery}, nil)
		if n := store.delivered.Load(); err != nil || n > pointEvery+20 {
			t.Errorf("%d events were read: %v", n, err)
		}
	})
}
