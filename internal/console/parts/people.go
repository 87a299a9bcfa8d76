package parts

import (
	"cmp"
	"html/template"
	"net/http"
	"net/url"
	"slices"
	"strconv"
	"strings"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/client"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/console/display"
	"github.com/amends-ledger/amends/internal/console/shell"
	"github.com/amends-ledger/amends/internal/text/qr"
)

// CredentialsShown is the size of a page of logins or tokens.
const CredentialsShown = 50

// MerchantName is the name of a merchant that the page knows, and otherwise its ID.
func MerchantName(v *shell.Visit, id string) string {
	if id != "" && id == v.Merchant.ID() && v.About.Profile.Name != "" {
		return v.About.Profile.Name
	}
	for _, shop := range v.Shops {
		if shop.Merchant == id && shop.Name != "" {
			return shop.Name
		}
	}
	return id
}

// PageOf cuts the requested page out of a list that the API returns whole.
func PageOf[T any](v *shell.Visit, all []T) ([]T, *display.Pager) {
	first, _ := strconv.Atoi(v.URL.Query().Get(shell.CursorParameter)) // anything else is the first page
	all = all[min(max(first, 0), len(all)):]
	if len(all) > CredentialsShown {
		return all[:CredentialsShown], v.NewPager(strconv.Itoa(max(first, 0) + CredentialsShown))
	}
	return all, v.NewPager("")
}

// Invite creates a link for a role and shows it.
func Invite(v *shell.Visit, m types.Membership, back string) (any, error) {
	if err := confirmNewOwner(v, m); err != nil {
		return nil, err
	}
	invite := v.API.InviteMember
	if m.Merchant != "" {
		invite = v.API.Merchant(m.Merchant).InviteMember
	}
	link, err := invite(v.Context(), types.MemberInvite{Role: m.Role, Account: m.Account})
	if err != nil {
		return nil, err
	}
	return ShowLink(v, link, back)
}

// RemainingOf lists what would outlast a role.
func RemainingOf(v *shell.Visit, m types.Membership) []types.Remaining {
	if !v.Can("list-members") { // the server stores no logins
		return nil
	}
	api := cmp.Or(v.Administrator, v.API)
	list := api.Members
	if m.Merchant != "" {
		list = api.Merchant(m.Merchant).Members
	}
	all, err := list(v.Context(), client.Leaving(m.Role+"/"+m.Account))
	return OrUnknown(v, all.Remaining, err)
}

// OrUnknown lets a removal go on if what remains cannot be listed.
func OrUnknown(v *shell.Visit, left []types.Remaining, err error) []types.Remaining {
	if err != nil {
		return []types.Remaining{{Note: v.Say("remaining.unknown")}}
	}
	return left
}

// FactsOf describes a role for a confirmation.
func FactsOf(v *shell.Visit, m types.Membership) []display.KeyValue {
	shop := m.Merchant
	if shop != "" {
		shop, _ = MerchantProfiles{}.Visit(v, shop)
	}
	return []display.KeyValue{{Key: v.Say("people.role"), Value: display.Capital(v.Lang, v.Label("role", m.Role))}, {Key: v.Say("team.id"), Value: m.Account}, v.Fact("merchant", shop)}
}

// SecretView shows a link or token in the response to the form that created it. It is not stored,
// so no redirect could show it.
type SecretView struct {
	Kind    string // names its messages: secret.KIND.title and secret.KIND.help
	Secret  string
	QR      template.URL
	Facts   []display.KeyValue
	Expires *shell.Moment
	Back    string
	Notes   []string
}

func (s *SecretView) PageTitle(v *shell.Visit) string { return v.Say("secret." + s.Kind + ".title") }

// ShowLink answers with the page that shows an invitation's link once.
func ShowLink(v *shell.Visit, link types.Invitation, back string) (_ any, err error) {
	view := &SecretView{Kind: "reset", Secret: OriginOf(v.Request) + link.Path, Facts: []display.KeyValue{{Key: v.Say("login.name"), Value: link.User}}, Expires: v.At(&link.ExpiresAt), Back: back}
	if link.Grants != nil {
		view.Kind, view.Facts = "invitation", FactsOf(v, *link.Grants)
		view.Notes = domain.Each(link.Notes)
	}
	if link.Administrator {
		view.Facts[0].Value += " · " + v.Say("people.administrator")
	}
	if view.QR, err = qr.DataURL(view.Secret); err != nil {
		return nil, err
	}
	v.Show(http.StatusOK, "secret", view, nil)
	return shell.Answered{}, nil
}

