package audit_test

import (
	"context"
	"errors"
	"iter"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/amends-ledger/amends/eventstore"
	"github.com/amends-ledger/amends/internal/audit"
	"github.com/amends-ledger/amends/internal/dev/test/poll"
	"github.com/amends-ledger/amends/internal/dev/test/torture"
	"github.com/amends-ledger/amends/internal/storage/vfs"
)

// shop is a ledger's checkpoints on files in memory.
type shop struct {
	fs  *vfs.Mem
	key *audit.Key
}

func newShop(t *testing.T) *shop { return &shop{vfs.NewMem(), newKey(t)} }

func (s *shop) open(t *testing.T, store eventstore.Store) (*audit.Checkpoints, error) {
	t.Helper()
	return audit.Open(t.Context(), audit.Options{Store: store, FS: s.fs, Dir: "/checkpoints", Tree: "/merkle", Key: s.key})
}

func (s *shop) mustOpen(t *testing.T, store eventstore.Store) *audit.Checkpoints {
	t.Helper()
	c, err := s.open(t, store)
	if err != nil {
		t.Fatal(err)
	}
	return c
}

// A ledger that grows, is closed and opened again, keeps one checkpoint, of all
// that it had; and each extends the one before.
func TestCheckpointsFollowTheLog(t *testing.T) {
	s, all := newShop(t), synthetic(2_000)
	tree := audit.NewTree(all)
	if err := tree.Extend(t.Context(), -1); err != nil {
		t.Fatal(err)
	}
	for _, n := range []int{0, 1, 1, 255, 256, 257, 700, 1_024, 1_999, 2_000} {
		store := &events{all: all.all[:n]}
		c := s.mustOpen(t, store)
		if err := c.Close(); err != nil {
			t.Fatal(err)
		}
		latest, ok := c.Latest()
		root, err := tree.Root(t.Context(), int64(n))
		if !ok || latest.Size != int64(n) || latest.Root != root || err != nil {
			t.Fatalf("after %d events: %+v, %v, want root %v, %v", n, latest, ok, root, err)
		}
		kept, found, err := audit.ReadLatest(s.fs, "/checkpoints", s.key.Public)
		if err != nil || !found || string(kept.Signed) != string(latest.Signed) {
			t.Fatalf("kept is %+v, %v, %v", kept, found, err)
		}
	}
}

// A log that is not what was signed is refused, whatever was done to it.
func TestOpenRefusesAnotherLog(t *testing.T) {
	for _, n := range []int{1, 100, 256, 1_000, 1_024} {
		s, all := newShop(t), synthetic(n)
		if err := s.mustOpen(t, all).Close(); err != nil {
			t.Fatal(err)
		}
		for what, spoil := range map[string]func(*events){
			"an old copy": func(e *events) { e.all = e.all[:n-1] },
			"empty":       func(e *events) { e.all = nil },
			"another end": func(e *events) { e.all[n-1].Data = []byte(`{"n":-1}`) },
			"grown, after another end": func(e *events) {
				e.all[n-1].Data = []byte(`{"n":-1}`)
				e.all = append(e.all, synthetic(n + 10).all[n:]...)
			},
		} {
			store := &events{all: slices.Clone(all.all)}
			spoil(store)
			_, err := s.open(t, store)
			var mismatch *audit.Mismatch
			if !errors.As(err, &mismatch) || !errors.Is(err, eventstore.ErrCorrupt) {
				t.Errorf("%d events, %s: %v", n, what, err)
			}
		}
		if err := s.mustOpen(t, all).Leave(); err != nil { // and the true one is still good
			t.Error(err)
		}
	}
}

// The kept part of the tree is derived: whatever happens to it, an honest log opens,
// and goes on to the same root.
func TestOpenMendsTheTree(t *testing.T) {
	if testing.Short() {
		t.Skip("SKIPPED: with -short no damage is tried: one goroutine does it all")
	}
	const n = 3_000
	all := synthetic(n)
	for seed := range uint64(torture.Of(50, 200)) {
		s := newShop(t)
		if err := s.mustOpen(t, &events{all: all.all[:n-300]}).Close(); err != nil {
			t.Fatal(err)
		}
		random := rand.New(rand.NewPCG(seed, 1))
		f, err := s.fs.Open("/merkle/level-1")
		if err != nil {
			t.Fatal(err)
		}
		size, err := f.Size()
		if err != nil {
			t.Fatal(err)
		}
		switch random.IntN(3) {
		case 0:
			err = f.Truncate(random.Int64N(size))
		case 1:
			_, err = f.WriteAt([]byte{byte(1 + random.IntN(255))}, random.Int64N(size))
		case 2: // what a crash leaves of writes that were not synced
			_, err = f.WriteAt(make([]byte, 400), size)
		}
		if err = errors.Join(err, f.Close()); err != nil {
			t.Fatal(err)
		}
		c, err := s.open(t, all)
		if err != nil {
			t.Fatalf("seed %d: %v", seed, err)
		}
		signed, err := c.Sign(t.Context())
		if err != nil {
			t.Fatalf("seed %d: %v", seed, err)
		}
		tree := audit.NewTree(all)
		if err := errors.Join(tree.Extend(t.Context(), -1), tree.Matches(t.Context(), signed)); err != nil {
			t.Fatalf("seed %d: %v", seed, err)
		}
	}
}

