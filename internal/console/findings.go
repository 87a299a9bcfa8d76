package console

import (
	"net/url"
	"strings"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/domain"
)

const findingsPath = "/findings"

// findingsHandler lists a merchant's open audit findings. An auditor raises and closes them, and
// opens a case from one that is about a payout.
var findingsHandler = handler{
	of: &findingsPage, actions: []string{"raise", "finding"},
	get: showFindings,
	post: func(v *visit) (any, error) {
		act := closeTask
		if v.action() == "raise" {
			act = raiseFinding
		}
		err := act(v)
		if err != nil {
			return orShow(v, showFindings)(nil, err)
		}
		return v.goTo(Root + findingsPath)
	},
}

type findingsView struct {
	Form         *form
	Tabs         []choice
	Findings     []findingRow
	Pager        *pager
	Raise, Close bool // what the person may do
}

type findingRow struct {
	types.Finding
	Href     string // of what the finding is about
	OpenCase string // address of the form for a case
}

func showFindings(v *visit) (any, error) {
	list, err := v.merchant.Findings(v.Context())
	if err != nil {
		return nil, err
	}
	view := &findingsView{Form: v.newForm(), Tabs: caseTabs(v, findingsPath), Raise: v.can("raise-finding"), Close: v.can("close-finding")}
	list.Findings, view.Pager = pageOf(v, list.Findings)
	for _, f := range list.Findings {
		row := findingRow{Finding: f, Href: Root + searchPage.path + "?q=" + url.QueryEscape(f.About)}
		if no := strings.ToUpper(f.About); domain.IsPayoutNo(no) {
			row.Href = Root + "/records/" + no
			if v.can("open-dispute") {
				row.OpenCase = row.Href + "?finding=" + url.QueryEscape(f.Finding) + "#open-case"
			}
		}
		view.Findings = append(view.Findings, row)
	}
	return view, nil
}

func raiseFinding(v *visit) error {
	f := types.FindingRaise{Finding: v.text("finding"), About: v.text("about"), Why: v.text("why")}
	answer, err := v.merchant.RaiseFinding(v.Context(), f, v.key("raise"))
	if err == nil && len(answer.Value.Events) == 0 {
		err = v.wrongField("finding", "findings.taken")
	}
	return err
}
