package todo

import (
	"net/url"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/client"
	"github.com/amends-ledger/amends/internal/console/display"
	"github.com/amends-ledger/amends/internal/console/parts"
	"github.com/amends-ledger/amends/internal/console/shell"
	"github.com/amends-ledger/amends/internal/text/explain"
)

// queuesHandler lists what needs a decision across all merchants: the start of every queue, or
// one queue page by page.
var queuesHandler = shell.Handler{Of: &shell.QueuesPage, Get: showQueues}

type queuesView struct {
	Queues []queue
	Pager  *display.Pager
	Single bool
}

type queue struct {
	Kind string
	Rows []parts.QueueRow
	More string // address of the whole queue, if the overview has only its start
}

func showQueues(v *shell.Visit) (any, error) {
	q := v.URL.Query()
	view, kinds, page := &queuesView{}, parts.QueueKinds, client.Page{Limit: parts.QueuePreview}
	if view.Single = q.Get("kind") != ""; view.Single {
		kinds, page = []string{q.Get("kind")}, client.Page{Limit: parts.QueuePageSize, Cursor: q.Get("cursor")}
	}
	profiles := parts.MerchantProfiles{}
	for _, kind := range kinds {
		found, err := v.API.Queue(v.Context(), kind, page)
		if err != nil {
			return nil, err
		}
		list := queue{Kind: kind}
		if kind == "break" && page.Cursor == "" {
			if list.Rows, err = parts.UnassignedBreaks(v); err != nil {
				return nil, err
			}
		}
		for _, t := range found.Tasks {
			_, there := profiles.Visit(v, t.Merchant)
			list.Rows = append(list.Rows, newQueueRow(there, t))
		}
		if view.Single {
			view.Pager = v.NewPager(found.Next)
		} else if found.Next != "" || len(list.Rows) > parts.QueuePreview {
			list.Rows, list.More = list.Rows[:min(len(list.Rows), parts.QueuePreview)], v.URL.Path+"?kind="+kind
		}
		view.Queues = append(view.Queues, list)
	}
	return view, nil
}

func newQueueRow(v *shell.Visit, t types.QueuedTask) parts.QueueRow {
	row := parts.QueueRow{QueuedTask: t, Href: shell.Root + "/records/" + display.Escape(t.PayoutNo), Since: v.At(t.Since), Until: v.At(t.Until)}
	if t.By != "" {
		row.Detail = parts.Who(v, t.By)
	}
	switch {
	case t.Kind == "break":
		row.Href, row.Detail = shell.Root+shell.FinancePage.Path, v.Label(explain.BreakKind, t.Detail)
	case t.Kind == "dispute" && t.ID != "":
		row.Href = parts.CaseAddress(t.ID)
	}
	row.Href += "?merchant=" + url.QueryEscape(t.Merchant)
	return row
}
