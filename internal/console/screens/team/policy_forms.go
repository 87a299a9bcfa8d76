package team

import (
	"cmp"
	"maps"
	"slices"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/console/display"
	"github.com/amends-ledger/amends/internal/console/parts"
	"github.com/amends-ledger/amends/internal/console/shell"
	"github.com/amends-ledger/amends/internal/importer"
	"github.com/amends-ledger/amends/internal/text/explain"
)

// policyEdits are the forms of a policy's page, by action. Each changes only its own keys.
var policyEdits = map[string]func(*shell.Visit, *domain.Policy) error{
	"limits": setLimits, "reasons": setReasons, "payee": setPayeeSource, "eligibility": setEligibility,
}

// policyForms are their values, from the policy's latest version.
type policyForms struct {
	*domain.Policy
	Form     *display.Form
	Limits   *limitsForm
	Reasons  []reasonField
	Standing []standingField
	Sources  []string // the choices of how customers are paid
	Source   string
}

type reasonField struct {
	Code, Label string
	Allowed     bool
}

// standingField is a cooperation mode or an entity type, and the lists that may name it.
type standingField struct {
	Kind, Code           string
	eligible, ineligible *[]string
}

// Value is eligible, ineligible or "".
func (s standingField) Value() string {
	switch {
	case slices.Contains(*s.ineligible, s.Code):
		return "ineligible"
	case slices.Contains(*s.eligible, s.Code):
		return "eligible"
	}
	return ""
}

func newPolicyForms(v *shell.Visit, p *domain.Policy) *policyForms {
	sources := shell.SetMember(domain.PayeeSources(), linksByPlatform, !v.OneShop() || sourceOf(p) == linksByPlatform)
	return &policyForms{p, v.NewForm(), newLimitsForm(v, p), reasonFields(v, p), standingFields(p), sources, sourceOf(p)}
}

// editPolicy publishes the next version of a policy, after a confirmation of the changes, and returns to the page.
func editPolicy(v *shell.Visit, name string, change func(*shell.Visit, *domain.Policy) error) (any, error) {
	latest, err := v.API.Policy(v.Context(), name)
	if err != nil {
		return nil, err
	}
	p, err := shell.PolicyIn(&latest)
	if err == nil {
		err = applyEdit(v, &p, change)
	}
	d := &draft{Name: latest.Name}
	if err == nil {
		err = compareDraft(v, d, p)
	}
	if err != nil {
		return nil, err
	}
	err = publishDraft(v, d, p)
	if err != nil {
		return nil, err
	}
	return v.GoTo(v.URL.EscapedPath())
}

// applyEdit makes the changes of the submitted form in p.
func applyEdit(v *shell.Visit, p *domain.Policy, change func(*shell.Visit, *domain.Policy) error) (err error) {
	var e *shell.Edit
	if v.Action() == "limits" { // an agent's page has only the limits below its quota, which vary
		e, err = v.EditIn("limits", newLimitsForm(v, p))
	} else {
		e, err = v.Edit()
	}
	if err != nil {
		return err
	}
	return change(e.Form, p)
}

func reasonFields(v *shell.Visit, p *domain.Policy) (all []reasonField) {
	for _, code := range parts.Distinct(p.ReasonsAllowed, importer.Reasons, slices.Sorted(maps.Keys(p.ReasonLabels)), p.ReasonsDenied) {
		allowed := (len(p.ReasonsAllowed) == 0 || slices.Contains(p.ReasonsAllowed, code)) && !slices.Contains(p.ReasonsDenied, code)
		all = append(all, reasonField{code, display.Capital(v.Lang, explain.ReasonLabel(v.Lang, code, p.ReasonLabels[code])), allowed})
	}
	return all
}

