package console

import (
	"cmp"
	"encoding/json"
	"slices"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/client"
	"github.com/amends-ledger/amends/internal/payout/todo"
	"github.com/amends-ledger/amends/internal/text/explain"
)

const todoAddress = Root + "/todo"

// todoHandler is the inbox: first what the person can do, then the customers who are still unpaid, and
// below what others have to do, or what is good to know.
var todoHandler = handler{
	of:      &todoPage,
	actions: []string{"finding", "review", "approve", "approve_batch", "reject", "reject_batch", "cancel", "take_over", "close_unpaid"},
	get:     showTodo,
	post: func(v *visit) (any, error) {
		next, err := actOnTask(v)
		if err == nil {
			return v.goTo(next)
		}
		view, failed := showTodo(v)
		if failed != nil {
			return nil, err
		}
		return view, err
	},
}

type todoView struct {
	Shops     []*shopTasks
	Elsewhere []tasksElsewhere
	Unread    []string // see unreadShopNotices
}

// shopTasks are one shop's part of To do.
type shopTasks struct {
	Name    string
	Suffix  string // of its IDs in the page; "" for the page's own merchant
	Form    *form
	Yours   []taskRow
	Batches []batchRow // of approvals, which are not in Yours
	Unpaid  []taskRow
	Refused []taskRow // for an empty wallet
	Decided []taskRow // the person's payouts that somebody approved, rejected or cancelled
	Reviews reviews   // of payouts that skipped approval
	Others  []taskRow
	More    int // that are not listed
}

// Idle reports whether nothing needs the person's attention.
func (t *shopTasks) Idle() bool {
	return len(t.Yours)+len(t.Batches)+len(t.Unpaid)+len(t.Refused)+len(t.Decided)+len(t.Reviews.Unusual)+len(t.Reviews.Days) == 0
}

// Decisions are the rows of Yours and of the batches.
func (t *shopTasks) Decisions() []taskRow {
	all := slices.Clone(t.Yours)
	for _, b := range t.Batches {
		all = append(all, b.Rows...)
	}
	return all
}

// Closable are the unpaid payouts that the person may decide not to pay.
func (t *shopTasks) Closable() []taskRow {
	return slices.DeleteFunc(slices.Clone(t.Unpaid), func(r taskRow) bool { return !r.MayClose })
}

// Version changes with the tasks of a list, so that other changes leave what was ticked or typed in it.
func (t *shopTasks) Version(rows []taskRow) string {
	var tasks []types.Task
	for _, row := range rows {
		tasks = append(tasks, row.Task)
	}
	text, _ := json.Marshal(tasks) // they came as JSON
	return hashOf(string(text))
}

// taskDepth is how much of the tasks a page has read. Each depth includes those before it.
type taskDepth int

const (
	briefTasks    taskDepth = iota // enough to count and link them
	withRefusals                   // and those for an empty wallet, which the menu does not count
	detailedTasks                  // enough to decide them
)

// whatWaits is what every page reads for the menu's number.
func (v *visit) whatWaits() (types.Tasks, error) { return v.readTasks(briefTasks) }

// readTasks asks only if the page has not read as much already.
func (v *visit) readTasks(depth taskDepth, opts ...client.Option) (types.Tasks, error) {
	if v.merchant.ID() == "" {
		v.tasks = &types.Tasks{}
		return *v.tasks, nil
	}
	if v.tasks != nil && v.depth >= depth && len(opts) == 0 {
		return *v.tasks, nil
	}
	if depth >= withRefusals {
		opts = append(opts, client.WithRefusals())
	}
	if depth < detailedTasks {
		opts = append(opts, client.Brief())
	}
	tasks, err := cmp.Or(v.owner, v.api).Merchant(v.merchant.ID()).Tasks(v.Context(), opts...) // the same on every page
	if err == nil && v.administrator != nil && tasks.Yours < tasks.Total {
		err = addAdministratorTasks(v, &tasks)
	}
	if err == nil {
		v.tasks, v.depth = &tasks, depth
	}
	return tasks, err
}

// countRefused is the number of customers whom To do lists as refused for an empty wallet.
func countRefused(v *visit) (n int) {
	if !v.open(v.c.pageNamed("todo")) {
		return 0
	}
	tasks, _ := v.readTasks(withRefusals) // the menu reports a failure
	for _, t := range tasks.Tasks {
		if t.Kind == todo.EmptyWallet {
			n++
		}
	}
	return n
}

