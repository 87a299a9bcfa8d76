package lint

import (
	"path"
	"regexp"
	"slices"
	"strings"
	"testing"
)

// TestSpeltNamesExist covers the files that checkTypeNames cannot: whatever looks like the name of
// an event or a command there must be one.
func TestSpeltNamesExist(t *testing.T) {
	tree, err := Load("../../../..")
	if err != nil {
		t.Fatal(err)
	}
	names := tree.typeNames()
	if !names["PayoutPaid"] || !names["RequestPayout"] {
		t.Fatalf("%s no longer registers types in the form that the rule reads", typeNamesFile)
	}
	// A quoted name, or one in a NATS subject or a CloudEvents type.
	spelt := regexp.MustCompile(`(?:"|amends\.events\.\*\.|io\.amends\.)((?:[A-Z]+[a-z]+){2,})(?:\.v\d+)?\\?"`)
	others := []string{"IsZero", "MarshalText", "NotSupportedError"}
	for _, f := range tree.Files {
		exempt := under(cannotUseDomain, f.Dir()) || slices.Contains(exportedConstants, f.Name) || f.Name == "internal/dispute/evidence/bundle/page.html"
		if !exempt || f.Test() || !slices.Contains([]string{".go", ".py", ".html"}, path.Ext(f.Name)) {
			continue
		}
		for i, line := range strings.Split(string(f.Text), "\n") {
			for _, m := range spelt.FindAllStringSubmatch(line, -1) {
				if !names[m[1]] && !slices.Contains(others, m[1]) {
					t.Errorf("%s:%d: %s is neither an event nor a command: correct it, or add it to others in this test", f.Name, i+1, m[1])
				}
			}
		}
	}
}
