package shell

import (
	"bytes"
	"cmp"
	"errors"
	"net/http"
	"net/url"
	"reflect"
	"slices"
	"strings"
	"time"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/client"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/console/display"
	"github.com/amends-ledger/amends/internal/console/htmlform"
	"github.com/amends-ledger/amends/internal/orders/shop"
	"github.com/amends-ledger/amends/internal/text/explain"
)

// MaxForm bounds what a form may send: a sheet of a thousand payouts is the longest.
const MaxForm = 8 << 20

// visit answers a request for a page.
func (c *Console) visit(w http.ResponseWriter, r *http.Request, p *Page) {
	r = c.watchViews(r.WithContext(shop.WithStep(r.Context())))
	if r.Header.Get(PanelHeader) != "" {
		c.visitPanel(w, r, p)
		return
	}
	v := &Visit{Request: r, Console: c, Writer: w, Page: p, Lang: LanguageOf(r)}
	v.resumeStep()
	if v.identify() {
		v.answer()
	}
}

// answer runs the page's handler and shows what it says.
func (v *Visit) answer() {
	if missing := v.missing(); missing != nil {
		if v.HasOtherRoles() {
			missing.Switch = Root + RolesPath + "?to=" + url.QueryEscape(v.Address())
		}
		v.Show(http.StatusForbidden, "denied", missing, nil)
		return
	}
	refused := v.takeRefusal()
	// The frame does without what it could not read, unless that decides whose figures the page shows.
	if refused != nil && v.shopsUnknown && v.Merchant.ID() == "" && !v.Page.IsSetting() {
		v.fail(refused)
		return
	}
	if v.Page.aboutMerchant() && v.Merchant.ID() == "" && !v.CoversCurrency() {
		v.chooseMerchant()
		return
	}
	if v.kept != nil {
		v.showStep()
		return
	}
	view, err := handle(v)
	if _, ok := view.(Answered); ok || v.askConfirmation(err) {
		return
	}
	if !v.Elsewhere(err) { // the second factor continues the form
		v.dropSentSteps()
	}
	refused = v.takeRefusal()
	if refused != nil && v.Method != http.MethodPost {
		v.fail(refused)
		return
	}
	if to, ok := view.(Redirect); ok && err == nil {
		http.Redirect(v.Writer, v.Request, WithMerchant(string(to), v.PinnedMerchant()), http.StatusSeeOther)
		return
	}
	if to, ok := view.(Forward); ok && err == nil {
		forwardTo(v, WithMerchant(string(to), v.PinnedMerchant()))
		return
	}
	if err != nil && (isNil(view) || v.Elsewhere(err)) {
		v.fail(err)
		return
	}
	if !v.keepAnswer(err) {
		v.Show(StatusOf(err), v.Page.Name, view, err)
	}
}

// isNil also recognizes the nil pointer of a handler that returns its view's own type.
func isNil(view any) bool {
	value := reflect.ValueOf(view)
	return view == nil || value.Kind() == reflect.Pointer && value.IsNil()
}

// handle picks the handler. A form reaches post only with one of the page's actions, so no
// handler can mistake a missing or unknown action for a default.
func handle(v *Visit) (any, error) {
	switch p := v.Page; {
	case v.Method != http.MethodPost:
		return p.Get(v)
	case p.Post == nil:
		return nil, &types.Problem{Status: http.StatusMethodNotAllowed, Code: "METHOD_NOT_ALLOWED"}
	case v.WentBack(), v.IsForwarded():
		return p.Get(v)
	case v.formIsFromSandbox():
		return nil, v.Wrong("problem.sandbox")
	case p.Actions != nil && !slices.Contains(p.Actions, v.Action()):
		view, err := p.Get(v)
		if _, elsewhere := view.(Redirect); elsewhere {
			return view, err
		}
		if v.ContentLength > MaxForm { // no field could be read
			return view, cmp.Or(err, v.Wrong("problem.form.large", "size", display.Megabytes(MaxUpload)))
		}
		return view, cmp.Or(err, v.Wrong("problem.action"))
	}
	return v.Page.Post(v)
}

