package acceptance

import (
	"bytes"
	"encoding/json"
	"fmt"
	"slices"
	"testing"
	"time"
)

// orders is how many the shop has. Each payout is CNY 10.00 for the next one.
const orders = 10

// shop is a ledger with one merchant, and what the test knows that it has paid.
type shop struct {
	*installation
	payouts []string // their numbers
}

// setUp creates a ledger whose log is at an address. Each command is a process of its own.
func setUp(t *testing.T, store string) *shop {
	s := &shop{installation: install(t)}
	s.run("policy", "publish", s.write("policy.yaml", s.run("policy", "show", "--template")), "--store", store)
	s.run("merchant", "register", "m1", "--name", "Shop", "--mode", "POP-SOP", "--phone", "13800138000", "--self-after-sales", "--wallet-open")
	s.run("service", "open", "--agreement", "1.1")
	s.run("wallet", "credit", "500.00", "--reference", "top-up")
	table := []byte("order_no,customer,total,currency,placed_at\n")
	for n := range orders {
		table = fmt.Appendf(table, "o%d,buyer-%[1]d,300.00,CNY,%s\n", n, time.Now().Add(-time.Hour).UTC().Format(time.RFC3339))
	}
	s.run("orders", "import", s.write("orders.csv", table), "--merchant", "m1")
	return s
}

// request asks for the payout of an order, under a key that is the same each time.
func (s *shop) request(order int) string {
	s.t.Helper()
	var receipt struct {
		No string `json:"payout_no"`
	}
	no := fmt.Sprint("o", order)
	s.decode(&receipt, "request", "--order", no, "--amount", "10.00", "--reason", "shipping", "--idempotency-key", "payout-"+no)
	return receipt.No
}

// payWithCode makes the next payout, and confirms it with the code from the demo inbox.
func (s *shop) payWithCode() {
	s.t.Helper()
	no := s.request(len(s.payouts))
	var inbox []struct{ Code string }
	if s.decode(&inbox, "inbox"); len(inbox) != 1 {
		s.t.Fatalf("the inbox has %d codes, want 1", len(inbox))
	}
	s.run("confirm", no, inbox[0].Code)
	s.awaitPaid(no)
}

// pay makes the next payout, which needs no code.
func (s *shop) pay() {
	s.t.Helper()
	s.awaitPaid(s.request(len(s.payouts)))
}

func (s *shop) awaitPaid(no string) {
	s.t.Helper()
	if events := s.run("payouts", "watch", no, "-o", "jsonl"); !bytes.Contains(events, []byte(`"PayoutPaid"`)) {
		s.t.Fatalf("payout %s is not paid:\n%s", no, events)
	}
	s.payouts = append(s.payouts, no)
}

// checkBooks compares the wallet with the payouts, after a retry of the first that must pay nothing.
func (s *shop) checkBooks() {
	s.t.Helper()
	if again := s.request(0); again != s.payouts[0] {
		s.t.Fatalf("the first idempotency key gives payout %s, want %s", again, s.payouts[0])
	}
	type wallet struct{ Available, Held, Paid string }
	paid := 10 * len(s.payouts)
	want := []wallet{{fmt.Sprintf("%d.00", 500-paid), "0.00", fmt.Sprintf("%d.00", paid)}}
	var got []wallet
	if s.decode(&got, "wallet", "show"); !slices.Equal(got, want) {
		s.t.Fatalf("wallets: got %+v, want %+v", got, want)
	}
}

// export writes payouts into a file, and fails unless it has exactly these, all paid.
func (s *shop) export(file string, want []string, args ...string) {
	s.t.Helper()
	s.run(append([]string{"export", "payouts", "-f", file}, args...)...)
	var got []string
	for line := range bytes.Lines(s.read(file)) {
		var row struct {
			No     string `json:"payout_no"`
			Status string
		}
		if s.must(json.Unmarshal(line, &row)); row.Status != "PAID" {
			s.t.Errorf("%s: payout %s is %s", file, row.No, row.Status)
		}
		got = append(got, row.No)
	}
	if !slices.Equal(got, want) {
		s.t.Fatalf("%s has payouts %v, want %v", file, got, want)
	}
}

// token issues a token of a role that is bound to no merchant.
func (s *shop) token(role, subject string) string {
	s.t.Helper()
	var issued struct{ Token string }
	s.decode(&issued, "token", "issue", "--role", role, "--subject", subject)
	return issued.Token
}
