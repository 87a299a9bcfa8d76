package console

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
	"github.com/amends-ledger/amends/internal/dispute/evidence/bundle"
	"github.com/amends-ledger/amends/rails/sandbox"
)

func conclusionAbout(s *formSite, no string) (c replay.Conclusion) {
	s.t.Helper()
	s.session(apitest.Auditor).get(Root + "/records/" + no + "/replay") // waits for the views
	got, err := s.As(apitest.Auditor).Merchant("m1").Replay(s.t.Context(), no)
	s.must(nil, err)
	s.must(nil, json.Unmarshal(got.Conclusion, &c))
	return c
}

// auditorReads requires texts in the conclusion of a payout's replay page.
func auditorReads(s *formSite, t *testing.T, no string, want ...string) {
	t.Helper()
	got := wordsAt(t, s.session(apitest.Auditor).get(Root+"/records/"+no+"/replay"), "conclusion")
	for _, text := range want {
		if !strings.Contains(got, text) {
			t.Errorf("the conclusion lacks %q: %s", text, got)
		}
	}
}

// ownerLogin is a browser in which the owner has logged in with a password.
func (s *formSite) ownerLogin() *browser {
	link, err := s.As(apitest.Platform).Merchant("m1").InviteMember(s.t.Context(), types.MemberInvite{Role: "owner"})
	s.must(nil, err)
	b, _ := s.join(link.Path, "wang")
	return b
}

func TestAuditorFindsAnAccountThatTheOwnerUploaded(t *testing.T) {
	if testing.Short() {
		t.Skip("long: hashes passwords")
	}
	t.Parallel()
	s, ctx := &formSite{site: newSiteWith(t, nil, nil)}, t.Context()
	s.openShop()
	s.must(s.platform().SetOrderUploads(ctx, true))
	boss, amy := s.ownerLogin(), s.As(apitest.Agent).Merchant("m1")
	upload := func(payee string) {
		file := "order_no,customer_account,total,state,payee\no1,buyer-o1,300.00,completed," + payee + "\n"
		wordsAt(t, boss.pressOn(boss.upload(ordersPath, "orders.csv", []byte(file)), "import"), "uploaded")
	}
	upload(`"bank:6222020000000009876, Wang"`)
	asked, err := amy.RequestPayout(ctx, types.PayoutRequest{Money: apitest.CNY("12.00"), Reason: "shipping", OrderNo: "o1"})
	s.must(nil, err)
	no := asked.Value.PayoutNo
	if asked.Value.Status != "AWAITING_APPROVAL" {
		t.Fatalf("the payout is %s without an approval", asked.Value.Status)
	}
	s.awaitStatus(no, "AWAITING_APPROVAL")
	boss.confirmed(boss.act(Root+"/records/"+no, "approve", "payout", no))
	code, err := s.Code(ctx, no)
	s.must(nil, err)
	_, err = amy.Confirm(ctx, no, code)
	s.must(nil, err)
	s.awaitStatus(no, "PAID")
	upload("")

	c := conclusionAbout(s, no)
	if c.Source != replay.SourceUpload || c.Supplied.By != "owner/boss" || c.Approved == nil || c.Approved.By != c.Supplied.By {
		t.Errorf("%+v", c)
	}
	eve := s.session(apitest.Auditor)
	warns(t, eve.get(Root+"/records/"+no), "supplied by staff in an order upload")
	eve.get(Root+"/orders/o1").has(t, `href="/console/orders/o1/changes"`)
	eve.get(Root+"/orders/o1/changes").has(t, english("order_changes.added"), english("order_changes.replaced"), "Owner boss", c.Supplied.Upload)
	eve.get(Root+"/orders/o2/changes").lacks(t, "Owner boss")
	auditorReads(s, t, no, "****9876", english("replay.source.upload", "who", "the owner (boss)", "upload", c.Supplied.Upload))
}

func TestAuditorFindsOnePersonInTwoRoles(t *testing.T) {
	if testing.Short() {
		t.Skip("long: hashes passwords")
	}
	t.Parallel()
	s, ctx := &formSite{site: newSiteWith(t, nil, nil)}, t.Context()
	s.openShop()
	quota := apitest.CNY("50.00")
	s.must(s.owner().SetQuota(ctx, "amy", types.QuotaPut{PerPayout: &quota}))
	s.must(s.owner().EnableQuota(ctx, "amy"))
	boss := s.ownerLogin()
	amy, _ := s.join(s.shownText(boss.post(Root+"/team/amy", "do", "invite"), "link"), "wang")
	no := strings.TrimPrefix(amy.act(Root+"/pay", "ask", "order", "o1", "amount", "90.00", "reason", "shipping").at, Root+"/records/")
	warns(t, s.session(apitest.Platform).get(Root+"/records/"+no), "agent amy and the owner share the login wang")
	if got := boss.confirmed(boss.act(Root+"/records/"+no, "approve", "payout", no)); got.status < http.StatusBadRequest {
		t.Errorf("the requester's approval is answered with %d", got.status)
	}

	c := conclusionAbout(s, no)
	warns(t, s.session(apitest.Platform).get(Root+"/records/"+no), "tried to approve it")
	login, isLogin := strings.CutPrefix(c.Requested.Person, domain.PersonLogin)
	if !isLogin || c.Approved != nil || len(c.SelfApprovals) != 1 || c.SelfApprovals[0].By != "owner/boss" {
		t.Fatalf("%+v", c)
	}
	auditorReads(s, t, no, "CNY 90.00", "agent amy, as login wang, ID "+login, english("replay.separation"), "the owner (boss), as login wang, ID "+login)
}

