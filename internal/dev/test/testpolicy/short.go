package testpolicy

import (
	"strings"

	"github.com/amends-ledger/amends/internal/policy"
)

// Short returns a policy file that has only the limits of text, for the binary that has printed the
// template. Up to 0.11.0, an omitted protection is off, and the value none is invalid.
func Short(text, template string) string {
	if !strings.Contains(template, "# A protection: ") {
		return text
	}
	var lifted strings.Builder
	for _, k := range policy.Keys() {
		if !k.Protects || strings.Contains("\n"+text, "\n"+k.Name+":") {
			continue
		}
		value := policy.None
		if k.Kind() == policy.Flag {
			value = "false"
		}
		lifted.WriteString(k.Name + ": " + value + "\n")
	}
	return text + lifted.String()
}
