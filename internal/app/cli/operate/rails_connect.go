package operate

import (
	"cmp"
	"context"
	"errors"
	"strings"

	"github.com/spf13/cobra"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/internal/app/cli/call"
	"github.com/amends-ledger/amends/internal/app/cli/print"
	"github.com/amends-ledger/amends/internal/app/connection"
	"github.com/amends-ledger/amends/internal/app/datadir"
	"github.com/amends-ledger/amends/internal/app/live"
	"github.com/amends-ledger/amends/internal/app/node"
	"github.com/amends-ledger/amends/internal/app/problem"
	"github.com/amends-ledger/amends/internal/app/settings"
)

// RailsAdd connects a real rail.
func (a *App) RailsAdd() *cobra.Command {
	var settings, merchants []string
	var name string
	var claimsOnly bool
	const about = "Add a live payment rail. The settings are saved to a file in the data directory; restart a running\n" +
		"server to apply them. A value of file:PATH or env:NAME is read from that file or environment\n" +
		"variable. Secrets (*) must use one of these forms.\n\n" +
		"Every rail also accepts at_once and per_second, which limit the calls of one process.\n\n" +
		"Run amends rails test before moving money. Once a server starts or a command changes the ledger with\n" +
		"the rail configured, the ledger is live: the tests of that rail's merchants are voided, and the\n" +
		"sandbox never pays for them again."
	cmd := &cobra.Command{
		Use: "add " + kindsOf(connection.Kinds), Short: "Add a live payment rail: a bank, WeChat Pay or Alipay", Args: cobra.ExactArgs(1),
		Long: about + settingsOf(connection.Kinds),
	}
	f := cmd.Flags()
	f.StringArrayVar(&settings, "set", nil, "provider setting as `name=value` (repeatable)")
	f.StringArrayVar(&merchants, "for", nil, "use the rail only for this `merchant` (repeatable)")
	f.StringVar(&name, "name", "", "rail `name` recorded in events; required for a second rail of the same kind")
	f.BoolVar(&claimsOnly, "claims-only", false, "pay only customers who choose this rail on the claim page, beside the merchant's other rail")
	cmd.RunE = func(cmd *cobra.Command, args []string) error {
		return a.connect(cmd.Context(), connection.Connection{Name: name, Kind: args[0], Merchants: merchants, ClaimsOnly: claimsOnly}, settings, connecting{
			kinds: connection.Kinds, try: "rails test NAME",
			open:  func(c *connection.Connection) ([]string, error) { return a.checkRail(cmd.Context(), c) },
			after: func(h datadir.Home) { a.railAdded(cmd.Context(), h, cmp.Or(name, args[0]), merchants) },
		})
	}
	return cmd
}

// checkRail warns about what a rail lacks too.
func (a *App) checkRail(ctx context.Context, c *connection.Connection) ([]string, error) {
	warnings, err := c.CheckRail()
	if err != nil {
		return nil, err
	}
	for _, lack := range c.Lacks(a.hasClaimPage()) {
		warnings = append(warnings, lack.Tell)
	}
	return warnings, a.checkImports(ctx, c.Merchants)
}

// checkImports refuses to take half an import live. If the log cannot be read now, the node refuses that later.
func (a *App) checkImports(ctx context.Context, merchants []string) error {
	ctx, cancel := a.Bounded(ctx)
	defer cancel()
	folder, _ := a.HomeFolder() // the caller has found it
	h := datadir.Home(folder)
	var listed types.Connections
	served, _ := a.DialServed(ctx, h, func(ctx context.Context, s *call.Session) (err error) {
		listed, err = s.Connections(ctx)
		return err
	})
	if listed.Live.Obstacle == types.LiveImportUnfinished {
		return live.UnfinishedImport{}
	}
	if served {
		return nil
	}
	store, err := h.OpenLog(ctx)
	if err != nil {
		return nil
	}
	defer store.Close()
	if unfinished, is := errors.AsType[live.UnfinishedImport](live.CheckTakeover(ctx, store, merchants)); is {
		return unfinished
	}
	return nil
}

