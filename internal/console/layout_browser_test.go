//go:build long

package console

import (
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"
	"time"

	"github.com/chromedp/cdproto/emulation"
	paper "github.com/chromedp/cdproto/page"
	"github.com/chromedp/chromedp"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/internal/api/apitest"
	"github.com/amends-ledger/amends/internal/clock/clocktest"
	"github.com/amends-ledger/amends/internal/console/shell"
	"github.com/amends-ledger/amends/internal/dev/test/consoletest"
	"github.com/amends-ledger/amends/internal/dev/test/roundrobin"
	"github.com/amends-ledger/amends/internal/text/explain"
)

// Confirmation pages and forms that are shown again fit the window and pass axe. The
// approver sees the masked account.
func TestConfirmationLook(t *testing.T) {
	s := consoletest.NewFormSite(t, consoletest.BusyShop)
	toFriend, err := s.As(apitest.Agent).Merchant("m1").RequestPayout(t.Context(), types.PayoutRequest{
		Money: apitest.CNY("5.00"), Reason: "shipping", OrderNo: "o1", Payee: "bank:6222021111229876, Fu Friend",
	})
	s.Must(nil, err)
	b := consoletest.NewChrome(t, s.Site).Tab(consoletest.Look{Width: consoletest.Desk, Lang: "zh-Hans", Dark: false, Script: true})
	for _, width := range []int64{consoletest.Desk, consoletest.Phone} {
		b.Turn(consoletest.Look{Width: width, Lang: "zh-Hans", Dark: width == consoletest.Phone, Script: true})
		b.As("platform")
		b.Open("/console/records/" + s.Payouts[4] + "?merchant=m1")
		b.Choose(`#more-actions > summary`)
		b.Choose(`#tell summary`)
		b.Fill("evidence", "ticket 2026-117")
		b.Press(`button[value="failed"]`)
		b.Sound("confirm-failed")

		b.As("owner")
		b.Open("/console/records/" + toFriend.Value.PayoutNo)
		b.Press(`button[value="approve"]`)
		b.Sees("银行卡 ****9876")
		b.Has("dd .badge.wait") // it is not the order's account
		b.Sound("confirm-approve")

		b.Open("/console/team/amy")
		b.Fill("count", "0")
		b.Press(`button[value="quota"]`)
		b.Sound("quota-zero")
		b.Open(s.Batches[0])
		b.Sees("¥43.00") // what the code pays
		b.Sound("batch-code")
	}
}

// The later steps of an upload, and the pages with data on them, in Chinese at both widths.
func TestLookOfUploads(t *testing.T) {
	if testing.Short() {
		t.Skip("long: drives a browser")
	}
	roundrobin.Skip(t, "layout does not depend on the node, and checking it takes long")
	s := consoletest.NewSite(t)
	no := s.Pay("o1", "12.30")
	b := consoletest.NewChrome(t, s).Tab(consoletest.Look{Width: consoletest.Phone, Lang: "zh-Hans", Dark: false, Script: true})
	b.As("platform")
	check := func(name string) {
		for _, width := range []int64{consoletest.Phone, consoletest.Desk} {
			b.Turn(consoletest.Look{Width: width, Lang: "zh-Hans", Dark: false, Script: true})
			b.Sound(name)
		}
	}
	upload := func(path, text string) {
		name := filepath.Join(t.TempDir(), "export.csv")
		if err := os.WriteFile(name, []byte(text), 0o600); err != nil {
			t.Fatal(err)
		}
		b.Open(shell.Root + path + "?merchant=m1")
		b.Run(chromedp.SetUploadFiles(chromedp.CSS("#f-file"), []string{name}))
		b.Press("button[value=preview]")
	}
	upload(consoletest.OrdersPath, "单号,金额\nA,1.00\n")
	check("upload-mapping")
	upload(consoletest.OrdersPath, "订单编号,买家会员名,买家实际支付金额,退款金额,订单状态,订单创建时间\no1,晴天小铺,280.00,20.00,交易成功,2026-11-01 09:30:12\n"+
		"2312011234567890123,t**,1288.50,0,交易成功,2026-11-02 10:00:00\n")
	check("upload-preview")
	b.Press("button[value=import]")
	check("upload-done")
	upload("/upload/statement", "交易日期,摘要,借方发生额,贷方发生额,余额\n"+clocktest.Now().UTC().Format(time.DateOnly)+","+no+",13.20,,986.80\n")
	check("statement-preview")
	b.Press("button[value=import]")
	b.Open(shell.Root + "/finance")
	b.Press("#close button")
	b.Press("button[name=confirmation]")
	check("finance-busy")
	b.As("owner")
	for name, path := range map[string]string{"orders-busy": "/orders", "order-busy": "/orders/o1"} {
		b.Open(shell.Root + path)
		check(name)
	}
}

