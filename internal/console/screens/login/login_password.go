package login

import (
	"net/http"
	"net/url"
	"strings"
	"unicode"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/internal/console/parts"
	"github.com/amends-ledger/amends/internal/console/shell"
	"github.com/amends-ledger/amends/internal/workflow"
)

// logInByPassword starts a session.
func (c *door) logInByPassword(w http.ResponseWriter, r *http.Request) {
	api, _ := c.ClientFor(r, "")
	ctx := r.Context()
	if r.PostFormValue("stay") != "" {
		ctx = workflow.WithOwnDevice(ctx)
	}
	session, err := api.LogIn(ctx, types.Login{Name: r.PostFormValue("name"), Password: r.PostFormValue("password"), Device: deviceOf(r)})
	switch code := parts.ProblemCode(err); {
	case err == nil:
		keepSession(c.Console, w, r, session)
		http.Redirect(w, r, afterLogin(session, shell.Inside(r.PostFormValue("to"))), http.StatusSeeOther)
	case code == "LOGIN_FAILED", code == "INVALID_REQUEST":
		c.login(w, r, "failed")
	case code == "LOGIN_LOCKED", code == "RATE_LIMITED":
		c.login(w, r, "locked")
	default:
		c.login(w, r, "away")
	}
}

// keepSession gives the browser a new session, in place of any earlier login.
func keepSession(c *shell.Console, w http.ResponseWriter, r *http.Request, session types.SessionToken) {
	dropProvider(w, r)
	c.KeepToken(w, r, session.Token, &session.ExpiresAt)
}

// afterLogin is where a new session leads: to the choice of a role if it has several.
func afterLogin(session types.SessionToken, to string) string {
	if len(session.Roles) > 1 {
		return shell.Root + shell.RolesPath + "?" + url.Values{"to": {to}}.Encode()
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

// keyRuns are what people type without choosing anything.
const keyRuns = "01234567890\nabcdefghijklmnopqrstuvwxyz\nqwertyuiopasdfghjklzxcvbnm\n1qaz2wsx3edc4rfv\n1q2w3e4r5t6y"

// checkNewPassword refuses a number, and a password of which three quarters follow the keyboard or the alphabet.
// The API accepts those, because released programs may set them.
func checkNewPassword(password string) error {
	keys, inRuns := []rune(strings.ToLower(password)), 0
	for i := 1; i < len(keys); i++ {
		a, b := string(keys[i-1]), string(keys[i])
		if a == b || strings.Contains(keyRuns, a+b) || strings.Contains(keyRuns, b+a) {
			inRuns++
		}
	}
	isNumber := strings.TrimFunc(password, unicode.IsDigit) == ""
	if isNumber || 4*inRuns >= 3*len(keys) {
		return &types.Problem{Status: http.StatusBadRequest, Code: "PASSWORD_WEAK"}
	}
	return nil
}
