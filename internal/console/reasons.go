package console

import (
	"cmp"
	"maps"
	"regexp"
	"slices"
	"strings"

	"github.com/amends-ledger/amends/client"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/importer"
	"github.com/amends-ledger/amends/internal/policy"
	"github.com/amends-ledger/amends/internal/text/explain"
	"github.com/amends-ledger/amends/internal/text/texts"
)

// nextPolicy is the policy that decides the merchant's next request: the latest version, which
// the merchant adopts only with that request. It is fetched once for a page.
func (v *visit) nextPolicy() (*domain.Policy, error) {
	if v.deciding != nil {
		return v.deciding, nil
	}
	var p domain.Policy
	published, err := v.api.Policy(v.Context(), v.about.Profile.Policy)
	if err == nil {
		p, err = policyIn(&published)
	}
	if err != nil && !client.IsNotFound(err) { // a merchant may name a policy that is not published yet
		return nil, err
	}
	v.deciding = &p
	return v.deciding, nil
}

// reasonName is the label of a reason code under the merchant's policy. On a page about all merchants, it is
// the label that their policies agree on.
func reasonName(v *visit, code string) string {
	if v.reasonLabels == nil {
		v.reasonLabels = fetchReasonLabels(v)
	}
	return reasonLabel(v.lang, code, v.reasonLabels[code])
}

// fetchReasonLabels ignores errors: the catalog's label is better than no page.
func fetchReasonLabels(v *visit) map[string]string {
	labels := map[string]string{}
	if v.merchant.ID() != "" {
		if p, err := v.nextPolicy(); err == nil {
			maps.Copy(labels, p.ReasonLabels)
		}
		return labels
	}
	all, _ := v.api.Policies(v.Context())
	for _, published := range all.Policies {
		p, _ := policyIn(&published)
		for code, label := range p.ReasonLabels {
			if other, seen := labels[code]; seen && other != label {
				label = ""
			}
			labels[code] = label
		}
	}
	return labels
}

// reasonLabel prefers the everyday word for a built-in reason to the label that exports must keep.
func reasonLabel(lang explain.Lang, code, policyLabel string) string {
	label := explain.ReasonLabel(lang, code, policyLabel)
	if short, ok := texts.In(string(lang)).Text("short.label.reason." + code); ok && strings.EqualFold(label, explain.Label(lang, explain.Reason, code)) {
		label = short
	}
	return capital(lang, label)
}

// reasonOption is a reason in a form.
type reasonOption struct{ Code, Label string }

func reasonOptions(v *visit, codes []string) (all []reasonOption) {
	for _, code := range codes {
		all = append(all, reasonOption{code, reasonName(v, code)})
	}
	return all
}

// allowedReasons are the codes that the merchant's policy accepts.
func allowedReasons(v *visit) ([]string, error) {
	policy, err := v.nextPolicy()
	if err != nil {
		return nil, err
	}
	return importer.ReasonsOf(policy), nil
}

// reasonCode matches the codes in a list of reasons.
var reasonCode = regexp.MustCompile(`[\w.-]+`)

// policyChanges is policy.Diff with reasons named by their labels.
func policyChanges(v *visit, was, is domain.Policy) []policy.Change {
	codes := slices.Concat(was.ReasonsAllowed, was.ReasonsDenied, is.ReasonsAllowed, is.ReasonsDenied)
	label := func(word string) string {
		if !slices.Contains(codes, word) {
			return word
		}
		return reasonLabel(v.lang, word, cmp.Or(is.ReasonLabels[word], was.ReasonLabels[word]))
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
	changes := policy.Diff(string(v.lang), was, is)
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
func valueOf(v *visit, p *domain.Policy, key string) string {
	for _, line := range values(v, p) {
		if line.Key == key {
			return line.Value
		}
	}
	return "–"
}

// reasonsInView is how many reasons Pay shows without a further tap.
const reasonsInView = 4

var commonReasons = []string{domain.ReasonPriceDifference, domain.ReasonShipping, domain.ReasonQuality}

// isUsual holds for every reason of a shop that has few, or none of the common ones.
func (p *payView) isUsual(r reasonOption) bool {
	isCommon := func(r reasonOption) bool { return slices.Contains(commonReasons, r.Code) }
	return isCommon(r) || r.Code == p.Reason || len(p.Reasons) <= reasonsInView || !slices.ContainsFunc(p.Reasons, isCommon)
}

// UsualReasons are in view on the Pay form.
func (p *payView) UsualReasons() []reasonOption {
	return slices.DeleteFunc(slices.Clone(p.Reasons), func(r reasonOption) bool { return !p.isUsual(r) })
}

// RareReasons are folded.
func (p *payView) RareReasons() []reasonOption {
	return slices.DeleteFunc(slices.Clone(p.Reasons), p.isUsual)
}