// addAdministratorTasks marks the tasks that the owner can handle in their other role.
func addAdministratorTasks(v *visit, tasks *types.Tasks) error {
	other, err := v.administrator.Merchant(v.merchant.ID()).Tasks(v.Context(), client.Brief())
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

func showTodo(v *visit) (any, error) {
	own, err := newShopTasks(v)
	if err != nil {
		return nil, err
	}
	view := &todoView{Shops: []*shopTasks{own}}
	if err := view.addOtherShops(v); err != nil {
		return nil, err
	}
	return view, nil
}

func newShopTasks(v *visit) (*shopTasks, error) {
	tasks, err := v.readTasks(detailedTasks)
	if err != nil {
		return nil, err
	}
	rejections, err := rejectionsByOrder(v, len(tasks.Tasks))
	if err != nil {
		return nil, err
	}
	view := &shopTasks{Name: v.shopName(), Form: v.newForm(), More: tasks.Total - len(tasks.Tasks)}
	view.sortIn(v, tasks.Tasks, rejections)
	view.Yours, view.Others = foldBreaks(v, view.Yours), foldBreaks(v, view.Others)
	if err := completeApprovals(v, view.Yours, rejections); err != nil {
		return nil, err
	}
	if err := cmp.Or(explainObstacles(v, view.Yours), explainObstacles(v, view.Others)); err != nil {
		return nil, err
	}
	view.Yours, view.Batches = foldBatches(v, view.Yours)
	if due := dueMonth(v); due != nil {
		view.Yours = append(view.Yours, *due)
	}
	noteAnswersShown(v, tasks.Tasks)
	return view, nil
}

// sortIn puts each task into its section.
func (t *shopTasks) sortIn(v *visit, tasks []types.Task, rejections map[string]rejection) {
	for _, row := range doubtfulFirst(v, tasks) {
		row.pin(v.pinnedMerchant())
		switch {
		case row.Kind == "review":
			row.Why = cmp.Or(troubleWith(v, row.PayoutNo, tasks), row.Why, before(rejections[row.OrderNo], *row.Task.Since))
			t.Reviews.add(v, row)
		case row.Unpaid:
			t.Unpaid = append(t.Unpaid, row)
		case row.Kind == todo.EmptyWallet:
			t.Refused = append(t.Refused, row)
		case isAnswer(&row.Task):
			t.Decided = append(t.Decided, row)
		case row.Yours:
			t.Yours = append(t.Yours, row)
		default:
			t.Others = append(t.Others, row)
		}
	}
}

// breaksListed is how many breaks get a row each. One statement can open hundreds.
const breaksListed = 3

// foldBreaks puts one row in the place of many breaks. A customer who was paid twice keeps theirs.
func foldBreaks(v *visit, rows []taskRow) []taskRow {
	rest := slices.DeleteFunc(slices.Clone(rows), func(r taskRow) bool { return r.Kind == "break" && r.OtherPayout == "" })
	n := len(rows) - len(rest)
	if n <= breaksListed {
		return rows
	}
	all := taskRow{What: v.say("todo.break"), Why: v.say("home.items", "n", n), Href: Root + "/finance", Next: v.say("todo.next.break"), Tone: "bad"}
	all.Detail = all.Why // see Version
	all.pin(v.pinnedMerchant())
	return append(rest, all)
}

// actOnTask runs the action of the pressed button, and returns where to go on.
func actOnTask(v *visit) (next string, err error) {
	switch v.action() {
	case "take_over":
		return takeOver(v, v.PostFormValue("payout"))
	case "approve", "reject", "cancel":
		return decideInList(v)
	case "approve_batch":
		return approveBatch(v)
	case "reject_batch":
		return todoAddress, rejectBatch(v)
	case "close_unpaid":
		return todoAddress, closeUnpaid(v, v.PostForm["unpaid"])
	}
	return todoAddress, closeTask(v)
}

// closeTask ends a break, a finding or reviews.
func closeTask(v *visit) error {
	id, why := v.PostFormValue("id"), v.PostFormValue("why")
	c := confirmation{Action: v.action(), Facts: []keyValue{{v.say("todo." + v.action()), id}, v.entered("todo.why", "why")}}
	switch v.action() {
	case "review":
		if order := v.PostFormValue("refund_of"); order != "" {
			refunded := types.Money{Amount: v.text("refund_shown"), Currency: v.about.Profile.Currency}
			_, err := v.merchant.ReviewRefund(v.Context(), types.RefundReview{OrderNo: order, Refunded: refunded}, v.key(""))
			return err
		}
		if len(v.PostForm["reviewed"]) == 0 {
			return v.wrong("todo.review.none")
		}
		_, err := v.merchant.Review(v.Context(), v.PostForm["reviewed"], v.key(""))
		return err
	case "finding":
		if err := v.confirm(c); err != nil {
			return err
		}
		_, err := v.merchant.CloseFinding(v.Context(), id, why, v.key(id))
		return err
	case "break":
		resolution := v.PostFormValue("resolution")
		if resolution == "" {
			return v.wrongField("resolution", "todo.resolution.missing")
		}
		c.Facts = append(c.Facts, v.fact("resolution", v.label(explain.Resolution, resolution)))
		err := v.confirm(c)
		if no := v.PostFormValue("payout"); no != "" {
			err = confirmPayout(v, no, c)
		}
		if err != nil {
			return err
		}
		_, err = v.merchant.CloseBreak(v.Context(), id, types.BreakClose{Resolution: resolution, Note: why}, v.key(id))
		return err
	}
	return v.wrong("problem.action")
}
