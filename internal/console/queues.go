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
var queuesHandler = handler{of: &queuesPage, get: showQueues}

// queueKinds are the kinds of task, in the order of the page.
var queueKinds = []string{"approval", unpaidQueue, "unknown", "break", "dispute"}

// unpaidQueue has the payouts whose customers are still unpaid, whatever their kind of task.
const unpaidQueue = "unpaid"

// Rows of each queue on the overview, and on the queue's own page.
const queuePreview, queuePageSize = 10, 50

type queuesView struct {
	Queues []queue
	Pager  *pager
	Single bool
}

type queue struct {
	Kind string
	Rows []queueRow
	More string // address of the whole queue, if the overview has only its start
}

type queueRow struct {
	types.QueuedTask
	Href, Detail string
	Since, Until *moment
}

func showQueues(v *visit) (any, error) {
	q := v.URL.Query()
	view, kinds, page := &queuesView{}, queueKinds, client.Page{Limit: queuePreview}
	if view.Single = q.Get("kind") != ""; view.Single {
		kinds, page = []string{q.Get("kind")}, client.Page{Limit: queuePageSize, Cursor: q.Get("cursor")}
	}
	profiles := merchantProfiles{}
	for _, kind := range kinds {
		found, err := v.api.Queue(v.Context(), kind, page)
		if err != nil {
			return nil, err
		}
		list := queue{Kind: kind}
		if kind == "break" && page.Cursor == "" {
			if list.Rows, err = unassignedBreaks(v); err != nil {
				return nil, err
			}
		}
		for _, t := range found.Tasks {
			_, there := profiles.visit(v, t.Merchant)
			list.Rows = append(list.Rows, newQueueRow(there, t))
		}
		if view.Single {
			view.Pager = v.newPager(found.Next)
		} else if found.Next != "" || len(list.Rows) > queuePreview {
			list.Rows, list.More = list.Rows[:min(len(list.Rows), queuePreview)], v.URL.Path+"?kind="+kind
		}
		view.Queues = append(view.Queues, list)
	}
	return view, nil
}

func newQueueRow(v *visit, t types.QueuedTask) queueRow {
	row := queueRow{QueuedTask: t, Href: Root + "/records/" + escape(t.PayoutNo), Since: v.at(t.Since), Until: v.at(t.Until)}
	if t.By != "" {
		row.Detail = who(v, t.By)
	}
	switch {
	case t.Kind == "break":
		row.Href, row.Detail = Root+financePage.path, v.label(explain.BreakKind, t.Detail)
	case t.Kind == "dispute" && t.ID != "":
		row.Href = caseAddress(t.ID)
	}
	row.Href += "?merchant=" + url.QueryEscape(t.Merchant)
	return row
}

// unassignedBreaks are transactions at a rail that match no merchant's payout.
func unassignedBreaks(v *visit) (rows []queueRow, err error) {
	recovery, err := v.api.Recovery(v.Context())
	for _, b := range recovery.Breaks[:min(len(recovery.Breaks), queuePageSize)] {
		rows = append(rows, queueRow{QueuedTask: types.QueuedTask{Task: types.Task{ID: b.Break, Money: b.Money}}, Href: Root + financePage.path, Detail: b.Rail + " · " + b.Reference})
	}
	return rows, err
}

// merchantOfPayout is the merchant of the payout or case that the page's address names, so that a link
// to it works whichever merchant is selected. It is "" if there is none.
func (v *visit) merchantOfPayout() (string, error) {
	no := cmp.Or(strings.ToUpper(v.PathValue("payout")), domain.PayoutOfDispute(v.caseID()))
	if !domain.IsPayoutNo(no) || v.Method != http.MethodGet || !v.can("list-payouts") {
		return "", nil
	}
	for p, err := range v.api.AllMerchants().Payouts(v.Context(), client.PayoutFilter{Search: no}) {
		if err != nil || p.PayoutNo == no { // the search also matches order and external numbers
			return p.Merchant, err
		}
	}
	return "", nil
}
