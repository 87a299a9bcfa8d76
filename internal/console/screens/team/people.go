package team

import (
	"net/http"
	"slices"
	"strings"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/console/display"
	"github.com/amends-ledger/amends/internal/console/parts"
	"github.com/amends-ledger/amends/internal/console/shell"
)

// peopleHandler lists every login, and invites owners and the platform's own staff.
var peopleHandler = shell.Handler{Of: &shell.PeoplePage, Actions: []string{"invite", "renew", "reset", "remove"}, Get: showPeople, Post: parts.Acting(actOnPeople, showPeople)}

type peopleView struct {
	Form    *display.Form
	Search  string
	Members []memberRow
	Pager   *display.Pager
	Roles   []string // that can be invited
}

type memberRow struct {
	types.Member
	Shop    string // the merchant's name
	Value   string // see RoleValue
	Invited *shell.Moment
	Given   domain.Credential
	Last    bool // the only administrator, who cannot be removed
}

func newMemberRow(v *shell.Visit, m types.Member) memberRow {
	given, _ := domain.ParseCredential(m.Credential)
	return memberRow{Member: m, Shop: parts.MerchantName(v, m.Merchant), Given: given, Value: shell.RoleValue(m.Membership), Invited: v.At(m.InvitedUntil)}
}

func showPeople(v *shell.Visit) (any, error) {
	list, err := v.API.Members(v.Context())
	if err != nil {
		return nil, err
	}
	view := &peopleView{
		Form: v.NewForm(), Search: strings.TrimSpace(v.URL.Query().Get("find")),
		Roles: []string{string(domain.RoleOwner), string(domain.RoleFinance), string(domain.RoleAuditor), string(domain.RoleViewer), string(domain.RolePlatform)},
	}
	admins := 0
	for _, m := range list.Members {
		if isAdministrator(m) {
			admins++
		}
	}
	members := slices.DeleteFunc(list.Members, func(m types.Member) bool {
		return !strings.Contains(strings.ToLower(m.Merchant+"\n"+m.Account+"\n"+m.User), strings.ToLower(view.Search))
	})
	members, view.Pager = parts.PageOf(v, members)
	for _, m := range members {
		row := newMemberRow(v, m)
		row.Last = admins == 1 && isAdministrator(m)
		view.Members = append(view.Members, row)
	}
	return view, nil
}

func isAdministrator(m types.Member) bool {
	return m.Role == string(domain.RolePlatform) && m.User != ""
}

func actOnPeople(v *shell.Visit) (any, error) {
	const back = shell.Root + shell.PeoplePath
	switch v.Action() {
	case "invite":
		m := typedMembership(v)
		if m.Role == string(domain.RoleOwner) && m.Merchant == "" {
			return nil, v.WrongField("of", "people.merchant.needed")
		}
		if m.Role == string(domain.RolePlatform) && m.Merchant != "" {
			return nil, v.WrongField("of", "people.merchant.none")
		}
		result, err := parts.Invite(v, m, back)
		return result, membershipError(v, m, err)
	case "renew":
		return parts.Invite(v, parts.RoleIn(v.PostFormValue("member")), back)
	case "reset":
		link, err := v.API.ResetPassword(v.Context(), v.PostFormValue("user"))
		if err != nil {
			return nil, err
		}
		return parts.ShowLink(v, link, back)
	}
	return removeMember(v, parts.RoleIn(v.PostFormValue("member")), back)
}

// typedMembership reads the template "membership".
func typedMembership(v *shell.Visit) types.Membership {
	return types.Membership{Role: v.PostFormValue("role"), Merchant: strings.TrimSpace(v.PostFormValue("of")), Account: strings.TrimSpace(v.PostFormValue("account"))}
}

// membershipError says which merchant or account of a role does not exist.
func membershipError(v *shell.Visit, m types.Membership, err error) error {
	switch unknown := m.Account != "" && shell.RejectsField(err, "account"); {
	case parts.ProblemCode(err) == "NOT_FOUND":
		return v.WrongField("of", "choose.unknown", "merchant", m.Merchant)
	case unknown && m.Role == string(domain.RoleAgent):
		return v.WrongField("account", "people.agent.unknown", "merchant", m.Merchant, "account", m.Account)
	case unknown && m.Role == string(domain.RoleOwner):
		return v.WrongField("account", "people.owner.unknown", "merchant", m.Merchant, "account", m.Account)
	}
	return err
}

func removeMember(v *shell.Visit, m types.Membership, back string) (any, error) {
	if err := v.Confirm(shell.Confirmation{Action: "remove_login", Facts: parts.FactsOf(v, m), Remaining: parts.RemainingOf(v, m), Danger: true}); err != nil {
		return nil, err
	}
	remove := v.API.RemoveMember
	if m.Merchant != "" {
		remove = v.API.Merchant(m.Merchant).RemoveMember
	}
	if err := remove(v.Context(), m.Role, m.Account); err != nil && parts.ProblemCode(err) != "NOT_FOUND" { // confirming twice acts once
		return nil, err
	}
	return v.GoTo(back)
}

