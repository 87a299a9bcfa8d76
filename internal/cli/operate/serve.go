package operate

import (
	"context"
	"log/slog"
	"net/http"

	"github.com/spf13/cobra"

	"github.com/amends-ledger/amends/internal/cli/print"
	"github.com/amends-ledger/amends/internal/config/datadir"
	"github.com/amends-ledger/amends/internal/config/settings"
	"github.com/amends-ledger/amends/internal/console"
	"github.com/amends-ledger/amends/internal/node"
	"github.com/amends-ledger/amends/internal/server"
)

// ServeCommand serves the ledger over HTTP.
func (a *App) ServeCommand() *cobra.Command {
	var takeOver string
	cmd := &cobra.Command{
		Use: "serve", Short: "Run the HTTP API server and web console", Args: cobra.NoArgs,
		Long: "Run the HTTP API server and web console until SIGINT or SIGTERM. Accepted requests finish before\n" +
			"shutdown. SIGHUP and a closed log output do not stop the server; invalid configuration does, with\n" +
			"exit code 78. While it runs, other amends commands from the same user with the same --home go\n" +
			"through it.\n\n" +
			"With --domain it serves that name over HTTPS, and obtains and renews the certificate.\n\n" +
			"On an empty ledger it prints a single-use link that creates the first administrator.\n\n" +
			"Requests need a token from amends token issue or an identity provider, except for /healthz, /readyz,\n" +
			"/openapi.json, /docs and /manual. /metrics needs a key with read-metrics; only a sandbox answers a\n" +
			"direct local request without one. Without TLS, the server listens only on loopback addresses. Run\n" +
			"amends config reference for all settings.",
		RunE: func(cmd *cobra.Command, _ []string) error {
			o := a.serving()
			o.Open.TakeOver = takeOver
			tell := o.Tell
			o.Tell = func(ctx context.Context, s *server.Service) error {
				go favorThroughputWhileBusy(ctx, s.Node)
				return tell(ctx, s)
			}
			return a.serve(cmd.Context(), o)
		},
	}
	f := cmd.Flags()
	f.StringVar(&takeOver, "take-over", "", "become the writer of the continuous backup in place of this `series`, whose server then stops paying; refused if this copy lacks its events")
	for _, s := range settings.Serving { // their values are in the configuration, with what the others say
		if s.Flag != "" {
			f.String(s.Flag[len("--"):], s.Default, s.Meaning)
		}
	}
	return cmd
}

// serving is what the settings say of the service.
func (a *App) serving() server.Options {
	return server.Options{
		Open:   node.Options{Clock: a.Clock, Store: a.Engine(), Views: a.Views, NoRail: a.NoRail, ClaimURL: a.ClaimURL()},
		Config: a.Settings, Version: a.Build().Version,
		Listen: a.Settings.Text("serve.listen"), Cert: a.Settings.Text("serve.tls_cert"), Key: a.Settings.Text("serve.tls_key"),
		Terminal: print.IsTerminal(a.In) || print.IsTerminal(a.Out) || print.IsTerminal(a.Err),
		Out:      a.Out, Log: a.Err, ExportFormats: server.ExportFormats,
		Front: func(s *server.Service, api http.Handler) (http.Handler, error) {
			return s.WithConsole(api, a.Settings.File.Logins, nil)
		},
		Tell: func(ctx context.Context, s *server.Service) error {
			if s.Reopened {
				return nil
			}
			a.Note("amends serves %s on %s", s.Home, s.Address)
			a.Note("  web console    %s%s", s.Address, console.Root)
			a.Note("  manual         %s/manual/", s.Address)
			a.Note("  API reference  %s/docs", s.Address)
			if s.Events != "" {
				a.Note("  events         %s", s.Events)
			}
			everywhere := *a.Call // the surroundings may name a merchant, and --merchant would bind the token to it
			everywhere.Merchant = ""
			a.Note("  get a token    %s", everywhere.Hint("token", "issue", "--role", "platform", "--subject", "me"))
			// The link is a secret, so it is printed for the operator and never logged.
			if path, err := s.SetUpPath(ctx); err != nil {
				slog.WarnContext(ctx, "serve: cannot create the set-up link; use amends user invite", "error", err)
			} else if path != "" {
				a.Note("  set up         %s%s", s.Address, path)
			}
			return nil
		},
	}
}

// serve runs the service until it is told to stop.
func (a *App) serve(ctx context.Context, o server.Options) error {
	folder, err := a.HomeFolder()
	if err != nil {
		return err
	}
	o.Home = datadir.Home(folder)
	return server.Run(ctx, o)
}
