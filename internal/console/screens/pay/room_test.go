package pay

import (
	"net/http"
	"net/http/httptest"
	"net/url"
	"strings"
	"testing"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/client"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/api/apitest"
	"github.com/amends-ledger/amends/internal/console/display"
	"github.com/amends-ledger/amends/internal/console/shell"
	"github.com/amends-ledger/amends/internal/dev/test/consoletest"
	"github.com/amends-ledger/amends/internal/text/explain"
)

// roomOf is what the page for an order shows the agent.
func roomOf(s *consoletest.Site, order string) *room {
	s.T.Helper()
	return payViewOf(s, url.Values{"order": {order}}).Room
}

func payViewOf(s *consoletest.Site, query url.Values) *payView {
	s.T.Helper()
	r := httptest.NewRequestWithContext(s.T.Context(), http.MethodGet, shell.Root+"/pay?"+query.Encode(), nil)
	v := &shell.Visit{Request: r, Console: s.Consoles[0], Writer: httptest.NewRecorder(), Page: &shell.PayPage, Lang: explain.English}
	v.API, v.Horizon = v.Console.ClientFor(r, string(apitest.Agent))
	if err := v.Meet(); err != nil {
		s.T.Fatal(err)
	}
	view := newPayView(v)
	if err := view.prepare(v); err != nil {
		s.T.Fatal(err)
	}
	return view
}

// Each limit on the page is a boundary of the decision: one fen more changes the outcome.
func TestLimitsShownAreDecided(t *testing.T) {
	t.Parallel()
	s := consoletest.NewSite(t)
	ctx := t.Context()
	debit := func(amount string) func() {
		return func() {
			if _, err := s.As(apitest.Platform).Merchant("m1").Debit(ctx, types.Movement{Money: apitest.CNY(amount), Reference: amount}); err != nil {
				t.Fatal(err)
			}
		}
	}
	decide := func(fen int64) string {
		answer, err := s.As(apitest.Agent).Merchant("m1").CheckPayout(ctx, types.PayoutRequest{Money: display.Minor(fen, "CNY"), Reason: "other", OrderNo: "o1"})
		if client.IsRefusal(err) {
			return "REFUSED"
		}
		if err != nil {
			t.Fatal(err)
		}
		return answer.Status
	}
	for _, c := range []struct { // each continues from the one before
		name         string
		change       func()
		freely, most int64 // -1: not shown
	}{
		{"new order", func() {}, 90_00, 300_00},
		{"the owner's earlier payout with the form's first reason", func() {
			s.Ask(apitest.Owner, types.PayoutRequest{Money: apitest.CNY("12.30"), Reason: "price_difference", OrderNo: "o1"})
		}, 77_70, 287_70},
		{"policy that is not adopted yet", func() {
			s.Publish(func(p *domain.Policy) {
				p.ApprovalRules, p.AmountMax = nil, &domain.Money{Minor: 100_00, Currency: "CNY"}
			})
		}, 77_70, 100_00},
		{"low wallet", debit("937.70"), -1, 50_00},
		{"wallet below the minimum payout", debit("49.95"), -1, -1},
		{"empty wallet", debit("0.05"), -1, -1},
	} {
		c.change()
		r := roomOf(s, "o1")
		fen := func(m *types.Money) int64 {
			if m == nil {
				return -1
			}
			return display.MinorOf(types.Sum(*m))
		}
		if fen(r.Freely) != c.freely || fen(r.Most) != c.most || (r.Obstacle != nil) != (c.most < 0) {
			t.Errorf("%s: shows %d without approval and %d with, want %d and %d; obstacle %+v", c.name, fen(r.Freely), fen(r.Most), c.freely, c.most, r.Obstacle)
			continue
		}
		want := map[int64]string{1: "REFUSED", 10: "REFUSED"}
		if c.most > 0 {
			want = map[int64]string{fen(r.Least) - 1: "REFUSED", fen(r.Least): "AWAITING_SMS", c.most: "AWAITING_SMS", c.most + 1: "REFUSED"}
		}
		if c.freely > 0 {
			want[c.freely], want[c.freely+1], want[c.most] = "AWAITING_SMS", "AWAITING_APPROVAL", "AWAITING_APPROVAL"
		}
		for amount, status := range want {
			if got := decide(amount); got != status {
				t.Errorf("%s: %d fen are %s, want %s", c.name, amount, got, status)
			}
		}
	}
	if page := s.BrowserAs(apitest.Agent).Get("/console/pay?order=o1"); strings.Contains(page.HTML, "999,999") || !strings.Contains(page.HTML, `id="empty-wallet"`) {
		t.Errorf("with an empty wallet: %s", page.HTML)
	}
}

// An agent can correct her waiting payout with the money that it holds.
func TestCorrectionIsOfferedWithAnEmptyWallet(t *testing.T) {
	t.Parallel()
	s := consoletest.NewSite(t)
	s.Ask(apitest.Agent, types.PayoutRequest{Money: apitest.CNY("12.30"), Reason: "price_difference", OrderNo: "o1"})
	rest := types.Movement{Money: apitest.CNY("987.70"), Reference: "rest"}
	if _, err := s.As(apitest.Platform).Merchant("m1").Debit(t.Context(), rest); err != nil {
		t.Fatal(err)
	}
	if r := roomOf(s, "o1"); r.Obstacle != nil || r.Most == nil || r.Most.Amount != "12.30" {
		t.Errorf("shows at most %v with the obstacle %+v, want 12.30", r.Most, r.Obstacle)
	}
}

// The policy's own reasons and labels appear from the moment it is published.
func TestReasonLabels(t *testing.T) {
	t.Parallel()
	s := consoletest.NewSite(t)
	const label = "迟到补偿"
	s.Publish(func(p *domain.Policy) {
		p.ReasonsAllowed, p.ReasonLabels = []string{"late", "shipping"}, map[string]string{"late": label, "shipping": "補運費"}
	})
	b := s.UpToDate(apitest.Agent)
	b.Get("/console/pay?order=o1").Has(t, "<span>"+label+"</span>", "<span>"+consoletest.Heading("label.reason.shipping")+"</span>")
	b.Post("/console/several", "do", "judge", "table", "o2,1.00,"+label).Has(t, ">"+label+"</span>", consoletest.English("several.ok"))
	p := s.Ask(apitest.Agent, types.PayoutRequest{Money: apitest.CNY("1.00"), Reason: "late", OrderNo: "o1"})
	month := p.RequestedAt.Add(consoletest.Shanghai).UTC().Format("2006-01")
	for _, at := range []string{"/pay", "/records", "/records/" + p.PayoutNo, "/search?q=o1", "/report?month=" + month} {
		if text := consoletest.TextOf(consoletest.ReadDocument(t, b.Get(shell.Root+at)).Root); !strings.Contains(text, label) || strings.Contains(text, "Late") {
			t.Errorf("%s does not show the label: %s", at, text)
		}
	}
}
