package finance

import (
	"strings"
	"testing"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/client"
	"github.com/amends-ledger/amends/internal/api/apitest"
	"github.com/amends-ledger/amends/internal/console/parts"
	"github.com/amends-ledger/amends/internal/console/shell"
	"github.com/amends-ledger/amends/internal/dev/test/consoletest"
	"github.com/amends-ledger/amends/internal/dev/test/roundrobin"
)

func TestOnlyAnAdministratorsAccountantBooks(t *testing.T) {
	t.Parallel()
	for owner, allowed := range map[string]bool{"wang": true, "chen": false} {
		s := consoletest.NewSite(t)
		s.AddLogins("wang", owner)
		_, err := s.As(shopAccountant).Merchant("m1").Adjust(t.Context(), types.Adjustment{Category: "fee", Money: apitest.CNY("1.00"), Reference: "f1"})
		uploads := strings.Contains(s.BrowserAs(shopAccountant).Get(parts.FinancePath("")).HTML, `id="upload"`)
		if (err == nil) != allowed || uploads != allowed {
			t.Errorf("owner %s: uploads %t, booking: %v", owner, uploads, err)
		}
	}
}

func TestRepeatedFeeIsQuestioned(t *testing.T) {
	t.Parallel()
	b := consoletest.NewSite(t).UpToDate(apitest.Finance)
	fee := func(amount, reference string) consoletest.Shown {
		return b.PressOn(b.Get(shell.Root+"/finance?merchant=m1"), "adjust", "category", "fee", "amount", amount, "reference", reference)
	}
	b.Confirmed(fee("2.50", "first-fee"))
	fee("2.5", "again").Has(t, `id="warning"`, "first-fee")
	if strings.Contains(fee("2.60", "other").HTML, `id="warning"`) {
		t.Error("another amount is questioned")
	}
}

func TestUnmatchedPayoutIsNotReconciled(t *testing.T) {
	t.Parallel()
	s, ctx := consoletest.NewSite(t), t.Context()
	no := s.Pay("o1", "14.10")
	b, books := s.UpToDate(apitest.Finance), s.As(apitest.Finance)
	paid, err := books.Merchant("m1").WalletEntriesPage(ctx, client.EntryFilter{PayoutNo: no}, client.Page{})
	if err != nil {
		t.Fatal(err)
	}
	path := parts.FinancePath("2099-12-31") + "&merchant=m1"
	upload := func(rows string) {
		file := "交易日期,摘要,借方发生额,贷方发生额,余额\n" + strings.NewReplacer("D", paid.Entries[0].Day, "#", no).Replace(rows)
		b.PressOn(b.Upload("/upload/statement", "bank.csv", []byte(file), "rail", "sandbox"), "import")
	}
	withdraw := func(nth int) {
		stored, err := books.StatementFiles(ctx)
		if err != nil {
			t.Fatal(err)
		}
		b.PressOn(b.Get(path), "withdraw", "withdraw", stored.Files[nth].ID, "withdraw_why", "wrong file")
	}
	awaitsStatement := func() {
		t.Helper()
		page := b.Get(path)
		page.Has(t, consoletest.English("finance.bank.awaited", "day", "2020-01-02"))
		page.Lacks(t, `class="badge bad"`, no)
		b.PressOn(page, "close", "day", "2099-12-31").Has(t, consoletest.English("finance.close.unreconciled"), consoletest.English("finance.lines")+"</dt><dd>1<")
	}
	pairTopUp := func() {
		bank, err := books.BankReconciliation(ctx, "2099-12-31", "CNY")
		if err != nil {
			t.Fatal(err)
		}
		for _, it := range bank.Differences {
			if it.Step == "pair" {
				b.PressOn(b.Get(path), "accept", "item", it.ID)
			}
		}
	}
	upload("2020-01-02,充值,,1000.00,1000.00\n") // it ends before the payout
	pairTopUp()
	awaitsStatement()

	upload("2020-01-02,充值,,1000.00,1000.00\nD,货款,,5.00,1005.00\n") // it covers the payout's day, and lacks its row
	b.Get(path).Has(t, consoletest.English("finance.bank.differs"), no)
	withdraw(0)

	const returned = "D,#,14.10,,985.90\nD,退汇 #,,14.10,1000.00\n"
	upload(returned)
	b.Get(path).Has(t, consoletest.English("finance.bank.agrees"))
	withdraw(0)
	awaitsStatement() // the payment: its return is reversed
	withdraw(2)
	b.Get(path).Has(t, consoletest.English("finance.bank.none"))

	upload("D,充值,,1000.00,1000.00\n" + returned)
	pairTopUp()
	b.Get(path).Has(t, consoletest.English("finance.bank.agrees"))
}

func TestUnassignedReturnIsInToDo(t *testing.T) {
	roundrobin.Skip(t, "another node shows the task once it has replicated the file")
	t.Parallel()
	s := consoletest.NewSite(t)
	no := s.Pay("o1", "14.10")
	b := s.UpToDate(apitest.Finance)
	paid, err := s.As(apitest.Finance).Merchant("m1").WalletEntriesPage(t.Context(), client.EntryFilter{PayoutNo: no}, client.Page{})
	if err != nil {
		t.Fatal(err)
	}
	rows := strings.NewReplacer("D", paid.Entries[0].Day, "#", no).Replace("D,#,14.10,,985.90\nD,退汇,,14.10,1000.00\n")
	b.PressOn(b.Upload("/upload/statement", "bank.csv", []byte("交易日期,摘要,借方发生额,贷方发生额,余额\n"+rows), "rail", "sandbox"), "import")
	owner := s.UpToDate(apitest.Owner)
	owner.Get(shell.TodoAddress).Has(t, consoletest.English("todo.bank_return"), "through=")

	bank, err := s.As(apitest.Finance).BankReconciliation(t.Context(), "2099-12-31", "CNY")
	if err != nil {
		t.Fatal(err)
	}
	b.Confirmed(b.PressOn(b.Get(parts.FinancePath("2099-12-31")+"&merchant=m1"), "accept", "item", bank.Differences[0].ID))
	if strings.Contains(owner.Get(shell.TodoAddress).HTML, consoletest.English("todo.bank_return")) {
		t.Error("the task outlasts the assignment")
	}
}

func TestBatchReadsThePayFormsHeading(t *testing.T) {
	t.Parallel()
	consoletest.NewSite(t).BrowserAs(apitest.Owner).Post(shell.Root+"/several", "do", "judge", "table", "Amount,Order number,Reason\n5,o1,Shipping\n").Has(t, `value="ask"`)
}
