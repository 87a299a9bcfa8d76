package cli

import (
	"encoding/csv"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
)

// An export may gain fields, and columns at its end, but keeps the values that the last release wrote.
// internal/dev/test/compat/record-exports stores those.
func TestReleasedExports(t *testing.T) {
	if testing.Short() {
		t.Skip("long: opens a ledger many times")
	}
	t.Parallel()
	exports := released(t, "", "exports")
	for release := range releases {
		t.Run(release, func(t *testing.T) {
			t.Parallel()
			home := released(t, release, "home")
			files, err := os.ReadDir(filepath.Join(exports, release))
			check(t, err)
			for _, file := range files {
				recorded, err := os.ReadFile(filepath.Join(exports, release, file.Name()))
				check(t, err)
				kind, format, _ := strings.Cut(file.Name(), ".")
				output := succeeds(t, home, "export", kind, "--format", format, "-f", "-")
				if format == "csv" {
					requireColumns(t, file.Name(), string(recorded), output)
				} else {
					requireRows(t, file.Name(), string(recorded), output)
				}
			}
		})
	}
}

func requireColumns(t *testing.T, label, recorded, output string) {
	t.Helper()
	want, err := csv.NewReader(strings.NewReader(recorded)).ReadAll()
	check(t, err)
	got, err := csv.NewReader(strings.NewReader(output)).ReadAll()
	check(t, err)
	for i, row := range got {
		got[i] = row[:min(len(row), len(want[0]))]
	}
	if diff := cmp.Diff(want, got); diff != "" {
		t.Errorf("%s (-released +now):\n%s", label, diff)
	}
}
