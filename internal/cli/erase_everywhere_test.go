//go:build long

package cli

import (
	"bytes"
	"encoding/json"
	"io/fs"
	"os"
	"path/filepath"
	"strings"
	"syscall"
	"testing"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/internal/demo"
	"github.com/amends-ledger/amends/internal/problem"
)

// holding are the files below a folder that have a text in them, in any page of theirs: also
// in those that a database has given up, and in its write-ahead log.
func holding(t *testing.T, folder string, texts ...string) (names []string) {
	t.Helper()
	err := filepath.WalkDir(folder, func(name string, d fs.DirEntry, err error) error {
		if err != nil || !d.Type().IsRegular() {
			return err
		}
		b, err := os.ReadFile(name)
		for _, text := range texts {
			if bytes.Contains(bytes.ToLower(b), []byte(text)) {
				names = append(names, strings.TrimPrefix(name, folder+"/")+" has "+text)
			}
		}
		return err
	})
	if err != nil {
		t.Fatal(err)
	}
	return names
}

// TestErasedIsNowhere: after an erasure no file of the ledger has the value, while the service
// runs and after it; what was exported before goes on to be proved.
func TestErasedIsNowhere(t *testing.T) {
	if testing.Short() {
		t.Skip("long: several processes")
	}
	t.Parallel()
	h := shopHome(t)
	s := serveHome(t, h)
	const account, payee = "forget.me@example.com", "2088123456789012"
	order := `{"total":{"amount":"80.00","currency":"CNY"},"placed_at":"2026-11-01T00:00:00Z","customer_account":"` + account + `","payee":"alipay:` + payee + `"}`
	if status, b := s.ask("platform", "PUT", "/v1/merchants/"+demo.Shop+"/orders/forget-1", "", order); status >= 300 {
		t.Fatalf("%d %s", status, b)
	}
	status, b := s.ask("agent", "POST", shopPayouts, "forget", `{"order_no":"forget-1","money":{"amount":"1.00","currency":"CNY"},"reason":"shipping"}`)
	if status != 201 {
		t.Fatalf("%d %s", status, b)
	}
	var receipt types.PayoutReceipt
	if err := json.Unmarshal(b, &receipt); err != nil {
		t.Fatal(err)
	}
	payout := receipt.PayoutNo
	dir := t.TempDir()
	key, shown := filepath.Join(dir, "ledger.key"), filepath.Join(dir, "shown.txt")
	if err := os.WriteFile(key, []byte(s.verb(problem.ExitOK, "audit", "key")), 0o600); err != nil {
		t.Fatal(err)
	}
	s.verb(problem.ExitOK, "audit", "bundle", "--payout", payout, "-f", shown, "--reveal", "--why", "a court asks", "--merchant", demo.Shop)
	if len(holding(t, dir, account)) != 1 || len(holding(t, string(h), account)) == 0 {
		t.Fatal("the value was nowhere before")
	}
	s.verb(problem.ExitOK, "cancel", payout, "--merchant", demo.Shop)
	s.verb(problem.ExitOK, "erase", "--payout", payout, "--why", "asked to be forgotten", "--confirm", "--merchant", demo.Shop)
	for _, name := range holding(t, string(h), account, payee) {
		t.Errorf("while it is served, %s", name)
	}
	s.verb(problem.ExitOK, "audit", "bundle", "--payout", payout, "-f", filepath.Join(dir, "later.txt"), "--reveal", "--why", "a court asks again", "--merchant", demo.Shop)
	s.verb(problem.ExitOK, "export", "payouts", "--file", filepath.Join(dir, "later.csv"))
	for _, name := range holding(t, dir, account, payee) {
		if !strings.HasPrefix(name, "shown.txt") {
			t.Errorf("made after the erasure, %s", name)
		}
	}
	s.stop(syscall.SIGTERM)
	for _, name := range holding(t, string(h), account, payee) {
		t.Errorf("after it was served, %s", name)
	}
	if said := s.verb(problem.ExitOK, "verify", shown, "--key", key); !strings.Contains(said, "is "+account+": ") {
		t.Errorf("the old proof says\n%s", said)
	}
}
