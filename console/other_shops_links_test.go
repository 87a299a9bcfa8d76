package console

import (
	"net/http"
	"testing"

	"github.com/amends-ledger/amends/api/apitest"
)

func TestTabOfAnotherShopLeadsBack(t *testing.T) {
	t.Parallel()
	s := newClearingSite(t)
	no := s.addWaitingShop()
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
	s.addOwnShop("m2")
	s.wang.pressOn(s.wang.get(Root+"/team/amy?merchant=m1"), "remove").has(t, english("confirm.remove.elsewhere", "shop", "Shop m2"))
}
