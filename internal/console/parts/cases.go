package parts

import (
	"context"
	"encoding/json"
	"net/url"
	"slices"
	"time"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/audit/replay"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/console/display"
	"github.com/amends-ledger/amends/internal/console/shell"
	"github.com/amends-ledger/amends/internal/dispute/narrative"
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

// CaseTabs lead to the queue in each state, and to the findings. here is a state or FindingsPath.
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

// ReplayOf returns a payout's replay in the shop's words.
func ReplayOf(v *shell.Visit, no string) (*narrative.View, error) {
	return ReplayWithin(v, v.Context(), no)
}

// ReplayWithin is ReplayOf with a deadline of its own.
func ReplayWithin(v *shell.Visit, ctx context.Context, no string) (*narrative.View, error) {
	got, err := v.Merchant.Replay(ctx, no)
	if err != nil {
		return nil, err
	}
	var story replay.Story
	if err := json.Unmarshal(got.Story, &story); err != nil {
		return nil, err
	}
	zone, err := time.LoadLocation(story.Zone)
	if err != nil {
		return nil, err
	}
	o := narrative.Options{Lang: v.Lang, Zone: zone, Customer: got.Customer, Phones: got.Phones, Logins: got.Logins, Compensation: got.Compensation}
	if v.IsAuditor() { // auditors need the IDs and codes that the log has
		return withOverview(v, narrative.Of(&story, o)), nil
	}
	o.Names, o.Merchant = true, v.ShopName()
	if IsOwnerAsAdministrator(v, FirstAdministrator) {
		o.OwnerAlso = FirstAdministrator
	}
	view := narrative.Of(&story, o)
	inShopsWords(v, view)
	return withOverview(v, view), nil
}

// withOverview writes the order's summary as the other pages would, for every reader.
func withOverview(v *shell.Visit, view *narrative.View) *narrative.View {
	view.Overview.Links = shell.Root + "/records/"
	plainFigures(v, view.Overview.Figures()...)
	return view
}

func plainFigures(v *shell.Visit, texts ...*string) {
	for _, text := range texts {
		*text = display.Amounts(*text)
	}
}

// inShopsWords writes a replay's amounts as the other pages do.
func inShopsWords(v *shell.Visit, view *narrative.View) {
	for _, facts := range [][]narrative.Fact{view.Facts, view.Conclusion, view.Warnings, view.People.Facts, view.Proof.Facts, view.Rules.Facts} {
		for i := range facts {
			plainFigures(v, &facts[i].Value)
		}
	}
	for i := range view.Checks {
		plainFigures(v, &view.Checks[i].Limit, &view.Checks[i].Used, &view.Checks[i].Asked, &view.Checks[i].Finding)
	}
	for i := range view.Steps {
		step := &view.Steps[i]
		plainFigures(v, &step.What)
		for j := range step.Moved {
			plainFigures(v, &step.Moved[j].Before, &step.Moved[j].After)
		}
	}
}
