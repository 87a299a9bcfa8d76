package todo

import (
	"net/url"
	"strings"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/console/display"
	"github.com/amends-ledger/amends/internal/console/parts"
	"github.com/amends-ledger/amends/internal/console/shell"
)

// findingsHandler lists a merchant's open audit findings. An auditor raises and closes them, and
// opens a case from one that is about a payout.
var findingsHandler = shell.Handler{
	Of: &shell.FindingsPage, Actions: []string{"raise", "finding"},
	Get: showFindings,
	Post: func(v *shell.Visit) (any, error) {
		act := parts.CloseTask
		if v.Action() == "raise" {
			act = raiseFinding
		}
		err := act(v)
		if err != nil {
			return parts.OrShow(v, showFindings)(nil, err)
		}
		return v.GoTo(shell.Root + shell.FindingsPath)
	},
}

type findingsView struct {
	Form         *display.Form
	Tabs         []display.Choice
	Findings     []findingRow
	Pager        *display.Pager
	Raise, Close bool // what the person may do
}

type findingRow struct {
	types.Finding
	Href     string // of what the finding is about
	OpenCase string // address of the form for a case
}

func showFindings(v *shell.Visit) (any, error) {
	list, err := v.Merchant.Findings(v.Context())
	if err != nil {
		return nil, err
	}
	view := &findingsView{Form: v.NewForm(), Tabs: parts.CaseTabs(v, shell.FindingsPath), Raise: v.Can("raise-finding"), Close: v.Can("close-finding")}
	list.Findings, view.Pager = parts.PageOf(v, list.Findings)
	for _, f := range list.Findings {
		row := findingRow{Finding: f, Href: shell.Root + shell.SearchPage.Path + "?q=" + url.QueryEscape(f.About)}
		if no := strings.ToUpper(f.About); domain.IsPayoutNo(no) {
			row.Href = shell.Root + "/records/" + no
			if v.Can("open-dispute") {
				row.OpenCase = row.Href + "?finding=" + url.QueryEscape(f.Finding) + "#open-case"
			}
		}
		view.Findings = append(view.Findings, row)
	}
	return view, nil
}

func raiseFinding(v *shell.Visit) error {
	f := types.FindingRaise{Finding: v.Text("finding"), About: v.Text("about"), Why: v.Text("why")}
	answer, err := v.Merchant.RaiseFinding(v.Context(), f, v.Key("raise"))
	if err == nil && len(answer.Value.Events) == 0 {
		err = v.WrongField("finding", "findings.taken")
	}
	return err
}
