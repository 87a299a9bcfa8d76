package console

import "testing"

func TestLoginReasonEndsWithTheNextLogin(t *testing.T) {
	t.Parallel()
	s := newClearingSite(t)
	b, unpaid := s.browser(), english("login.unpaid")
	login := b.post(Root+"/pay", "do", "ask", "order", "o1", "amount", "8").at
	b.get(login).has(t, unpaid)
	b.post(Root+"/login", "name", "amy", "password", testPassword)
	b.expect(b.get(login), Root+"/pay?order=o1", `name="amount"`)
	b.post(Root + "/logout")
	b.get(login).lacks(t, unpaid)
}
