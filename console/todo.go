package console

import (
	"cmp"
	"slices"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/explain"
)

// todoPage lists what waits for somebody: first what the person can do, and below what
// others have to do, or what is good to know.
var todoPage = page{
	name: "todo", path: "/todo", under: "home", needs: []string{"list-tasks"},
	does:    map[string]string{"breaks ls": "/todo"},
	actions: []string{"break", "finding", "review"},
	get:     showTodo,
	post: func(v *visit) (any, error) {
		err := v.closeTask()
		if err == nil {
			return v.goTo(Root + "/todo")
		}
		view, failed := showTodo(v)
		if failed != nil {
			return nil, err
		}
		return view, err
	},
}

type todoView struct {
	Form   *form
	Yours  []taskRow
	Review []taskRow // payouts that skipped approval
	Others []taskRow
	More   int // that are not listed
}

// taskRow is something that waits.
type taskRow struct {
	types.Task
	What, Why    string
	Href         string
	Since, Until *moment
	By           string
	Close        string // what the form that ends it says: break or finding
	Tone         string
}

// whatWaits is asked once for a page: the menu counts it as well.
func (v *visit) whatWaits() (types.Tasks, error) {
	if v.tasks != nil || v.merchant.ID() == "" {
		if v.tasks == nil {
			v.tasks = &types.Tasks{}
		}
		return *v.tasks, nil
	}
	tasks, err := cmp.Or(v.owner, v.api).Merchant(v.merchant.ID()).Tasks(v.Context()) // the same on every page
	if err == nil && v.administrator != nil && tasks.Yours < tasks.Total {
		err = v.addAdministratorTasks(&tasks)
	}
	if err == nil {
		v.tasks = &tasks
	}
	return tasks, err
}

// addAdministratorTasks marks the tasks that the owner can handle in their other role.
func (v *visit) addAdministratorTasks(tasks *types.Tasks) error {
	other, err := v.administrator.Merchant(v.merchant.ID()).Tasks(v.Context())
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
	tasks, err := v.whatWaits()
	if err != nil {
		return nil, err
	}
	view := &todoView{Form: v.newForm(), More: tasks.Total - len(tasks.Tasks)}
	for _, t := range tasks.Tasks {
		row := v.taskRow(t)
		switch {
		case t.Kind == "review":
			view.Review = append(view.Review, row)
		case t.Yours:
			view.Yours = append(view.Yours, row)
		default:
			view.Others = append(view.Others, row)
		}
	}
	return view, nil
}

func (v *visit) taskRow(t types.Task) taskRow {
	t.PayeeOrigin = v.unusualOrigin(t.PayeeOrigin)
	row := taskRow{Task: t, What: v.say("todo." + t.Kind), Since: v.at(t.Since), Until: v.at(t.Until), Tone: "wait"}
	if t.By != "" {
		row.By = v.who(t.By)
	}
	if t.PayoutNo != "" {
		row.Href = Root + "/records/" + escape(t.PayoutNo)
	}
	switch t.Kind {
	case "claim":
		if t.Detail == "revoked" {
			row.What, row.Why = v.say("todo.claim.revoked"), v.say("todo.claim.revoked.why")
		}
	case "break":
		row.Href, row.Why, row.Tone = Root+"/finance", v.label(explain.BreakKind, t.Detail), "bad"
		if t.Yours {
			row.Close = t.Kind
		}
	case "finding":
		row.Href, row.Why, row.Tone = Root+findingsPath, t.Detail, "bad"
		if t.Yours {
			row.Close = t.Kind
		}
	case "failed":
		row.Why, row.Tone = v.failure(string(domain.Failed), t.Detail), "bad"
	case "rejected":
		row.Why, row.Tone = t.Detail, "bad"
	case "review":
		row.Href = Root + "/todo#review"
	case "expired":
		if row.Tone = "bad"; hasText("todo.expired." + t.Detail) {
			row.Why = v.say("todo.expired." + t.Detail)
		}
	case "refund":
		row.Href, row.Why = Root+"/orders/"+escape(t.OrderNo), v.say("todo.refund.why")
	case "unknown", "dispute":
		if row.Tone = "bad"; t.OpenedBy != "" {
			row.Why = v.say("todo.dispute.by", "who", v.who(t.OpenedBy))
		}
		if t.ID != "" {
			row.Href = caseAddress(t.ID)
		}
	case "arrears", "owed", "low_balance":
		row.Href, row.Tone = Root+"/wallet", "bad"
	}
	return row
}

// closeTask ends a break, a finding or reviews.
func (v *visit) closeTask() error {
	id, why := v.PostFormValue("id"), v.PostFormValue("why")
	c := confirmation{Action: v.action(), Facts: []keyValue{{v.say("todo." + v.action()), id}, v.entered("todo.why", "why")}}
	switch v.action() {
	case "review":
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
			err = v.confirmPayout(no, c)
		}
		if err != nil {
			return err
		}
		_, err = v.merchant.CloseBreak(v.Context(), id, types.BreakClose{Resolution: resolution, Note: why}, v.key(id))
		return err
	}
	return v.wrong("problem.action")
}
