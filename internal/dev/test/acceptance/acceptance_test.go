package acceptance

import (
	"os"
	"testing"

	"github.com/amends-ledger/amends/internal/auth/users"
	"github.com/amends-ledger/amends/internal/dev/test/projtest"
)

// binaries is the directory of the programs that tests build, and share.
var binaries string

func TestMain(m *testing.M) {
	users.UseMinimalCost()
	Dispatch()
	var err error
	if binaries, err = os.MkdirTemp("", "acceptance"); err != nil {
		panic(err)
	}
	code := m.Run()
	_ = os.RemoveAll(binaries) // only temporary files
	projtest.StopPostgres()
	os.Exit(code)
}

func TestAcceptance(t *testing.T)     { Run(t, testing.Short()) }
func TestRealAcceptance(t *testing.T) { RunReal(t) }
