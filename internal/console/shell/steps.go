package shell

import (
	"cmp"
	"errors"
	"maps"
	"net/http"
	"net/url"
	"slices"
	"strings"
	"time"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/console/display"
	"github.com/amends-ledger/amends/internal/console/htmlform"
)

// keptStep is the answer to a form, kept so that the browser can load it by GET. A browser shows its
// own error page if Back or Reload leads to the answer to a POST that it may not store.
//
// Showing a step sends no command. It holds the key of its own form, so that form acts once however
// often the page is loaded.
type keptStep struct {
	Form string // as it was submitted, without secrets
	Key  string // of the step's own form

	// With neither of these, the step is the form's own page again.
	Confirm *Confirmation `json:",omitempty"`
	Factor  bool          `json:",omitempty"`

	Status  int
	Problem *ProblemBox `json:",omitempty"`
	Invalid []keptError `json:",omitempty"`
}

// keptError is a FieldError for JSON.
type keptError struct {
	Names       []string
	Typed, Text string
}

// payingActions are the pages on the way to a payout, with the buttons on each that can pay. Their
// errors and previews are kept as steps. Other pages have steps only to confirm.
var payingActions = map[string][]string{
	"pay": {"ask"}, "several": {"ask"}, "record": {"confirm", "approve"}, "batch": {"confirm"}, "todo": {"approve", "approve_batch"},
}

// refreshHeader marks a request of the script, whose answer never enters the browser's history.
const refreshHeader = "Amends-Refresh"

// usesSteps reports whether the request is for a page in the browser's history.
func usesSteps(r *http.Request) bool {
	return r.Header.Get(refreshHeader) == "" && r.Header.Get(PanelHeader) == ""
}

// resumeStep takes the step out of the request's address. A GET of a step that the browser still has
// becomes the form that led to it. Any other request is for the page itself, as it is now.
func (v *Visit) resumeStep() {
	v.Request, v.stepID = WithoutStep(v.Request)
	if v.Method == http.MethodPost || !usesSteps(v.Request) {
		return
	}
	if v.kept = v.Console.readStep(v.Request, v.stepID); v.kept == nil {
		return
	}
	values, _ := url.ParseQuery(v.kept.Form) // goToStep has encoded it
	v.Request = v.Clone(v.Context())
	v.Method, v.PostForm, v.Form = http.MethodPost, values, maps.Clone(values)
}

// showStep is answer for a step. It never calls the page's post.
func (v *Visit) showStep() {
	s := v.kept
	v.NewForm().Key = s.Key
	switch {
	case s.Confirm != nil:
		v.showConfirmation(s.Confirm)
		return
	case s.Factor:
		v.showFactor(nil)
		return
	}
	show := v.Page.Get
	if v.Page.Again != nil && !v.WentBack() {
		show = v.Page.Again
	}
	view, err := show(v)
	if to, ok := view.(Redirect); ok && err == nil {
		http.Redirect(v.Writer, v.Request, WithMerchant(string(to), v.PinnedMerchant()), http.StatusSeeOther)
		return
	}
	isShown := err == nil || !isNil(view)
	switch {
	case v.Elsewhere(err), !isShown && s.Problem == nil:
		v.fail(err)
	case s.Problem == nil:
		v.Show(StatusOf(err), v.Page.Name, view, err)
	case isShown:
		v.Show(s.Status, v.Page.Name, view, nil)
	default: // what became of the form matters more than why its page fails
		v.Show(s.Status, "nothing", nil, nil)
	}
}

// tell adds the step's error, if any, to its page.
func (s *keptStep) tell(v *Visit, screen *ScreenView) {
	if s == nil || s.Problem == nil {
		return
	}
	screen.Problem = s.Problem
	if s.Invalid == nil {
		return
	}
	screen.invalid = &htmlform.FormErrors{Method: v.Method, Values: v.Form}
	for _, e := range s.Invalid {
		screen.invalid.Errors = append(screen.invalid.Errors, htmlform.FieldError{Names: e.Names, Typed: e.Typed, Text: e.Text})
	}
}

