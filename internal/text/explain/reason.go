package explain

import "slices"

// ReasonLabel is what people call a payout's reason, given the policy's label for it. A label
// that is the built-in one in any language is translated; the policy's own wording is kept.
func ReasonLabel(l Lang, code, policyLabel string) string {
	builtIn := slices.ContainsFunc(Langs(), func(in Lang) bool { return Label(in, Reason, code) == policyLabel })
	if policyLabel == "" || builtIn {
		return Label(l, Reason, code)
	}
	return policyLabel
}
