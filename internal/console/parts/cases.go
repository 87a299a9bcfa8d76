package parts

import (
	"net/url"
	"slices"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/console/display"
	"github.com/amends-ledger/amends/internal/console/shell"
)

// CaseStates are the queue's tabs. The first one is the default.
var CaseStates = []string{"open", "unsettled", "resolved"}

const CasesShown = 50 // CasesShown limits a page of cases.

// CaseRow is a case in a list.
type CaseRow struct {
	types.Dispute
	Href, By    string
	Opened, Due *shell.Moment
}

// CaseAddress is that of a case's page.
func CaseAddress(id string) string { return shell.Root + shell.CasesPath + "/" + display.Escape(id) }

// NewCaseRow describes a case for a list.
func NewCaseRow(v *shell.Visit, d types.Dispute) CaseRow {
	return CaseRow{Dispute: d, Href: CaseAddress(d.Dispute), By: Who(v, d.OpenedBy), Opened: v.At(&d.OpenedAt), Due: v.At(&d.AnswerBy)}
}

// CaseTabs lead to the queue in each state, and to the findings. here is a state or findingsPath.
func CaseTabs(v *shell.Visit, here string) (tabs []display.Choice) {
	for _, state := range CaseStates {
		tabs = append(tabs, display.Choice{Name: v.Say("cases.state." + state), Href: shell.Root + shell.CasesPath + "?state=" + state, Here: state == here})
	}
	if v.Can("list-findings") && (here == shell.FindingsPath || !v.IsSingleShop() || hasFindings(v)) {
		tabs = append(tabs, display.Choice{Name: v.Say("findings.title"), Href: shell.Root + shell.FindingsPath, Here: here == shell.FindingsPath})
	}
	return tabs
}

// hasFindings is also true if that is unknown.
func hasFindings(v *shell.Visit) bool {
	list, err := v.Merchant.Findings(v.Context())
	return err != nil || len(list.Findings) > 0
}

// SpeaksForCustomers reports whether the person may enter a customer's statement. A merchant may
// not, because it is the other party.
func SpeaksForCustomers(v *shell.Visit) bool {
	return v.Caller.Role == string(domain.RolePlatform) || v.Caller.Role == string(domain.RoleAuditor)
}

// MayCloseRest is false for an agent, who can close only payouts.
func MayCloseRest(v *shell.Visit) bool {
	return v.Can("close-unpaid-payouts") && v.Caller.Role != string(domain.RoleAgent)
}

// FollowUpForm is the address of the Pay form for a case, with an amount unless that is nil. It is "" if the person cannot pay.
func FollowUpForm(v *shell.Visit, orderNo, caseID, reason string, amount *types.Money) string {
	if orderNo == "" || !v.Open(&shell.PayPage) {
		return ""
	}
	form := url.Values{"order": {orderNo}, "case": {caseID}, "reason": {reason}}
	if amount != nil {
		form.Set("amount", amount.Amount)
	}
	return shell.Root + shell.PayPage.Path + "?" + form.Encode()
}

// NoteAuthor names who wrote a payout's internal note. A replacement takes the note over, whoever requests it.
func NoteAuthor(v *shell.Visit, p *types.Payout) string {
	author, chain := Requester(v, p), domain.Each(p.Chain)
	own := slices.IndexFunc(chain, func(member types.ChainPayout) bool { return member.PayoutNo == p.PayoutNo })
	if p.InternalNote == "" || own < 0 {
		return author
	}
	for _, member := range slices.Backward(chain[:own]) {
		earlier, err := v.Merchant.Payout(v.Context(), member.PayoutNo)
		if err != nil || earlier.InternalNote != p.InternalNote { // the page can do without the earlier payout
			break
		}
		author = Requester(v, &earlier)
	}
	return author
}
