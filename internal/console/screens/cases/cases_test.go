package cases

import (
	"crypto/sha256"
	"errors"
	"fmt"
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
	"github.com/amends-ledger/amends/internal/console/htmlform"
	"github.com/amends-ledger/amends/internal/console/parts"
	"github.com/amends-ledger/amends/internal/console/shell"
	"github.com/amends-ledger/amends/internal/dev/test/consoletest"
	"github.com/amends-ledger/amends/internal/dev/test/poll"
	"github.com/amends-ledger/amends/internal/dev/test/testpolicy"
	"github.com/amends-ledger/amends/internal/text/explain"
)

var caseLink = regexp.MustCompile(`class="no"><a href="/console/cases/([^"]+)"`)

// A refused request is disputed, the owner pays a follow-up but cannot close the case, and the
// auditor links the payout.
func TestCase(t *testing.T) {
	if testing.Short() {
		t.Skip("long: many pages")
	}
	t.Parallel()
	s := consoletest.NewFormSite(t, consoletest.OpenShop)
	s.Refusal.Store(nil)
	paid, refused := s.Request("1.00", "PAID"), s.Refuse("o1")
	eve, boss := s.BrowserAs(apitest.Auditor), s.BrowserAs(apitest.Owner)
	id := domain.DisputeID(refused, 1)
	at := parts.CaseAddress(id)
	eve.Get(shell.Root+"/records/"+refused).Has(t, `id="open-case"`)
	if got := eve.Act(shell.Root+"/records/"+refused, "dispute", htmlform.FormField, "dispute", "why", "x", "answer_by", "2001-01-01"); consoletest.FieldErrorOf(t, got, "answer_by") == "" {
		t.Errorf("a deadline in the past: %s", got.HTML)
	}
	if got := eve.Act(shell.Root+"/records/"+refused, "dispute", "kind", domain.DisputeUnderpaid, "why", "promised <8>", "side", "customer", "claimed", "8"); got.At != at {
		t.Fatalf("opening leads to %s: %s", got.At, got.HTML)
	}

	// The earlier deadline comes first, although its case is the later one.
	soon := clocktest.Now().AddDate(0, 0, 2).Format(time.DateOnly)
	boss.Act(shell.Root+"/records/"+paid, "dispute", "kind", domain.DisputeOther, "why", "mistake", "answer_by", soon).Has(t, soon+" 23:59", `value="dismiss"`)
	var queue []string
	for _, m := range caseLink.FindAllStringSubmatch(s.Session(apitest.Auditor).Get(shell.Root+shell.CasesPath).HTML, -1) {
		queue = append(queue, m[1])
	}
	if want := []string{domain.DisputeID(paid, 1), id}; !slices.Equal(queue, want) {
		t.Errorf("the queue is %v, want %v", queue, want)
	}
	if got := s.BrowserAs(apitest.Platform).Get(shell.Root + "/search?q=" + strings.ToLower(id)); got.At != at || got.Status != http.StatusOK {
		t.Errorf("without a selected merchant, the search for the case leads to %s: %d", got.At, got.Status)
	}
	s.Must(s.As(apitest.Platform).Merchant("m2").Put(t.Context(), types.MerchantPut{
		Profile: types.MerchantProfile{Zone: "UTC", Currency: "CNY", Policy: "standard"}, Owner: &types.Operator{ID: "chief", Phone: "+8613800138222"},
	}))
	for token, want := range map[client.Token]int{apitest.Foreign: http.StatusNotFound, apitest.Agent: http.StatusForbidden} {
		if got := s.Session(token).Get(at); got.Status != want {
			t.Errorf("%s gets %d, want %d", token, got.Status, want)
		}
	}

	page := boss.Act(at, "reply", "text", "we will\r\npay")
	page.Has(t, "promised &lt;8&gt;", "we will\npay", "¥8.00", `id="not-yours"`, `/console/pay?amount=8.00&amp;case=`+id)
	if got := boss.Act(at, "dismiss", "reason", "no"); strings.Contains(page.HTML, `value="dismiss"`) || got.Status < http.StatusBadRequest {
		t.Errorf("the owner can close the customer's case: %d", got.Status)
	}
	asked := boss.Confirmed(boss.Act(shell.Root+"/pay", "ask", "order", "o1", "case", id, "amount", "8", "reason", "shipping"))
	followUp := strings.TrimPrefix(asked.At, shell.Root+"/records/")
	if history, err := s.Owner().PayoutEvents(t.Context(), followUp); err != nil || !strings.Contains(string(history.Events[0].Data), refused) {
		t.Errorf("the follow-up does not name the disputed request: %v, %v", history, err)
	}
	poll.Until(t, "the case offers the follow-up", func() bool { return strings.Contains(eve.Get(at).HTML, `value="`+followUp+`" selected`) })
	if got := eve.Act(at, "dismiss", htmlform.FormField, "resolve", "reason", "paid", "follow_up", followUp); consoletest.FieldErrorOf(t, got, "follow_up") == "" {
		t.Errorf("a dismissal with a follow-up: %s", got.HTML)
	}
	if got := eve.Act(at, "uphold", htmlform.FormField, "resolve", "reason", "owed"); !strings.Contains(consoletest.ErrorsOn(t, got), followUp) {
		t.Errorf("an outcome that overlooks the follow-up: %s", got.HTML)
	}
	resolved := eve.Act(at, "uphold", "reason", "difference paid", "follow_up", followUp)
	if got := consoletest.TextAt(t, resolved, "outcome"); !strings.Contains(got, followUp) || !strings.Contains(got, "difference paid") || strings.Contains(resolved.HTML, `value="reply"`) {
		t.Errorf("the outcome is %q", got)
	}
	eve.Get(shell.Root+shell.CasesPath+"?state=resolved").Has(t, id)
}

