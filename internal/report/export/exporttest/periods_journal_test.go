package exporttest

import (
	"bytes"
	"encoding/csv"
	"os/exec"
	"strings"
	"testing"

	"github.com/amends-ledger/amends/api/types"
)

// bookExpense adds the net debit of one of the default chart's expense accounts.
func (m monthly) bookExpense(merchant, day, account string, debit int64) {
	if category, ok := strings.CutPrefix(account, "expenses:goodwill:"); ok {
		if category != "paid" {
			debit = -debit
		}
		m.book(merchant, day, category, debit)
	}
}

// netDebit reads a pair of columns, of which one may be empty.
func netDebit(row map[string]string, prefix string) int64 {
	return minor("0"+row[prefix+"debit"]) - minor("0"+row[prefix+"credit"])
}

func journalVouchers(format string) func(*testing.T, *books) monthly {
	return func(t *testing.T, b *books) monthly {
		got := monthly{}
		for _, merchant := range booksMerchants {
			for _, r := range b.exported(t, merchant, types.ExportRequest{What: "journal", Format: format}) {
				got.bookExpense(merchant, r["day"], r["account_name"], netDebit(r, ""))
			}
		}
		return got
	}
}

func trialBalances(t *testing.T, b *books) monthly {
	got := monthly{}
	for _, k := range b.months() {
		closing := map[string]int64{}
		for _, r := range b.exported(t, k.Merchant, types.ExportRequest{What: "trial-balance", Format: "csv", Month: k.Month}) {
			got.bookExpense(k.Merchant, k.Month, r["account_name"], netDebit(r, ""))
			closing[r["account_name"]] = netDebit(r, "closing_")
		}
		if wallet := closing["assets:wallet:"+k.Merchant]; wallet != b.closes[k] || closing["total"] != 0 {
			t.Errorf("%v: the wallet closes with %d, want %d; debits exceed credits by %d", k, wallet, b.closes[k], closing["total"])
		}
	}
	return got
}

// hledgerJournals has hledger check the balance assertions and add up the months.
func hledgerJournals(t *testing.T, b *books) monthly {
	if _, err := exec.LookPath("hledger"); err != nil {
		t.Skip("hledger is not installed")
	}
	got := monthly{}
	for _, merchant := range booksMerchants {
		c := b.client(t, merchant)
		job, err := c.CreateExport(t.Context(), types.ExportRequest{What: "journal", Format: "hledger"})
		check(t, err)
		job, err = c.AwaitExport(t.Context(), job.ID)
		check(t, err)
		var journal, stderr bytes.Buffer
		_, err = c.ExportFile(t.Context(), job, &journal)
		check(t, err)
		cmd := exec.Command("hledger", "register", "--monthly", "expenses", "--strict", "-f", "-", "-O", "csv")
		cmd.Stdin, cmd.Stderr = &journal, &stderr
		out, err := cmd.Output()
		if err != nil {
			t.Fatalf("%v: %s", err, &stderr)
		}
		rows, err := csv.NewReader(bytes.NewReader(out)).ReadAll()
		check(t, err)
		for _, r := range rows[1:] { // number, date, code, description, account, amount
			got.bookExpense(merchant, r[1], r[4], minor(strings.TrimSuffix(r[5], " CNY")))
		}
	}
	return got
}
