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
	"github.com/amends-ledger/amends/internal/policy"
)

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
