//go:build long

package cli

import (
	"bytes"
	"database/sql"
	"encoding/json"
	"errors"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	"github.com/amends-ledger/amends/internal/dev/test/projtest"
	"github.com/amends-ledger/amends/internal/problem"
)

// viewsPlan is a plan of a few payouts, in a folder of the test.
func viewsPlan(t *testing.T) (plan string) {
	t.Helper()
	dir := t.TempDir()
	for name, text := range map[string]string{
		"plan.yaml": "orders: {file: orders.csv, id: no, placed_at: at, customer: customer, total: total}\n" +
			"payouts: {file: rows.csv, id: id, requested_at: at, order: order, customer: customer, amount: amount, currency: currency, reason: reason}\n" +
			"merchant: {id: 東京店}\nagent: {column: who}\ntimezone: Asia/Tokyo\npolicy: {amount_max: \"50.00\", sms_exempt_max: \"5.00\"}\n" +
			"quota: {daily_amount: \"20.00\"}\nwallet: {initial: \"100.00\"}\n",
		"orders.csv": "no,at,customer,total\no1,2011-03-20,c1@example.com,80.00\n",
		"rows.csv": "id,at,order,customer,amount,currency,reason,who\n" +
			"r1,2011-03-27T09:00,o1,c1@example.com,4.00,CNY,goods,小明\nr2,2011-03-27T10:00,o1,c1@example.com,10.00,CNY,goods,小明\n" +
			"r3,2011-03-27T12:00,o1,c1@example.com,60.00,CNY,=goods,小明\n",
	} {
		if err := os.WriteFile(filepath.Join(dir, name), []byte(text), 0o600); err != nil {
			t.Fatal(err)
		}
	}
	return filepath.Join(dir, "plan.yaml")
}

// runAmends runs the program as a process of its own.
func runAmends(t *testing.T, env []string, args ...string) (out, errs string, exit int) {
	t.Helper()
	cmd := exec.CommandContext(t.Context(), "amends", args...)
	cmd.Env = append([]string{"PATH=" + os.Getenv("PATH"), "HOME=/nowhere", "LANG=C"}, env...)
	var stdout, stderr bytes.Buffer
	cmd.Stdout, cmd.Stderr = &stdout, &stderr
	err := cmd.Run()
	var ended *exec.ExitError
	if err != nil && !errors.As(err, &ended) {
		t.Fatal(err)
	}
	return stdout.String(), stderr.String(), cmd.ProcessState.ExitCode()
}

// succeed is runAmends that succeeds.
func succeed(t *testing.T, env []string, args ...string) string {
	t.Helper()
	out, errs, exit := runAmends(t, env, args...)
	if exit != 0 {
		t.Fatalf("amends %s: exit %d\n%s", strings.Join(args, " "), exit, errs)
	}
	return out
}

// A row that somebody changed behind the ledger's back is found, and told where.
func TestProjectionsVerifyFindsTheRow(t *testing.T) {
	if testing.Short() {
		t.Skip("long: several processes")
	}
	t.Parallel()
	home := filepath.Join(t.TempDir(), "h")
	succeed(t, nil, "backfill", viewsPlan(t), "--home", home)
	db, err := sql.Open("sqlite", filepath.Join(home, "views.db"))
	if err != nil {
		t.Fatal(err)
	}
	for _, change := range []string{
		"UPDATE wallet_balances_g1 SET available = available + 1", "UPDATE records_payouts_g1 SET payment_position = NULL",
	} {
		if _, err := db.Exec(change); err != nil {
			t.Fatal(err)
		}
	}
	if err := db.Close(); err != nil {
		t.Fatal(err)
	}
	out, errs, exit := runAmends(t, nil, "projections", "verify", "--home", home, "-o", "json")
	if exit != problem.ExitIntegrity {
		t.Fatalf("exit %d: %s", exit, errs)
	}
	var all []struct {
		View      string
		Good      bool
		Replay    []string `json:"differs_from_replay"`
		Evaluator []string `json:"differs_from_evaluator"`
	}
	if err := json.Unmarshal([]byte(out), &all); err != nil {
		t.Fatalf("%v: %s", err, out)
	}
	differ := map[string]int{"wallet": 1, "records": 2} // two payouts were paid
	for _, v := range all {
		if v.Good != (differ[v.View] == 0) || len(v.Replay) != differ[v.View] || len(v.Evaluator) != differ[v.View] {
			t.Errorf("view %s: %+v", v.View, v)
		}
	}
	var told problem.Problem
	if err := json.Unmarshal([]byte(errs), &told); err != nil {
		t.Fatalf("%v: %s", err, errs)
	}
	for _, want := range []string{`wallet differs from a replay of the log: wallet_balances: row merchant="東京店" currency="CNY" has available=`, "evaluator: records_history: row position="} {
		if !strings.Contains(told.Message, want) {
			t.Errorf("it says %q, want %q in it", told.Message, want)
		}
	}
	if told.Try != "amends projections rebuild wallet records" {
		t.Errorf("it says to try %q", told.Try)
	}
	succeed(t, nil, append(strings.Fields(told.Try)[1:], "--home", home)...)
	succeed(t, nil, "projections", "verify", "--home", home)
}

// The same ledger tells the same from PostgreSQL as from its own file.
func TestViewsInPostgres(t *testing.T) {
	if testing.Short() {
		t.Skip("long: real data sets")
	}
	t.Parallel()
	views := []string{"AMENDS_VIEWS=" + projtest.PostgresURL(t)}
	plan, home := viewsPlan(t), filepath.Join(t.TempDir(), "h")
	succeed(t, views, "backfill", plan, "--home", home)
	for _, verb := range []string{
		"payouts ls", "payouts ls --limit 2 --cursor=", "payouts show r2", "wallet show", "wallet entries", "quota ls", "orders ls",
		"refusals ls", "refusals rules", "stats", "export payouts -f -", "export wallet -f -", "export quota -f -",
	} {
		args := append(strings.Fields(verb), "--home", home, "-o", "json")
		if there, here := succeed(t, views, args...), succeed(t, nil, args...); there != here {
			t.Errorf("%s\nPostgreSQL: %s\nSQLite: %s", verb, there, here)
		}
	}
	if out := succeed(t, views, "projections", "rebuild", "--home", home, "-o", "csv"); strings.Count(out, ",2,") < 6 {
		t.Errorf("not all six have a second generation:\n%s", out)
	}
	if out := succeed(t, views, "projections", "verify", "--home", home, "-o", "csv"); strings.Count(out, ",true,") != 6 {
		t.Errorf("not all six are good:\n%s", out)
	}
	if out := succeed(t, views, "doctor", "--home", home); !strings.Contains(out, "✓ views") {
		t.Errorf("the doctor says\n%s", out)
	}
	other := filepath.Join(t.TempDir(), "h")
	succeed(t, nil, "backfill", plan, "--home", other)
	if _, errs, exit := runAmends(t, views, "wallet", "show", "--home", other); exit != problem.ExitConflict || !strings.Contains(errs, "VIEWS_OF_ANOTHER_LEDGER") {
		t.Errorf("another ledger in the same schema: exit %d, %s", exit, errs)
	}
}
