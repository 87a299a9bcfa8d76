package records

import (
	"encoding/base64"
	"encoding/json"
	"html"
	"net/http"
	"strings"
	"testing"
	"time"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/audit/replay"
	"github.com/amends-ledger/amends/client"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/api/apitest"
	"github.com/amends-ledger/amends/internal/audit"
	"github.com/amends-ledger/amends/internal/clock/clocktest"
	"github.com/amends-ledger/amends/internal/console/htmlform"
	"github.com/amends-ledger/amends/internal/console/parts"
	"github.com/amends-ledger/amends/internal/console/shell"
	"github.com/amends-ledger/amends/internal/dev/test/consoletest"
	"github.com/amends-ledger/amends/internal/dispute/evidence/bundle"
	"github.com/amends-ledger/amends/rails/sandbox"
)

func conclusionAbout(s *consoletest.FormSite, no string) (c replay.Conclusion) {
	s.T.Helper()
	s.Session(apitest.Auditor).Get(shell.Root + "/records/" + no + "/replay") // waits for the views
	got, err := s.As(apitest.Auditor).Merchant("m1").Replay(s.T.Context(), no)
	s.Must(nil, err)
	s.Must(nil, json.Unmarshal(got.Conclusion, &c))
	return c
}

// auditorReads requires texts in the conclusion of a payout's replay page.
func auditorReads(s *consoletest.FormSite, t *testing.T, no string, want ...string) {
	t.Helper()
	got := consoletest.WordsAt(t, s.Session(apitest.Auditor).Get(shell.Root+"/records/"+no+"/replay"), "conclusion")
	for _, text := range want {
		if !strings.Contains(got, text) {
			t.Errorf("the conclusion lacks %q: %s", text, got)
		}
	}
}

func TestAuditorFindsAnAccountThatTheOwnerUploaded(t *testing.T) {
	if testing.Short() {
		t.Skip("long: hashes passwords")
	}
	t.Parallel()
	s, ctx := &consoletest.FormSite{Site: consoletest.NewSiteWith(t, nil, nil)}, t.Context()
	s.OpenShop()
	s.Must(s.Platform().SetOrderUploads(ctx, true))
	boss, amy := s.OwnerLogin(), s.As(apitest.Agent).Merchant("m1")
	upload := func(payee string) {
		file := "order_no,customer_account,total,state,payee\no1,buyer-o1,300.00,completed," + payee + "\n"
		consoletest.WordsAt(t, boss.PressOn(boss.Upload(consoletest.OrdersPath, "orders.csv", []byte(file)), "import"), "uploaded")
	}
	upload(`"bank:6222020000000009876, Wang"`)
	asked, err := amy.RequestPayout(ctx, types.PayoutRequest{Money: apitest.CNY("12.00"), Reason: "shipping", OrderNo: "o1"})
	s.Must(nil, err)
	no := asked.Value.PayoutNo
	if asked.Value.Status != "AWAITING_APPROVAL" {
		t.Fatalf("the payout is %s without an approval", asked.Value.Status)
	}
	s.AwaitStatus(no, "AWAITING_APPROVAL")
	boss.Confirmed(boss.Act(shell.Root+"/records/"+no, "approve", "payout", no))
	code, err := s.Code(ctx, no)
	s.Must(nil, err)
	_, err = amy.Confirm(ctx, no, code)
	s.Must(nil, err)
	s.AwaitStatus(no, "PAID")
	upload("")

	c := conclusionAbout(s, no)
	if c.Source != replay.SourceUpload || c.Supplied.By != "owner/boss" || c.Approved == nil || c.Approved.By != c.Supplied.By {
		t.Errorf("%+v", c)
	}
	eve := s.Session(apitest.Auditor)
	warns(t, eve.Get(shell.Root+"/records/"+no), "supplied by staff in an order upload")
	eve.Get(shell.Root+"/orders/o1").Has(t, `href="/console/orders/o1/changes"`)
	eve.Get(shell.Root+"/orders/o1/changes").Has(t, consoletest.English("order_changes.added"), consoletest.English("order_changes.replaced"), "Owner boss", c.Supplied.Upload)
	eve.Get(shell.Root+"/orders/o2/changes").Lacks(t, "Owner boss")
	auditorReads(s, t, no, "****9876", consoletest.English("replay.source.upload", "who", "the owner (boss)", "upload", c.Supplied.Upload))
}

func TestAuditorFindsOnePersonInTwoRoles(t *testing.T) {
	if testing.Short() {
		t.Skip("long: hashes passwords")
	}
	t.Parallel()
	s, ctx := &consoletest.FormSite{Site: consoletest.NewSiteWith(t, nil, nil)}, t.Context()
	s.OpenShop()
	quota := apitest.CNY("50.00")
	s.Must(s.Owner().SetQuota(ctx, "amy", types.QuotaPut{PerPayout: &quota}))
	s.Must(s.Owner().EnableQuota(ctx, "amy"))
	boss := s.OwnerLogin()
	amy, _ := s.Join(s.ShownText(boss.Post(shell.Root+"/team/amy", "do", "invite"), "link"), "wang")
	no := strings.TrimPrefix(amy.Act(shell.Root+"/pay", "ask", "order", "o1", "amount", "90.00", "reason", "shipping").At, shell.Root+"/records/")
	warns(t, s.Session(apitest.Platform).Get(shell.Root+"/records/"+no), "agent amy and the owner share the login wang")
	if got := boss.Confirmed(boss.Act(shell.Root+"/records/"+no, "approve", "payout", no)); got.Status < http.StatusBadRequest {
		t.Errorf("the requester's approval is answered with %d", got.Status)
	}

	c := conclusionAbout(s, no)
	warns(t, s.Session(apitest.Platform).Get(shell.Root+"/records/"+no), "tried to approve it")
	login, isLogin := strings.CutPrefix(c.Requested.Person, domain.PersonLogin)
	if !isLogin || c.Approved != nil || len(c.SelfApprovals) != 1 || c.SelfApprovals[0].By != "owner/boss" {
		t.Fatalf("%+v", c)
	}
	auditorReads(s, t, no, "CNY 90.00", "agent amy, as login wang, ID "+login, consoletest.English("replay.separation"), "the owner (boss), as login wang, ID "+login)
}

