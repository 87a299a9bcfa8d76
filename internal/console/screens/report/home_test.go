package report

import (
	"strings"
	"testing"
	"time"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/client"
	"github.com/amends-ledger/amends/internal/api/apitest"
	"github.com/amends-ledger/amends/internal/clock/clocktest"
	"github.com/amends-ledger/amends/internal/console/shell"
	"github.com/amends-ledger/amends/internal/dev/test/consoletest"
	"github.com/amends-ledger/amends/internal/dev/test/poll"
)

// Each role's home page keeps reserved money apart from paid money, and so does the head of the records.
func TestHome(t *testing.T) {
	t.Parallel()
	s := consoletest.NewSite(t)
	paid, err := s.As(apitest.Owner).Merchant("m1").Payout(t.Context(), s.Pay("o1", "12.30"))
	if err != nil {
		t.Fatal(err)
	}
	waiting := s.Ask(apitest.Agent, types.PayoutRequest{Money: apitest.CNY("150.00"), Reason: "quality", OrderNo: "o2"})
	s.Ask(apitest.Owner, types.PayoutRequest{Money: apitest.CNY("7.00"), Reason: "quality", OrderNo: "o3"})
	for as, reserved := range map[client.Token]string{apitest.Agent: "¥150.00 ", apitest.Owner: "¥157.00 ", apitest.Platform: "¥157.00 ", apitest.Finance: "¥157.00 "} {
		page := s.UpToDate(as).Get("/console/home")
		if got := consoletest.Figure(t, page, "home.paid"); page.At != "/console/home" || !strings.HasPrefix(got, "¥12.30 ") {
			t.Errorf("%s at %s: paid %q", as, page.At, got)
		}
		if got := consoletest.Figure(t, page, "records.reserved"); !strings.HasPrefix(got, reserved) {
			t.Errorf("%s: reserved %q, want %s", as, got, reserved)
		}
		if bars := strings.Count(page.HTML, "<rect "); bars != 1 {
			t.Errorf("%s: the trend has %d bars", as, bars)
		}
	}
	owner := s.UpToDate(apitest.Owner)
	owner.Get("/console/home").Has(t, `<a href="/console/records/`+waiting.PayoutNo+`">`)
	owner.Get("/console/records").Has(t, consoletest.English("parts.rows", "n", 3), consoletest.English("report.net")+" <b>¥12.30</b>", consoletest.English("records.reserved")+" <b>¥157.00</b>")
	owner.Get("/console/wallet").Has(t, consoletest.English("wallet.kind.in")+" <b>¥1,000.00</b>", consoletest.English("wallet.kind.out")+" <b>¥12.30</b>")

	s.SetClock(paid.PaidAt.AddDate(0, 0, 1))
	if page := owner.Get("/console/home"); !strings.HasPrefix(consoletest.Figure(t, page, "home.paid"), "¥0.00 ") || strings.Count(page.HTML, "<rect ") != 1 {
		t.Errorf("on the next day: %s", page.HTML)
	}
	s.AddShop("m2", "Bikes", "UTC")
	s.UpToDate(apitest.Platform).Get("/console/home").Has(t, `<a href="/console/platform/queues?kind=approval">`+consoletest.English("todo.approval")+"</a> <b>1</b>")
}

// The two zones are 25 hours apart, so their dates always differ.
func TestTodayIsEachMerchantsOwn(t *testing.T) {
	t.Parallel()
	s, ctx := &consoletest.FormSite{Site: consoletest.NewSite(t)}, t.Context()
	var paidAt []time.Time
	for id, zone := range map[string]string{"east": "Pacific/Kiritimati", "west": "Pacific/Pago_Pago"} {
		s.AddShop(id, id, zone)
		platform, owner := s.As(apitest.Platform).Merchant(id), s.As(client.Token("owner:"+id+":chief")).Merchant(id)
		s.Must(owner.OpenService(ctx, "1"))
		s.Must(owner.SetSMSExemption(ctx, apitest.CNY("20.00")))
		s.Must(platform.Credit(ctx, types.Movement{Money: apitest.CNY("100.00"), Reference: "bank-" + id}))
		placed := clocktest.Now().Add(-time.Hour)
		s.Must(nil, platform.PutOrder(ctx, "o1", types.OrderFacts{State: "completed", Customer: "buyer", Total: apitest.CNY("300.00"), PlacedAt: &placed}))
		asked, err := owner.RequestPayout(ctx, types.PayoutRequest{Money: apitest.CNY("11.00"), Reason: "shipping", OrderNo: "o1"})
		s.Must(nil, err)
		poll.Until(t, "the payout is paid", func() bool {
			p, err := owner.Payout(ctx, asked.Value.PayoutNo)
			if s.Must(nil, err); p.PaidAt != nil {
				paidAt = append(paidAt, *p.PaidAt)
			}
			return p.PaidAt != nil
		})
	}
	for at, want := range map[time.Time]string{paidAt[0]: "¥22.00 ", paidAt[1].Add(24 * time.Hour): "¥0.00 "} {
		s.SetClock(at)
		if got := consoletest.Figure(t, s.Session(apitest.Platform).Get("/console/home"), "home.paid"); !strings.HasPrefix(got, want) {
			t.Errorf("at %s all merchants have paid %q today, want %s", at, got, want)
		}
	}
}

// The approver sees who asked, why, and what the order has had. The requester then waits for a resend.
func TestApprovalPage(t *testing.T) {
	t.Parallel()
	s := consoletest.NewSite(t)
	earlier := s.Pay("o1", "12.30")
	p := s.Ask(apitest.Agent, types.PayoutRequest{Money: apitest.CNY("150.00"), Reason: "quality", OrderNo: "o1", InternalNote: "broken <lid>"})
	page := s.UpToDate(apitest.Owner).Get("/console/records/" + p.PayoutNo)
	if request := consoletest.TextOf(consoletest.ReadDocument(t, page).Find("id", "request")); !strings.Contains(request, "amy") || !strings.Contains(request, "broken <lid>") {
		t.Errorf("the request is shown as %q", request)
	}
	page.Has(t, `href="/console/records/`+earlier+`"`)
	if paid, open := consoletest.Figure(t, page, "pay.given"), consoletest.Figure(t, page, "records.group.open"); paid != "¥12.30" || open != "¥150.00" {
		t.Errorf("the order has %s paid and %s in progress", paid, open)
	}
}

func TestIdleShopSeesItsLastActiveMonth(t *testing.T) {
	t.Parallel()
	s := consoletest.NewSite(t)
	paid, err := s.As(apitest.Owner).Merchant("m1").Payout(t.Context(), s.Pay("o1", "12.30"))
	if err != nil {
		t.Fatal(err)
	}
	s.UpToDate(apitest.Owner).Get(shell.Root+"/home").Lacks(t, `id="past"`)
	s.SetClock(paid.RequestedAt.AddDate(0, 0, 70))
	if got := consoletest.WordsAt(t, s.UpToDate(apitest.Owner).Get(shell.Root+"/home"), "past"); !strings.Contains(got, "¥12.30") {
		t.Errorf("Home shows %s", got)
	}
}
