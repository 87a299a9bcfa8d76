package operate

import (
	"context"
	"log/slog"
	"slices"
	"strings"

	"github.com/nats-io/nats.go"
	"github.com/spf13/cobra"

	"github.com/amends-ledger/amends/internal/config/connection"
	"github.com/amends-ledger/amends/internal/config/settings"
	"github.com/amends-ledger/amends/internal/feed/bus"
	"github.com/amends-ledger/amends/internal/network/callout"
	"github.com/amends-ledger/amends/internal/problem"
	"github.com/amends-ledger/amends/internal/server/tune"
	"github.com/amends-ledger/amends/rails/sandbox"
	"github.com/amends-ledger/amends/rails/workers"
)

// WorkerCommand makes a rail's calls on another machine.
func (a *App) WorkerCommand() *cobra.Command {
	var rail, tokenFile string
	cmd := &cobra.Command{
		Use: "worker --rail NAME", Short: "Run a payout worker", Args: cobra.NoArgs,
		Long: "Run a payout worker, which makes the rail calls that exceed the server's own concurrency limit. On\n" +
			"shutdown, calls in flight finish first. You can run any number of workers, on any machine that can\n" +
			"reach the server's NATS endpoint and the rail.\n\n" +
			"A worker needs no ledger. It needs the rail's file (rails/NAME.yaml) in its --home, the secrets that\n" +
			"file refers to, and a processor token (amends token issue --role processor) in a file or in\n" +
			settings.TokenEnv + ". The file is reread on every connection, so you can replace an expired token without\na restart.",
	}
	f := cmd.Flags()
	f.StringVar(&rail, "rail", "", "`name` of the rail")
	f.StringVar(&tokenFile, "token-file", "", "`file` that contains the access token")
	f.String("nats", "", "`URL` of the server's NATS endpoint (default nats://127.0.0.1:4222)")
	cmd.RunE = func(cmd *cobra.Command, _ []string) error {
		if rail == "" {
			return problem.Usage("--rail is required")
		}
		if rail == sandbox.Name {
			return problem.NotFound("the sandbox rail has no workers: the server pays it by itself", "add a live rail first: amends rails add --help")
		}
		tune.FavorThroughput()
		folder, err := a.HomeFolder()
		if err != nil {
			return err
		}
		known, err := settings.Load(folder).All(connection.Rails)
		if err != nil {
			return problem.Usage("%v", err)
		}
		i := slices.IndexFunc(known, func(c connection.Connection) bool { return c.Name == rail })
		if i < 0 {
			return problem.NotFound("rail "+rail+" not found in "+folder, "copy rails/"+rail+".yaml from the server's data directory")
		}
		conn, err := a.workersLine(tokenFile)
		if err != nil {
			return err
		}
		defer conn.Close()
		return a.work(cmd.Context(), conn, known[i])
	}
	return cmd
}

// workersLine connects to the service's NATS server, whenever it is there.
func (a *App) workersLine(tokenFile string) (*nats.Conn, error) {
	to := bus.Cluster{URLs: a.Settings.Text("nats.url"), Credentials: a.Settings.Text("nats.credentials"), CA: a.Settings.Text("nats.ca")}
	if to.URLs == settings.NATSEmbedded {
		to.URLs = "nats://" + a.Settings.Text("nats.listen")
	}
	if err := to.Check(); err != nil {
		return nil, problem.Usage("--nats: %v", err)
	}
	p := &workersPass{file: tokenFile, token: strings.TrimSpace(a.Env(settings.TokenEnv))}
	if err := p.read(); err != nil {
		return nil, problem.Usage("--token-file: %v", err)
	}
	if p.token == "" && to.Credentials == "" {
		return nil, problem.Usage("a processor token is required: pass --token-file FILE or set %s", settings.TokenEnv)
	}
	return to.Stay(append(p.options(to.URLs), nats.CustomInboxPrefix(workers.Inbox))...)
}

func (a *App) work(ctx context.Context, conn *nats.Conn, c connection.Connection) error {
	callout.SetLogger(slog.New(slog.NewTextHandler(a.Err, nil)))
	rail, err := c.Open(nil)
	if err != nil {
		return problem.Usage("%v", err)
	}
	bench, err := workers.OverNATS(conn, slog.Default())
	if err != nil {
		return err
	}
	if connected(ctx, conn) {
		a.Note("worker started for rail %s", rail.Name())
		a.Note("it is idle until the server exceeds the rail's at_once or per_second, and logs each call that it makes")
	}
	workers.Work(ctx, bench, rail, c.Limits, slog.Default())
	return nil
}

// connected waits for a connection. It is false where ctx ended before.
func connected(ctx context.Context, conn *nats.Conn) bool {
	changes := conn.StatusChanged(nats.CONNECTED)
	defer conn.RemoveStatusListener(changes)
	for !conn.IsConnected() {
		select {
		case <-changes:
		case <-ctx.Done():
			return false
		}
	}
	return true
}
