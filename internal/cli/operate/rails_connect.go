package operate

import (
	"context"
	"errors"
	"net/http"
	"strings"

	"github.com/spf13/cobra"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/internal/cli/call"
	"github.com/amends-ledger/amends/internal/cli/print"
	"github.com/amends-ledger/amends/internal/config/connection"
	"github.com/amends-ledger/amends/internal/config/datadir"
	"github.com/amends-ledger/amends/internal/config/settings"
	"github.com/amends-ledger/amends/internal/node"
	"github.com/amends-ledger/amends/internal/node/live"
	"github.com/amends-ledger/amends/internal/problem"
)

// RailsAdd connects a real rail.
func (a *App) RailsAdd() *cobra.Command {
	var settings, merchants []string
	var name string
	var claimsOnly, keepTopUps bool
	const about = "Add a live payment rail. The settings are saved to a file in the data directory; restart a running\n" +
		"server to apply them. A value of file:PATH or env:NAME is read from that file or environment\n" +
		"variable. Secrets (*) must use one of these forms.\n\n" +
		"With several merchants, name the rail's own with --merchant or --for, or pass --merchant - for all that\n" +
		"have no other.\n\n" +
		"Every rail also accepts at_once and per_second, which limit the calls of one process.\n\n" +
		"Run amends rails test before moving money. Once a server starts or a command changes the ledger with\n" +
		"the rail configured, the ledger is live: the tests of that rail's merchants are voided, and the\n" +
		"sandbox never pays again. A merchant without a rail cannot pay.\n\n" +
		"It is refused while a top-up from the sandbox is in a wallet, and after amends backfill."
	cmd := &cobra.Command{
		Use: "add " + kindsOf(connection.Kinds), Short: "Add a live payment rail: a bank, WeChat Pay or Alipay", Args: cobra.ExactArgs(1),
		Long: about + settingsOf(connection.Kinds),
	}
	f := cmd.Flags()
	f.StringArrayVar(&settings, "set", nil, "provider setting as `name=value` (repeatable)")
	f.StringArrayVar(&merchants, "for", nil, "use the rail only for this registered `merchant` (repeatable)")
	f.StringVar(&name, "name", "", "rail `name` recorded in events; required for a second rail of the same kind")
	f.BoolVar(&claimsOnly, "claims-only", false, "pay only customers who choose this rail on the claim page, beside the merchant's other rail")
	f.BoolVar(&keepTopUps, "keep-top-ups", false, "the top-ups that were recorded in the sandbox are real money at the provider")
	cmd.RunE = func(cmd *cobra.Command, args []string) error {
		merchants, err := a.merchantsOf(cmd.Context(), merchants)
		if err != nil {
			return err
		}
		rail := connection.Connection{Name: name, Kind: args[0], Merchants: merchants, ClaimsOnly: claimsOnly, KeepTopUps: keepTopUps}
		return a.connect(cmd.Context(), rail, settings, connecting{
			kinds: connection.Kinds, try: "rails test NAME",
			open:  func(c *connection.Connection) ([]string, error) { return a.checkRail(cmd.Context(), c) },
			after: func(h datadir.Home) { a.notifyService(cmd.Context(), h, a.Words.Say("connect.restart.rail")) },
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
	folder, _ := a.HomeFolder() // the caller has found it
	if sender, err := connection.ReadSender(datadir.Home(folder).Texting()); sender == nil && err == nil {
		warnings = append(warnings, a.Words.Say("connect.no_sms"))
	}
	return warnings, a.checkTakeover(ctx, c)
}

// checkTakeover refuses a rail for an unknown merchant, or one that would spend what the sandbox has left.
func (a *App) checkTakeover(ctx context.Context, c *connection.Connection) error {
	left, err := a.readLeftovers(ctx, c.Merchants)
	if err != nil && len(c.Merchants) > 0 {
		return err
	}
	// The operator may be repairing a ledger whose log cannot be read. The node checks again when it opens.
	err = left.Check(c.Merchants, c.KeepTopUps)
	if topUps, is := errors.AsType[live.TopUpsLeft](err); is {
		return errors.New(topUps.Cause() + ": " + live.ReverseTests + ", or add --keep-top-ups if they are real")
	}
	return err
}

// readLeftovers fails unless the merchants are registered. It asks the service, if one has the log.
func (a *App) readLeftovers(ctx context.Context, merchants []string) (left live.Leftovers, _ error) {
	ctx, cancel := a.Bounded(ctx)
	defer cancel()
	folder, _ := a.HomeFolder() // the caller has found it
	h := datadir.Home(folder)
	served, err := a.DialServed(ctx, h, func(ctx context.Context, s *call.Session) error {
		for _, id := range merchants {
			_, err := s.Merchant(id).Get(ctx)
			if p, is := errors.AsType[*types.Problem](err); is && p.Status == http.StatusNotFound {
				return node.NoMerchant(id)
			} else if err != nil {
				return err
			}
		}
		listed, err := s.Connections(ctx)
		left = live.Leftovers(listed.Leftovers)
		return err
	})
	if served || err != nil {
		return left, err
	}
	store, err := h.OpenLog(ctx)
	if err != nil {
		return left, err
	}
	defer store.Close()
	if err := node.CheckMerchants(ctx, store, merchants); err != nil {
		return left, err
	}
	return live.ReadLeftovers(ctx, store)
}

// hasClaimPage goes by the stored settings and this command's own.
func (a *App) hasClaimPage() bool {
	folder, _ := a.HomeFolder()                                // the caller has found it
	address, _ := settings.Load(folder).ClaimURL(a.ClaimURL()) // the service reports an invalid one
	return node.PublicClaimURL(address, a.PublicURL()) != ""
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
