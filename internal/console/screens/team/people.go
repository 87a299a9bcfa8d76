package team

import (
	"slices"
	"strings"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/console/display"
	"github.com/amends-ledger/amends/internal/console/parts"
	"github.com/amends-ledger/amends/internal/console/shell"
)

// peopleHandler lists every login, and invites owners and the platform's own staff.
var peopleHandler = shell.Handler{
	Of: &shell.PeoplePage, Actions: []string{"invite", "renew", "reset", "remove"},
	Get: showPeople, Post: parts.Acting(actOnPeople, showPeople),
}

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
	Value   string // see roleValue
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