// Forward is a redirect to a page that shows the account that was typed.
type Forward string

// forwardTo keeps the account in a step. The panel has no cookies, so it sends its form again.
func forwardTo(v *Visit, address string) {
	typed := url.Values{}
	for _, name := range []string{"do", "merchant", "payee", "payee_name", "payee_kind"} {
		typed.Set(name, v.PostFormValue(name))
	}
	if !v.goToStep(address, &keptStep{}, typed, nil) {
		http.Redirect(v.Writer, v.Request, address, http.StatusTemporaryRedirect)
	}
}

// IsForwarded reports whether another page's form was forwarded here.
func (v *Visit) IsForwarded() bool { return v.Page.Forwarded != "" && v.Action() == v.Page.Forwarded }

// Action is the value of the button that was pressed.
func (v *Visit) Action() string { return v.PostFormValue("do") }

// Text is a field of the submitted form, without surrounding space and with line feeds for line breaks.
func (v *Visit) Text(name string) string {
	return strings.TrimSpace(strings.ReplaceAll(v.PostFormValue(name), "\r\n", "\n"))
}

// WentBack reports whether the person declined on the confirmation page.
func (v *Visit) WentBack() bool { return v.PostFormValue(ConfirmField) == GoBack }

// Elsewhere tells whether an error is not about what was asked but about who asks: then
// the answer is another page.
func (v *Visit) Elsewhere(err error) bool {
	p, ok := errors.AsType[*types.Problem](err)
	return ok && (p.Status == http.StatusUnauthorized || p.Code == SecondFactorNeeded)
}

// fail shows an error in place of the page.
func (v *Visit) fail(err error) {
	p, _ := errors.AsType[*types.Problem](err)
	switch {
	case p != nil && p.Status == http.StatusUnauthorized && v.Panel != nil:
		v.Console.endPanel(v.Writer, v.Request, "panel.ended")
	case p != nil && p.Status == http.StatusUnauthorized:
		v.Console.KeepToken(v.Writer, v.Request, "", nil)
		v.Console.LoginAgain(v.Writer, v.Request, "over", wayBack(v))
	case p != nil && p.Code == SecondFactorNeeded && v.Method == http.MethodPost:
		v.askFactor(nil)
	case errors.Is(err, errOtherMerchantsForm):
		v.refuseOtherMerchantsForm()
	case StatusOf(err) == http.StatusNotFound:
		v.showNotFound(err)
	case IsPreparing(err):
		v.Show(http.StatusServiceUnavailable, "nothing", nil, err)
	default:
		if StatusOf(err) >= http.StatusInternalServerError {
			v.Console.Options.Log.WarnContext(v.Context(), "console request failed", "path", v.URL.Path, "error", err)
		}
		v.Show(StatusOf(err), "nothing", nil, err)
	}
}

// StatusOf is the status of a page that tells an error.
func StatusOf(err error) int {
	p, ok := errors.AsType[*types.Problem](err)
	var invalid *Mistake
	switch {
	case err == nil:
		return http.StatusOK
	case ok && p.Status >= 400:
		return p.Status
	case errors.As(err, &invalid), errors.Is(err, client.ErrInvalid):
		return http.StatusUnprocessableEntity
	}
	return http.StatusServiceUnavailable
}

