//go:build long

package cli

import (
	"archive/zip"
	"bytes"
	"compress/gzip"
	"encoding/hex"
	"fmt"
	"io"
	"io/fs"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"syscall"
	"testing"
	"time"

	"github.com/jackc/pgx/v5"
	"github.com/klauspost/compress/zstd"
	"github.com/nats-io/nats.go"
	"github.com/nats-io/nats.go/jetstream"

	"github.com/amends-ledger/amends/internal/config/datadir"
	"github.com/amends-ledger/amends/internal/feed/bus/natstest"
	"github.com/amends-ledger/amends/internal/problem"
	"github.com/amends-ledger/amends/internal/storage/archive"
	"github.com/amends-ledger/amends/internal/storage/pgsql"
	"github.com/amends-ledger/amends/ledger"
)

// The planted values are in lower case, as the search is.
const (
	plantedAccount = "bea.quorn@example.com"
	plantedCard    = "6222020200117654321"
	plantedName    = "beatrix quornwell"
	plantedPhone   = "13712345678"
	plantedChat    = "what bea wrote in the chat"
	plantedFile    = "chat-with-quorn"
	plantedItem    = "mug engraved for trixie"
	plantedControl = "control-text-that-stays" // in a note, to show that the search reads a place
)

var plantedValues = []string{plantedAccount, plantedCard, plantedName, plantedPhone, plantedChat, plantedFile, plantedItem}

// TestErasureLeavesNothing plants a person in every input, erases her, and searches every place.
func TestErasureLeavesNothing(t *testing.T) {
	if testing.Short() {
		t.Skip("long: starts NATS and PostgreSQL")
	}
	t.Parallel()
	t.Run("one machine", func(t *testing.T) { searchAfterErasure(t, "") })
	t.Run("cluster", func(t *testing.T) { searchAfterErasure(t, drillPostgres(t)) })
}

type erasureSearch struct {
	*running
	dir, database, nats string
}

func searchAfterErasure(t *testing.T, database string) {
	e := &erasureSearch{dir: t.TempDir(), database: database, nats: natstest.New(t).URL}
	home, args := datadir.Home(filepath.Join(t.TempDir(), "home")), []string{"--nats", e.nats}
	if database != "" {
		args = append(args, "--store", e.nats, "--views", database)
	}
	e.running = serveHome(t, home, args...)
	e.plant()

	stored := []string{plantedAccount, plantedCard, plantedName, plantedItem, plantedControl}
	e.wantFound("the feed", e.feed(), plantedControl)
	if database == "" {
		e.wantFound("the data directory", e.files(string(home)), append(stored, plantedPhone, plantedChat, plantedFile)...)
	} else {
		e.wantFound("PostgreSQL", e.dump(), stored...)
	}
	e.wantFound("her export", []byte(e.m1("people", "export", plantedAccount, "--why", "access request")), stored[:4]...)
	e.wantFound("the statistics", []byte(e.m1("stats", "--by", "item")), plantedItem)
	totals := e.m1("stats", "--by", "customer", "-o", "csv")
	olderVault, olderOrders := filepath.Join(e.dir, "vault.db"), filepath.Join(e.dir, "orders.db")
	if database == "" {
		e.stop(syscall.SIGTERM)
		check(t, os.WriteFile(olderVault, []byte(readGuideFile(t, home.Vault())), 0o600))
		check(t, os.WriteFile(olderOrders, []byte(readGuideFile(t, home.OrdersFile())), 0o600))
		e.wantFound("exports without a server", e.exportedPayouts(), plantedItem)
		e.running = serveHome(t, home, args...)
	}

	e.m1("people", "erase", strings.ToUpper(plantedAccount), "--why", plantedAccount+" asked", "--confirm")
	e.m1("orders", "import", filepath.Join(e.dir, "orders.csv"))
	e.verb(problem.ExitConflict, "request", "--order", "o2", "--amount", "1.00", "--reason", "shipping", "--merchant", "m1")
	e.wantFound("the feed", e.feed(), plantedControl)
	e.wantFound("the statistics", []byte(e.m1("stats", "--by", "item")))
	if after := e.m1("stats", "--by", "customer", "-o", "csv"); after != totals {
		t.Errorf("the erasure changed the totals from\n%s to\n%s", totals, after)
	}
	e.wantFound("new exports", e.exports(), plantedControl)
	e.wantFound("the service's log", []byte(e.errs.String()))
	if database != "" {
		e.wantFound("the data directory", e.files(string(home)))
		e.wantFound("PostgreSQL", e.dump(), plantedControl)
		return
	}
	e.wantFound("the data directory", e.files(string(home)), plantedControl)
	e.stop(syscall.SIGTERM)
	e.verb(problem.ExitOK, "fsck")
	check(t, os.Rename(olderVault, home.Vault()))
	e.running = serveHome(t, home, args...)
	e.wantFound("the data directory with an older vault", e.files(string(home)), plantedControl)
	e.stop(syscall.SIGTERM)
	check(t, os.Rename(olderOrders, home.OrdersFile()))
	e.running = serveHome(t, home, args...)
	e.wantFound("the data directory with older orders", e.files(string(home)), plantedControl)
}

