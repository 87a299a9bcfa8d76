// Package printtest checks what a package of verbs lists and shows.
package printtest

import (
	"testing"

	"github.com/amends-ledger/amends/internal/cli/print"
	"github.com/amends-ledger/amends/internal/text/explain"
)

// unheaded are members that stand in no table.
var unheaded = map[string]bool{
	"failures": true, "dry_run": true, "policy": true, "events": true, "warnings": true, "next": true, "open": true, "released": true,
}

// Headings checks that what is shown in Chinese has Chinese headings. shown has one value of
// each type, or several, by the name that headings of the same key are told apart by.
func Headings(t *testing.T, shown map[string][]any) {
	t.Helper()
	for name, all := range shown {
		for _, v := range all {
			members, err := print.Members(v)
			if err != nil || len(members) == 0 {
				t.Fatalf("%T has %d members: %v", v, len(members), err)
			}
			for _, m := range members {
				for _, l := range explain.Langs() {
					if !unheaded[m.Name] && explain.Column(l, name, m.Name) == m.Name && l != explain.English {
						t.Errorf("%s: %q of %T has no heading (listing %q)", l, m.Name, v, name)
					}
				}
			}
		}
	}
}
