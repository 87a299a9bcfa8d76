package login

import (
	"cmp"
	"net/http"
	"net/url"
	"strings"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/internal/console/display"
	"github.com/amends-ledger/amends/internal/console/parts"
	"github.com/amends-ledger/amends/internal/console/shell"
	"github.com/amends-ledger/amends/internal/text/explain"
	"github.com/amends-ledger/amends/internal/text/pasted"
)

type joinView struct {
	types.Invitation
	Name                     string
	NameError, PasswordError string
	NameHelp, PasswordHelp   string // shown where there is no error
}

// join shows the form of a link. Only its POST uses the link up, because chat apps and mail
// scanners open links before people do.
func (c *door) join(w http.ResponseWriter, r *http.Request) {
	// FormValue drops a value that a chat has extended by a semicolon or a percent sign.
	lang, code := shell.LanguageOf(r), pasted.Token(cmp.Or(r.FormValue("code"), strings.TrimPrefix(r.URL.RawQuery, "code=")))
	api, _ := c.ClientFor(r, "")
	link, err := api.Invitation(r.Context(), code)
	view := &joinView{Invitation: link, Name: link.User}
	view.Code = code
	if err == nil && r.Method == http.MethodPost {
		view.Name = r.PostFormValue("name")
		var session types.SessionToken
		if err = checkNewPassword(r.PostFormValue("password")); err == nil {
			session, err = api.AcceptInvitation(r.Context(), types.InvitationAccept{Code: code, Name: view.Name, Password: r.PostFormValue("password"), Device: deviceOf(r)})
		}
		if err == nil {
			keepSession(c.Console, w, r, session)
			to := shell.Root
			if link.SetUp {
				to += "/setup"
			}
			http.Redirect(w, r, to, http.StatusSeeOther)
			return
		}
	}
	title := "join.title"
	switch {
	case link.SetUp:
		title = "join.title.setup"
	case link.User != "": // a new invitation for an existing login also sets its password
		title = "join.title.reset"
	}
	s := &shell.ScreenView{
		Lang: lang, Langs: explain.Langs(), Page: "join", Title: display.Say(lang, title), Here: shell.Root + shell.JoinPath + "?" + url.Values{"code": {code}}.Encode(), Content: view,
	}
	found := !link.ExpiresAt.IsZero()
	switch code := parts.ProblemCode(err); {
	case err == nil:
	case code == "LINK_INVALID", code == "INVALID_REQUEST" && !found:
		found, s.Problem = false, &shell.ProblemBox{Title: display.Say(lang, "join.invalid"), Detail: display.Say(lang, "join.invalid.detail")}
	case code == "PASSWORD_WEAK", parts.IsAbout(err, "body.password"):
		view.PasswordError = display.Say(lang, "password.weak")
	case code == "NAME_TAKEN":
		view.NameError = display.Say(lang, "join.name.taken")
	case parts.IsAbout(err, "body.name"):
		view.NameError = display.Say(lang, "join.name.wrong")
	default:
		s.Problem = (&shell.Visit{Lang: lang}).Problem(err)
	}
	if view.NameError == "" && !link.SetUp {
		view.NameHelp = display.Say(lang, "join.name.help")
	}
	if view.PasswordError == "" {
		view.PasswordHelp = display.Say(lang, "password.help")
	}
	if !found {
		s.Content = (*joinView)(nil)
	}
	c.Write(w, r, shell.StatusOf(err), s)
}
