// Package call is one invocation of the program, whatever its verb: what was typed and set, the
// ledger or server that it is about, and commands with their answers. Call is the invocation,
// Session its talk with a ledger, which Dial alone finds, and Action a verb that gives a command.
package call

import (
	"context"
	"io"
	"os"
	"path/filepath"
	"runtime"
	"slices"
	"strings"
	"time"

	"github.com/amends-ledger/amends/internal/cli/print"
	"github.com/amends-ledger/amends/internal/clock"
	"github.com/amends-ledger/amends/internal/config/datadir"
	"github.com/amends-ledger/amends/internal/config/settings"
	"github.com/amends-ledger/amends/internal/node"
	"github.com/amends-ledger/amends/internal/problem"
)

// Call is one invocation of the program: its streams, the global flags and the settings.
type Call struct {
	print.Printer
	In      io.Reader
	Clock   clock.Clock // nil: the machine's
	Release string      // which one this is, as its build said; "" is none

	// Global flags, or what the settings say in their place.
	Context  string // --context: the server to run against
	Home     string // --home as it was typed, see HomeFolder
	Merchant string
	Timeout  time.Duration
	Views    string // "" is a file in the folder

	Flags    []string         // names of those on the command line
	Settings *settings.Config // what they are, and where from

	Reads  bool // the command appends nothing to the log, so the ledger is opened without dispatchers
	Pours  bool // the verb sends events as fast as they can be decided
	NoRail bool // payouts wait for a rail that is not there

	server *chosenServer // in place of a ledger here; nil: none
}

// Given tells whether a flag is on the command line: what the surroundings say in its place
// counts less.
func (c *Call) Given(flag string) bool { return slices.Contains(c.Flags, flag) }

// ClaimURL is the setting that enables claims; "" if they are off.
func (c *Call) ClaimURL() string {
	if c.Settings == nil {
		return ""
	}
	return c.Settings.Text("claims.url")
}

// BackupTo is the setting backup.to; "" if it is not set.
func (c *Call) BackupTo() string {
	if c.Settings == nil {
		return ""
	}
	return c.Settings.Text("backup.to")
}

// PublicURL is the service's public address according to the settings; "" if they have none.
func (c *Call) PublicURL() string {
	if c.Settings == nil {
		return ""
	}
	return c.Settings.PublicURL()
}

// Bounded applies --timeout.
func (c *Call) Bounded(ctx context.Context) (context.Context, context.CancelFunc) {
	if c.Timeout > 0 {
		return context.WithTimeout(ctx, c.Timeout)
	}
	return context.WithCancel(ctx)
}

// HomeFolder is the ledger's folder: --home, else $AMENDS_HOME, else what the settings
// file says, else the user's own.
func (c *Call) HomeFolder() (string, error) {
	if c.Home != "" {
		return c.Home, nil
	}
	if h := c.Env("AMENDS_HOME"); h != "" {
		return h, nil
	}
	if c.Settings != nil && c.Settings.Text("home") != "" {
		return c.Settings.Text("home"), nil
	}
	return userHome(c.Env)
}

// userHome is where data of programs belong on this system.
func userHome(env func(string) string) (string, error) {
	home, err := os.UserHomeDir()
	switch {
	case runtime.GOOS == "windows" && env("LocalAppData") != "":
		return filepath.Join(env("LocalAppData"), "amends"), nil
	case env("XDG_DATA_HOME") != "":
		return filepath.Join(env("XDG_DATA_HOME"), "amends"), nil
	case err != nil:
		return "", problem.Usage("cannot find the home directory (%v): set the data directory with --home", err)
	case runtime.GOOS == "darwin":
		return filepath.Join(home, "Library", "Application Support", "amends"), nil
	}
	return filepath.Join(home, ".local", "share", "amends"), nil
}

// ShortHome is the user's own folder for a ledger, as people write it.
func ShortHome(env func(string) string) string {
	h, err := userHome(env)
	if err != nil {
		return "none"
	}
	if user, err := os.UserHomeDir(); err == nil && strings.HasPrefix(h, user) {
		return "~" + strings.TrimPrefix(h, user)
	}
	return h
}

// Open opens the ledger in the home folder, or begins one there.
func (c *Call) Open(ctx context.Context) (*node.Node, error) {
	folder, err := c.HomeFolder()
	if err != nil {
		return nil, err
	}
	return node.Open(ctx, datadir.Home(folder), node.Options{Clock: c.Clock, Store: c.Engine(), Views: c.Views, Pours: c.Pours, AwaitsOrders: !c.Pours, NoRail: c.NoRail, ClaimURL: c.ClaimURL(), PublicURL: c.PublicURL(), BackupTo: c.BackupTo()})
}

// WallClock is this invocation's clock.
func (c *Call) WallClock() clock.Clock {
	if c.Clock == nil {
		return clock.Real{}
	}
	return c.Clock
}

// Now is the time by this invocation's clock.
func (c *Call) Now() time.Time {
	if c.Clock == nil {
		return time.Now()
	}
	return c.Clock.Now()
}

// Engine is where the settings say that the log is; none: where the folder says.
func (c *Call) Engine() datadir.Engine {
	if c.Settings == nil { // no settings were read
		return datadir.Engine{}
	}
	return datadir.Engine{Address: c.Settings.Text("store.url"), Credentials: c.Settings.Text("store.credentials"), CA: c.Settings.Text("store.ca")}
}
