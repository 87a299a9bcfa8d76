//go:build long

package cli

import (
	"encoding/json"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/config/connection"
	"github.com/amends-ledger/amends/internal/config/datadir"
	"github.com/amends-ledger/amends/rails"
)

// A restore loses the claims of two payouts, one of them with a corrected account. Recovery books
// both payments, so that neither link can be claimed again, and leaves the third payout waiting.
func TestRecoveryOfClaims(t *testing.T) {
	if testing.Short() {
		t.Skip("long: runs a bank and several processes")
	}
	l := newBankedLedger(t, "100.00")
	check(t, os.WriteFile(filepath.Join(l.home, "amends.yaml"), []byte("claims:\n  url: https://pay.example\n"), 0o600))
	var payouts []string
	for _, amount := range []string{"1.00", "2.00", "3.00"} {
		out := l.run(0, "request", "--merchant", "m1", "--amount", amount, "--reason", "shipping")
		payouts = append(payouts, regexp.MustCompile(`P[0-9A-Z]{20}`).FindString(out))
	}
	l.run(0, "backup", l.path("sets"), "--with-secrets")

	connected, err := connection.Read(datadir.Home(l.home).Connections())
	check(t, err)
	bank, err := connected[0].Open(nil)
	check(t, err)
	references := []string{payouts[0], payouts[1] + "R2", ""}
	for i, reference := range references[:2] {
		_, err := bank.Pay(t.Context(), rails.Payment{
			Reference: reference, Merchant: "m1", Money: domain.Money{Minor: int64(i+1) * 100, Currency: "CNY"},
			Account: rails.Account{Kind: rails.KindBank, ID: "6222021111229876", Name: "Bea Li"},
		})
		check(t, err)
	}

	l.home = l.path("restored")
	l.run(0, "restore", l.path("sets"))
	l.run(0, "recover", "--resume")
	for i, want := range []string{"PAID", "PAID", "AUTHORIZED"} {
		var records []struct {
			Status  string
			RailRef string `json:"rail_ref"`
		}
		check(t, json.Unmarshal([]byte(l.run(0, "payouts", "ls", "--search", payouts[i], "-o", "json")), &records))
		if len(records) != 1 || records[0].Status != want || records[0].RailRef != references[i] {
			t.Errorf("payout %d is %+v, want %s under %q", i, records, want, references[i])
		}
	}
	if breaks := l.run(0, "breaks", "ls", "-o", "json"); strings.Contains(breaks, `"break"`) {
		t.Errorf("breaks are open: %s", breaks)
	}
}
