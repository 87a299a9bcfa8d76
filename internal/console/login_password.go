package console

import (
	"errors"
	"net/http"
	"net/url"
	"strings"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/internal/workflow"
)

// ProblemCode is the API's code for an error; "" if it has none.
func ProblemCode(err error) string {
	if p, ok := errors.AsType[*types.Problem](err); ok {
		return p.Code
	}
	return ""
}

// logInByPassword starts a session.
func (c *door) logInByPassword(w http.ResponseWriter, r *http.Request) {
	api, _ := c.ClientFor(r, "")
	ctx := r.Context()
	if r.PostFormValue("stay") != "" {
		ctx = workflow.WithOwnDevice(ctx)
	}
	session, err := api.LogIn(ctx, types.Login{Name: r.PostFormValue("name"), Password: r.PostFormValue("password"), Device: deviceOf(r)})
	switch code := ProblemCode(err); {
	case err == nil:
		keepSession(c.Console, w, r, session)
		http.Redirect(w, r, afterLogin(session, Inside(r.PostFormValue("to"))), http.StatusSeeOther)
	case code == "LOGIN_FAILED", code == "INVALID_REQUEST":
		c.login(w, r, "failed")
	case code == "LOGIN_LOCKED", code == "RATE_LIMITED":
		c.login(w, r, "locked")
	default:
		c.login(w, r, "away")
	}
}

// keepSession gives the browser a new session, in place of any earlier login.
func keepSession(c *Console, w http.ResponseWriter, r *http.Request, session types.SessionToken) {
	dropProvider(w, r)
	c.KeepToken(w, r, session.Token, &session.ExpiresAt)
}

// afterLogin is where a new session leads: to the choice of a role if it has several.
func afterLogin(session types.SessionToken, to string) string {
	if len(session.Roles) > 1 {
		return Root + RolesPath + "?" + url.Values{"to": {to}}.Encode()
	}
	return to
}

// deviceOf names the browser and system, for the list of sessions.
func deviceOf(r *http.Request) string {
	var names []string
	// Browsers also name those they are derived from, so the most specific comes first.
	for _, marks := range [][][2]string{
		{{"MicroMessenger", "WeChat"}, {"DingTalk", "DingTalk"}, {"Edg", "Edge"}, {"Firefox", "Firefox"}, {"Chrome", "Chrome"}, {"CriOS", "Chrome"}, {"Safari", "Safari"}},
		{{"iPhone", "iPhone"}, {"iPad", "iPad"}, {"Harmony", "HarmonyOS"}, {"Android", "Android"}, {"Windows", "Windows"}, {"Mac OS", "macOS"}, {"Linux", "Linux"}},
	} {
		for _, m := range marks {
			if strings.Contains(r.UserAgent(), m[0]) {
				names = append(names, m[1])
				break
			}
		}
	}
	return strings.Join(names, " · ")
}
