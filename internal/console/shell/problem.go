package shell

import (
	"bytes"
	"cmp"
	"errors"
	"net/http"
	"slices"
	"strings"
	"time"

	"golang.org/x/net/html"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/client"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/auth/access"
	"github.com/amends-ledger/amends/internal/console/display"
	"github.com/amends-ledger/amends/internal/console/htmlform"
	"github.com/amends-ledger/amends/internal/text/explain"
	"github.com/amends-ledger/amends/internal/text/texts"
)

// ProblemBox tells what is wrong and what to do, above a page or in place of it.
type ProblemBox struct {
	Title   string
	Detail  string
	Rules   []RuleBox
	Folded  []RuleBox // the failed rules that did not decide a refusal
	Notes   []string
	Request string // id to find it in the server's log
}

// RuleBox is a rule that stood against a request.
type RuleBox struct {
	Title string
	What  string
	Why   string
	Try   []Step

	Approvable bool // alone, it would only need an approval
}

// Mistake is something that a person typed and that no operation would take.
type Mistake struct {
	Text  string
	Field *htmlform.FieldError // nil if it is not about one field
	Try   []Step               // what to do instead, if that is on another page
}

func (m *Mistake) Error() string { return m.Text }

// Wrong is a mistake, by the name of its text.
func (v *Visit) Wrong(name string, pairs ...any) error { return &Mistake{Text: v.Say(name, pairs...)} }

// Problem puts an error into words.
func (v *Visit) Problem(err error) *ProblemBox {
	var unknown *client.OutcomeUnknown
	var typed *Mistake
	if errors.As(err, &unknown) {
		box := &ProblemBox{Title: v.Say("problem.unknown"), Detail: v.Say("problem.unknown.detail")}
		if p, ok := errors.AsType[*types.Problem](err); ok && display.HasText("problem."+p.Code) {
			box.Notes = []string{v.Say("problem." + p.Code), v.Say("problem." + p.Code + ".detail")}
		}
		return box
	}
	if errors.As(err, &typed) {
		if typed.Try != nil {
			return &ProblemBox{Title: v.Say("problem.refused"), Rules: []RuleBox{{What: typed.Text, Try: typed.Try}}}
		}
		return &ProblemBox{Title: typed.Text}
	}
	p, ok := errors.AsType[*types.Problem](err)
	if !ok {
		return &ProblemBox{Title: v.Say("problem.away"), Detail: v.Say("problem.away.detail")}
	}
	box := &ProblemBox{Title: v.Say("problem.refused"), Request: p.RequestID}
	box.Rules, box.Folded = v.refusalRules(p)
	if len(box.Rules) > 0 {
		box.Request = "" // it is a decision, not a fault
		return box
	}
	if name := "problem." + p.Code; display.HasText(name) {
		box.Title, box.Detail = v.Say(name), v.Say(name+".detail")
		if FromOrderSource(err) || FitsSeveralOrders(err) {
			box.Notes = []string{p.Detail}
		}
		if IsPreparing(err) && v.Method == http.MethodPost { // the form may have stopped before its command, or after it
			box.Detail = v.Say("problem.preparing.form")
		}
		if lag := p.Lag; lag != nil && lag.Wanted > 0 {
			box.Notes = []string{v.Say("problem.progress", "percent", 100*lag.Position/lag.Wanted)}
			box.Request = "" // it is no fault
		}
		return box
	}
	switch {
	case p.Status == http.StatusNotFound:
		box.Title, box.Detail = v.Say("problem.missing"), v.Say("problem.missing.detail")
	case p.Status >= http.StatusInternalServerError:
		box.Title, box.Detail = v.Say("problem.fault"), v.Say("problem.fault.detail")
	default:
		box.Title, box.Detail = newRejection(v, p)
		if v.Lang == explain.English { // the API's own messages are more precise, but never translated
			box.Notes = apiMessages(p)
		}
	}
	return box
}

