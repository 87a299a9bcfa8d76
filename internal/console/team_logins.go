package console

import (
	"slices"
	"strings"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/domain"
)

// staffLogins are the logins and invitations of one role at the merchant.
type staffLogins struct {
	Form    *form
	Members []memberRow
	Invites bool
}

// newStaffLogins lists those of one account, or of all (""). It is nil for who may not see them.
func newStaffLogins(v *visit, role domain.Role, account string) (*staffLogins, error) {
	if !v.can("list-members") {
		return nil, nil
	}
	list, err := v.merchant.Members(v.Context())
	view := &staffLogins{Form: v.newForm(), Invites: v.can("invite-member")}
	for _, m := range list.Members {
		if m.Role == string(role) && (account == "" || m.Account == account) {
			view.Members = append(view.Members, newMemberRow(v, m))
		}
	}
	return view, err
}

// actOnFinance invites or removes one of the merchant's finance staff.
func actOnFinance(v *visit) (any, error) {
	m := types.Membership{Role: string(domain.RoleFinance), Merchant: v.merchant.ID(), Account: strings.TrimSpace(v.PostFormValue("finance"))}
	if v.action() == "remove" {
		return removeMember(v, m, Root+"/team")
	}
	result, err := invite(v, m, Root+"/team")
	if isAbout(err, "body.account") {
		err = v.wrongField("finance", "problem.wrong.value")
	}
	return result, err
}

// verifiesByPassword reports whether the owner's password is needed to change their phone. With an
// authenticator app, its code is asked for instead.
func verifiesByPassword(v *visit) (bool, error) {
	if v.caller.User == "" || !v.can("get-second-factor") {
		return false, nil
	}
	factor, err := v.merchant.SecondFactor(v.Context())
	return !factor.Enrolled, err
}

// changeOwnPhone changes the owner's phone, which ends the owner's sessions.
func changeOwnPhone(v *visit) (any, error) {
	phone := types.Phone{Phone: v.PostFormValue("phone"), Verification: &types.Verification{Password: v.PostFormValue(ownerPasswordField)}}
	answer, err := v.merchant.ChangePhone(v.Context(), phone, v.key(""))
	if err != nil {
		return nil, passwordError(v, ownerPasswordField, err)
	}
	if !slices.ContainsFunc(answer.Value.Events, func(e types.Event) bool { return e.Type == domain.TypeName(domain.PhoneChanged{}) }) {
		return v.goTo(Root + "/team")
	}
	v.c.keepToken(v.w, v.Request, "", nil)
	return v.goOn(loginAddress(v.w, v.Request, "phone", Root+"/team"))
}
