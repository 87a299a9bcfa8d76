package exporttest

import (
	"bytes"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"
	"github.com/shopspring/decimal"

	"github.com/amends-ledger/amends/internal/dev/test/projtest"
	"github.com/amends-ledger/amends/internal/report/export"
	"github.com/amends-ledger/amends/internal/report/export/parquet"
	"github.com/amends-ledger/amends/projections"
	"github.com/amends-ledger/amends/projections/exposure"
	"github.com/amends-ledger/amends/projections/quota"
	"github.com/amends-ledger/amends/projections/records"
	"github.com/amends-ledger/amends/projections/refusals"
	"github.com/amends-ledger/amends/projections/statistics"
	"github.com/amends-ledger/amends/projections/wallet"
)

func allViews() []*projections.View {
	return []*projections.View{wallet.View(), quota.View(), records.View(), exposure.View(), refusals.View(), statistics.View()}
}

// blocks are the pieces of docs/analysts.md and docs/warehouse.md in one language, in order,
// without the queries of the daily job's folders.
func blocks(t *testing.T, language string) []string {
	t.Helper()
	return blocksOf(t, language, false)
}

func blocksOf(t *testing.T, language string, ofFolders bool) (all []string) {
	t.Helper()
	for _, name := range []string{"analysts.md", "warehouse.md"} {
		page, err := os.ReadFile(filepath.Join("..", "..", "..", "..", "docs", name))
		if err != nil {
			t.Fatal(err)
		}
		for i, block := range strings.Split(string(page), "```") {
			code, ok := strings.CutPrefix(block, language+"\n")
			if ok && i%2 == 1 && strings.Contains(code, "/*.parquet") == ofFolders {
				all = append(all, code)
			}
		}
	}
	if len(all) == 0 {
		t.Fatalf("the pages have nothing in %s", language)
	}
	return all
}

// answer is what comes of a query, as texts.
type answer struct {
	Columns []string   `json:"columns"`
	Rows    [][]string `json:"rows"`
}

// plainly writes numbers the same, however many zeros and digits they come with.
func (a answer) plainly() answer {
	for _, row := range a.Rows {
		for i, text := range row {
			if n, err := decimal.NewFromString(text); err == nil {
				row[i] = n.Round(4).String()
			}
		}
	}
	return a
}

// errNoCompiler says why DuckDB can't be linked.
var errNoCompiler = errors.New("DuckDB is linked with a C++ compiler, and there is none")

// duck asks DuckDB, in a folder.
func duck(t *testing.T, dir string, queries ...string) (all []answer) {
	t.Helper()
	program, err := duckdb()
	if errors.Is(err, errNoCompiler) {
		fmt.Fprintf(os.Stderr, "\n*** %s: SKIPPED: %v (install Debian's g++)\n\n", t.Name(), err)
		t.Skip(err)
	}
	if err != nil {
		t.Fatal(err)
	}
	ctx, cancel := context.WithTimeout(t.Context(), time.Minute)
	defer cancel()
	var errs bytes.Buffer
	cmd := exec.CommandContext(ctx, program, append([]string{dir}, queries...)...)
	cmd.Stderr = &errs
	out, err := cmd.Output()
	if err != nil {
		t.Fatalf("DuckDB: %v: %s", err, &errs)
	}
	for line := range bytes.Lines(out) {
		var a answer
		if err := json.Unmarshal(line, &a); err != nil {
			t.Fatal(err)
		}
		all = append(all, a)
	}
	if len(all) != len(queries) {
		t.Fatalf("%d answers to %d queries", len(all), len(queries))
	}
	return all
}

// empty fails where a query of the page finds nothing: then it would prove nothing.
func empty(t *testing.T, queries []string, answers []answer) {
	t.Helper()
	for i, a := range answers {
		if len(a.Rows) == 0 {
			t.Errorf("nothing comes of\n%s", queries[i])
		}
	}
}

