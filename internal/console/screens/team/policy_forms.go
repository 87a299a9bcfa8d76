package team

import (
	"cmp"
	"maps"
	"regexp"
	"slices"
	"strings"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/console/display"
	"github.com/amends-ledger/amends/internal/console/parts"
	"github.com/amends-ledger/amends/internal/console/shell"
	"github.com/amends-ledger/amends/internal/importer"
	"github.com/amends-ledger/amends/internal/policy"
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

// reasonCode matches the codes in a list of reasons.
var reasonCode = regexp.MustCompile(`[\w.-]+`)

// policyChanges is policy.Diff with reasons named by their labels.
func policyChanges(v *shell.Visit, was, is domain.Policy) []policy.Change {
	codes := slices.Concat(was.ReasonsAllowed, was.ReasonsDenied, is.ReasonsAllowed, is.ReasonsDenied)
	label := func(word string) string {
		if !slices.Contains(codes, word) {
			return word
		}
		return display.ReasonLabel(v.Lang, word, cmp.Or(is.ReasonLabels[word], was.ReasonLabels[word]))
	}
	only := func(these, others map[string]string) string {
		var labels []string
		for _, code := range slices.Sorted(maps.Keys(these)) {
			if these[code] != others[code] {
				labels = append(labels, these[code])
			}
		}
		return cmp.Or(strings.Join(labels, ", "), "–")
	}
	changes := policy.Diff(string(v.Lang), was, is)
	for i := range changes {
		switch c := &changes[i]; c.Key {
		case "reasons_allowed", "reasons_denied":
			c.Was, c.Is = reasonCode.ReplaceAllStringFunc(c.Was, label), reasonCode.ReplaceAllStringFunc(c.Is, label)
		case "approval_rules", "payee_source", "allowance_reason":
			c.Was, c.Is = valueOf(v, &was, c.Key), valueOf(v, &is, c.Key)
		case "reason_labels":
			c.Was, c.Is = only(was.ReasonLabels, is.ReasonLabels), only(is.ReasonLabels, was.ReasonLabels)
		}
	}
	return changes
}

// valueOf is one key of a policy in words.
func valueOf(v *shell.Visit, p *domain.Policy, key string) string {
	for _, line := range parts.Values(v, p) {
		if line.Key == key {
			return line.Value
		}
	}
	return "–"
}

// policyError describes a validation error in a policy document. The parser's messages are
// in English, so other languages get the line, the key and the values that the key accepts.
func policyError(v *shell.Visit, m policy.Mistake) string {
	if v.Lang == explain.English {
		return strings.TrimPrefix(m.String(), ":")
	}
	key := m.What // a message about a value starts with its key
	if end := strings.IndexAny(key, " :."); end >= 0 {
		key = key[:end]
	}
	expected := expectedValue(v, key)
	if expected == "" {
		return v.Say("policy.invalid.line", "line", m.Line)
	}
	return v.Say("policy.invalid", "line", m.Line, "key", key, "expected", expected)
}

// expectedValue describes the valid values of a policy key; "" for an unknown key.
func expectedValue(v *shell.Visit, key string) string {
	switch key {
	case "name":
		return v.Say("policy.expected.text")
	case "currency":
		return v.Say("problem.field.currency")
	case "payee_not_on_order":
		return v.Say("policy.expected.choice", "choices", strings.Join(domain.PayeeModes(), ", "))
	case "owner_self_approval":
		return v.Say("policy.expected.choice", "choices", strings.Join(domain.SelfApprovalModes(), ", "))
	case "payee_source":
		return v.Say("policy.expected.choice", "choices", strings.Join(domain.PayeeSources(), ", "))
	}
	keys := policy.Keys()
	i := slices.IndexFunc(keys, func(k policy.Key) bool { return k.Name == key })
	if i < 0 {
		return ""
	}
	switch k := keys[i]; k.Kind() {
	case policy.Count:
		least, most := k.Range()
		return v.Say("policy.expected.count", "least", least, "most", most)
	case policy.Rules:
		var rules []string
		for _, r := range domain.Overridable {
			rules = append(rules, string(r))
		}
		return v.Say("policy.expected.rules", "choices", strings.Join(rules, ", "))
	case policy.Labels:
		example, _, _ := strings.Cut(strings.Trim(k.Example, "{}"), ",")
		return v.Say("policy.expected.labels", "example", cmp.Or(example, "other: "+v.Label(explain.Reason, "other")))
	default:
		return v.Say("policy.expected." + string(k.Kind()))
	}
}
