package cli

import (
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	"github.com/amends-ledger/amends/internal/app/problem"
)

// Each case edits the example, as a shop would.
func TestImportWarnsOfIncompleteHistory(t *testing.T) {
	if testing.Short() {
		t.Skip("long: several processes")
	}
	t.Parallel()
	for name, c := range map[string]struct{ file, old, new, warning string }{
		"the example":      {"plan.yaml", "", "", ""},
		"a larger history": {"past-payouts.csv", "12.30", "90000.00", ""},
		"a small wallet":   {"plan.yaml", "1000000.00", "6.00", "refused rows: 1."},
		"an unknown order": {"past-payouts.csv", "10002", "10003", "refused rows: 1."},
		"its own reason":   {"past-payouts.csv", "shipping", "运费", "运费"},
		"no customers":     {"plan.yaml", "  customer: customer\n", "", "payouts.customer"},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			dir := t.TempDir()
			write := exec.CommandContext(t.Context(), "amends", "backfill", "--example")
			write.Dir = dir
			check(t, write.Run())
			file := filepath.Join(dir, c.file)
			text, err := os.ReadFile(file)
			check(t, err)
			if !strings.Contains(string(text), c.old) {
				t.Fatalf("%s lacks %q", c.file, c.old)
			}
			check(t, os.WriteFile(file, []byte(strings.Replace(string(text), c.old, c.new, 1)), 0o600))

			for _, command := range []string{"simulate", "backfill"} {
				code, _, errs := amends(t, 0, command, filepath.Join(dir, "plan.yaml"), "--home", filepath.Join(dir, "ledger"), "--lang", "en")
				warns := strings.Contains(string(errs), "! ")
				if code != problem.ExitOK || warns != (c.warning != "") || !strings.Contains(string(errs), c.warning) {
					t.Errorf("%s exits with %d and prints %q, want %q", command, code, errs, c.warning)
				}
			}
		})
	}
}
