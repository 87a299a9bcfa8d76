package console

import (
	"bytes"
	"crypto/sha256"
	"errors"
	"fmt"
	"image"
	"image/png"
	"mime/multipart"
	"net/http"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/client"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/api/apitest"
	"github.com/amends-ledger/amends/internal/clock/clocktest"
	"github.com/amends-ledger/amends/internal/dev/test/poll"
	"github.com/amends-ledger/amends/internal/dev/test/testpolicy"
	"github.com/amends-ledger/amends/internal/text/explain"
)

// act presses an action's button on a page of m1, with a new idempotency key.
func (b *browser) act(path, action string, pairs ...string) shown {
	b.s.t.Helper()
	return b.post(path, append([]string{"key", client.NewKey(), "merchant", "m1", "do", action}, pairs...)...)
}

func (b *browser) attach(path, name string, content []byte) shown {
	b.s.t.Helper()
	var body bytes.Buffer
	form := multipart.NewWriter(&body)
	for field, value := range map[string]string{"key": client.NewKey(), "do": "attach", formField: "attach"} {
		_ = form.WriteField(field, value) // a buffer accepts everything
	}
	file, _ := form.CreateFormFile("file", name)
	_, _ = file.Write(content)
	_ = form.Close()
	r, err := http.NewRequestWithContext(b.s.t.Context(), http.MethodPost, b.s.URL+path+"?merchant=m1", &body)
	if err != nil {
		b.s.t.Fatal(err)
	}
	r.Header.Set("Content-Type", form.FormDataContentType())
	return b.do(r)
}

// pngFile is a different image for each n.
func pngFile(n int) []byte {
	var file bytes.Buffer
	_ = png.Encode(&file, image.NewGray(image.Rect(0, 0, 8, 8+n))) // a buffer accepts everything
	return file.Bytes()
}

// addCase opens a customer's case about a payout, with a reply and an attachment.
func (s *formSite) addCase(no string) string {
	s.t.Helper()
	ctx, id, claimed := s.t.Context(), domain.DisputeID(no, 1), apitest.CNY("8.00")
	s.must(s.platform().Contest(ctx, no, types.DisputeOpen{Kind: domain.DisputeUnderpaid, Side: domain.SideCustomer, Claimed: &claimed, Why: "客服答应再补 8 元"}))
	s.must(s.owner().ReplyToDispute(ctx, no, id, types.DisputeReply{Text: "正在核实聊天记录", Internal: true}))
	s.must(s.platform().Attach(ctx, no, types.AttachmentUpload{Name: "聊天记录.png", Dispute: id, Content: pngFile(0)}))
	return id
}

var caseLink = regexp.MustCompile(`class="no"><a href="/console/cases/([^"]+)"`)

