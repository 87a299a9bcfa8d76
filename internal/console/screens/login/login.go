// Package login has logging in and out, invitations, and a person's own account.
package login

import (
	"embed"
	"errors"
	"net/http"
	"net/url"
	"slices"
	"strings"
	"unicode"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/internal/console/display"
	"github.com/amends-ledger/amends/internal/console/parts"
	"github.com/amends-ledger/amends/internal/console/shell"
	"github.com/amends-ledger/amends/internal/text/explain"
	"github.com/amends-ledger/amends/internal/workflow"
)

//go:embed templates
var templates embed.FS

// Screen is for console.Screens.
var Screen = shell.Screen{Templates: templates, Routes: loginRoutes, Handlers: []shell.Handler{accountHandler, rolesHandler}}

// door serves whoever is not logged in.
type door struct {
	*shell.Console
	gates []*gate
}

func loginRoutes(console *shell.Console) (map[string]http.HandlerFunc, error) {
	gates, err := newGates(console.Options.Providers, console.Now)
	c := &door{console, gates}
	return map[string]http.HandlerFunc{
		"GET /login": c.showLogin, "POST /login": c.logIn, "POST /logout": c.logOut, "GET /demo": c.demoLogin, "POST /demo": c.demoLogin,
		"GET /login/{provider}": c.toProvider, "GET /login/{provider}/back": c.fromProvider, "GET " + shell.JoinPath: c.join, "POST " + shell.JoinPath: c.join,
	}, err
}

// loginView is what the page shows to who is not logged in.
type loginView struct {
	To        string // where they wanted to go
	Name      string // as it was typed
	Pasted    bool   // the attempt was with a token
	Demo      []shell.DemoLogin
	Stay      bool
	Providers []*gate
}

// showLogin skips a reason that a later login has outdated. Back leads to its address, and would
// otherwise say that nothing was paid after a payout.
func (c *door) showLogin(w http.ResponseWriter, r *http.Request) {
	why := r.URL.Query().Get("why")
	current, err := shell.CookieOf(r, shell.ReasonCookie)
	isCurrent := err == nil && current.Value == why
	if slices.Contains(told, why) && !isCurrent {
		http.Redirect(w, r, shell.Inside(r.FormValue("to")), http.StatusSeeOther)
		return
	}
	c.login(w, r, "")
}

// told are the reasons that an address of the login page may name: a login that went
// through other pages ends there.
var told = []string{"over", "unpaid", "late", "silent", "declined", "stranger", "long", "away", "phone"}

// login shows the page, and why a try did not let somebody in.
func (c *door) login(w http.ResponseWriter, r *http.Request, why string) {
	lang := shell.LanguageOf(r)
	view := &loginView{To: shell.Inside(r.FormValue("to")), Name: r.PostFormValue("name"), Pasted: r.PostForm.Has("token"), Providers: c.gates}
	view.Stay = r.PostFormValue("stay") != ""
	if c.DemoFor(r) {
		view.Demo = c.Options.Demo.Logins
	}
	s := &shell.ScreenView{Lang: lang, Langs: explain.Langs(), Page: "login", Title: display.Say(lang, "login.title"), Here: r.URL.RequestURI(), Content: view}
	if r.Method == http.MethodPost {
		s.Here = shell.Root + "/login?" + url.Values{"to": {view.To}}.Encode()
	}
	status := http.StatusOK
	if why != "" {
		status = http.StatusUnauthorized
	} else if asked := r.URL.Query().Get("why"); slices.Contains(told, asked) {
		why = asked
	}
	if name := "login." + why; why != "" {
		s.Problem = &shell.ProblemBox{Title: display.Say(lang, name), Detail: display.Say(lang, name+".detail")}
	}
	c.Write(w, r, status, s)
}

// logIn takes a name and password, or a pasted token with or without its header.
func (c *door) logIn(w http.ResponseWriter, r *http.Request) {
	if r.PostFormValue("name") != "" {
		c.logInByPassword(w, r)
		return
	}
	token := strings.TrimSpace(r.PostFormValue("token"))
	for _, before := range []string{"Authorization:", "Bearer "} {
		if len(token) > len(before) && strings.EqualFold(token[:len(before)], before) {
			token = strings.TrimSpace(token[len(before):])
		}
	}
	c.enter(w, r, token, shell.Inside(r.PostFormValue("to")))
}

// enter keeps a token that the API knows, and leads to a page.
func (c *door) enter(w http.ResponseWriter, r *http.Request, token, to string) {
	if why := c.admit(w, r, token); why != "" {
		c.login(w, r, why)
		return
	}
	dropProvider(w, r)
	http.Redirect(w, r, to, http.StatusSeeOther)
}

// admit keeps a token that the API knows; else it says why it does not.
func (c *door) admit(w http.ResponseWriter, r *http.Request, token string) (why string) {
	if token == "" || strings.ContainsFunc(token, func(r rune) bool { return r <= ' ' || r > '~' || strings.ContainsRune(`",;\`, r) }) {
		return "unknown"
	}
	api, _ := c.ClientFor(r, token)
	caller, err := api.Caller(r.Context())
	p, ok := errors.AsType[*types.Problem](err)
	switch {
	case ok && p.Status == http.StatusUnauthorized:
		return "unknown"
	case err != nil:
		return "away"
	case !c.KeepToken(w, r, token, caller.ExpiresAt):
		return "long"
	}
	return ""
}

// demoLogin lets somebody in as one of the demo's people. A link does it as well, but for
// one on a page of somebody else.
func (c *door) demoLogin(w http.ResponseWriter, r *http.Request) {
	site := r.Header.Get("Sec-Fetch-Site")
	if !c.DemoFor(r) || r.Method == http.MethodGet && site != "" && site != "none" && site != "same-origin" {
		to := ""
		if r.Method == http.MethodGet {
			to = r.URL.RequestURI()
		}
		c.LoginAgain(w, r, "", to)
		return
	}
	for _, l := range c.Options.Demo.Logins {
		if l.Name != r.FormValue("as") {
			continue
		}
		token, err := l.Token(r.Context())
		if err != nil {
			c.Options.Log.ErrorContext(r.Context(), "log in to the demo", "as", l.Name, "error", err)
			c.login(w, r, "away")
			return
		}
		c.enter(w, r, token, shell.Inside(r.FormValue("to")))
		return
	}
	c.login(w, r, "")
}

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
