package login

import (
	"testing"

	"github.com/amends-ledger/amends/internal/console/shell"
	"github.com/amends-ledger/amends/internal/dev/test/consoletest"
)

func TestLoginReasonEndsWithTheNextLogin(t *testing.T) {
	t.Parallel()
	s := consoletest.NewClearingSite(t)
	b, unpaid := s.Browser(), consoletest.English("login.unpaid")
	login := b.Post(shell.Root+"/pay", "do", "ask", "order", "o1", "amount", "8").At
	b.Get(login).Has(t, unpaid)
	b.Post(shell.Root+"/login", "name", "amy", "password", consoletest.TestPassword)
	b.Expect(b.Get(login), shell.Root+"/pay?order=o1", `name="amount"`)
	b.Post(shell.Root + "/logout")
	b.Get(login).Lacks(t, unpaid)
}
