package finance

import (
	"fmt"
	"regexp"
	"strings"
	"testing"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/internal/api/apitest"
	"github.com/amends-ledger/amends/internal/console/parts"
	"github.com/amends-ledger/amends/internal/console/shell"
	"github.com/amends-ledger/amends/internal/dev/test/consoletest"
	"github.com/amends-ledger/amends/internal/dev/test/testpolicy"
)

func TestReconcileAndClose(t *testing.T) {
	if testing.Short() {
		t.Skip("long: a whole journey")
	}
	t.Parallel()
	s := consoletest.NewSite(t)
	b, books := s.BrowserAs(apitest.Finance), s.As(apitest.Finance).Merchant("m1")
	reconcile := func(file string) string {
		t.Helper()
		return consoletest.WordsAt(t, b.PressOn(b.Upload("/upload/statement", "bill.csv", []byte(file), "rail", "sandbox"), "import"), "uploaded")
	}
	state := func() types.Reconciliation {
		t.Helper()
		got, err := books.Reconciliation(t.Context())
		if err != nil {
			t.Fatal(err)
		}
		return got
	}
	download := func() string { return b.Get(shell.Root + "/upload/statement?download=sandbox&merchant=m1").HTML }
	for _, order := range []string{"o1", "o2"} { // the second statement repeats the first one's line
		s.Pay(order, "12.30")
		if got := reconcile(download()); len(state().Breaks) > 0 {
			t.Fatalf("the sandbox's own statement has breaks: %s", got)
		}
	}
	wrong := s.Pay("o3", "45.60")
	file := strings.Replace(download(), "45.60", "46.50", 1)
	if b.Upload("/upload/statement", "bill.csv", []byte(file), "rail", "sandbox").Has(t, wrong); len(state().Breaks) > 0 {
		t.Error("a preview opened a break")
	}
	reconcile(file)
	if files, err := s.As(apitest.Finance).StatementFiles(t.Context()); err != nil || len(files.Files) != 3 {
		t.Errorf("stored %d originals: %v", len(files.Files), err)
	}
	page := b.Get(shell.Root + "/finance")
	if got := consoletest.WordsAt(t, page, "breaks"); !strings.Contains(got, wrong) || !regexp.MustCompile(`¥46.50 .*¥45.60 `).MatchString(got) {
		t.Errorf("the break shows %q", got)
	}
	page = b.Confirmed(b.PressOn(page, "break", "resolution", "rail_corrected"))
	today := state().Today
	page = b.Confirmed(b.PressOn(page, "close", "day", today))
	if got := state(); len(got.Breaks) > 0 || len(got.ClosedDays) != 1 || got.ClosedDays[0].ClosedBy != "finance/fay" || got.ClosedDays[0].Available.Amount != "929.80" {
		t.Errorf("%+v", got)
	}
	if got := consoletest.WordsAt(t, page, "closed-days"); !strings.Contains(got, today) {
		t.Errorf("the closed days are %q", got)
	}
	for _, b.Lang = range []string{"en", "zh-Hans"} {
		for _, format := range []string{"csv", "hledger"} {
			b.Post(shell.Root+"/exports", "merchant", "m1", "what", "journal", "format", format).Has(t, wrong, "45.60")
		}
	}
}

