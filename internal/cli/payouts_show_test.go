//go:build long

package cli

import (
	"context"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/amends-ledger/amends/domain"
)

// The story of a payout that waits ends with what it waits for now: arrears that hold it back, or
// another code, since a payout that shared its code has ended.
func TestShowSaysWhatNext(t *testing.T) {
	if testing.Short() {
		t.Skip("long: opens a ledger many times")
	}
	t.Parallel()
	var home, held string
	keepShop(t, func(ctx context.Context, s *shopkeeper) {
		home = s.k.Call.Home
		held = s.request(ctx, "o1", 1_00)
		s.do(ctx, domain.RolePlatform, domain.RecordArrears{Money: domain.Money{Minor: 5_00, Currency: "CNY"}, Reference: "b1"})
	})
	show := func(no string) string { return must(t, 0, "payouts", "show", no, "--home", home, "--merchant", "m1") }
	if out := show(held); !strings.Contains(out, "owes CNY 5.00") {
		t.Errorf("it does not say what holds it back:\n%s", out)
	}
	must(t, 0, "wallet", "arrears", "clear", "--reference", "b2", "--home", home, "--merchant", "m1")
	table := filepath.Join(t.TempDir(), "payouts.csv")
	if err := os.WriteFile(table, []byte("order_no,amount,reason\no2,30.00,shipping\no3,31.00,shipping\n"), 0o600); err != nil {
		t.Fatal(err)
	}
	must(t, 0, "payouts", "import", table, "--home", home, "--merchant", "m1")
	var all []string
	for _, order := range []string{"o2", "o3"} {
		out := must(t, 0, "payouts", "ls", "--order", order, "-o", "csv", "--home", home)
		no, _, _ := strings.Cut(out[strings.Index(out, "\n")+1:], ",")
		all = append(all, no)
	}
	must(t, 0, "cancel", all[0], "--home", home, "--merchant", "m1")
	if out := show(all[1]); !strings.Contains(out, "not valid: "+all[0]) || !strings.Contains(out, "amends resend "+all[1]+" --merchant m1 --home ") {
		t.Errorf("it does not say that the code is void:\n%s", out)
	}
}