// setReasons renames reasons, turns them on and off, and adds one. A reason that is off keeps its
// label, and stays in the form.
func setReasons(v *shell.Visit, p *domain.Policy) error {
	fields, allowed, listed := reasonFields(v, p), v.PostForm["reason"], len(p.ReasonsAllowed) > 0
	if p.ReasonLabels == nil {
		p.ReasonLabels = map[string]string{}
	}
	added := "custom_" + shell.HashOf(v.PostFormValue("key"))[:6] // the same if the form is sent again
	if v.Text("new_reason") != "" {
		fields = append(slices.DeleteFunc(fields, func(f reasonField) bool { return f.Code == added }), reasonField{Code: added})
		allowed = append(slices.Clip(allowed), added)
	}
	if !slices.ContainsFunc(fields, func(f reasonField) bool { return slices.Contains(allowed, f.Code) }) { // an empty list would allow any
		return v.Wrong("policy.reasons.none")
	}
	taken := map[string]bool{}
	for _, f := range fields {
		name, on := "label."+f.Code, slices.Contains(allowed, f.Code)
		if f.Code == added {
			name = "new_reason"
		}
		label := cmp.Or(v.Text(name), f.Label)
		if on && taken[domain.FoldWord(label)] { // a batch names reasons by their labels
			return v.WrongField(name, "policy.reasons.taken")
		}
		taken[domain.FoldWord(label)] = taken[domain.FoldWord(label)] || on
		if label != f.Label {
			p.ReasonLabels[f.Code] = label
		}
		if on == f.Allowed {
			continue
		}
		if p.ReasonsDenied = shell.SetMember(p.ReasonsDenied, f.Code, !on && !listed); listed {
			p.ReasonsAllowed = shell.SetMember(p.ReasonsAllowed, f.Code, on)
		}
	}
	return nil
}

// linksByPlatform is the choice of claim links that staff do not see.
const linksByPlatform = "platform"

func sourceOf(p *domain.Policy) string {
	if p.PayeeSource == domain.PayeeSourceClaim && !p.ClaimLinksToStaff {
		return linksByPlatform
	}
	return cmp.Or(p.PayeeSource, domain.PayeeSourceNone)
}

// setPayeeSource also settles who sends claim links. A change away from links leaves that as it is,
// because some may still have to be sent.
func setPayeeSource(v *shell.Visit, p *domain.Policy) error {
	switch source := v.PostFormValue("payee_source"); {
	case source == sourceOf(p):
	case source == domain.PayeeSourceClaim && p.PayeeNotOnOrder == domain.PayeeForbid:
		return v.WrongField("payee_source", "policy.source.forbidden")
	case source == domain.PayeeSourceClaim, source == linksByPlatform:
		p.PayeeSource, p.ClaimLinksToStaff = domain.PayeeSourceClaim, source != linksByPlatform
	default:
		p.PayeeSource = source
	}
	return nil
}

func standingFields(p *domain.Policy) (all []standingField) {
	for _, code := range parts.Distinct(display.KnownCodes["mode"], p.EligibleModes, p.IneligibleModes) {
		all = append(all, standingField{"mode", code, &p.EligibleModes, &p.IneligibleModes})
	}
	for _, code := range parts.Distinct(display.KnownCodes["entity"], p.EligibleTypes, p.IneligibleTypes) {
		all = append(all, standingField{"entity", code, &p.EligibleTypes, &p.IneligibleTypes})
	}
	return all
}

func setEligibility(v *shell.Visit, p *domain.Policy) error {
	for _, f := range standingFields(p) {
		if name := f.Kind + "." + f.Code; v.PostForm.Has(name) && v.Text(name) != f.Value() {
			*f.eligible = shell.SetMember(*f.eligible, f.Code, v.Text(name) == "eligible")
			*f.ineligible = shell.SetMember(*f.ineligible, f.Code, v.Text(name) == "ineligible")
		}
	}
	p.Rollout, p.SelfAfterSales, p.WalletRequired = v.Text("rollout") != "", v.Text("self_after_sales_required") != "", v.Text("wallet_required") != ""
	return nil
}
