package consoletest

import (
	"bytes"
	"crypto/rand"
	"errors"
	"image"
	"image/png"
	"mime/multipart"
	"net/http"
	"net/url"
	"slices"
	"strings"
	"testing"

	"golang.org/x/net/html"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/client"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/api/apitest"
	"github.com/amends-ledger/amends/internal/console/htmlform"
	"github.com/amends-ledger/amends/internal/console/shell"
)

// Act presses an action's button on a page of m1, with a new idempotency key.
func (b *Browser) Act(path, action string, pairs ...string) Shown {
	b.S.T.Helper()
	return b.Post(path, append([]string{"key", client.NewKey(), "merchant", "m1", "do", action}, pairs...)...)
}

// Attach uploads a file to a payout or a case.
func (b *Browser) Attach(path, name string, content []byte) Shown {
	b.S.T.Helper()
	var body bytes.Buffer
	form := multipart.NewWriter(&body)
	for field, value := range map[string]string{"key": client.NewKey(), "do": "attach", htmlform.FormField: "attach"} {
		_ = form.WriteField(field, value) // a buffer accepts everything
	}
	file, _ := form.CreateFormFile("file", name)
	_, _ = file.Write(content)
	_ = form.Close()
	r, err := http.NewRequestWithContext(b.S.T.Context(), http.MethodPost, b.S.URL+path+"?merchant=m1", &body)
	if err != nil {
		b.S.T.Fatal(err)
	}
	r.Header.Set("Content-Type", form.FormDataContentType())
	return b.do(r)
}

// PngFile is a different image for each n.
func PngFile(n int) []byte {
	var file bytes.Buffer
	_ = png.Encode(&file, image.NewGray(image.Rect(0, 0, 8, 8+n))) // a buffer accepts everything
	return file.Bytes()
}

// AddCase opens a customer's case about a payout, with a reply and an attachment.
func (s *FormSite) AddCase(no string) string {
	s.T.Helper()
	ctx, id, claimed := s.T.Context(), domain.DisputeID(no, 1), apitest.CNY("8.00")
	s.Must(s.Platform().Contest(ctx, no, types.DisputeOpen{Kind: domain.DisputeUnderpaid, Side: domain.SideCustomer, Claimed: &claimed, Why: "客服答应再补 8 元"}))
	s.Must(s.Owner().ReplyToDispute(ctx, no, id, types.DisputeReply{Text: "正在核实聊天记录", Internal: true}))
	s.Must(s.Platform().Attach(ctx, no, types.AttachmentUpload{Name: "聊天记录.png", Dispute: id, Content: PngFile(0)}))
	return id
}

// PayAgain follows the offer on a payout's page.
func (b *Browser) PayAgain(no string) Shown {
	b.S.T.Helper()
	offer := ReadDocument(b.S.T, b.Get(shell.PayoutAddress(no))).Find("id", "again")
	if offer == nil {
		b.S.T.Fatalf("%s does not offer Pay again", no)
	}
	return b.Get(htmlform.Attribute(offer, "href"))
}

// Answers are the values of a page's ticks of one name, and those that are ticked.
func Answers(t *testing.T, page Shown, name string) (all, ticked []string) {
	t.Helper()
	for n := range ReadDocument(t, page).Root.Descendants() {
		if !IsTick(n) || htmlform.Attribute(n, "name") != name {
			continue
		}
		all = append(all, htmlform.Attribute(n, "value"))
		if HasAttribute(n, "checked") {
			ticked = append(ticked, htmlform.Attribute(n, "value"))
		}
	}
	return all, ticked
}

// PayWithPhoto sends the Pay form for the order o1 with a file.
func (b *Browser) PayWithPhoto(amount string, content []byte) Shown {
	b.S.T.Helper()
	var body bytes.Buffer
	form := multipart.NewWriter(&body)
	for field, value := range map[string]string{"key": client.NewKey(), "do": "ask", "order": "o1", "amount": amount, "reason": "quality"} {
		_ = form.WriteField(field, value) // a buffer accepts everything
	}
	file, _ := form.CreateFormFile("photo", "broken lid.png")
	_, _ = file.Write(content)
	_ = form.Close()
	r, err := http.NewRequestWithContext(b.S.T.Context(), http.MethodPost, b.S.URL+shell.Root+"/pay", &body)
	if err != nil {
		b.S.T.Fatal(err)
	}
	r.Header.Set("Content-Type", form.FormDataContentType())
	return b.do(r)
}

// TextAt is the text of the element with an ID.
func TextAt(t *testing.T, page Shown, id string) string {
	t.Helper()
	n := ReadDocument(t, page).Find("id", id)
	if n == nil {
		t.Fatalf("%s (%d) has no #%s: %s", page.At, page.Status, id, page.HTML)
	}
	return TextOf(n)
}

// ChooseBatch previews a file.
func (b *Browser) ChooseBatch(content string) Shown {
	return b.Upload("/several", "batch.csv", []byte(content), "do", "judge")
}

