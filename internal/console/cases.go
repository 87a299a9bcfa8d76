package console

import (
	"slices"
	"strings"
	"time"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/client"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/clock/localday"
)

const casesPath = "/cases"

// casesHandler is the queue of dispute cases. Open ones are ordered by deadline, so overdue ones come first.
var casesHandler = handler{of: &casesPage, get: showCases}

// caseStates are the queue's tabs. The first one is the default.
var caseStates = []string{"open", "unsettled", "resolved"}

const casesShown = 50

type casesView struct {
	Tabs       []choice
	State      string
	Everywhere bool // the rows are those of all merchants
	Cases      []caseRow
	Pager      *pager
}

type caseRow struct {
	types.Dispute
	Href, By    string
	Opened, Due *moment
}

func caseAddress(id string) string { return Root + casesPath + "/" + escape(id) }

func newCaseRow(v *visit, d types.Dispute) caseRow {
	return caseRow{Dispute: d, Href: caseAddress(d.Dispute), By: who(v, d.OpenedBy), Opened: v.at(&d.OpenedAt), Due: v.at(&d.AnswerBy)}
}

// caseTabs lead to the queue in each state, and to the findings. here is a state or findingsPath.
func caseTabs(v *visit, here string) (tabs []choice) {
	for _, state := range caseStates {
		tabs = append(tabs, choice{v.say("cases.state." + state), Root + casesPath + "?state=" + state, state == here})
	}
	if v.can("list-findings") && (here == findingsPath || !v.isSingleShop() || hasFindings(v)) {
		tabs = append(tabs, choice{v.say("findings.title"), Root + findingsPath, here == findingsPath})
	}
	return tabs
}

// hasFindings is also true if that is unknown.
func hasFindings(v *visit) bool {
	list, err := v.merchant.Findings(v.Context())
	return err != nil || len(list.Findings) > 0
}

func showCases(v *visit) (any, error) {
	q := v.URL.Query()
	state := caseStates[max(slices.Index(caseStates, q.Get("state")), 0)]
	view := &casesView{Tabs: caseTabs(v, state), State: state, Everywhere: v.caller.Merchant == ""}
	found, err := v.scope().DisputesPage(v.Context(), client.DisputeFilter{State: state}, client.Page{Limit: casesShown, Cursor: q.Get(cursorParameter)})
	if err != nil {
		return nil, err
	}
	profiles := merchantProfiles{}
	for _, d := range found.Disputes {
		there := v
		if view.Everywhere {
			d.MerchantName, there = profiles.visit(v, d.Merchant)
		}
		view.Cases = append(view.Cases, newCaseRow(there, d))
	}
	view.Pager = v.newPager(found.Next)
	return view, nil
}

// findCase is the address of the case with this ID; "" if the person has none.
func findCase(v *visit, id string) (string, error) {
	id = strings.ToUpper(id)
	no := domain.PayoutOfDispute(id)
	if !domain.IsPayoutNo(no) || !v.open(&casePage) {
		return "", nil
	}
	for d, err := range v.scope().Disputes(v.Context(), client.DisputeFilter{Payout: no}) {
		if err != nil || d.Dispute == id {
			return caseAddress(id), err
		}
	}
	return "", nil
}

// caseOpening is the form that opens a case, on a payout's record.
type caseOpening struct {
	Kinds       []string
	Why         string // taken from a finding
	ForCustomer bool   // the person may enter a customer's complaint
}

// speaksForCustomers reports whether the person may enter a customer's statement. A merchant may
// not, because it is the other party.
func speaksForCustomers(v *visit) bool {
	return v.caller.Role == string(domain.RolePlatform) || v.caller.Role == string(domain.RoleAuditor)
}

func newCaseOpening(v *visit) (*caseOpening, error) {
	o := &caseOpening{Kinds: domain.DisputeKinds, ForCustomer: speaksForCustomers(v) || v.administrator != nil}
	id := v.URL.Query().Get("finding")
	if id == "" || !v.can("list-findings") {
		return o, nil
	}
	list, err := v.merchant.Findings(v.Context())
	if i := slices.IndexFunc(list.Findings, func(f types.Finding) bool { return f.Finding == id }); i >= 0 {
		why := []rune(id + ": " + list.Findings[i].Why)
		o.Why = string(why[:min(len(why), domain.MaxWhyChars)])
	}
	return o, err
}

// openCase opens a case about a payout, or joins its open one, and leads to it.
func openCase(v *visit, no string) (any, error) {
	open := types.DisputeOpen{Why: v.text("why"), Kind: v.text("kind"), Side: v.text("side")}
	if open.Why == "" {
		return nil, v.wrongField("why", "case.text.missing")
	}
	var err error
	if open.Claimed, err = optionalMoney(v, "claimed"); err != nil {
		return nil, err
	}
	if open.AnswerBy, err = deadlineIn(v, "answer_by"); err != nil {
		return nil, err
	}
	speaker := v.merchant
	if v.administrator != nil && open.Side == domain.SideCustomer {
		speaker = v.administrator.Merchant(v.merchant.ID())
	}
	answer, err := speaker.Contest(v.Context(), no, open, v.key("dispute"))
	if err != nil {
		return nil, err
	}
	if id := client.DisputeOf(answer.Value); id != "" {
		return v.goTo(caseAddress(id))
	}
	return v.goOn(v.URL.Path) // the same complaint is already part of the open case
}

// optionalMoney is the amount in a field; nil if the field is empty.
func optionalMoney(v *visit, field string) (*types.Money, error) {
	if v.text(field) == "" {
		return nil, nil
	}
	amount, err := money(v, v.text(field))
	return &amount, err
}

// deadlineIn is the last second of the day in a field, in the merchant's time zone; nil if the field is empty.
func deadlineIn(v *visit, field string) (*time.Time, error) {
	if v.text(field) == "" {
		return nil, nil
	}
	_, next, err := localday.Bounds(v.text(field), v.zone)
	end := next.Add(-time.Second)
	if err != nil || !end.After(v.c.now()) {
		return nil, v.wrongField(field, "case.due.wrong")
	}
	return &end, nil
}
