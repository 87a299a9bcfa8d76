package operate

import (
	"fmt"
	"slices"
	"strings"

	"github.com/spf13/cobra"

	"github.com/amends-ledger/amends/internal/cli/call"
	"github.com/amends-ledger/amends/internal/cli/print"
	"github.com/amends-ledger/amends/internal/config/connection"
	"github.com/amends-ledger/amends/internal/config/datadir"
	"github.com/amends-ledger/amends/internal/feed/notices"
	"github.com/amends-ledger/amends/internal/problem"
)

// NoticesCommand says who is told of what waits for them.
func (a *App) NoticesCommand() *cobra.Command {
	return call.Group("notices", "Manage notification channels", a.noticesAdd(), a.noticesList(), a.noticesTest())
}

func (a *App) noticesAdd() *cobra.Command {
	var settings, merchants []string
	var name string
	cmd := &cobra.Command{
		Use: "add " + kindsOf(connection.NoticeKinds), Short: "Add a chat or email notification channel", Args: cobra.ExactArgs(1),
		Long: "Add a notification channel: a WeCom, DingTalk or Feishu group, or email. Notifications cover payouts\n" +
			"that need approval or have failed, low balances, breaks, unknown outcomes, rail failures and missing\n" +
			"statements. With several merchants, name the channel's own with --merchant or --for, or pass\n" +
			"--merchant - for all.\n\n" +
			"The settings are saved to a file in the data directory; restart a running server to apply them. A\n" +
			"value of file:PATH or env:NAME is read from that file or environment variable. Secrets (*) must use\n" +
			"one of these forms." + settingsOf(connection.NoticeKinds),
	}
	f := cmd.Flags()
	f.StringArrayVar(&settings, "set", nil, "provider setting as `name=value` (repeatable)")
	f.StringArrayVar(&merchants, "for", nil, "notify only about this `merchant` (repeatable)")
	f.StringVar(&name, "name", "", "channel `name`; required for a second channel of the same kind")
	cmd.RunE = func(cmd *cobra.Command, args []string) error {
		merchants, err := a.merchantsOf(cmd.Context(), merchants)
		if err != nil {
			return err
		}
		if a.Language != "" && !slices.ContainsFunc(settings, func(s string) bool { return strings.HasPrefix(s, "language=") }) {
			settings = append(settings, "language="+a.Language)
		}
		return a.connect(cmd.Context(), connection.Connection{Name: name, Kind: args[0], Merchants: merchants}, settings, connecting{
			kinds: connection.NoticeKinds, try: "notices test NAME",
			open: func(c *connection.Connection) ([]string, error) {
				// Asked of new ones alone: those that are there go on, with links that nobody can click.
				if to := c.Settings["console"]; to != "" && !strings.HasPrefix(to, "https://") && !strings.HasPrefix(to, "http://") {
					return nil, problem.Usage("invalid console URL %s: use a URL such as https://ledger.example/console", to)
				}
				_, err := c.OpenNotices(nil)
				return nil, err
			},
		})
	}
	return cmd
}

// noticesFacts is who gets notices, as scripts read it.
type noticesFacts struct {
	Name      string   `json:"name" col:"name"`
	Kind      string   `json:"kind" col:"kind"`
	About     string   `json:"about" col:"about"` // "": everything
	Merchants []string `json:"merchants,omitempty" col:"merchants"`
	File      string   `json:"file" col:"file,wide"`
}

// whoGetsNotices reads the files of the ledger's folder.
func (a *App) whoGetsNotices() ([]connection.Connection, error) {
	folder, err := a.HomeFolder()
	if err != nil {
		return nil, err
	}
	all, err := connection.ReadNotices(datadir.Home(folder).Notices())
	if err != nil {
		return nil, problem.Usage("%v", err)
	}
	return all, nil
}

func (a *App) noticesList() *cobra.Command {
	return &cobra.Command{
		Use: "ls", Short: "List notification channels", Args: cobra.NoArgs,
		RunE: func(*cobra.Command, []string) error {
			known, err := a.whoGetsNotices()
			if err != nil {
				return err
			}
			var all []noticesFacts
			for _, c := range known {
				all = append(all, noticesFacts{c.Name, c.Kind, c.Settings["about"], c.Merchants, c.File})
			}
			return print.Listing[noticesFacts]{Name: "notices", Rows: print.Each(all)}.Show(&a.Printer)
		},
	}
}

func (a *App) noticesTest() *cobra.Command {
	return &cobra.Command{
		Use: "test [NAME]", Short: "Send a test notification", Args: cobra.MaximumNArgs(1),
		RunE: func(cmd *cobra.Command, args []string) error {
			known, err := a.whoGetsNotices()
			if err != nil {
				return err
			}
			if len(args) == 1 {
				known = slices.DeleteFunc(known, func(c connection.Connection) bool { return c.Name != args[0] })
			}
			if len(known) == 0 && len(args) == 0 {
				return problem.NotFound("no notification channel is configured", a.Hint("notices add"))
			}
			if len(known) == 0 {
				return problem.NotFound("no notification channel has this name", a.Hint("notices add"))
			}
			ctx, cancel := a.Bounded(cmd.Context())
			defer cancel()
			for _, c := range known {
				o, err := c.OpenNotices(nil)
				if err != nil {
					return problem.Usage("%v", err)
				}
				if err := o.Channel.Send(ctx, notices.Test(o.Language)); err != nil {
					return &problem.Problem{Exit: problem.ExitFault, Code: "NOT_SENT", Message: c.Name + ": " + err.Error()}
				}
				if _, err := fmt.Fprintf(a.Out, "%s %s\n", a.Painter(a.Out).Good("✓"), c.Name); err != nil {
					return err
				}
			}
			return nil
		},
	}
}
