package console

import (
	"cmp"
	"net/http"
	"net/url"
	"strings"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/client"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/text/explain"
)

// queuesHandler lists what needs a decision across all merchants: the start of every queue, or
// one queue page by page.
var queuesHandler = Handler{Of: &QueuesPage, Get: showQueues}

// QueueKinds are the kinds of task, in the order of the page.
var QueueKinds = []string{"approval", unpaidQueue, "unknown", "break", "dispute"}

// unpaidQueue has the payouts whose customers are still unpaid, whatever their kind of task.
const unpaidQueue = "unpaid"

// Rows of each queue on the overview, and on the queue's own page.
const QueuePreview, QueuePageSize = 10, 50

type queuesView struct {
	Queues []queue
	Pager  *Pager
	Single bool
}

type queue struct {
	Kind string
	Rows []QueueRow
	More string // address of the whole queue, if the overview has only its start
}

// QueueRow is a task in a queue of all merchants.
type QueueRow struct {
	types.QueuedTask
	Href, Detail string
	Since, Until *Moment
}

func showQueues(v *Visit) (any, error) {
	q := v.URL.Query()
	view, kinds, page := &queuesView{}, QueueKinds, client.Page{Limit: QueuePreview}
	if view.Single = q.Get("kind") != ""; view.Single {
		kinds, page = []string{q.Get("kind")}, client.Page{Limit: QueuePageSize, Cursor: q.Get("cursor")}
	}
	profiles := MerchantProfiles{}
	for _, kind := range kinds {
		found, err := v.API.Queue(v.Context(), kind, page)
		if err != nil {
			return nil, err
		}
		list := queue{Kind: kind}
		if kind == "break" && page.Cursor == "" {
			if list.Rows, err = UnassignedBreaks(v); err != nil {
				return nil, err
			}
		}
		for _, t := range found.Tasks {
			_, there := profiles.Visit(v, t.Merchant)
			list.Rows = append(list.Rows, newQueueRow(there, t))
		}
		if view.Single {
			view.Pager = v.NewPager(found.Next)
		} else if found.Next != "" || len(list.Rows) > QueuePreview {
			list.Rows, list.More = list.Rows[:min(len(list.Rows), QueuePreview)], v.URL.Path+"?kind="+kind
		}
		view.Queues = append(view.Queues, list)
	}
	return view, nil
}

func newQueueRow(v *Visit, t types.QueuedTask) QueueRow {
	row := QueueRow{QueuedTask: t, Href: Root + "/records/" + Escape(t.PayoutNo), Since: v.At(t.Since), Until: v.At(t.Until)}
	if t.By != "" {
		row.Detail = Who(v, t.By)
	}
	switch {
	case t.Kind == "break":
		row.Href, row.Detail = Root+FinancePage.Path, v.Label(explain.BreakKind, t.Detail)
	case t.Kind == "dispute" && t.ID != "":
		row.Href = CaseAddress(t.ID)
	}
	row.Href += "?merchant=" + url.QueryEscape(t.Merchant)
	return row
}

// UnassignedBreaks are transactions at a rail that match no merchant's payout.
func UnassignedBreaks(v *Visit) (rows []QueueRow, err error) {
	recovery, err := v.API.Recovery(v.Context())
	for _, b := range recovery.Breaks[:min(len(recovery.Breaks), QueuePageSize)] {
		rows = append(rows, QueueRow{QueuedTask: types.QueuedTask{Task: types.Task{ID: b.Break, Money: b.Money}}, Href: Root + FinancePage.Path, Detail: b.Rail + " · " + b.Reference})
	}
	return rows, err
}

// merchantOfPayout is the merchant of the payout or case that the page's address names, so that a link
// to it works whichever merchant is selected. It is "" if there is none.
func (v *Visit) merchantOfPayout() (string, error) {
	no := cmp.Or(strings.ToUpper(v.PathValue("payout")), domain.PayoutOfDispute(v.CaseID()))
	if !domain.IsPayoutNo(no) || v.Method != http.MethodGet || !v.Can("list-payouts") {
		return "", nil
	}
	for p, err := range v.API.AllMerchants().Payouts(v.Context(), client.PayoutFilter{Search: no}) {
		if err != nil || p.PayoutNo == no { // the search also matches order and external numbers
			return p.Merchant, err
		}
	}
	return "", nil
}
