// Package acceptance takes the product through one journey on every engine, by the commands and
// the network interfaces that a user has. It is not a test file, so that it can also be linked into
// the binary of make kurrent-test. It needs neither Go, nor the checkout, nor another program: the
// test binary starts itself as amends and as the NATS server.
package acceptance

import (
	"crypto/rand"
	"os"
	"strings"
	"testing"

	"github.com/amends-ledger/amends/eventstore/kurrent/kurrenttest"
	"github.com/amends-ledger/amends/internal/cli"
	"github.com/amends-ledger/amends/internal/clock/clocktest"
	"github.com/amends-ledger/amends/internal/feed/bus/natstest"
)

// offsetFile is the variable that names the file of clocktest.OffsetBy.
const offsetFile = "CLOCKED_OFFSET_FILE"

// Dispatch must be the first call of TestMain. It does not return in a process that a test started.
func Dispatch() {
	if os.Getenv(asProgram) != "" {
		if clocktest.Inherited() {
			os.Exit(cli.MainWithClock("", clocktest.Clock{}))
		}
		if file := os.Getenv(offsetFile); file != "" {
			os.Exit(cli.MainWithClock("", clocktest.OffsetBy(file)))
		}
		os.Exit(cli.Main(""))
	}
	natstest.Serve()
}

// folder is the address of the embedded log.
const folder = "folder"

// Run takes the journey on the embedded log, on a real JetStream server and on the fake of KurrentDB.
// With short, it takes the first only.
func Run(t *testing.T, short bool) {
	t.Run("folder", func(t *testing.T) {
		t.Parallel()
		journey(t, folder, natstest.New(t).URL+"/LEDGER", folder)
	})
	if short {
		return
	}
	t.Run("jetstream", func(t *testing.T) {
		t.Parallel()
		server := natstest.New(t).URL
		journey(t, newLog(server), folder, newLog(server))
	})
	t.Run("kurrent-fake", func(t *testing.T) {
		t.Parallel()
		server := kurrenttest.New(t, 1).URL()
		journey(t, newLog(server), folder, newLog(server))
	})
}

// RunReal takes the journey on the KurrentDB server that AMENDS_TEST_KURRENT names. What it writes
// stays there.
func RunReal(t *testing.T) {
	server := os.Getenv("AMENDS_TEST_KURRENT")
	if server == "" {
		t.Skip("SKIPPED: AMENDS_TEST_KURRENT names no server")
	}
	journey(t, newLog(server), folder, newLog(server))
}

// newLog is the address of a log on a server that nobody has used.
func newLog(server string) string {
	hosts, settings, found := strings.Cut(server, "?")
	address := strings.TrimRight(hosts, "/") + "/test_" + rand.Text()
	if found {
		address += "?" + settings
	}
	return address
}
