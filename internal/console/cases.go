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

const CasesPath = "/cases"

// casesHandler is the queue of dispute cases. Open ones are ordered by deadline, so overdue ones come first.
var casesHandler = Handler{Of: &CasesPage, Get: showCases}

// CaseStates are the queue's tabs. The first one is the default.
var CaseStates = []string{"open", "unsettled", "resolved"}

const CasesShown = 50 // CasesShown limits a page of cases.

type casesView struct {
	Tabs       []Choice
	State      string
	Everywhere bool // the rows are those of all merchants
	Cases      []CaseRow
	Pager      *Pager
}

// CaseRow is a case in a list.
type CaseRow struct {
	types.Dispute
	Href, By    string
	Opened, Due *Moment
}

// CaseAddress is that of a case's page.
func CaseAddress(id string) string { return Root + CasesPath + "/" + Escape(id) }

// NewCaseRow describes a case for a list.
func NewCaseRow(v *Visit, d types.Dispute) CaseRow {
	return CaseRow{Dispute: d, Href: CaseAddress(d.Dispute), By: Who(v, d.OpenedBy), Opened: v.At(&d.OpenedAt), Due: v.At(&d.AnswerBy)}
}

// CaseTabs lead to the queue in each state, and to the findings. here is a state or findingsPath.
func CaseTabs(v *Visit, here string) (tabs []Choice) {
	for _, state := range CaseStates {
		tabs = append(tabs, Choice{Name: v.Say("cases.state." + state), Href: Root + CasesPath + "?state=" + state, Here: state == here})
	}
	if v.Can("list-findings") && (here == FindingsPath || !v.IsSingleShop() || hasFindings(v)) {
		tabs = append(tabs, Choice{Name: v.Say("findings.title"), Href: Root + FindingsPath, Here: here == FindingsPath})
	}
	return tabs
}

// hasFindings is also true if that is unknown.
func hasFindings(v *Visit) bool {
	list, err := v.Merchant.Findings(v.Context())
	return err != nil || len(list.Findings) > 0
}

func showCases(v *Visit) (any, error) {
	q := v.URL.Query()
	state := CaseStates[max(slices.Index(CaseStates, q.Get("state")), 0)]
	view := &casesView{Tabs: CaseTabs(v, state), State: state, Everywhere: v.Caller.Merchant == ""}
	found, err := v.Scope().DisputesPage(v.Context(), client.DisputeFilter{State: state}, client.Page{Limit: CasesShown, Cursor: q.Get(CursorParameter)})
	if err != nil {
		return nil, err
	}
	profiles := MerchantProfiles{}
	for _, d := range found.Disputes {
		there := v
		if view.Everywhere {
			d.MerchantName, there = profiles.Visit(v, d.Merchant)
		}
		view.Cases = append(view.Cases, NewCaseRow(there, d))
	}
	view.Pager = v.NewPager(found.Next)
	return view, nil
}

// findCase is the address of the case with this ID; "" if the person has none.
func findCase(v *Visit, id string) (string, error) {
	id = strings.ToUpper(id)
	no := domain.PayoutOfDispute(id)
	if !domain.IsPayoutNo(no) || !v.Open(&CasePage) {
		return "", nil
	}
	for d, err := range v.Scope().Disputes(v.Context(), client.DisputeFilter{Payout: no}) {
		if err != nil || d.Dispute == id {
			return CaseAddress(id), err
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

// SpeaksForCustomers reports whether the person may enter a customer's statement. A merchant may
// not, because it is the other party.
func SpeaksForCustomers(v *Visit) bool {
	return v.Caller.Role == string(domain.RolePlatform) || v.Caller.Role == string(domain.RoleAuditor)
}

func newCaseOpening(v *Visit) (*caseOpening, error) {
	o := &caseOpening{Kinds: domain.DisputeKinds, ForCustomer: SpeaksForCustomers(v) || v.Administrator != nil}
	id := v.URL.Query().Get("finding")
	if id == "" || !v.Can("list-findings") {
		return o, nil
	}
	list, err := v.Merchant.Findings(v.Context())
	if i := slices.IndexFunc(list.Findings, func(f types.Finding) bool { return f.Finding == id }); i >= 0 {
		why := []rune(id + ": " + list.Findings[i].Why)
		o.Why = string(why[:min(len(why), domain.MaxWhyChars)])
	}
	return o, err
}

// openCase opens a case about a payout, or joins its open one, and leads to it.
func openCase(v *Visit, no string) (any, error) {
	open := types.DisputeOpen{Why: v.Text("why"), Kind: v.Text("kind"), Side: v.Text("side")}
	if open.Why == "" {
		return nil, v.WrongField("why", "case.text.missing")
	}
	var err error
	if open.Claimed, err = OptionalMoney(v, "claimed"); err != nil {
		return nil, err
	}
	if open.AnswerBy, err = deadlineIn(v, "answer_by"); err != nil {
		return nil, err
	}
	speaker := v.Merchant
	if v.Administrator != nil && open.Side == domain.SideCustomer {
		speaker = v.Administrator.Merchant(v.Merchant.ID())
	}
	answer, err := speaker.Contest(v.Context(), no, open, v.Key("dispute"))
	if err != nil {
		return nil, err
	}
	if id := client.DisputeOf(answer.Value); id != "" {
		return v.GoTo(CaseAddress(id))
	}
	return v.GoOn(v.URL.Path) // the same complaint is already part of the open case
}

// OptionalMoney is the amount in a field; nil if the field is empty.
func OptionalMoney(v *Visit, field string) (*types.Money, error) {
	if v.Text(field) == "" {
		return nil, nil
	}
	amount, err := Money(v, v.Text(field))
	return &amount, err
}

// deadlineIn is the last second of the day in a field, in the merchant's time zone; nil if the field is empty.
func deadlineIn(v *Visit, field string) (*time.Time, error) {
	if v.Text(field) == "" {
		return nil, nil
	}
	_, next, err := localday.Bounds(v.Text(field), v.Zone)
	end := next.Add(-time.Second)
	if err != nil || !end.After(v.Console.Now()) {
		return nil, v.WrongField(field, "case.due.wrong")
	}
	return &end, nil
}
