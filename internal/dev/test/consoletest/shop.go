package consoletest

import (
	"crypto/rand"
	"errors"
	"html"
	"net/http"
	"regexp"
	"strings"
	"testing"
	"time"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/client"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/api"
	"github.com/amends-ledger/amends/internal/api/apitest"
	"github.com/amends-ledger/amends/internal/audit"
	"github.com/amends-ledger/amends/internal/clock/clocktest"
	"github.com/amends-ledger/amends/internal/console/display"
	"github.com/amends-ledger/amends/internal/console/shell"
	"github.com/amends-ledger/amends/internal/dev/test/poll"
	"github.com/amends-ledger/amends/internal/dev/test/testpolicy"
	"github.com/amends-ledger/amends/internal/storage/vfs"
	"github.com/amends-ledger/amends/internal/text/explain"
)

// Signing makes a test's servers sign checkpoints with one key.
func Signing(t *testing.T) func(*api.Options) {
	must := func(err error) {
		if err != nil {
			t.Fatal(err)
		}
	}
	text, err := audit.NewKey(rand.Reader)
	must(err)
	key, err := audit.ParseKey(text)
	must(err)
	return func(o *api.Options) {
		o.Checkpoints, err = audit.Open(t.Context(), audit.Options{Store: o.Store, FS: vfs.NewMem(), Dir: "/checkpoints", Tree: "/tree", Key: key})
		must(err)
	}
}

// AddLogins gives the administrator and the shop's owner their logins, which may be the same.
func (s *Site) AddLogins(administrator, owner string) {
	s.T.Helper()
	ctx, platform := s.T.Context(), s.As(apitest.Platform)
	link, err := platform.InviteMember(ctx, types.MemberInvite{Role: "platform", Account: "admin"})
	if err == nil {
		_, err = s.As("").AcceptInvitation(ctx, types.InvitationAccept{Code: link.Code, Name: administrator, Password: TestPassword})
	}
	if err == nil {
		link, err = platform.Merchant("m1").InviteMember(ctx, types.MemberInvite{Role: "owner", Account: "boss"})
	}
	if err == nil {
		_, err = s.As("").AcceptInvitation(ctx, types.InvitationAccept{Code: link.Code, Name: owner, Password: TestPassword})
	}
	if err != nil {
		s.T.Fatal(err)
	}
}

// Today is the merchant's current day.
func (s *Site) Today() string {
	s.T.Helper()
	books, err := s.As(apitest.Finance).Merchant("m1").Reconciliation(s.T.Context())
	if err != nil {
		s.T.Fatal(err)
	}
	return books.Today
}

// Ask requests a payout and waits until the views show it.
func (s *Site) Ask(as client.Token, q types.PayoutRequest, opts ...client.Option) types.Payout {
	s.T.Helper()
	m := s.As(as).Merchant("m1")
	asked, err := m.RequestPayout(s.T.Context(), q, opts...)
	if err != nil {
		s.T.Fatal(err)
	}
	p, err := m.Payout(s.T.Context(), asked.Value.PayoutNo)
	if err != nil {
		s.T.Fatal(err)
	}
	return p
}

// SetClock stops the consoles' clocks, to show pages at another time.
func (s *Site) SetClock(now time.Time) {
	for _, c := range s.Consoles {
		c.Now = func() time.Time { return now }
	}
}

// UpToDate is a browser whose pages include everything done so far.
func (s *Site) UpToDate(as client.Token) *Browser { return (&FormSite{Site: s}).Session(as) }

// Figure is the text of the value under a label.
func Figure(t *testing.T, page Shown, label string) string {
	t.Helper()
	for n := range ReadDocument(t, page).Root.Descendants() {
		if n.Data == "dt" && TextOf(n) == display.Say(explain.English, label) {
			return TextOf(n.NextSibling)
		}
	}
	return ""
}

const TestPassword = "correct horse battery" // The password of every login.

// ShownText is the text of an element of a page.
func (s *Site) ShownText(page Shown, id string) string {
	s.T.Helper()
	n := ReadDocument(s.T, page).Find("id", id)
	if n == nil {
		s.T.Fatalf("no #%s at %s (%d): %s", id, page.At, page.Status, page.HTML)
	}
	return TextOf(n)
}

// Join opens a link in a new browser and accepts it.
func (s *Site) Join(link, name string) (*Browser, Shown) {
	s.T.Helper()
	b, path := s.Browser(), strings.TrimPrefix(link, s.URL)
	if page := b.Get(path); page.Status != http.StatusOK || page.Header.Get("Referrer-Policy") != "same-origin" {
		s.T.Fatalf("open the link: %d: %s", page.Status, page.HTML)
	}
	_, code, _ := strings.Cut(path, "code=")
	return b, b.Post("/console/join", "code", code, "name", name, "password", TestPassword)
}