// A refused request is disputed, the owner pays a follow-up but cannot close the case, and the
// auditor links the payout.
func TestCase(t *testing.T) {
	if testing.Short() {
		t.Skip("long: many pages")
	}
	t.Parallel()
	s := newFormSite(t, openShop)
	s.refusal.Store(nil)
	paid, refused := s.request("1.00", "PAID"), s.refuse("o1")
	eve, boss := s.as(apitest.Auditor), s.as(apitest.Owner)
	id := domain.DisputeID(refused, 1)
	at := caseAddress(id)
	eve.get(Root+"/records/"+refused).has(t, `id="open-case"`)
	if got := eve.act(Root+"/records/"+refused, "dispute", formField, "dispute", "why", "x", "answer_by", "2001-01-01"); fieldErrorOf(t, got, "answer_by") == "" {
		t.Errorf("a deadline in the past: %s", got.html)
	}
	if got := eve.act(Root+"/records/"+refused, "dispute", "kind", domain.DisputeUnderpaid, "why", "promised <8>", "side", "customer", "claimed", "8"); got.at != at {
		t.Fatalf("opening leads to %s: %s", got.at, got.html)
	}

	// The earlier deadline comes first, although its case is the later one.
	soon := clocktest.Now().AddDate(0, 0, 2).Format(time.DateOnly)
	boss.act(Root+"/records/"+paid, "dispute", "kind", domain.DisputeOther, "why", "mistake", "answer_by", soon).has(t, soon+" 23:59", `value="dismiss"`)
	var queue []string
	for _, m := range caseLink.FindAllStringSubmatch(s.session(apitest.Auditor).get(Root+casesPath).html, -1) {
		queue = append(queue, m[1])
	}
	if want := []string{domain.DisputeID(paid, 1), id}; !slices.Equal(queue, want) {
		t.Errorf("the queue is %v, want %v", queue, want)
	}
	if got := s.as(apitest.Platform).get(Root + "/search?q=" + strings.ToLower(id)); got.at != at || got.status != http.StatusOK {
		t.Errorf("without a selected merchant, the search for the case leads to %s: %d", got.at, got.status)
	}
	s.must(s.As(apitest.Platform).Merchant("m2").Put(t.Context(), types.MerchantPut{
		Profile: types.MerchantProfile{Zone: "UTC", Currency: "CNY", Policy: "standard"}, Owner: &types.Operator{ID: "chief", Phone: "+8613800138222"},
	}))
	for token, want := range map[client.Token]int{apitest.Foreign: http.StatusNotFound, apitest.Agent: http.StatusForbidden} {
		if got := s.session(token).get(at); got.status != want {
			t.Errorf("%s gets %d, want %d", token, got.status, want)
		}
	}

	page := boss.act(at, "reply", "text", "we will\r\npay")
	page.has(t, "promised &lt;8&gt;", "we will\npay", "¥8.00", `id="not-yours"`, `/console/pay?amount=8.00&amp;case=`+id)
	if got := boss.act(at, "dismiss", "reason", "no"); strings.Contains(page.html, `value="dismiss"`) || got.status < http.StatusBadRequest {
		t.Errorf("the owner can close the customer's case: %d", got.status)
	}
	asked := boss.confirmed(boss.act(Root+"/pay", "ask", "order", "o1", "case", id, "amount", "8", "reason", "shipping"))
	followUp := strings.TrimPrefix(asked.at, Root+"/records/")
	if history, err := s.owner().PayoutEvents(t.Context(), followUp); err != nil || !strings.Contains(string(history.Events[0].Data), refused) {
		t.Errorf("the follow-up does not name the disputed request: %v, %v", history, err)
	}
	poll.Until(t, "the case offers the follow-up", func() bool { return strings.Contains(eve.get(at).html, `value="`+followUp+`" selected`) })
	if got := eve.act(at, "dismiss", formField, "resolve", "reason", "paid", "follow_up", followUp); fieldErrorOf(t, got, "follow_up") == "" {
		t.Errorf("a dismissal with a follow-up: %s", got.html)
	}
	if got := eve.act(at, "uphold", formField, "resolve", "reason", "owed"); !strings.Contains(errorsOn(t, got), followUp) {
		t.Errorf("an outcome that overlooks the follow-up: %s", got.html)
	}
	resolved := eve.act(at, "uphold", "reason", "difference paid", "follow_up", followUp)
	if got := textAt(t, resolved, "outcome"); !strings.Contains(got, followUp) || !strings.Contains(got, "difference paid") || strings.Contains(resolved.html, `value="reply"`) {
		t.Errorf("the outcome is %q", got)
	}
	eve.get(Root+casesPath+"?state=resolved").has(t, id)
}

func TestCaseFormsAreCheckedFirst(t *testing.T) {
	if testing.Short() {
		t.Skip("long: many pages")
	}
	t.Parallel()
	s := newFormSite(t, openShop)
	s.refusal.Store(nil)
	no, admin := s.pay("o1", "12.30"), s.as(apitest.Platform)
	if got := admin.act(Root+"/records/"+no, "dispute", formField, "dispute", "why", " ", "side", "customer"); fieldErrorOf(t, got, "why") == "" {
		t.Errorf("a complaint without text: %s", got.html)
	}
	at := caseAddress(s.addCase(no))
	if got := admin.act(at, "reply", formField, "reply", "text", " "); fieldErrorOf(t, got, "text") == "" {
		t.Errorf("a reply without text: %s", got.html)
	}
	wantAtMost := func(at, amount, most string) {
		t.Helper()
		if got := admin.act(at, "uphold", formField, "resolve", "reason", "back", "recovered", amount); !strings.Contains(fieldErrorOf(t, got, "recovered"), most) {
			t.Errorf("a recovery of %s: %s", amount, got.html)
		}
	}
	wantAtMost(at, "123", "¥12.30")
	admin.confirmed(admin.act(at, "uphold", "reason", "back", "recovered", "10"))
	wantAtMost(admin.act(Root+"/records/"+no, "dispute", "why", "the rest").at, "2.31", "¥2.30")
}

