package console

import (
	"html/template"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/internal/text/qr"
)

// accountHandler shows who is logged in, and manages their password, authenticator app and sessions.
var accountHandler = Handler{
	Of: &AccountPage, Actions: []string{"password", "enrol", "confirm", "end"},
	Get:  showAccount,
	Post: func(v *Visit) (any, error) { return OrShow(v, showAccount)(actOnAccount(v)) },
}

type accountView struct {
	Form     *Form
	Caller   types.Caller
	Shop     string
	Switches bool
	Until    *Moment
	Factor   *types.SecondFactor // of an owner
	Sessions []sessionRow
}

type sessionRow struct {
	types.Session
	Started *Moment
}

func showAccount(v *Visit) (any, error) {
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

// OrShow passes on the result of an action. After an error it shows the page again, with the error.
func OrShow(v *Visit, show func(*Visit) (any, error)) func(any, error) (any, error) {
	return func(result any, err error) (any, error) {
		if err == nil {
			return result, nil
		}
		view, failed := show(v)
		if failed != nil {
			return nil, err
		}
		return view, err
	}
}

func actOnAccount(v *Visit) (any, error) {
	var err error
	switch ctx := v.Context(); v.Action() {
	case "password":
		if err = checkNewPassword(v.PostFormValue("new_password")); err == nil {
			err = v.API.ChangePassword(ctx, types.PasswordChange{Password: v.PostFormValue("password"), NewPassword: v.PostFormValue("new_password")})
		}
		err = PasswordError(v, "password", err)
	case "end":
		if err = v.API.EndSession(ctx, v.PostFormValue("session")); ProblemCode(err) == "NOT_FOUND" { // it has ended already
			err = nil
		}
	case "enrol":
		enrol := types.SecondFactorEnrol{Current: v.PostFormValue(FactorField)}
		if v.Caller.Session != "" {
			enrol.Verification = &types.Verification{Password: v.PostFormValue(OwnerPasswordField)}
		}
		enrolment, err := v.Merchant.EnrolSecondFactor(ctx, enrol)
		if err != nil {
			return nil, PasswordError(v, OwnerPasswordField, err)
		}
		return showEnrolment(v, enrolment.Secret, enrolment.URI, nil)
	case "confirm":
		_, err = v.Merchant.ConfirmSecondFactor(ctx, v.PostFormValue(FactorField))
		if err != nil && !v.Elsewhere(err) && ProblemCode(err) != "TOTP_MISSING" {
			return showEnrolment(v, v.PostFormValue("secret"), v.PostFormValue("uri"), err)
		}
	}
	if err != nil {
		return nil, err
	}
	return v.GoTo(Root + "/account")
}

// OwnerPasswordField verifies the owner before a change to a second factor: app or phone.
const OwnerPasswordField = "owner_password"

// PasswordError moves the API's errors about passwords beside their fields.
func PasswordError(v *Visit, field string, err error) error {
	switch ProblemCode(err) {
	case "PASSWORD_WRONG":
		return v.WrongField(field, "password.wrong")
	case "PASSWORD_WEAK":
		return v.WrongField("new_password", "password.weak")
	}
	return err
}

// enrolView has the new secret. The API returns it only once, so the form carries it in case the
// first code is wrong.
type enrolView struct {
	Form        *Form
	Secret, URI string
	QR          template.URL
}

func showEnrolment(v *Visit, secret, uri string, problem error) (any, error) {
	image, err := qr.DataURL(uri)
	if err != nil {
		return nil, v.Wrong("problem.action")
	}
	v.Show(StatusOf(problem), "enrol", &enrolView{v.NewForm(), secret, uri, image}, problem)
	return Answered{}, nil
}
