package payout

import (
	"context"
	"errors"
	"strings"
	"testing"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/workflow"
	"github.com/amends-ledger/amends/rails"
)

// connected is a merchant's rails. The zero value has left the sandbox, and has none.
type connected struct {
	rail                     rails.Rail
	sandbox, awaitsSettings  bool
	paysAccounts, paysClaims bool
	barred                   error
}

func (c connected) InSandbox() bool            { return c.sandbox }
func (c connected) SandboxBarred() error       { return c.barred }
func (c connected) AwaitsSettings(string) bool { return c.awaitsSettings }
func (c connected) PayAccounts() bool          { return c.paysAccounts }
func (c connected) PayClaims() bool            { return c.paysClaims }

func (c connected) Choose(string) (rail rails.Rail, name, why string) {
	return c.rail, "test", "not connected"
}

// anyRail checks nothing.
type anyRail struct{ rails.Rail }

func (anyRail) Name() string { return "test" }

type closedRail struct{ anyRail }

func (closedRail) Closed() error { return errors.New("the contract has ended") }

// alipayRail pays from 1.00 to 20.00 to Alipay accounts.
type alipayRail struct{ anyRail }

func (alipayRail) Accounts() []string { return []string{rails.KindAlipay} }

func (r alipayRail) Check(p rails.Payment) error {
	if p.Money.Minor < 1_00 || p.Money.Minor > 20_00 {
		return errors.New("pays from 1.00 to 20.00")
	}
	return rails.CheckAccount(p.Account, r.Accounts())
}

var (
	inSandbox  = connected{sandbox: true, paysClaims: true}
	withAlipay = connected{rail: alipayRail{}, paysAccounts: true, paysClaims: true}
)

func (s *shop) connect(c connected) {
	s.Router = &Router{
		Ledger: s.Ledger, RailsOf: func(string) Rails { return c }, Claims: true,
		ReadAccount: func(ctx context.Context, pseudonym string) (a rails.Account, wrong, err error) {
			value, _, err := s.Vault.Reveal(ctx, pseudonym)
			a, _ = rails.ReadAccount(value) // a nickname is no account
			return a, nil, err
		},
	}
}

// newRoutedShop has orders that are named after their accounts.
func newRoutedShop(t *testing.T) *shop {
	s := newShop(t)
	s.put("nameless", sale("", ""))
	s.put("nickname", sale("lily", ""))
	s.put("alipay", sale("lily", alipay))
	s.put("wechat", sale("lily", wechat))
	s.put("wechat-only", sale("", wechat))
	s.put("alipay-customer", sale(alipay, ""))
	s.put("wechat-customer", sale(wechat, ""))
	s.put("SAMPLE-1001", sale("lily", alipay))
	s.put("SAMPLE-1002", sale("lily", ""))
	s.put("SAMPLE-10012", sale("lily", alipay))
	s.put("refused", sale("rose", otherAlipay))
	s.failed(asking("refused", 7_00, "other"))
	return s
}

