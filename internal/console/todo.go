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

const TodoAddress = Root + "/todo"

// todoHandler is the inbox: first what the person can do, then the customers who are still unpaid, and
// below what others have to do, or what is good to know.
var todoHandler = Handler{
	Of:      &TodoPage,
	Actions: []string{"finding", "review", "approve", "approve_batch", "reject", "reject_batch", "cancel", "take_over", "close_unpaid"},
	Get:     showTodo,
	Post: func(v *Visit) (any, error) {
		next, err := actOnTask(v)
		if err == nil {
			return v.GoTo(next)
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
	Unread    []string // see UnreadShopNotices
}

// shopTasks are one shop's part of To do.
type shopTasks struct {
	Name    string
	Suffix  string // of its IDs in the page; "" for the page's own merchant
	Form    *Form
	Yours   []TaskRow
	Batches []batchRow // of approvals, which are not in Yours
	Unpaid  []TaskRow
	Refused []TaskRow // for an empty wallet
	Decided []TaskRow // the person's payouts that somebody approved, rejected or cancelled
	Reviews reviews   // of payouts that skipped approval
	Others  []TaskRow
	More    int // that are not listed
}

// Idle reports whether nothing needs the person's attention.
func (t *shopTasks) Idle() bool {
	return len(t.Yours)+len(t.Batches)+len(t.Unpaid)+len(t.Refused)+len(t.Decided)+len(t.Reviews.Unusual)+len(t.Reviews.Days) == 0
}

// Decisions are the rows of Yours and of the batches.
func (t *shopTasks) Decisions() []TaskRow {
	all := slices.Clone(t.Yours)
	for _, b := range t.Batches {
		all = append(all, b.Rows...)
	}
	return all
}

// Closable are the unpaid payouts that the person may decide not to pay.
func (t *shopTasks) Closable() []TaskRow {
	return slices.DeleteFunc(slices.Clone(t.Unpaid), func(r TaskRow) bool { return !r.MayClose })
}

// Version changes with the tasks of a list, so that other changes leave what was ticked or typed in it.
func (t *shopTasks) Version(rows []TaskRow) string {
	var tasks []types.Task
	for _, row := range rows {
		tasks = append(tasks, row.Task)
	}
	text, _ := json.Marshal(tasks) // they came as JSON
	return HashOf(string(text))
}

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

// countRefused is the number of customers whom To do lists as refused for an empty wallet.
func countRefused(v *Visit) (n int) {
	if !v.Open(v.Console.PageNamed("todo")) {
		return 0
	}
	tasks, _ := v.ReadTasks(WithRefusals) // the menu reports a failure
	for _, t := range tasks.Tasks {
		if t.Kind == todo.EmptyWallet {
			n++
		}
	}
	return n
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

func showTodo(v *Visit) (any, error) {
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

func newShopTasks(v *Visit) (*shopTasks, error) {
	tasks, err := v.ReadTasks(DetailedTasks)
	if err != nil {
		return nil, err
	}
	rejections, err := RejectionsByOrder(v, len(tasks.Tasks))
	if err != nil {
		return nil, err
	}
	view := &shopTasks{Name: v.ShopName(), Form: v.NewForm(), More: tasks.Total - len(tasks.Tasks)}
	view.sortIn(v, tasks.Tasks, rejections)
	view.Yours, view.Others = foldBreaks(v, view.Yours), foldBreaks(v, view.Others)
	if err := completeApprovals(v, view.Yours, rejections); err != nil {
		return nil, err
	}
	if err := cmp.Or(explainObstacles(v, view.Yours), explainObstacles(v, view.Others)); err != nil {
		return nil, err
	}
	view.Yours, view.Batches = foldBatches(v, view.Yours)
	if due := DueMonth(v); due != nil {
		view.Yours = append(view.Yours, *due)
	}
	noteAnswersShown(v, tasks.Tasks)
	return view, nil
}

// sortIn puts each task into its section.
func (t *shopTasks) sortIn(v *Visit, tasks []types.Task, rejections map[string]Rejection) {
	for _, row := range doubtfulFirst(v, tasks) {
		row.Pin(v.PinnedMerchant())
		switch {
		case row.Kind == "review":
			row.Why = cmp.Or(troubleWith(v, row.PayoutNo, tasks), row.Why, before(rejections[row.OrderNo], *row.Task.Since))
			t.Reviews.add(v, row)
		case row.Unpaid:
			t.Unpaid = append(t.Unpaid, row)
		case row.Kind == todo.EmptyWallet:
			t.Refused = append(t.Refused, row)
		case IsAnswer(&row.Task):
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
func foldBreaks(v *Visit, rows []TaskRow) []TaskRow {
	rest := slices.DeleteFunc(slices.Clone(rows), func(r TaskRow) bool { return r.Kind == "break" && r.OtherPayout == "" })
	n := len(rows) - len(rest)
	if n <= breaksListed {
		return rows
	}
	all := TaskRow{What: v.Say("todo.break"), Why: v.Say("home.items", "n", n), Href: Root + "/finance", Next: v.Say("todo.next.break"), Tone: "bad"}
	all.Detail = all.Why // see Version
	all.Pin(v.PinnedMerchant())
	return append(rest, all)
}

// actOnTask runs the action of the pressed button, and returns where to go on.
func actOnTask(v *Visit) (next string, err error) {
	switch v.Action() {
	case "take_over":
		return takeOver(v, v.PostFormValue("payout"))
	case "approve", "reject", "cancel":
		return decideInList(v)
	case "approve_batch":
		return approveBatch(v)
	case "reject_batch":
		return TodoAddress, rejectBatch(v)
	case "close_unpaid":
		return TodoAddress, CloseUnpaid(v, v.PostForm["unpaid"])
	}
	return TodoAddress, CloseTask(v)
}

// CloseTask ends a break, a finding or reviews.
func CloseTask(v *Visit) error {
	id, why := v.PostFormValue("id"), v.PostFormValue("why")
	c := Confirmation{Action: v.Action(), Facts: []KeyValue{{Key: v.Say("todo." + v.Action()), Value: id}, v.Entered("todo.why", "why")}}
	switch v.Action() {
	case "review":
		if order := v.PostFormValue("refund_of"); order != "" {
			refunded := types.Money{Amount: v.Text("refund_shown"), Currency: v.About.Profile.Currency}
			_, err := v.Merchant.ReviewRefund(v.Context(), types.RefundReview{OrderNo: order, Refunded: refunded}, v.Key(""))
			return err
		}
		if len(v.PostForm["reviewed"]) == 0 {
			return v.Wrong("todo.review.none")
		}
		_, err := v.Merchant.Review(v.Context(), v.PostForm["reviewed"], v.Key(""))
		return err
	case "finding":
		if err := v.Confirm(c); err != nil {
			return err
		}
		_, err := v.Merchant.CloseFinding(v.Context(), id, why, v.Key(id))
		return err
	case "break":
		resolution := v.PostFormValue("resolution")
		if resolution == "" {
			return v.WrongField("resolution", "todo.resolution.missing")
		}
		c.Facts = append(c.Facts, v.Fact("resolution", v.Label(explain.Resolution, resolution)))
		err := v.Confirm(c)
		if no := v.PostFormValue("payout"); no != "" {
			err = ConfirmPayout(v, no, c)
		}
		if err != nil {
			return err
		}
		_, err = v.Merchant.CloseBreak(v.Context(), id, types.BreakClose{Resolution: resolution, Note: why}, v.Key(id))
		return err
	}
	return v.Wrong("problem.action")
}