// Expect fails unless a page has that address and text.
func (b *Browser) Expect(page Shown, prefix, text string) {
	b.S.T.Helper()
	if !strings.HasPrefix(page.At, prefix) || !strings.Contains(page.HTML, text) {
		b.S.T.Fatalf("want %q at %s, got %d at %s: %s", text, prefix, page.Status, page.At, page.HTML)
	}
}

// AddLogins makes the forms of logins appear: an administrator who is also the owner and has two
// sessions, pending invitations, and an API token.
func (s *FormSite) AddLogins() {
	ctx, market := s.T.Context(), s.As(apitest.Platform)
	s.OpenShop()
	link, err := market.InviteMember(ctx, types.MemberInvite{Role: "platform", Account: "admin"})
	s.Must(nil, err)
	session, err := s.As("").AcceptInvitation(ctx, types.InvitationAccept{Code: link.Code, Name: "wang", Password: TestPassword})
	s.Must(nil, err)
	admin := s.As(client.Token(session.Token))
	s.Must(admin.Merchant("m1").AssumeOwnership(ctx))
	s.Must(s.As("").LogIn(ctx, types.Login{Name: "wang", Password: TestPassword}))
	session, err = admin.SwitchRole(ctx, types.RoleSwitch{Role: "owner", Merchant: "m1"})
	s.Must(nil, err)
	s.Sessions = []client.Token{client.Token(session.Token)}
	link, err = market.InviteMember(ctx, types.MemberInvite{Role: "finance", Account: "books"}) // a role to switch to
	s.Must(nil, err)
	s.Must(s.As("").AcceptInvitation(ctx, types.InvitationAccept{Code: link.Code, Name: "wang", Password: TestPassword}))
	s.Must(market.InviteMember(ctx, types.MemberInvite{Role: "auditor", Account: "eve"}))
	link, err = s.Owner().InviteMember(ctx, types.MemberInvite{Role: "finance", Account: "fred"})
	s.Must(nil, err)
	s.Batches = append(s.Batches, link.Path)
	s.Must(market.IssueToken(ctx, types.AccessTokenIssue{Role: "auditor", Account: "reports"}))
}

// AddShop registers another merchant.
func (s *Site) AddShop(id, name, zone string) {
	s.T.Helper()
	if _, err := s.As(apitest.Platform).Merchant(id).Put(s.T.Context(), types.MerchantPut{
		Profile: types.MerchantProfile{Name: name, Mode: "POP-SOP", SelfAfterSales: true, WalletOpen: true, Zone: zone, Currency: "CNY", Policy: "standard"},
		Owner:   &types.Operator{ID: "chief", Phone: "+8613800138222"},
	}); err != nil {
		s.T.Fatal(err)
	}
}

// Pay asks for a payout for an order and confirms it; it comes back when the customer has it.
func (s *Site) Pay(order, amount string) string {
	s.T.Helper()
	ctx, amy := s.T.Context(), s.As(apitest.Agent).Merchant("m1")
	asked, err := amy.RequestPayout(ctx, types.PayoutRequest{Money: apitest.CNY(amount), Reason: "shipping", OrderNo: order, InternalNote: "late <parcel>"})
	if err != nil {
		s.T.Fatal(err)
	}
	no := asked.Value.PayoutNo
	code, err := s.Code(ctx, no)
	if err != nil {
		s.T.Fatal(err)
	}
	done, err := amy.Confirm(ctx, no, code)
	if err != nil {
		s.T.Fatal(err)
	}
	poll.Until(s.T, "the payout is paid", func() bool {
		p, err := amy.Payout(ctx, no, client.MinPosition(done.Position))
		if err != nil {
			s.T.Fatal(err)
		}
		return p.Status == "PAID"
	})
	return no
}

// Refuse asks for more than there is.
func (s *Site) Refuse(order string) string {
	s.T.Helper()
	amy := s.As(apitest.Agent).Merchant("m1")
	_, err := amy.RequestPayout(s.T.Context(), types.PayoutRequest{Money: apitest.CNY("999.00"), Reason: "quality", OrderNo: order})
	no, ok := errors.AsType[*types.Problem](err)
	if !ok {
		s.T.Fatal(err)
	}
	return no.PayoutNo
}

var payoutRow = regexp.MustCompile(`<th scope="row" class="no"><a href="/console/records/([A-Z0-9]+)"`)

// Listed are the payouts on a page, the first one first.
func Listed(page Shown) (all []string) {
	for _, m := range payoutRow.FindAllStringSubmatch(page.HTML, -1) {
		all = append(all, m[1])
	}
	return all
}

