package cli

import (
	"bytes"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"testing"
	"time"
)

// BenchmarkScheduledImport reports the CPU time of importing a shop's export, and of importing it
// again five minutes later, when only changed_at differs. COMPARE_WITH names another amends, such
// as a release, whose first import is measured too.
func BenchmarkScheduledImport(b *testing.B) {
	first, again := writeExport(b, "10:00"), writeExport(b, "10:05")
	spent := map[string]time.Duration{}
	for b.Loop() {
		run := newImporter(b, "amends", "--next-within", "30m")
		spent["first"] += run(first)
		spent["again"] += run(again)
		if other := os.Getenv("COMPARE_WITH"); other != "" {
			spent["other"] += newImporter(b, other)(first)
		}
	}
	for name, cpu := range spent {
		b.ReportMetric(cpu.Seconds()/float64(b.N), name+"-cpu-s")
	}
	b.ReportMetric(spent["again"].Seconds()/spent["first"].Seconds(), "again/first")
}

// writeExport writes 100,000 orders of 30,000 customers, as the queries in deploy/shops give them.
func writeExport(b *testing.B, at string) string {
	text := bytes.NewBufferString("order_no\tstate\tcustomer\tpayee\ttotal\trefunded\tcurrency\tplaced_at\tcompleted_at\titem\tchanged_at\n")
	for i := range 100_000 {
		customer, payee, refunded := i*7919%30_000, "", 0
		if customer%2 == 1 {
			payee = fmt.Sprintf("wechat:oServiceAccount%013d", customer)
		}
		if i%20 == 0 {
			refunded = 5
		}
		placed := time.Date(2025, 11, 1, 0, 0, 20*i, 0, time.FixedZone("", 8*3600))
		fmt.Fprintf(text, "%s%06d\tcompleted\tuser-%d\t%s\t%d.00\t%d.00\tCNY\t%s\t%s\t龙井茶 %d 克\t2025-12-01T%s:00+08:00\n",
			placed.Format("20060102150405"), i, customer, payee, 20+i%300, refunded, placed.Format(time.RFC3339), placed.AddDate(0, 0, 3).Format(time.RFC3339), i%500, at)
	}
	name := filepath.Join(b.TempDir(), "orders.tsv")
	if err := os.WriteFile(name, text.Bytes(), 0o600); err != nil {
		b.Fatal(err)
	}
	return name
}

// newImporter makes a ledger. No server has it open, so an import's process does all the work.
func newImporter(b *testing.B, program string, flags ...string) func(file string) time.Duration {
	home := filepath.Join(b.TempDir(), "home")
	run := func(args ...string) time.Duration {
		cmd := exec.Command(program, append(args, "--home", home)...)
		out, err := cmd.CombinedOutput()
		if err != nil {
			b.Fatalf("%v\n%s", err, out)
		}
		return cmd.ProcessState.UserTime() + cmd.ProcessState.SystemTime()
	}
	run("merchant", "register", "m1", "--phone", "13800138000")
	return func(file string) time.Duration {
		return run(append([]string{"orders", "import", file, "--merchant", "m1"}, flags...)...)
	}
}