func TestClaimLinkAndRail(t *testing.T) {
	s := newRoutedShop(t)
	for _, c := range []struct {
		name                             string
		rails                            connected
		order, customer, payee, source   string
		page, noLinks, console, backfill bool

		claim domain.ClaimKind
		veto  string
	}{
		{name: "the sandbox needs no account", rails: inSandbox, order: "nickname"},
		{name: "nor does it remember a refusal", rails: inSandbox, order: "refused", page: true, claim: "receipt"},
		{name: "a barred sandbox", rails: connected{sandbox: true, barred: errors.New("live")}, order: "alipay", veto: "no rail"},
		{name: "a payee source needs an account", rails: inSandbox, order: "nickname", source: "order", veto: "payee"},
		{name: "a payee source with an account", rails: inSandbox, order: "alipay", source: "order"},
		{name: "history needs no account or link", rails: inSandbox, order: "nickname", source: "order", page: true, backfill: true},
		{name: "a backfill on a real rail", rails: withAlipay, order: "nickname", page: true, backfill: true, claim: "account"},

		{name: "a sample order in the sandbox", rails: inSandbox, order: "SAMPLE-1001"},
		{name: "a sample order on a real rail", rails: withAlipay, order: "SAMPLE-1001", veto: "order_no"},
		{name: "a sample order by link", rails: withAlipay, order: "SAMPLE-1002", page: true, claim: "account", veto: "order_no"},
		{name: "an order that resembles a sample", rails: withAlipay, order: "SAMPLE-10012"},

		{name: "no rail", order: "alipay", veto: "no rail"},
		{name: "a closed rail", rails: connected{rail: closedRail{}}, order: "alipay", veto: "no rail"},
		{name: "a rail without checks", rails: connected{rail: anyRail{}}, order: "wechat"},
		{name: "the rail's kind of account", rails: withAlipay, order: "alipay"},
		{name: "another kind", rails: withAlipay, order: "wechat", veto: "payee"},
		{name: "another kind on the only rail", rails: connected{rail: alipayRail{}}, order: "wechat", page: true, claim: "account", veto: "payee"},
		{name: "no customer", rails: withAlipay, order: "nameless", veto: "payee"},
		{name: "another account would have a rail", rails: connected{paysAccounts: true}, order: "alipay", veto: "payee"},
		{name: "no account and no default rail", rails: connected{paysAccounts: true}, order: "nickname", veto: "no rail"},
		{name: "a claim would have a rail", rails: connected{paysClaims: true}, order: "alipay", page: true, claim: "account"},
		{name: "the rail lacks its settings", rails: connected{paysAccounts: true, awaitsSettings: true}, order: "alipay", veto: "no rail"},
		{name: "a refused account", rails: withAlipay, order: "refused", veto: "payee"},
		{name: "a refused account, typed again", rails: withAlipay, order: "refused", payee: otherAlipay},

		{name: "page: an account", rails: withAlipay, order: "alipay", page: true, claim: "receipt"},
		{name: "page: the customer is an account", rails: inSandbox, order: "alipay-customer", page: true, claim: "receipt"},
		{name: "page: no account", rails: withAlipay, order: "nickname", page: true, claim: "account"},
		{name: "page: a refused account", rails: withAlipay, order: "refused", page: true, claim: "account"},
		{name: "page: an unpayable payee", rails: withAlipay, order: "wechat-only", page: true, claim: "account"},
		{name: "page: an unpayable customer", rails: withAlipay, order: "wechat-customer", page: true, claim: "account"},
		{name: "page: an unpayable typed customer", rails: withAlipay, order: "nameless", customer: wechat, page: true, claim: "receipt", veto: "payee"},
		{name: "page: no order", rails: withAlipay, customer: alipay, page: true, claim: "receipt"},
		{name: "page: no links", rails: withAlipay, order: "alipay", page: true, noLinks: true},
		{name: "page: in the console", rails: withAlipay, order: "nickname", page: true, console: true, claim: "account"},
		{name: "page: staff type accounts", rails: withAlipay, order: "nickname", source: "typed", page: true, console: true, veto: "payee"},
		{name: "page: a program does not", rails: withAlipay, order: "nickname", source: "typed", page: true, claim: "account"},

		{name: "claims by policy: no account", rails: withAlipay, order: "nickname", source: "claim", claim: "account"},
		{name: "claims by policy: an account", rails: withAlipay, order: "alipay", source: "claim", claim: "receipt"},
		{name: "WeChat needs a confirmation", rails: inSandbox, order: "wechat", source: "order", claim: "receipt"},
	} {
		s.policy.PayeeSource = c.source
		s.publish()
		s.connect(c.rails)
		s.Router.ClaimPage, s.Router.Claims = c.page, !c.noLinks
		ctx, r := s.ctx, asking(c.order, 5_00, "quality")
		r.Customer, r.Payee = c.customer, c.payee
		if c.console {
			ctx = workflow.WithConsole(ctx)
		}
		if c.backfill {
			r.Terms.Entry = domain.EntryBackfill
		}
		got := s.Prepare(ctx, r)
		expect(t, c.name+": claim", got.Command.Claim, c.claim)
		expect(t, c.name+": veto", problemOf(got.Veto), c.veto)
		expect(t, c.name+": marked as live", got.Command.Mode == "live", c.backfill && !c.rails.sandbox)
		if c.claim == domain.ClaimAccount && c.veto == "" {
			expect(t, c.name+": account", got.Command.Account, nil)
		}
	}
}

func TestTooLargeAnAmountAsksForNoOtherAccount(t *testing.T) {
	s := newRoutedShop(t)
	s.connect(withAlipay)
	s.Router.ClaimPage = true
	got := s.Prepare(s.ctx, asking("alipay", 20_01, "quality"))
	expect(t, "claim", got.Command.Claim, domain.ClaimReceipt)
	expect(t, "veto", problemOf(got.Veto), "payee")
}

func TestMalformedAccountIsReportedAndNotClaimed(t *testing.T) {
	s := newShop(t)
	s.connect(withAlipay)
	s.Router.ClaimPage = true
	malformed := errors.New("a digit is missing")
	s.Router.ReadAccount = func(context.Context, string) (a rails.Account, wrong, err error) { return a, malformed, nil }
	err := s.Router.Route(s.ctx, "m1", &domain.PayoutTerms{Money: cny(5_00), Payee: "pa_1"})
	if problemOf(err) != "payee" || !strings.Contains(err.Error(), malformed.Error()) {
		t.Errorf("got %v, want the account's defect", err)
	}
}

func TestClaimPageIsSuggestedOnlyWhereItWouldHelp(t *testing.T) {
	s := newRoutedShop(t)
	s.connect(connected{rail: alipayRail{}})
	suggests := func(orderNo string) bool {
		err := s.Prepare(s.ctx, asking(orderNo, 5_00, "quality")).Veto
		return err != nil && strings.Contains(err.Error(), "claims.url")
	}
	expect(t, "no account", suggests("nickname"), true)
	expect(t, "another kind of account", suggests("wechat"), false)
	s.Router.ClaimPage = true
	expect(t, "with a claim page", suggests("nickname"), false)
}

func TestOnlyARealRailWaitsForGoingLiveAndForTheAccount(t *testing.T) {
	s := newShop(t)
	down := errors.New("unavailable")
	for want, c := range map[string]connected{"": inSandbox, down.Error(): withAlipay} {
		terms := &domain.PayoutTerms{Money: cny(5_00), Payee: "pa_1"}
		s.connect(c)
		s.Router.GoLive = func(context.Context) error { return down }
		expect(t, "going live fails", problemOf(s.Router.Route(s.ctx, "m1", terms)), want)
		s.connect(c)
		s.Router.ReadAccount = func(context.Context, string) (a rails.Account, wrong, err error) { return a, nil, down }
		expect(t, "the vault fails", problemOf(s.Router.Route(s.ctx, "m1", terms)), want)
	}
}