// hasClaimPage goes by the stored settings and this command's own.
func (a *App) hasClaimPage() bool {
	folder, _ := a.HomeFolder()                                // the caller has found it
	address, _ := settings.Load(folder).ClaimURL(a.ClaimURL()) // the service reports an invalid one
	return node.PublicClaimURL(address, a.PublicURL()) != ""
}

// railAdded warns about a service that needs a restart, and about merchants that are not registered.
func (a *App) railAdded(ctx context.Context, h datadir.Home, name string, merchants []string) {
	a.Note("%s", a.Words.Say("connect.top_ups"))
	served, listed := a.notifyService(ctx, h, a.Words.Say("connect.restart.rail"))
	for _, r := range listed {
		if at := strings.Index(r.Trouble, node.CodeNoMerchant); r.Rail == name && at >= 0 {
			a.warn(r.Trouble[at:])
		}
	}
	if served || len(merchants) == 0 {
		return
	}
	for _, u := range a.unknownMerchants(ctx, h) {
		if u.Rail == name {
			a.warn(u.String())
		}
	}
}

// unknownMerchants checks the rails of a ledger that is not served. It reports nothing where the
// log does not open: a worker's data directory has none.
func (a *App) unknownMerchants(ctx context.Context, h datadir.Home) []node.UnknownMerchants {
	ctx, cancel := a.Bounded(ctx)
	defer cancel()
	store, err := h.OpenLog(ctx)
	if err != nil {
		return nil
	}
	defer store.Close()
	all, _ := node.FindUnknownMerchants(ctx, h, store) // the caller reports unreadable settings
	return all
}

// trial is what a trial showed, as scripts read it.
type trial struct {
	Rail string `json:"rail" col:"rail"`
	What string `json:"what" col:"check"`
	OK   bool   `json:"ok" col:"ok,yesno"`
	Tell string `json:"tell" col:"result"`
}

// RailsTest tries real rails, and pays nothing.
func (a *App) RailsTest() *cobra.Command {
	return &cobra.Command{
		Use: "test [RAIL]", Short: "Test the keys, clock, permissions and balance of live rails without paying", Args: cobra.MaximumNArgs(1),
		RunE: func(cmd *cobra.Command, args []string) error {
			name := strings.Join(args, "")
			known, err := a.tryRails(cmd.Context(), name)
			switch {
			case err != nil:
				return err
			case len(known) == 0 && name == "":
				return problem.NotFound("no live rail is configured", a.Hint("rails add"))
			case len(known) == 0:
				return problem.NotFound("no live rail has this name", a.Hint("rails add"))
			}
			var all []trial
			good := true
			for _, f := range known {
				all = append(all, trial(f))
				good = good && f.OK
			}
			err = print.Listing[trial]{Name: "trial", Rows: print.Each(all)}.Show(&a.Printer)
			if err == nil && !good {
				return &problem.Problem{Exit: problem.ExitFault, Code: "NOT_WELL", Message: "one or more checks failed"}
			}
			return err
		},
	}
}

// tryRails lets the process try that will pay: keys may be in its environment. Where none
// serves the ledger, only its settings and its log are read: opening the rest would pay.
func (a *App) tryRails(ctx context.Context, name string) (all []types.RailTrial, err error) {
	ctx, cancel := a.Bounded(ctx)
	defer cancel()
	ask := func(ctx context.Context, s *call.Session) error {
		found, err := s.TestRails(ctx, name)
		all = found.Trials
		return err
	}
	h, served, err := a.DialOthers(ctx, ask)
	if served || err != nil {
		return all, err
	}
	if all, err = node.TryRails(ctx, h, name, a.unknownMerchants(ctx, h), a.hasClaimPage()); err != nil {
		return nil, problem.Usage("%v", err)
	}
	return all, nil
}
