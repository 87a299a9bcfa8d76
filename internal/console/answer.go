package console

import (
	"bytes"
	"cmp"
	"errors"
	"net/http"
	"net/url"
	"reflect"
	"slices"
	"strings"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/client"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/orders/shop"
	"github.com/amends-ledger/amends/internal/text/explain"
)

// maxForm bounds what a form may send: a sheet of a thousand payouts is the longest.
const maxForm = 8 << 20

// visit answers a request for a page.
func (c *Console) visit(w http.ResponseWriter, r *http.Request, p *page) {
	r = c.watchViews(r.WithContext(shop.WithStep(r.Context())))
	if r.Header.Get(panelHeader) != "" {
		c.visitPanel(w, r, p)
		return
	}
	v := &visit{Request: r, c: c, w: w, page: p, lang: languageOf(r)}
	v.resumeStep()
	if v.identify() {
		v.answer()
	}
}

// answer runs the page's handler and shows what it says.
func (v *visit) answer() {
	if missing := v.missing(); missing != nil {
		if v.hasOtherRoles() {
			missing.Switch = Root + rolesPath + "?to=" + url.QueryEscape(v.address())
		}
		v.show(http.StatusForbidden, "denied", missing, nil)
		return
	}
	refused := v.takeRefusal()
	// The frame does without what it could not read, unless that decides whose figures the page shows.
	if refused != nil && v.shopsUnknown && v.merchant.ID() == "" && !v.page.isSetting() {
		v.fail(refused)
		return
	}
	if v.page.aboutMerchant() && v.merchant.ID() == "" && !v.coversCurrency() {
		v.chooseMerchant()
		return
	}
	if v.kept != nil {
		v.showStep()
		return
	}
	view, err := handle(v)
	if _, ok := view.(answered); ok || v.askConfirmation(err) {
		return
	}
	if !v.elsewhere(err) { // the second factor continues the form
		v.dropSentSteps()
	}
	refused = v.takeRefusal()
	if refused != nil && v.Method != http.MethodPost {
		v.fail(refused)
		return
	}
	if to, ok := view.(redirect); ok && err == nil {
		http.Redirect(v.w, v.Request, withMerchant(string(to), v.pinnedMerchant()), http.StatusSeeOther)
		return
	}
	if to, ok := view.(forward); ok && err == nil {
		forwardTo(v, withMerchant(string(to), v.pinnedMerchant()))
		return
	}
	if err != nil && (isNil(view) || v.elsewhere(err)) {
		v.fail(err)
		return
	}
	if !v.keepAnswer(err) {
		v.show(statusOf(err), v.page.name, view, err)
	}
}

// isNil also recognizes the nil pointer of a handler that returns its view's own type.
func isNil(view any) bool {
	value := reflect.ValueOf(view)
	return view == nil || value.Kind() == reflect.Pointer && value.IsNil()
}

// handle picks the handler. A form reaches post only with one of the page's actions, so no
// handler can mistake a missing or unknown action for a default.
func handle(v *visit) (any, error) {
	switch p := v.page; {
	case v.Method != http.MethodPost:
		return p.get(v)
	case p.post == nil:
		return nil, &types.Problem{Status: http.StatusMethodNotAllowed, Code: "METHOD_NOT_ALLOWED"}
	case v.wentBack(), v.isForwarded():
		return p.get(v)
	case v.formIsFromSandbox():
		return nil, v.wrong("problem.sandbox")
	case p.actions != nil && !slices.Contains(p.actions, v.action()):
		view, err := p.get(v)
		if _, elsewhere := view.(redirect); elsewhere {
			return view, err
		}
		if v.ContentLength > maxForm { // no field could be read
			return view, cmp.Or(err, v.wrong("problem.form.large", "size", megabytes(maxUpload)))
		}
		return view, cmp.Or(err, v.wrong("problem.action"))
	}
	return v.page.post(v)
}

// forward is a redirect to a page that shows the account that was typed.
type forward string

// forwardTo keeps the account in a step. The panel has no cookies, so it sends its form again.
func forwardTo(v *visit, address string) {
	typed := url.Values{}
	for _, name := range []string{"do", "merchant", "payee", "payee_name", "payee_kind"} {
		typed.Set(name, v.PostFormValue(name))
	}
	if !v.goToStep(address, &keptStep{}, typed, nil) {
		http.Redirect(v.w, v.Request, address, http.StatusTemporaryRedirect)
	}
}

