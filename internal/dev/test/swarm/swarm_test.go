package swarm

import (
	"bytes"
	"debug/buildinfo"
	"flag"
	"fmt"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/amends-ledger/amends/internal/dev/test/torture"
)

var (
	seeds   = flag.Uint64("seeds", uint64(torture.Of(3, 6)), "number of seeds")
	from    = flag.Uint64("from", 1, "first seed")
	reruns  = flag.Int("reruns", 40, "runs to spend on reducing each kind of failure")
	binary  = flag.String("binary", "", "amends to test (default: a build of this tree)")
	release = flag.String("upgrade", "", "amends of an earlier release, 0.4.0 or later, which some seeds upgrade from")
)

const clocked = "internal/dev/test/clocked"

func TestSwarm(t *testing.T) {
	if testing.Short() {
		t.Skip("long: starts servers")
	}
	s := &Swarm{
		Programs: Programs{Amends: program(t, *binary, clocked), Release: *release},
		Reruns:   *reruns, Story: *seeds == 1,
	}
	build, err := buildinfo.ReadFile(s.Amends)
	if err != nil {
		t.Fatal(err)
	}
	s.Clocked = strings.HasSuffix(build.Path, clocked)
	help, err := exec.Command(s.Amends, "statement", "--help").Output()
	if err != nil {
		t.Fatal(err)
	}
	s.Recent = bytes.Contains(help, []byte("withdraw")) // a build from source has no version number
	t.Cleanup(func() { summary = s.Summary() + "\n" })
	for seed := *from; seed < *from+*seeds; seed++ {
		t.Run(fmt.Sprint(seed), func(t *testing.T) {
			t.Parallel()
			s.Run(t, seed)
		})
	}
}

// summary is printed last, below the failures.
var summary string

func TestMain(m *testing.M) {
	m.Run()
	fmt.Print(summary)
}

func program(t *testing.T, given, source string) string {
	if given != "" {
		return given
	}
	path := filepath.Join(t.TempDir(), filepath.Base(source))
	if out, err := exec.Command("go", "build", "-o", path, "../../../../"+source).CombinedOutput(); err != nil {
		t.Fatalf("%v: %s", err, out)
	}
	return path
}

func TestReduceKeepsTheStepsThatMatter(t *testing.T) {
	needed := []int{7, 130, 131, 200}
	numbers := func(o outcome) (all []int) {
		for _, e := range o.log {
			all = append(all, e.number)
		}
		return all
	}
	rerun := func(steps []step) (o outcome) {
		for _, s := range steps {
			o.log = append(o.log, &entry{step: s})
		}
		if !slices.ContainsFunc(needed, func(n int) bool { return !slices.Contains(numbers(o), n) }) {
			o.findings = []finding{{kind: "fault", step: 210}}
		}
		return o
	}
	if got := numbers(reduce(rerun(draw(1, true).steps), "fault", 100, rerun)); !slices.Equal(got, needed) {
		t.Errorf("reduced to %v, want %v", got, needed)
	}
}

// Each way in which a payment can be wrong is reported, and as nothing else.
func TestJudge(t *testing.T) {
	for kind, spoil := range map[string]func(*world, *request){
		"":                       func(*world, *request) {},
		"paid without a request": func(_ *world, r *request) { r.amount++ },
		"paid twice":             func(_ *world, r *request) { r.payments = []payment{{}} },
		"paid without its code":  func(_ *world, r *request) { r.confirmed = false },
		"paid beyond the wallet": func(_ *world, r *request) { r.order.shop.paid = 1 },
		"paid by a stopped shop": func(_ *world, r *request) { r.heldBy = stoppages[0] },
		"paid through a copy":    func(w *world, r *request) { w.claims["62"] = &claim{link: link{request: r, distrusted: "a copy"}} },

		"paid by another shop's bank":                func(_ *world, r *request) { r.order.shop.bank = &bank{} },
		"paid after a cancellation or rejection":     func(_ *world, r *request) { r.ended = true },
		"paid to an account that nobody gave for it": func(_ *world, r *request) { r.typed = "63" },
	} {
		r := &request{amount: 5_00, order: &order{shop: &shop{topUps: map[string]cents{"first": 5_00}}}}
		r.confirmed, r.accounts = true, []string{"62"}
		w := &world{requests: []*request{r}, claims: map[string]*claim{}, current: &entry{}}
		spoil(w, r)
		p := decode[payment](w, `{"state":"paid","amount":"5.00","payee":{"account":"62"}}`)
		p.from = &bankAccount{}
		w.follow(p)
		wantFinding(t, w, kind)
	}
}

func wantFinding(t *testing.T, w *world, kind string) {
	t.Helper()
	got := ""
	for _, f := range w.findings {
		got += f.kind
	}
	if got != kind {
		t.Errorf("found %q, want %q", got, kind)
	}
}

// Requests with the same terms are told apart, and a second number does not hide a second payment.
func TestRepeatedAmountsAreToldApart(t *testing.T) {
	for kind, tags := range map[string][]string{"": {"a", "b"}, "paid twice": {"a", "a"}, "paid without a request": {"a", "c"}} {
		o := &order{shop: &shop{topUps: map[string]cents{"first": 10_00}}}
		w := &world{current: &entry{}}
		for _, tag := range []string{"a", "b", "unsent"} {
			r := &request{tag: tag, amount: 5_00, order: o, typed: "62"}
			r.confirmed = true
			w.requests = append(w.requests, r)
		}
		for i, tag := range tags {
			no := fmt.Sprint("P", i)
			w.identify(event{Subject: "payouts/" + no, External: tag, Amount: 5_00})
			p := decode[payment](w, `{"state":"paid","amount":"5.00","payee":{"account":"62"}}`)
			p.Reference, p.from = no+"R2", &bankAccount{}
			w.follow(p)
		}
		wantFinding(t, w, kind)
	}
}

func TestReplacementBesideAPendingTransfer(t *testing.T) {
	for _, c := range []struct {
		state        transferState
		failedByHand bool
		kind         string
	}{
		{statePending, false, "a replacement is sent beside a pending transfer"},
		{statePending, true, ""},
		{stateFailed, false, ""},
	} {
		o, account := &order{shop: &shop{}}, &bankAccount{}
		old, r := &request{order: o}, &request{order: o, replaces: "P1"}
		old.No, old.failedByHand = "P1", c.failedByHand
		old.transfer = payment{State: c.state, from: account}
		w := &world{requests: []*request{old, r}, current: &entry{}}
		w.judgeOrder(r, payment{from: account})
		wantFinding(t, w, c.kind)
	}
}
