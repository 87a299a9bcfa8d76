package statements

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/projections/wallet"
)

// reconcileMarch takes files as "CLOSING; DAY AMOUNT [PAYOUT]; …", the oldest first, and entries as
// "DAY CATEGORY YUAN [PAYOUT]; …".
func reconcileMarch(t *testing.T, entries string, files ...string) types.BankReconciliation {
	t.Helper()
	stored, q := Originals{Dir: t.TempDir()}, BankQuery{Day: "2026-03-31", Currency: "CNY"}
	for i, file := range files {
		rows := strings.Split(file, ";")
		info := types.StatementFileInfo{Rail: "bank", Totals: []types.StatementTotals{{ClosingBalance: rows[0]}}}
		for _, row := range rows[1:] {
			f := append(strings.Fields(row), "")
			info.Movements = append(info.Movements, types.StatementMovement{Day: "2026-03-" + f[0], Amount: f[1], Reference: f[2]})
		}
		if _, err := stored.Put(t.Context(), types.StatementFileUpload{StatementFileInfo: info}, time.Date(2026, 4, 1+i, 0, 0, 0, 0, time.UTC)); err != nil {
			t.Fatal(err)
		}
	}
	accounts, err := stored.accounts(t.Context(), q)
	if err != nil {
		t.Fatal(err)
	}
	out, err := q.reconcile(accounts, func(each func(wallet.Entry) error) error {
		for row := range strings.SplitSeq(entries, ";") {
			f := append(strings.Fields(row), "")
			minor, _ := signedMinor(f[2], q.Currency)
			if err := each(wallet.Entry{Merchant: "m1", Day: "2026-03-" + f[0], Category: f[1], Amount: minor, Payout: f[3], Reference: f[0]}); err != nil {
				return err
			}
		}
		return nil
	})
	if err != nil {
		t.Fatal(err)
	}
	return out
}

func TestBankReconciliation(t *testing.T) {
	for _, c := range []struct{ name, entries, files, want string }{
		{"top-up in the opening balance", "02 top_up 100; 02 paid 5 A", "95; 02 -5 A", "0.00"},
		{"in transit at the first statement", "01 top_up 100; 01 paid 5 A; 01 paid 6 B", "89; 02 -5 A; 02 -6 B", "0.00"},
		{"opening balance never booked", "01 top_up 100; 02 paid 5 A", "125; 02 -5 A", "30.00"},
		{"overlapping files", "01 top_up 100; 02 paid 5 A; 03 paid 6 B", "89; 02 -5 A; 03 -6 B|95; 01 100; 02 -5 A", "0.00"},
		{"later part of a day", "02 top_up 100; 02 paid 5 A; 02 paid 6 B; 02 paid 7 C", "89; 02 100; 02 -5 A; 02 -6 B|82; 02 -6 B; 02 -7 C", "0.00"},
		{"earlier part of a day", "02 top_up 100; 02 paid 5 A; 02 paid 6 B", "89; 02 -6 B|95; 02 100; 02 -5 A", "0.00"},
		{"whole day after a part", "02 top_up 100; 02 paid 5 A; 02 returned 5 A", "95; 02 -5 A|100; 02 100; 02 -5 A; 02 5 A", "0.00"},
		{"corrected file", "01 top_up 100; 02 paid 5 A", "50; 02 -50 A|95; 02 -5 A", "0.00"},
		{"unreadable file", "01 top_up 100; 02 paid 5 A", "95; 02 -5 A|1; 03 1e9", "0.00"},
		{"missing file", "01 top_up 100; 02 paid 5 A; 03 paid 6 B", "100; 01 100|89; 03 -6 B", "-5.00, outstanding_payout A 5.00"},
		{"another payout of the same amount", "01 top_up 100; 03 paid 5 A", "95; 02 -5 B", "0.00, payout_difference B -5.00, outstanding_payout A 5.00"},
		{"one of two top-ups never arrived", "02 top_up 100; 09 top_up 100", "101; 01 1; 10 100", "0.00, unbooked_credit  1.00, outstanding_top_up 02 -100.00"},
		{"reversed top-up", "01 top_up 100; 02 top_up 9; 02 reversal 9", "100; 01 100", "0.00"},
		{"withdrawal and unknown debit", "01 top_up 100; 02 withdrawal 9", "82; 02 -9; 03 -9", "-9.00, unknown_debit  -9.00"},
	} {
		out := reconcileMarch(t, c.entries, strings.Split(c.files, "|")...)
		got := out.Unexplained.Amount
		for _, it := range slices.Concat(out.Items, out.Unknown) {
			got += fmt.Sprintf(", %s %s %s", it.Kind, it.Reference, it.Amount.Amount)
		}
		if got != c.want {
			t.Errorf("%s: %s, want %s", c.name, got, c.want)
		}
	}
}

// The movements of this file take several chunks.
func TestManyItemsAreSummed(t *testing.T) {
	out := reconcileMarch(t, "01 top_up 100", "40100"+strings.Repeat("; 02 1", 40_000))
	if n := len(out.Items); n != itemsListed+1 || out.Items[n-1].Amount.Amount != "39800.00" || out.Unexplained.Amount != "0.00" {
		t.Errorf("%d items, %s unexplained", n, out.Unexplained.Amount)
	}
}
