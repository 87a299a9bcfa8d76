package cli

import (
	"context"
	"errors"
	"net/http"
	"net/http/httptest"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"syscall"
	"testing"

	"github.com/jackc/pgx/v5"

	"github.com/amends-ledger/amends/internal/backup"
	"github.com/amends-ledger/amends/internal/config/datadir"
	"github.com/amends-ledger/amends/internal/dev/test/poll"
	"github.com/amends-ledger/amends/internal/dev/test/postgres"
	"github.com/amends-ledger/amends/internal/feed/bus/natstest"
	"github.com/amends-ledger/amends/internal/problem"
	"github.com/amends-ledger/amends/internal/storage/bucket/s3test"
	"github.com/amends-ledger/amends/ledger"
)

const (
	runbookPrepare  = "## Before a disaster"
	runbookNode     = "## Lost node"
	runbookMachine  = "## Restore step by step"
	runbookDatabase = "## Lost database"
	runbookCluster  = "## Lost cluster"
	runbookResume   = "## Resume a restored ledger"
)

// runbookPages has the page of each section that TestRunbooks follows.
var runbookPages = map[string]string{
	runbookPrepare: "backup.md", runbookNode: "cluster.md", runbookMachine: "recover.md",
	runbookDatabase: "cluster.md", runbookCluster: "cluster.md", runbookResume: "recover.md",
}

// Each runbook is followed word for word after its disaster. The ledger then pays again, and its
// wallets equal the bank's book.
func TestRunbooks(t *testing.T) {
	if testing.Short() {
		t.Skip("long: starts PostgreSQL, NATS and the example bank")
	}
	t.Parallel()
	t.Run("the only machine", func(t *testing.T) {
		d := newDrill(t, "")
		d.payAfterLastBackup()
		d.newMachine()
		d.follow(runbookMachine)
		d.requirePaused()
		d.follow(runbookResume)
		d.run(0, "recover", "--checked") // the drill's orders have no date, so they would wait for approvals
		d.requireNewTokens()
		d.requireWorking(4)
	})
	server := drillPostgres(t)
	t.Run("a node", func(t *testing.T) {
		d := newDrill(t, server)
		d.service.stop(syscall.SIGKILL)
		d.newMachine()
		d.run(problem.ExitIntegrity, "serve", "--listen", "127.0.0.1:0", "--store", d.nats.URL, "--views", d.database(), "--secrets", shopHome(t).SecretsFile())
		d.follow(runbookNode)
		d.requireWorking(3)
	})
	t.Run("the database", func(t *testing.T) {
		d := newDrill(t, server)
		erased := ledger.PayoutOfKey("m1", "before-dump")
		d.run(0, "erase", "--payout", erased, "--why", "request 1", "--confirm", "--merchant", "m1")
		d.run(0, "notices", "add", "wecom", "--merchant", "-", "--set", "address=file:"+d.write("robot", d.receiver))
		for range 2 { // the first check may have begun before the dump
			before := readGuideFile(t, filepath.Join(d.home, "history.json"))
			d.service.until("the node has checked the database since the dump", func() bool {
				return readGuideFile(t, filepath.Join(d.home, "history.json")) != before
			})
		}
		d.service.scrape()
		d.loseDatabase()
		d.service.until("the metrics show the outage", func() bool {
			return d.metric(d.service, "amends_database_up") == 0 && d.metric(d.service, "amends_ready") == 0
		})
		d.service.stop(syscall.SIGKILL)
		d.follow(runbookDatabase)
		d.requireNewTokens()
		if _, out, _ := amends(t, 0, "reveal", "--payout", erased, "--why", "check", "--merchant", "m1", "--home", d.home); strings.Contains(string(out), "c-before-dump") {
			t.Errorf("the erased customer is back: %s", out)
		}
		d.requireWorking(3)
		d.stop()
		d.newMachine()
		d.follow(runbookNode)
		if channels := d.run(0, "notices", "ls", "-o", "csv"); !strings.Contains(channels, "wecom") {
			t.Errorf("a new node lacks the channel that was added after the dump: %s", channels)
		}
	})
	t.Run("the cluster", func(t *testing.T) {
		d := newDrill(t, server)
		d.payAfterLastBackup()
		d.loseDatabase()
		d.nats.Kill()
		d.shell.env = append(d.shell.env, "STORE="+natstest.New(t).URL)
		d.newMachine()
		d.follow(runbookCluster)
		d.requirePaused()
		d.follow(runbookResume)
		d.run(0, "recover", "--checked") // the drill's orders have no date, so they would wait for approvals
		d.requireNewTokens()
		d.requireWorking(4)
		d.stop()
		d.newMachine()
		d.follow(runbookNode)
		d.requireWorking(5)
	})
}

func drillPostgres(t *testing.T) (address string) {
	if _, err := exec.LookPath("pg_dump"); err != nil {
		t.Skip("the cluster's runbooks are not tried: pg_dump is not installed")
	}
	ctx, cancel := context.WithTimeout(t.Context(), patience)
	defer cancel()
	server, err := postgres.Start(ctx, "", "fsync=off")
	if errors.Is(err, postgres.ErrNone) {
		t.Skip(err)
	}
	check(t, err)
	t.Cleanup(server.Close)
	return server.URL
}

// drill is a live ledger that has prepared for a disaster, and has paid before and after that.
type drill struct {
	*bankedLedger
	shell    *guideShell
	postgres string // the server; "" for a single machine
	nats     *natstest.Server
	backup   string // its address
	receiver string // of webhooks and notifications
	tokens   map[string]string
	service  *running
	stop     func() // the service that a runbook started
}

