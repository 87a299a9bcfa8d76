package cases

import (
	"slices"

	"github.com/amends-ledger/amends/client"
	"github.com/amends-ledger/amends/internal/console/display"
	"github.com/amends-ledger/amends/internal/console/parts"
	"github.com/amends-ledger/amends/internal/console/shell"
)

// casesHandler is the queue of dispute cases. Open ones are ordered by deadline, so overdue ones come first.
var casesHandler = shell.Handler{Of: &shell.CasesPage, Get: showCases}

type casesView struct {
	Tabs       []display.Choice
	State      string
	Everywhere bool // the rows are those of all merchants
	Cases      []parts.CaseRow
	Pager      *display.Pager
}

func showCases(v *shell.Visit) (any, error) {
	q := v.URL.Query()
	state := parts.CaseStates[max(slices.Index(parts.CaseStates, q.Get("state")), 0)]
	view := &casesView{Tabs: parts.CaseTabs(v, state), State: state, Everywhere: v.Caller.Merchant == ""}
	found, err := v.Scope().DisputesPage(v.Context(), client.DisputeFilter{State: state}, client.Page{Limit: parts.CasesShown, Cursor: q.Get(shell.CursorParameter)})
	if err != nil {
		return nil, err
	}
	profiles := parts.MerchantProfiles{}
	for _, d := range found.Disputes {
		there := v
		if view.Everywhere {
			d.MerchantName, there = profiles.Visit(v, d.Merchant)
		}
		view.Cases = append(view.Cases, parts.NewCaseRow(there, d))
	}
	view.Pager = v.NewPager(found.Next)
	return view, nil
}
