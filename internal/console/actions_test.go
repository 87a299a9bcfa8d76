package console

import (
	"os"
	"path/filepath"
	"strconv"
	"strings"
	"testing"

	"github.com/amends-ledger/amends/internal/dev/test/consoletest"
)

func TestEveryActionHasItsRow(t *testing.T) {
	t.Parallel()
	exists := map[string]bool{}
	for _, p := range consoletest.AllPages() {
		actions := p.Actions
		if actions == nil && p.Post != nil {
			actions = []string{consoletest.AnyAction}
		}
		for _, action := range actions {
			exists[p.Name+" "+action] = true
			if n := len(consoletest.RowsOf(p.Name, action)); n != 1 {
				t.Errorf("%s %s has %d rows in actionRows, want 1", p.Name, action, n)
			}
		}
	}
	acceptance, err := os.ReadFile(filepath.FromSlash("../dev/test/acceptance/defaults_actions_test.go"))
	if err != nil {
		t.Fatal(err)
	}
	for _, row := range consoletest.ActionRows {
		for action := range strings.FieldsSeq(row.Actions) {
			if !exists[row.Page+" "+action] {
				t.Errorf("%s has no action %s", row.Page, action)
			}
		}
		if row.PlayedBy != "" && !strings.Contains(string(acceptance), strconv.Quote(row.PlayedBy)+":") {
			t.Errorf("%s %s: sameActions has no row %q", row.Page, row.Actions, row.PlayedBy)
		}
	}
}