// ScreenView is what the shell around every page shows.
type ScreenView struct {
	Lang     explain.Lang
	Langs    []explain.Lang
	Page     string // name of its template
	Title    string
	Number   string // of the one thing that the page is about; the title has it too
	Here     string // address of this page
	Menu     []Entry
	Section  []display.Choice // tabs that the page shares with its neighbours in the menu
	Who      string           // login name, or else account; "" for who is not logged in
	Role     string
	Switches bool // the login has other roles
	Merchant string
	Shops    []display.Choice // see switcher
	// Position is the log's end when the page was made, and MerchantID whose changes it
	// follows from there; 0: it does not change by itself.
	Position    int64
	MerchantID  string
	Inbox       string
	Sandbox     *sandboxNotice
	BackupAlert string // see Options
	Conditions  []ConditionRow
	GoLive      bool // the person can take the ledger live
	Shortfall   bool // the last funds check found one
	Problem     *ProblemBox
	Posted      bool   // it answers a POST: see keptStep
	Reloads     bool   // its figures are being prepared
	Search      bool   // the shell has the search box
	Saved       string // confirms the form that led here
	HostOrigin  string // of the page that frames the pay panel
	Content     any

	layout    string               // the template around the content; "" for the shell
	isStep    bool                 // it was loaded by GET, whatever its request says
	pinned    string               // see PinnedMerchant
	submitted *htmlform.Submission // to put back into its form; nil for none
	invalid   *htmlform.FormErrors // to show beside their fields; nil for none
	about     client.Merchant      // whose sandbox notice the page has; none: the ledger's
}

// titled is a view that says what its page is called; others have the text NAME.title.
type titled interface{ PageTitle(*Visit) string }

// numbered is a view of one thing whose number is long, and shown small.
type numbered interface{ ShownNumber() string }

// Heading is the title above the page, without the number.
func (s *ScreenView) Heading() string {
	return strings.TrimSpace(strings.TrimSuffix(s.Title, s.Number))
}

// Show answers with a page.
func (v *Visit) Show(status int, name string, content any, err error) {
	v.viewsDown = v.viewsDown || status >= http.StatusInternalServerError
	s := ScreenView{
		Lang: v.Lang, Langs: explain.Langs(), Page: name, Title: v.Say(name + ".title"), Here: v.Address(), Menu: v.Menu(),
		Who: v.ownName(), Role: v.Caller.Role, Merchant: v.ShopName(), Content: content, Shortfall: shortfall(v),
		Section: v.sectionTabs(), Switches: v.HasOtherRoles(), Shops: switcher(v), pinned: v.PinnedMerchant(),
	}
	if name == "nothing" && IsPreparing(err) {
		s.Title = v.Say("preparing.title")
	}
	if v.Administrator != nil || v.OwnsEveryShop() {
		s.Role = string(domain.RoleOwner)
	}
	s.GoLive = name == "home" && v.Can("list-connections") && v.Console.Options.Demo == nil
	if v.Panel != nil {
		s.layout, s.HostOrigin = "panel", v.Panel.Origin
	}
	if t, ok := content.(titled); ok {
		s.Title = t.PageTitle(v)
	}
	if n, ok := content.(numbered); ok {
		s.Number = n.ShownNumber()
	}
	if v.Caller.Merchant != "" || v.Page.aboutMerchant() {
		s.about = v.Merchant
	}
	if v.Console.Options.Demo != nil {
		s.Inbox = v.Console.Options.Demo.Inbox
	}
	if v.Can("list-changes") && v.Merchant.ID() != "" && staysLive(v, name) {
		s.Position, s.MerchantID = v.Horizon.before(v.Caller.Position), v.Merchant.ID()
	}
	if err != nil {
		s.Problem = v.Problem(err)
		s.Reloads = IsPreparing(err) && v.Method != http.MethodPost
		v.keepKey(err)
		if fields := v.fieldErrors(err); fields != nil {
			_ = v.ParseForm() // an unreadable form has no values to look for
			s.invalid = &htmlform.FormErrors{Method: v.Method, Values: v.Form, Errors: fields}
		}
	}
	if err == nil {
		v.kept.tell(v, &s)
	}
	s.isStep = v.kept != nil
	s.Saved, s.Search = v.takeSaved(), v.Can("list-payouts")
	if v.Method == http.MethodPost && name == v.Page.Name && (s.Problem != nil || v.WentBack()) {
		s.submitted = &htmlform.Submission{To: v.Address(), Values: v.PostForm}
	}
	if s.Who != "" || status == http.StatusServiceUnavailable {
		s.Conditions = v.Conditions()
	}
	v.Console.Write(v.Writer, v.Request, status, &s)
}

