// Package accountkind has the kinds of account that an embedding program's rail adds to the built-in
// ones. They are known to the whole process, because accounts are parsed where no rail is at hand.
// A rail still pays only the kinds that it lists.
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

// Declared reports whether a kind is a program's own.
func Declared(kind string) bool {
	_, ok := declared.Load(kind)
	return ok
}
