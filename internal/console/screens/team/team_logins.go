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
