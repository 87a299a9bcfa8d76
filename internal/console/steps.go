package console

import (
	"cmp"
	"errors"
	"maps"
	"net/http"
	"net/url"
	"slices"

	"github.com/amends-ledger/amends/domain"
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
	Confirm *confirmation `json:",omitempty"`
	Factor  bool          `json:",omitempty"`

	Status  int
	Problem *problemBox `json:",omitempty"`
	Invalid []keptError `json:",omitempty"`
}

// keptError is a fieldError for JSON.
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
	return r.Header.Get(refreshHeader) == "" && r.Header.Get(panelHeader) == ""
}

// resumeStep takes the step out of the request's address. A GET of a step that the browser still has
// becomes the form that led to it. Any other request is for the page itself, as it is now.
func (v *visit) resumeStep() {
	v.Request, v.stepID = withoutStep(v.Request)
	if v.Method == http.MethodPost || !usesSteps(v.Request) {
		return
	}
	if v.kept = v.c.readStep(v.Request, v.stepID); v.kept == nil {
		return
	}
	values, _ := url.ParseQuery(v.kept.Form) // goToStep has encoded it
	v.Request = v.Clone(v.Context())
	v.Method, v.PostForm, v.Form = http.MethodPost, values, maps.Clone(values)
}

// showStep is answer for a step. It never calls the page's post.
func (v *visit) showStep() {
	s := v.kept
	v.newForm().Key = s.Key
	switch {
	case s.Confirm != nil:
		v.showConfirmation(s.Confirm)
		return
	case s.Factor:
		v.showFactor(nil)
		return
	}
	show := v.page.get
	if v.page.again != nil && !v.wentBack() {
		show = v.page.again
	}
	view, err := show(v)
	if to, ok := view.(redirect); ok && err == nil {
		http.Redirect(v.w, v.Request, withMerchant(string(to), v.pinnedMerchant()), http.StatusSeeOther)
		return
	}
	isShown := err == nil || !isNil(view)
	switch {
	case v.elsewhere(err), !isShown && s.Problem == nil:
		v.fail(err)
	case s.Problem == nil:
		v.show(statusOf(err), v.page.name, view, err)
	case isShown:
		v.show(s.Status, v.page.name, view, nil)
	default: // what became of the form matters more than why its page fails
		v.show(s.Status, "nothing", nil, nil)
	}
}

// tell adds the step's error, if any, to its page.
func (s *keptStep) tell(v *visit, screen *screenView) {
	if s == nil || s.Problem == nil {
		return
	}
	screen.Problem = s.Problem
	if s.Invalid == nil {
		return
	}
	screen.invalid = &formErrors{method: v.Method, values: v.Form}
	for _, e := range s.Invalid {
		screen.invalid.errors = append(screen.invalid.errors, fieldError{e.Names, e.Typed, e.Text})
	}
}

// keepAnswer makes a step of a form's own page, if that is on the way to a payout. An answer with
// neither an error nor a preview shows something only once, such as a claim link.
func (v *visit) keepAnswer(err error) bool {
	if v.Method != http.MethodPost || payingActions[v.page.name] == nil || isPreparing(err) {
		return false
	}
	fields, isPreview := v.keptFields("code"), v.page.again != nil
	isKnown := slices.Contains(v.page.actions, v.action())
	if v.ContentLength > maxForm { // no field could be read, so only the address names the order
		fields, isKnown = url.Values{"order": v.URL.Query()["order"]}, true
	}
	if !isKnown || err == nil && !isPreview && !v.wentBack() {
		return false
	}
	v.newForm()
	v.keepKey(err)
	return v.goToStep(v.address(), &keptStep{Key: v.form.Key, Status: statusOf(err)}, fields, err)
}

// keptFields are the submitted fields that a step may keep.
func (v *visit) keptFields(except ...string) url.Values {
	values := url.Values{}
	for _, f := range v.carried(except...) {
		values.Add(f.Name, f.Value)
	}
	return values
}

// withoutEntries returns what is shown in place of a step whose content is gone: the empty form for the
// same order. It keeps the key, and a failure of the service, after which the outcome may be unknown.
func (s *keptStep) withoutEntries(v *visit) *keptStep {
	fields := url.Values{}
	for _, name := range []string{"merchant", "order"} {
		if value := v.PostFormValue(name); value != "" && len(value) <= domain.MaxReferenceBytes {
			fields.Set(name, value)
		}
	}
	short := &keptStep{Form: fields.Encode(), Key: s.Key, Status: http.StatusGone, Problem: &problemBox{Title: v.say("problem.step_lost"), Detail: v.say("problem.step_lost.detail")}}
	if s.Status >= http.StatusInternalServerError && s.Problem != nil {
		short.Status, short.Problem = s.Status, s.Problem
	}
	return short
}

// goToStep redirects to a step of the page at an address. It reports false, and has not answered, if
// the step cannot be kept.
func (v *visit) goToStep(address string, s *keptStep, fields url.Values, err error) bool {
	if v.kept != nil || !usesSteps(v.Request) {
		return false
	}
	s.Form, s.Key = fields.Encode(), cmp.Or(s.Key, fields.Get("key"), v.newKey())
	if err != nil {
		s.Problem = v.problem(err)
		for _, e := range v.fieldErrors(err) {
			s.Invalid = append(s.Invalid, keptError{e.names, e.typed, e.text})
		}
	}
	to, err := url.Parse(address)
	if err == nil {
		err = v.writeStep(to, s)
	}
	if err != nil {
		if !errors.Is(err, errNoRoom) {
			v.c.o.Log.WarnContext(v.Context(), "console: cannot keep a form's answer", "page", v.page.name, "error", err)
		}
		return false
	}
	http.Redirect(v.w, v.Request, to.RequestURI(), http.StatusSeeOther)
	return true
}