func TestCaseFormsAreCheckedFirst(t *testing.T) {
	if testing.Short() {
		t.Skip("long: many pages")
	}
	t.Parallel()
	s := consoletest.NewFormSite(t, consoletest.OpenShop)
	s.Refusal.Store(nil)
	no, admin := s.Pay("o1", "12.30"), s.BrowserAs(apitest.Platform)
	if got := admin.Act(shell.Root+"/records/"+no, "dispute", htmlform.FormField, "dispute", "why", " ", "side", "customer"); consoletest.FieldErrorOf(t, got, "why") == "" {
		t.Errorf("a complaint without text: %s", got.HTML)
	}
	at := parts.CaseAddress(s.AddCase(no))
	if got := admin.Act(at, "reply", htmlform.FormField, "reply", "text", " "); consoletest.FieldErrorOf(t, got, "text") == "" {
		t.Errorf("a reply without text: %s", got.HTML)
	}
	wantAtMost := func(at, amount, most string) {
		t.Helper()
		if got := admin.Act(at, "uphold", htmlform.FormField, "resolve", "reason", "back", "recovered", amount); !strings.Contains(consoletest.FieldErrorOf(t, got, "recovered"), most) {
			t.Errorf("a recovery of %s: %s", amount, got.HTML)
		}
	}
	wantAtMost(at, "123", "¥12.30")
	admin.Confirmed(admin.Act(at, "uphold", "reason", "back", "recovered", "10"))
	wantAtMost(admin.Act(shell.Root+"/records/"+no, "dispute", "why", "the rest").At, "2.31", "¥2.30")
}

// An order that has had its last payout can still get a follow-up, with approval, unless only the
// merchant has complained.
func TestFollowUpBeyondTheOrderLimit(t *testing.T) {
	if testing.Short() {
		t.Skip("long: many pages")
	}
	t.Parallel()
	s := consoletest.NewFormSite(t, consoletest.OpenShop)
	policy := testpolicy.Plain("CNY")
	policy.OrderCountMax = 1
	document := testpolicy.JSON(policy)
	s.Must(s.As(apitest.Platform).PublishPolicy(t.Context(), "standard", document))
	no := s.Request("1.00", "PAID")
	form := func() string {
		return s.Session(apitest.Owner).Get(shell.Root + "/pay?order=order-0&case=" + domain.DisputeID(no, 1)).HTML
	}
	s.Must(s.Owner().OpenDispute(t.Context(), no, "our own mistake"))
	if page := form(); strings.Contains(page, `value="ask"`) || !strings.Contains(page, consoletest.English("pay.impossible")) {
		t.Errorf("the merchant's own case lifts the limit: %s", page)
	}
	s.AddCase(no)
	if page := form(); !strings.Contains(page, `value="ask"`) || !strings.Contains(page, consoletest.Fragment("pay.room.approval.only")) {
		t.Errorf("the customer's case allows no follow-up: %s", page)
	}
}

// An attachment comes back unchanged and only as a download. A file that is no image or PDF, or too
// large, is refused in the person's language.
func TestAttachments(t *testing.T) {
	t.Parallel()
	s := consoletest.NewSite(t)
	at, amy := shell.Root+"/records/"+s.Pay("o1", "12.30"), s.BrowserAs(apitest.Agent)
	page := amy.Attach(at, "<b>聊天.png", consoletest.PngFile(1))
	link := regexp.MustCompile(at + `/attachments/[0-9a-f]{64}`).FindString(page.HTML)
	if link == "" || strings.Contains(page.HTML, "<b>聊天") {
		t.Fatalf("%d: %s", page.Status, page.HTML)
	}
	file := amy.Get(link)
	if h := file.Header; file.HTML != string(consoletest.PngFile(1)) || h.Get("Content-Type") != "image/png" || !strings.HasPrefix(h.Get("Content-Disposition"), "attachment") ||
		!strings.Contains(h.Get("Content-Security-Policy"), "sandbox") || h.Get("X-Content-Type-Options") != "nosniff" {
		t.Errorf("the download has %d bytes and %v", len(file.HTML), h)
	}
	amy.Lang = string(explain.Simplified)
	for name, content := range map[string][]byte{
		"page.png": []byte("<html><script>alert(1)</script>"), "large.png": append(consoletest.PngFile(2), make([]byte, domain.MaxAttachmentBytes)...),
	} {
		got := amy.Attach(at, name, content)
		if message := consoletest.ErrorsOn(t, got); got.Status < http.StatusBadRequest || !strings.Contains(message, "PDF") && !strings.Contains(message, "MB") || consoletest.EnglishPhrase.MatchString(message) {
			t.Errorf("%s: %d, %q", name, got.Status, message)
		}
	}
}