// FromOrderSource reports whether the merchant's shop failed to supply an order.
func FromOrderSource(err error) bool {
	p, ok := errors.AsType[*types.Problem](err)
	return ok && (p.Code == "ORDER_SOURCE_UNAVAILABLE" || p.Code == "ORDER_SOURCE_INVALID")
}

// rejectionTexts name the messages for client errors that are not about a field.
var rejectionTexts = map[string]string{
	"TOTP_LOCKED": "problem.locked", "PAST_NOT_KEPT": "problem.past",
	"IDEMPOTENCY_KEY_REUSED": "problem.stale", "CHANGED_MEANWHILE": "problem.stale", "CURSOR_INVALID": "problem.stale",
}

// newRejection describes a client error from its code, status and fields, in the user's language.
func newRejection(v *Visit, p *types.Problem) (title, detail string) {
	name := "problem.wrong"
	switch {
	case rejectionTexts[p.Code] != "":
		name = rejectionTexts[p.Code]
	case p.Status == http.StatusUnauthorized, p.Status == http.StatusForbidden:
		name = "problem.forbidden"
	case p.Status == http.StatusRequestEntityTooLarge:
		name = "problem.large"
	}
	var fields []string
	for _, m := range p.Errors {
		if message := v.invalidField(m.Location); message != "" && !slices.Contains(fields, message) {
			fields = append(fields, message)
		}
	}
	return v.Say(name), cmp.Or(strings.Join(fields, " "), v.Say(name+".detail"))
}

// invalidField is the message for the field at an API location such as body.owner.phone;
// "" if the field has no name in the catalogue.
func (v *Visit) invalidField(location string) string {
	for _, key := range slices.Backward(strings.Split(location, ".")) {
		key, _, _ = strings.Cut(key, "[")
		if name := "problem.field." + key; display.HasText(name) {
			return v.Say(name)
		}
		if display.HasText("column." + key) {
			return v.Say("problem.wrong.field", "field", explain.Header(v.Lang, "", key))
		}
	}
	return ""
}

// apiMessages are the API's validation messages, or its detail if there are none.
func apiMessages(p *types.Problem) (all []string) {
	for _, m := range p.Errors {
		all = append(all, m.Message)
	}
	if len(all) == 0 && p.Detail != "" {
		all = append(all, p.Detail)
	}
	return all
}

// Rule is a rule that stood in the way, as sentences of their own.
func (v *Visit) Rule(f *types.Failure) RuleBox {
	up := func(s string) string { return display.Capital(v.Lang, v.Local(s)) }
	what := f.What
	if template, _ := texts.In("en").Text("refusal." + f.Rule + ".what"); v.About.Profile.Name != "" && strings.Contains(template, "{merchant}") && v.Page.aboutMerchant() {
		failed := domain.Failure{Rule: domain.Rule(f.Rule), Name: f.Name, Limit: f.Limit, Used: f.Used, Asked: f.Asked, Unit: f.Unit, ResetsAt: *cmp.Or(f.ResetsAt, &time.Time{})}
		what = explain.Failure(v.Lang, failed, explain.Context{Merchant: v.ShopName(), Zone: v.Zone}).What // the API names it by its ID
	}
	if f.Name == "approval_percent" && display.IsZero(types.Money{Amount: f.Used}) { // the commonest wait; the page has the order and the amount
		what = v.Say("pay.over_share", "limit", f.Unit+" "+f.Limit)
	}
	return RuleBox{Title: up(explain.Title(v.Lang, domain.Rule(f.Rule))), What: up(what), Why: up(f.Why), Try: v.Advice(f)}
}

// lack is what somebody would need for a page, and who can give it.
type lack struct {
	Roles       []string // it is for these
	Permissions []string // that the person lacks, which the owner grants
	Switch      string   // where the person can choose another of their roles; "" if they have none
	Unbound     string   // the person's own role, which is needed for all merchants
}

