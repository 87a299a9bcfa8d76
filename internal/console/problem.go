package console

import (
	"cmp"
	"errors"
	"net/http"
	"slices"
	"strings"
	"time"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/client"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/auth/access"
	"github.com/amends-ledger/amends/internal/text/explain"
	"github.com/amends-ledger/amends/internal/text/texts"
)

// problemBox tells what is wrong and what to do, above a page or in place of it.
type problemBox struct {
	Title   string
	Detail  string
	Rules   []ruleBox
	Folded  []ruleBox // the failed rules that did not decide a refusal
	Notes   []string
	Request string // id to find it in the server's log
}

// ruleBox is a rule that stood against a request.
type ruleBox struct {
	Title string
	What  string
	Why   string
	Try   []step

	Approvable bool // alone, it would only need an approval
}

// mistake is something that a person typed and that no operation would take.
type mistake struct {
	text  string
	field *fieldError // nil if it is not about one field
	try   []step      // what to do instead, if that is on another page
}

func (m *mistake) Error() string { return m.text }

// wrong is a mistake, by the name of its text.
func (v *visit) wrong(name string, pairs ...any) error { return &mistake{text: v.say(name, pairs...)} }

// problem puts an error into words.
func (v *visit) problem(err error) *problemBox {
	var unknown *client.OutcomeUnknown
	var typed *mistake
	if errors.As(err, &unknown) {
		box := &problemBox{Title: v.say("problem.unknown"), Detail: v.say("problem.unknown.detail")}
		if p, ok := errors.AsType[*types.Problem](err); ok && hasText("problem."+p.Code) {
			box.Notes = []string{v.say("problem." + p.Code), v.say("problem." + p.Code + ".detail")}
		}
		return box
	}
	if errors.As(err, &typed) {
		if typed.try != nil {
			return &problemBox{Title: v.say("problem.refused"), Rules: []ruleBox{{What: typed.text, Try: typed.try}}}
		}
		return &problemBox{Title: typed.text}
	}
	p, ok := errors.AsType[*types.Problem](err)
	if !ok {
		return &problemBox{Title: v.say("problem.away"), Detail: v.say("problem.away.detail")}
	}
	box := &problemBox{Title: v.say("problem.refused"), Request: p.RequestID}
	box.Rules, box.Folded = v.refusalRules(p)
	if len(box.Rules) > 0 {
		box.Request = "" // it is a decision, not a fault
		return box
	}
	if name := "problem." + p.Code; hasText(name) {
		box.Title, box.Detail = v.say(name), v.say(name+".detail")
		if fromOrderSource(err) || fitsSeveralOrders(err) {
			box.Notes = []string{p.Detail}
		}
		if isPreparing(err) && v.Method == http.MethodPost { // the form may have stopped before its command, or after it
			box.Detail = v.say("problem.preparing.form")
		}
		if lag := p.Lag; lag != nil && lag.Wanted > 0 {
			box.Notes = []string{v.say("problem.progress", "percent", 100*lag.Position/lag.Wanted)}
			box.Request = "" // it is no fault
		}
		return box
	}
	switch {
	case p.Status == http.StatusNotFound:
		box.Title, box.Detail = v.say("problem.missing"), v.say("problem.missing.detail")
	case p.Status >= http.StatusInternalServerError:
		box.Title, box.Detail = v.say("problem.fault"), v.say("problem.fault.detail")
	default:
		box.Title, box.Detail = newRejection(v, p)
		if v.lang == explain.English { // the API's own messages are more precise, but never translated
			box.Notes = apiMessages(p)
		}
	}
	return box
}

// fromOrderSource reports whether the merchant's shop failed to supply an order.
func fromOrderSource(err error) bool {
	p, ok := errors.AsType[*types.Problem](err)
	return ok && (p.Code == "ORDER_SOURCE_UNAVAILABLE" || p.Code == "ORDER_SOURCE_INVALID")
}

// rejectionTexts name the messages for client errors that are not about a field.
var rejectionTexts = map[string]string{
	"TOTP_LOCKED": "problem.locked", "PAST_NOT_KEPT": "problem.past",
	"IDEMPOTENCY_KEY_REUSED": "problem.stale", "CHANGED_MEANWHILE": "problem.stale", "CURSOR_INVALID": "problem.stale",
}

// newRejection describes a client error from its code, status and fields, in the user's language.
func newRejection(v *visit, p *types.Problem) (title, detail string) {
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
	return v.say(name), cmp.Or(strings.Join(fields, " "), v.say(name+".detail"))
}

// invalidField is the message for the field at an API location such as body.owner.phone;
// "" if the field has no name in the catalogue.
func (v *visit) invalidField(location string) string {
	for _, key := range slices.Backward(strings.Split(location, ".")) {
		key, _, _ = strings.Cut(key, "[")
		if name := "problem.field." + key; hasText(name) {
			return v.say(name)
		}
		if hasText("column." + key) {
			return v.say("problem.wrong.field", "field", explain.Header(v.lang, "", key))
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

// rule is a rule that stood in the way, as sentences of their own.
func (v *visit) rule(f *types.Failure) ruleBox {
	up := func(s string) string { return capital(v.lang, v.local(s)) }
	what := f.What
	if template, _ := texts.In("en").Text("refusal." + f.Rule + ".what"); v.about.Profile.Name != "" && strings.Contains(template, "{merchant}") && v.page.aboutMerchant() {
		failed := domain.Failure{Rule: domain.Rule(f.Rule), Name: f.Name, Limit: f.Limit, Used: f.Used, Asked: f.Asked, Unit: f.Unit, ResetsAt: *cmp.Or(f.ResetsAt, &time.Time{})}
		what = explain.Failure(v.lang, failed, explain.Context{Merchant: v.shopName(), Zone: v.zone}).What // the API names it by its ID
	}
	if f.Name == "approval_percent" && isZero(types.Money{Amount: f.Used}) { // the commonest wait; the page has the order and the amount
		what = v.say("pay.over_share", "limit", f.Unit+" "+f.Limit)
	}
	return ruleBox{Title: up(explain.Title(v.lang, domain.Rule(f.Rule))), What: up(what), Why: up(f.Why), Try: v.advice(f)}
}

// lack is what somebody would need for a page, and who can give it.
type lack struct {
	Roles       []string // it is for these
	Permissions []string // that the person lacks, which the owner grants
	Switch      string   // where the person can choose another of their roles; "" if they have none
	Unbound     string   // the person's own role, which is needed for all merchants
}

// missing is what the person lacks for the page; nil for nothing.
func (v *visit) missing() *lack {
	for _, op := range v.page.needs {
		if v.can(op) {
			continue
		}
		e := access.Of(op)
		if role := domain.Role(v.caller.Role); v.caller.Merchant != "" && slices.Contains(e.Roles, role) && (e.Scope == access.Whole || slices.Contains(e.PlatformWide, role)) {
			return &lack{Unbound: v.caller.Role}
		}
		var out lack
		if v.caller.Role == string(domain.RoleAgent) && slices.Contains(e.Roles, domain.RoleAgent) {
			for _, p := range []string{domain.PermissionView, domain.PermissionInitiate, domain.PermissionExport} {
				if !slices.Contains(v.caller.Permissions, p) && (e.Permission == "" || e.Permission == p) {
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