// After a crash at any call to the file system there is a checkpoint that the log
// goes on from, no older than the last that was told of.
func TestSignSurvivesCrashes(t *testing.T) {
	if testing.Short() {
		t.Skip("SKIPPED: with -short no crashes are tried: one goroutine does it all")
	}
	all, key := synthetic(1_300), newKey(t)
	sizes := []int{200, 600, 601, 1_300}
	// run signs at each size, on a file system that loses power at the stop-th call.
	run := func(fs *vfs.Mem, stop int) (told int64, calls int) {
		var down error
		fs.Inject(func(op vfs.Op) error {
			if calls++; calls == stop {
				down = errors.New("power is off")
			}
			return down
		})
		for _, n := range sizes {
			c, err := audit.Open(context.Background(), audit.Options{
				Store: &events{all: all.all[:n]}, FS: fs, Dir: "/checkpoints", Tree: "/merkle", Key: key,
			})
			if err != nil {
				return told, calls
			}
			signed, err := c.Sign(context.Background())
			if err != nil {
				return told, calls
			}
			told = signed.Size
			_ = c.Leave()
		}
		return told, calls
	}
	_, calls := run(vfs.NewCrashMem(), -1)
	states := 0
	for stop := 1; stop <= calls; stop++ {
		for seed := range uint64(8) {
			fs := vfs.NewCrashMem()
			told, _ := run(fs, stop)
			disk := fs.CrashClone(rand.New(rand.NewPCG(seed, uint64(stop))))
			c, err := audit.Open(t.Context(), audit.Options{Store: all, FS: disk, Dir: "/checkpoints", Tree: "/merkle", Key: key})
			if err != nil {
				t.Fatalf("call %d, seed %d: %v", stop, seed, err)
			}
			if latest, _ := c.Latest(); latest.Size < told {
				t.Fatalf("call %d, seed %d: the checkpoint covers %d, %d was told", stop, seed, latest.Size, told)
			}
			if err := c.Close(); err != nil {
				t.Fatalf("call %d, seed %d: %v", stop, seed, err)
			}
			states++
		}
	}
	t.Logf("%d crash states of %d calls", states, calls)
}

func TestSignTo(t *testing.T) {
	s, all := newShop(t), synthetic(1_000)
	c := s.mustOpen(t, all)
	for _, n := range []int64{1_000, 1, 256, 512, 700} {
		signed, err := c.SignTo(t.Context(), eventstore.Position(n*3))
		if err != nil || signed.Size != n {
			t.Errorf("to position %d: %+v, %v", n*3, signed, err)
		}
		if err := c.Tree().Matches(t.Context(), signed); err != nil {
			t.Error(err)
		}
		if latest, _ := c.Latest(); latest.Size != 1_000 {
			t.Errorf("a checkpoint of less became the newest: %d", latest.Size)
		}
	}
}

// Somebody else's checkpoint is not overwritten, and none is signed over a log that
// lost what was signed.
func TestSignIsCompareAndSwap(t *testing.T) {
	s, all := newShop(t), synthetic(600)
	store := &events{all: all.all[:300]}
	c := s.mustOpen(t, store)
	if _, err := c.Sign(t.Context()); err != nil {
		t.Fatal(err)
	}
	other := s.mustOpen(t, &events{all: all.all[:400]})
	if _, err := other.Sign(t.Context()); err != nil {
		t.Fatal(err)
	}
	store.all = all.all
	if _, err := c.Sign(t.Context()); err == nil || !strings.Contains(err.Error(), "modified by another process") {
		t.Errorf("a checkpoint that somebody else stored was replaced: %v", err)
	}
}

// A loss that is accepted is told by every later checkpoint, of every later backup
// that was taken back as well.
func TestFork(t *testing.T) {
	s, all := newShop(t), synthetic(1_000)
	c := s.mustOpen(t, all)
	if err := c.Close(); err != nil {
		t.Fatal(err)
	}
	lost, _ := c.Latest()
	s.fs = vfs.NewMem() // another folder
	store := &events{all: all.all[:400]}
	at := time.Date(2026, 3, 2, 9, 0, 0, 5, time.UTC)
	c = s.mustOpen(t, store)
	forked, err := c.SignFork(t.Context(), lost, at)
	if err != nil || len(forked.Forks) != 1 {
		t.Fatalf("%+v, %v", forked, err)
	}
	if f := forked.Forks[0]; f.Kept != 400 || f.Lost != 1_000 || f.LostRoot != lost.Root || !f.At.Equal(at.Truncate(time.Second)) {
		t.Errorf("fork is %v", f)
	}
	store.all = append(slices.Clone(store.all), synthetic(1_200).all[1_000:]...) // another history
	if err := c.Close(); err != nil {
		t.Fatal(err)
	}
	later, _ := c.Latest()
	if later.Size != 600 || len(later.Forks) != 1 {
		t.Errorf("the checkpoint after it is %+v", later)
	}
	c = s.mustOpen(t, store)
	if again, _ := c.Latest(); len(again.Forks) != 1 || again.Forks[0] != forked.Forks[0] {
		t.Errorf("read back: %+v", again.Forks)
	}
	// A backup of before the loss was told of must not forget it.
	s.fs = vfs.NewMem()
	c = s.mustOpen(t, store)
	if err := c.Tree().Extend(t.Context(), -1); err != nil {
		t.Fatal(err)
	}
	if err := c.Carry(t.Context(), later); err != nil {
		t.Fatal(err)
	}
	if got, _ := c.Latest(); len(got.Forks) != 1 {
		t.Errorf("the fork is forgotten: %+v", got)
	}
}

