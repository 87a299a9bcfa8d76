// Package testenv keeps the settings of a developer's shell out of tests.
package testenv

import (
	"os"
	"strings"
)

// Clear removes the AMENDS_ variables, except those that select tests and their size. Call it in
// TestMain just before m.Run, so that a process that a test starts keeps what the test gave it.
func Clear() {
	for _, line := range os.Environ() {
		name, _, _ := strings.Cut(line, "=")
		forTests := strings.HasPrefix(name, "AMENDS_TEST_") || name == "AMENDS_TORTURE"
		if strings.HasPrefix(name, "AMENDS_") && !forTests {
			_ = os.Unsetenv(name) // it fails only for an invalid name
		}
	}
}
