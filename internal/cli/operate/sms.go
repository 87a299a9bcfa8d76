package operate

import (
	"context"
	"fmt"
	"strings"

	"github.com/spf13/cobra"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/internal/account/person"
	"github.com/amends-ledger/amends/internal/cli/call"
	"github.com/amends-ledger/amends/internal/cli/print"
	"github.com/amends-ledger/amends/internal/config/connection"
	"github.com/amends-ledger/amends/internal/config/datadir"
	"github.com/amends-ledger/amends/internal/config/settings"
	"github.com/amends-ledger/amends/internal/health/telemetry"
	"github.com/amends-ledger/amends/internal/problem"
)

// SMSCommand connects what texts codes.
func (a *App) SMSCommand() *cobra.Command {
	return call.Group("sms", "Manage SMS providers", a.smsAdd(), a.smsShow(), a.smsTest())
}

func (a *App) smsAdd() *cobra.Command {
	var settings []string
	cmd := &cobra.Command{
		Use: "add " + kindsOf(connection.SenderKinds), Short: "Add an SMS provider: your own gateway, Alibaba Cloud or Tencent Cloud", Args: cobra.ExactArgs(1),
		Long: "Add an SMS provider to replace the demo inbox. Once the ledger is live with a provider, codes never\n" +
			"go to the demo inbox again.\n\n" +
			"The settings are saved to a file in the data directory; restart a running server to apply them. A\n" +
			"value of file:PATH or env:NAME is read from that file or environment variable. Secrets (*) must use\n" +
			"one of these forms." + settingsOf(connection.SenderKinds),
	}
	cmd.Flags().StringArrayVar(&settings, "set", nil, "provider setting as `name=value` (repeatable)")
	cmd.RunE = func(cmd *cobra.Command, args []string) error {
		return a.connect(cmd.Context(), connection.Connection{Kind: args[0]}, settings, connecting{
			kinds: connection.SenderKinds, try: "sms test YOUR-NUMBER",
			open:  (*connection.Connection).CheckSender,
			after: func(h datadir.Home) { a.notifyService(cmd.Context(), h, a.Words.Say("connect.restart.sms")) },
		})
	}
	return cmd
}

// textingFacts are what texts codes, as scripts read them.
type textingFacts struct {
	Kind string `json:"kind" col:"kind"`
	File string `json:"file" col:"file"`
}

func (a *App) smsShow() *cobra.Command {
	return &cobra.Command{
		Use: "show", Short: "Show the configured SMS provider", Args: cobra.NoArgs,
		RunE: func(cmd *cobra.Command, _ []string) error {
			c, err := a.smsProvider(cmd.Context())
			if err != nil {
				return err
			}
			facts := textingFacts{Kind: "inbox"}
			if c != nil {
				facts = textingFacts{c.Kind, c.File}
			}
			return print.Listing[textingFacts]{Name: "sms", Rows: print.Each([]textingFacts{facts})}.Show(&a.Printer)
		},
	}
}

// smsProvider is nil for the demo inbox. It fails if a ledger without sms.yaml is known to be live.
// These subcommands are about the file, and work without a ledger that opens.
func (a *App) smsProvider(ctx context.Context) (*connection.Connection, error) {
	folder, err := a.HomeFolder()
	if err != nil {
		return nil, err
	}
	if c, err := settings.Load(folder).One(connection.SMS); err != nil {
		return nil, problem.Usage("%v", err)
	} else if c != nil {
		return c, nil
	}
	var simulated types.Sandbox
	err = a.Dial(ctx, call.Needs{}, func(ctx context.Context, s *call.Session) (err error) {
		simulated, err = s.Sandbox(ctx)
		return err
	})
	if err == nil && !simulated.SMS {
		return nil, problem.NotFound("the ledger is live with an SMS provider, but sms.yaml is missing on this node",
			"copy sms.yaml from a backup or another node, or run "+a.Hint("sms add"))
	}
	return nil, nil
}

func (a *App) smsTest() *cobra.Command {
	return &cobra.Command{
		Use: "test NUMBER", Short: "Send a test SMS with the dummy code " + connection.TestCode, Args: cobra.ExactArgs(1),
		RunE: func(cmd *cobra.Command, args []string) error {
			c, err := a.smsProvider(cmd.Context())
			if err != nil {
				return err
			}
			if c == nil {
				return problem.NotFound("no SMS provider is configured: codes go to the demo inbox", a.Hint("sms add"))
			}
			number, err := person.Phone(args[0], "")
			if err != nil {
				return problem.Usage("%v", err)
			}
			sender, err := c.OpenSender(nil)
			if err != nil {
				return problem.Usage("%v", err)
			}
			ctx, cancel := a.Bounded(cmd.Context())
			defer cancel()
			id, err := connection.SendTestSMS(ctx, sender, connection.TestSMS(args[0], number, connection.TestCode), a.Words)
			if err != nil {
				return &problem.Problem{Exit: problem.ExitFault, Code: "NOT_SENT", Message: strings.TrimSpace(c.Kind + ": " + err.Error())}
			}
			a.noteSMSTest()
			a.Note("%s", a.Words.Say("sms.accepted"))
			_, err = fmt.Fprintf(a.Out, "%s %s %s\n", a.Painter(a.Out).Good("✓"), c.Kind, id)
			return err
		},
	}
}

// noteSMSTest tells the service, if it has ever recorded an outage.
func (a *App) noteSMSTest() {
	folder, err := a.HomeFolder()
	if err != nil {
		return
	}
	h := datadir.Home(folder)
	if outages, _ := h.Cursor(telemetry.OutagesCursor).Load(); len(outages) > 0 {
		telemetry.NoteSMSTest(h.Cursor(telemetry.SMSTestCursor))
	}
}
