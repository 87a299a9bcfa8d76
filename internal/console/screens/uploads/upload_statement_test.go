package uploads

import (
	"fmt"
	"strings"
	"testing"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/api/apitest"
	"github.com/amends-ledger/amends/internal/console/shell"
	"github.com/amends-ledger/amends/internal/dev/test/consoletest"
)

func TestWrongStatementAsksBeforeItBooks(t *testing.T) {
	t.Parallel()
	s := consoletest.NewSite(t)
	no := s.Pay("o1", "14.10")
	b, m := s.UpToDate(apitest.Finance), s.As(apitest.Finance).Merchant("m1")
	books, err := m.Reconciliation(t.Context())
	if err != nil {
		t.Fatal(err)
	}
	file := "本方账号,交易日期,摘要,借方发生额,贷方发生额\n7001,2026-01-01,@,,14.10\n7002,2026-01-01,@,,14.10\n"
	page := b.Upload("/upload/statement", "bank.csv", []byte(strings.ReplaceAll(file, "@", no)), "rail", "sandbox")
	page.Has(t, "*7001, *7002", consoletest.English("statement_upload.account"))
	page = b.PressOn(page, "preview", "option_account", "7001")
	page.Has(t, "look swapped", consoletest.English("statement_upload.as_is"))
	if after, err := m.Reconciliation(t.Context()); err != nil || len(after.Breaks) != len(books.Breaks) {
		t.Errorf("breaks: %+v, %v", after.Breaks, err)
	}
	page = b.PressOn(page, "preview", "option_as_is", "yes")
	b.PressOn(page, "import").Has(t, `id="uploaded"`, "*7002")
}

func TestRefusedStatementsAreExplained(t *testing.T) {
	t.Parallel()
	s := consoletest.NewSite(t)
	s.Pay("o1", "14.10")
	b := s.UpToDate(apitest.Finance)
	const header, row = "reference,outcome,amount,settled_at\n", "X-1,paid,1.00,2026-01-01\n"
	var unknown strings.Builder
	for n := range domain.MaxOpenBreaks + 1 {
		fmt.Fprint(&unknown, n, row)
	}
	for key, rows := range map[string]string{
		"bill.too_many_breaks":     unknown.String(),
		"fault.statement.repeated": strings.Repeat(row, domain.MaxStatementLines+1),
		"problem.field.lines":      strings.Repeat("X-1,paid,9000000000000.00,2026-01-01\n", 2),
		"upload.usage.period":      "X-1,paid,1.00,\n",
	} {
		page := b.Upload("/upload/statement", "bank.csv", []byte(header+rows), "rail", "sandbox")
		page.Has(t, consoletest.Fragment(key))
	}
	page := b.Upload("/upload/statement", "bank.csv", []byte("merchant,"+header+"m9,"+row), "rail", "sandbox")
	page.Has(t, consoletest.English("statement_upload.unknown_merchant"))
}

func TestPreviewOfAStatementWithoutNumbers(t *testing.T) {
	t.Parallel()
	s := consoletest.NewSite(t)
	no := s.Pay("o1", "14.10")
	file := "交易日期,摘要,借方发生额,贷方发生额,余额\n2020-01-01,货款,,20.00,20.00\n" + s.Today() + ",转账,14.10,,5.90\n"
	page := s.UpToDate(apitest.Finance).Upload("/upload/statement", "bank.csv", []byte(file), "rail", "sandbox")
	page.Has(t, consoletest.English("bill.to_pair", "n", 1), consoletest.English("statement_upload.total.debits")+"</dt><dd>¥14.10<", consoletest.English("statement_upload.total.balance")+"</dt><dd>¥5.90<")
	page.Lacks(t, no, consoletest.English("statement_upload.breaks"), consoletest.English("statement_upload.total.fees"))
}

func TestCloseDayOfAllMerchants(t *testing.T) {
	t.Parallel()
	s := consoletest.NewSite(t)
	other := s.As(apitest.Platform).Merchant("m2")
	_, err := other.Put(t.Context(), types.MerchantPut{
		Profile: types.MerchantProfile{Zone: "Asia/Shanghai", Currency: "CNY", Policy: "standard"}, Owner: &types.Operator{ID: "chief", Phone: "+8613800138002"},
	})
	if err != nil {
		t.Fatal(err)
	}
	b := s.UpToDate(apitest.Finance)
	page := b.Get(shell.Root + "/finance?merchant=m1")
	page.Has(t, consoletest.English("finance.close_all"))
	page = b.PressOn(page, "close", "day", "2026-01-01", "all", "yes")
	page.Has(t, consoletest.English("confirm.close_all.effect"))
	b.Confirmed(page)
	if books, err := other.Reconciliation(t.Context()); err != nil || len(books.ClosedDays) != 1 {
		t.Errorf("the other merchant has closed %+v, %v", books.ClosedDays, err)
	}
}

func TestColumnsOfAStatementAreRemembered(t *testing.T) {
	t.Parallel()
	b := consoletest.NewSite(t).UpToDate(apitest.Finance)
	upload := func(row string) consoletest.Shown {
		return b.Upload("/upload/statement", "bank.csv", []byte("哪天,写明,进账,还剩\n"+row), "rail", "sandbox")
	}
	page := upload("2020-01-01,货款,20.00,20.00\n")
	if strings.Contains(page.HTML, `value="import"`) {
		t.Fatal("the file is recognized")
	}
	b.PressOn(b.PressOn(page, "preview", "column_0", "settled_at", "column_1", "reference", "column_2", "in", "column_3", "balance"), "import")
	page = upload("2020-02-01,货款,5.00,25.00\n")
	page.Has(t, `id="recalled"`)
	b.PressOn(page, "import").Has(t, `id="uploaded"`)
}
