package reconcile

import (
	"errors"
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/eventstore"
	"github.com/amends-ledger/amends/projections/wallet"
)

// reconcileMarch takes files as "CLOSING; DAY AMOUNT [PAYOUT|fee|reversal]; …", the oldest first and without
// a period, as earlier releases stored them. Entries are "DAY CATEGORY YUAN [PAYOUT]; …".
func reconcileMarch(t *testing.T, entries string, files ...string) types.BankReconciliation {
	t.Helper()
	stored, q := Originals{Dir: t.TempDir()}, BankQuery{Day: "2026-03-31", Currency: "CNY"}
	for i, file := range files {
		rows := strings.Split(file, ";")
		info := types.StatementFileInfo{Rail: "bank", Totals: []types.StatementTotals{{ClosingBalance: rows[0]}}}
		for _, row := range rows[1:] {
			f := append(strings.Fields(row), "")
			m := types.StatementMovement{Day: "2026-03-" + f[0], Amount: f[1], Fee: f[2] == "fee", Reversal: f[2] == "reversal"}
			if !m.Fee && !m.Reversal {
				m.Reference = f[2]
			}
			info.Movements = append(info.Movements, m)
		}
		if _, err := stored.Put(t.Context(), types.StatementFileUpload{StatementFileInfo: info}, time.Date(2026, 4, 1+i, 0, 0, 0, 0, time.UTC), Decisions{}); err != nil {
			t.Fatal(err)
		}
	}
	out, err := new(BankCache).reconcile(t.Context(), stored, q, func(_ eventstore.Position, each func(wallet.Entry) error) (eventstore.Position, error) {
		for row := range strings.SplitSeq(entries, ";") {
			f := append(strings.Fields(row), "")
			minor, _ := signedMinor(f[2], q.Currency)
			if err := each(wallet.Entry{Merchant: "m1", Day: "2026-03-" + f[0], Category: f[1], Amount: minor, Payout: f[3], Reference: f[0]}); err != nil {
				return 0, err
			}
		}
		return 1, nil
	})
	if err != nil {
		t.Fatal(err)
	}
	return reported(out)
}