// ShopName names the page's merchant; "" if it has none.
func (v *Visit) ShopName() string { return cmp.Or(v.About.Profile.Name, v.Merchant.ID()) }

// keepKey leaves a form its key where nobody knows whether the command was taken, or it
// certainly was not: sent again it then does nothing twice. Whatever else is wrong was
// answered, and trying again takes a new key.
func (v *Visit) keepKey(err error) {
	var unknown *client.OutcomeUnknown
	var away *client.Unavailable
	problem, isProblem := errors.AsType[*types.Problem](err)
	retryable := isProblem && problem.Retryable // an earlier attempt may have been taken
	unanswered := retryable || errors.As(err, &unknown) || errors.As(err, &away)
	if v.form != nil && v.PostFormValue("key") != "" && unanswered {
		v.form.Key = v.PostFormValue("key")
	}
}

// Address is where a reload of this page leads.
func (v *Visit) Address() string { return v.URL.RequestURI() }

// Write writes a page, whole or not at all.
func (c *Console) Write(w http.ResponseWriter, r *http.Request, status int, s *ScreenView) {
	s.Sandbox = c.sandboxNotice(r)
	s.Posted = r.Method == http.MethodPost && !s.isStep
	if c.Options.BackupAlert != nil && s.Who != "" {
		s.BackupAlert = c.backupAlert()
	}
	var b bytes.Buffer
	t, err := c.Templates[string(s.Lang)+"/"+s.Page]()
	if err == nil {
		err = t.ExecuteTemplate(&b, cmp.Or(s.layout, t.Name()), s)
	}
	body := pinMerchant(b.Bytes(), s.pinned)
	if err == nil {
		body, err = htmlform.StampOriginals(body, r.PostForm)
	}
	if err == nil && (s.submitted != nil || s.invalid != nil) {
		body, err = s.restoreForm(body)
	}
	if err != nil {
		c.Options.Log.ErrorContext(r.Context(), "make a page of the console", "page", s.Page, "error", err)
		http.Error(w, "something is wrong here; it is in the server's log", http.StatusInternalServerError)
		return
	}
	h := w.Header()
	h.Set("Content-Type", "text/html; charset=utf-8")
	h.Set("Content-Language", string(s.Lang))
	h.Set("Vary", "Cookie, Accept-Language")
	if s.Reloads {
		h.Set("Refresh", reloadSeconds)
		h.Set("Retry-After", reloadSeconds)
	}
	w.WriteHeader(status)
	_, _ = w.Write(body) // who is gone needs no answer
}

// refuse answers a request that no visit can be made of.
func (c *Console) refuse(w http.ResponseWriter, r *http.Request, status int, why string) {
	lang := LanguageOf(r)
	c.Write(w, r, status, &ScreenView{
		Lang: lang, Langs: explain.Langs(), Page: "nothing", Title: display.Say(lang, "nothing.title"), Here: Root,
		Problem: &ProblemBox{Title: display.Say(lang, "problem."+why), Detail: display.Say(lang, "problem."+why+".detail")},
	})
}

// exportSoon is how long the browser waits for a file. One that takes longer is fetched
// from the list.
const exportSoon = 8 * time.Second

// Answered is what a handler answers that has written to the browser itself.
type Answered struct{}

// Limits of an upload. The file travels with the form from the preview to the import, so that no
// node has to store it; in base64 it must fit into MaxForm.
const (
	MaxUpload     = 5 << 20
	MaxUploadRows = 200_000
)