// Run signs while events come, and stops at once.
func TestRunSigns(t *testing.T) {
	s, all := newShop(t), synthetic(audit.SignEvents+500)
	c := s.mustOpen(t, all)
	ctx, cancel := context.WithCancel(t.Context())
	ended := make(chan error, 1)
	go func() { ended <- c.Run(ctx) }()
	poll.Until(t, "a signature over all events", func() bool {
		if len(ended) > 0 {
			t.Fatal(<-ended)
		}
		latest, ok := c.Latest()
		return ok && latest.Size == int64(len(all.all))
	})
	cancel()
	if err := <-ended; !errors.Is(err, context.Canceled) {
		t.Errorf("Run ends with %v", err)
	}
}

// cutting is a store whose reader is told to stop after some events.
type cutting struct {
	*events
	after  int
	cancel context.CancelFunc
}

func (s *cutting) ReadAll(ctx context.Context, after eventstore.Position, f eventstore.Filter, limit int) iter.Seq2[eventstore.Recorded, error] {
	return func(yield func(eventstore.Recorded, error) bool) {
		n := 0
		for e, err := range s.events.ReadAll(ctx, after, f, limit) {
			if !yield(e, err) || err != nil {
				return
			}
			if n++; n == s.after {
				s.cancel()
			}
		}
	}
}

// A log that is too long for the time signs what was hashed, and the next run goes
// on from there.
func TestSignUnderDeadline(t *testing.T) {
	s, all := newShop(t), synthetic(5_000)
	for want := int64(2_000); ; want += 2_000 {
		ctx, cancel := context.WithCancel(t.Context())
		c := s.mustOpen(t, all)
		if size := c.Tree().Size(); want > 2_000 && size < want-2_000-256 {
			t.Fatalf("the tree begins again at %d", size)
		}
		if err := c.Leave(); err != nil {
			t.Fatal(err)
		}
		store := &cutting{events: all, cancel: cancel}
		if c, err := s.open(t, store); err != nil {
			t.Fatal(err)
		} else {
			store.after = 2_000
			signed, err := c.Sign(ctx)
			if err != nil {
				t.Fatal(err)
			}
			if err := c.Leave(); err != nil {
				t.Fatal(err)
			}
			if signed.Size == int64(len(all.all)) {
				return
			}
			if signed.Size < want || signed.Size > want+1 {
				t.Fatalf("%d events are signed, want %d", signed.Size, want)
			}
		}
	}
}

// A checkpoint that can't be stored is no reason to tell anybody that what they
// asked for was not done; nor does it spoil the one that is there.
func TestCloseWithoutRoom(t *testing.T) {
	s, all := newShop(t), synthetic(1_000)
	if err := s.mustOpen(t, &events{all: all.all[:500]}).Close(); err != nil {
		t.Fatal(err)
	}
	c := s.mustOpen(t, all)
	s.fs.SetCapacity(s.fs.Used())
	if err := c.Close(); err != nil {
		t.Errorf("on a full disk Close says %v", err)
	}
	s.fs.SetCapacity(0)
	if kept, ok, err := audit.ReadLatest(s.fs, "/checkpoints", s.key.Public); !ok || err != nil || kept.Size != 500 {
		t.Errorf("kept is %+v, %v", kept, err)
	}
	if err := s.mustOpen(t, all).Close(); err != nil {
		t.Error(err)
	}
}

// A new node, or one after a migration, has the checkpoint but no tree.
func TestTreeIsStoredWithoutANewCheckpoint(t *testing.T) {
	s, all := newShop(t), synthetic(1_000)
	if err := s.mustOpen(t, all).Close(); err != nil {
		t.Fatal(err)
	}
	options := audit.Options{Store: all, FS: s.fs, Dir: "/checkpoints", Tree: "/empty", Key: s.key}
	c, err := audit.Open(t.Context(), options)
	if err != nil {
		t.Fatal(err)
	}
	if err := c.Close(); err != nil {
		t.Fatal(err)
	}
	tree, err := audit.OpenTree(s.fs, options.Tree, all, 1_000)
	if err != nil || tree.Size() == 0 {
		t.Errorf("the next start hashes the whole log again: %v", err)
	}
}