func TestBankReconciliation(t *testing.T) {
	for _, c := range []struct{ name, entries, files, want string }{
		{"top-up in the opening balance", "02 top_up 100; 02 paid 5 A", "95; 02 -5 A", "100.00, outstanding_top_up 02 -100.00, opening_balance  100.00"},
		{"in transit at the first statement", "01 top_up 100; 01 paid 5 A; 01 paid 6 B", "89; 02 -5 A; 02 -6 B", "0.00"},
		{"paid before it and returned in it", "01 top_up 100; 01 paid 5 A; 02 returned 5 A", "100; 02 5 A", "0.00"},
		{"opening balance never booked", "01 top_up 100; 02 paid 5 A", "125; 02 -5 A", "30.00, opening_balance  130.00, opening_books  -100.00"},
		{"overlapping files", "01 top_up 100; 02 paid 5 A; 03 paid 6 B", "89; 02 -5 A; 03 -6 B|95; 02 -5 A", "0.00"},
		{"later part of a day", "01 top_up 100; 02 paid 5 A; 02 paid 6 B; 02 paid 7 C", "89; 02 -5 A; 02 -6 B|82; 02 -6 B; 02 -7 C", "0.00"},
		{"earlier part of a day", "01 top_up 100; 02 paid 5 A; 02 paid 6 B", "89; 02 -6 B|95; 02 -5 A", "0.00"},
		{"whole day after a part", "01 top_up 100; 02 paid 5 A; 02 returned 5 A", "95; 02 -5 A|100; 02 -5 A; 02 5 A", "0.00"},
		{"only a first day is continued", "01 top_up 100; 02 paid 5 A; 03 paid 6 B", "95; 03 -5|89; 02 -5 A; 03 -6 B", "0.00"},
		{"corrected file", "01 top_up 100; 02 paid 5 A", "50; 02 -50 A|95; 02 -5 A", "0.00"},
		{"replaced over its whole period", "01 top_up 100; 02 paid 5 A; 09 paid 6 B", "7000; 04 -400|89; 02 -5 A; 09 -6 B", "0.00"},
		{"unreadable file", "01 top_up 100; 02 paid 5 A", "95; 02 -5 A|1; 03 1e9", "0.00"},
		{"missing file", "01 top_up 100; 02 paid 1 C; 03 paid 5 A; 04 paid 6 B", "99; 02 -1 C|88; 04 -6 B", "-5.00, outstanding_payout A 5.00, statement_gap  -5.00"},
		{"a day that nets to zero, read backwards", "01 top_up 100; 02 paid 1 C; 03 paid 5 A; 03 returned 5 A; 04 paid 6 B", "99; 02 -1 C|94; 03 5 A; 03 -5 A|93; 04 -6 B", "0.00"},
		{"such a day at the start", "01 top_up 100; 03 paid 5 A; 03 returned 5 A; 04 paid 6 B", "95; 03 5 A; 03 -5 A|94; 04 -6 B", "0.00"},
		{"such a day after a gap", "01 top_up 100; 02 paid 1 C; 04 paid 5 A; 04 returned 5 A", "99; 02 -1 C|90; 04 5 A; 04 -5 A", "-9.00, statement_gap  -9.00"},
		{"such a day within a file", "01 top_up 100; 02 paid 1 C; 04 paid 5 A; 04 returned 5 A; 06 paid 6 B", "99; 02 -1 C|88; 04 5 A; 04 -5 A; 06 -6 B", "-5.00, statement_gap  -5.00"},
		{"another payout of the same amount", "01 top_up 100; 03 paid 5 A", "95; 02 -5 B", "0.00, payout_difference B -5.00, outstanding_payout A 5.00"},
		{"a debit of a payout's amount", "01 top_up 100; 02 paid 5 A", "95; 02 -5", "-5.00, outstanding_payout A 5.00, unknown_debit  -5.00"},
		{"paid and returned on no statement", "01 top_up 100; 02 paid 5 A; 03 returned 5 A; 03 paid 6 B", "94; 02 -6 B", "0.00"},
		{"reversed top-up", "01 top_up 100; 02 paid 5 A; 02 top_up 9; 02 reversal 9", "95; 02 -5 A", "0.00"},
		{"a debit of a withdrawal's amount", "01 top_up 100; 02 withdrawal 9", "91; 02 -9", "-9.00, outstanding_entry 02 9.00, unknown_debit  -9.00"},
		{"fees booked as a sum", "01 top_up 100; 09 fee 3", "93; 02 -1 fee; 03 -2 fee; 04 -4 fee", "0.00, unbooked_fee  -4.00"},
		{"a bank's reversal", "01 top_up 100", "100; 02 -9; 03 9 reversal", "0.00"},
		{"a credit is no reversal", "01 top_up 100", "100; 02 -9; 03 9", "-9.00, unbooked_credit  9.00, unknown_debit  -9.00"},
		{"a reversal that may be a payout's", "01 top_up 100; 02 paid 9 A", "91; 02 -9 A; 02 -9; 03 9 reversal", "-9.00, unbooked_credit  9.00, unknown_debit  -9.00"},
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

// Daily reconciliations with a cache equal those from all files and entries, also after late
// returns, backdated entries and files that repeat a day.
func TestCacheChangesNoResult(t *testing.T) {
	const days = 40
	date := func(n int) string { return time.Date(2026, 3, 1+n, 0, 0, 0, 0, time.UTC).Format(time.DateOnly) }
	for seed := range uint64(4) {
		random, files, cache, restarts := rand.New(rand.NewPCG(seed, 1)), Originals{Dir: t.TempDir()}, &BankCache{}, 0
		entries := []wallet.Entry{{Day: date(-20), Category: wallet.CategoryTopUp, Amount: 900_00}}
		source := func(after eventstore.Position, each func(wallet.Entry) error) (_ eventstore.Position, err error) {
			for _, e := range entries[after:] {
				err = errors.Join(err, each(e))
			}
			return eventstore.Position(len(entries)), err
		}
		for n := range days {
			info := types.StatementFileInfo{Rail: "bank", Totals: []types.StatementTotals{{ClosingBalance: fmt.Sprint(895 - 5*n)}}}
			list := func(day int, amount, payout string) {
				info.Movements = append(info.Movements, types.StatementMovement{Day: date(day), Amount: amount, Reference: payout})
			}
			book := func(day int, category, payout string) {
				entries = append(entries, wallet.Entry{Day: date(day), Category: category, Amount: 5_00, Payout: payout})
			}
			list(n, "-5", fmt.Sprint("P", n))
			book(n-random.IntN(2), wallet.CategoryPaid, fmt.Sprint("P", n))
			asked := n
			switch earlier := random.IntN(n+3) - 2; random.IntN(16) {
			case 0:
				list(n, "5", fmt.Sprint("P", earlier))
			case 1:
				book(n, wallet.CategoryReturned, fmt.Sprint("P", earlier))
			case 2:
				book(earlier, wallet.CategoryPaid, fmt.Sprint("Q", n))
			case 3:
				list(earlier, "-5", "")
			case 4:
				asked = earlier
			}
			_, putErr := files.Put(t.Context(), types.StatementFileUpload{StatementFileInfo: info}, time.Unix(int64(n+1), 0), Decisions{})
			q, before := BankQuery{Day: date(asked), Currency: "CNY"}, cache.sides["CNY"]
			got, err := cache.reconcile(t.Context(), files, q, source)
			whole := newSides()
			_, wholeErr := whole.update(t.Context(), files, q, source)
			if diff, err := cmp.Diff(reported(q.match(whole)), reported(got)), errors.Join(putErr, err, wholeErr); diff != "" || err != nil {
				t.Fatalf("seed %d, day %d: %v\n%s", seed, n, err, diff)
			}
			if cache.sides["CNY"] != before {
				restarts++
			}
		}
		if cache.sides["CNY"].settledThrough == "" {
			t.Errorf("seed %d: the cache has dropped no payout", seed)
		}
		if restarts > days/2 {
			t.Errorf("seed %d: the cache was rebuilt %d times in %d days", seed, restarts, days)
		}
	}
}

// Decisions in the log name items by these IDs.
func TestItemIDsAreStable(t *testing.T) {
	var got []string
	for _, it := range reconcileMarch(t, "01 top_up 100; 03 paid 5 A; 04 loss 2", "102; 02 1; 02 1").Items {
		got = append(got, it.ID)
	}
	if diff := cmp.Diff(strings.Fields("fpeqysskkpkw6xq3 lign72a5guulnnlg 5yscpgat3p73tjxk iofmbk5xj355krur"), got); diff != "" {
		t.Error(diff)
	}
}

// reported finishes a reconciliation that has no ledger.
func reported(m *matcher) types.BankReconciliation {
	m.suggest()
	by := m.newSorter()
	for _, row := range m.stillOpen((*openItem).isRow) {
		row.verdict = judge(m.factsOf(row, by))
	}
	m.report()
	return m.result
}
