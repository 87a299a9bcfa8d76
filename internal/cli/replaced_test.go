//go:build long

package cli

import (
	"syscall"
	"testing"
)

func TestReplacedServerStopsWithoutBackupFlag(t *testing.T) {
	if testing.Short() {
		t.Skip("long: several processes")
	}
	t.Parallel()
	l := newBankedLedger(t, "100.00")
	original, originalTokens, bucket := l.home, l.owners(), l.path("bucket")
	pay := func(key string, flags ...string) {
		t.Helper()
		tokens, s := l.owners(), l.serve(flags...)
		_, err := l.request(l.client(s, tokens, "m1"), key, "10.00")
		check(t, err)
		l.requireBalanced(s, tokens)
		s.stop(syscall.SIGTERM)
	}
	pay("original", "--backup-to", bucket)
	l.home = l.path("restored")
	l.run(0, "restore", bucket, "--secrets", l.path("home/secrets.json"))
	l.run(0, "recover", "--resume")
	pay("successor", "--backup-to", bucket)
	pay("backup turned off") // the writer itself may do that

	l.home = original
	s := l.serve()
	if _, err := l.request(l.client(s, originalTokens, "m1"), "replaced", "10.00"); problemCode(err) != "REPLACED" {
		t.Errorf("a request to the replaced server: %v", err)
	}
	if s.stop(syscall.SIGTERM); l.orders.Load() != 3 {
		t.Errorf("the bank received %d orders, want 3", l.orders.Load())
	}
}
