package exporttest

import (
	"encoding/csv"
	"fmt"
	"os"
	"os/exec"
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/client"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/books/statementfile"
	"github.com/amends-ledger/amends/internal/dev/test/poll"
	"github.com/amends-ledger/amends/internal/importer"
	"github.com/amends-ledger/amends/internal/text/texts"
)

// quarterStatement ends June at 535.10. It takes the numbers of three payouts.
const quarterStatement = `交易日期,交易类型,借方发生额,贷方发生额,余额
2024-04-05,充值,,500.00,500.00
2024-04-10,赔付 %s,41.10,,458.90
2024-04-10,手续费,0.50,,458.40
2024-05-08,客户转入,,7.00,465.40
2024-06-10,赔付 %s,10.00,,455.40
2024-06-10,手续费,0.30,,455.10
2024-06-20,充值,,80.00,535.10
2024-07-01,充值,,200.00,735.10
2024-07-01,赔付 %s,5.00,,730.10
2024-07-09,取现,60.00,,670.10
`

// playQuarter books April to June with a fee, an overpayment, arrears and a write-off.
func playQuarter(t *testing.T, b *books) (payouts []any) {
	m := &trader{id: "m1"}
	on := func(month time.Month, day int, commands ...domain.Command) {
		m.now = time.Date(2024, month, day, 4, 0, 0, 0, time.UTC)
		for _, c := range commands {
			b.do(t, m, domain.RolePlatform, c)
		}
	}
	pay := func(order string, minor int64) (no string) {
		terms := domain.PayoutTerms{Money: cny(minor), OrderNo: order, Reason: "shipping", Entry: "api"}
		for _, e := range b.do(t, m, domain.RoleOwner, domain.RequestPayout{PayoutTerms: terms}) {
			if requested, ok := e.(domain.PayoutRequested); ok {
				no = requested.Payout
			}
		}
		b.do(t, m, domain.RoleProcessor, domain.SubmitPayout{Payout: no, Rail: "bank"})
		b.do(t, m, domain.RoleProcessor, domain.RecordPaid{Payout: no, RailID: "TX-" + order})
		payouts = append(payouts, no)
		return no
	}
	on(time.April, 5, domain.RegisterMerchant{
		Profile: domain.Profile{Currency: "CNY", Policy: "p", Zone: "Asia/Shanghai", SelfAfterSales: true, WalletOpen: true},
		Owner:   domain.Operator{ID: "boss", Phone: domain.Subject{Pseudonym: "ph", Commitment: "c"}},
	}, domain.CreditWallet{Money: cny(500_00), Reference: "t1"})
	b.do(t, m, domain.RoleOwner, domain.OpenService{Agreement: "1"})
	b.do(t, m, domain.RoleOwner, domain.SetSMSExemption{Max: cny(50_00)})
	on(time.April, 10)
	line := domain.StatementLine{Reference: pay("o1", 14_10), Money: cny(41_10), Outcome: domain.LinePaid}
	on(time.April, 30,
		domain.ImportStatement{Statement: "s1", Rail: "bank", From: m.now, To: m.now.Add(time.Hour), Currency: "CNY", Lines: []domain.StatementLine{line}},
		domain.AdjustWallet{Category: domain.AdjustOverpayment, Money: cny(27_00), Reference: "s1-B1", Settles: true},
		domain.AdjustWallet{Category: domain.AdjustFee, Money: cny(50), Reference: "april"})
	on(time.May, 9, domain.AdjustWallet{Category: domain.AdjustRepayment, Money: cny(7_00), Reference: "r1"}, domain.RecordArrears{Money: cny(30_00), Reference: "bill"})
	on(time.June, 10, domain.ClearArrears{Reference: "bill"}, domain.AdjustWallet{Category: domain.AdjustWriteOff, Money: cny(20_00), Reference: "s1-B1"})
	pay("o2", 10_00)
	on(time.June, 30, domain.CreditWallet{Money: cny(200_00), Reference: "t3"})
	pay("o3", 5_00)
	return payouts
}

