package shell

import (
	"cmp"
	"slices"
	"strconv"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/client"
)

// taskDepth is how much of the tasks a page has read. Each depth includes those before it.
type taskDepth int

// How much of the tasks a page reads.
const (
	BriefTasks    taskDepth = iota // enough to count and link them
	WithRefusals                   // and those for an empty wallet, which the menu does not count
	DetailedTasks                  // enough to decide them
)

// whatWaits is what every page reads for the menu's number.
func (v *Visit) whatWaits() (types.Tasks, error) { return v.ReadTasks(BriefTasks) }

// ReadTasks asks only if the page has not read as much already.
func (v *Visit) ReadTasks(depth taskDepth, opts ...client.Option) (types.Tasks, error) {
	if v.Merchant.ID() == "" {
		v.Tasks = &types.Tasks{}
		return *v.Tasks, nil
	}
	if v.Tasks != nil && v.depth >= depth && len(opts) == 0 {
		return *v.Tasks, nil
	}
	if depth >= WithRefusals {
		opts = append(opts, client.WithRefusals())
	}
	if depth < DetailedTasks {
		opts = append(opts, client.Brief())
	}
	tasks, err := cmp.Or(v.Owner, v.API).Merchant(v.Merchant.ID()).Tasks(v.Context(), opts...) // the same on every page
	if err == nil && v.Administrator != nil && tasks.Yours < tasks.Total {
		err = addAdministratorTasks(v, &tasks)
	}
	if err == nil {
		v.Tasks, v.depth = &tasks, depth
	}
	return tasks, err
}

// addAdministratorTasks marks the tasks that the owner can handle in their other role.
func addAdministratorTasks(v *Visit, tasks *types.Tasks) error {
	other, err := v.Administrator.Merchant(v.Merchant.ID()).Tasks(v.Context(), client.Brief())
	for i, t := range tasks.Tasks {
		if !t.Yours && slices.ContainsFunc(other.Tasks, func(o types.Task) bool {
			return o.Yours && o.Kind == t.Kind && o.ID == t.ID && o.PayoutNo == t.PayoutNo
		}) {
			tasks.Tasks[i].Yours = true
			tasks.Yours++
		}
	}
	return err
}

// IsAnswer reports whether a task only says what somebody decided about the person's request.
func IsAnswer(t *types.Task) bool {
	decided := t.Kind == "approved" || t.Kind == "rejected" || t.Kind == "cancelled" || t.Kind == "dismissed" || t.Kind == "upheld"
	return decided && !t.Unpaid
}

// AnswersCookie has the time of the newest answer that was shown. Colleagues may share a browser.
func (v *Visit) AnswersCookie() string {
	return "amends_seen_" + HashOf(v.Merchant.ID()+"\n"+v.Caller.Subject)
}

// NewAnswers counts the answers that were not shown yet, and returns the newest one's time in microseconds.
func (v *Visit) NewAnswers(tasks []types.Task) (n int, newest int64) {
	if v.ShowsAnswers {
		return 0, 0
	}
	var seen int64
	if k, err := CookieOf(v.Request, v.AnswersCookie()); err == nil {
		seen, _ = strconv.ParseInt(k.Value, 10, 64) // a malformed one has seen nothing
	}
	for _, t := range tasks {
		if IsAnswer(&t) && !t.Yours && t.Since != nil && t.Since.UnixMicro() > seen {
			n++
			newest = max(newest, t.Since.UnixMicro())
		}
	}
	return n, newest
}

// Decisions counts the tasks that wait for the person, and new answers. Nothing waits for a review.
func (v *Visit) Decisions(tasks *types.Tasks) int {
	answers, _ := v.NewAnswers(tasks.Tasks)
	return tasks.Yours - tasks.Reviews + answers
}

// countDecisions is the number on the menu's To do.
func (v *Visit) countDecisions() int {
	tasks, err := v.whatWaits()
	if err != nil { // a page without a number is better than none
		v.Console.Options.Log.InfoContext(v.Context(), "console: cannot count the tasks", "error", err)
	}
	n := v.Decisions(&tasks)
	for _, shop := range v.OtherShops() {
		n += shop.Decisions(shop.Tasks)
	}
	return n
}
