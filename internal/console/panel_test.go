package console

import (
	"crypto/rand"
	"net/http"
	"path"
	"regexp"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/client"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/api"
	"github.com/amends-ledger/amends/internal/api/apitest"
	"github.com/amends-ledger/amends/internal/auth/panel"
	"github.com/amends-ledger/amends/internal/clock/clocktest"
	"github.com/amends-ledger/amends/internal/dev/test/poll"
	"github.com/amends-ledger/amends/ledger"
)

const deskOrigin = "https://desk.example"

// panelSite is a shop whose help desk has an API key.
type panelSite struct {
	*formSite
	key     types.AccessToken
	origins []string
	ahead   atomic.Int64 // of the API's clock, in nanoseconds
}

func (s *panelSite) Now() time.Time { return clocktest.Now().Add(time.Duration(s.ahead.Load())) }

func newPanelSite(t *testing.T, origins ...string) *panelSite {
	t.Helper()
	s := &panelSite{formSite: &formSite{}, origins: origins}
	s.site = newSiteWith(t,
		func(o *api.Options) {
			o.PanelOrigins, o.Clock, o.ClaimURL, s.ledger = origins, s, testClaimURL, o.Ledger
		},
		func(o *Options) { o.PanelOrigins = origins })
	s.must(nil, s.Shop(t.Context()))
	var err error
	s.key, err = s.As(apitest.Platform).IssueToken(t.Context(), types.AccessTokenIssue{Role: "platform", Account: "desk", Merchant: "m1", Abilities: "request-payouts"})
	s.must(nil, err)
	return s
}

func (s *panelSite) requestLink(q types.PanelLinkRequest, actor string) (types.PanelLink, error) {
	return s.As(client.Token(s.key.Token)).Merchant("m1").CreatePanelLink(s.t.Context(), q, client.As(actor))
}

// link is for agent amy and ticket T-1.
func (s *panelSite) link(order string) string {
	s.t.Helper()
	link, err := s.requestLink(types.PanelLinkRequest{OrderNo: order, External: "T-1", Origin: s.origins[0]}, "agent/amy")
	s.must(nil, err)
	return link.URL
}

// panelCredential sends requests as the panel's script does.
type panelCredential string

func credentialFor(link string) panelCredential {
	_, code, _ := strings.Cut(link, "#")
	return panelCredential(code + "." + rand.Text() + rand.Text())
}

func (k panelCredential) RoundTrip(r *http.Request) (*http.Response, error) {
	r = r.Clone(r.Context())
	r.Header.Set(panelHeader, string(k))
	return transport.RoundTrip(r)
}

func (s *panelSite) frame(k panelCredential) *browser {
	return &browser{&http.Client{Transport: k}, s.site, "en"}
}

func (p shown) hasStatus(t *testing.T, status int) shown {
	t.Helper()
	if p.status != status {
		t.Fatalf("%s: status %d, want %d: %s", p.at, p.status, status, p.html)
	}
	return p
}