// An order that has had its last payout can still get a follow-up, with approval, unless only the
// merchant has complained.
func TestFollowUpBeyondTheOrderLimit(t *testing.T) {
	if testing.Short() {
		t.Skip("long: many pages")
	}
	t.Parallel()
	s := newFormSite(t, openShop)
	policy := testpolicy.Plain("CNY")
	policy.OrderCountMax = 1
	document := testpolicy.JSON(policy)
	s.must(s.As(apitest.Platform).PublishPolicy(t.Context(), "standard", document))
	no := s.request("1.00", "PAID")
	form := func() string {
		return s.session(apitest.Owner).get(Root + "/pay?order=order-0&case=" + domain.DisputeID(no, 1)).html
	}
	s.must(s.owner().OpenDispute(t.Context(), no, "our own mistake"))
	if page := form(); strings.Contains(page, `value="ask"`) || !strings.Contains(page, english("pay.impossible")) {
		t.Errorf("the merchant's own case lifts the limit: %s", page)
	}
	s.addCase(no)
	if page := form(); !strings.Contains(page, `value="ask"`) || !strings.Contains(page, fragment("pay.room.approval.only")) {
		t.Errorf("the customer's case allows no follow-up: %s", page)
	}
}

// An attachment comes back unchanged and only as a download. A file that is no image or PDF, or too
// large, is refused in the person's language.
func TestAttachments(t *testing.T) {
	t.Parallel()
	s := newSite(t)
	at, amy := Root+"/records/"+s.pay("o1", "12.30"), s.as(apitest.Agent)
	page := amy.attach(at, "<b>聊天.png", pngFile(1))
	link := regexp.MustCompile(at + `/attachments/[0-9a-f]{64}`).FindString(page.html)
	if link == "" || strings.Contains(page.html, "<b>聊天") {
		t.Fatalf("%d: %s", page.status, page.html)
	}
	file := amy.get(link)
	if h := file.header; file.html != string(pngFile(1)) || h.Get("Content-Type") != "image/png" || !strings.HasPrefix(h.Get("Content-Disposition"), "attachment") ||
		!strings.Contains(h.Get("Content-Security-Policy"), "sandbox") || h.Get("X-Content-Type-Options") != "nosniff" {
		t.Errorf("the download has %d bytes and %v", len(file.html), h)
	}
	amy.lang = string(explain.Simplified)
	for name, content := range map[string][]byte{
		"page.png": []byte("<html><script>alert(1)</script>"), "large.png": append(pngFile(2), make([]byte, domain.MaxAttachmentBytes)...),
	} {
		got := amy.attach(at, name, content)
		if message := errorsOn(t, got); got.status < http.StatusBadRequest || !strings.Contains(message, "PDF") && !strings.Contains(message, "MB") || englishPhrase.MatchString(message) {
			t.Errorf("%s: %d, %q", name, got.status, message)
		}
	}
}

