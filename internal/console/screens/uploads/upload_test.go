package uploads

import (
	"bytes"
	"fmt"
	"net/http"
	"net/url"
	"strings"
	"sync/atomic"
	"testing"

	"golang.org/x/text/encoding/simplifiedchinese"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/client"
	"github.com/amends-ledger/amends/internal/api/apitest"
	"github.com/amends-ledger/amends/internal/console/htmlform"
	"github.com/amends-ledger/amends/internal/console/shell"
	"github.com/amends-ledger/amends/internal/dev/test/consoletest"
)

func storedOrder(s *consoletest.Site, no string) string {
	o, err := s.As(apitest.Owner).Merchant("m1").Order(s.T.Context(), no)
	if client.IsNotFound(err) {
		return "none"
	}
	if err != nil {
		s.T.Fatal(err)
	}
	return fmt.Sprint(o.Paid.Amount, " ", o.Refunded.Amount, " ", o.PlacedAt)
}

func TestUploadOrders(t *testing.T) {
	t.Parallel()
	s := consoletest.NewSite(t)
	b := s.BrowserAs(apitest.Platform)
	taobao, err := simplifiedchinese.GBK.NewEncoder().Bytes([]byte("订单编号,买家会员名,总金额,买家实际支付金额,退款金额,订单状态,订单创建时间\n" +
		"T1,晴天小铺,128.00,100.00,28.00,交易成功,2026-11-01 09:30:12\n"))
	if err != nil {
		t.Fatal(err)
	}
	const want = "128.00 28.00 2026-11-01 01:30:12 +0000 UTC" // refunds added back, in Taobao's time zone
	preview := b.Upload(consoletest.OrdersPath, "export.csv", taobao)
	if got := consoletest.WordsAt(t, preview, "preview"); !strings.Contains(got, "T1 ¥128.00 晴天小铺") || storedOrder(s, "T1") != "none" {
		t.Errorf("the preview shows %q and stored %s", got, storedOrder(s, "T1"))
	}
	consoletest.WordsAt(t, b.PressOn(preview, "import"), "uploaded")
	if got := storedOrder(s, "T1"); got != want {
		t.Errorf("stored %s, want %s", got, want)
	}
	raised := b.Upload(consoletest.OrdersPath, "own.csv", []byte("order_no,total\nT1,200.00\n"))
	if got := consoletest.WordsAt(t, raised, "preview"); !strings.Contains(got, "¥28.00") || !strings.Contains(got, consoletest.English("orders.raised", "n", 1, "order", "T1")[1:]) {
		t.Errorf("the preview lacks the stored refund, or the higher total: %s", got)
	}
	// Another column for the total is taken as it is, and needs a new preview.
	changed := b.PressOn(b.Upload(consoletest.OrdersPath, "export.csv", bytes.Replace(taobao, []byte("T1"), []byte("T2"), 1)), "import", "column_2", "total", "column_3", unused)
	if got := storedOrder(s, "T2"); got != "none" {
		t.Errorf("stored %s without a preview", got)
	}
	b.PressOn(changed, "import")
	if got := storedOrder(s, "T2"); got != want {
		t.Errorf("stored %s, want %s", got, want)
	}

	unknown := b.Upload(consoletest.OrdersPath, "own.csv", []byte("Nr;Summe\nA;1,50\nA;2,00\n"))
	twice := b.PressOn(unknown, "preview", "column_0", "order_no", "column_1", "total")
	if unknown.Status != http.StatusUnprocessableEntity || twice.Status != http.StatusUnprocessableEntity {
		t.Errorf("unknown columns give %d, a repeated order %d", unknown.Status, twice.Status)
	}
	b.PressOn(b.PressOn(twice, "preview", "option_rows", "add"), "import")
	if got := storedOrder(s, "A"); got != "3.50 0.00 <nil>" {
		t.Errorf("stored %s", got)
	}

	agent := s.BrowserAs(apitest.Agent)
	if got := consoletest.WordsAt(t, agent.Get(shell.Root+"/orders?q="+url.QueryEscape("晴天小铺")), "rows"); !strings.Contains(got, "T1") || strings.Contains(got, "o1") {
		t.Errorf("the search finds %q", got)
	}
	if got := htmlform.Attribute(consoletest.ReadDocument(t, agent.Get(shell.Root+"/orders/T1")).Find("id", "pay"), "href"); got != shell.Root+"/pay?order=T1&entry=order_detail" {
		t.Errorf("Pay leads to %s", got)
	}
}

func TestUploadsAccountForEveryRow(t *testing.T) {
	t.Parallel()
	b := consoletest.NewSite(t).BrowserAs(apitest.Platform)
	b.PressOn(b.Upload(consoletest.OrdersPath, "o.csv", []byte("order_no,total,customer\nA,1.00,bea\nB,1.00,\n")), "import").Has(t, consoletest.English("orders.no_customer", "n", 1)[1:])

	const payout = "P2V7K9M4X1QRT8WY6ZJ3N"
	file := "记账日期,交易金额,余额,摘要\n2026-03-01,-1.00,9.00,\n2026-03-02,-1.25,5.00,\nsee " + payout + "\n"
	page := b.Upload("/upload/statement", "s.csv", []byte(file), "rail", types.SandboxRail, "from", "2026-03-01", "to", "2026-03-02")
	if page.Has(t, "7.75"); page.Status != http.StatusUnprocessableEntity {
		t.Errorf("a balance that does not add up gives %d", page.Status)
	}
	b.PressOn(page, "preview", "option_balance", unused).Has(t, consoletest.English("bill.named", "line", 4, "payout", payout))
}

