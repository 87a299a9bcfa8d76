package raildispatch_test

import (
	"context"
	"fmt"
	"math/rand/v2"
	"strings"
	"testing"

	"github.com/amends-ledger/amends/internal/dev/test/ledgertest"
	"github.com/amends-ledger/amends/internal/eventlog/follow"
	"github.com/amends-ledger/amends/rails"
	"github.com/amends-ledger/amends/rails/sandbox"
)

type fusedRail struct {
	*ledgertest.Fuse
	rails.Rail
}

func (f fusedRail) Pay(ctx context.Context, p rails.Payment) (rails.Result, error) {
	return ledgertest.Through(f.Fuse, func() (rails.Result, error) { return f.Rail.Pay(ctx, p) })
}

func (f fusedRail) Query(ctx context.Context, reference string) (rails.Result, error) {
	return ledgertest.Through(f.Fuse, func() (rails.Result, error) { return f.Rail.Query(ctx, reference) })
}

// scene is a world with payouts of all fates, and a checkpoint from before them.
type scene struct {
	*world
	before  []byte
	payouts []string
}

func newScene(t *testing.T) *scene {
	s := &scene{world: newWorld(t)}
	s.merchant("m")
	keeper := &follow.Memory{}
	o := s.options()
	o.Keeper = keeper
	_, stop := s.dispatch(o)
	s.Wait("m", s.Request("m", "earlier", 700), "PayoutPaid")
	stop()
	s.before, _ = keeper.Load()
	for n, faults := range [][]sandbox.Fault{
		nil, nil,
		{{Kind: sandbox.Fail}},
		{{Kind: sandbox.LosePaid}},
		{{Kind: sandbox.LoseFailed}},
		{{Kind: sandbox.LoseRequest}, {Kind: sandbox.Panic}},
	} {
		p := s.Request("m", fmt.Sprint(n), int64(1+n))
		s.bank.Script(p, faults...)
		s.payouts = append(s.payouts, p)
	}
	return s
}

// live runs a process until it dies or everything is done, and says which.
func (s *scene) live(f *ledgertest.Fuse, checkpoint []byte) (died bool, after []byte) {
	keeper := &follow.Memory{}
	if checkpoint != nil {
		keeper.Save(checkpoint)
	}
	o := s.options()
	book := ledgertest.FusedLedger{Fuse: f, Ledger: s.Ledger}
	o.Ledger, o.Later, o.Rail, o.Keeper = book, book.DoLater, fusedRail{f, s.bank}, ledgertest.FusedKeeper{Fuse: f, Keeper: keeper}
	o.Workers = 3
	d, stop := s.dispatch(o)
	s.Eventually(func() string { return fmt.Sprintf("all done or dead: %+v", d.Stats()) }, func() bool {
		select {
		case <-f.Blown:
			died = true
			return true
		default:
		}
		tail, _ := s.Store.Tail(context.Background())
		return d.Stats() == follow.Stats{Position: tail}
	})
	stop()
	after, _ = keeper.Load()
	return died, after
}

// check: every payout has exactly one end, and book and wallet agree.
func (s *scene) check(what string) {
	s.T.Helper()
	for n, p := range s.payouts {
		types, _ := s.Story("m", p)
		ends, submissions := 0, 0
		for _, typ := range types {
			switch typ {
			case "PayoutPaid", "PayoutFailed":
				ends++
			case "PayoutSubmitted":
				submissions++
			}
		}
		want := "PayoutPaid"
		if n == 2 || n == 4 {
			want = "PayoutFailed"
		}
		if ends != 1 || submissions != 1 || types[len(types)-1] != want {
			s.T.Fatalf("%s: payout %d: %v", what, n, types)
		}
		if strings.Contains(strings.Join(types, " "), "Refused") {
			s.T.Fatalf("%s: payout %d: a command was refused: %v", what, n, types)
		}
	}
	s.agree("m")
	if s.T.Failed() {
		s.T.Fatal(what)
	}
}

// A process that dies at any step, and the next one with the checkpoint from
// before, or with none, lose nothing and pay nothing twice.
func TestDeathAtEveryStep(t *testing.T) {
	for keep, step := range map[bool]int64{true: 1, false: 4} { // without one, only the fold is longer
		for n := int64(1); ; n += step {
			s := newScene(t)
			checkpoint := s.before
			if !keep {
				checkpoint = nil
			}
			died, _ := s.live(ledgertest.NewFuse(n), checkpoint)
			if again, _ := s.live(ledgertest.NewFuse(1<<40), checkpoint); again {
				t.Fatal("the second life has no fuse")
			}
			s.check(fmt.Sprintf("checkpoint kept: %v, death at step %d", keep, n))
			if !died {
				if n < 30 {
					t.Errorf("all was done in %d steps: the fuse sees too few", n)
				}
				break
			}
		}
	}
}

// Many lives, each short, each with any checkpoint of an earlier one.
func TestManyShortLives(t *testing.T) {
	for seed := range uint64(15) {
		rng := rand.New(rand.NewPCG(seed, 5))
		s := newScene(t)
		checkpoints := [][]byte{nil, s.before}
		for life := 0; ; life++ {
			if life > 200 {
				t.Fatalf("seed %d: 200 lives were not enough", seed)
			}
			died, after := s.live(ledgertest.NewFuse(2+rng.Int64N(16)), checkpoints[rng.IntN(len(checkpoints))])
			if !died {
				break
			}
			if after != nil {
				checkpoints = append(checkpoints, after)
			}
		}
		s.check(fmt.Sprint("seed ", seed))
	}
}