// ApproveAndPay takes a payout that awaits approval to its payment.
func (s *Site) ApproveAndPay(no string) {
	s.T.Helper()
	ctx, amy := s.T.Context(), s.As(apitest.Agent).Merchant("m1")
	confirm := func() error {
		code, err := s.Code(ctx, no)
		if err == nil {
			_, err = amy.ConfirmSMS(ctx, no, code)
		}
		return err
	}
	for range 2 { // the policy decides whether the code or the approval comes first
		var err error
		switch s.Payout(no).Status {
		case "AWAITING_SMS":
			err = confirm()
		case "AWAITING_APPROVAL":
			_, err = s.As(apitest.Owner).Merchant("m1").Approve(ctx, no, "")
		}
		if err != nil {
			s.T.Fatal(err)
		}
	}
	if _, err := amy.AwaitPayout(ctx, no); err != nil {
		s.T.Fatal(err)
	}
}

const Teapot = `=1+1 <b>"茶壶"</b> & lid, 50%` // An item whose name needs escaping everywhere.

// ReportSite has paid Bea for two teapots and somebody else for an order without an item, and has
// refused a request for a teapot.
func ReportSite(t *testing.T) (s *Site, teapots []string, other, refused string) {
	s = NewSite(t)
	placed := clocktest.Now().Add(-time.Hour)
	for _, no := range []string{"t1", "t2", "t3"} {
		facts := types.OrderFacts{State: "completed", Customer: "bea@example.com", Item: Teapot, Total: apitest.CNY("100.00"), PlacedAt: &placed}
		if err := s.As(apitest.Platform).Merchant("m1").PutOrder(t.Context(), no, facts); err != nil {
			t.Fatal(err)
		}
	}
	first := s.Pay("t1", "10.00")
	return s, []string{s.Pay("t2", "12.00"), first}, s.Pay("o1", "2.00"), s.Refuse("t3")
}

// LinksOf returns the addresses of the links that stand between two patterns.
func LinksOf(page Shown, before, after string) (all []string) {
	for _, m := range regexp.MustCompile(before+`<a href="([^"]+)"`+after).FindAllStringSubmatch(page.HTML, -1) {
		all = append(all, html.UnescapeString(m[1]))
	}
	return all
}

// Shanghai is the offset of the test shop's zone from UTC.
const Shanghai = 8 * time.Hour

// Publish replaces the merchant's policy by the default one with a change.
func (s *Site) Publish(change func(*domain.Policy)) {
	s.T.Helper()
	p := testpolicy.Plain("CNY")
	change(&p)
	if _, err := s.As(apitest.Platform).PublishPolicy(s.T.Context(), "standard", testpolicy.JSON(p)); err != nil {
		s.T.Fatal(err)
	}
}

const StandardPolicy = shell.PoliciesPath + "standard" // The page of the policy standard.

// Payout reads a payout of merchant m1.
func (s *Site) Payout(no string) types.Payout {
	s.T.Helper()
	p, err := s.As(apitest.Owner).Merchant("m1").Payout(s.T.Context(), no)
	if err != nil {
		s.T.Fatalf("payout %s: %v", no, err)
	}
	return p
}

// Send requests a payout as the agent, enters its code if it needs one, and waits for a status.
func (s *Site) Send(q types.PayoutRequest, status string) string {
	s.T.Helper()
	p := s.Ask(apitest.Agent, q)
	if p.Status == "AWAITING_SMS" {
		code, err := s.Code(s.T.Context(), p.PayoutNo)
		if err == nil {
			_, err = s.As(apitest.Agent).Merchant("m1").Confirm(s.T.Context(), p.PayoutNo, code)
		}
		if err != nil {
			s.T.Fatal(err)
		}
	}
	poll.Until(s.T, "the payout is "+status, func() bool { return s.Payout(p.PayoutNo).Status == status })
	return p.PayoutNo
}

// Returned makes a payout that was paid and came back.
func (s *Site) Returned(order, amount, reason string) string {
	s.T.Helper()
	no := s.Send(types.PayoutRequest{OrderNo: order, Money: apitest.CNY(amount), Reason: reason}, "PAID")
	s.GiveBack(no)
	return no
}

// GiveBack makes a paid payout come back.
func (s *Site) GiveBack(no string) { s.Resolve(no, "returned") }

// Resolve enters a payout's outcome by hand.
func (s *Site) Resolve(no, outcome string) {
	s.T.Helper()
	_, err := s.As(apitest.Platform).Merchant("m1").ResolvePayout(s.T.Context(), no, types.Outcome{Outcome: outcome, Evidence: "a letter from the bank"})
	if err != nil {
		s.T.Fatal(err)
	}
}
