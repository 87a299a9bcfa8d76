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
	"github.com/amends-ledger/amends/internal/dev/test/roundrobin"
	"github.com/amends-ledger/amends/internal/text/explain"
)

// Confirmation pages and forms that are shown again fit the window and pass axe. The
// approver sees the masked account.
func TestConfirmationLook(t *testing.T) {
	s := newFormSite(t, busyShop)
	toFriend, err := s.As(apitest.Agent).Merchant("m1").RequestPayout(t.Context(), types.PayoutRequest{
		Money: apitest.CNY("5.00"), Reason: "shipping", OrderNo: "o1", Payee: "bank:6222021111229876, Fu Friend",
	})
	s.must(nil, err)
	b := newChrome(t, s.site).tab(look{desk, "zh-Hans", false, true})
	for _, width := range []int64{desk, phone} {
		b.turn(look{width, "zh-Hans", width == phone, true})
		b.as("platform")
		b.open("/console/records/" + s.payouts[4] + "?merchant=m1")
		b.choose(`#more-actions > summary`)
		b.choose(`#tell summary`)
		b.fill("evidence", "ticket 2026-117")
		b.press(`button[value="failed"]`)
		b.sound("confirm-failed")

		b.as("owner")
		b.open("/console/records/" + toFriend.Value.PayoutNo)
		b.press(`button[value="approve"]`)
		b.sees("银行卡 ****9876")
		b.has("dd .badge.wait") // it is not the order's account
		b.sound("confirm-approve")

		b.open("/console/team/amy")
		b.fill("count", "0")
		b.press(`button[value="quota"]`)
		b.sound("quota-zero")
		b.open(s.batches[0])
		b.sees("¥43.00") // what the code pays
		b.sound("batch-code")
	}
}

// The later steps of an upload, and the pages with data on them, in Chinese at both widths.
func TestLookOfUploads(t *testing.T) {
	if testing.Short() {
		t.Skip("long: drives a browser")
	}
	roundrobin.Skip(t, "layout does not depend on the node, and checking it takes long")
	s := newSite(t)
	no := s.pay("o1", "12.30")
	b := newChrome(t, s).tab(look{phone, "zh-Hans", false, true})
	b.as("platform")
	check := func(name string) {
		for _, width := range []int64{phone, desk} {
			b.turn(look{width, "zh-Hans", false, true})
			b.sound(name)
		}
	}
	upload := func(path, text string) {
		name := filepath.Join(t.TempDir(), "export.csv")
		if err := os.WriteFile(name, []byte(text), 0o600); err != nil {
			t.Fatal(err)
		}
		b.open(Root + path + "?merchant=m1")
		b.run(chromedp.SetUploadFiles(chromedp.CSS("#f-file"), []string{name}))
		b.press("button[value=preview]")
	}
	upload(ordersPath, "单号,金额\nA,1.00\n")
	check("upload-mapping")
	upload(ordersPath, "订单编号,买家会员名,买家实际支付金额,退款金额,订单状态,订单创建时间\no1,晴天小铺,280.00,20.00,交易成功,2026-11-01 09:30:12\n"+
		"2312011234567890123,t**,1288.50,0,交易成功,2026-11-02 10:00:00\n")
	check("upload-preview")
	b.press("button[value=import]")
	check("upload-done")
	upload("/upload/statement", "交易日期,摘要,借方发生额,贷方发生额,余额\n"+clocktest.Now().UTC().Format(time.DateOnly)+","+no+",13.20,,986.80\n")
	check("statement-preview")
	b.press("button[value=import]")
	b.open(Root + "/finance")
	b.press("#close button")
	b.press("button[name=confirmation]")
	check("finance-busy")
	b.as("owner")
	for name, path := range map[string]string{"orders-busy": "/orders", "order-busy": "/orders/o1"} {
		b.open(Root + path)
		check(name)
	}
}

func TestRecordsFitALaptop(t *testing.T) {
	if testing.Short() {
		t.Skip("long: drives a browser")
	}
	s := newSite(t)
	for i := range 14 {
		order := fmt.Sprintf("260302-39184726501%02d", i)
		if err := s.Orders(t.Context(), order); err != nil {
			t.Fatal(err)
		}
		s.pay(order, "12.30")
	}
	b := newChrome(t, s).tab(look{desk, "en", false, true})
	b.as("owner")
	for _, lang := range explain.Langs() {
		for _, width := range []int64{desk, phone} {
			b.turn(look{width, string(lang), false, true})
			if width == desk {
				emulate(b, emulation.SetDeviceMetricsOverride, emulation.SetDeviceMetricsOverrideParams{Width: desk, Height: 800, DeviceScaleFactor: 1})
			}
			b.open("/console/records")
			b.fits("records")
			if broken := ask[[]string](b, brokenNumbers); len(broken) > 0 {
				t.Errorf("at %d in %s, these are broken: %q", width, lang, broken)
			}
			rows := ask[int](b, `[...document.querySelectorAll('.payouts tbody tr')].filter((row) => row.getBoundingClientRect().bottom <= innerHeight).length`)
			if width == desk && rows < 12 {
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
	s, _, _, _ := reportSite(t)
	b := newChrome(t, s).tab(look{desk, "en", false, true})
	b.as("owner")
	for i, job := range []struct{ by, want string }{{"month", "2.00%"}, {"item", teapot}, {"customer", "¥22.00"}, {"rule", "¥999.00"}} {
		b.turn(look{[]int64{desk, phone}[i%2], []string{"en", "zh-Hans"}[i/2], i%3 == 0, true})
		b.open(Root + "/home")
		b.press(".to-report")
		b.press(".segments a:nth-child(6)")
		b.press(`#groups .tabs a[href*="by=` + job.by + `"]`)
		if got := ask[string](b, `document.querySelector("#groups tbody tr").innerText`); !strings.Contains(got, job.want) {
			t.Errorf("by %s, the first row is %q", job.by, got)
		}
		b.sound("report-" + job.by)
		b.press("#groups tbody th a")
		b.sound("records-of-" + job.by)
	}
}

// On paper the report is one page, with its tables and without the menu.
func TestReportPrints(t *testing.T) {
	s := newSite(t)
	s.pay("o1", "7.50")
	s.pay("o2", "7.50")
	last, err := s.As(apitest.Owner).Merchant("m1").Payout(t.Context(), s.pay("o3", "7.50"))
	if err != nil {
		t.Fatal(err)
	}
	b := newChrome(t, s).tab(look{desk, "en", false, true})
	b.as("owner")
	b.open("/console/report?month=" + monthOf(*last.RequestedAt))
	yes := true
	printed, err := chromedp.Call(b, paper.PrintToPDF, paper.PrintToPDFParams{PreferCSSPageSize: &yes, PaperWidth: 8.27, PaperHeight: 11.69})
	if err != nil {
		t.Fatal(err)
	}
	if pages := len(regexp.MustCompile(`/Type\s*/Page\b`).FindAll(printed.Data, -1)); pages != 1 {
		t.Errorf("a PDF of %d pages, %d bytes", pages, len(printed.Data))
	}
	emulate(b, emulation.SetEmulatedMedia, emulation.SetEmulatedMediaParams{Media: "print"})
	if text := ask[string](b, `document.body.innerText`); !strings.Contains(text, english("report.outcome.accepted")) || strings.Contains(text, english("shell.logout")) || strings.Contains(text, english("format.xlsx")) {
		t.Errorf("on paper is:\n%s", text)
	}
}
