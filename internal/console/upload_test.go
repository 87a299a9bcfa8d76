package console

import (
	"bytes"
	"errors"
	"fmt"
	"mime/multipart"
	"net/http"
	"net/url"
	"slices"
	"strings"
	"sync/atomic"
	"testing"

	"golang.org/x/net/html"
	"golang.org/x/text/encoding/simplifiedchinese"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/client"
	"github.com/amends-ledger/amends/internal/api/apitest"
)

// upload chooses a file on a page and presses Preview.
func (b *browser) upload(path, name string, content []byte, pairs ...string) shown {
	b.s.t.Helper()
	var body bytes.Buffer
	form := multipart.NewWriter(&body)
	file, err := form.CreateFormFile("file", name)
	if err == nil {
		_, err = file.Write(content)
	}
	pairs = append(pairs, "do", "preview", "merchant", "m1", formField, "file")
	for i := 0; i < len(pairs); i += 2 {
		err = errors.Join(err, form.WriteField(pairs[i], pairs[i+1]))
	}
	if err := errors.Join(err, form.Close()); err != nil {
		b.s.t.Fatal(err)
	}
	r, err := http.NewRequestWithContext(b.s.t.Context(), http.MethodPost, b.s.URL+Root+path+"?merchant=m1", &body)
	if err != nil {
		b.s.t.Fatal(err)
	}
	r.Header.Set("Content-Type", form.FormDataContentType())
	return b.do(r)
}

// pressOn submits the page's first form that has a button with this value, with some fields changed.
func (b *browser) pressOn(page shown, action string, changes ...string) shown {
	b.s.t.Helper()
	for _, f := range readDocument(b.s.t, page).forms {
		if slices.Contains(f.actions(), action) {
			return b.submit(f, with(f.values(func(*html.Node) bool { return true }), append(changes, "do", action)...)).shown
		}
	}
	b.s.t.Fatalf("%s has no button %s: %.6000s", page.at, action, page.html)
	return shown{}
}

// wordsAt is the text of an element, with single spaces.
func wordsAt(t *testing.T, page shown, id string) string {
	t.Helper()
	n := readDocument(t, shown{html: strings.ReplaceAll(page.html, "<", " <")}).find("id", id)
	if n == nil {
		t.Fatalf("%s (%d) has no #%s: %.6000s", page.at, page.status, id, page.html)
	}
	return strings.Join(strings.Fields(textOf(n)), " ")
}

func storedOrder(s *site, no string) string {
	o, err := s.As(apitest.Owner).Merchant("m1").Order(s.t.Context(), no)
	if client.IsNotFound(err) {
		return "none"
	}
	if err != nil {
		s.t.Fatal(err)
	}
	return fmt.Sprint(o.Paid.Amount, " ", o.Refunded.Amount, " ", o.PlacedAt)
}

const ordersPath = "/upload/orders"

func TestUploadOrders(t *testing.T) {
	t.Parallel()
	s := newSite(t)
	b := s.as(apitest.Platform)
	taobao, err := simplifiedchinese.GBK.NewEncoder().Bytes([]byte("订单编号,买家会员名,总金额,买家实际支付金额,退款金额,订单状态,订单创建时间\n" +
		"T1,晴天小铺,128.00,100.00,28.00,交易成功,2026-11-01 09:30:12\n"))
	if err != nil {
		t.Fatal(err)
	}
	const want = "128.00 28.00 2026-11-01 01:30:12 +0000 UTC" // refunds added back, in Taobao's time zone
	preview := b.upload(ordersPath, "export.csv", taobao)
	if got := wordsAt(t, preview, "preview"); !strings.Contains(got, "T1 ¥128.00 晴天小铺") || storedOrder(s, "T1") != "none" {
		t.Errorf("the preview shows %q and stored %s", got, storedOrder(s, "T1"))
	}
	wordsAt(t, b.pressOn(preview, "import"), "uploaded")
	if got := storedOrder(s, "T1"); got != want {
		t.Errorf("stored %s, want %s", got, want)
	}
	raised := b.upload(ordersPath, "own.csv", []byte("order_no,total\nT1,200.00\n"))
	if got := wordsAt(t, raised, "preview"); !strings.Contains(got, "¥28.00") || !strings.Contains(got, english("orders.raised", "n", 1, "order", "T1")[1:]) {
		t.Errorf("the preview lacks the stored refund, or the higher total: %s", got)
	}
	// Another column for the total is taken as it is, and needs a new preview.
	changed := b.pressOn(b.upload(ordersPath, "export.csv", bytes.Replace(taobao, []byte("T1"), []byte("T2"), 1)), "import", "column_2", "total", "column_3", unused)
	if got := storedOrder(s, "T2"); got != "none" {
		t.Errorf("stored %s without a preview", got)
	}
	b.pressOn(changed, "import")
	if got := storedOrder(s, "T2"); got != want {
		t.Errorf("stored %s, want %s", got, want)
	}

	unknown := b.upload(ordersPath, "own.csv", []byte("Nr;Summe\nA;1,50\nA;2,00\n"))
	twice := b.pressOn(unknown, "preview", "column_0", "order_no", "column_1", "total")
	if unknown.status != http.StatusUnprocessableEntity || twice.status != http.StatusUnprocessableEntity {
		t.Errorf("unknown columns give %d, a repeated order %d", unknown.status, twice.status)
	}
	b.pressOn(b.pressOn(twice, "preview", "option_rows", "add"), "import")
	if got := storedOrder(s, "A"); got != "3.50 0.00 <nil>" {
		t.Errorf("stored %s", got)
	}

	agent := s.as(apitest.Agent)
	if got := wordsAt(t, agent.get(Root+"/orders?q="+url.QueryEscape("晴天小铺")), "rows"); !strings.Contains(got, "T1") || strings.Contains(got, "o1") {
		t.Errorf("the search finds %q", got)
	}
	if got := attribute(readDocument(t, agent.get(Root+"/orders/T1")).find("id", "pay"), "href"); got != Root+"/pay?order=T1&entry=order_detail" {
		t.Errorf("Pay leads to %s", got)
	}
}

