package console

import (
	"net/http"
	"testing"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/client"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/api/apitest"
	"github.com/amends-ledger/amends/internal/console/shell"
	"github.com/amends-ledger/amends/internal/dev/test/consoletest"
	"github.com/amends-ledger/amends/internal/dev/test/poll"
	"github.com/amends-ledger/amends/ledger"
)

func TestTabOfAnotherShopLeadsBack(t *testing.T) {
	t.Parallel()
	s := consoletest.NewClearingSite(t)
	no := addWaitingShop(s)
	amy := s.LogIn("amy")
	amy.Post(shell.Root+shell.RolesPath, "do", "switch", "as", "agent/m2")
	form := amy.Get(shell.Root + "/pay?order=7001")
	search := shell.Root + "/search?merchant=m1&q=" + no
	for _, open := range []func() consoletest.Shown{
		func() consoletest.Shown { return amy.Get(shell.PayoutAddress(no)) },
		func() consoletest.Shown { return amy.Get(search) },
		func() consoletest.Shown {
			return amy.PressOn(form, "ask", "amount", "5").HasStatus(t, http.StatusUnprocessableEntity)
		},
	} {
		amy.Post(shell.Root+shell.RolesPath, "do", "switch", "as", "agent/m1")
		page := open()
		page.Has(t, consoletest.English("elsewhere.open", "shop", "Shop m2"))
		amy.PressOn(page, "switch").HasStatus(t, http.StatusOK).Has(t, "7001", "¥30.00")
	}
	s.Wang.Get(search).Has(t, `value="approve"`)
	s.BrowserAs(apitest.Agent).Get(shell.PayoutAddress(no)).HasStatus(t, http.StatusNotFound).Has(t, consoletest.English("problem.missing"), consoletest.English("nothing.home"))
	amy.Post(shell.Root+shell.RolesPath, "do", "switch", "as", "agent/m1")
	amy.Get(shell.Root+shell.RolesPath).Has(t, "Shop m2")
	s.Wang.Get(shell.TodoAddress+"?merchant=").Has(t, `value="approve"`)
}

func TestRemovalNamesTheOtherShops(t *testing.T) {
	t.Parallel()
	s := consoletest.NewClearingSite(t)
	addOwnShop(s, "m2")
	s.Wang.PressOn(s.Wang.Get(shell.Root+"/team/amy?merchant=m1"), "remove").Has(t, consoletest.English("confirm.remove.elsewhere", "shop", "Shop m2"))
}

func TestAccountDisputedInAnotherShopIsNotOffered(t *testing.T) {
	t.Parallel()
	s := consoletest.NewTypingShop(t)
	paid := s.SendToCard("taobao", "first", "6.00", "6200000000000013", "PAID")
	s.AddOrderIn("taobao", "next", "lily")
	addOwnShop(s, "m2")
	addShop(s, "m3")
	form := func() consoletest.Shown { return s.Amy.Get(shell.Root + "/pay?order=next") } // she works for m1 alone

	disputeCardIn(s, "m3", "lily", "6200000000000013") // another owner's
	disputeCardIn(s, "m2", "noah", "6200000000000013")
	form().Has(t, "same "+paid)
	disputeCardIn(s, "m2", "lily", "6200000000000013")
	form().Lacks(t, "same "+paid)
}

// disputeCardIn has a shop pay a customer at a card, and opens a case that calls the card somebody else's.
func disputeCardIn(s *consoletest.ClearingSite, merchant, customer, card string) {
	s.T.Helper()
	ctx, shop := s.T.Context(), s.As(apitest.Platform).Merchant(merchant)
	do := func(role domain.Role, key string, c domain.Command) {
		s.Must(s.Ledger.Do(ctx, ledger.Request{Merchant: merchant, Key: key, Actor: domain.Actor{Role: role}, Command: c}))
	}
	do(domain.RoleOwner, "open", domain.OpenService{Agreement: s.LatestPolicy().AgreementVersion})
	do(domain.RolePlatform, "fund", domain.CreditWallet{Money: domain.Money{Minor: 10000, Currency: "CNY"}, Reference: "r1"})
	s.Must(nil, shop.PutOrder(ctx, customer, types.OrderFacts{State: "completed", Customer: customer, Total: apitest.CNY("300.00")}))
	owner := s.As(client.Token("owner:" + merchant + ":other")).Merchant(merchant)
	asked, err := owner.RequestPayout(ctx, types.PayoutRequest{OrderNo: customer, Money: apitest.CNY("6.00"), Reason: "quality", Payee: "bank:" + card + ", 林梅"})
	s.Must(nil, err)
	no := asked.Value.PayoutNo
	var sms types.Texted
	poll.For(s.T, func() (err error) {
		sms, err = owner.SandboxCode(ctx, no)
		return err
	})
	s.Must(owner.Confirm(ctx, no, sms.Code))
	poll.Until(s.T, "the payout is paid", func() bool {
		p, err := owner.Payout(ctx, no)
		return err == nil && p.Status == string(domain.Paid)
	})
	s.Must(owner.Contest(ctx, no, types.DisputeOpen{Kind: domain.DisputeWrongPayee}))
}
