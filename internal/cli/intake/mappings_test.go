package intake

import (
	"fmt"
	"io"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"

	"github.com/amends-ledger/amends/internal/books/statementfile"
	"github.com/amends-ledger/amends/internal/cli/call"
	"github.com/amends-ledger/amends/internal/cli/print"
	"github.com/amends-ledger/amends/internal/text/texts"
)

// readStatement returns a file's lines and totals, or the places of its mistakes.
func readStatement(t *testing.T, home, text string, flags tableFlags) (got []string) {
	t.Helper()
	const payout = "P2V7K9M4X1QRT8WY6ZJ3N"
	name := filepath.Join(t.TempDir(), "s.csv")
	if err := os.WriteFile(name, []byte(strings.ReplaceAll(text, "$P", payout)), 0o600); err != nil {
		t.Fatal(err)
	}
	a := &App{Call: &call.Call{Printer: print.Printer{Err: io.Discard, Out: io.Discard, Env: func(string) string { return "" }, Words: texts.In("en")}, Home: home}}
	file, err := a.take(name, statementfile.Form, flags)
	if err != nil {
		t.Fatal(err)
	}
	defer file.Close()
	b := &statementfile.Statement{File: file}
	if err := b.Read(); err != nil {
		for _, m := range file.Mistakes.First {
			got = append(got, strings.TrimSpace(fmt.Sprintf("! line %d %s", m.Line, m.Column)))
		}
		return got
	}
	for _, r := range b.Rows {
		l := r.Parse("CNY", time.UTC)
		got = append(got, strings.TrimSpace(fmt.Sprintln(strings.ReplaceAll(l.Reference, payout, "$P"), l.Outcome, l.Money, l.SettledAt.Format("01-02"))))
	}
	for _, sum := range b.Totals() {
		got = append(got, fmt.Sprintf("-%s +%s fees %s", sum.Debits, sum.Credits, sum.Fees))
	}
	return got
}

// A mapping reads a file the same way as a flag, by its saved name, and when it is detected.
func TestStatementMappings(t *testing.T) {
	both := []string{"$P paid USD 12.30 12-01", "$P returned USD 12.30 12-02", "-12.30 +12.30 fees 0.00"}
	for name, test := range map[string]struct {
		columns, file string
		want          []string
	}{
		"signed":                     {"reference=Memo,amount=Sum,settled_at=Day", "Day,Sum,Memo,currency\n2026-12-01,-12.30,$P,USD\n2026-12-02,12.30,$P,USD\n", both},
		"two sides":                  {"reference=Memo,out=Dr,in=Cr,settled_at=Day,currency==USD", "Day,Dr,Cr,Memo,status\n2026-12-01,12.30,-,$P,Completed\n2026-12-02,-,12.30,$P,Posted\n", both},
		"direction":                  {"reference=Memo,amount=Sum,direction=DC,settled_at=Day,currency==USD", "Day,DC,Sum,Memo\n2026-12-01,D,12.30,$P\n2026-12-02,C,12.30,$P\n", both},
		"outcomes":                   {"reference=Memo,amount=Sum,settled_at=Day", "Day,Sum,Memo,status\n2026-12-01,12.30,$P,failed\n", []string{"$P failed CNY 12.30 12-01"}},
		"unsigned":                   {"reference=Memo,amount=Sum", "Sum,Memo\n12.30,$P\n", []string{"! line 2 Sum"}},
		"no amount":                  {"reference=Memo,settled_at=Day", "Day,Memo\n2026-12-01,$P\n", []string{"! line 1"}},
		"one outcome for both signs": {"reference=Memo,amount=Sum,outcome==paid", "Sum,Memo\n-12.30,$P\n+12.30,$P\n", []string{"! line 3 Sum"}},
	} {
		t.Run(name, func(t *testing.T) {
			home := t.TempDir()
			for _, flags := range []tableFlags{{columns: test.columns, keep: "mine"}, {columns: "mine"}, {}} {
				if diff := cmp.Diff(test.want, readStatement(t, home, test.file, flags)); diff != "" {
					t.Errorf("%+v: %s", flags, diff)
				}
			}
		})
	}
}
