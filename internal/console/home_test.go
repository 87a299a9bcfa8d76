package console

import (
	"strings"
	"testing"
	"time"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/client"
	"github.com/amends-ledger/amends/internal/api/apitest"
	"github.com/amends-ledger/amends/internal/clock/clocktest"
	"github.com/amends-ledger/amends/internal/dev/test/poll"
	"github.com/amends-ledger/amends/internal/text/explain"
)

// ask requests a payout and waits until the views show it.
func (s *site) ask(as client.Token, q types.PayoutRequest, opts ...client.Option) types.Payout {
	s.t.Helper()
	m := s.As(as).Merchant("m1")
	asked, err := m.RequestPayout(s.t.Context(), q, opts...)
	if err != nil {
		s.t.Fatal(err)
	}
	p, err := m.Payout(s.t.Context(), asked.Value.PayoutNo)
	if err != nil {
		s.t.Fatal(err)
	}
	return p
}

// setClock stops the consoles' clocks, to show pages at another time.
func (s *site) setClock(now time.Time) {
	for _, c := range s.consoles {
		c.now = func() time.Time { return now }
	}
}

// upToDate is a browser whose pages include everything done so far.
func (s *site) upToDate(as client.Token) *browser { return (&formSite{site: s}).session(as) }

// figure is the text of the value under a label.
func figure(t *testing.T, page shown, label string) string {
	t.Helper()
	for n := range readDocument(t, page).root.Descendants() {
		if n.Data == "dt" && textOf(n) == say(explain.English, label) {
			return textOf(n.NextSibling)
		}
	}
	return ""
}

// Each role's home page keeps reserved money apart from paid money, and so does the head of the records.
func TestHome(t *testing.T) {
	t.Parallel()
	s := newSite(t)
	paid, err := s.As(apitest.Owner).Merchant("m1").Payout(t.Context(), s.pay("o1", "12.30"))
	if err != nil {
		t.Fatal(err)
	}
	waiting := s.ask(apitest.Agent, types.PayoutRequest{Money: apitest.CNY("150.00"), Reason: "quality", OrderNo: "o2"})
	s.ask(apitest.Owner, types.PayoutRequest{Money: apitest.CNY("7.00"), Reason: "quality", OrderNo: "o3"})
	for as, reserved := range map[client.Token]string{apitest.Agent: "¥150.00 ", apitest.Owner: "¥157.00 ", apitest.Platform: "¥157.00 ", apitest.Finance: "¥157.00 "} {
		page := s.upToDate(as).get("/console/home")
		if got := figure(t, page, "home.paid"); page.at != "/console/home" || !strings.HasPrefix(got, "¥12.30 ") {
			t.Errorf("%s at %s: paid %q", as, page.at, got)
		}
		if got := figure(t, page, "records.reserved"); !strings.HasPrefix(got, reserved) {
			t.Errorf("%s: reserved %q, want %s", as, got, reserved)
		}
		if bars := strings.Count(page.html, "<rect "); bars != 1 {
			t.Errorf("%s: the trend has %d bars", as, bars)
		}
	}
	owner := s.upToDate(apitest.Owner)
	owner.get("/console/home").has(t, `<a href="/console/records/`+waiting.PayoutNo+`">`)
	owner.get("/console/records").has(t, english("parts.rows", "n", 3), english("report.net")+" <b>¥12.30</b>", english("records.reserved")+" <b>¥157.00</b>")
	owner.get("/console/wallet").has(t, english("wallet.kind.in")+" <b>¥1,000.00</b>", english("wallet.kind.out")+" <b>¥12.30</b>")

	s.setClock(paid.PaidAt.AddDate(0, 0, 1))
	if page := owner.get("/console/home"); !strings.HasPrefix(figure(t, page, "home.paid"), "¥0.00 ") || strings.Count(page.html, "<rect ") != 1 {
		t.Errorf("on the next day: %s", page.html)
	}
	s.addShop("m2", "Bikes", "UTC")
	s.upToDate(apitest.Platform).get("/console/home").has(t, `<a href="/console/platform/queues?kind=approval">`+english("todo.approval")+"</a> <b>1</b>")
}