func (v *visit) isForwarded() bool { return v.page.forwarded != "" && v.action() == v.page.forwarded }

// action is the value of the button that was pressed.
func (v *visit) action() string { return v.PostFormValue("do") }

// text is a field of the submitted form, without surrounding space and with line feeds for line breaks.
func (v *visit) text(name string) string {
	return strings.TrimSpace(strings.ReplaceAll(v.PostFormValue(name), "\r\n", "\n"))
}

// wentBack reports whether the person declined on the confirmation page.
func (v *visit) wentBack() bool { return v.PostFormValue(confirmField) == goBack }

// elsewhere tells whether an error is not about what was asked but about who asks: then
// the answer is another page.
func (v *visit) elsewhere(err error) bool {
	p, ok := errors.AsType[*types.Problem](err)
	return ok && (p.Status == http.StatusUnauthorized || p.Code == secondFactorNeeded)
}

// fail shows an error in place of the page.
func (v *visit) fail(err error) {
	p, _ := errors.AsType[*types.Problem](err)
	switch {
	case p != nil && p.Status == http.StatusUnauthorized && v.panel != nil:
		v.c.endPanel(v.w, v.Request, "panel.ended")
	case p != nil && p.Status == http.StatusUnauthorized:
		v.c.keepToken(v.w, v.Request, "", nil)
		v.c.loginAgain(v.w, v.Request, "over", v.wayBack())
	case p != nil && p.Code == secondFactorNeeded && v.Method == http.MethodPost:
		v.askFactor(nil)
	case errors.Is(err, errOtherMerchantsForm):
		v.refuseOtherMerchantsForm()
	case statusOf(err) == http.StatusNotFound:
		v.showNotFound(err)
	case isPreparing(err):
		v.show(http.StatusServiceUnavailable, "nothing", nil, err)
	default:
		if statusOf(err) >= http.StatusInternalServerError {
			v.c.o.Log.WarnContext(v.Context(), "console request failed", "path", v.URL.Path, "error", err)
		}
		v.show(statusOf(err), "nothing", nil, err)
	}
}