func TestPanelIsConfined(t *testing.T) {
	t.Parallel()
	s := newPanelSite(t, deskOrigin)
	k := credentialFor(s.link("o1"))
	b := s.frame(k)
	own := b.post("/console/pay", "key", "k", "do", "ask", "amount", "1.00", "reason", "shipping").hasStatus(t, 200).at
	for _, other := range []string{
		s.ask(apitest.Agent, types.PayoutRequest{Money: apitest.CNY("2.00"), Reason: "other", OrderNo: "o2", External: "T-1"}).PayoutNo,
		s.ask(apitest.Agent, types.PayoutRequest{Money: apitest.CNY("3.00"), Reason: "other", OrderNo: "o1", External: "T-2"}).PayoutNo,
		s.ask(apitest.Owner, types.PayoutRequest{Money: apitest.CNY("4.00"), Reason: "price_difference", OrderNo: "o1", External: "T-1"}).PayoutNo,
	} {
		b.get("/console/pay/"+other).hasStatus(t, 403)
		b.get("/console/records/"+other).hasStatus(t, 403)
		b.post("/console/records/"+other, "key", "c", "do", "cancel").hasStatus(t, 403)
		b.post(own, "key", "c", "do", "resend", "together", path.Base(own)+" "+other).hasStatus(t, 403)
		b.get("/console/pay").lacks(t, "/console/records/"+other)
	}
	for name, value := range map[string]string{"order": "o3", "external": "T-2", "entry": "console", "case": samplePayout + "-D1"} {
		b.get("/console/pay?"+name+"="+value).hasStatus(t, 403)
		b.post("/console/pay", "key", name, "do", "ask", "amount", "5.00", "reason", "other", name, value).hasStatus(t, 403)
	}
	b.post(elsewherePath, "key", "e", "do", "record", "order", "o3", "amount", "5.00").hasStatus(t, 403)
	b.post(elsewherePath, "key", "e", "do", "withdraw", "number", domain.ElsewhereNo("p1")).hasStatus(t, 403)
	b.post(own, "key", "a", "do", "approve").hasStatus(t, 403).has(t, english("problem.OUTSIDE_PANEL"))
	for _, p := range allPages() {
		if p.name != "pay" && p.name != "paid_elsewhere" {
			b.get(Root+sample.Replace(p.path)).hasStatus(t, 403).has(t, english("problem.OUTSIDE_PANEL"))
		}
	}
	b.get("/console/live?merchant=m1&after=0").hasStatus(t, 401)
	b.get("/v1/merchants/m1/orders/o1").hasStatus(t, 401)
	if _, err := s.As(client.Token(k)).Caller(t.Context()); statusOf(err) != 401 {
		t.Errorf("as a bearer token: %v", err)
	}
	if got := b.post("/console/login", "token", string(k)); got.status < 400 || got.at != "/console/login" {
		t.Errorf("as a login: %d at %s", got.status, got.at)
	}

	edited, _ := panel.ParseCredential(string(k))
	edited.Link.Order = "o2"
	code, err := edited.Link.Code()
	s.must(nil, err)
	s.frame(panelCredential(code+"."+edited.Secret)).get("/console/pay").hasStatus(t, 401)

	// After a reload of the host page, the agent sees all of the order's payouts and can finish her own.
	next := s.frame(credentialFor(s.link("o1")))
	next.get("/console/pay").has(t, "¥3.00", "¥4.00", `href="`+own+`"`)
	next.get(own).has(t, `name="code"`)
}

func TestPanelOffersOnlyWhatItServes(t *testing.T) {
	t.Parallel()
	s := newPanelSite(t, deskOrigin)
	s.publish(func(p *domain.Policy) { p.ClaimLinksToStaff, p.OrderRequired, p.CustomerRequired = true, false, false })
	links := regexp.MustCompile(`(?:href|action)="(/console[^"]*)"`)
	consoleOnly := regexp.MustCompile(`id="menu"|id="find-order"|value="reissue"`)
	b := s.frame(credentialFor(s.link("o1")))
	follow := func(page shown, texts ...string) shown {
		t.Helper()
		page.has(t, texts...)
		if found := consoleOnly.FindString(page.html); found != "" {
			t.Errorf("%s has %s", page.at, found)
		}
		for _, link := range links.FindAllStringSubmatch(page.html, -1) {
			b.get(link[1]).hasStatus(t, 200)
		}
		return page
	}
	ask := func(key, amount string) shown {
		return b.post("/console/pay", "key", key, "do", "ask", "amount", amount, "reason", "shipping")
	}
	follow(ask("refused", "9999"), `name="amount"`)
	waiting := follow(ask("approval", "150"), `value="cancel"`)
	follow(ask("duplicate", "150"), `name="amount"`)
	follow(b.confirmed(follow(b.post(waiting.at, "key", "c", "do", "cancel"))), "CANCELLED")

	claim, err := s.ledger.Do(t.Context(), ledger.Request{
		Merchant: "m1", Key: "claim", Actor: domain.Actor{Role: domain.RoleAgent, ID: "amy"},
		Command: domain.RequestPayout{PayoutTerms: domain.PayoutTerms{
			Money: domain.Money{Minor: 500, Currency: "CNY"}, Reason: "other", Entry: "api", OrderNo: "o1", External: "T-1", Claim: domain.ClaimAccount,
		}},
	})
	s.must(nil, err)
	at := "/console/records/" + claim.Payout()
	b.get("/console/records/"+claim.Payout()).hasStatus(t, 200)
	code, err := s.Code(t.Context(), claim.Payout())
	s.must(nil, err)
	follow(b.post("/console/records/"+claim.Payout(), "key", "code", "do", "confirm", "code", code), `value="show"`)
	follow(b.post(at, "key", "s", "do", "show"), testClaimURL("m1", claim.Payout(), 1))

	follow(s.frame(credentialFor(s.link("o9"))).get("/console/pay"), english("panel.unknown", "order", "o9"))
}

