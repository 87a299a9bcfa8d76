package payout

import (
	"context"
	"testing"

	"github.com/amends-ledger/amends/domain"
)

func (s *shop) outlook(r Request) Outlook {
	s.t.Helper()
	out, err := s.Outlook(s.ctx, r)
	s.check(err)
	return out
}

func TestWhatARequestMustAddToItsOrder(t *testing.T) {
	s := newRoutedShop(t)
	s.put("mistyped", sale("lily", "bank:6222021234567891, Li Lei"))
	for name, c := range map[string]struct {
		order string
		rails connected
		page  bool
		want  Needs
	}{
		"nothing":                    {"alipay", withAlipay, false, Needs{}},
		"no customer":                {"nameless", inSandbox, false, Needs{NeedsCustomer: true}},
		"no account":                 {"nickname", withAlipay, false, Needs{NeedsPayee: true}},
		"no account, but a claim":    {"nickname", withAlipay, true, Needs{}},
		"an unpayable account":       {"wechat", withAlipay, false, Needs{NeedsPayee: true, PayeeAbsent: true}},
		"a wrong check digit":        {"mistyped", inSandbox, false, Needs{PayeeDoubtful: true}},
		"a claim replaces that card": {"mistyped", withAlipay, true, Needs{PayeeAbsent: true}},
		"no rail":                    {"alipay", connected{}, false, Needs{NeedsPayee: true, NoRail: true}},
	} {
		s.connect(c.rails)
		s.Router.ClaimPage = c.page
		got := s.outlook(asking(c.order, 0, ""))
		expect(t, name, got.Needs, c.want)
		expect(t, name+": obstacles", got.Obstacles, nil)
	}
}

func TestDraftFailsIfAnAccountWouldNotHelp(t *testing.T) {
	s := newShop(t)
	s.connect(withAlipay)
	s.Router.GoLive = func(context.Context) error { return &domain.Invalid{Field: "rails", Why: "too many"} }
	_, err := s.Outlook(s.ctx, asking("o1", 0, ""))
	expect(t, "error", problemOf(err), "rails")
}
