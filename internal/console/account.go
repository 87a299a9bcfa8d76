package console

import (
	"html/template"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/internal/text/qr"
)

// accountHandler shows who is logged in, and manages their password, authenticator app and sessions.
var accountHandler = handler{
	of: &accountPage, actions: []string{"password", "enrol", "confirm", "end"},
	get:  showAccount,
	post: func(v *visit) (any, error) { return orShow(v, showAccount)(actOnAccount(v)) },
}

type accountView struct {
	Form     *form
	Caller   types.Caller
	Shop     string
	Switches bool
	Until    *moment
	Factor   *types.SecondFactor // of an owner
	Sessions []sessionRow
}

type sessionRow struct {
	types.Session
	Started *moment
}

func showAccount(v *visit) (any, error) {
	view := &accountView{Form: v.newForm(), Caller: v.caller, Shop: v.shopName(), Switches: v.hasOtherRoles(), Until: v.at(v.caller.ExpiresAt)}
	if v.can("get-second-factor") {
		factor, err := v.merchant.SecondFactor(v.Context())
		if err != nil {
			return nil, err
		}
		view.Factor = &factor
	}
	if v.caller.Session == "" {
		return view, nil
	}
	list, err := v.api.Sessions(v.Context())
	if err != nil {
		return nil, err
	}
	for _, s := range list.Sessions {
		view.Sessions = append(view.Sessions, sessionRow{s, v.at(&s.StartedAt)})
	}
	return view, nil
}

// orShow passes on the result of an action. After an error it shows the page again, with the error.
func orShow(v *visit, show func(*visit) (any, error)) func(any, error) (any, error) {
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

func actOnAccount(v *visit) (any, error) {
	var err error
	switch ctx := v.Context(); v.action() {
	case "password":
		if err = checkNewPassword(v.PostFormValue("new_password")); err == nil {
			err = v.api.ChangePassword(ctx, types.PasswordChange{Password: v.PostFormValue("password"), NewPassword: v.PostFormValue("new_password")})
		}
		err = passwordError(v, "password", err)
	case "end":
		if err = v.api.EndSession(ctx, v.PostFormValue("session")); problemCode(err) == "NOT_FOUND" { // it has ended already
			err = nil
		}
	case "enrol":
		enrol := types.SecondFactorEnrol{Current: v.PostFormValue(factorField)}
		if v.caller.Session != "" {
			enrol.Verification = &types.Verification{Password: v.PostFormValue(ownerPasswordField)}
		}
		enrolment, err := v.merchant.EnrolSecondFactor(ctx, enrol)
		if err != nil {
			return nil, passwordError(v, ownerPasswordField, err)
		}
		return showEnrolment(v, enrolment.Secret, enrolment.URI, nil)
	case "confirm":
		_, err = v.merchant.ConfirmSecondFactor(ctx, v.PostFormValue(factorField))
		if err != nil && !v.elsewhere(err) && problemCode(err) != "TOTP_MISSING" {
			return showEnrolment(v, v.PostFormValue("secret"), v.PostFormValue("uri"), err)
		}
	}
	if err != nil {
		return nil, err
	}
	return v.goTo(Root + "/account")
}

// ownerPasswordField verifies the owner before a change to a second factor: app or phone.
const ownerPasswordField = "owner_password"

// passwordError moves the API's errors about passwords beside their fields.
func passwordError(v *visit, field string, err error) error {
	switch problemCode(err) {
	case "PASSWORD_WRONG":
		return v.wrongField(field, "password.wrong")
	case "PASSWORD_WEAK":
		return v.wrongField("new_password", "password.weak")
	}
	return err
}

// enrolView has the new secret. The API returns it only once, so the form carries it in case the
// first code is wrong.
type enrolView struct {
	Form        *form
	Secret, URI string
	QR          template.URL
}

func showEnrolment(v *visit, secret, uri string, problem error) (any, error) {
	image, err := qr.DataURL(uri)
	if err != nil {
		return nil, v.wrong("problem.action")
	}
	v.show(statusOf(problem), "enrol", &enrolView{v.newForm(), secret, uri, image}, problem)
	return answered{}, nil
}
