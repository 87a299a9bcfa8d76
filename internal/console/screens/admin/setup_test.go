package admin

import (
	"net/http"
	"strings"
	"testing"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/client"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/api"
	"github.com/amends-ledger/amends/internal/api/apitest"
	"github.com/amends-ledger/amends/internal/console/htmlform"
	"github.com/amends-ledger/amends/internal/dev/test/consoletest"
)

// The checklist follows the ledger, whoever changes it.
func TestSetupFollowsTheLedger(t *testing.T) {
	t.Parallel()
	s, ctx := &consoletest.FormSite{Site: consoletest.NewSiteWith(t, nil, nil)}, t.Context()
	expect := func(as client.Token, want string, unfinished bool) {
		t.Helper()
		page, done := consoletest.ReadDocument(t, s.Session(as).Get(setupPath)), []string{}
		for n := range page.Root.Descendants() {
			if htmlform.Attribute(n, "class") == "complete" {
				done = append(done, strings.TrimPrefix(htmlform.Attribute(n, "id"), "step-"))
			}
		}
		if got := strings.Join(done, " "); page.Status != http.StatusOK || got != want {
			t.Errorf("as %s: status %d, done %q, want %q", as, page.Status, got, want)
		}
		if got := strings.Contains(s.Session(as).Get("/console/home").HTML, `id="setup"`); got != unfinished {
			t.Errorf("after %q the home page links to the checklist: %t", want, got)
		}
	}
	expect(apitest.Platform, "", true)
	s.Must(nil, s.Register(ctx))
	expect(apitest.Platform, "", true)
	s.Must(nil, s.Shop(ctx))
	expect(apitest.Owner, "funds orders staff", true)
	s.Pay("o1", "1.00")
	s.Must(s.Owner().DisableQuota(ctx, "amy"))
	expect(apitest.Owner, "funds orders payout", false)
	expect(apitest.Platform, "funds orders payout", false)

	if _, err := s.As(apitest.Foreign).Setup(ctx, "m1"); !client.IsNotFound(err) {
		t.Errorf("another merchant's owner: %v", err)
	}
}

// One form opens the shop. It can be sent again after an error and after its success, and offers
// made-up money only on the sandbox.
func TestSetupForm(t *testing.T) {
	t.Parallel()
	for _, rails := range []string{types.SandboxAll, types.SandboxNone} {
		s, ctx := &consoletest.FormSite{Site: consoletest.NewSiteWith(t, func(o *api.Options) {
			o.Sandbox = func(string) types.Sandbox { return types.Sandbox{Payouts: rails} }
		}, nil)}, t.Context()
		s.AddAdministrator()
		b := s.Session(s.Sessions[0])
		hash := htmlform.Attribute(consoletest.ReadDocument(t, b.Get(setupPath)).Find("name", "text_hash"), "value")
		start := func(phone string) consoletest.Shown {
			return b.Post(setupPath, "key", client.NewKey(), "do", "start", "name", "Shop", "phone", phone, "currency", "jpy", "zone", "Asia/Tokyo",
				"payee_source", "order", "sms_cover", "yes", "samples", "yes", "read", "yes", "agreement", domain.DefaultAgreement, "text_hash", hash)
		}
		if page := start("1"); page.Status < http.StatusBadRequest {
			t.Errorf("a wrong phone number: %d at %s", page.Status, page.At)
		}
		for range 2 {
			if page := start("+8613800138000"); page.Status != http.StatusOK || strings.Contains(page.HTML, consoletest.English("service.stop.agreement")) {
				t.Fatalf("status %d: %s", page.Status, page.HTML)
			}
		}
		shop := s.As(apitest.Platform).Merchant(firstShop)
		m, err := shop.Get(ctx)
		s.Must(nil, err)
		funds := map[string]string{types.SandboxAll: "10000", types.SandboxNone: "0"}[rails]
		if m.Service.State != "open" || m.Service.Agreement != domain.DefaultAgreement || m.Available != (types.Money{Amount: funds, Currency: "JPY"}) {
			t.Errorf("sandbox %s: service %+v, available %v", rails, m.Service, m.Available)
		}
		if order, err := shop.Order(ctx, sampleOrder(0)); (err == nil && order.Payee != "") != (rails == types.SandboxAll) {
			t.Errorf("sandbox %s: sample order %+v, %v", rails, order, err)
		}
		if c := m.SMSCover; c == nil || c.Total.Amount != "5000" || c.Minutes != 240 {
			t.Errorf("cover %+v", c)
		}
		p := s.LatestPolicy()
		if *p.AmountMax != (domain.Money{Minor: 2000, Currency: "JPY"}) || p.PayeeNotOnOrder != domain.PayeeRequireApproval || p.PayeeSource != domain.PayeeSourceOrder {
			t.Errorf("policy %+v", p)
		}
		if *p.PayeeReviewMax != *p.AmountMax {
			t.Errorf("typed accounts need approval above %s, before an agent's quota may", p.PayeeReviewMax)
		}
		s.Must(shop.Change(ctx, types.MerchantPatch{WalletOpen: new(false)}))
		limits, err := s.As(apitest.Platform).Merchant(firstShop).PayoutLimits(ctx, "", "", client.As("owner"))
		if err != nil || len(limits.Obstacles) != 1 || limits.Obstacles[0].Rule != string(domain.RuleWalletNotOpen) {
			t.Errorf("with a closed wallet: %+v, %v", limits, err)
		}
	}
}
