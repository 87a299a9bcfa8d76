package payout

import (
	"errors"
	"testing"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/orders/purchase"
	"github.com/amends-ledger/amends/internal/workflow"
	"github.com/amends-ledger/amends/ledger"
)

func TestNewerStatedTotalIsRememberedExceptInADryRun(t *testing.T) {
	s := newShop(t)
	first, cheaper := sale("lily", ""), sale("lily", "")
	first.Version, cheaper.Version = "1", "2"
	s.put("o1", first)
	cheaper.Total = *workflow.WireMoney(cny(40_00))

	dry := s.command(s.stating("o1", cheaper))
	expect(t, "total in the dry run", dry.Order.Total, cny(40_00))
	expect(t, "the dry run supersedes the stored order", dry.Order.Supersedes != "", true)
	expect(t, "stored total after it", s.StoredOrder(s.ctx, "m1", "o1").Total, cny(300_00))

	r := s.stating("o1", cheaper)
	r.Order.Key = s.key()
	expect(t, "what the request supersedes", s.command(r).Order.Supersedes, "")
	expect(t, "stored total after it", s.StoredOrder(s.ctx, "m1", "o1").Total, cny(40_00))
}

func TestPartiesOfAStatedOrder(t *testing.T) {
	s := newShop(t)
	s.pseudonym(wechat)
	for name, c := range map[string]struct {
		stored, stated *types.OrderFacts // the stored one is newer
		paid           string
	}{
		"customer":         {nil, sale("lily", ""), "lily"},
		"masked":           {nil, sale("l**", ""), ""},
		"payee":            {nil, sale("lily", alipay), alipay},
		"payee-only":       {nil, sale("", alipay), alipay},
		"other-capitals":   {nil, sale(wechatCaps, ""), wechatCaps},
		"omitted-customer": {sale("rose", ""), sale("", ""), "rose"},
		"stored-nameless":  {sale("", ""), sale("lily", ""), "lily"},
	} {
		if c.stored != nil {
			c.stored.Version, c.stated.Version = "2", "1"
			s.put(name, c.stored)
		}
		expect(t, name, s.reveal(s.command(s.stating(name, c.stated)).PaidTo()), c.paid)
	}
	expect(t, "a payee that is no account", s.veto(s.stating("o1", sale("lily", "lily"))), "order.payee")
}

func TestStatedAccountBelongsToTheOrdersCustomerOrElseTheRequests(t *testing.T) {
	s := newShop(t)
	for stated, want := range map[string]string{"lily": "lily", "": "rose"} {
		r := s.stating("o1", sale(stated, alipay))
		r.Customer = "rose"
		customer, err := s.Vault.CustomerOf(s.ctx, s.command(r).Order.Payee)
		s.check(err)
		expect(t, "the account's customer", s.reveal(customer), want)
	}
}

func TestCorrectionReplacesAStatedCustomer(t *testing.T) {
	s := newShop(t)
	s.put("o1", sale("lily", ""))
	correction := types.OrderPut{OrderNo: "o1", OrderFacts: *sale("rose", ""), Merge: &types.OrderMerge{Correction: true}}
	_, err := s.Purchases.PutAll(s.ctx, platform, []types.OrderPut{correction})
	s.check(err)
	for stated, want := range map[string]string{"lily": "rose", "rose": "rose"} {
		expect(t, stated, s.reveal(s.command(s.stating("o1", sale(stated, ""))).Customer.Pseudonym), want)
	}
	_, conflicts := errors.AsType[*purchase.Conflict](s.Prepare(s.ctx, s.stating("o1", sale("iris", ""))).Veto)
	expect(t, "a third customer conflicts", conflicts, true)
}