func TestPanelEndsWithItsAgentOrKey(t *testing.T) {
	t.Parallel()
	for name, end := range map[string]func(*panelSite){
		"agent": func(s *panelSite) { s.must(s.owner().RemoveAgent(s.t.Context(), "amy")) },
		"key":   func(s *panelSite) { s.must(nil, s.As(apitest.Platform).RevokeToken(s.t.Context(), s.key.ID)) },
	} {
		t.Run(name, func(t *testing.T) {
			s := newPanelSite(t, deskOrigin)
			open, unused := s.frame(credentialFor(s.link("o1"))), s.frame(credentialFor(s.link("o1")))
			open.get("/console/pay").hasStatus(t, 200)
			end(s)
			poll.Until(t, "the panel ends", func() bool { return open.get("/console/pay").status == 401 })
			unused.get("/console/pay").hasStatus(t, 401).has(t, english("panel.ended"))
		})
	}
}

func TestPanelEventsNameTheKey(t *testing.T) {
	t.Parallel()
	s := newPanelSite(t, deskOrigin)
	page := s.frame(credentialFor(s.link("o1"))).post("/console/pay", "key", "k", "do", "ask", "amount", "1.00", "reason", "shipping")
	all, err := s.owner().PayoutEvents(t.Context(), path.Base(page.at))
	s.must(nil, err)
	e := all.Events[0]
	if e.Actor != "agent/amy" || e.Via != "platform/desk" {
		t.Errorf("requested by %s via %s", e.Actor, e.Via)
	}
	shown{html: string(e.Data)}.has(t, `"external":"T-1"`, `"entry":"after_sales_detail"`, `"order_no":"o1"`)
}

func TestPanelLinkRefusals(t *testing.T) {
	t.Parallel()
	s := newPanelSite(t, deskOrigin)
	for field, q := range map[string]types.PanelLinkRequest{
		"origin":   {OrderNo: "o1", Origin: deskOrigin + ":8443"},
		"order_no": {OrderNo: " ", Origin: deskOrigin},
		"external": {OrderNo: "o1", Origin: deskOrigin, External: strings.Repeat("单", 50)},
		"entry":    {OrderNo: "o1", Origin: deskOrigin, Entry: "backfill"},
	} {
		if _, err := s.requestLink(q, "agent/amy"); !rejectsField(err, field) {
			t.Errorf("invalid %s: %v", field, err)
		}
	}
	for actor, want := range map[string]int{"": 403, "agent/nobody": 403, "owner": 200} {
		if _, err := s.requestLink(types.PanelLinkRequest{OrderNo: "o1", Origin: deskOrigin}, actor); statusOf(err) != want {
			t.Errorf("for %q: %v, want %d", actor, err, want)
		}
	}
}

func TestPanelCannotBeFramedByDefault(t *testing.T) {
	t.Parallel()
	if got := newSiteWith(t, nil, nil).browser().get(panel.Path).hasStatus(t, 200).header.Get("Content-Security-Policy"); got != contentPolicy {
		t.Errorf("the policy is %q", got)
	}
}
