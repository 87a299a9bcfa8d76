package testpolicy

import (
	"strings"

	"github.com/amends-ledger/amends/internal/policy"
)

// Short returns a policy file that has only the limits of text.
func Short(text string) string {
	var lifted strings.Builder
	for _, k := range policy.Keys() {
		hasDefault := k.BuiltIn == 0 && k.DefaultValue("CNY") != policy.None
		if hasDefault && !strings.Contains("\n"+text, "\n"+k.Name+":") {
			lifted.WriteString(k.Name + ": " + policy.None + "\n")
		}
	}
	return text + lifted.String()
}
