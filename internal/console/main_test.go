package console

import (
	"testing"

	"github.com/amends-ledger/amends/internal/dev/test/consoletest"
)

func TestMain(m *testing.M) { consoletest.RunTests(m, Screens()) }
