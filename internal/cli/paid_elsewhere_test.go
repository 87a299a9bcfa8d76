package cli

import (
	"errors"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/amends-ledger/amends/internal/dev/test/projtest"
)

func TestPaidElsewhereOutlastsBackupAndRebuildOnPostgreSQL(t *testing.T) {
	if testing.Short() {
		t.Skip("long: starts PostgreSQL")
	}
	t.Parallel()
	home, sets, restored := shopAt(t), filepath.Join(t.TempDir(), "sets"), filepath.Join(t.TempDir(), "restored")
	views := projtest.PostgresURL(t)
	must(t, 0, "orders", "paid-elsewhere", "add", "--order", "o1", "--amount", "8.37", "--note", "packet", "--views", views, "--home", string(home))
	must(t, 0, "projections", "rebuild", "--views", views, "--home", string(home))
	must(t, 0, "backup", sets, "--home", string(home))
	must(t, 0, "restore", sets, "--secrets", home.SecretsFile(), "--home", restored)
	for dir, views := range map[string]string{string(home): views, restored: projtest.PostgresURL(t)} {
		listed, shown := must(t, 0, "orders", "ls", "--views", views, "--home", dir), must(t, 0, "orders", "show", "o1", "--views", views, "--home", dir)
		if !strings.Contains(listed, "8.37") || !strings.Contains(shown, "8.37 packet") {
			t.Errorf("%s has\n%s%s", dir, listed, shown)
		}
	}
}

// BenchmarkPaidElsewhereImport reports the CPU time of the whole command, on a ledger that has the orders.
func BenchmarkPaidElsewhereImport(b *testing.B) {
	for _, rows := range []int{3_000, 30_000} {
		b.Run(fmt.Sprint(rows), func(b *testing.B) {
			var spent time.Duration
			for b.Loop() {
				spent += importPastPayouts(b, rows)
			}
			b.ReportMetric(spent.Seconds()/float64(b.N), "cpu-s")
		})
	}
}

// importPastPayouts records a row on each of so many orders, whose numbers lack their #.
func importPastPayouts(b *testing.B, rows int) time.Duration {
	folder := b.TempDir()
	orders, past := []byte("order_no,customer,total,currency,state\n"), []byte("日期,订单号,金额,原因\n")
	for i := range rows {
		orders = fmt.Appendf(orders, "#%d,user-%d,128.00,CNY,completed\n", 10_000+i, i)
		past = fmt.Appendf(past, "2025/%d/%d,%d,%d.50,补差价\n", 1+i%12, 1+i%28, 10_000+i*7919%rows, 1+i%20)
	}
	if err := errors.Join(os.WriteFile(filepath.Join(folder, "orders.csv"), orders, 0o600), os.WriteFile(filepath.Join(folder, "past.csv"), past, 0o600)); err != nil {
		b.Fatal(err)
	}
	run := func(line string) time.Duration {
		cmd := exec.Command("amends", strings.Fields(line+" --home home")...)
		cmd.Dir = folder
		if out, err := cmd.CombinedOutput(); err != nil {
			b.Fatalf("%v\n%s", err, out)
		}
		return cmd.ProcessState.UserTime() + cmd.ProcessState.SystemTime()
	}
	run("merchant register m1 --phone 13800138000")
	run("orders import orders.csv --merchant m1")
	return run("orders paid-elsewhere import past.csv")
}
