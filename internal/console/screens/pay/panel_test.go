package pay

import (
	"path"
	"regexp"
	"strings"
	"testing"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/client"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/api/apitest"
	"github.com/amends-ledger/amends/internal/auth/panel"
	"github.com/amends-ledger/amends/internal/console/shell"
	"github.com/amends-ledger/amends/internal/dev/test/consoletest"
	"github.com/amends-ledger/amends/internal/dev/test/poll"
	"github.com/amends-ledger/amends/ledger"
)

func TestPanelIsConfined(t *testing.T) {
	t.Parallel()
	s := consoletest.NewPanelSite(t, consoletest.DeskOrigin)
	k := consoletest.CredentialFor(s.Link("o1"))
	b := s.Frame(k)
	own := b.Post("/console/pay", "key", "k", "do", "ask", "amount", "1.00", "reason", "shipping").HasStatus(t, 200).At
	for _, other := range []string{
		s.Ask(apitest.Agent, types.PayoutRequest{Money: apitest.CNY("2.00"), Reason: "other", OrderNo: "o2", External: "T-1"}).PayoutNo,
		s.Ask(apitest.Agent, types.PayoutRequest{Money: apitest.CNY("3.00"), Reason: "other", OrderNo: "o1", External: "T-2"}).PayoutNo,
		s.Ask(apitest.Owner, types.PayoutRequest{Money: apitest.CNY("4.00"), Reason: "price_difference", OrderNo: "o1", External: "T-1"}).PayoutNo,
	} {
		b.Get("/console/pay/"+other).HasStatus(t, 403)
		b.Get("/console/records/"+other).HasStatus(t, 403)
		b.Post("/console/records/"+other, "key", "c", "do", "cancel").HasStatus(t, 403)
		b.Post(own, "key", "c", "do", "resend", "together", path.Base(own)+" "+other).HasStatus(t, 403)
		b.Get("/console/pay").Lacks(t, "/console/records/"+other)
	}
	for name, value := range map[string]string{"order": "o3", "external": "T-2", "entry": "console", "case": consoletest.SamplePayout + "-D1"} {
		b.Get("/console/pay?"+name+"="+value).HasStatus(t, 403)
		b.Post("/console/pay", "key", name, "do", "ask", "amount", "5.00", "reason", "other", name, value).HasStatus(t, 403)
	}
	b.Post(consoletest.ElsewherePath, "key", "e", "do", "record", "order", "o3", "amount", "5.00").HasStatus(t, 403)
	b.Post(consoletest.ElsewherePath, "key", "e", "do", "withdraw", "number", domain.ElsewhereNo("p1")).HasStatus(t, 403)
	b.Post(own, "key", "a", "do", "approve").HasStatus(t, 403).Has(t, consoletest.English("problem.OUTSIDE_PANEL"))
	for _, p := range consoletest.AllPages() {
		if p.Name != "pay" && p.Name != "paid_elsewhere" {
			b.Get(shell.Root+consoletest.Sample.Replace(p.Path)).HasStatus(t, 403).Has(t, consoletest.English("problem.OUTSIDE_PANEL"))
		}
	}
	b.Get("/console/live?merchant=m1&after=0").HasStatus(t, 401)
	b.Get("/v1/merchants/m1/orders/o1").HasStatus(t, 401)
	if _, err := s.As(client.Token(k)).Caller(t.Context()); shell.StatusOf(err) != 401 {
		t.Errorf("as a bearer token: %v", err)
	}
	if got := b.Post("/console/login", "token", string(k)); got.Status < 400 || got.At != "/console/login" {
		t.Errorf("as a login: %d at %s", got.Status, got.At)
	}

	edited, _ := panel.ParseCredential(string(k))
	edited.Link.Order = "o2"
	code, err := edited.Link.Code()
	s.Must(nil, err)
	s.Frame(consoletest.PanelCredential(code+"."+edited.Secret)).Get("/console/pay").HasStatus(t, 401)

	// After a reload of the host page, the agent sees all of the order's payouts and can finish her own.
	next := s.Frame(consoletest.CredentialFor(s.Link("o1")))
	next.Get("/console/pay").Has(t, "¥3.00", "¥4.00", `href="`+own+`"`)
	next.Get(own).Has(t, `name="code"`)
}