// The two zones are 25 hours apart, so their dates always differ.
func TestTodayIsEachMerchantsOwn(t *testing.T) {
	t.Parallel()
	s, ctx := &formSite{site: newSite(t)}, t.Context()
	var paidAt []time.Time
	for id, zone := range map[string]string{"east": "Pacific/Kiritimati", "west": "Pacific/Pago_Pago"} {
		s.addShop(id, id, zone)
		platform, owner := s.As(apitest.Platform).Merchant(id), s.As(client.Token("owner:"+id+":chief")).Merchant(id)
		s.must(owner.OpenService(ctx, "1"))
		s.must(owner.SetSMSExemption(ctx, apitest.CNY("20.00")))
		s.must(platform.Credit(ctx, types.Movement{Money: apitest.CNY("100.00"), Reference: "bank-" + id}))
		placed := clocktest.Now().Add(-time.Hour)
		s.must(nil, platform.PutOrder(ctx, "o1", types.OrderFacts{State: "completed", Customer: "buyer", Total: apitest.CNY("300.00"), PlacedAt: &placed}))
		asked, err := owner.RequestPayout(ctx, types.PayoutRequest{Money: apitest.CNY("11.00"), Reason: "shipping", OrderNo: "o1"})
		s.must(nil, err)
		poll.Until(t, "the payout is paid", func() bool {
			p, err := owner.Payout(ctx, asked.Value.PayoutNo)
			if s.must(nil, err); p.PaidAt != nil {
				paidAt = append(paidAt, *p.PaidAt)
			}
			return p.PaidAt != nil
		})
	}
	for at, want := range map[time.Time]string{paidAt[0]: "¥22.00 ", paidAt[1].Add(24 * time.Hour): "¥0.00 "} {
		s.setClock(at)
		if got := figure(t, s.session(apitest.Platform).get("/console/home"), "home.paid"); !strings.HasPrefix(got, want) {
			t.Errorf("at %s all merchants have paid %q today, want %s", at, got, want)
		}
	}
}

// The approver sees who asked, why, and what the order has had. The requester then waits for a resend.
func TestApprovalPage(t *testing.T) {
	t.Parallel()
	s := newSite(t)
	earlier := s.pay("o1", "12.30")
	p := s.ask(apitest.Agent, types.PayoutRequest{Money: apitest.CNY("150.00"), Reason: "quality", OrderNo: "o1", InternalNote: "broken <lid>"})
	page := s.upToDate(apitest.Owner).get("/console/records/" + p.PayoutNo)
	if request := textOf(readDocument(t, page).find("id", "request")); !strings.Contains(request, "amy") || !strings.Contains(request, "broken <lid>") {
		t.Errorf("the request is shown as %q", request)
	}
	page.has(t, `href="/console/records/`+earlier+`"`)
	if paid, open := figure(t, page, "pay.given"), figure(t, page, "records.group.open"); paid != "¥12.30" || open != "¥150.00" {
		t.Errorf("the order has %s paid and %s in progress", paid, open)
	}
}

func TestIdleShopSeesItsLastActiveMonth(t *testing.T) {
	t.Parallel()
	s := newSite(t)
	paid, err := s.As(apitest.Owner).Merchant("m1").Payout(t.Context(), s.pay("o1", "12.30"))
	if err != nil {
		t.Fatal(err)
	}
	s.upToDate(apitest.Owner).get(Root+"/home").lacks(t, `id="past"`)
	s.setClock(paid.RequestedAt.AddDate(0, 0, 70))
	if got := wordsAt(t, s.upToDate(apitest.Owner).get(Root+"/home"), "past"); !strings.Contains(got, "¥12.30") {
		t.Errorf("Home shows %s", got)
	}
}