// A statement shows 4.10 for a payout of 8.10. Every form of the conclusion says so, before and
// after the break is closed.
func TestConclusionStatesBreaksAndRecoveries(t *testing.T) {
	t.Parallel()
	s, ctx := &consoletest.FormSite{Site: consoletest.NewSiteWith(t, consoletest.Signing(t), nil)}, t.Context()
	s.OpenShop()
	no, now := s.Request("8.10", "PAID"), clocktest.Now()
	s.Must(s.Platform().ImportStatement(ctx, types.StatementImport{
		Statement: "s1", Rail: sandbox.Name, From: now.Add(-time.Hour), To: now, Expected: &[]string{},
		Lines: []types.StatementLine{{Reference: no, Money: apitest.CNY("4.10"), Outcome: "paid"}},
	}))
	at, eve := parts.CaseAddress(s.AddCase(no)), s.Session(apitest.Auditor)
	key, err := audit.ParsePublic(consoletest.TextAt(t, eve.Get(shell.Root+"/records/"+no+"/evidence"), "public-key"))
	s.Must(nil, err)
	everywhere := func(resolution string, public, internal []string) {
		t.Helper()
		eve := s.Session(apitest.Auditor)
		copied, pages := eve.Get(at+"/copy"), []consoletest.Shown{eve.Get(shell.Root + "/records/" + no + "/replay"), eve.Get(at), eve.Get(at + "/file")}
		for _, whole := range []bool{false, true} {
			file, err := s.Owner().Evidence(ctx, no, whole)
			s.Must(nil, err)
			b, err := bundle.Open(file, key)
			s.Must(nil, err)
			checked, err := b.Check()
			s.Must(nil, err)
			if got := checked.Story.Breaks; len(got) != 1 || got[0].Theirs.Minor != 4_10 || got[0].Resolution != resolution {
				t.Errorf("the evidence proves %+v", got)
			}
			pages = append(pages, consoletest.Shown{Status: http.StatusOK, HTML: string(file)})
		}
		for _, page := range pages {
			page.Has(t, append(public, internal...)...)
		}
		copied.Has(t, public...)
		for _, text := range internal {
			if strings.Contains(copied.HTML, text) {
				t.Errorf("the customer's copy has %q", text)
			}
		}
	}
	amounts := []string{"CNY 8.10", "CNY 4.10"}
	everywhere("", append(amounts, "records differ: they have an entry of"), []string{"s1-B1"})
	warns(t, eve.Get(shell.Root+"/records/"+no), amounts...)

	closed, err := s.Platform().CloseBreak(ctx, "s1-B1", types.BreakClose{Resolution: domain.ResolvedWrittenOff, Note: "note-mark"})
	s.Must(nil, err)
	admin := s.BrowserAs(apitest.Platform)
	if got := admin.Act(at, "uphold", htmlform.FormField, "resolve", "reason", "back", "repaid_by", "staff"); consoletest.FieldErrorOf(t, got, "recovered") == "" {
		t.Errorf("a repayer without an amount: %s", got.HTML)
	}
	admin.Confirmed(admin.Act(at, "uphold", "reason", "back", "recovered", "4", "repaid_by", "provider", "bank_reference", "bank-mark"))
	everywhere(domain.ResolvedWrittenOff, amounts, []string{"note-mark", "written off", "repaid by: the provider", "bank-mark"})
	eve.Get(shell.Root+"/records/"+no).Lacks(t, `id="warnings"`)

	seen, err := s.As(apitest.Agent).Merchant("m1").Replay(ctx, no, client.MinPosition(closed.Position))
	s.Must(nil, err)
	if text := string(seen.Story) + string(seen.Conclusion) + strings.Join(seen.Summary, ""); strings.Contains(text, "-mark") || strings.Contains(text, "s1-B1") {
		t.Errorf("the agent reads %s", text)
	}
}

func TestCaseDocumentsShowPictures(t *testing.T) {
	t.Parallel()
	s := &consoletest.FormSite{Site: consoletest.NewSiteWith(t, nil, nil)}
	s.OpenShop()
	no := s.Request("1.00", "PAID")
	id := s.AddCase(no)
	s.Must(s.Owner().Attach(t.Context(), no, types.AttachmentUpload{Name: "public.png", Dispute: id, Content: consoletest.PngFile(1), CustomerVisible: true}))
	for document, want := range map[string][]bool{"file": {true, true}, "copy": {false, true}} {
		page := s.Session(apitest.Owner).Get(parts.CaseAddress(id) + "/" + document)
		for n, shows := range want {
			if strings.Contains(html.UnescapeString(page.HTML), `<img src="data:image/png;base64,`+base64.StdEncoding.EncodeToString(consoletest.PngFile(n))+`"`) != shows {
				t.Errorf("the %s shows picture %d: %t", document, n, !shows)
			}
		}
		if policy := page.Header.Get("Content-Security-Policy"); !strings.HasPrefix(policy, "default-src 'none';") || !strings.Contains(policy, "img-src data:;") {
			t.Errorf("the %s has the policy %s", document, policy)
		}
	}
}
