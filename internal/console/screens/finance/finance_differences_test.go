package finance

import (
	"strings"
	"testing"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/internal/api/apitest"
	"github.com/amends-ledger/amends/internal/console/parts"
	"github.com/amends-ledger/amends/internal/dev/test/consoletest"
)

// importRows imports rows whose D is today, and returns the result page and the IDs of the lines by kind.
func importRows(s *consoletest.Site, rows string) (consoletest.Shown, map[string]string) {
	s.T.Helper()
	b, file := s.UpToDate(apitest.Finance), strings.ReplaceAll("交易日期,摘要,支出,收入,余额,对方户名\n"+rows, "\nD,", "\n"+s.Today()+",")
	result := b.PressOn(b.Upload("/upload/statement", "bank.csv", []byte(file), "rail", "sandbox"), "import")
	bank, err := s.As(apitest.Finance).BankReconciliation(s.T.Context(), s.Today(), "CNY")
	if err != nil {
		s.T.Fatal(err)
	}
	lines := map[string]string{}
	for _, d := range bank.Differences {
		lines[d.Kind] = d.ID
	}
	return result, lines
}

func TestUploadAndFinanceGiveTheSameCounts(t *testing.T) {
	t.Parallel()
	s := consoletest.NewSite(t)
	no := s.Pay("o1", "14.10")
	s.Pay("o2", "5.00")
	result, _ := importRows(s, "D,充值,,1000.00,1000.00,\nD,"+no+",14.20,,985.80,\nD,补偿,5.00,,980.80,\n")
	result.Has(t, consoletest.English("finance.lines")+"</dt><dd>3<")
	s.UpToDate(apitest.Finance).Get(parts.FinancePath(s.Today())+"&merchant=m1").Has(t, consoletest.English("finance.lines")+" <b>3<")
}

func TestExplainingABanksReturnAsksOnce(t *testing.T) {
	t.Parallel()
	s := consoletest.NewSite(t)
	_, lines := importRows(s, "D,退汇,,70.00,70.00,青山茶厂\nD,货款,,9.00,79.00,\n")
	b, path := s.UpToDate(apitest.Finance), parts.FinancePath(s.Today())+"&merchant=m1"
	b.PressOn(b.Get(path), "explain", "item", lines["other_business"], "why", "sales")
	b.Get(path).Lacks(t, lines["other_business"], "青山茶厂")
	asked := b.PressOn(b.Get(path), "explain", "item", lines["possible_return"], "why", "a supplier")
	asked.Has(t, consoletest.English("confirm.explain_return.effect"))
	b.Get(path).Has(t, lines["possible_return"], "青**")
	b.Confirmed(asked)
	b.Get(path).Lacks(t, lines["possible_return"])
}

func TestAcceptingWarnsOfAnOverdraft(t *testing.T) {
	t.Parallel()
	for fee, warns := range map[string]bool{"1000.00": false, "1000.01": true} { // the wallet has 1000.00
		s := consoletest.NewSite(t)
		_, lines := importRows(s, "D,手续费,"+fee+",,0.00,\n")
		b := s.UpToDate(apitest.Finance)
		asked := b.PressOn(b.Get(parts.FinancePath(s.Today())+"&merchant=m1"), "accept", "item", lines["unbooked_fee"])
		if warns {
			asked.Has(t, consoletest.English("confirm.accept.effect"), `id="warning"`, "¥0.01")
		} else {
			asked.Has(t, consoletest.English("finance.decided.book", "money", "¥1,000.00"))
		}
	}
}

func TestAssigningNoticesAnotherSender(t *testing.T) {
	t.Parallel()
	const lin = "****0152, 林**"
	bank := types.BankReconciliation{
		Differences: []types.Difference{{ID: "line", Counterparty: lin}},
		Opened:      &types.OpenedDifference{Items: []types.ReconcilingItem{{ID: "item", Counterparty: lin}}},
	}
	for payee, want := range map[string]string{"bank:" + lin: "", "bank:****0731, 王**": lin, "bank:****0889, 林**": lin, types.PayeeErased: "", "": ""} {
		for _, id := range []string{"line", "item"} {
			if got := otherSender(bank, id, payee); got != want {
				t.Errorf("%s assigned to %q: got %q, want %q", id, payee, got, want)
			}
		}
	}
}

func TestNewMonthIsNoAlarm(t *testing.T) {
	t.Parallel()
	row := &types.Sum{Amount: "9.00", Currency: "CNY"}
	sale := types.Difference{Kind: "other_business", Day: "2026-04-01", Statement: row}
	for name, c := range map[string]struct {
		march, statementsEnd string
		open                 types.Difference
		want                 bool
	}{
		"the first sale":        {"closed", "2026-04-01", sale, true},
		"a later payout":        {"closed", "2026-04-01", types.Difference{Kind: "outstanding_payout", Day: "2026-04-02"}, true},
		"a missing debit":       {"closed", "2026-04-05", types.Difference{Kind: "outstanding_payout", Day: "2026-04-02"}, false},
		"a return":              {"closed", "2026-04-01", types.Difference{Kind: "possible_return", Day: "2026-04-01", Statement: row}, false},
		"last month's sale":     {"closed", "2026-04-01", types.Difference{Kind: "other_business", Day: "2026-03-31", Statement: row}, false},
		"last month is open":    {"due", "2026-04-01", sale, false},
		"last month lacks days": {"closed", "2026-03-20", sale, false},
	} {
		var f financeView
		f.Today = "2026-04-10"
		f.Months = []types.BookMonth{{}, {State: c.march, LastDay: "2026-03-31"}}
		for day, isRunning := range map[string]bool{f.Today: true, "2026-04-30": true, "2026-03-31": false} {
			f.Closing = &parts.ClosingView{Day: day, Bank: &types.BankReconciliation{StatementsEnd: c.statementsEnd, Differences: []types.Difference{c.open}}}
			if got := f.AwaitsMonthsEnd(); got != (c.want && isRunning) {
				t.Errorf("%s, up to %s: got %t", name, day, got)
			}
		}
	}
}

func TestFirstDayOfADueMonthIsNoAlarm(t *testing.T) {
	t.Parallel()
	for kind, want := range map[string]bool{"other_business": true, "payout_fee": true, "possible_return": false, "unnumbered_payout": false} {
		var f financeView
		f.Closing = &parts.ClosingView{Day: "2026-04-30", Bank: &types.BankReconciliation{StatementsEnd: "2026-04-01"}}
		f.Differences = []differenceRow{{Difference: types.Difference{Kind: kind, Day: "2026-04-01"}}}
		if got := f.AwaitsStatement(); got != want {
			t.Errorf("%s: got %t", kind, got)
		}
		if f.Closing.Bank.StatementsEnd = ""; f.AwaitsStatement() {
			t.Errorf("%s: a whole month awaits a statement", kind)
		}
	}
}

func TestAcceptAllNeedsASuggestion(t *testing.T) {
	t.Parallel()
	for want, s := range map[string]suggestions{
		"finance.do.accept":  {IDs: "a", Rest: "b"},
		"finance.do.explain": {Rest: "b"},
		"finance.do.book":    {Fees: make([]differenceRow, 1)},
	} {
		if got := s.Button(); got != want {
			t.Errorf("got %s, want %s", got, want)
		}
	}
}