// A statement shows 4.10 for a payout of 8.10. Every form of the conclusion says so, before and
// after the break is closed.
func TestConclusionStatesBreaksAndRecoveries(t *testing.T) {
	t.Parallel()
	s, ctx := &formSite{site: newSiteWith(t, signing(t), nil)}, t.Context()
	s.openShop()
	no, now := s.request("8.10", "PAID"), clocktest.Now()
	s.must(s.platform().ImportStatement(ctx, types.StatementImport{
		Statement: "s1", Rail: sandbox.Name, From: now.Add(-time.Hour), To: now, Expected: &[]string{},
		Lines: []types.StatementLine{{Reference: no, Money: apitest.CNY("4.10"), Outcome: "paid"}},
	}))
	at, eve := caseAddress(s.addCase(no)), s.session(apitest.Auditor)
	key, err := audit.ParsePublic(textAt(t, eve.get(Root+"/records/"+no+"/evidence"), "public-key"))
	s.must(nil, err)
	everywhere := func(resolution string, public, internal []string) {
		t.Helper()
		eve := s.session(apitest.Auditor)
		copied, pages := eve.get(at+"/copy"), []shown{eve.get(Root + "/records/" + no + "/replay"), eve.get(at), eve.get(at + "/file")}
		for _, whole := range []bool{false, true} {
			file, err := s.owner().Evidence(ctx, no, whole)
			s.must(nil, err)
			b, err := bundle.Open(file, key)
			s.must(nil, err)
			checked, err := b.Check()
			s.must(nil, err)
			if got := checked.Story.Breaks; len(got) != 1 || got[0].Theirs.Minor != 4_10 || got[0].Resolution != resolution {
				t.Errorf("the evidence proves %+v", got)
			}
			pages = append(pages, shown{status: http.StatusOK, html: string(file)})
		}
		for _, page := range pages {
			page.has(t, append(public, internal...)...)
		}
		copied.has(t, public...)
		for _, text := range internal {
			if strings.Contains(copied.html, text) {
				t.Errorf("the customer's copy has %q", text)
			}
		}
	}
	amounts := []string{"CNY 8.10", "CNY 4.10"}
	everywhere("", append(amounts, "records differ: they have an entry of"), []string{"s1-B1"})
	warns(t, eve.get(Root+"/records/"+no), amounts...)

	closed, err := s.platform().CloseBreak(ctx, "s1-B1", types.BreakClose{Resolution: domain.ResolvedWrittenOff, Note: "note-mark"})
	s.must(nil, err)
	admin := s.as(apitest.Platform)
	if got := admin.act(at, "uphold", formField, "resolve", "reason", "back", "repaid_by", "staff"); fieldErrorOf(t, got, "recovered") == "" {
		t.Errorf("a repayer without an amount: %s", got.html)
	}
	admin.confirmed(admin.act(at, "uphold", "reason", "back", "recovered", "4", "repaid_by", "provider", "bank_reference", "bank-mark"))
	everywhere(domain.ResolvedWrittenOff, amounts, []string{"note-mark", "written off", "repaid by: the provider", "bank-mark"})
	eve.get(Root+"/records/"+no).lacks(t, `id="warnings"`)

	seen, err := s.As(apitest.Agent).Merchant("m1").Replay(ctx, no, client.MinPosition(closed.Position))
	s.must(nil, err)
	if text := string(seen.Story) + string(seen.Conclusion) + strings.Join(seen.Summary, ""); strings.Contains(text, "-mark") || strings.Contains(text, "s1-B1") {
		t.Errorf("the agent reads %s", text)
	}
}

func TestCaseDocumentsShowPictures(t *testing.T) {
	t.Parallel()
	s := &formSite{site: newSiteWith(t, nil, nil)}
	s.openShop()
	no := s.request("1.00", "PAID")
	id := s.addCase(no)
	s.must(s.owner().Attach(t.Context(), no, types.AttachmentUpload{Name: "public.png", Dispute: id, Content: pngFile(1), CustomerVisible: true}))
	for document, want := range map[string][]bool{"file": {true, true}, "copy": {false, true}} {
		page := s.session(apitest.Owner).get(caseAddress(id) + "/" + document)
		for n, shows := range want {
			if strings.Contains(html.UnescapeString(page.html), `<img src="data:image/png;base64,`+base64.StdEncoding.EncodeToString(pngFile(n))+`"`) != shows {
				t.Errorf("the %s shows picture %d: %t", document, n, !shows)
			}
		}
		if policy := page.header.Get("Content-Security-Policy"); !strings.HasPrefix(policy, "default-src 'none';") || !strings.Contains(policy, "img-src data:;") {
			t.Errorf("the %s has the policy %s", document, policy)
		}
	}
}