// openQuarter serves the quarter to an accountant, who has imported its statement.
func openQuarter(t *testing.T) *client.Client {
	b := emptyBooks(t, 1)
	text := fmt.Sprintf(quarterStatement, playQuarter(t, b)...)
	c := accountant(t, b)
	importStatement(t, c, "bank", text)
	bank, err := c.BankReconciliation(t.Context(), "2024-07-31", "CNY")
	check(t, err)
	for _, it := range append(bank.Items, bank.Unknown...) {
		if it.Suggestion != nil {
			_, err := c.DecideReconciliation(t.Context(), types.BankDecision{Action: "pair", Items: []string{it.ID, it.Suggestion.ID}, Day: "2024-07-31", Currency: "CNY"})
			check(t, err)
		}
	}
	return c
}

func accountant(t *testing.T, b *books) *client.Client {
	b.serve(t)
	c, err := client.New(b.url, client.Options{Tokens: client.Token("finance"), Patience: poll.Timeout})
	check(t, err)
	return c
}

func importStatement(t *testing.T, c *client.Client, rail, text string) {
	t.Helper()
	file, err := importer.Open(strings.NewReader(text), statementfile.Form, importer.Options{Name: "bank.csv", Say: texts.In("en").Say})
	check(t, err)
	defer file.Close()
	s, session := &statementfile.Statement{File: file, Rail: rail}, &statementfile.Session{Client: c}
	results, err := statementfile.Import(t.Context(), session, s, statementfile.Options{})
	if err != nil || statementfile.Summarize(results).Refused > 0 {
		t.Fatal(results, err)
	}
}

func exportText(t *testing.T, c *client.Client, q types.ExportRequest) string {
	m := c.Merchant("m1")
	e, err := m.CreateExport(t.Context(), q)
	check(t, err)
	e, err = m.AwaitExport(t.Context(), e.ID)
	check(t, err)
	var file strings.Builder
	_, err = m.ExportFile(t.Context(), e, &file)
	check(t, err)
	return file.String()
}

// hledgerBalances also checks the journal's declarations and assertions.
func hledgerBalances(t *testing.T, journal string) map[string]string {
	cmd := exec.Command("hledger", "-f", "-", "--strict", "balance", "--flat", "--no-total", "-O", "csv")
	cmd.Stdin, cmd.Env = strings.NewReader(journal), append(os.Environ(), "LC_ALL=C.UTF-8")
	out, err := cmd.CombinedOutput()
	if err != nil {
		t.Fatalf("%v: %s\n%s", err, out, journal)
	}
	rows, err := csv.NewReader(strings.NewReader(string(out))).ReadAll()
	check(t, err)
	balances := map[string]string{}
	for _, r := range rows[1:] {
		balances[r[0]] = strings.TrimSuffix(r[1], " CNY")
	}
	return balances
}

func TestQuarterInHledger(t *testing.T) {
	if _, err := exec.LookPath("hledger"); err != nil {
		t.Skip("hledger is not installed")
	}
	c := openQuarter(t)
	balances := func(from, chart string) map[string]string {
		return hledgerBalances(t, exportText(t, c, types.ExportRequest{What: "journal", Format: "hledger", LocalFrom: from, Through: "2024-06-30", Chart: chart}))
	}
	merchant, platform, june := balances("2024-04-01", ""), balances("2024-04-01", "books: platform"), balances("2024-06-01", "")
	if diff := cmp.Diff([]map[string]string{{
		"assets:bank": "-730.00", "assets:wallet:m1": "650.40", "expenses:goodwill:paid": "29.10",
		"expenses:fees": "0.50", "expenses:write-offs": "20.00", "expenses:platform charges": "30.00",
	}, {
		"assets:bank": "30.00", "assets:provider": "650.40", "liabilities:wallet:m1": "-650.40", "income:merchant charges": "-30.00",
	}, { // the receivable and the arrears are carried in, and end at zero
		"assets:bank": "-230.00", "assets:wallet:m1": "650.40", "expenses:goodwill:paid": "15.00", "expenses:write-offs": "20.00", "equity:opening balances": "-455.40",
	}}, []map[string]string{merchant, platform, june}); diff != "" {
		t.Error(diff)
	}
	bank, err := c.BankReconciliation(t.Context(), "2024-06-30", "CNY")
	check(t, err)
	journal := exportText(t, c, types.ExportRequest{What: "journal", Format: "hledger", Through: "2024-06-30", Chart: "books: platform"}) + "\naccount items\n"
	for _, item := range bank.Items {
		journal += fmt.Sprintf("\n2024-06-30 %s\n    assets:provider  %s CNY\n    items\n", item.Kind, item.Amount.Amount)
	}
	if got := hledgerBalances(t, journal)["assets:provider"]; got != "535.10" {
		t.Errorf("the account has %s after %+v, but its statement 535.10", got, bank.Items)
	}
}

