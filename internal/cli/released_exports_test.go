package cli

import (
	"encoding/csv"
	"encoding/json"
	"fmt"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/amends-ledger/amends/internal/dev/test/compat"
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
				compat.Require(t, exportBreaks(kind, readExport(t, format, string(recorded)), readExport(t, format, output)))
			}
		})
	}
}

// exportTable is an export in either format. Only CSV has a header.
type exportTable struct {
	header []string
	rows   []map[string]any
}

func readExport(t *testing.T, format, text string) (table exportTable) {
	t.Helper()
	if format != "csv" {
		for line := range strings.Lines(text) {
			var row map[string]any
			check(t, json.Unmarshal([]byte(line), &row))
			table.rows = append(table.rows, row)
		}
		return table
	}
	records, err := csv.NewReader(strings.NewReader(text)).ReadAll()
	check(t, err)
	table.header = records[0]
	for _, record := range records[1:] {
		row := map[string]any{}
		for i, column := range table.header {
			row[column] = record[i]
		}
		table.rows = append(table.rows, row)
	}
	return table
}

// exportBreaks names a changed column as "KIND.COLUMN", and other rows or moved columns by the command.
func exportBreaks(kind string, released, now exportTable) (breaks []compat.Break) {
	command, changed := "amends export "+kind, map[string]string{}
	var kept []string
	for _, column := range released.header {
		if slices.Contains(now.header, column) {
			kept = append(kept, column)
		} else {
			changed[column] = "the column is gone"
		}
	}
	if !slices.Equal(kept, now.header[:len(kept)]) {
		breaks = append(breaks, compat.Break{Name: command, What: fmt.Sprintf("the columns were %q, and are %q", released.header, now.header)})
	}
	if len(released.rows) != len(now.rows) {
		breaks = append(breaks, compat.Break{Name: command, What: fmt.Sprintf("%s had %d rows, and has %d", kind, len(released.rows), len(now.rows))})
		released.rows = nil // they cannot be paired
	}
	for i, row := range released.rows {
		for column, want := range row {
			got, exists := now.rows[i][column]
			if !exists {
				changed[column] = "the column is gone"
			} else if diff := cmp.Diff(want, got); diff != "" {
				changed[column] = fmt.Sprintf("row %d (-released +now):\n%s", i+1, diff)
			}
		}
	}
	for _, column := range slices.Sorted(maps.Keys(changed)) {
		name := kind + "." + column
		breaks = append(breaks, compat.Break{Name: name, What: name + ": " + changed[column]})
	}
	return breaks
}

func TestExportBreaks(t *testing.T) {
	t.Parallel()
	for _, c := range []struct{ format, released, now, want string }{
		{"csv", "a,b\n1,2\n", "a,b,c\n1,2,3\n", ""},
		{"csv", "a,b\n1,2\n", "a,b\n1,3\n", "wallet.b"},
		{"csv", "a,b\n", "b\n", "wallet.a"},
		{"csv", "a,b\n1,2\n", "a,c,b\n1,3,2\n", "amends export wallet"},
		{"csv", "a,b\n1,2\n", "a,b\n", "amends export wallet"},
		{"jsonl", `{"a":1}`, `{"b":2,"a":1}`, ""},
		{"jsonl", `{"a":1,"b":null}`, `{"a":"1"}`, "wallet.a, wallet.b"},
	} {
		var names []string
		for _, b := range exportBreaks("wallet", readExport(t, c.format, c.released), readExport(t, c.format, c.now)) {
			names = append(names, b.Name)
		}
		if got := strings.Join(names, ", "); got != c.want {
			t.Errorf("from %q to %q breaks %q, want %q", c.released, c.now, got, c.want)
		}
	}
}
