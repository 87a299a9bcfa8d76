package cli

import (
	"bytes"
	"context"
	"errors"
	"io/fs"
	"net/http"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"sync"
	"syscall"
	"testing"
	"time"

	"github.com/amends-ledger/amends/internal/backup"
	"github.com/amends-ledger/amends/internal/clock"
	"github.com/amends-ledger/amends/internal/config/datadir"
	"github.com/amends-ledger/amends/internal/config/settings"
	"github.com/amends-ledger/amends/internal/dev/test/poll"
	"github.com/amends-ledger/amends/internal/node"
	"github.com/amends-ledger/amends/internal/problem"
	"github.com/amends-ledger/amends/internal/storage/bucket/s3test"
	"github.com/amends-ledger/amends/internal/storage/lite"
)

// scrape reads /metrics, with a key from the moment that the ledger asks for one.
func (s *running) scrape() []byte {
	s.t.Helper()
	get := func() (int, []byte) { return s.ask("", "GET", "/metrics", "", "", "Authorization", s.scraper) }
	status, page := get()
	if status == http.StatusUnauthorized {
		key, _, _ := strings.Cut(s.verb(0, "token", "issue", "--subject", "prometheus", "--can", "read-metrics"), "\n")
		s.scraper = "Bearer " + key
		status, page = get()
	}
	if status != http.StatusOK {
		s.t.Fatalf("/metrics answers %d: %s", status, page)
	}
	return page
}

// metricMatches waits until a line of /metrics matches.
func (s *running) metricMatches(line string) {
	s.t.Helper()
	pattern := regexp.MustCompile("(?m)^" + line)
	s.until(line, func() bool { return pattern.Match(s.scrape()) })
}

func (s *running) payOrder(order int) string {
	s.t.Helper()
	payout := s.request(order)
	s.verb(problem.ExitOK, "confirm", payout, s.awaitCode(payout))
	s.paid(payout)
	return payout
}

func (s *running) awaitCode(payout string) string {
	s.t.Helper()
	s.until("the SMS of "+payout, func() bool { return strings.Contains(s.verb(problem.ExitOK, "inbox", "-o", "csv"), payout) })
	return s.code(payout)
}

func serveWithBackup(t *testing.T, h datadir.Home, address string) *running {
	t.Helper()
	if err := os.WriteFile(h.Path(settings.NodeFile), []byte("backup:\n  interval: 100ms\n"), 0o600); err != nil {
		t.Fatal(err)
	}
	return serveHome(t, h, "--nats", "off", "--backup-to", address)
}

// killAndRestore kills a service whose backup is current, and restores it from the address alone.
func killAndRestore(t *testing.T, s *running, address string, payouts ...string) (to string) {
	t.Helper()
	s.metricMatches("amends_backup_lag_events 0$")
	s.stop(syscall.SIGKILL)
	to = filepath.Join(t.TempDir(), "restored")
	must(t, 0, "restore", address, "--home", to, "--secrets", s.home.SecretsFile())
	must(t, 0, "fsck", "--home", to)
	for _, payout := range payouts {
		if out := must(t, 0, "payouts", "show", payout, "-o", "json", "--home", to); !strings.Contains(out, `"PAID"`) {
			t.Errorf("after the restore: %s", out)
		}
	}
	return to
}

func TestContinuousBackup(t *testing.T) {
	if testing.Short() {
		t.Skip("long: several processes")
	}
	t.Parallel()
	server := s3test.New(t)
	address := server.Address("shop")
	s := serveWithBackup(t, shopHome(t), address)
	s.metricMatches("amends_backup_lag_events 0$")
	server.SetDown(true)
	payout := s.request(1)
	s.metricMatches("amends_backup_failures_total [1-9]")
	s.metricMatches("amends_backup_lag_events [1-9]")
	server.SetDown(false)
	s.verb(problem.ExitOK, "confirm", payout, s.awaitCode(payout))
	s.paid(payout)
	killAndRestore(t, s, address, payout)
	for name, content := range server.Objects() {
		if name != "shop/ledger" && !bytes.HasPrefix(content, []byte("age-encryption.org/v1\n")) {
			t.Errorf("%s is not encrypted", name)
		}
	}

	other := datadir.Home(t.TempDir())
	if _, err := other.LoadSecrets(true); err != nil {
		t.Fatal(err)
	}
	to, secrets := filepath.Join(t.TempDir(), "restored"), s.home.SecretsFile()
	refused := func(exit int, code string, args ...string) {
		t.Helper()
		got, out, errs := here(t, append([]string{"restore", "--home", to}, args...)...)
		if _, err := os.Stat(to); got != exit || !strings.Contains(errs, code) || !errors.Is(err, fs.ErrNotExist) {
			t.Errorf("restore %v exits with %d, want %s and no directory (%v)\n%s%s", args, got, code, err, out, errs)
		}
	}
	refused(problem.ExitUsage, "USAGE", address)
	refused(problem.ExitConflict, "OTHER_LEDGER", address, "--secrets", other.SecretsFile())
	refused(problem.ExitNotFound, "NOT_FOUND", server.Address("empty"), "--secrets", secrets)
	oldest := strings.Split(strings.Split(must(t, 0, "backup", "ls", address, "--secrets", secrets, "-o", "csv"), "\n")[1], ",")[1]
	refused(problem.ExitIntegrity, "WOULD_LOSE", address, "--secrets", secrets, "--at", oldest)
	must(t, 0, "restore", address, "--home", to, "--secrets", secrets, "--at", oldest, "--accept-loss")
}