// staffLogins are the logins and invitations of one role at the merchant.
type staffLogins struct {
	Form    *display.Form
	Members []memberRow
	Invites bool
}

// newStaffLogins lists those of one account, or of all (""). It is nil for who may not see them.
func newStaffLogins(v *shell.Visit, role domain.Role, account string) (*staffLogins, error) {
	if !v.Can("list-members") {
		return nil, nil
	}
	list, err := v.Merchant.Members(v.Context())
	view := &staffLogins{Form: v.NewForm(), Invites: v.Can("invite-member")}
	for _, m := range list.Members {
		if m.Role == string(role) && (account == "" || m.Account == account) {
			view.Members = append(view.Members, newMemberRow(v, m))
		}
	}
	return view, err
}

// actOnFinance invites or removes one of the merchant's finance staff.
func actOnFinance(v *shell.Visit) (any, error) {
	m := types.Membership{Role: string(domain.RoleFinance), Merchant: v.Merchant.ID(), Account: strings.TrimSpace(v.PostFormValue("finance"))}
	if v.Action() == "remove" {
		return removeMember(v, m, shell.Root+"/team")
	}
	result, err := parts.Invite(v, m, shell.Root+"/team")
	if parts.IsAbout(err, "body.account") {
		err = v.WrongField("finance", "problem.wrong.value")
	}
	return result, err
}

// verifiesByPassword reports whether the owner's password is needed to change their phone. With an
// authenticator app, its code is asked for instead.
func verifiesByPassword(v *shell.Visit) (bool, error) {
	if v.Caller.User == "" || !v.Can("get-second-factor") {
		return false, nil
	}
	factor, err := v.Merchant.SecondFactor(v.Context())
	return !factor.Enrolled, err
}

// changeOwnPhone changes the owner's phone, which ends the owner's sessions.
func changeOwnPhone(v *shell.Visit) (any, error) {
	phone := types.Phone{Phone: v.PostFormValue("phone"), Verification: &types.Verification{Password: v.PostFormValue(parts.OwnerPasswordField)}}
	answer, err := v.Merchant.ChangePhone(v.Context(), phone, v.Key(""))
	if err != nil {
		return nil, parts.PasswordError(v, parts.OwnerPasswordField, err)
	}
	if !slices.ContainsFunc(answer.Value.Events, func(e types.Event) bool { return e.Type == domain.TypeName(domain.PhoneChanged{}) }) {
		return v.GoTo(shell.Root + "/team")
	}
	v.Console.KeepToken(v.Writer, v.Request, "", nil)
	return v.GoOn(shell.LoginAddress(v.Writer, v.Request, "phone", shell.Root+"/team"))
}

// approvers lists who can approve for a new automated agent, the owner first. It is nil if the
// caller cannot add one.
func approvers(v *shell.Visit, agents []types.Agent) []string {
	if !v.Can("add-automated-agent") {
		return nil
	}
	ids := []string{v.About.Owner}
	for _, a := range agents {
		if slices.Contains(a.Permissions, domain.PermissionView) && slices.Contains(a.Permissions, domain.PermissionApprove) {
			ids = append(ids, a.ID)
		}
	}
	return ids
}

// addAutomatedAgent adds a program and shows its key.
func addAutomatedAgent(v *shell.Visit) (any, error) {
	daily, err := parts.Money(v, strings.TrimSpace(v.PostFormValue("program_daily")))
	if err != nil {
		return nil, err
	}
	if display.IsZero(daily) {
		return nil, v.WrongField("program_daily", "pay.amount.wrong", "text", daily.Amount)
	}
	agent := types.AutomatedAgent{ID: strings.TrimSpace(v.PostFormValue("program")), Approver: v.PostFormValue("approver"), Quota: types.QuotaPut{DailyAmount: &daily}}
	added, err := v.Merchant.AddAutomatedAgent(v.Context(), agent)
	if err != nil {
		return nil, err
	}
	facts := []display.KeyValue{{Key: v.Say("team.id"), Value: agent.ID}, {Key: v.Say("team.automated.address"), Value: parts.OriginOf(v.Request) + added.MCPPath}}
	v.Show(http.StatusOK, "secret", &parts.SecretView{Kind: "automated", Secret: added.Key, Facts: facts, Back: shell.Root + "/team"}, nil)
	return shell.Answered{}, nil
}

func stopAutomatedAgent(v *shell.Visit) (any, error) {
	id := v.PostFormValue("agent")
	if err := v.Confirm(shell.Confirmation{Action: "stop_agent", Facts: []display.KeyValue{{Key: v.Say("team.id"), Value: id}}, Danger: true}); err != nil {
		return nil, err
	}
	_, err := v.Merchant.RemoveAgent(v.Context(), id, v.Key("stop-"+shell.HashOf(id)))
	if err != nil {
		return nil, err
	}
	return v.GoTo(shell.Root + "/team")
}
