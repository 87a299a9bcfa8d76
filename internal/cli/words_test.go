//go:build long

package cli

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/amends-ledger/amends/internal/demo"
	"github.com/amends-ledger/amends/internal/problem"
	"github.com/amends-ledger/amends/internal/text/explain"
)

// Every command that a refusal suggests runs once its placeholders are filled in. It may be
// refused, but it lacks no argument or flag.
func TestRemediesAreCommands(t *testing.T) {
	if testing.Short() {
		t.Skip("long: exhaustive")
	}
	t.Parallel()
	home, file := shopHome(t), filepath.Join(t.TempDir(), "orders.csv")
	if err := os.WriteFile(file, []byte("order_no,customer,total,currency,state,placed_at\no1,c1,10.00,CNY,paid,2026-01-01\n"), 0o600); err != nil {
		t.Fatal(err)
	}
	values := map[string]string{
		"AGENT": demo.Agent, "MERCHANT": demo.Shop, "PHONE": "13900139002", "ORDER": "o1", "FILE": file,
		"ACTOR": "agent/" + demo.Agent, "AMOUNT": "5", "REASON": "shipping", "VERSION": "1", "PAYOUT": "P0000000000000000000000",
		"POLICY": "builtin-CNY", "--FIELD": "--name",
	}
	if code, _, errs := amends(t, 0, "refund", "observe", "--order", "o1", "--amount", "6", "--reference", "REFERENCE", "--home", string(home)); code != problem.ExitOK {
		t.Fatalf("record a refund to correct: %s", errs)
	}
	lines := explain.Commands()
	if len(lines) < 20 {
		t.Fatalf("%d command lines", len(lines))
	}
	for _, line := range lines {
		args := strings.Fields(strings.TrimPrefix(line, "amends "))
		for i, word := range args {
			if value, ok := values[word]; ok {
				args[i] = value
			}
		}
		if code, _, errs := amends(t, 0, append(args, "--home", string(home))...); code == problem.ExitUsage {
			t.Errorf("%s: %s", line, errs)
		}
	}
}