func TestCustomerOfTheCopyDecidesWhetherTheLongOrderCounts(t *testing.T) {
	s := newShop(t)
	s.put("#7", sale("lily", ""))
	for stated, want := range map[string][]string{"": {"#7"}, "lily": {"#7"}, "rose": nil} {
		r := s.stating("7", sale(stated, ""))
		r.Customer, r.Order.Facts.Total = "lily", cny(90_00)
		command := s.command(r)
		expect(t, stated, []any{command.OrderNo, domain.Each(command.Order.Parts)}, []any{"7", want})
	}
}

func TestTypedOrderHasWhatARequestReported(t *testing.T) {
	s := newShop(t)
	s.startViews()
	s.policy.TypedOrders = true
	s.publish()
	reported := sale("lily", "")
	reported.State, reported.Total, reported.Refunded = "locked", *workflow.WireMoney(cny(90_00)), workflow.WireMoney(cny(60_00))
	r := s.stating("7", reported)
	r.Order.Key = s.key()
	s.command(r)

	r = s.stating("#7", sale("lily", ""))
	r.Order.Typed = true
	typed := s.command(r).Order
	expect(t, "the order", []any{typed.State, typed.Total, typed.Refunded, typed.Typed()}, []any{"locked", cny(90_00), cny(60_00), true})
	s.put("#7", sale("lily", ""))
	r.Terms.OrderNo = "7"
	expect(t, "typed over the stored order", s.Prepare(s.ctx, r).Veto == ErrCannotType, true)
}

func TestReportKeepsTheAccountThatAnEarlierReleaseLeftUnmarked(t *testing.T) {
	s := newShop(t)
	s.startViews()
	s.Ledger.LookAgain(s.Purchases.OfPayout)
	for no, marked := range map[string]bool{"earlier": false, "current": true} {
		waiting := s.command(s.stating(no, sale(no, alipay)))
		if !marked {
			waiting.Order.Supersedes = ""
		}
		payout := s.giveAt("m1", amy, *waiting).Payout()
		refunded := sale(no, otherAlipay)
		refunded.Refunded = workflow.WireMoney(cny(1_00))
		r := s.stating(no, refunded)
		r.Order.Key = s.key()
		s.command(r)
		expect(t, no+" is confirmed", s.confirms(payout), true)
	}
}

// confirms enters the code of amy's payout, and reports whether that is accepted.
func (s *shop) confirms(payout string) bool {
	s.t.Helper()
	receipt, err := s.Ledger.Do(s.ctx, ledger.Request{Merchant: "m1", Key: s.key(), Actor: amy, Command: domain.ConfirmSMS{Payout: payout, Code: smsCode}})
	s.check(err)
	return receipt.Refusal() == nil
}

func TestLongOrderKeepsTheAccountThatAnEarlierReleaseLeftUnmarked(t *testing.T) {
	s := newShop(t)
	s.startViews()
	for no, marked := range map[string]bool{"71": false, "72": true} {
		waiting := s.command(s.stating(no, sale("lily"+no, alipay)))
		if !marked {
			waiting.Order.Supersedes = ""
		}
		s.give(amy, *waiting)
		s.put("#"+no, sale("lily"+no, otherAlipay))
		expect(t, no+" keeps its account", s.StoredOrder(s.ctx, "m1", no).Payee == waiting.Order.Payee, !marked)
	}
}

func TestTentativeRequestStoresNoOrder(t *testing.T) {
	s := newShop(t)
	first, cheaper := sale("lily", ""), sale("lily", "")
	first.Version, cheaper.Version = "1", "2"
	s.put("o1", first)
	cheaper.Total = *workflow.WireMoney(cny(40_00))
	for stated, want := range map[*types.OrderFacts]string{first: "", cheaper: ErrOutOfTurn.Error()} {
		r := s.stating("o1", stated)
		r.Order.Key, r.Tentative = s.key(), true
		expect(t, "veto of version "+stated.Version, s.veto(r), want)
	}
	expect(t, "stored total", s.StoredOrder(s.ctx, "m1", "o1").Total, cny(300_00))
}
