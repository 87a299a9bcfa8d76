package swarm

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"
)

// Programs are the binaries of a run.
type Programs struct {
	Amends string
	// Clocked says that Amends is a build of internal/dev/test/clocked. Otherwise no days pass.
	Clocked bool
	// Release is an earlier amends that some seeds upgrade from. It may be empty.
	Release string
}

// world is one run of a plan: the servers, and what the actors remember.
type world struct {
	dice // of the current step
	plan
	outcome
	t        *testing.T
	programs Programs
	began    time.Time
	dir      string
	current  *entry
	used     map[*action]int

	server, replaced *server
	moments          []sampled
	calendar         calendar
	banks            []*bank // the first is behind the first default rail
	bucket           *bucket
	phones           *smsGateway
	source           *orderSource
	platformHook     *consumer // nil unless the set-up has one
	feed, webhooks   *consumer

	live, fetching bool
	inPlace        bool // it went live with the sandbox's log
	backedUp       bool
	historyBegan   origin   // the step that went live, restored, or turned the backup on
	statement      string   // the ID of the last import
	unpaidEarlier  []string // the references that failed or came back before any restore

	recoveryReports string // the output of every amends recover

	keyFile   string
	position  string // up to which observe has read
	rereading bool   // what it reads now happened earlier

	backend, admin *person
	shops          []*shop
	staff          []*person
	oldTokens      []*person
	requests       []*request
	codes          []*code
	links          []*link
	claims         map[string]*claim // by account
	serial         int
}

// outcome is what a run did and found.
type outcome struct {
	log      []*entry
	findings []finding
	payments int
}

// entry is a step that was not skipped.
type entry struct {
	step
	about *request // nil unless it concerns one payout
	notes []string
}

func (e *entry) String() string {
	return fmt.Sprintf("%4d  %s: %s", e.number, e.action.name, strings.Join(e.notes, ", "))
}

// interruption unwinds an action from any depth. testing's own way would end the whole test.
type interruption int

const (
	skipStep interruption = iota + 1
	endRun
)

// run carries out a plan. Its servers and files last until the end of a subtest.
func run(t *testing.T, programs Programs, p plan) outcome {
	w := &world{plan: p, programs: programs, used: map[*action]int{}, claims: map[string]*claim{}, position: "0"}
	t.Run("run", func(t *testing.T) {
		w.t, w.began = t, time.Now()
		first := step{0, &action{name: "set up", do: (*world).setUp}}
		last := step{planSteps + 1, &action{name: "end all faults and pay", do: (*world).finish, early: true}}
		for _, s := range slices.Concat([]step{first}, p.steps, []step{last}) {
			if w.take(s) == endRun {
				return
			}
		}
	})
	return w.outcome
}

func (w *world) take(s step) (stop interruption) {
	w.dice, w.current = newDice(w.seed, s.number), &entry{step: s}
	defer func() {
		cause := recover()
		if stop, _ = cause.(interruption); stop == 0 && cause != nil {
			panic(cause)
		}
		if stop != skipStep {
			w.used[s.action]++
			w.log = append(w.log, w.current)
		}
	}()
	w.need(s.action.limit == 0 || w.used[s.action] < s.action.limit)
	w.need(s.action.early || !w.onRelease())
	s.action.do(w)
	w.observe()
	w.judgePayments()
	return 0
}

// need skips the step unless its precondition holds. The first and the last step cannot be skipped.
func (w *world) need(condition bool) {
	if condition {
		return
	}
	if n := w.current.number; n == 0 || n > planSteps {
		w.giveUp("a step has nothing to act on", w.current.String())
	}
	panic(skipStep)
}

// giveUp ends the run, because something that the manual describes did not work.
func (w *world) giveUp(kind, detail string) {
	w.findings = append(w.findings, finding{keepsWorking, kind, detail + w.server.logTail(), w.current.number, nil})
	panic(endRun)
}

// check is for errors of the test's own machine.
func (w *world) check(err error) {
	if err != nil {
		w.t.Helper()
		w.t.Fatal(err)
	}
}

func (w *world) note(format string, args ...any) {
	w.current.notes = append(w.current.notes, fmt.Sprintf(format, args...))
}

func (w *world) now() origin { return origin(w.current.number) }

func (w *world) unique(prefix string) string {
	w.serial++
	return fmt.Sprint(prefix, w.serial)
}

func (w *world) onRelease() bool { return w.server != nil && w.server.binary != w.programs.Amends }

const (
	// hangTimeout only ends a hang: it is far beyond what anything takes on a busy machine.
	hangTimeout = 2 * time.Minute
	// shortWait is how long an actor waits for something that no promise depends on.
	shortWait = 2 * time.Second
)

func within(limit time.Duration, done func() bool) bool {
	deadline := time.Now().Add(limit)
	for pause := 2 * time.Millisecond; !done(); pause = min(pause*3/2, 500*time.Millisecond) {
		if time.Now().After(deadline) {
			return false
		}
		time.Sleep(pause)
	}
	return true
}