// soleOwner returns the administrator who owns every merchant; "" if nobody does, or the person may not know.
func soleOwner(v *shell.Visit) (string, error) {
	if !v.Can("list-all-members") {
		return "", nil
	}
	all, err := v.API.Members(v.Context())
	return all.SoleOwner, err
}

// OwnershipWarning says what changes if a merchant goes to the person, or else to another owner.
func OwnershipWarning(v *shell.Visit, own bool) (string, error) {
	sole, err := soleOwner(v)
	switch {
	case err != nil || sole == "":
		return "", err
	case own && sole == v.Caller.User:
		return v.Say("platform.register.yours"), nil
	}
	return v.Say("platform.register.roles", "login", sole), nil
}

// confirmNewOwner asks before an invitation that would end one person's ownership of every merchant.
func confirmNewOwner(v *shell.Visit, m types.Membership) error {
	if m.Role != string(domain.RoleOwner) {
		return nil
	}
	warning, err := OwnershipWarning(v, false)
	if err != nil || warning == "" {
		return err
	}
	return v.Confirm(shell.Confirmation{Action: "hand_over", Facts: FactsOf(v, m), Warning: warning, Everywhere: true})
}

// RoleIn reads what RoleValue writes. Merchant and account may be left out.
func RoleIn(value string) types.Membership {
	var parts [3]string
	for i, part := range strings.SplitN(value, "/", len(parts)) {
		parts[i], _ = url.PathUnescape(part) // a malformed part names no role
	}
	return types.Membership{Role: parts[0], Merchant: parts[1], Account: parts[2]}
}

// UseRole makes the browser's next requests use another role of its session.
func UseRole(v *shell.Visit, m types.Membership) error {
	session, err := v.API.SwitchRole(v.Context(), types.RoleSwitch(m))
	if err == nil {
		v.Console.KeepToken(v.Writer, v.Request, session.Token, &session.ExpiresAt)
	}
	return err
}

// Requester names who requested a payout, and marks a program.
func Requester(v *shell.Visit, p *types.Payout) string {
	if p.Entry == domain.EntryAutomated {
		return v.Say("team.automated.name", "id", Who(v, p.RequestedBy))
	}
	return Who(v, p.RequestedBy)
}

// IsApprover reports whether an automated agent's payout waits for the caller.
func IsApprover(v *shell.Visit, w *types.Waiting) bool {
	return w != nil && w.Approver != "" && v.IsCaller(w.Approver)
}

// OffersCover reports whether the form that opens the service asks about a cover.
func OffersCover(v *shell.Visit, p *domain.Policy) bool {
	neverOpened := v.About.Service.State == "" || v.About.Service.State == "none"
	return neverOpened && p.SMSCoverMax != nil
}

// OpeningTyped is what a form says on opening the service.
func OpeningTyped(v *shell.Visit) types.ServiceOpen {
	return types.ServiceOpen{Agreement: v.PostFormValue("agreement"), TextHash: v.PostFormValue("text_hash"), SMSCover: v.PostFormValue("sms_cover") != ""}
}

// AgentRow is an agent with the quota that it has.
type AgentRow struct {
	types.Agent
	Quota   *types.Quota
	Tighter []TighterLimit
	Href    string
}

// Used is what was paid of a limit.
type Used struct {
	types.Money
	Of          *types.Money // nil: no limit
	Count, Most int64        // payouts; 0: no limit
}

// Today is what the agent used of its day.
func (a *AgentRow) Today() Used {
	u := Used{Money: a.Quota.Today.Used, Of: a.Quota.DailyAmount, Count: a.Quota.Today.Count}
	if a.Quota.DailyCount != nil {
		u.Most = *a.Quota.DailyCount
	}
	return u
}

// Month is what it used of its month.
func (a *AgentRow) Month() Used {
	return Used{Money: a.Quota.ThisMonth.Used, Of: a.Quota.MonthlyAmount}
}

// Supervisor reports whether the agent approves the payouts of others.
func (a *AgentRow) Supervisor() bool { return slices.Contains(a.Permissions, domain.PermissionApprove) }

// Idle tells why somebody can't pay: "permissions", "disabled" for a disabled quota, "quota" for none, or "" for who can.
func (a *AgentRow) Idle() string {
	switch {
	case a.CanPay:
		return ""
	case !domain.PermitsPaying(a.Permissions):
		return "permissions"
	case a.Agent.Quota == "disabled":
		return "disabled"
	}
	return "quota"
}

// An owner sets one figure for an agent: the quota per payout, which is how much they may pay without
// asking. Team names each limit of the policy that stops the agent below that figure.

// TighterLimit is such a limit.
type TighterLimit struct {
	Key  string // of the field that raises it
	Text string
}
