package cli

import (
	"encoding/json"
	"errors"
	"fmt"
	"io/fs"
	"maps"
	"net/http"
	"net/http/httptest"
	"os"
	"path"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"syscall"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/backup"
	"github.com/amends-ledger/amends/internal/clock"
	"github.com/amends-ledger/amends/internal/config/datadir"
	"github.com/amends-ledger/amends/internal/config/settings"
	"github.com/amends-ledger/amends/internal/demo"
	"github.com/amends-ledger/amends/internal/feed/bus/natstest"
	"github.com/amends-ledger/amends/internal/health/fsck"
	"github.com/amends-ledger/amends/internal/node"
	"github.com/amends-ledger/amends/sms/webhook"
)

// Every file that a fully configured ledger writes is declared in Home.Parts, and neither deleting
// the derived parts nor backup and restore changes a decision.
func TestDataDirectoryContract(t *testing.T) {
	if testing.Short() {
		t.Skip("long: several processes")
	}
	t.Setenv(testClock, morning)
	l := newFullLedger(t)
	h, dir := l.home, t.TempDir()
	clone := func(name string) datadir.Home {
		t.Helper()
		check(t, copyFolder(filepath.Join(dir, name), string(h)))
		return datadir.Home(filepath.Join(dir, name))
	}

	must(t, 0, "backup", filepath.Join(dir, "stopped"), "--with-secrets", "--home", string(h))
	l.scan()
	copies := map[string]datadir.Home{"without derived parts": clone("bare")}
	for _, p := range h.Parts() {
		if p.Class == datadir.Derived || p.Class == datadir.Temporary {
			check(t, os.RemoveAll(copies["without derived parts"].Path(p.Name)))
		}
	}
	for name, sets := range map[string]string{"stopped": filepath.Join(dir, "stopped"), "served": l.servedBackup} {
		restored := datadir.Home(filepath.Join(dir, "restored-"+name))
		must(t, 0, "restore", sets, "--home", string(restored))
		for file, p := range l.files {
			if _, err := os.Stat(restored.Path(file)); p.BackedUp(true) && err != nil {
				t.Errorf("the backup of the %s ledger lacks %s", name, file)
			}
		}
		// With a bucket, only a service would pay.
		check(t, backup.NoContinuousBackup(t.Context(), restored))
		// amends recover would assume a gap, after which the waiting payout needs an approval.
		now, err := time.Parse(time.RFC3339, morning)
		check(t, err)
		m, err := node.Open(t.Context(), restored, node.Options{Clock: clock.NewManual(now)})
		check(t, err)
		check(t, errors.Join(m.Ledger.EndRecovery(t.Context(), domain.EndRecovery{Complete: true}), m.Close()))
		copies["restored from a backup of the "+name+" ledger"] = restored
	}
	want := l.decisions(clone("intact"))
	for name, other := range copies {
		if diff := cmp.Diff(want, l.decisions(other)); diff != "" {
			t.Errorf("the ledger %s decides differently (-intact +got):\n%s", name, diff)
		}
		must(t, 0, "fsck", "--home", string(other))
	}

	var report fsck.Report
	check(t, json.Unmarshal([]byte(must(t, 0, "fsck", "-o", "json", "--home", string(h))), &report))
	must(t, 0, "wallet", "credit", "1", "--reference", "moved", "--store", l.nats, "--home", string(h))
	l.scan()
	// These need PostgreSQL, an earlier release, a restore, or a long history.
	unwritten := []string{"backup-credentials", "shared.json", "moved", "cluster.yaml", "ledger.yaml", "sync", "cursors/rails.json", "cursors/reader-*.cursor", "cursors/index.cursor", "past", "recovery.json"}
	// These need the console or a certificate authority: see TestGoLiveInBrowser in package acceptance.
	unwritten = append(unwritten, "backup.yaml", "claims.yaml", "shops/*.yaml", "staged/rails/*.yaml", "staged/sms.yaml", "staged/backup.yaml", "cursors/tls-*.cursor", "going-live", "archive")
	// These need the outage of a provider, or a connected shop.
	unwritten = append(unwritten, "cursors/provider-*.cursor", "cursors/refetch.cursor")
	// This needs the SMS test of the console or the API: see package server.
	unwritten = append(unwritten, "cursors/test-sms.cursor")
	// This needs an embedding program.
	unwritten = append(unwritten, "program.json")
	written := slices.Collect(maps.Values(l.files))
	for _, p := range h.Parts() {
		if !slices.Contains(unwritten, p.Name) && !slices.ContainsFunc(written, func(w datadir.Part) bool { return w.Name == p.Name }) {
			t.Errorf("%s is declared, but newFullLedger does not write it", p.Name)
		}
		if p.Check != "" && !slices.ContainsFunc(report.Checks, func(c fsck.Check) bool { return c.Check == p.Check }) {
			t.Errorf("fsck does not report %q for %s", p.Check, p.Name)
		}
	}
}

