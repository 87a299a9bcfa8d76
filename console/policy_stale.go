package console

import (
	"maps"
	"net/http"
	"net/url"
	"slices"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/domain"
)

// originalField has the values that a form was shown with. They tell what the person changed
// from what somebody else has changed since.
const originalField = "original"

// policyCheckboxes are absent from a submitted form unless they are ticked.
var policyCheckboxes = []string{"reason", "firm", "rollout", "self_after_sales_required", "wallet_required"}

// policyFields returns what the forms of a policy submit if nobody touches them.
func (v *visit) policyFields(p *domain.Policy) url.Values {
	fields := url.Values{"payee_source": {sourceOf(p)}}
	tick := func(name, value string, on bool) {
		if on {
			fields.Add(name, value)
		}
	}
	for _, f := range v.limitFields(p) {
		fields.Set(f.Name, f.Value)
	}
	for _, f := range v.reasonFields(p) {
		fields.Set("label."+f.Code, f.Label)
		tick("reason", f.Code, f.Allowed)
	}
	for _, f := range standingFields(p) {
		fields.Set(f.Kind+"."+f.Code, f.Value())
	}
	tick("firm", "yes", !approvable(p, "amount_max"))
	tick("rollout", "yes", p.Rollout)
	tick("self_after_sales_required", "yes", p.SelfAfterSales)
	tick("wallet_required", "yes", p.WalletRequired)
	return fields
}

// withCurrentFields returns the visit with the policy's current value in each field that the person left alone.
func (v *visit) withCurrentFields(p *domain.Policy) *visit {
	return v.withUntouched(v.policyFields(p), policyCheckboxes...)
}

// originalOf is the originalField of an action's form. A rejected form is shown as it was sent, so it keeps its own.
func (v *visit) originalOf(action string, current url.Values) string {
	if sent := v.PostFormValue(originalField); sent != "" && v.action() == action {
		return sent
	}
	return current.Encode()
}

// withUntouched is withCurrentFields for any form.
func (v *visit) withUntouched(current url.Values, checkboxes ...string) *visit {
	original, err := url.ParseQuery(v.PostFormValue(originalField))
	if err != nil || len(original) == 0 {
		return v
	}
	merged := maps.Clone(v.PostForm)
	for name, sent := range v.PostForm {
		if slices.Equal(sent, original[name]) {
			merged[name] = current[name]
		}
	}
	for _, name := range checkboxes {
		ticked := slices.Clone(current[name])
		for _, value := range slices.Concat(original[name], v.PostForm[name]) {
			was, is := slices.Contains(original[name], value), slices.Contains(v.PostForm[name], value)
			if was != is {
				ticked = setMember(ticked, value, is)
			}
		}
		merged[name] = ticked
	}
	updated := *v
	updated.Request = v.Clone(v.Context())
	updated.Form, updated.PostForm = merged, merged
	return &updated
}

// checkResubmitted rejects a form that was saved before, and is now sent with other values. merged is what
// withUntouched made of it. That can equal the first submission, whose response is then repeated.
func (v *visit) checkResubmitted(merged *visit, replayed bool) error {
	for name, values := range merged.PostForm {
		if replayed && !slices.Equal(slices.Sorted(slices.Values(values)), slices.Sorted(slices.Values(v.PostForm[name]))) {
			return &types.Problem{Status: http.StatusUnprocessableEntity, Code: "IDEMPOTENCY_KEY_REUSED"}
		}
	}
	return nil
}
