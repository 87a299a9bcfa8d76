package sim

import (
	"bufio"
	"fmt"
	"os"
	"path/filepath"
	"strconv"
	"strings"
	"testing"
	"time"

	"github.com/amends-ledger/amends/internal/dev/test/torture"
)

// How many seeds are tried where nobody says otherwise: a slice in make test, many
// in make torture. A seed takes about half a second.
const (
	sliceSeeds   = 24
	shortSeeds   = 4
	tortureSeeds = 5_000
	// reachSeeds is how far the slice is extended until it has reached everything.
	reachSeeds = 300
	twiceSeeds = 6
)

// live runs a seed, fails the test with a report if something was broken, and
// counts what was tried. Should the product panic, -v tells in which seed.
func live(t *testing.T, seed uint64, o Options, all *Stats) (res Result) {
	t.Helper()
	if testing.Verbose() {
		fmt.Printf("sim: seed %d\n", seed)
	}
	res = Run(t, seed, o)
	all.Add(res.Stats)
	if len(res.Violations) > 0 {
		t.Error(res.Report())
	}
	return res
}

// TestSeeds lives through a slice of seeds, or through as many as
// AMENDS_SIM_SEEDS says, from AMENDS_SIM_FROM on (default 1).
func TestSeeds(t *testing.T) {
	count, from := uint64(torture.Of(sliceSeeds, tortureSeeds)), uint64(1)
	switch {
	case os.Getenv("AMENDS_SIM_SEED") != "":
		t.Skip("one seed is asked for: see TestSeed")
	case testing.Short():
		count = shortSeeds
	}
	count, from = number(t, "AMENDS_SIM_SEEDS", count), number(t, "AMENDS_SIM_FROM", from)
	var all Stats
	began := time.Now()
	var unreached []string
	if count >= sliceSeeds {
		unreached = toReach(t)
	}
	for seed := from; seed < from+count || len(unreached) > 0 && seed < from+reachSeeds && !t.Failed(); seed++ {
		// A tenth is compared with a replay from scratch, which costs the most.
		unreached = withoutReached(unreached, live(t, seed, Options{Replay: seed%10 == 0}, &all))
		if seed >= from+count {
			t.Logf("after seed %d, still unreached: %v", seed, unreached)
		}
		if all.Seeds%500 == 0 {
			fmt.Printf("sim: %d seeds in %v: %v\n", all.Seeds, time.Since(began).Round(time.Second), all)
		}
	}
	t.Logf("tried: %v", all)
	if len(unreached) > 0 {
		t.Errorf("no seed reaches %v: draw them in furtherCommands, or list them in notSimulated", unreached)
	}
	if count >= sliceSeeds && (all.Kills == 0 || all.PowerLosses == 0 || all.SyncErrors == 0 || all.Corruptions == 0 || all.Payments == 0 || all.Repeated == 0 ||
		all.WorkerCalls == 0 || all.WorkerKills == 0 || all.Claims == 0 || all.ClaimsRefused == 0 || all.RejectedAccounts == 0 ||
		all.ManualOutcomes == 0 || all.DifferencesNamed == 0 ||
		all.RollbacksUnderNode == 0 || all.RollbacksInPayout == 0 || all.RollbacksWhileStopped == 0 || all.Restores == 0) {
		t.Errorf("the seeds do not try what they are for: %v", all)
	}
}

// TestSeed replays AMENDS_SIM_SEED, and writes every step to the file that
// AMENDS_SIM_STORY names.
func TestSeed(t *testing.T) {
	if os.Getenv("AMENDS_SIM_SEED") == "" {
		t.Skip("no AMENDS_SIM_SEED")
	}
	o := Options{Replay: true}
	if name := os.Getenv("AMENDS_SIM_STORY"); name != "" {
		f, err := os.Create(name)
		if err != nil {
			t.Fatal(err)
		}
		defer f.Close()
		o.Story = func(line string) { fmt.Fprintln(f, line) }
	}
	var all Stats
	seed := number(t, "AMENDS_SIM_SEED", 0)
	res := live(t, seed, o, &all)
	t.Logf("seed %d: root of the log %x after %d events and %d steps\n%v", seed, res.Root, res.Stats.Events, res.Stats.Steps, all)
}

// TestSameSeedSameLog runs seeds twice: the logs are identical, and so are the steps. On an
// overloaded machine a run's steps occasionally differ without any effect on the log, so a third
// run decides; a systematic cause, such as map order, differs there too.
func TestSameSeedSameLog(t *testing.T) {
	if testing.Short() {
		t.Skip("long: simulation")
	}
	var all Stats
	for seed := uint64(1); seed <= twiceSeeds; seed++ {
		first, second := live(t, seed, Options{}, &all), live(t, seed, Options{}, &all)
		if first.Root != second.Root {
			t.Errorf("seed %d: roots %x and %x", seed, first.Root, second.Root)
		}
		if first.Story != second.Story {
			if third := live(t, seed, Options{}, &all); third.Story != first.Story && third.Story != second.Story {
				t.Errorf("seed %d: three runs took different steps: %x, %x and %x", seed, first.Story, second.Story, third.Story)
			}
		}
		t.Logf("seed %d: root %x", seed, first.Root)
	}
}

// TestOldSeeds lives through the seeds that found something once. Each file in
// testdata/seeds says what, and which seed.
func TestOldSeeds(t *testing.T) {
	if testing.Short() {
		t.Skip("long: simulation")
	}
	names, err := filepath.Glob(filepath.Join("testdata", "seeds", "*.txt"))
	if err != nil || len(names) == 0 {
		t.Fatalf("no seeds: %v", err)
	}
	var all Stats
	for _, name := range names {
		seeds, err := readSeeds(name)
		if err != nil {
			t.Fatalf("%s: %v", name, err)
		}
		for _, seed := range seeds {
			if live(t, seed, Options{Replay: true, Basic: true}, &all); t.Failed() {
				t.Fatalf("%s is broken again", name)
			}
		}
	}
	t.Logf("tried: %v", all)
}

// readSeeds reads "seed N" lines; the others are for people and begin with #.
func readSeeds(name string) (seeds []uint64, err error) {
	f, err := os.Open(name)
	if err != nil {
		return nil, err
	}
	defer f.Close()
	for lines := bufio.NewScanner(f); lines.Scan(); {
		text, ok := strings.CutPrefix(lines.Text(), "seed ")
		if !ok {
			if strings.HasPrefix(lines.Text(), "#") {
				continue
			}
			return nil, fmt.Errorf("line %q is neither a seed nor a comment", lines.Text())
		}
		seed, err := strconv.ParseUint(text, 10, 64)
		if err != nil {
			return nil, err
		}
		seeds = append(seeds, seed)
	}
	if len(seeds) == 0 {
		return nil, fmt.Errorf("it names no seed")
	}
	return seeds, nil
}

func number(t *testing.T, name string, byDefault uint64) uint64 {
	text := os.Getenv(name)
	if text == "" {
		return byDefault
	}
	n, err := strconv.ParseUint(text, 10, 64)
	if err != nil {
		t.Fatalf("%s: %v", name, err)
	}
	return n
}