func check(t *testing.T, errs ...error) {
	t.Helper()
	if err := errors.Join(errs...); err != nil {
		t.Fatal(err)
	}
}

// fullLedger has used every feature that stores something, against local fakes.
type fullLedger struct {
	t            *testing.T
	home         datadir.Home
	files        map[string]datadir.Part // all that scan has seen
	pending      webhook.Code            // of a payout that is not confirmed yet
	servedBackup string
	nats         string // has a copy of the log
}

func newFullLedger(t *testing.T) *fullLedger {
	h, dir := shopAt(t), t.TempDir()
	l := &fullLedger{t: t, home: h, files: map[string]datadir.Part{}, servedBackup: filepath.Join(dir, "backups"), nats: natstest.New(t).URL}
	file := func(name, content string) string {
		t.Helper()
		check(t, os.MkdirAll(filepath.Dir(name), 0o700), os.WriteFile(name, []byte(content), 0o600))
		return name
	}
	run := func(args ...string) string {
		t.Helper()
		return must(t, 0, append(args, "--home", string(h))...)
	}
	codes := make(chan webhook.Code, 100)
	fake := fakeProviders(t, codes)
	secret := "file:" + file(filepath.Join(dir, "secret"), "whsec_MfKQ9r8GKYqrTwjUPD8ILPZIo2LaLaSw")

	run("sms-exempt", "set", "20")
	run("request", "--order", "o1", "--amount", "5", "--reason", "shipping", "--idempotency-key", "sandbox")
	orders := "No,Sum,Who,Account\n" // imported here, since new pseudonyms are random
	for i := 1; i <= 4; i++ {
		orders += fmt.Sprintf("x%d,300.00,x%[1]d@example.com,bank:622202123456789012%[1]d\n", i)
	}
	run("orders", "import", file(filepath.Join(dir, "orders.csv"), orders),
		"--columns", "order_no=No,total=Sum,customer=Who,payee=Account", "--keep", "shop", "--merchant", "m1")
	run("statement", "import", file(filepath.Join(dir, "bank.csv"), "记账日期,交易金额,余额,摘要\n2026-01-05,+900.00,900.00,货款\n"),
		"--rail", "sandbox", "--from", "2026-01-05", "--through", "2026-01-05")
	paid, _, _ := strings.Cut(strings.Split(run("payouts", "ls", "-o", "csv"), "\n")[1], ",")
	run("attachments", "receipt", paid)
	run("people", "erase", "x4@example.com", "--why", "asked", "--confirm")
	run("rails", "add", "http", "--keep-top-ups", "--set", "address="+fake, "--set", "token="+secret)
	run("sms", "add", "webhook", "--set", "address="+fake+"/sms", "--set", "secret="+secret)
	run("notices", "add", "wecom", "--set", "address=file:"+file(filepath.Join(dir, "robot"), fake+"/hook"))
	run("funds", "check", "--rail", "http", "--balance", "1000000")
	run("clock", "confirm")
	enrol(t, h)
	check(t, demo.WriteLogins(t.Context(), h, nil))
	file(h.Path("agreements/2.en.md"), "# Agreement\n")
	file(h.Path(datadir.ChartFile), "books: platform\n")
	countersigned(t, h)
	config, err := os.ReadFile(h.Path(settings.NodeFile))
	check(t, err)
	file(h.Path(settings.NodeFile), string(config)+"  detect: \"on\"\nwebhooks:\n  networks: 127.0.0.1\n")
	l.scan()

	s := serveHome(t, h)
	s.verb(0, "user", "invite", "owner")
	s.ask("", http.MethodPost, "/v1/sessions", "", `{"name":"nobody","password":"wrong"}`)
	s.verb(0, "webhooks", "add", fake+"/hook")
	s.verb(0, "request", "--order", "x1", "--amount", "25", "--reason", "quality", "--idempotency-key", "pending")
	l.pending = <-codes
	s.until("the SMS is on record", func() bool { return strings.Contains(s.verb(0, "events", "ls", "-o", "jsonl"), `"SMSSent"`) })
	s.verb(0, "export", "payouts", "--format", "csv", "-f", filepath.Join(dir, "payouts.csv"))
	s.until("the witness has cosigned, and a statement is missing", func() bool {
		_, witnessed := os.Stat(h.Path("checkpoints/witnessed"))
		_, fetched := os.Stat(h.Path("cursors/statements-http"))
		return witnessed == nil && fetched == nil
	})
	l.scan()
	s.stop(syscall.SIGTERM) // which saves every cursor
	run("store", "copy", "--to", l.nats)
	s = serveHome(t, h, "--backup-to", filepath.Join(dir, "continuous"))
	s.verb(0, "backup", l.servedBackup, "--with-secrets")
	s.until("the continuous backup has a status and a series", func() bool {
		_, status := os.Stat(h.Path("continuous-backup.json"))
		_, series := os.Stat(h.Path("cursors/backup.cursor"))
		return status == nil && series == nil
	})
	s.stop(syscall.SIGTERM)
	l.scan()
	check(t, backup.NoContinuousBackup(t.Context(), h)) // or only a service would pay
	return l
}

