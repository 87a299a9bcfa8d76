package console

import "testing"

func TestLoginReasonEndsWithTheNextLogin(t *testing.T) {
	t.Parallel()
	s := NewClearingSite(t)
	b, unpaid := s.Browser(), English("login.unpaid")
	login := b.Post(Root+"/pay", "do", "ask", "order", "o1", "amount", "8").At
	b.Get(login).Has(t, unpaid)
	b.Post(Root+"/login", "name", "amy", "password", TestPassword)
	b.Expect(b.Get(login), Root+"/pay?order=o1", `name="amount"`)
	b.Post(Root + "/logout")
	b.Get(login).Lacks(t, unpaid)
}
