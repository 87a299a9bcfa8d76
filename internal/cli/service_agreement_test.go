package cli

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/amends-ledger/amends/internal/problem"
)

func TestSingleShopMeetsNoMarketplace(t *testing.T) {
	t.Parallel()
	dir := t.TempDir()
	run := func(exit int, line string, wanted ...string) string {
		t.Helper()
		code, out, errs := here(t, append(strings.Fields(line), "--home", filepath.Join(dir, "ledger"))...)
		if code != exit {
			t.Fatalf("amends %s exits with %d, want %d\n%s%s", line, code, exit, out, errs)
		}
		for _, want := range wanted {
			if !strings.Contains(out+errs, want) {
				t.Errorf("amends %s does not print %q:\n%s%s", line, want, out, errs)
			}
		}
		return out
	}
	run(problem.ExitOK, "merchant register m1 --phone 13800138000")
	run(problem.ExitUsage, "service open", "--agreement 1.1", "amends service open --show-agreement")
	run(problem.ExitOK, "service open --show-agreement --lang zh-Hans", readPage(t, "internal/policy/agreement/texts/1.1.zh-Hans.md"))
	run(problem.ExitOK, "service open --show-agreement --agreement 1 -o json", `"version": "1"`)
	if events := run(problem.ExitOK, "events ls -o jsonl", "MerchantRegistered"); strings.Contains(events, "AgreementAccepted") {
		t.Errorf("reading the agreement has accepted it:\n%s", events)
	}

	run(problem.ExitOK, "service open --agreement 1.1 --lang zh-Hans")
	shown := run(problem.ExitOK, "policy show standard", "shipping: 补运费")
	if strings.Contains(shown, "eligible_") {
		t.Errorf("the policy has a marketplace's rules on eligibility:\n%s", shown)
	}

	file := filepath.Join(dir, "policy.yaml")
	check(t, os.WriteFile(file, []byte(strings.Replace(shown, `"1.1"`, "ours-2", 1)), 0o600))
	run(problem.ExitOK, "policy publish "+file)
	run(problem.ExitUsage, "service open", "--agreement ours-2")
}