func TestPanelOffersOnlyWhatItServes(t *testing.T) {
	t.Parallel()
	s := consoletest.NewPanelSite(t, consoletest.DeskOrigin)
	s.Publish(func(p *domain.Policy) { p.ClaimLinksToStaff, p.OrderRequired, p.CustomerRequired = true, false, false })
	links := regexp.MustCompile(`(?:href|action)="(/console[^"]*)"`)
	consoleOnly := regexp.MustCompile(`id="menu"|id="find-order"|value="reissue"`)
	b := s.Frame(consoletest.CredentialFor(s.Link("o1")))
	follow := func(page consoletest.Shown, texts ...string) consoletest.Shown {
		t.Helper()
		page.Has(t, texts...)
		if found := consoleOnly.FindString(page.HTML); found != "" {
			t.Errorf("%s has %s", page.At, found)
		}
		for _, link := range links.FindAllStringSubmatch(page.HTML, -1) {
			b.Get(link[1]).HasStatus(t, 200)
		}
		return page
	}
	ask := func(key, amount string) consoletest.Shown {
		return b.Post("/console/pay", "key", key, "do", "ask", "amount", amount, "reason", "shipping")
	}
	follow(ask("refused", "9999"), `name="amount"`)
	waiting := follow(ask("approval", "150"), `value="cancel"`)
	follow(ask("duplicate", "150"), `name="amount"`)
	follow(b.Confirmed(follow(b.Post(waiting.At, "key", "c", "do", "cancel"))), "CANCELLED")

	claim, err := s.Ledger.Do(t.Context(), ledger.Request{
		Merchant: "m1", Key: "claim", Actor: domain.Actor{Role: domain.RoleAgent, ID: "amy"},
		Command: domain.RequestPayout{PayoutTerms: domain.PayoutTerms{
			Money: domain.Money{Minor: 500, Currency: "CNY"}, Reason: "other", Entry: "api", OrderNo: "o1", External: "T-1", Claim: domain.ClaimAccount,
		}},
	})
	s.Must(nil, err)
	at := "/console/records/" + claim.Payout()
	b.Get("/console/records/"+claim.Payout()).HasStatus(t, 200)
	code, err := s.Code(t.Context(), claim.Payout())
	s.Must(nil, err)
	follow(b.Post("/console/records/"+claim.Payout(), "key", "code", "do", "confirm", "code", code), `value="show"`)
	follow(b.Post(at, "key", "s", "do", "show"), consoletest.TestClaimURL("m1", claim.Payout(), 1))

	follow(s.Frame(consoletest.CredentialFor(s.Link("o9"))).Get("/console/pay"), consoletest.English("panel.unknown", "order", "o9"))
}

func TestPanelEndsWithItsAgentOrKey(t *testing.T) {
	t.Parallel()
	for name, end := range map[string]func(*consoletest.PanelSite){
		"agent": func(s *consoletest.PanelSite) { s.Must(s.Owner().RemoveAgent(s.T.Context(), "amy")) },
		"key": func(s *consoletest.PanelSite) {
			s.Must(nil, s.As(apitest.Platform).RevokeToken(s.T.Context(), s.Key.ID))
		},
	} {
		t.Run(name, func(t *testing.T) {
			s := consoletest.NewPanelSite(t, consoletest.DeskOrigin)
			open, unused := s.Frame(consoletest.CredentialFor(s.Link("o1"))), s.Frame(consoletest.CredentialFor(s.Link("o1")))
			open.Get("/console/pay").HasStatus(t, 200)
			end(s)
			poll.Until(t, "the panel ends", func() bool { return open.Get("/console/pay").Status == 401 })
			unused.Get("/console/pay").HasStatus(t, 401).Has(t, consoletest.English("panel.ended"))
		})
	}
}

func TestPanelEventsNameTheKey(t *testing.T) {
	t.Parallel()
	s := consoletest.NewPanelSite(t, consoletest.DeskOrigin)
	page := s.Frame(consoletest.CredentialFor(s.Link("o1"))).Post("/console/pay", "key", "k", "do", "ask", "amount", "1.00", "reason", "shipping")
	all, err := s.Owner().PayoutEvents(t.Context(), path.Base(page.At))
	s.Must(nil, err)
	e := all.Events[0]
	if e.Actor != "agent/amy" || e.Via != "platform/desk" {
		t.Errorf("requested by %s via %s", e.Actor, e.Via)
	}
	consoletest.Shown{HTML: string(e.Data)}.Has(t, `"external":"T-1"`, `"entry":"after_sales_detail"`, `"order_no":"o1"`)
}

func TestPanelLinkRefusals(t *testing.T) {
	t.Parallel()
	s := consoletest.NewPanelSite(t, consoletest.DeskOrigin)
	for field, q := range map[string]types.PanelLinkRequest{
		"origin":   {OrderNo: "o1", Origin: consoletest.DeskOrigin + ":8443"},
		"order_no": {OrderNo: " ", Origin: consoletest.DeskOrigin},
		"external": {OrderNo: "o1", Origin: consoletest.DeskOrigin, External: strings.Repeat("单", 50)},
		"entry":    {OrderNo: "o1", Origin: consoletest.DeskOrigin, Entry: "backfill"},
	} {
		if _, err := s.RequestLink(q, "agent/amy"); !shell.RejectsField(err, field) {
			t.Errorf("invalid %s: %v", field, err)
		}
	}
	for actor, want := range map[string]int{"": 403, "agent/nobody": 403, "owner": 200} {
		if _, err := s.RequestLink(types.PanelLinkRequest{OrderNo: "o1", Origin: consoletest.DeskOrigin}, actor); shell.StatusOf(err) != want {
			t.Errorf("for %q: %v, want %d", actor, err, want)
		}
	}
}

func TestPanelCannotBeFramedByDefault(t *testing.T) {
	t.Parallel()
	if got := consoletest.NewSiteWith(t, nil, nil).Browser().Get(panel.Path).HasStatus(t, 200).Header.Get("Content-Security-Policy"); got != shell.ContentPolicy {
		t.Errorf("the policy is %q", got)
	}
}
