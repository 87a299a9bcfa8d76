package console

import (
	"context"
	"os"
	"runtime/debug"
	"slices"
	"sync"
	"testing"

	"github.com/amends-ledger/amends/internal/auth/users"
	"github.com/amends-ledger/amends/internal/dev/test/projtest"
	"github.com/amends-ledger/amends/internal/dev/test/roundrobin"
)

// chromium is the one browser of all tests, started by the first that needs it.
var chromium struct {
	once sync.Once
	ctx  context.Context
	stop []func()
	skip string
	err  error
}

// testedScreens are those of every site. A screen's tests cannot import the console that imports the screen.
var testedScreens []Screen

func TestMain(m *testing.M) { RunTests(m, allScreens()) }

// RunTests is a package's TestMain.
func RunTests(m *testing.M, screens []Screen) {
	testedScreens = screens
	if !roundrobin.Enabled() { // with three servers for each test, memory matters more than CPU time
		debug.SetGCPercent(400) // each test builds a service and discards it
	}
	users.UseMinimalCost()
	code := m.Run()
	for _, stop := range slices.Backward(chromium.stop) {
		stop()
	}
	projtest.StopPostgres()
	os.Exit(code)
}