func newDrill(t *testing.T, server string) *drill {
	d := &drill{bankedLedger: newBankedLedger(t, "100.00"), shell: newGuideShell(t), postgres: server}
	receiver := httptest.NewServer(http.HandlerFunc(func(http.ResponseWriter, *http.Request) {}))
	t.Cleanup(receiver.Close)
	d.receiver = receiver.URL
	backup := s3test.New(t).Address("ledger")
	d.backup = backup
	d.shell.env = append(d.shell.env, "AMENDS_HOME="+d.home, "BACKUP="+backup)
	settings := "nats: {url: off}\nwebhooks: {networks: 127.0.0.1}\nbackup: {interval: 100ms, to: '" + backup + "'}\n"
	args := []string{"--config", d.write("first.yaml", settings)}
	if server != "" {
		d.loseDatabase()
		d.nats = natstest.New(t)
		d.shell.env = append(d.shell.env, "STORE="+d.nats.URL, "DATABASE="+d.database())
		d.run(0, "store", "copy", "--to", d.nats.URL)
		args = append(args, "--store", d.nats.URL, "--views", d.database())
	}
	d.service = serveHome(t, datadir.Home(d.home), args...)
	d.tokens = d.owners()
	d.pay("before-dump")
	d.follow(runbookPrepare)
	d.pay("after-dump")
	return d
}

func (d *drill) database() string { return strings.Replace(d.postgres, "/postgres?", "/ledger?", 1) }

// follow runs the commands of a section, and leaves a service that it starts running.
func (d *drill) follow(heading string) {
	d.t.Helper()
	sections := guideSections(d.t, filepath.Join("../../docs/operating", runbookPages[heading]))
	i := slices.IndexFunc(sections, func(s guideSection) bool { return s.heading == heading })
	if i < 0 || len(sections[i].blocks) == 0 {
		d.t.Fatalf("%s has no commands under %q", runbookPages[heading], heading)
	}
	for _, command := range slices.Concat(sections[i].blocks...) {
		switch {
		case strings.HasPrefix(command, "amends serve"):
			d.stop, d.service = d.shell.start(command, d.shell.serving), &running{t: d.t, home: datadir.Home(d.home), url: d.shell.url}
		case command == "amends recover": // the drill loses a payout, so it passes what survived
			d.shell.follow(command + " --payouts requests.csv")
		case d.postgres != "" || !strings.HasPrefix(command, "pg_dump"):
			d.shell.follow(command)
		}
	}
}

func (d *drill) pay(key string) (payments int) {
	d.t.Helper()
	_, err := d.request(d.client(d.service, d.tokens, "m1"), key, "5.00")
	check(d.t, err)
	return d.requireBalanced(d.service, d.tokens)
}

// payAfterLastBackup kills the service after a payout that only the bank knows of.
func (d *drill) payAfterLastBackup() {
	d.t.Helper()
	d.service.until("the backup has all events", func() bool { return d.metric(d.service, "amends_backup_lag_events") == 0 })
	d.service.stop(syscall.SIGKILL)
	d.service = serveHome(d.t, datadir.Home(d.home), "--nats", "off", "--backup-to", d.path("lost with the machine"))
	d.pay("lost")
	d.service.stop(syscall.SIGKILL)
	left, err := backup.OpenBucket(d.backup)
	check(d.t, err)
	check(d.t, left.Delete(d.t.Context(), "moved")) // the move stands for an outage, which leaves no mark
	d.shell.write("requests.csv", "merchant,idempotency_key,order_no,agent,reason\nm1,after-dump,o-after-dump,,shipping\nm1,lost,o-lost,,shipping\n")
}

func (d *drill) newMachine() {
	check(d.t, os.RemoveAll(d.home))
	d.home = d.t.TempDir()
	d.shell.env = append(d.shell.env, "AMENDS_HOME="+d.home)
}

// loseDatabase leaves an empty database in the place of the ledger's.
func (d *drill) loseDatabase() {
	d.t.Helper()
	conn, err := pgx.Connect(d.t.Context(), d.postgres)
	check(d.t, err)
	defer conn.Close(d.t.Context())
	poll.For(d.t, func() error { // a node may connect again at the wrong moment
		_, err := conn.Exec(d.t.Context(), "DROP DATABASE IF EXISTS ledger WITH (FORCE)")
		return err
	})
	_, err = conn.Exec(d.t.Context(), "CREATE DATABASE ledger")
	check(d.t, err)
}

func (d *drill) requirePaused() {
	d.t.Helper()
	if _, err := d.request(d.client(d.service, d.owners(), "m1"), "too-early", "5.00"); problemCode(err) != "RECOVERING" {
		d.t.Errorf("a request before the ledger is resumed: %v", err)
	}
}

func (d *drill) requireNewTokens() {
	d.t.Helper()
	if _, err := d.client(d.service, d.tokens, "m1").Get(d.t.Context()); err == nil {
		d.t.Error("a token from before the disaster is still valid")
	}
	d.tokens = d.owners()
}

// requireWorking pays once more, after which the bank must have this many payments.
func (d *drill) requireWorking(payments int) {
	d.t.Helper()
	if got := d.pay("after-" + strings.Repeat("x", payments)); got != payments {
		d.t.Errorf("the bank has %d payments, want %d", got, payments)
	}
	d.service.until("the service is healthy and backed up", func() bool {
		return d.metric(d.service, "amends_ready") == 1 && d.metric(d.service, "amends_database_up") == 1 &&
			d.metric(d.service, "amends_webhooks_sending") == 1 && d.metric(d.service, "amends_backup_lag_events") == 0
	})
	if d.postgres != "" { // only the first node's settings file allows a local receiver
		d.run(problem.ExitOK, "webhooks", "add", d.receiver+"/"+strings.Repeat("x", payments), "--merchant", "m2")
	}
}
