//go:build long

package cli

import (
	"encoding/json"
	"os"
	"path/filepath"
	"strings"
	"syscall"
	"testing"
	"time"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/internal/demo"
)

// A dispute gets its receipt from the next server that runs, and its statement line once that is
// imported, also after a restart. The continuous backup has all files.
func TestDisputeGetsItsEvidence(t *testing.T) {
	if testing.Short() {
		t.Skip("starts three servers")
	}
	t.Parallel()
	h, dir := shopHome(t), t.TempDir()
	s := serveHome(t, h, "--nats", "off")
	no := s.payOrder(1)
	s.stop(syscall.SIGTERM)
	s.verb(0, "disputes", "open", no, "--why", "never got it")

	var all types.Attachments
	await := func(receipt, line string) {
		t.Helper()
		s.until("the receipt is "+receipt+" and the statement line "+line, func() bool {
			_, body := s.ask("platform", "GET", shopPayouts+"/"+no+"/attachments", "", "")
			check(t, json.Unmarshal(body, &all))
			return all.Receipt.Status == receipt && all.StatementLine.Status == line
		})
	}
	s = serveHome(t, h, "--nats", "off")
	await(types.ReceiptAttached, types.ReceiptUnavailable)
	s.stop(syscall.SIGTERM)

	address, statement, now := filepath.Join(dir, "backup"), filepath.Join(dir, "statement.csv"), time.Now()
	s = serveWithBackup(t, h, address)
	check(t, os.WriteFile(statement, []byte("reference,outcome,amount,rail_id\n"+no+",paid,12.30,\n"), 0o600))
	s.verb(0, "statement", "import", statement, "--rail", "sandbox", "--merchant", demo.Shop,
		"--from", all.Attachments[0].AttachedAt.Add(-time.Hour).Format(time.RFC3339), "--to", now.Add(time.Hour).Format(time.RFC3339))
	await(types.ReceiptAttached, types.ReceiptAttached)
	if len(all.Attachments) != 2 {
		t.Errorf("attached %+v", all.Attachments)
	}
	if status, body := s.ask("agent", "POST", shopPayouts+"/"+no+"/attachments", "", "%PDF-"+strings.Repeat("large", 1<<20-1)); status != 201 {
		t.Fatalf("%d %s", status, body)
	}
	restored := killAndRestore(t, s, address)
	for name, want := range map[string]string{"receipt": "SANDBOX RECEIPT", "statement_line": `"12.30"`} {
		if got := must(t, 0, "attachments", "get", no, name, "-f", "-", "--home", restored); !strings.Contains(got, want) {
			t.Errorf("the restored %s is %q", name, got)
		}
	}
	if report := must(t, 0, "fsck", "--home", restored); !strings.Contains(report, "3 files, all checksums valid") {
		t.Error(report)
	}
}