// DuckDB's answers to every query of the page: their sums are those of the manifests,
// and they stay right when a file comes on top.
func TestAnalystsDuckDB(t *testing.T) {
	if testing.Short() {
		t.Skip("long: builds or starts third-party programs")
	}
	t.Parallel()
	s := openShop(t)
	first := s.files(t)
	queries := blocks(t, "duckdb")
	empty(t, queries, duck(t, s.dir, queries...))
	for _, table := range []string{"payouts", "wallet"} { // as the daily job names its files
		folder := filepath.Join(s.dir, table)
		if err := errors.Join(os.Mkdir(folder, 0o700), os.Rename(folder+".parquet", filepath.Join(folder, "000000.parquet"))); err != nil {
			t.Fatal(err)
		}
	}
	queries = blocksOf(t, "duckdb", true)
	empty(t, queries, duck(t, s.dir, queries...))
	s.play(t, 400)
	more := s.export(t, "payouts/000001.parquet", parquet.Format(), s.payouts(t, first.Position))
	var whole sheet
	full, err := s.payouts(t, 0)(io.Discard, export.Options{Format: plain(&whole)})
	if err != nil || more.Rows < 20 || more.Rows >= full.Rows {
		t.Fatalf("%d rows on top of %d, %d in all: %v", more.Rows, first.Rows, full.Rows, err)
	}
	i := slices.IndexFunc(queries, func(q string) bool { return strings.Contains(q, "payouts/*.parquet") })
	got := map[string]export.Subtotal{}
	for _, row := range duck(t, s.dir, queries[i])[0].Rows {
		rows, err := decimal.NewFromString(row[1])
		if err != nil {
			t.Fatal(err)
		}
		got[row[0]] = export.Subtotal{Rows: rows.IntPart(), Sum: map[string]string{"CNY": decimal.RequireFromString(row[2]).StringFixed(2)}}
	}
	if full.Sum["USD"] != "" { // of requests that named no known merchant
		refused := full.Statuses["REFUSED"]
		sum := decimal.RequireFromString(refused.Sum["CNY"]).Add(decimal.RequireFromString(refused.Sum["USD"]))
		full.Statuses["REFUSED"] = export.Subtotal{Rows: refused.Rows, Sum: map[string]string{"CNY": sum.StringFixed(2)}}
	}
	if diff := cmp.Diff(full.Statuses, got); diff != "" {
		t.Errorf("what all files say of each status (-manifest of the whole, +DuckDB):\n%s", diff)
	}
}

// asksAboutPromises reports whether a query needs the columns that only an export has.
func asksAboutPromises(query string) bool {
	return strings.Contains(query, "promise_no") || strings.Contains(query, "misdirected")
}

func TestAnalystsWaitingAndLosses(t *testing.T) {
	if testing.Short() {
		t.Skip("long: builds or starts third-party programs")
	}
	t.Parallel()
	s := openShop(t)
	s.files(t)
	queries := slices.DeleteFunc(blocks(t, "duckdb"), func(q string) bool { return !asksAboutPromises(q) })
	answers := duck(t, s.dir, queries...)
	waits, losses := answers[0].plainly().Rows, answers[1].plainly().Rows
	isMisdirected := func(row []string) bool { return row[1] == projtest.MisdirectedOrder }
	i := slices.IndexFunc(losses, isMisdirected)
	if i < 0 || !slices.Equal(losses[i][2:], []string{"CNY", "14", "6"}) {
		t.Fatalf("the losses are %v, want a cost of 14.00 of which 6.00 are lost", losses)
	}
	waitedLong := func(row []string) bool { return row[0] == losses[i][0] && row[1] == "paid" && row[4] == "2400" }
	if !slices.ContainsFunc(waits, waitedLong) {
		t.Errorf("the waits are %v, want a longest one of 2400 hours at %s", waits, losses[i][0])
	}
}

// onWalletFile adapts a query for PostgreSQL to DuckDB, as docs/warehouse.md says.
func onWalletFile(query string) string {
	return strings.ReplaceAll(query, "wallet_entries_report", "'wallet.parquet'")
}

// The same questions to DuckDB and to PostgreSQL have the same answers.
func TestAnalystsBoth(t *testing.T) {
	if testing.Short() {
		t.Skip("long: builds or starts third-party programs")
	}
	t.Parallel()
	s := openShop(t)
	s.files(t)
	there := openServer(t, s.log)
	postgres := blocks(t, "postgres")
	var files []string
	for _, query := range postgres {
		files = append(files, onWalletFile(query))
	}
	here := duck(t, s.dir, files...)
	for i, got := range there.ask(t, postgres...) {
		if diff := cmp.Diff(here[i].plainly(), got.plainly()); diff != "" {
			t.Errorf("%s\n(-DuckDB +PostgreSQL)\n%s", postgres[i], diff)
		}
	}
}