func TestQuarterReconciliation(t *testing.T) {
	c := openQuarter(t)
	for day, want := range map[string]string{
		"2024-04-29": "485.90, payout_difference -27.00, unbooked_fee -0.50, unexplained 0.00 = 458.40",
		"2024-05-31": "465.40, unexplained 0.00 = 465.40",
		"2024-06-30": "650.40, unbooked_fee -0.30, unbooked_credit 80.00, outstanding_payout 5.00, outstanding_top_up -200.00, unexplained 0.00 = 535.10",
		"2024-07-31": "650.40, unbooked_fee -0.30, unbooked_credit 80.00, unexplained -60.00 = 670.10",
	} {
		bank, err := c.BankReconciliation(t.Context(), day, "CNY")
		check(t, err)
		got := bank.Books.Amount
		for _, item := range bank.Items {
			got += ", " + item.Kind + " " + item.Amount.Amount
		}
		if got += ", unexplained " + bank.Unexplained.Amount + " = " + bank.Statement.Amount; got != want {
			t.Errorf("%s:\n got %s\nwant %s", day, got, want)
		}
	}
}

func TestQuarterClosedLate(t *testing.T) {
	m := openQuarter(t).Merchant("m1")
	for _, want := range [][5]string{ // day, available, fees, differences, arrears
		{"2024-04-30", "458.40", "0.50", "27.00", "0.00"},
		{"2024-05-31", "465.40", "0.00", "-7.00", "30.00"},
		{"2024-06-30", "650.40", "0.00", "0.00", "0.00"},
	} {
		_, err := m.CloseDay(t.Context(), types.DayClose{Day: want[0]})
		check(t, err)
		state, err := m.Reconciliation(t.Context())
		check(t, err)
		p, err := m.WalletPeriod(t.Context(), client.Days{Month: want[0][:7]})
		check(t, err)
		closed := state.ClosedDays[0]
		if got := [5]string{closed.Day, closed.Available.Amount, p.Fees.Amount, p.Differences.Amount, p.Arrears.Amount}; got != want {
			t.Errorf("got %v, want %v", got, want)
		}
		if state.Months[1].State != "due" || state.DueDay == "" {
			t.Errorf("closing %s closed later days: %+v", want[0], state)
		}
	}
}

func TestQuarterExports(t *testing.T) {
	c := openQuarter(t)
	for _, test := range []struct {
		request types.ExportRequest
		want    map[string]string // in the first row
	}{
		{types.ExportRequest{What: "payouts"}, map[string]string{"rail_id": "TX-o1"}},
		{
			types.ExportRequest{What: "journal", Day: "2024-04-30", Language: "zh-Hans", Translate: true},
			map[string]string{"凭证字": "记", "制单人": "fay", "订单号": "o1", "打款原因": "补运费", "科目编码": "122101"},
		},
		{
			types.ExportRequest{What: "journal", Day: "2024-04-10", ByDay: true, Chart: "voucher_type: 付\npreparer: 小王"},
			map[string]string{"voucher_type": "付", "preparer": "小王", "payout_no": "", "debit": "14.10", "voucher": "2"},
		},
	} {
		rows, err := csv.NewReader(strings.NewReader(exportText(t, c, test.request))).ReadAll()
		check(t, err)
		got := map[string]string{}
		for i, column := range rows[0] {
			if _, wanted := test.want[column]; wanted {
				got[column] = rows[1][i]
			}
		}
		if diff := cmp.Diff(test.want, got); diff != "" {
			t.Error(diff)
		}
	}
}