// keepAnswer makes a step of a form's own page, if that is on the way to a payout. An answer with
// neither an error nor a preview shows something only once, such as a claim link.
func (v *Visit) keepAnswer(err error) bool {
	if v.Method != http.MethodPost || payingActions[v.Page.Name] == nil || IsPreparing(err) {
		return false
	}
	fields, isPreview := v.keptFields("code"), v.Page.Again != nil
	isKnown := slices.Contains(v.Page.Actions, v.Action())
	if v.ContentLength > MaxForm { // no field could be read, so only the address names the order
		fields, isKnown = url.Values{"order": v.URL.Query()["order"]}, true
	}
	if !isKnown || err == nil && !isPreview && !v.WentBack() {
		return false
	}
	v.NewForm()
	v.keepKey(err)
	return v.goToStep(v.Address(), &keptStep{Key: v.form.Key, Status: StatusOf(err)}, fields, err)
}

// keptFields are the submitted fields that a step may keep.
func (v *Visit) keptFields(except ...string) url.Values {
	values := url.Values{}
	for _, f := range v.Carried(except...) {
		values.Add(f.Name, f.Value)
	}
	return values
}

// withoutEntries returns what is shown in place of a step whose content is gone: the empty form for the
// same order. It keeps the key, and a failure of the service, after which the outcome may be unknown.
func (s *keptStep) withoutEntries(v *Visit) *keptStep {
	fields := url.Values{}
	for _, name := range []string{"merchant", "order"} {
		if value := v.PostFormValue(name); value != "" && len(value) <= domain.MaxReferenceBytes {
			fields.Set(name, value)
		}
	}
	short := &keptStep{Form: fields.Encode(), Key: s.Key, Status: http.StatusGone, Problem: &ProblemBox{Title: v.Say("problem.step_lost"), Detail: v.Say("problem.step_lost.detail")}}
	if s.Status >= http.StatusInternalServerError && s.Problem != nil {
		short.Status, short.Problem = s.Status, s.Problem
	}
	return short
}

// goToStep redirects to a step of the page at an address. It reports false, and has not answered, if
// the step cannot be kept.
func (v *Visit) goToStep(address string, s *keptStep, fields url.Values, err error) bool {
	if v.kept != nil || !usesSteps(v.Request) {
		return false
	}
	s.Form, s.Key = fields.Encode(), cmp.Or(s.Key, fields.Get("key"), v.newKey())
	if err != nil {
		s.Problem = v.Problem(err)
		for _, e := range v.fieldErrors(err) {
			s.Invalid = append(s.Invalid, keptError{e.Names, e.Typed, e.Text})
		}
	}
	to, err := url.Parse(address)
	if err == nil {
		err = v.writeStep(to, s)
	}
	if err != nil {
		if !errors.Is(err, errNoRoom) {
			v.Console.Options.Log.WarnContext(v.Context(), "console: cannot keep a form's answer", "page", v.Page.Name, "error", err)
		}
		return false
	}
	http.Redirect(v.Writer, v.Request, to.RequestURI(), http.StatusSeeOther)
	return true
}

// savedCookie names the message that confirms a form on the page after its redirect.
const savedCookie = "amends_saved"

// savedLife keeps a confirmation whose page was never loaded from appearing much later.
const savedLife = 5 * time.Minute

// noteSaved makes the next page confirm the submitted form, with the most specific of the
// messages saved.PAGE.ACTION, saved.PAGE and saved.
func (v *Visit) noteSaved() {
	for _, name := range []string{"saved." + v.Page.Name + "." + v.Action(), "saved." + v.Page.Name, "saved"} {
		if display.HasText(name) {
			k := Cookie(v.Request, savedCookie, name)
			k.MaxAge = int(savedLife / time.Second)
			http.SetCookie(v.Writer, k)
			return
		}
	}
}

// takeSaved returns the pending confirmation, once; "" if there is none. The background
// refresh of another tab leaves it alone.
func (v *Visit) takeSaved() string {
	k, err := CookieOf(v.Request, savedCookie)
	if err != nil || v.Header.Get(refreshHeader) != "" {
		return ""
	}
	gone := Cookie(v.Request, savedCookie, "")
	gone.MaxAge = -1
	http.SetCookie(v.Writer, gone)
	if group, _, _ := strings.Cut(k.Value, "."); group != "saved" || !display.HasText(k.Value) || v.Method != http.MethodGet {
		return ""
	}
	return v.Say(k.Value)
}