func TestRecordsFitALaptop(t *testing.T) {
	if testing.Short() {
		t.Skip("long: drives a browser")
	}
	s := consoletest.NewSite(t)
	for i := range 14 {
		order := fmt.Sprintf("260302-39184726501%02d", i)
		if err := s.Orders(t.Context(), order); err != nil {
			t.Fatal(err)
		}
		s.Pay(order, "12.30")
	}
	b := consoletest.NewChrome(t, s).Tab(consoletest.Look{Width: consoletest.Desk, Lang: "en", Dark: false, Script: true})
	b.As("owner")
	for _, lang := range explain.Langs() {
		for _, width := range []int64{consoletest.Desk, consoletest.Phone} {
			b.Turn(consoletest.Look{Width: width, Lang: string(lang), Dark: false, Script: true})
			if width == consoletest.Desk {
				consoletest.Emulate(b, emulation.SetDeviceMetricsOverride, emulation.SetDeviceMetricsOverrideParams{Width: consoletest.Desk, Height: 800, DeviceScaleFactor: 1})
			}
			b.Open("/console/records")
			b.Fits("records")
			if broken := consoletest.Ask[[]string](b, brokenNumbers); len(broken) > 0 {
				t.Errorf("at %d in %s, these are broken: %q", width, lang, broken)
			}
			rows := consoletest.Ask[int](b, `[...document.querySelectorAll('.payouts tbody tr')].filter((row) => row.getBoundingClientRect().bottom <= innerHeight).length`)
			if width == consoletest.Desk && rows < 12 {
				t.Errorf("%d rows are visible in %s, want at least 12", rows, lang)
			}
		}
	}
}

// A year's trend, items, customers and rules are each three clicks from Home.
func TestReportInBrowser(t *testing.T) {
	if testing.Short() {
		t.Skip("long: drives a browser")
	}
	s, _, _, _ := consoletest.ReportSite(t)
	b := consoletest.NewChrome(t, s).Tab(consoletest.Look{Width: consoletest.Desk, Lang: "en", Dark: false, Script: true})
	b.As("owner")
	for i, job := range []struct{ by, want string }{{"month", "2.00%"}, {"item", consoletest.Teapot}, {"customer", "¥22.00"}, {"rule", "¥999.00"}} {
		b.Turn(consoletest.Look{Width: []int64{consoletest.Desk, consoletest.Phone}[i%2], Lang: []string{"en", "zh-Hans"}[i/2], Dark: i%3 == 0, Script: true})
		b.Open(shell.Root + "/home")
		b.Press(".to-report")
		b.Press(".segments a:nth-child(6)")
		b.Press(`#groups .tabs a[href*="by=` + job.by + `"]`)
		if got := consoletest.Ask[string](b, `document.querySelector("#groups tbody tr").innerText`); !strings.Contains(got, job.want) {
			t.Errorf("by %s, the first row is %q", job.by, got)
		}
		b.Sound("report-" + job.by)
		b.Press("#groups tbody th a")
		b.Sound("records-of-" + job.by)
	}
}

// On paper the report is one page, with its tables and without the menu.
func TestReportPrints(t *testing.T) {
	s := consoletest.NewSite(t)
	s.Pay("o1", "7.50")
	s.Pay("o2", "7.50")
	last, err := s.As(apitest.Owner).Merchant("m1").Payout(t.Context(), s.Pay("o3", "7.50"))
	if err != nil {
		t.Fatal(err)
	}
	b := consoletest.NewChrome(t, s).Tab(consoletest.Look{Width: consoletest.Desk, Lang: "en", Dark: false, Script: true})
	b.As("owner")
	b.Open("/console/report?month=" + consoletest.MonthOf(*last.RequestedAt))
	yes := true
	printed, err := chromedp.Call(b, paper.PrintToPDF, paper.PrintToPDFParams{PreferCSSPageSize: &yes, PaperWidth: 8.27, PaperHeight: 11.69})
	if err != nil {
		t.Fatal(err)
	}
	if pages := len(regexp.MustCompile(`/Type\s*/Page\b`).FindAll(printed.Data, -1)); pages != 1 {
		t.Errorf("a PDF of %d pages, %d bytes", pages, len(printed.Data))
	}
	consoletest.Emulate(b, emulation.SetEmulatedMedia, emulation.SetEmulatedMediaParams{Media: "print"})
	if text := consoletest.Ask[string](b, `document.body.innerText`); !strings.Contains(text, consoletest.English("report.outcome.accepted")) || strings.Contains(text, consoletest.English("shell.logout")) || strings.Contains(text, consoletest.English("format.xlsx")) {
		t.Errorf("on paper is:\n%s", text)
	}
}