// WantRequested fails unless a preview's form has these requested lines.
func WantRequested(t *testing.T, page Shown, lines string) {
	t.Helper()
	field := ReadDocument(t, page).Find("name", "requested")
	if field == nil || htmlform.Attribute(field, "value") != lines {
		t.Fatalf("the preview does not request the lines %q: %s", lines, page.HTML)
	}
}

// LargePhoto cannot be compressed into a cookie.
func LargePhoto() []byte {
	noise := make([]byte, 200<<10)
	_, _ = rand.Read(noise) // it never fails
	return append(PngFile(1), noise...)
}

// LongBatch cannot be compressed into a cookie either. Only its row for o1 can be paid.
func LongBatch() string {
	table := "order_no,amount,reason\no1,6.66,shipping\n"
	for range 300 {
		table += rand.Text() + ",1.00,shipping\n"
	}
	return table
}

// Address is where Back or Reload leads.
func (s Shown) Address() string {
	u, _ := url.Parse(s.At) // the client has used it
	if s.Step != "" {
		u.RawQuery = strings.TrimPrefix(u.RawQuery+"&"+shell.StepParameter+"="+s.Step, "&")
	}
	return u.RequestURI()
}

// WantStep fails unless a page was loaded by GET, and is the same form when it is loaded again.
func (b *Browser) WantStep(t *testing.T, page Shown, texts ...string) Shown {
	t.Helper()
	again := b.Get(page.Address())
	if page.Method != http.MethodGet || again.Status != page.Status || again.Header.Get("Cache-Control") != "no-store" {
		t.Errorf("%s %s has status %d, then %d with %q", page.Method, page.Address(), page.Status, again.Status, again.Header.Get("Cache-Control"))
	}
	if first, second := formKey(t, page), formKey(t, again); first != second {
		t.Errorf("%s has the key %q, then %q", page.Address(), first, second)
	}
	page.Has(t, texts...)
	again.Has(t, texts...)
	return again
}

func formKey(t *testing.T, page Shown) string {
	t.Helper()
	return htmlform.Attribute(ReadDocument(t, page).Find("name", "key"), "value")
}

// CountPayouts counts an order's payouts.
func (s *Site) CountPayouts(order string) int {
	page, err := s.As(apitest.Owner).Merchant("m1").PayoutsPage(s.T.Context(), client.PayoutFilter{OrderNo: order}, client.Page{Limit: 10})
	if err != nil {
		s.T.Fatal(err)
	}
	return len(page.Payouts)
}

// AskFor submits Pay for an order.
func (b *Browser) AskFor(order, amount string, more ...string) Shown {
	return b.PressOn(b.Get(shell.Root+"/pay?order="+order), "ask", append(more, "amount", amount, "reason", "shipping")...)
}

// Upload chooses a file on a page and presses Preview.
func (b *Browser) Upload(path, name string, content []byte, pairs ...string) Shown {
	b.S.T.Helper()
	var body bytes.Buffer
	form := multipart.NewWriter(&body)
	file, err := form.CreateFormFile("file", name)
	if err == nil {
		_, err = file.Write(content)
	}
	pairs = append(pairs, "do", "preview", "merchant", "m1", htmlform.FormField, "file")
	for i := 0; i < len(pairs); i += 2 {
		err = errors.Join(err, form.WriteField(pairs[i], pairs[i+1]))
	}
	if err := errors.Join(err, form.Close()); err != nil {
		b.S.T.Fatal(err)
	}
	r, err := http.NewRequestWithContext(b.S.T.Context(), http.MethodPost, b.S.URL+shell.Root+path+"?merchant=m1", &body)
	if err != nil {
		b.S.T.Fatal(err)
	}
	r.Header.Set("Content-Type", form.FormDataContentType())
	return b.do(r)
}

// PressOn submits the page's first form that has a button with this value, with some fields changed.
func (b *Browser) PressOn(page Shown, action string, changes ...string) Shown {
	b.S.T.Helper()
	for _, f := range ReadDocument(b.S.T, page).Forms {
		if slices.Contains(f.Actions(), action) {
			return b.Submit(f, With(f.Values(func(*html.Node) bool { return true }), append(changes, "do", action)...)).Shown
		}
	}
	b.S.T.Fatalf("%s has no button %s: %.6000s", page.At, action, page.HTML)
	return Shown{}
}

// WordsAt is the text of an element, with single spaces.
func WordsAt(t *testing.T, page Shown, id string) string {
	t.Helper()
	n := ReadDocument(t, Shown{HTML: strings.ReplaceAll(page.HTML, "<", " <")}).Find("id", id)
	if n == nil {
		t.Fatalf("%s (%d) has no #%s: %.6000s", page.At, page.Status, id, page.HTML)
	}
	return strings.Join(strings.Fields(TextOf(n)), " ")
}

const OrdersPath = "/upload/orders" // The page that uploads orders.
