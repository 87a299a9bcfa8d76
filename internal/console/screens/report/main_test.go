package report_test

import (
	"testing"

	"github.com/amends-ledger/amends/internal/console"
	"github.com/amends-ledger/amends/internal/dev/test/consoletest"
)

func TestMain(m *testing.M) { consoletest.RunTests(m, console.Screens()) }
