package api

import (
	"cmp"
	"maps"
	"net/http"
	"slices"
	"strings"
	"testing"
)

// allowance lets an operation read more when the ledger is larger.
type allowance struct {
	ownOnly bool // only the merchant's own events may grow
	why     string
}

// mayGrow is by operation ID, or by the name in growthJobs. Keep docs/operating/capacity.md in step.
var mayGrow = map[string]allowance{
	"export all events":              {ownOnly: true, why: "they are its result"},
	"ask-what-if":                    {ownOnly: true, why: "it decides the merchant's history again"},
	"list-detections":                {ownOnly: true, why: "whether a hit is new depends on all hits before it"},
	"get-sandbox-statement":          {ownOnly: true, why: "it lists the payments of any age that the ledger has not booked"},
	"export journal":                 {why: "opening balances and voucher numbers come from earlier entries"},
	"export trial balance":           {why: "it adds up a sum for each earlier day; TestTrialBalanceReadsFewRows varies the payouts"},
	"list-quota-uses":                {why: "a day is picked from all days of the merchant's accounts"},
	"reconcile the bank, first time": {why: "an item stays listed until its other side appears"},

	"replay-payout": fromStoredState, "get-past": fromStoredState, "get-dispute-document": fromStoredState,
	"get-evidence": fromStoredState, "reveal-evidence": fromStoredState,
	"first replay": fromStoredState, // TestPastOfManyEvents in package ledger has larger ledgers
}

var fromStoredState = allowance{ownOnly: true, why: "it folds from a stored state; their distance is limited, but longer than the smaller ledger"}

// unmeasured routes are not sent. Those of the first line start background jobs: growthJobs has the
// exports, and the others work on the whole log. The rest need what this world does not have.
var unmeasured = strings.Fields(`create-export rebuild-projection verify-projection
	get-attachment get-batch get-checkup get-claim-link get-export get-export-file get-job get-sandbox-code
	get-statement-chunk get-webhook list-codes list-webhook-deliveries void-tests`)

// TestCostFollowsTheResult sends the example of every route, and runs growthJobs, on two ledgers.
// One has ten times the history, of another merchant and of the merchant's own earlier days.
// Commands and the console read the ledger through these routes.
func TestCostFollowsTheResult(t *testing.T) {
	t.Parallel()
	const history = 10 // payouts of each merchant in the smaller ledger
	open := func(t *testing.T) [2]*agedWorld {
		return [2]*agedWorld{newAgedWorld(t, history), newAgedWorld(t, 10*history)}
	}
	shared := open(t)
	routes := routesOf(shared[0].served())
	for _, w := range shared {
		w.payToday(routes)
	}
	known := slices.Sorted(maps.Keys(growthJobs))
	for _, name := range known {
		compareCosts(t, name, shared, growthJobs[name])
	}
	// Queries come first, since writes may remove what they ask for.
	slices.SortFunc(routes, func(a, b operation) int {
		order := []string{http.MethodGet, http.MethodPut, http.MethodPost, http.MethodPatch, http.MethodDelete}
		return cmp.Or(slices.Index(order, a.method)-slices.Index(order, b.method), cmp.Compare(a.id, b.id))
	})
	for _, r := range routes {
		if known = append(known, r.id); slices.Contains(unmeasured, r.id) {
			continue
		}
		example := func(w *agedWorld) func() { return w.prepare(routes, r.id) }
		if repeatCases[r.id] == nil {
			compareCosts(t, r.id, shared, example)
		} else if !testing.Short() { // its preparation needs ledgers of its own
			t.Run(r.id, func(t *testing.T) {
				t.Parallel()
				compareCosts(t, r.id, open(t), example)
			})
		}
	}
	for _, name := range slices.Concat(slices.Collect(maps.Keys(mayGrow)), unmeasured) {
		if !slices.Contains(known, name) {
			t.Errorf("%s is neither a route nor a job", name)
		}
	}
}

func compareCosts(t *testing.T, name string, worlds [2]*agedWorld, prepare func(*agedWorld) (run func())) {
	t.Helper()
	var costs [2]cost
	for i, w := range worlds {
		run := prepare(w)
		w.catchUp()
		costs[i] = w.meter.measure(t, run)
	}
	// The slack covers the SMS dispatcher's work, and is far below one read for each old payout.
	const slack = 30
	small, large := costs[0], costs[1]
	own, rest := large.own > 2*small.own+slack, large.others > 2*small.others+slack || large.steps > 2*small.steps+3*slack
	t.Logf("%s: %+v, then %+v", name, small, large)
	if allowed, listed := mayGrow[name]; !listed && (own || rest) || allowed.ownOnly && rest {
		t.Errorf("%s reads %+v, but %+v with ten times the unrelated history: use an index, or give the reason in mayGrow", name, small, large)
	}
}