// Each marked value is in the case file, which shows that the test can see it, and none is in the
// customer's copy.
func TestCustomerCopyHasNothingInternal(t *testing.T) {
	t.Parallel()
	s, ctx := newFormSite(t, openShop), t.Context()
	other := s.request("4.44", "PAID")
	s.must(s.owner().AddAgent(ctx, types.Operator{ID: "agentmark", Phone: "+8613700137000"}))
	s.must(s.owner().GrantPermissions(ctx, "agentmark", []string{domain.PermissionView, domain.PermissionInitiate, domain.PermissionExport}))
	quota := apitest.CNY("43.21")
	s.must(s.owner().SetQuota(ctx, "agentmark", types.QuotaPut{PerPayout: &quota}))
	s.must(s.owner().EnableQuota(ctx, "agentmark"))
	agent, auditor := s.As("agent:m1:agentmark").Merchant("m1"), s.As("auditor::auditormark").Merchant("m1")
	request := types.PayoutRequest{Money: apitest.CNY("5.00"), Reason: "shipping", OrderNo: "o1", InternalNote: "note-mark", BuyerNote: "sorry-public"}
	asked, err := agent.RequestPayout(ctx, request)
	s.must(nil, err)
	s.awaitStatus(asked.Value.PayoutNo, "PAID")
	request.Money, request.OrderNo = apitest.CNY("999.00"), "o2"
	_, err = agent.RequestPayout(ctx, request)
	refusal, ok := errors.AsType[*types.Problem](err)
	if !ok {
		t.Fatal(err)
	}

	for no, more := range map[string][]string{asked.Value.PayoutNo: {"3.21"}, refusal.PayoutNo: {"43.21", "200.00"}} {
		id, claimed := domain.DisputeID(no, 1), apitest.CNY("4.56")
		s.must(auditor.Contest(ctx, no, types.DisputeOpen{Kind: domain.DisputeWrongPayee, Why: "finding-mark", Claimed: &claimed}))
		s.must(auditor.ReplyToDispute(ctx, no, id, types.DisputeReply{Text: "complaint-public", Side: domain.SideCustomer}))
		s.must(s.owner().ReplyToDispute(ctx, no, id, types.DisputeReply{Text: "<answer-public>"}))
		s.must(s.owner().ReplyToDispute(ctx, no, id, types.DisputeReply{Text: "reply-mark", Internal: true}))
		s.must(auditor.Attach(ctx, no, types.AttachmentUpload{Name: "file-mark.png", Dispute: id, Content: pngFile(1)}))
		s.must(auditor.Attach(ctx, no, types.AttachmentUpload{Name: "file-public.png", Dispute: id, Content: pngFile(2), CustomerVisible: true}))
		end := types.DisputeResolve{Outcome: domain.DisputeUpheld, Reason: "reason-public", Why: "outcome-mark"}
		if recovered := apitest.CNY("3.21"); no != refusal.PayoutNo {
			end.Recovered = &recovered
		}
		s.must(s.As("platform::platformmark").Merchant("m1").ResolveDispute(ctx, no, id, end))

		internal := append(more, "agentmark", "auditormark", "platformmark", "boss", "note-mark", "finding-mark", "reply-mark", "file-mark", "outcome-mark", "4.56", "standard")
		public := []string{id, "sorry-public", "complaint-public", "&lt;answer-public&gt;", "file-public", "reason-public"}
		b := s.session(apitest.Owner)
		for _, lang := range explain.Langs() {
			b.lang = string(lang)
			file, copied := b.get(caseAddress(id)+"/file"), b.get(caseAddress(id)+"/copy")
			internal := append(slices.Clip(internal), explain.Label(lang, explain.DisputeKind, domain.DisputeWrongPayee))
			file.has(t, slices.Concat(internal, public)...)
			copied.has(t, append(public, `<html lang="`+string(lang)+`">`)...)
			for _, mark := range append(internal, other, "4.44", "order-0", "cu_") {
				if strings.Contains(copied.html, mark) {
					t.Errorf("the customer's copy in %s has %q:\n%s", lang, mark, copied.html)
				}
			}
		}
	}
}

func TestEvidenceWithAttachments(t *testing.T) {
	if testing.Short() {
		t.Skip("long: many pages")
	}
	t.Parallel()
	s := &formSite{site: newSiteWith(t, signing(t), nil)}
	s.openShop()
	no := s.request("1.00", "PAID")
	s.addCase(no)
	at, boss := Root+"/records/"+no+"/evidence", s.session(apitest.Owner)
	boss.get(at).has(t, `name="attachments"`)
	line := fmt.Sprintf("attachment %x ", sha256.Sum256(pngFile(0)))
	boss.act(at, "download").has(t, line+"withheld")
	boss.act(at, "download", "attachments", "yes").has(t, line+"included")
}
