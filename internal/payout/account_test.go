package payout

import (
	"strconv"
	"testing"

	"github.com/amends-ledger/amends/domain"
)

func TestWhichAccountIsPaid(t *testing.T) {
	s := newShop(t)
	s.pseudonym(wechat) // the spelling that the vault sees first
	type parties struct{ customer, payee string }
	added := domain.OrderSupply{Account: domain.PayeeAdded}
	bothAdded := domain.OrderSupply{Account: domain.PayeeAdded, Customer: domain.PayeeAdded}
	for i, c := range []struct {
		name         string
		order, typed parties
		supplied     domain.OrderSupply
		automated    bool

		paid   string
		named  bool               // the terms have a payee of their own
		origin domain.PayeeOrigin // "" if the account is not described
	}{
		{name: "nobody"},
		{name: "a nickname", typed: parties{"lily", ""}, paid: "lily"},
		{name: "a nickname with a colon", typed: parties{"vip:lily", ""}, paid: "vip:lily"},
		{name: "a typed customer is an account", typed: parties{alipay, ""}, paid: alipay, origin: "added"},
		{name: "the platform's customer is an account", order: parties{alipay, ""}, paid: alipay},
		{name: "that customer typed again", order: parties{alipay, ""}, typed: parties{alipay, ""}, paid: alipay},
		{name: "the order's payee", order: parties{alipay, otherAlipay}, paid: otherAlipay, origin: "order"},
		{name: "that payee typed again", order: parties{"lily", alipay}, typed: parties{"", alipay}, paid: alipay, named: true, origin: "order"},
		{name: "a payee without a customer", typed: parties{"", alipay}, paid: alipay, named: true, origin: "added"},
		{name: "a payee that the order lacks", order: parties{"lily", ""}, typed: parties{"", alipay}, paid: alipay, named: true, origin: "added"},
		{name: "the customer typed as the payee", order: parties{alipay, ""}, typed: parties{"", alipay}, paid: alipay, named: true, origin: "order"},
		{name: "not the order's payee", order: parties{"lily", otherAlipay}, typed: parties{"", alipay}, paid: alipay, named: true, origin: "replaced"},
		{name: "not the customer's account", order: parties{otherAlipay, ""}, typed: parties{"", alipay}, paid: alipay, named: true, origin: "replaced"},
		{name: "other capitals", order: parties{wechat, ""}, typed: parties{wechatCaps, ""}, paid: wechatCaps, named: true, origin: "replaced"},
		{name: "other capitals from a program", order: parties{wechat, ""}, typed: parties{wechatCaps, ""}, automated: true, paid: wechat},
		{name: "other capitals beside a payee", order: parties{wechat, alipay}, typed: parties{wechatCaps, ""}, paid: alipay, origin: "order"},
		{name: "an uploaded customer", order: parties{alipay, ""}, supplied: bothAdded, paid: alipay, origin: "added"},
		{name: "an uploaded customer and payee", order: parties{otherAlipay, alipay}, supplied: bothAdded, paid: alipay, origin: "added"},
		{name: "an uploaded payee for a nickname", order: parties{"lily", alipay}, supplied: added, paid: alipay, origin: "added"},
		{name: "an uploaded payee for that account", order: parties{alipay, alipay}, supplied: added, paid: alipay, origin: "added"},
		{name: "an uploaded payee for another account", order: parties{otherAlipay, alipay}, supplied: added, paid: alipay, origin: "replaced"},
	} {
		r := asking("", 5_00, "quality")
		r.Customer, r.Payee, r.Automated = c.typed.customer, c.typed.payee, c.automated
		if c.order != (parties{}) {
			no := "o" + strconv.Itoa(i)
			s.put(no, sale(c.order.customer, c.order.payee))
			r.Terms.Order = s.StoredOrder(s.ctx, "m1", no)
			r.Terms.Order.Supplied = c.supplied
		}
		got := s.command(r)
		expect(t, c.name+": paid to", s.reveal(got.PaidTo()), c.paid)
		expect(t, c.name+": named", got.Payee != "", c.named)
		expect(t, c.name+": described", got.Account != nil, c.origin != "")
		expect(t, c.name+": origin", got.PayeeOrigin(), c.origin)
	}
}

func TestTypedAccountMustBeComplete(t *testing.T) {
	s := newShop(t)
	for payee, want := range map[string]string{
		"alipay:13812340001, Li Lei": "",
		"alipay:138****0001, Li Lei": "payee",
		"alipay:13812340001, Li *":   "payee",
		"lily":                       "payee",
	} {
		r := asking("", 5_00, "quality")
		r.Payee = payee
		expect(t, payee, s.veto(r), want)
	}
}

func TestTypedAccountBelongsToItsCustomer(t *testing.T) {
	s := newShop(t)
	r := asking("", 5_00, "quality")
	r.Customer, r.Payee = "lily", alipay
	customer, err := s.Vault.CustomerOf(s.ctx, s.command(r).Payee)
	s.check(err)
	expect(t, "its customer", s.reveal(customer), "lily")
}

func TestErasedAccountOfAnOrderCanOnlyBeReplaced(t *testing.T) {
	s := newShop(t)
	s.put("o1", sale("lily", alipay))
	r := asking("o1", 5_00, "quality")
	s.erase(s.command(r).PaidTo())
	expect(t, "the order's account", s.veto(r), "erased")
	r.Payee = otherAlipay
	expect(t, "origin of another", s.command(r).PayeeOrigin(), domain.PayeeReplaced)
}

func TestTypedAccountIsComparedWithTheStatedSpelling(t *testing.T) {
	s := newShop(t)
	s.pseudonym(wechat)
	for payee, want := range map[string]domain.PayeeOrigin{wechatCaps: domain.PayeeOfOrder, wechat: domain.PayeeReplaced} {
		r := s.stating("o1", sale(wechatCaps, ""))
		r.Payee = payee
		expect(t, payee, s.command(r).PayeeOrigin(), want)
	}
}

func TestPseudonymsThatTheVaultLacksAreLeftToTheLedger(t *testing.T) {
	s := newShop(t)
	s.putFacts(domain.OrderFacts{ID: "o1", Customer: "cu_unknown", Payee: "pa_unknown", Total: cny(300_00)})
	got := s.command(asking("o1", 5_00, "quality"))
	expect(t, "customer", got.Customer, nil)
	expect(t, "account", got.Account, nil)
}