func TestUploadLimitsAndPermission(t *testing.T) {
	if testing.Short() {
		t.Skip("long: large input")
	}
	t.Parallel()
	s := consoletest.NewSite(t)
	platform, owner, file := s.BrowserAs(apitest.Platform), s.BrowserAs(apitest.Owner), []byte("order_no,total\nU1,1.00\n")
	for _, size := range []int{shell.MaxUpload + 1, shell.MaxForm + 1} {
		if got := platform.Upload(consoletest.OrdersPath, "big.csv", make([]byte, size)); got.Status != http.StatusUnprocessableEntity || !strings.Contains(consoletest.ErrorsOn(t, got), "5 MB") {
			t.Errorf("%d bytes: %d %s", size, got.Status, consoletest.ErrorsOn(t, got))
		}
	}
	platform.Upload(consoletest.OrdersPath, "bad.csv", []byte("order_no,total\n"+strings.Repeat(",1.00\n", 3000))).Has(t, consoletest.English("upload.stopped", "n", 2000))

	consoletest.WordsAt(t, owner.Upload(consoletest.OrdersPath, "o.csv", file), "forbidden")
	allowed := platform.Confirmed(platform.PressOn(platform.Get(shell.Root+consoletest.OrdersPath+"?merchant=m1"), "allow"))
	preview := owner.Upload(consoletest.OrdersPath, "o.csv", file)
	forbidden := platform.PressOn(allowed, "forbid")
	if got := owner.PressOn(preview, "import"); got.Status == http.StatusOK || storedOrder(s, "U1") != "none" {
		t.Errorf("after the permission was withdrawn: %d, stored %s", got.Status, storedOrder(s, "U1"))
	}
	platform.Confirmed(platform.PressOn(forbidden, "allow"))
	consoletest.WordsAt(t, owner.PressOn(preview, "import"), "uploaded")
}

// A file of several batches shows its progress, and says how far it came if a batch fails.
func TestUploadProgress(t *testing.T) {
	if testing.Short() {
		t.Skip("long: large input")
	}
	t.Parallel()
	var batches atomic.Int64
	s := consoletest.NewSiteWith(t, nil, func(o *shell.Options) {
		api := o.API
		o.API = http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
			if r.Method == http.MethodPost && strings.HasSuffix(r.URL.RequestURI(), "/orders") && batches.Add(1) == 2 {
				http.Error(w, "refused", http.StatusConflict)
				return
			}
			api.ServeHTTP(w, r)
		})
	})
	if err := s.Shop(t.Context()); err != nil {
		t.Fatal(err)
	}
	file := []byte("order_no,total\n")
	for i := range 2_001 {
		file = fmt.Appendf(file, "N%d,1.00\n", i)
	}
	b := s.BrowserAs(apitest.Platform)
	preview := b.Upload(consoletest.OrdersPath, "many.csv", file)
	b.PressOn(preview, "import").Has(t, `<progress value="2000" max="2001">`, consoletest.English("order_upload.partial", "n", 2000), "</html>")
	if got := consoletest.WordsAt(t, b.PressOn(preview, "import"), "uploaded"); !strings.Contains(got, "2001") || storedOrder(s, "N2000") == "none" {
		t.Errorf("the second try shows %q", got)
	}
}

func TestAdministratorUploadsForOwnShop(t *testing.T) {
	if testing.Short() {
		t.Skip("long: hashes passwords")
	}
	t.Parallel()
	s := &consoletest.FormSite{Site: consoletest.NewSiteWith(t, nil, nil)}
	s.AddLogins()
	first, err := s.Platform().Get(t.Context())
	s.Must(nil, err)
	second := types.MerchantPut{Profile: first.Profile, Owner: &types.Operator{ID: "li", Phone: "+8613700137000"}}
	s.Must(s.As(apitest.Platform).Merchant("m2").Put(t.Context(), second))
	b := s.Browser()
	b.Post(shell.Root+"/login", "name", "wang", "password", consoletest.TestPassword)
	page := b.Post(shell.Root+shell.RolesPath, "do", "switch", "as", "owner/m1", "to", shell.Root+consoletest.OrdersPath)
	b.Confirmed(b.PressOn(page, "allow"))
	consoletest.WordsAt(t, b.PressOn(b.Upload(consoletest.OrdersPath, "o.csv", []byte("order_no,total\nU1,1.00\n")), "import"), "uploaded")
}

func TestPreviewJoinsTheRowsOfAnOrder(t *testing.T) {
	t.Parallel()
	s := consoletest.NewSite(t)
	b := s.BrowserAs(apitest.Platform)
	page := b.Upload(consoletest.OrdersPath, "o.csv", []byte("order_no,total,refunded\nA,10.00,1.00\nB,7.00,0\nA,50.00,39.00\n"))
	page = b.PressOn(page, "preview", "option_rows", "add", "option_totals", "after_refunds")
	if got := consoletest.WordsAt(t, page, "preview"); !strings.Contains(got, "B ¥7.00 – A ¥100.00 ¥40.00") || strings.Contains(got, "¥50.00") {
		t.Errorf("the preview shows %q", got)
	}
	page.Has(t, consoletest.English("orders.no_date", "n", 2))
	if b.PressOn(page, "import"); storedOrder(s, "A") != "100.00 40.00 <nil>" {
		t.Errorf("stored %s", storedOrder(s, "A"))
	}
}
