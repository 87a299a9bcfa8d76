package compare

import (
	"cmp"
	"context"
	"errors"
	"flag"
	"fmt"
	"io"
	"os"
	"os/signal"
	"path/filepath"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"golang.org/x/sync/errgroup"
)

type options struct {
	release, tree  string
	dir            string
	rounds         int
	only           string
	largePayouts   int
	largeMerchants int
	largeDir       string
	sizes
}

// sizes say how much one run measures.
type sizes struct {
	load      time.Duration // of requests to the service
	merchants int
	orders    int
	payouts   int64  // of the disk benchmark
	plans     string // directory
}

// noRelease measures the tree alone, which then has the machine to itself.
const noRelease = "none"

var o options

func init() {
	flag.StringVar(&o.release, "release", "c153b44d", "`commit` to build, a binary, or "+noRelease)
	flag.StringVar(&o.tree, "tree", "", "`binary` to compare with it (default: build the working tree)")
	flag.StringVar(&o.dir, "dir", "", "`directory` on the disk to measure (default: the temporary directory)")
	flag.IntVar(&o.rounds, "rounds", 5, "how often each binary runs each benchmark")
	flag.StringVar(&o.only, "only", "", "comma-separated `benchmarks` to run, of "+names(benchmarks))
	flag.DurationVar(&o.load, "load", 6*time.Second, "duration of each load on the service")
	flag.IntVar(&o.merchants, "merchants", 1_000, "merchants of service_many")
	flag.IntVar(&o.orders, "orders", 60_000, "rows of the order import")
	flag.Int64Var(&o.payouts, "payouts", 90_000, "payouts of the disk benchmark; the memory benchmark has a third")
	flag.IntVar(&o.largePayouts, "large-payouts", 100_000, "payouts of the large ledger")
	flag.IntVar(&o.largeMerchants, "large-merchants", 5_000, "merchants of the large ledger")
	flag.StringVar(&o.largeDir, "large-dir", "", "`directory` that keeps the large ledger for later runs")
	flag.StringVar(&o.plans, "plans", "internal/demo/dataset/plans", "`directory` of the backfill plans")
}

func BenchmarkCompare(b *testing.B) {
	b.Chdir("../../..")
	ctx, stop := signal.NotifyContext(b.Context(), os.Interrupt)
	defer stop()
	if err := run(ctx, b, os.Stdout, os.Stderr); err != nil {
		b.Fatal(err)
	}
}

func run(ctx context.Context, tb testing.TB, out, progress io.Writer) (err error) {
	chosen, err := choose(o.only)
	if err != nil {
		return err
	}
	if o.rounds < 1 || o.merchants < 1 || o.largeMerchants < 1 || o.orders < 1 || o.load <= 0 {
		return errors.New("-rounds, -merchants, -large-merchants, -orders and -load must be positive")
	}
	dir, err := os.MkdirTemp(o.dir, "amends-compare-")
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, os.RemoveAll(dir)) }()
	if dir, err = filepath.Abs(dir); err != nil {
		return err
	}
	var sides [2]*side
	for i, source := range []string{o.release, o.tree} {
		if source == noRelease {
			continue
		}
		s := &side{tb: tb, name: []string{"release", "tree"}[i], sizes: o.sizes}
		s.dir = filepath.Join(dir, s.name)
		fmt.Fprintln(progress, "preparing the", s.name)
		if err := s.prepare(ctx, source); err != nil {
			return fmt.Errorf("prepare the %s: %w", s.name, err)
		}
		sides[i] = s
	}
	sides[release] = cmp.Or(sides[release], sides[tree])
	filled := sync.OnceValues(func() (string, error) {
		return sides[release].largeLedger(ctx, cmp.Or(o.largeDir, dir))
	})
	sides[release].filled, sides[tree].filled = filled, filled
	var results table
	defer results.print(out, o.release != noRelease) // also the rounds before a failure or an interrupt
	for round := range o.rounds {
		for _, b := range chosen {
			if b.once && o.only == "" && round < o.rounds-1 {
				continue
			}
			began := time.Now()
			figures, err := measureBoth(ctx, sides, b, round)
			if err != nil {
				return err
			}
			results.add(figures[release], figures[tree])
			fmt.Fprintf(progress, "round %d of %d: %s took %.1f s\n", round+1, o.rounds, b.name, time.Since(began).Seconds())
		}
	}
	return nil
}

// measureBoth runs both sides at the same moment, so that whatever slows the machine slows both.
func measureBoth(ctx context.Context, sides [2]*side, b benchmark, round int) (figures [2][]figure, err error) {
	if sides[release] == sides[tree] {
		sides[tree].meet = func() {}
		alone, err := sides[tree].measure(ctx, b)
		return [2][]figure{alone, alone}, err
	}
	group, ctx := errgroup.WithContext(ctx)
	meeting := make(chan struct{})
	if b.alone {
		group.SetLimit(1)
	}
	for _, i := range []int{round % 2, 1 - round%2} { // neither is always first
		sides[i].meet = func() {
			if b.alone {
				return
			}
			select {
			case meeting <- struct{}{}:
			case <-meeting:
			case <-ctx.Done():
			}
		}
		group.Go(func() (err error) {
			if figures[i], err = sides[i].measure(ctx, b); err != nil {
				return fmt.Errorf("%s of the %s: %w", b.name, sides[i].name, err)
			}
			return nil
		})
	}
	err = group.Wait()
	return figures, err
}

// choose returns the benchmarks of a comma-separated list, or all for an empty one.
func choose(only string) (chosen []benchmark, err error) {
	if only == "" {
		return slices.DeleteFunc(slices.Clone(benchmarks), func(b benchmark) bool { return b.onRequest }), nil
	}
	for name := range strings.SplitSeq(only, ",") {
		i := slices.IndexFunc(benchmarks, func(b benchmark) bool { return b.name == name })
		if i < 0 {
			return nil, fmt.Errorf("unknown benchmark %q: choose from %s", name, names(benchmarks))
		}
		chosen = append(chosen, benchmarks[i])
	}
	return chosen, nil
}

func names(of []benchmark) string {
	var all []string
	for _, b := range of {
		all = append(all, b.name)
	}
	return strings.Join(all, ", ")
}
