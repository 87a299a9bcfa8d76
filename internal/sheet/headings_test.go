package sheet

import (
	"slices"
	"strings"
	"testing"

	"github.com/amends-ledger/amends/internal/sheet/columns"
)

func TestHeadingsHaveNoControlCharacters(t *testing.T) {
	t.Parallel()
	const heading, shown = "a\x1b[2J\u009b\u202e\ab", "a [2J b"
	mapped := func(heading string) *columns.Layout {
		return &columns.Layout{Columns: map[string][]string{"total": {heading}}}
	}
	for name, c := range map[string]struct {
		file string
		said *columns.Layout
		want string // the start of the first row or mistake
	}{
		"unused":                 {"order_no,total," + heading + "\nT1,5,x\n", nil, "order_no=T1 total=5"},
		"beside a missing one":   {"order_no," + heading + "\nT1,5\n", nil, "! 1:1"},
		"mapped as it is shown":  {"order_no," + heading + "\nT1,5\n", mapped(shown), "order_no=T1 total=5"},
		"mapped as the file has": {"order_no," + heading + "\nT1,5\n", mapped(heading), "order_no=T1 total=5"},
	} {
		rows, table := read(t, []byte(c.file), orderFields, Options{Said: c.said})
		if len(rows) != 1 || !strings.HasPrefix(rows[0], c.want) {
			t.Errorf("%s: %q", name, rows)
		}
		all := slices.Concat(rows, table.Passed.Unused)
		for _, c := range table.Header {
			all = append(all, c.Text)
		}
		if strings.ContainsAny(strings.Join(all, ""), "\x1b\u009b\u202e\a") || !strings.HasSuffix(columns.Headings(table.Header), shown) {
			t.Errorf("%s: %q", name, all)
		}
	}
}