// Earlier compensation keeps the label that the policy had then.
func TestOrderPage(t *testing.T) {
	if testing.Short() {
		t.Skip("long: a whole journey")
	}
	t.Parallel()
	s := consoletest.NewSite(t)
	platform := s.As(apitest.Platform)
	for i, label := range []string{"商家直赔", "小额打款"} {
		p := testpolicy.Plain("CNY")
		p.Label, p.DuplicateMinutes = label, 0
		if _, err := platform.PublishPolicy(t.Context(), "standard", testpolicy.JSON(p)); err != nil {
			t.Fatal(err)
		}
		s.Pay("o1", fmt.Sprint(i+1, ".00"))
	}
	if _, err := platform.Merchant("m1").ObserveRefund(t.Context(), "o1", types.Refund{Money: apitest.CNY("20.00"), Reference: "R-1"}); err != nil {
		t.Fatal(err)
	}
	b := s.BrowserAs(apitest.Platform)
	b.PressOn(b.Upload(consoletest.OrdersPath, "o.csv", []byte("order_no,total,refunded\no1,300.00,50.00\n")), "import")
	b = (&consoletest.FormSite{Site: s}).Session(apitest.Owner)
	page := b.Get(shell.Root + "/orders/o1")
	if got := consoletest.WordsAt(t, page, "payouts"); !regexp.MustCompile(`小额打款.*¥2.00.*商家直赔.*¥1.00`).MatchString(got) {
		t.Errorf("the payouts are %q", got)
	}
	if got := consoletest.WordsAt(t, page, "refunds"); !regexp.MustCompile(`R-1.*¥20.00.*¥30.00`).MatchString(got) {
		t.Errorf("the refunds are %q", got)
	}
	b.Get(shell.Root+"/todo").Has(t, `href="/console/orders/o1"`, "¥50.00")
}

func TestStatementPreviewAgreesWithImport(t *testing.T) {
	t.Parallel()
	s := consoletest.NewSite(t)
	s.Pay("o1", "12.30")
	b := s.UpToDate(apitest.Finance)
	file := strings.Replace(b.Get(shell.Root+"/upload/statement?download=sandbox&merchant=m1").HTML, "12.30", "13.20", 1)
	file += "UNKNOWN1,paid,5.00,CNY," + file[strings.LastIndex(file, ",")+1:] // no merchant has it
	for _, want := range [][3]string{{"0", "2", ""}, {"0", "0", "2"}} {
		preview := b.Upload("/upload/statement", "bill.csv", []byte(file), "rail", "sandbox")
		for name, page := range map[string]consoletest.Shown{"preview": preview, "result": b.PressOn(preview, "import")} {
			got := [3]string{consoletest.Figure(t, page, "statement_upload.agreeing"), consoletest.Figure(t, page, "statement_upload.breaks"), consoletest.Figure(t, page, "statement_upload.repeated")}
			if got != want {
				t.Errorf("the %s has %q matched, new and repeated; want %q", name, got, want)
			}
		}
	}
}

func TestUnknownStatementAsksOnlyForWhatItNeeds(t *testing.T) {
	t.Parallel()
	s := consoletest.NewSite(t)
	no := s.Pay("o1", "5.00")
	b := s.UpToDate(apitest.Finance)
	page := b.Upload("/upload/statement", "bank.csv", []byte("Date,Description,Amount,Balance\n2026-06-15,"+no+",-5.00,95.00\n"), "rail", "sandbox")
	if n := strings.Count(page.HTML, "No column was found"); n != 1 {
		t.Errorf("%d columns are asked for, want only the payout's number", n)
	}
	if page = b.PressOn(page, "preview", "column_1", "reference"); !strings.Contains(page.HTML, `<details open=""><summary>`+consoletest.English("upload.mapping")) {
		t.Error("the mapping is collapsed, although the date has no column yet")
	}
}

func TestFinanceOfOneMerchantIsToldWhatItLacks(t *testing.T) {
	t.Parallel()
	s := consoletest.NewSite(t)
	s.AddLogins("wang", "wang")
	if _, err := s.As(apitest.Platform).Merchant("m2").Put(t.Context(), types.MerchantPut{
		Profile: types.MerchantProfile{Zone: "Asia/Shanghai", Currency: "CNY", Policy: "standard"}, Owner: &types.Operator{ID: "chief", Phone: "+8613800138222"},
	}); err != nil {
		t.Fatal(err)
	}
	if _, err := s.As(shopAccountant).BankReconciliation(t.Context(), "2099-12-31", "CNY"); err == nil {
		t.Error("one of two merchants sees the accounts of both")
	}
	b := s.BrowserAs(shopAccountant)
	b.Get(parts.FinancePath("2099-12-31")).Has(t, consoletest.English("finance.who"), consoletest.English("finance.bank.who"))
	for _, path := range []string{"/upload/statement", "/platform"} {
		b.Get(shell.Root+path).Has(t, consoletest.Fragment("denied.unbound"))
	}
}