func (e *erasureSearch) exportedPayouts() []byte {
	dir := e.t.TempDir()
	e.m1("export", "payouts", "-f", filepath.Join(dir, "payouts.csv"))
	return e.files(dir)
}

func (e *erasureSearch) m1(args ...string) string {
	e.t.Helper()
	return e.verb(problem.ExitOK, append(args, "--merchant", "m1")...)
}

func (e *erasureSearch) write(name, content string) string {
	path := filepath.Join(e.dir, name)
	check(e.t, os.WriteFile(path, []byte(content), 0o600))
	return path
}

func (e *erasureSearch) plant() {
	e.verb(problem.ExitOK, "policy", "publish", e.write("policy.yaml", e.verb(problem.ExitOK, "policy", "show", "--template")))
	e.verb(problem.ExitOK, "merchant", "register", "m1", "--name", "Shop", "--mode", "POP-SOP", "--phone", "13800138000", "--self-after-sales", "--wallet-open")
	e.m1("service", "open", "--agreement", "1.1")
	e.m1("wallet", "credit", "500.00", "--reference", "bank-1")
	e.m1("sms-exempt", "set", "20.00")
	row := fmt.Sprintf(`,%s,"bank:%s, %s",80.00,CNY,completed,%s,%s`+"\n", plantedAccount, plantedCard, plantedName, time.Now().UTC().Format(time.RFC3339), plantedItem)
	e.m1("orders", "import", e.write("orders.csv", "order_no,customer,payee,total,currency,state,placed_at,item\no1"+row+"o2"+row))

	prose := plantedAccount + " " + plantedPhone + " " + plantedCard
	e.m1("request", "--order", "o1", "--amount", "5.00", "--reason", "shipping", "--idempotency-key", "k1", "--watch",
		"--internal-note", plantedControl+" "+prose, "--note", prose, "--rail-note", plantedPhone)
	e.verb(problem.ExitRefused, "request", "--order", "o1", "--amount", "400.00", "--reason", "shipping", "--internal-note", prose, "--merchant", "m1")
	payout := ledger.PayoutOfKey("m1", "k1")
	statement := "reference,amount,outcome,code,holder\n" + payout + ",5.00,paid,to " + plantedPhone + "," + plantedName + "\n"
	day := time.Now().UTC()
	e.m1("statement", "import", e.write("statement.csv", statement), "--rail", "sandbox",
		"--from", day.AddDate(0, 0, -1).Format(time.DateOnly), "--before", day.AddDate(0, 0, 2).Format(time.DateOnly))
	if e.database == "" { // as an earlier release stored it
		_, err := archive.Dir(e.home.StatementFiles()).PutChunk([]byte(statement + plantedCard))
		check(e.t, err)
	}
	e.m1("disputes", "open", payout, "--why", prose)
	e.m1("attachments", "add", payout, e.write(plantedFile+".pdf", "%PDF-1.4\n% "+plantedChat+"\n%%EOF\n"))
	e.verb(problem.ExitRefused, "people", "erase", plantedAccount, "--why", "asked", "--confirm", "--merchant", "m1")
	e.m1("disputes", "resolve", payout, "--outcome", "dismissed", "--why", prose)
}

// wantFound fails unless content has exactly these of the planted values. The control is optional
// where it is not wanted.
func (e *erasureSearch) wantFound(place string, content []byte, want ...string) {
	e.t.Helper()
	content = bytes.ToLower(content)
	for _, value := range slices.Concat(plantedValues, want) {
		if found := bytes.Contains(content, []byte(value)); found != slices.Contains(want, value) {
			e.t.Errorf("%q in %s: %v", value, place, found)
		}
	}
}

