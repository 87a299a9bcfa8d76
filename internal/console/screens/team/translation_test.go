package team

import (
	"strings"
	"testing"

	"github.com/amends-ledger/amends/internal/console/shell"
	"github.com/amends-ledger/amends/internal/dev/test/consoletest"
	"github.com/amends-ledger/amends/internal/policy"
)

// An invalid value of any policy key is explained by what that key accepts.
func TestPolicyErrorsAreTranslated(t *testing.T) {
	t.Parallel()
	for _, k := range policy.Keys() {
		_, _, mistakes := policy.Parse("", []byte("name: a\ncurrency: CNY\n"+k.Name+": [[]]\n"))
		if len(mistakes) == 0 {
			t.Fatalf("%s accepts a nested list", k.Name)
		}
		for _, lang := range consoletest.Chinese {
			got := policyError((&shell.Visit{Lang: lang}), mistakes[0])
			if !strings.Contains(got, k.Name) || strings.Contains(got, "policy.expected") || consoletest.EnglishPhrase.MatchString(got) {
				t.Errorf("%s: %s became %q", lang, mistakes[0], got)
			}
		}
	}
}