// fakeProviders is a bank that pays at once and has no statements yet, an SMS provider, and a
// receiver of webhooks and notifications.
func fakeProviders(t *testing.T, codes chan<- webhook.Code) (address string) {
	mux := http.NewServeMux()
	mux.HandleFunc("POST /payments", func(w http.ResponseWriter, r *http.Request) {
		var order struct{ Reference, Amount, Currency string }
		if err := json.NewDecoder(r.Body).Decode(&order); err == nil {
			fmt.Fprintf(w, `{"reference":%q,"amount":%q,"currency":%q,"state":"paid","id":"b1"}`, order.Reference, order.Amount, order.Currency)
		}
	})
	mux.HandleFunc("GET /statements/", func(w http.ResponseWriter, _ *http.Request) {
		http.Error(w, `{"code":"archive_down"}`, http.StatusInternalServerError)
	})
	mux.HandleFunc("POST /sms", func(_ http.ResponseWriter, r *http.Request) {
		var m webhook.Message
		if err := json.NewDecoder(r.Body).Decode(&m); err == nil {
			codes <- m.Data
		}
	})
	mux.HandleFunc("POST /hook", func(w http.ResponseWriter, _ *http.Request) { fmt.Fprint(w, `{"errcode":0}`) })
	server := httptest.NewServer(mux)
	t.Cleanup(server.Close)
	return server.URL
}

// restoreTraces matches the events that a restore adds, and the positions and revisions that they shift.
var restoreTraces = regexp.MustCompile(`(?m)^.*("stream":"(epochs|recovery)"|"type":"ClaimLinksRenumbered").*\n|"(position|revision)":\d+`)

// auxiliary matches what SQLite, locks and atomic writes add to a file's name.
var auxiliary = regexp.MustCompile(`(-wal|-shm|-journal|\.lock|\.new|\.tmp|/LOCK)$`)

// scan requires a declaration for everything that is in the data directory now.
func (l *fullLedger) scan() {
	l.t.Helper()
	check(l.t, fs.WalkDir(os.DirFS(string(l.home)), ".", func(name string, e fs.DirEntry, err error) error {
		if errors.Is(err, fs.ErrNotExist) || name == "." { // the service may be running
			return nil
		}
		name = auxiliary.ReplaceAllString(name, "")
		for _, p := range l.home.Parts() {
			if is, _ := path.Match(p.Name, name); is || strings.HasPrefix(name, p.Name+"/") {
				l.files[name] = p
				return err
			}
			if e.IsDir() && strings.HasPrefix(p.Name, name+"/") {
				return err
			}
		}
		l.t.Errorf("%s is not declared in Home.Parts", name)
		return err
	}))
}

// decisions runs commands that depend on what the ledger has stored, and returns their results.
func (l *fullLedger) decisions(h datadir.Home) (results []string) {
	l.t.Helper()
	for _, c := range []struct {
		exit    int
		command string
	}{
		{0, "request --order o1 --amount 5 --reason shipping --idempotency-key sandbox"}, // repeated
		{5, "request --order o1 --amount 6 --reason shipping --idempotency-key sandbox"},
		{0, "confirm " + l.pending.Payout + " " + l.pending.Code + " --idempotency-key confirm"},
		{0, "request --order x2 --amount 7 --reason shipping --idempotency-key real"},
		{3, "request --order x3 --amount 301 --reason shipping --idempotency-key too-much"},
		{0, "payouts ls"},
		{0, "wallet show"},
		{0, "totp ls"},
		{0, "rails ls"},
		{0, "sms show"},
		{0, "notices ls"},
		{0, "mappings ls"},
		{0, "statement files"},
		{0, "events ls"},
	} {
		exit, out, errs := here(l.t, append(strings.Fields(c.command), "-o", "jsonl", "--home", string(h))...)
		if exit != c.exit {
			l.t.Errorf("in %s, %s exits with %d, want %d\n%s%s", h, c.command, exit, c.exit, out, errs)
		}
		out = restoreTraces.ReplaceAllString(out, "")
		results = append(results, strings.Split(strings.ReplaceAll(out, string(h), "HOME"), "\n")...)
	}
	missing, err := node.MissingStatements(h, nil)
	if err != nil || len(missing) == 0 {
		l.t.Fatalf("%s has no missing statement: %v", h, err)
	}
	return append(results, missing[0].Rail+" "+missing[0].Date())
}
