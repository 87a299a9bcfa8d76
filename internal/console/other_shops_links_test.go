package console

import (
	"net/http"
	"testing"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/client"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/api/apitest"
	"github.com/amends-ledger/amends/internal/dev/test/poll"
	"github.com/amends-ledger/amends/ledger"
)

func TestTabOfAnotherShopLeadsBack(t *testing.T) {
	t.Parallel()
	s := newClearingSite(t)
	no := addWaitingShop(s)
	amy := s.logIn("amy")
	amy.post(Root+rolesPath, "do", "switch", "as", "agent/m2")
	form := amy.get(Root + "/pay?order=7001")
	search := Root + "/search?merchant=m1&q=" + no
	for _, open := range []func() shown{
		func() shown { return amy.get(payoutAddress(no)) },
		func() shown { return amy.get(search) },
		func() shown {
			return amy.pressOn(form, "ask", "amount", "5").hasStatus(t, http.StatusUnprocessableEntity)
		},
	} {
		amy.post(Root+rolesPath, "do", "switch", "as", "agent/m1")
		page := open()
		page.has(t, english("elsewhere.open", "shop", "Shop m2"))
		amy.pressOn(page, "switch").hasStatus(t, http.StatusOK).has(t, "7001", "¥30.00")
	}
	s.wang.get(search).has(t, `value="approve"`)
	s.as(apitest.Agent).get(payoutAddress(no)).hasStatus(t, http.StatusNotFound).has(t, english("problem.missing"), english("nothing.home"))
	amy.post(Root+rolesPath, "do", "switch", "as", "agent/m1")
	amy.get(Root+rolesPath).has(t, "Shop m2")
	s.wang.get(todoAddress+"?merchant=").has(t, `value="approve"`)
}

func TestRemovalNamesTheOtherShops(t *testing.T) {
	t.Parallel()
	s := newClearingSite(t)
	addOwnShop(s, "m2")
	s.wang.pressOn(s.wang.get(Root+"/team/amy?merchant=m1"), "remove").has(t, english("confirm.remove.elsewhere", "shop", "Shop m2"))
}

func TestAccountDisputedInAnotherShopIsNotOffered(t *testing.T) {
	t.Parallel()
	s := newTypingShop(t)
	paid := s.sendToCard("taobao", "first", "6.00", "6200000000000013", "PAID")
	s.addOrderIn("taobao", "next", "lily")
	addOwnShop(s, "m2")
	addShop(s, "m3")
	form := func() shown { return s.amy.get(Root + "/pay?order=next") } // she works for m1 alone

	disputeCardIn(s, "m3", "lily", "6200000000000013") // another owner's
	disputeCardIn(s, "m2", "noah", "6200000000000013")
	form().has(t, samePrefix+paid)
	disputeCardIn(s, "m2", "lily", "6200000000000013")
	form().lacks(t, samePrefix+paid)
}

// disputeCardIn has a shop pay a customer at a card, and opens a case that calls the card somebody else's.
func disputeCardIn(s *clearingSite, merchant, customer, card string) {
	s.t.Helper()
	ctx, shop := s.t.Context(), s.As(apitest.Platform).Merchant(merchant)
	do := func(role domain.Role, key string, c domain.Command) {
		s.must(s.ledger.Do(ctx, ledger.Request{Merchant: merchant, Key: key, Actor: domain.Actor{Role: role}, Command: c}))
	}
	do(domain.RoleOwner, "open", domain.OpenService{Agreement: s.latestPolicy().AgreementVersion})
	do(domain.RolePlatform, "fund", domain.CreditWallet{Money: domain.Money{Minor: 10000, Currency: "CNY"}, Reference: "r1"})
	s.must(nil, shop.PutOrder(ctx, customer, types.OrderFacts{State: "completed", Customer: customer, Total: apitest.CNY("300.00")}))
	owner := s.As(client.Token("owner:" + merchant + ":other")).Merchant(merchant)
	asked, err := owner.RequestPayout(ctx, types.PayoutRequest{OrderNo: customer, Money: apitest.CNY("6.00"), Reason: "quality", Payee: "bank:" + card + ", 林梅"})
	s.must(nil, err)
	no := asked.Value.PayoutNo
	var sms types.Texted
	poll.For(s.t, func() (err error) {
		sms, err = owner.SandboxCode(ctx, no)
		return err
	})
	s.must(owner.Confirm(ctx, no, sms.Code))
	poll.Until(s.t, "the payout is paid", func() bool {
		p, err := owner.Payout(ctx, no)
		return err == nil && p.Status == string(domain.Paid)
	})
	s.must(owner.Contest(ctx, no, types.DisputeOpen{Kind: domain.DisputeWrongPayee}))
}
