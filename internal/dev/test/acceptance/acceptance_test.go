package acceptance

import (
	"os"
	"testing"

	"github.com/amends-ledger/amends/internal/auth/users"
	"github.com/amends-ledger/amends/internal/dev/test/projtest"
)

func TestMain(m *testing.M) {
	users.UseMinimalCost()
	Dispatch()
	code := m.Run()
	projtest.StopPostgres()
	os.Exit(code)
}

func TestAcceptance(t *testing.T)     { Run(t, testing.Short()) }
func TestRealAcceptance(t *testing.T) { RunReal(t) }
