//go:build long

package cli

import (
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"syscall"
	"testing"

	"github.com/amends-ledger/amends/internal/problem"
)

// The period after a backup has a payment, a reissued claim link and a suspension.
func TestRecoveryErrsOnTheSafeSide(t *testing.T) {
	if testing.Short() {
		t.Skip("long: runs a bank and several processes")
	}
	t.Parallel()
	l := newBankedLedger(t, "100.00")
	old := l.home
	settings := func() {
		check(t, os.WriteFile(filepath.Join(l.home, "amends.yaml"), []byte("claims:\n  url: https://pay.example\n"), 0o600))
	}
	settings()
	claim := regexp.MustCompile(`P[0-9A-Z]{20}`).FindString(l.run(0, "request", "--merchant", "m1", "--amount", "1.00", "--reason", "shipping"))
	l.run(0, "user", "invite", "auditor", "eve", "--merchant", "-")
	l.run(0, "backup", l.path("sets"), "--with-secrets")
	check(t, copyFolder(l.path("older"), filepath.Join(old, "log")))
	tokens, s := l.owners(), l.serve()
	paid, err := l.request(l.client(s, tokens, "m2"), "lost", "2.00")
	check(t, err)
	s.until("the bank has paid", func() bool { return len(bankBook(t, l.path("bank.jsonl"))) == 1 })
	s.stop(syscall.SIGKILL)
	check(t, os.Remove(filepath.Join(old, "serve.sock")))
	check(t, copyFolder(l.path("crashed"), old))
	l.run(0, "service", "suspend", "--merchant", "m2")
	l.run(0, "user", "rm", "auditor", "eve")
	restore := func(name string) {
		l.home = l.path(name)
		l.run(0, "restore", l.path("sets"))
		settings()
	}

	// The old log is appended whole, once, and its links stay valid.
	restore("whole")
	if out := l.run(0, "recover", "--events", old, "-o", "jsonl"); !strings.Contains(out, `"appended_events"`) || !strings.Contains(out, "auditor/eve") {
		t.Errorf("nothing was appended, or the removed role is not named: %s", out)
	}
	if out := l.run(0, "recover", "--events", old, "--resume", "-o", "jsonl"); strings.Contains(out, `"appended_events"`) || strings.Contains(out, "revoke_link") {
		t.Errorf("the second run changed something: %s", out)
	}
	if events := l.run(0, "events", "ls", "-o", "jsonl"); !strings.Contains(events, "ServiceSuspended") || !strings.Contains(events, `"o-lost"`) {
		t.Errorf("the log lacks the suspension or the payout's order: %s", events)
	}
	l.run(0, "fsck")

	// Without it, a payment is shown before it is booked, and open links are revoked.
	restore("bare")
	if out := l.run(0, "doctor", "-o", "csv"); !strings.Contains(out, "\nrecovery,") {
		t.Errorf("doctor does not report recovery mode: %s", out)
	}
	l.run(problem.ExitRefused, "recover", "--merchant", "m2", "--resume")
	if out := l.run(0, "payouts", "ls", "-o", "csv"); strings.Contains(out, paid.PayoutNo) {
		t.Errorf("a payment was booked before it was shown: %s", out)
	}
	if out := l.run(0, "recover", "--merchant", "m2", "--resume", "-o", "csv"); !strings.Contains(out, "book,m2,"+paid.PayoutNo) || !strings.Contains(out, "revoke_link,m1,"+claim) {
		t.Errorf("want a booking and a revoked link: %s", out)
	}

	// The lost period may have issued and revoked any of the following links.
	l.run(0, "payouts", "link", claim, "--reissue", "--merchant", "m1")
	issued := regexp.MustCompile(`"link_no":(\d+)`).FindAllStringSubmatch(l.run(0, "events", "ls", "-o", "jsonl"), -1)
	if number := issued[len(issued)-1][1]; len(number) < len("100") {
		t.Errorf("the reissued link has the number %s", number)
	}

	// An older copy of the log is noticed after a crash, when no checkpoint covers the payment.
	l.home = l.path("crashed")
	check(t, os.RemoveAll(filepath.Join(l.home, "log")))
	check(t, copyFolder(filepath.Join(l.home, "log"), l.path("older")))
	l.run(problem.ExitIntegrity, "wallet", "show", "--merchant", "m2")
	l.run(problem.ExitIntegrity, "doctor")
}