// Each marked value is in the case file, which shows that the test can see it, and none is in the
// customer's copy.
func TestCustomerCopyHasNothingInternal(t *testing.T) {
	t.Parallel()
	s, ctx := consoletest.NewFormSite(t, consoletest.OpenShop), t.Context()
	other := s.Request("4.44", "PAID")
	s.Must(s.Owner().AddAgent(ctx, types.Operator{ID: "agentmark", Phone: "+8613700137000"}))
	s.Must(s.Owner().GrantPermissions(ctx, "agentmark", []string{domain.PermissionView, domain.PermissionInitiate, domain.PermissionExport}))
	quota := apitest.CNY("43.21")
	s.Must(s.Owner().SetQuota(ctx, "agentmark", types.QuotaPut{PerPayout: &quota}))
	s.Must(s.Owner().EnableQuota(ctx, "agentmark"))
	agent, auditor := s.As("agent:m1:agentmark").Merchant("m1"), s.As("auditor::auditormark").Merchant("m1")
	request := types.PayoutRequest{Money: apitest.CNY("5.00"), Reason: "shipping", OrderNo: "o1", InternalNote: "note-mark", BuyerNote: "sorry-public"}
	asked, err := agent.RequestPayout(ctx, request)
	s.Must(nil, err)
	s.AwaitStatus(asked.Value.PayoutNo, "PAID")
	request.Money, request.OrderNo = apitest.CNY("999.00"), "o2"
	_, err = agent.RequestPayout(ctx, request)
	refusal, ok := errors.AsType[*types.Problem](err)
	if !ok {
		t.Fatal(err)
	}

	for no, more := range map[string][]string{asked.Value.PayoutNo: {"3.21"}, refusal.PayoutNo: {"43.21", "200.00"}} {
		id, claimed := domain.DisputeID(no, 1), apitest.CNY("4.56")
		s.Must(auditor.Contest(ctx, no, types.DisputeOpen{Kind: domain.DisputeWrongPayee, Why: "finding-mark", Claimed: &claimed}))
		s.Must(auditor.ReplyToDispute(ctx, no, id, types.DisputeReply{Text: "complaint-public", Side: domain.SideCustomer}))
		s.Must(s.Owner().ReplyToDispute(ctx, no, id, types.DisputeReply{Text: "<answer-public>"}))
		s.Must(s.Owner().ReplyToDispute(ctx, no, id, types.DisputeReply{Text: "reply-mark", Internal: true}))
		s.Must(auditor.Attach(ctx, no, types.AttachmentUpload{Name: "file-mark.png", Dispute: id, Content: consoletest.PngFile(1)}))
		s.Must(auditor.Attach(ctx, no, types.AttachmentUpload{Name: "file-public.png", Dispute: id, Content: consoletest.PngFile(2), CustomerVisible: true}))
		end := types.DisputeResolve{Outcome: domain.DisputeUpheld, Reason: "reason-public", Why: "outcome-mark"}
		if recovered := apitest.CNY("3.21"); no != refusal.PayoutNo {
			end.Recovered = &recovered
		}
		s.Must(s.As("platform::platformmark").Merchant("m1").ResolveDispute(ctx, no, id, end))

		internal := append(more, "agentmark", "auditormark", "platformmark", "boss", "note-mark", "finding-mark", "reply-mark", "file-mark", "outcome-mark", "4.56", "standard")
		public := []string{id, "sorry-public", "complaint-public", "&lt;answer-public&gt;", "file-public", "reason-public"}
		b := s.Session(apitest.Owner)
		for _, lang := range explain.Langs() {
			b.Lang = string(lang)
			file, copied := b.Get(parts.CaseAddress(id)+"/file"), b.Get(parts.CaseAddress(id)+"/copy")
			internal := append(slices.Clip(internal), explain.Label(lang, explain.DisputeKind, domain.DisputeWrongPayee))
			file.Has(t, slices.Concat(internal, public)...)
			copied.Has(t, append(public, `<html lang="`+string(lang)+`">`)...)
			for _, mark := range append(internal, other, "4.44", "order-0", "cu_") {
				if strings.Contains(copied.HTML, mark) {
					t.Errorf("the customer's copy in %s has %q:\n%s", lang, mark, copied.HTML)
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
	s := &consoletest.FormSite{Site: consoletest.NewSiteWith(t, consoletest.Signing(t), nil)}
	s.OpenShop()
	no := s.Request("1.00", "PAID")
	s.AddCase(no)
	at, boss := shell.Root+"/records/"+no+"/evidence", s.Session(apitest.Owner)
	boss.Get(at).Has(t, `name="attachments"`)
	line := fmt.Sprintf("attachment %x ", sha256.Sum256(consoletest.PngFile(0)))
	boss.Act(at, "download").Has(t, line+"withheld")
	boss.Act(at, "download", "attachments", "yes").Has(t, line+"included")
}
