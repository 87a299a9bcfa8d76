package cli

import (
	"context"
	"os"
	"os/signal"
	"syscall"
	_ "time/tzdata" // calendars of merchants, also where the system has none

	"github.com/amends-ledger/amends/internal/cli/call"
	"github.com/amends-ledger/amends/internal/cli/print"
	"github.com/amends-ledger/amends/internal/clock"
	"github.com/amends-ledger/amends/internal/server/tune"
)

// Main runs the process's command line and returns its exit code.
func Main(version string) int { return MainWithClock(version, nil) }

// MainWithClock is Main for tests that own the time. A nil clock is the machine's.
func MainWithClock(version string, wall clock.Clock) int {
	// The first signal ends work in order; after it a second one kills, since the
	// log is safe against that.
	ctx, stop := signal.NotifyContext(context.Background(), os.Interrupt, syscall.SIGTERM)
	context.AfterFunc(ctx, stop)
	tune.Process(os.Getenv)
	a := &app{Call: &call.Call{Printer: print.Printer{Out: os.Stdout, Err: os.Stderr, Env: os.Getenv}, In: os.Stdin, Release: version, Clock: wall}}
	return a.execute(ctx, os.Args[1:])
}
