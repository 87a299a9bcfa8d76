package pay

import (
	"testing"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/client"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/api/apitest"
	"github.com/amends-ledger/amends/internal/dev/test/consoletest"
	"github.com/amends-ledger/amends/internal/dev/test/testpolicy"
)

func TestOneCodeCoversThePanelsOfASession(t *testing.T) {
	t.Parallel()
	s := consoletest.NewPanelSite(t, consoletest.DeskOrigin)
	ctx, policy := t.Context(), testpolicy.Plain("CNY")
	policy.SMSCoverMax = &domain.Money{Minor: 200000, Currency: "CNY"}
	document := testpolicy.JSON(policy)
	s.Must(s.As(apitest.Platform).PublishPolicy(ctx, "standard", document))
	s.Must(s.Owner().SetSMSCover(ctx, types.SMSCover{Total: apitest.CNY("500.00"), Minutes: 240}))
	s.Must(nil, s.Orders(ctx, "c1", "c2", "c3", "c4"))
	pay := func(order, session string) (*consoletest.Browser, consoletest.Shown) {
		link, err := s.As(client.Token(s.Key.Token)).Merchant("m1").CreatePanelLink(ctx,
			types.PanelLinkRequest{OrderNo: order, Origin: consoletest.DeskOrigin}, client.As("agent/amy"), client.InSession(session))
		s.Must(nil, err)
		b := s.Frame(consoletest.CredentialFor(link.URL))
		return b, b.Post("/console/pay", "key", client.NewKey(), "do", "ask", "amount", "5.00", "reason", "shipping").HasStatus(t, 200)
	}

	b, first := pay("c1", "s1")
	first.Has(t, `id="covers"`)
	code, err := s.Code(ctx, consoletest.PayoutAt(first))
	s.Must(nil, err)
	b.Post(first.At, "key", client.NewKey(), "do", "confirm", "code", code).HasStatus(t, 200)

	for _, c := range []struct {
		order, session string
		covered        bool
	}{{"c2", "s1", true}, {"c3", "s2", false}, {"c4", "", false}} {
		b, page := pay(c.order, c.session)
		if c.covered { // what pays at once asks first
			page = b.Confirmed(page)
		}
		p, err := s.Owner().Payout(ctx, consoletest.PayoutAt(page))
		s.Must(nil, err)
		if covered := p.Status != "AWAITING_SMS"; covered != c.covered {
			t.Errorf("the panel of session %q: %s", c.session, p.Status)
		}
	}
}