// missing is what the person lacks for the page; nil for nothing.
func (v *Visit) missing() *lack {
	for _, op := range v.Page.Needs {
		if v.Can(op) {
			continue
		}
		e := access.Of(op)
		if role := domain.Role(v.Caller.Role); v.Caller.Merchant != "" && slices.Contains(e.Roles, role) && (e.Scope == access.Whole || slices.Contains(e.PlatformWide, role)) {
			return &lack{Unbound: v.Caller.Role}
		}
		var out lack
		if v.Caller.Role == string(domain.RoleAgent) && slices.Contains(e.Roles, domain.RoleAgent) {
			for _, p := range []string{domain.PermissionView, domain.PermissionInitiate, domain.PermissionExport} {
				if !slices.Contains(v.Caller.Permissions, p) && (e.Permission == "" || e.Permission == p) {
					out.Permissions = append(out.Permissions, p)
				}
			}
		}
		if len(out.Permissions) == 0 {
			for _, r := range e.Roles {
				out.Roles = append(out.Roles, string(r))
			}
		}
		return &out
	}
	return nil
}

// FitsSeveralOrders reports whether the API has found an order number ambiguous.
func FitsSeveralOrders(err error) bool {
	p, ok := errors.AsType[*types.Problem](err)
	return ok && p.Code == "ORDER_AMBIGUOUS"
}

// Local writes the amounts and times of a sentence from package explain as the rest of the page does.
func (v *Visit) Local(sentence string) string {
	return display.Amounts(strings.ReplaceAll(sentence, " ("+v.Zone.String()+")", ""))
}

// WrongField is a validation error about one field.
func (v *Visit) WrongField(field, name string, pairs ...any) error {
	text := v.Say(name, pairs...)
	return &Mistake{Text: text, Field: &htmlform.FieldError{Names: []string{field}, Text: text}}
}

// WrongAmount is a validation error about the amount field into which typed was entered.
func (v *Visit) WrongAmount(typed, name string, pairs ...any) error {
	text := v.Say(name, pairs...)
	return &Mistake{Text: text, Field: &htmlform.FieldError{Typed: strings.TrimSpace(typed), Text: text}}
}

// fieldErrors splits an error by field. It returns nil unless all of it is about fields.
func (v *Visit) fieldErrors(err error) (all []htmlform.FieldError) {
	if m, ok := errors.AsType[*Mistake](err); ok && m.Field != nil {
		return []htmlform.FieldError{*m.Field}
	}
	p, ok := errors.AsType[*types.Problem](err)
	if !ok {
		return nil
	}
	if len(p.Failures) > 0 {
		return v.refusedField(p)
	}
	for _, m := range p.Errors {
		names := strings.Split(m.Location, ".")
		slices.Reverse(names)
		all = append(all, htmlform.FieldError{Names: names, Text: v.InvalidValue(names[0], m)})
	}
	return all
}

// RejectsField reports whether err is the API's validation error about a field of the request body.
func RejectsField(err error, name string) bool {
	p, ok := errors.AsType[*types.Problem](err)
	return ok && slices.ContainsFunc(p.Errors, func(m types.Mistake) bool { return strings.TrimPrefix(m.Location, "body.") == name })
}

// InvalidValue is the message for a field that the API has rejected.
func (v *Visit) InvalidValue(name string, m types.Mistake) string {
	if v.Lang == explain.English && !display.HasText("problem.field."+name) { // more precise, but never translated
		return v.Say("problem.wrong.because", "why", m.Message)
	}
	if text := v.invalidField(m.Location); text != "" {
		return text
	}
	return v.Say("problem.wrong.value")
}

// restoreForm returns a rendered page with the submitted values and their errors in its form.
// Working on the page, not in each template, means that no field can be forgotten.
func (s *ScreenView) restoreForm(page []byte) ([]byte, error) {
	doc, err := html.Parse(bytes.NewReader(page))
	if err != nil {
		return nil, err
	}
	if s.submitted != nil {
		s.submitted.Refill(doc)
	}
	if s.invalid != nil {
		s.invalid.Place(doc)
	}
	var out bytes.Buffer
	err = html.Render(&out, doc)
	return out.Bytes(), err
}