// With an interval of an hour, every upload but the first is one that a payment asked for.
func TestLonePayoutAddsOneUpload(t *testing.T) {
	if testing.Short() {
		t.Skip("long: several processes")
	}
	t.Parallel()
	server, h := s3test.New(t), shopHome(t)
	check(t, os.WriteFile(h.Path(settings.NodeFile), []byte("backup:\n  interval: 1h\n  strict: \"on\"\n"), 0o600))
	s := serveHome(t, h, "--nats", "off", "--backup-to", server.Address("shop"))
	uploads := func() (n int) {
		for name := range server.Objects() {
			n += strings.Count(name, "/data/")
		}
		return n
	}
	s.until("the first upload", func() bool { return uploads() == 1 })
	payout := s.payOrder(1)
	if n := uploads(); n != 2 {
		t.Errorf("the payout added %d uploads", n-1)
	}
	s.stop(syscall.SIGKILL)
	restored := filepath.Join(t.TempDir(), "restored")
	must(t, 0, "restore", server.Address("shop"), "--home", restored, "--secrets", h.SecretsFile())
	must(t, 0, "payouts", "show", payout, "--home", restored)
	if state, err := backup.ReadState(datadir.Home(restored)); err != nil || state.Restored == nil || state.Restored.UploadedFirst != "complete" {
		t.Errorf("the restored state is %+v, %v", state, err)
	}
}

func TestContinuousBackupToRealS3(t *testing.T) {
	if testing.Short() {
		t.Skip("long: several processes")
	}
	address := s3test.Real(t)("shop")
	s := serveWithBackup(t, shopHome(t), address)
	s.metricMatches("amends_backup_lag_events 0$")
	first := s.payOrder(1)
	s.stop(syscall.SIGTERM)
	s = serveWithBackup(t, s.home, address)
	killAndRestore(t, s, address, first, s.payOrder(2))
	must(t, 0, "backup", "verify", address, "--home", string(s.home))
}

// Restore points that are written while callers pay are consistent ledgers: the vault has every
// customer, and the rail's book no payment that the log lacks.
func TestContinuousBackupUnderWriters(t *testing.T) {
	if testing.Short() {
		t.Skip("long: restores several ledgers")
	}
	h, dest := shopAt(t), filepath.Join(t.TempDir(), "backups")
	liftLimits(t, h)
	at, err := time.Parse(time.RFC3339, morning)
	if err != nil {
		t.Fatal(err)
	}
	m, err := node.Open(t.Context(), h, node.Options{Clock: clock.NewManual(at)})
	if err != nil {
		t.Fatal(err)
	}
	defer m.Close()
	to, err := backup.OpenBucket(dest)
	if err != nil {
		t.Fatal(err)
	}
	points := clock.NewManual(at)
	shipper, err := m.Uploader(h).NewShipper(t.Context(), backup.Continuous{To: to, Keep: time.Hour, Clock: points})
	if err != nil {
		t.Fatal(err)
	}
	defer shipper.Close()
	ctx, stop := context.WithCancel(t.Context())
	var writers sync.WaitGroup
	defer writers.Wait()
	defer stop()
	for n := range 4 {
		writers.Go(func() { pay(ctx, m, n) })
	}
	var times []string
	for round := range 4 {
		poll.Until(t, "more payments", func() bool {
			totals, err := m.Bank.Totals(t.Context())
			return err == nil && totals["CNY"].Payments >= 12*(round+1)
		})
		times = append(times, points.Advance(time.Second).Format(time.RFC3339))
		if err := shipper.Sync(t.Context()); err != nil {
			t.Fatal(err)
		}
	}
	stop()
	for _, when := range times {
		restored := datadir.Home(filepath.Join(t.TempDir(), "restored"))
		must(t, 0, "restore", dest, "--home", string(restored), "--secrets", h.SecretsFile(), "--at", when, "--accept-loss")
		must(t, 0, "fsck", "--home", string(restored))
		must(t, 0, "request", "--order", "o1", "--amount", "0.10", "--reason", "quality", "--home", string(restored))
		must(t, 0, "fsck", "--home", string(restored))
	}
	readChanges := func() error { return lite.Exec(t.Context(), h.Vault(), `SELECT 1 FROM backup_changes`) }
	if err := errors.Join(readChanges(), backup.NoContinuousBackup(t.Context(), h)); err != nil || readChanges() == nil {
		t.Errorf("turning the backup off does not end the tracking of changes: %v", err)
	}
}
