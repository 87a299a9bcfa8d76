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

// NextPolicy is the policy that decides the merchant's next request: the latest version, which
// the merchant adopts only with that request. It is fetched once for a page.
func (v *Visit) NextPolicy() (*domain.Policy, error) {
	if v.Deciding != nil {
		return v.Deciding, nil
	}
	var p domain.Policy
	published, err := v.API.Policy(v.Context(), v.About.Profile.Policy)
	if err == nil {
		p, err = PolicyIn(&published)
	}
	if err != nil && !client.IsNotFound(err) { // a merchant may name a policy that is not published yet
		return nil, err
	}
	v.Deciding = &p
	return v.Deciding, nil
}

// ReasonName is the label of a reason code under the merchant's policy. On a page about all merchants, it is
// the label that their policies agree on.
func ReasonName(v *Visit, code string) string {
	if v.ReasonLabels == nil {
		v.ReasonLabels = fetchReasonLabels(v)
	}
	return ReasonLabel(v.Lang, code, v.ReasonLabels[code])
}

// fetchReasonLabels ignores errors: the catalog's label is better than no page.
func fetchReasonLabels(v *Visit) map[string]string {
	labels := map[string]string{}
	if v.Merchant.ID() != "" {
		if p, err := v.NextPolicy(); err == nil {
			maps.Copy(labels, p.ReasonLabels)
		}
		return labels
	}
	all, _ := v.API.Policies(v.Context())
	for _, published := range all.Policies {
		p, _ := PolicyIn(&published)
		for code, label := range p.ReasonLabels {
			if other, seen := labels[code]; seen && other != label {
				label = ""
			}
			labels[code] = label
		}
	}
	return labels
}

// ReasonLabel prefers the everyday word for a built-in reason to the label that exports must keep.
func ReasonLabel(lang explain.Lang, code, policyLabel string) string {
	label := explain.ReasonLabel(lang, code, policyLabel)
	if short, ok := texts.In(string(lang)).Text("short.label.reason." + code); ok && strings.EqualFold(label, explain.Label(lang, explain.Reason, code)) {
		label = short
	}
	return Capital(lang, label)
}

// ReasonOption is a reason in a form.
type ReasonOption struct{ Code, Label string }

// ReasonOptions labels reason codes for a form.
func ReasonOptions(v *Visit, codes []string) (all []ReasonOption) {
	for _, code := range codes {
		all = append(all, ReasonOption{code, ReasonName(v, code)})
	}
	return all
}

// AllowedReasons are the codes that the merchant's policy accepts.
func AllowedReasons(v *Visit) ([]string, error) {
	policy, err := v.NextPolicy()
	if err != nil {
		return nil, err
	}
	return importer.ReasonsOf(policy), nil
}

// reasonCode matches the codes in a list of reasons.
var reasonCode = regexp.MustCompile(`[\w.-]+`)

// policyChanges is policy.Diff with reasons named by their labels.
func policyChanges(v *Visit, was, is domain.Policy) []policy.Change {
	codes := slices.Concat(was.ReasonsAllowed, was.ReasonsDenied, is.ReasonsAllowed, is.ReasonsDenied)
	label := func(word string) string {
		if !slices.Contains(codes, word) {
			return word
		}
		return ReasonLabel(v.Lang, word, cmp.Or(is.ReasonLabels[word], was.ReasonLabels[word]))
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
func valueOf(v *Visit, p *domain.Policy, key string) string {
	for _, line := range Values(v, p) {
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
func (p *payView) isUsual(r ReasonOption) bool {
	isCommon := func(r ReasonOption) bool { return slices.Contains(commonReasons, r.Code) }
	return isCommon(r) || r.Code == p.Reason || len(p.Reasons) <= reasonsInView || !slices.ContainsFunc(p.Reasons, isCommon)
}

// UsualReasons are in view on the Pay form.
func (p *payView) UsualReasons() []ReasonOption {
	return slices.DeleteFunc(slices.Clone(p.Reasons), func(r ReasonOption) bool { return !p.isUsual(r) })
}

// RareReasons are folded.
func (p *payView) RareReasons() []ReasonOption {
	return slices.DeleteFunc(slices.Clone(p.Reasons), p.isUsual)
}
