package login

import (
	"html/template"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/internal/console/display"
	"github.com/amends-ledger/amends/internal/console/parts"
	"github.com/amends-ledger/amends/internal/console/shell"
	"github.com/amends-ledger/amends/internal/text/qr"
)

// accountHandler shows who is logged in, and manages their password, authenticator app and sessions.
var accountHandler = shell.Handler{
	Of: &shell.AccountPage, Actions: []string{"password", "enrol", "confirm", "end"},
	Get: showAccount, Post: parts.Acting(actOnAccount, showAccount),
}

type accountView struct {
	Form     *display.Form
	Caller   types.Caller
	Shop     string
	Switches bool
	Until    *shell.Moment
	Factor   *types.SecondFactor // of an owner
	Sessions []sessionRow
}

type sessionRow struct {
	types.Session
	Started *shell.Moment
}

func showAccount(v *shell.Visit) (any, error) {
	view := &accountView{Form: v.NewForm(), Caller: v.Caller, Shop: v.ShopName(), Switches: v.HasOtherRoles(), Until: v.At(v.Caller.ExpiresAt)}
	if v.Can("get-second-factor") {
		factor, err := v.Merchant.SecondFactor(v.Context())
		if err != nil {
			return nil, err
		}
		view.Factor = &factor
	}
	if v.Caller.Session == "" {
		return view, nil
	}
	list, err := v.API.Sessions(v.Context())
	if err != nil {
		return nil, err
	}
	for _, s := range list.Sessions {
		view.Sessions = append(view.Sessions, sessionRow{s, v.At(&s.StartedAt)})
	}
	return view, nil
}

func actOnAccount(v *shell.Visit) (any, error) {
	var err error
	switch ctx := v.Context(); v.Action() {
	case "password":
		if err = checkNewPassword(v.PostFormValue("new_password")); err == nil {
			err = v.API.ChangePassword(ctx, types.PasswordChange{Password: v.PostFormValue("password"), NewPassword: v.PostFormValue("new_password")})
		}
		err = parts.PasswordError(v, "password", err)
	case "end":
		if err = v.API.EndSession(ctx, v.PostFormValue("session")); parts.ProblemCode(err) == "NOT_FOUND" { // it has ended already
			err = nil
		}
	case "enrol":
		enrol := types.SecondFactorEnrol{Current: v.PostFormValue(shell.FactorField)}
		if v.Caller.Session != "" {
			enrol.Verification = &types.Verification{Password: v.PostFormValue(parts.OwnerPasswordField)}
		}
		enrolment, err := v.Merchant.EnrolSecondFactor(ctx, enrol)
		if err != nil {
			return nil, parts.PasswordError(v, parts.OwnerPasswordField, err)
		}
		return showEnrolment(v, enrolment.Secret, enrolment.URI, nil)
	case "confirm":
		_, err = v.Merchant.ConfirmSecondFactor(ctx, v.PostFormValue(shell.FactorField))
		if err != nil && !v.Elsewhere(err) && parts.ProblemCode(err) != "TOTP_MISSING" {
			return showEnrolment(v, v.PostFormValue("secret"), v.PostFormValue("uri"), err)
		}
	}
	if err != nil {
		return nil, err
	}
	return v.GoTo(shell.Root + "/account")
}

// enrolView has the new secret. The API returns it only once, so the form carries it in case the
// first code is wrong.
type enrolView struct {
	Form        *display.Form
	Secret, URI string
	QR          template.URL
}

func showEnrolment(v *shell.Visit, secret, uri string, problem error) (any, error) {
	image, err := qr.DataURL(uri)
	if err != nil {
		return nil, v.Wrong("problem.action")
	}
	v.Show(shell.StatusOf(problem), "enrol", &enrolView{v.NewForm(), secret, uri, image}, problem)
	return shell.Answered{}, nil
}

// rolesHandler lets somebody with several roles choose one: after logging in, and at any time.
var rolesHandler = shell.Handler{
	Of: &shell.RolesPage, Actions: []string{"switch"},
	Get: showRoles,
	Post: func(v *shell.Visit) (any, error) {
		if err := parts.UseRole(v, parts.RoleIn(v.PostFormValue("as"))); err != nil {
			return roleChoices(v), err
		}
		return shell.Redirect(shell.Inside(v.PostFormValue("to"))), nil
	},
}

type rolesView struct {
	To    string
	Roles []roleChoice
}

type roleChoice struct {
	types.Membership
	Value   string // ROLE/MERCHANT/ACCOUNT, each escaped
	Current bool
	Shop    string // the merchant's name
}

func showRoles(v *shell.Visit) (any, error) {
	view := roleChoices(v)
	if v.OwnShop != "" && !v.HasOtherRoles() {
		return shell.Redirect(view.To), nil
	}
	return view, nil
}

func roleChoices(v *shell.Visit) *rolesView {
	view := &rolesView{To: shell.Inside(v.FormValue("to"))}
	for _, m := range v.Caller.Roles {
		view.Roles = append(view.Roles, roleChoice{m, shell.RoleValue(m), m == v.Role(), workplaceName(v, m.Merchant)})
	}
	return view
}

// workplaceName also knows the shops that the person can read only in another role.
func workplaceName(v *shell.Visit, id string) string {
	for _, shop := range v.OtherShops() {
		if shop.Merchant.ID() == id {
			return shop.ShopName()
		}
	}
	return parts.MerchantName(v, id)
}
