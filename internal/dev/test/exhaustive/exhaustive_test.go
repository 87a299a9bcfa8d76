package exhaustive

import (
	"cmp"
	"flag"
	"fmt"
	"os"
	"path/filepath"
	"runtime/debug"
	"slices"
	"strings"
	"testing"

	gocmp "github.com/google/go-cmp/cmp"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/dev/test/torture"
)

var (
	update    = flag.Bool("update", false, "rewrite the known traces in testdata")
	replay    = flag.String("steps", "", "print the events of these `steps`, separated by semicolons, and do not search")
	moreRare  = flag.Int("more-rare", 0, "allow so many further rare actions")
	maxStates = flag.Int("states", 0, "stop a search after so many states")
)

// A search allocates much and keeps little, so the default would spend a quarter of its time collecting.
func TestMain(m *testing.M) {
	debug.SetGCPercent(800)
	m.Run()
}

// TestEveryStory compares what each search finds with its known traces.
func TestEveryStory(t *testing.T) {
	t.Parallel()
	for _, c := range configurations {
		t.Run(c.name, func(t *testing.T) {
			if *replay != "" {
				t.Log("\n" + c.explain(*replay))
				return
			}
			if testing.Short() && !c.quick {
				t.Skip("long: searches many states")
			}
			t.Parallel()
			sized := c.sized()
			sized.maxRare += rarity(*moreRare)
			r := sized.search(cmp.Or(*maxStates, sized.ciStates), t.Log)
			t.Logf("%d states, %d transitions, depth %d, closed: %t", r.states, r.transitions, r.depth, r.closed)
			compareWithKnown(t, c.name, r.findings)
		})
	}
}

// shortStates limits each search of go test -short.
const shortStates = 6_000

// sized returns the configuration with the bounds of this run.
func (c configuration) sized() *configuration {
	if torture.Share > 0 {
		c.ciStates, c.ciInMemory = 0, false
		return &c
	}
	c.maxRare = cmp.Or(c.ciRare, c.maxRare)
	if testing.Short() {
		c.maxRare, c.ciStates = 1, shortStates
	}
	return &c
}

// compareWithKnown takes a configuration without a file for one without violations.
func compareWithKnown(t *testing.T, name string, findings []finding) {
	var found strings.Builder
	for _, f := range findings {
		fmt.Fprintln(&found, f)
	}
	file := filepath.Join("testdata", name+".txt")
	if *update {
		_ = os.Remove(file)
	}
	if *update && findings != nil {
		if err := os.WriteFile(file, []byte(found.String()), 0o644); err != nil {
			t.Fatal(err)
		}
	}
	known, err := os.ReadFile(file)
	if err != nil && !os.IsNotExist(err) {
		t.Fatal(err)
	}
	lines := func(text string) []string { return slices.Collect(strings.Lines(text)) }
	if diff := gocmp.Diff(lines(string(known)), lines(found.String())); diff != "" {
		t.Errorf("violations (-known +found); replay one with -v -run 'EveryStory/%s' -steps 'STEPS':\n%s", name, diff)
	}
}

// explain replays steps, and returns the events of each, and what the ledger shows in the end.
func (c *configuration) explain(steps string) string {
	var out strings.Builder
	w, possible := newWorld(c), c.steps()
	for name := range strings.SplitSeq(steps, ";") {
		name = strings.TrimSpace(name)
		i := slices.IndexFunc(possible, func(s step) bool { return s.String() == name })
		if i < 0 {
			return out.String() + name + ": no such step\n"
		}
		next := w.after(possible[i])
		if next == nil {
			return out.String() + name + ": not possible\n"
		}
		fmt.Fprintf(&out, "%s:%s\n", name, describeSince(next.last, w.last))
		w = next
	}
	for i := range w.count {
		fmt.Fprintf(&out, "P%d is %s, listed: %t, in a break: %t\n", i+1, w.status(i), w.listed(i), w.hasBreak(i))
	}
	fmt.Fprintf(&out, "violation: %q\n", w.check())
	return out.String()
}

// describeSince lists the events behind an entry, or behind the start of a log that no longer has it.
func describeSince(last, since *entry) string {
	if last == since || last == nil {
		return ""
	}
	text := describeSince(last.previous, since) + " " + domain.TypeName(last.event)
	switch e := last.event.(type) {
	case domain.BreakOpened:
		text += "(" + e.Kind + ")"
	case domain.ApprovalRequested:
		for _, f := range e.Excess {
			text += fmt.Sprintf("(%s %s P%d)", f.Rule, f.Name, indexOf(f.Earlier)+1)
		}
	}
	return text
}

func TestReplayShowsTheEvents(t *testing.T) {
	t.Parallel()
	got := configurations[0].explain("request; send P1; failed P1; replace P1; send P2; late-success P1")
	for _, want := range []string{
		"failed P1: PayoutFailed\n", "BreakOpened(PAID_TWICE)", "P2 is SUBMITTED, listed: false, in a break: true\n", `violation: ""`,
	} {
		if !strings.Contains(got, want) {
			t.Errorf("%q is missing from\n%s", want, got)
		}
	}
}
