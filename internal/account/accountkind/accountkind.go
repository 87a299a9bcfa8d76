// Package accountkind has the kinds of account that the rails of an embedding program add to the
// built-in ones. It serves only the program's own calls of rails.ParseAccount and Account.Check, which
// take no ledger. A ledger never consults it.
package accountkind

import (
	"fmt"
	"regexp"
	"slices"
	"sync"
)

var (
	declared sync.Map
	valid    = regexp.MustCompile(`^[a-z][a-z0-9_-]{0,31}$`)
)

// Declare adds those of a rail's kinds that are not built in.
func Declare(kinds, builtin []string) error {
	for _, kind := range kinds {
		if !valid.MatchString(kind) {
			return fmt.Errorf("invalid account kind %q: use up to 32 lowercase letters, digits and hyphens", kind)
		}
		if !slices.Contains(builtin, kind) {
			declared.Store(kind, true)
		}
	}
	return nil
}

// Declared lists the kinds that were added.
func Declared() (kinds []string) {
	for kind := range declared.Range {
		kinds = append(kinds, kind.(string))
	}
	return kinds
}