// Every query of the page, as a user who may only read; a rebuild takes away neither
// the right nor what was built on top.
func TestAnalystsPostgres(t *testing.T) {
	if testing.Short() {
		t.Skip("long: starts PostgreSQL")
	}
	s := openShop(t)
	there := openServer(t, s.log)
	queries := append(blocks(t, "postgres"), blocks(t, "postgres-only")...)
	before := there.ask(t, queries...)
	empty(t, queries, before)

	ctx, own := t.Context(), there.schema+"_own"
	if _, err := there.owner.Exec(ctx, "CREATE SCHEMA "+own+"; CREATE VIEW "+own+".paid AS SELECT payout_no, amount FROM records_payouts_report WHERE status = 'PAID'"); err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { there.owner.Exec(context.Background(), "DROP SCHEMA "+own+" CASCADE") })
	r, stop := projtest.Start(t, s.log, there.views, allViews(), projections.RunnerOptions{})
	defer stop()
	tail, _ := s.log.Tail(ctx)
	wait, cancel := context.WithTimeout(ctx, time.Minute)
	defer cancel()
	if err := r.WaitFor(wait, tail); err != nil {
		t.Fatal(err)
	}
	for _, v := range allViews() {
		if err := r.Rebuild(wait, v.Name); err != nil {
			t.Fatal(err)
		}
	}
	if diff := cmp.Diff(before, there.ask(t, queries...)); diff != "" {
		t.Errorf("answers before (-) and after (+) a rebuild:\n%s", diff)
	}
	var rows, paid int
	if err := there.owner.QueryRow(ctx, "SELECT (SELECT count(*) FROM "+own+".paid), (SELECT count(*) FROM records_payouts WHERE status = 'PAID')").Scan(&rows, &paid); err != nil || rows != paid || rows == 0 {
		t.Errorf("a view on top has %d rows of %d: %v", rows, paid, err)
	}
}

// A release that changes the shape of a view takes away what was built on it, and
// starts; who was given the default privileges can read the new tables.
func TestAnalystsAfterUpgrade(t *testing.T) {
	if testing.Short() {
		t.Skip("long: starts PostgreSQL")
	}
	s := openShop(t)
	there := openServer(t, s.log)
	if _, err := there.owner.Exec(t.Context(), "CREATE VIEW mine AS SELECT payout_no FROM records_payouts_report"); err != nil {
		t.Fatal(err)
	}
	next := records.View()
	next.Version++
	projtest.Run(t, s.log, there.views, []*projections.View{next}, projections.RunnerOptions{})
	if a := there.ask(t, "SELECT count(*) FROM records_payouts_report", "SELECT to_regclass('mine')"); a[0].Rows[0][0] == "0" || a[1].Rows[0][0] != "" {
		t.Errorf("after the upgrade: %v", a)
	}
}

// pythonWith is a Python that has modules, or the end of the test.
func pythonWith(t *testing.T, modules string) string {
	t.Helper()
	for _, name := range []string{"python3", "/usr/bin/python3"} {
		program, err := exec.LookPath(name)
		if err == nil && exec.CommandContext(t.Context(), program, "-c", "import "+modules).Run() == nil {
			return program
		}
	}
	why := "no Python has " + modules
	fmt.Fprintf(os.Stderr, "\n*** %s: SKIPPED: %s (install Debian's python3-pandas and python3-psycopg2)\n\n", t.Name(), why)
	t.Skip(why)
	return ""
}

func runPython(t *testing.T, python, dir, program string, env ...string) string {
	t.Helper()
	ctx, cancel := context.WithTimeout(t.Context(), time.Minute)
	defer cancel()
	cmd := exec.CommandContext(ctx, python, "-W", "ignore", "-c", program)
	var errs bytes.Buffer
	cmd.Dir, cmd.Env, cmd.Stderr = dir, append(os.Environ(), env...), &errs
	out, err := cmd.Output()
	if err != nil {
		t.Fatalf("%s\n%v: %s", program, err, &errs)
	}
	return string(out)
}

// The programs for pandas add up what the manifest says.
func TestAnalystsPandas(t *testing.T) {
	if testing.Short() {
		t.Skip("long: builds or starts third-party programs")
	}
	t.Parallel()
	python := pythonWith(t, "pandas")
	s := openShop(t)
	statuses := s.files(t).Statuses
	want := decimal.RequireFromString(statuses["PAID"].Sum["CNY"]).Add(decimal.RequireFromString(statuses["RETURNED"].Sum["CNY"])).StringFixed(2)
	for _, program := range blocks(t, "python") {
		if out := runPython(t, python, s.dir, program); !slices.Contains(strings.Fields(out), want) {
			t.Errorf("pandas says %q, the manifest %s", out, want)
		}
	}
	python = pythonWith(t, "pandas, psycopg2")
	there := openServer(t, s.log)
	for _, program := range blocks(t, "python-postgres") {
		if out := runPython(t, python, s.dir, program, "DATABASE="+there.analyst); !slices.Contains(strings.Fields(out), want) {
			t.Errorf("pandas says %q, the manifest %s", out, want)
		}
	}
}