// statusOf is the status of a page that tells an error.
func statusOf(err error) int {
	p, ok := errors.AsType[*types.Problem](err)
	var invalid *mistake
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

// screenView is what the shell around every page shows.
type screenView struct {
	Lang     explain.Lang
	Langs    []explain.Lang
	Page     string // name of its template
	Title    string
	Number   string // of the one thing that the page is about; the title has it too
	Here     string // address of this page
	Menu     []entry
	Section  []choice // tabs that the page shares with its neighbours in the menu
	Who      string   // login name, or else account; "" for who is not logged in
	Role     string
	Switches bool // the login has other roles
	Merchant string
	Shops    []choice // see switcher
	// Position is the log's end when the page was made, and MerchantID whose changes it
	// follows from there; 0: it does not change by itself.
	Position    int64
	MerchantID  string
	Inbox       string
	Sandbox     *sandboxNotice
	BackupAlert string // see Options
	Conditions  []conditionRow
	GoLive      bool // the person can take the ledger live
	Shortfall   bool // the last funds check found one
	Problem     *problemBox
	Posted      bool   // it answers a POST: see keptStep
	Reloads     bool   // its figures are being prepared
	Search      bool   // the shell has the search box
	Saved       string // confirms the form that led here
	HostOrigin  string // of the page that frames the pay panel
	Content     any

	layout    string          // the template around the content; "" for the shell
	isStep    bool            // it was loaded by GET, whatever its request says
	pinned    string          // see pinnedMerchant
	submitted *submission     // to put back into its form; nil for none
	invalid   *formErrors     // to show beside their fields; nil for none
	about     client.Merchant // whose sandbox notice the page has; none: the ledger's
}

// titled is a view that says what its page is called; others have the text NAME.title.
type titled interface{ title(*visit) string }

// numbered is a view of one thing whose number is long, and shown small.
type numbered interface{ number() string }

// Heading is the title above the page, without the number.
func (s *screenView) Heading() string {
	return strings.TrimSpace(strings.TrimSuffix(s.Title, s.Number))
}

// show answers with a page.
func (v *visit) show(status int, name string, content any, err error) {
	v.viewsDown = v.viewsDown || status >= http.StatusInternalServerError
	s := screenView{
		Lang: v.lang, Langs: explain.Langs(), Page: name, Title: v.say(name + ".title"), Here: v.address(), Menu: v.menu(),
		Who: v.ownName(), Role: v.caller.Role, Merchant: v.shopName(), Content: content, Shortfall: v.shortfall(),
		Section: v.sectionTabs(), Switches: v.hasOtherRoles(), Shops: v.switcher(), pinned: v.pinnedMerchant(),
	}
	if name == "nothing" && isPreparing(err) {
		s.Title = v.say("preparing.title")
	}
	if v.administrator != nil || v.ownsEveryShop() {
		s.Role = string(domain.RoleOwner)
	}
	s.GoLive = name == "home" && v.can("list-connections") && v.c.o.Demo == nil
	if v.panel != nil {
		s.layout, s.HostOrigin = "panel", v.panel.Origin
	}
	if t, ok := content.(titled); ok {
		s.Title = t.title(v)
	}
	if n, ok := content.(numbered); ok {
		s.Number = n.number()
	}
	if v.caller.Merchant != "" || v.page.aboutMerchant() {
		s.about = v.merchant
	}
	if v.c.o.Demo != nil {
		s.Inbox = v.c.o.Demo.Inbox
	}
	if v.can("list-changes") && v.merchant.ID() != "" && v.staysLive(name) {
		s.Position, s.MerchantID = v.horizon.before(v.caller.Position), v.merchant.ID()
	}
	if err != nil {
		s.Problem = v.problem(err)
		s.Reloads = isPreparing(err) && v.Method != http.MethodPost
		v.keepKey(err)
		if fields := v.fieldErrors(err); fields != nil {
			_ = v.ParseForm() // an unreadable form has no values to look for
			s.invalid = &formErrors{v.Method, v.Form, fields}
		}
	}
	if err == nil {
		v.kept.tell(v, &s)
	}
	s.isStep = v.kept != nil
	s.Saved, s.Search = v.takeSaved(), v.can("list-payouts")
	if v.Method == http.MethodPost && name == v.page.name && (s.Problem != nil || v.wentBack()) {
		s.submitted = &submission{v.address(), v.PostForm}
	}
	if s.Who != "" || status == http.StatusServiceUnavailable {
		s.Conditions = v.conditions()
	}
	v.c.write(v.w, v.Request, status, &s)
}

// shopName names the page's merchant; "" if it has none.
func (v *visit) shopName() string { return cmp.Or(v.about.Profile.Name, v.merchant.ID()) }

// keepKey leaves a form its key where nobody knows whether the command was taken, or it
// certainly was not: sent again it then does nothing twice. Whatever else is wrong was
// answered, and trying again takes a new key.
func (v *visit) keepKey(err error) {
	var unknown *client.OutcomeUnknown
	var away *client.Unavailable
	problem, isProblem := errors.AsType[*types.Problem](err)
	retryable := isProblem && problem.Retryable // an earlier attempt may have been taken
	unanswered := retryable || errors.As(err, &unknown) || errors.As(err, &away)
	if v.form != nil && v.PostFormValue("key") != "" && unanswered {
		v.form.Key = v.PostFormValue("key")
	}
}

// address is where a reload of this page leads.
func (v *visit) address() string { return v.URL.RequestURI() }

// write writes a page, whole or not at all.
func (c *Console) write(w http.ResponseWriter, r *http.Request, status int, s *screenView) {
	s.Sandbox = c.sandboxNotice(r)
	s.Posted = r.Method == http.MethodPost && !s.isStep
	if c.o.BackupAlert != nil && s.Who != "" {
		s.BackupAlert = c.backupAlert()
	}
	var b bytes.Buffer
	t, err := c.screens[string(s.Lang)+"/"+s.Page]()
	if err == nil {
		err = t.ExecuteTemplate(&b, cmp.Or(s.layout, t.Name()), s)
	}
	body := pinMerchant(b.Bytes(), s.pinned)
	if err == nil {
		body, err = stampOriginals(body, r.PostForm)
	}
	if err == nil && (s.submitted != nil || s.invalid != nil) {
		body, err = s.restoreForm(body)
	}
	if err != nil {
		c.o.Log.ErrorContext(r.Context(), "make a page of the console", "page", s.Page, "error", err)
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
	lang := languageOf(r)
	c.write(w, r, status, &screenView{
		Lang: lang, Langs: explain.Langs(), Page: "nothing", Title: say(lang, "nothing.title"), Here: Root,
		Problem: &problemBox{Title: say(lang, "problem."+why), Detail: say(lang, "problem."+why+".detail")},
	})
}