// files is the content of all files below a directory, and of whatever is compressed in them.
func (e *erasureSearch) files(dir string) (all []byte) {
	check(e.t, filepath.WalkDir(dir, func(name string, d fs.DirEntry, err error) error {
		if err == nil && d.Type().IsRegular() {
			content, _ := os.ReadFile(name) // the service may have removed it
			all = append(append(all, content...), decompressed(content)...)
		}
		return nil
	}))
	return all
}

// decompressed reads a ZIP archive, and the Zstandard frames and gzip members at any offset.
func decompressed(content []byte) []byte {
	var out bytes.Buffer
	if z, err := zip.NewReader(bytes.NewReader(content), int64(len(content))); err == nil {
		for _, f := range z.File {
			if r, err := f.Open(); err == nil {
				_, _ = io.Copy(&out, r)
			}
		}
	}
	for i := range content {
		switch rest := content[i:]; {
		case bytes.HasPrefix(rest, []byte("\x28\xb5\x2f\xfd")):
			if r, err := zstd.NewReader(bytes.NewReader(rest), zstd.WithDecoderConcurrency(1)); err == nil {
				_, _ = io.Copy(&out, r) // it fails on what follows the frame
				r.Close()
			}
		case bytes.HasPrefix(rest, []byte("\x1f\x8b\x08")):
			if r, err := gzip.NewReader(bytes.NewReader(rest)); err == nil {
				_, _ = io.Copy(&out, r)
			}
		}
	}
	return out.Bytes()
}

func (e *erasureSearch) exports() []byte {
	dir := e.t.TempDir()
	for _, what := range []string{"payouts", "events"} {
		for _, format := range []string{"csv", "jsonl", "xlsx", "parquet"} {
			e.m1("export", what, "-f", filepath.Join(dir, what+"."+format))
		}
	}
	e.m1("audit", "bundle", "--payout", ledger.PayoutOfKey("m1", "k1"), "-f", filepath.Join(dir, "evidence.txt"), "--reveal", "--why", "a court asks")
	return e.files(dir)
}

// feed is every message of every stream, once the feed has the newest event.
func (e *erasureSearch) feed() (all []byte) {
	conn, err := nats.Connect(e.nats)
	check(e.t, err)
	defer conn.Close()
	js, err := jetstream.New(conn)
	check(e.t, err)
	ctx, marker := e.t.Context(), fmt.Sprintf("F-%x", time.Now().UnixNano())
	e.m1("findings", "raise", marker, "--about", "wallet", "--why", "marks the end of the feed")
	e.until("the feed has the newest event", func() bool {
		stream, err := js.Stream(ctx, "AMENDS_EVENTS")
		if err != nil {
			return false
		}
		all = nil
		for seq := range stream.CachedInfo().State.LastSeq {
			if m, err := stream.GetMsg(ctx, seq+1); err == nil {
				all = fmt.Append(all, m.Subject, m.Header, string(m.Data))
			}
		}
		return bytes.Contains(all, []byte(marker))
	})
	return all
}

var dumpedBytes = regexp.MustCompile(`\\\\x([0-9a-f]+)`)

// dump is the output of pg_dump with its binary columns decoded, and the vault's rows decrypted.
func (e *erasureSearch) dump() []byte {
	ctx := e.t.Context()
	all, err := exec.CommandContext(ctx, "pg_dump", e.database).Output()
	check(e.t, err)
	for _, m := range dumpedBytes.FindAllSubmatch(slices.Clone(all), -1) {
		decoded, _ := hex.AppendDecode(nil, m[1])
		all = append(append(all, decoded...), decompressed(decoded)...)
	}
	secrets, err := e.home.ReadSecrets()
	check(e.t, err)
	seal, err := pgsql.NewSeal(secrets.Vault, "vault")
	check(e.t, err)
	conn, err := pgx.Connect(ctx, e.database)
	check(e.t, err)
	defer conn.Close(ctx)
	var pseudonym string
	var sealed []byte
	rows, _ := conn.Query(ctx, `SELECT pseudonym, sealed FROM public_nodes.persons WHERE sealed IS NOT NULL`)
	_, err = pgx.ForEachRow(rows, []any{&pseudonym, &sealed}, func() error {
		plain, err := seal.Open(pseudonym, sealed)
		all = append(all, plain...)
		return err
	})
	check(e.t, err)
	return all
}