func TestUploadsAccountForEveryRow(t *testing.T) {
	t.Parallel()
	b := newSite(t).as(apitest.Platform)
	b.pressOn(b.upload(ordersPath, "o.csv", []byte("order_no,total,customer\nA,1.00,bea\nB,1.00,\n")), "import").has(t, english("orders.no_customer", "n", 1)[1:])

	const payout = "P2V7K9M4X1QRT8WY6ZJ3N"
	file := "记账日期,交易金额,余额,摘要\n2026-03-01,-1.00,9.00,\n2026-03-02,-1.25,5.00,\nsee " + payout + "\n"
	page := b.upload("/upload/statement", "s.csv", []byte(file), "rail", types.SandboxRail, "from", "2026-03-01", "to", "2026-03-02")
	if page.has(t, "7.75"); page.status != http.StatusUnprocessableEntity {
		t.Errorf("a balance that does not add up gives %d", page.status)
	}
	b.pressOn(page, "preview", "option_balance", unused).has(t, english("bill.named", "line", 4, "payout", payout))
}

func TestUploadLimitsAndPermission(t *testing.T) {
	if testing.Short() {
		t.Skip("long: large input")
	}
	t.Parallel()
	s := newSite(t)
	platform, owner, file := s.as(apitest.Platform), s.as(apitest.Owner), []byte("order_no,total\nU1,1.00\n")
	for _, size := range []int{maxUpload + 1, maxForm + 1} {
		if got := platform.upload(ordersPath, "big.csv", make([]byte, size)); got.status != http.StatusUnprocessableEntity || !strings.Contains(errorsOn(t, got), "5 MB") {
			t.Errorf("%d bytes: %d %s", size, got.status, errorsOn(t, got))
		}
	}
	platform.upload(ordersPath, "bad.csv", []byte("order_no,total\n"+strings.Repeat(",1.00\n", 3000))).has(t, english("upload.stopped", "n", 2000))

	wordsAt(t, owner.upload(ordersPath, "o.csv", file), "forbidden")
	allowed := platform.confirmed(platform.pressOn(platform.get(Root+ordersPath+"?merchant=m1"), "allow"))
	preview := owner.upload(ordersPath, "o.csv", file)
	forbidden := platform.pressOn(allowed, "forbid")
	if got := owner.pressOn(preview, "import"); got.status == http.StatusOK || storedOrder(s, "U1") != "none" {
		t.Errorf("after the permission was withdrawn: %d, stored %s", got.status, storedOrder(s, "U1"))
	}
	platform.confirmed(platform.pressOn(forbidden, "allow"))
	wordsAt(t, owner.pressOn(preview, "import"), "uploaded")
}

// A file of several batches shows its progress, and says how far it came if a batch fails.
func TestUploadProgress(t *testing.T) {
	if testing.Short() {
		t.Skip("long: large input")
	}
	t.Parallel()
	var batches atomic.Int64
	s := newSiteWith(t, nil, func(o *Options) {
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
	b := s.as(apitest.Platform)
	preview := b.upload(ordersPath, "many.csv", file)
	b.pressOn(preview, "import").has(t, `<progress value="2000" max="2001">`, english("order_upload.partial", "n", 2000), "</html>")
	if got := wordsAt(t, b.pressOn(preview, "import"), "uploaded"); !strings.Contains(got, "2001") || storedOrder(s, "N2000") == "none" {
		t.Errorf("the second try shows %q", got)
	}
}

func TestAdministratorUploadsForOwnShop(t *testing.T) {
	if testing.Short() {
		t.Skip("long: hashes passwords")
	}
	t.Parallel()
	s := &formSite{site: newSiteWith(t, nil, nil)}
	s.addLogins()
	first, err := s.platform().Get(t.Context())
	s.must(nil, err)
	second := types.MerchantPut{Profile: first.Profile, Owner: &types.Operator{ID: "li", Phone: "+8613700137000"}}
	s.must(s.As(apitest.Platform).Merchant("m2").Put(t.Context(), second))
	b := s.browser()
	b.post(Root+"/login", "name", "wang", "password", testPassword)
	page := b.post(Root+rolesPath, "do", "switch", "as", "owner/m1", "to", Root+ordersPath)
	b.confirmed(b.pressOn(page, "allow"))
	wordsAt(t, b.pressOn(b.upload(ordersPath, "o.csv", []byte("order_no,total\nU1,1.00\n")), "import"), "uploaded")
}

func TestPreviewJoinsTheRowsOfAnOrder(t *testing.T) {
	t.Parallel()
	s := newSite(t)
	b := s.as(apitest.Platform)
	page := b.upload(ordersPath, "o.csv", []byte("order_no,total,refunded\nA,10.00,1.00\nB,7.00,0\nA,50.00,39.00\n"))
	page = b.pressOn(page, "preview", "option_rows", "add", "option_totals", "after_refunds")
	if got := wordsAt(t, page, "preview"); !strings.Contains(got, "B ¥7.00 – A ¥100.00 ¥40.00") || strings.Contains(got, "¥50.00") {
		t.Errorf("the preview shows %q", got)
	}
	page.has(t, english("orders.no_date", "n", 2))
	if b.pressOn(page, "import"); storedOrder(s, "A") != "100.00 40.00 <nil>" {
		t.Errorf("stored %s", storedOrder(s, "A"))
	}
}
