// Package todo has what waits for a person: To do, the platform's queues, and findings.
package todo

import (
	"cmp"
	"embed"
	"encoding/json"
	"net/http"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/internal/console/display"
	"github.com/amends-ledger/amends/internal/console/parts"
	"github.com/amends-ledger/amends/internal/console/shell"
	"github.com/amends-ledger/amends/internal/payout/todo"
)

//go:embed templates
var templates embed.FS

// Screen is for console.Screens.
var Screen = shell.Screen{Templates: templates, Handlers: []shell.Handler{findingsHandler, queuesHandler, todoHandler}}

// todoHandler is the inbox: first what the person can do, then the customers who are still unpaid, and
// below what others have to do, or what is good to know.
var todoHandler = shell.Handler{
	Of:      &shell.TodoPage,
	Actions: []string{"finding", "review", "approve", "approve_batch", "reject", "reject_batch", "cancel", "take_over", "close_unpaid"},
	Get:     showTodo,
	Post: func(v *shell.Visit) (any, error) {
		next, err := actOnTask(v)
		if err == nil {
			return v.GoTo(next)
		}
		return parts.OrShow(v, showTodo)(nil, err)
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
	Form    *display.Form
	Yours   []parts.TaskRow
	Batches []batchRow // of approvals, which are not in Yours
	Unpaid  []parts.TaskRow
	Refused []parts.TaskRow // for an empty wallet
	Decided []parts.TaskRow // the person's payouts that somebody approved, rejected or cancelled
	Reviews reviews         // of payouts that skipped approval
	Others  []parts.TaskRow
	More    int // that are not listed
}

// Idle reports whether nothing needs the person's attention.
func (t *shopTasks) Idle() bool {
	return len(t.Yours)+len(t.Batches)+len(t.Unpaid)+len(t.Refused)+len(t.Decided)+len(t.Reviews.Unusual)+len(t.Reviews.Days) == 0
}

// Decisions are the rows of Yours and of the batches.
func (t *shopTasks) Decisions() []parts.TaskRow {
	all := slices.Clone(t.Yours)
	for _, b := range t.Batches {
		all = append(all, b.Rows...)
	}
	return all
}

// Closable are the unpaid payouts that the person may decide not to pay.
func (t *shopTasks) Closable() []parts.TaskRow {
	return slices.DeleteFunc(slices.Clone(t.Unpaid), func(r parts.TaskRow) bool { return !r.MayClose })
}

// Version changes with the tasks of a list, so that other changes leave what was ticked or typed in it.
func (t *shopTasks) Version(rows []parts.TaskRow) string {
	var tasks []types.Task
	for _, row := range rows {
		tasks = append(tasks, row.Task)
	}
	text, _ := json.Marshal(tasks) // they came as JSON
	return shell.HashOf(string(text))
}

func showTodo(v *shell.Visit) (any, error) {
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

func newShopTasks(v *shell.Visit) (*shopTasks, error) {
	tasks, err := v.ReadTasks(shell.DetailedTasks)
	if err != nil {
		return nil, err
	}
	rejections, err := parts.RejectionsByOrder(v, len(tasks.Tasks))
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
	if due := parts.DueMonth(v); due != nil {
		view.Yours = append(view.Yours, *due)
	}
	noteAnswersShown(v, tasks.Tasks)
	return view, nil
}

// sortIn puts each task into its section.
func (t *shopTasks) sortIn(v *shell.Visit, tasks []types.Task, rejections map[string]parts.Rejection) {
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
		case shell.IsAnswer(&row.Task):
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
func foldBreaks(v *shell.Visit, rows []parts.TaskRow) []parts.TaskRow {
	rest := slices.DeleteFunc(slices.Clone(rows), func(r parts.TaskRow) bool { return r.Kind == "break" && r.OtherPayout == "" })
	n := len(rows) - len(rest)
	if n <= breaksListed {
		return rows
	}
	all := parts.TaskRow{What: v.Say("todo.break"), Why: v.Say("home.items", "n", n), Href: shell.Root + "/finance", Next: v.Say("todo.next.break"), Tone: "bad"}
	all.Detail = all.Why // see Version
	all.Pin(v.PinnedMerchant())
	return append(rest, all)
}

// actOnTask runs the action of the pressed button, and returns where to go on.
func actOnTask(v *shell.Visit) (next string, err error) {
	switch v.Action() {
	case "take_over":
		return takeOver(v, v.PostFormValue("payout"))
	case "approve", "reject", "cancel":
		return decideInList(v)
	case "approve_batch":
		return approveBatch(v)
	case "reject_batch":
		return shell.TodoAddress, rejectBatch(v)
	case "close_unpaid":
		return shell.TodoAddress, parts.CloseUnpaid(v, v.PostForm["unpaid"])
	}
	return shell.TodoAddress, parts.CloseTask(v)
}

// The answer to a request needs no decision, but its customer is waiting. So the menu counts it until
// To do has shown it. That decides nothing, so the browser remembers it.

// answersKept is the longest that the API lists an answer.
const answersKept = 7 * 24 * time.Hour

func noteAnswersShown(v *shell.Visit, tasks []types.Task) {
	n, newest := v.NewAnswers(tasks)
	v.ShowsAnswers = true
	if n == 0 {
		return
	}
	k := shell.Cookie(v.Request, v.AnswersCookie(), strconv.FormatInt(newest, 10))
	k.MaxAge = int(answersKept / time.Second)
	http.SetCookie(v.Writer, k)
}

// tasksElsewhere are those of a shop where the person has another role.
type tasksElsewhere struct {
	Shop, Href, Role, Action string
	Count                    int
}

// addOtherShops lists the tasks of the shops that the person can act in, and counts those of the rest.
func (t *todoView) addOtherShops(v *shell.Visit) error {
	for _, shop := range v.OtherShops() {
		if shop.Role != "" {
			t.Elsewhere = append(t.Elsewhere, tasksElsewhere{
				Shop: shop.ShopName(), Count: shop.Decisions(shop.Tasks),
				Href: shell.WithMerchant(shell.TodoAddress, shop.Merchant.ID()), Role: shop.Role, Action: v.Say("elsewhere.open", "shop", shop.ShopName()),
			})
			continue
		}
		tasks, err := newShopTasks(shop.Visit)
		if err != nil {
			return err
		}
		tasks.Suffix = "-" + shell.HashOf(shop.Merchant.ID())
		t.Shops = append(t.Shops, tasks)
	}
	t.Unread = parts.UnreadShopNotices(v)
	t.Elsewhere = slices.DeleteFunc(t.Elsewhere, func(e tasksElsewhere) bool { return e.Count == 0 })
	// An action leads to its shop's To do, where nothing should have moved.
	slices.SortStableFunc(t.Shops, func(a, b *shopTasks) int { return strings.Compare(a.Form.Merchant, b.Form.Merchant) })
	return nil
}
