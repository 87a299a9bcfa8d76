//go:build long

package acceptance

import (
	"bytes"
	"context"
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/jackc/pgx/v5"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/client"
	"github.com/amends-ledger/amends/internal/dev/test/projtest"
	"github.com/amends-ledger/amends/internal/feed/bus/natstest"
	"github.com/amends-ledger/amends/internal/storage/pgsql"
)

// releasedDatabase returns a database with the last release's shared tables. They must keep their
// columns, because nodes of that release go on using them during a rolling upgrade. Their
// statements name each column, so a further one is harmless if it may be NULL.
func releasedDatabase(in *installation) string {
	t, address := in.t, projtest.PostgresURL(in.t)
	ctx := context.WithoutCancel(t.Context())
	conn, err := pgx.Connect(ctx, address)
	in.must(err)
	var schema string
	in.must(conn.QueryRow(ctx, `SELECT current_schema() || $1`, pgsql.Beside).Scan(&schema))
	dump, err := os.ReadFile("testdata/nodes-8e65822.sql")
	in.must(err)
	_, err = conn.Exec(ctx, strings.ReplaceAll(string(dump), "public_nodes", schema))
	in.must(err)
	tables := func() (columns map[string]string) {
		in.must(conn.QueryRow(ctx, `SELECT json_object_agg(table_name, columns) FROM (
			SELECT table_name, string_agg(concat_ws(' ', column_name, data_type, is_nullable), ', ' ORDER BY ordinal_position) AS columns
			FROM information_schema.columns WHERE table_schema = $1 GROUP BY table_name) AS tables`, schema).Scan(&columns))
		return columns
	}
	released := tables()
	t.Cleanup(func() {
		defer conn.Close(ctx)
		migrated := tables()
		for name, columns := range released {
			added, kept := strings.CutPrefix(migrated[name], columns)
			if !kept || strings.Contains(added, " NO") {
				t.Errorf("table %s has columns %s, the release needs %s", name, migrated[name], columns)
			}
		}
	})
	return address
}

// Two real nodes start on the last release's schema. What one has accepted, the other one knows,
// also after the first was killed.
func TestAnyNodeAnswers(t *testing.T) {
	if testing.Short() {
		t.Skip("long: several nodes")
	}
	store := natstest.New(t).URL
	first := setUp(t, store)
	shared := []string{"--store", store, "--views", releasedDatabase(first.installation), "--nats", "off"}
	first.run("sms-exempt", "set", "20.00")
	a := first.serve(shared...)
	first.pay()
	second := &shop{installation: install(t)}
	b := second.serve(append(shared, "--secrets", filepath.Join(first.home, "secrets.json"))...)

	// Either node may be the one that pays, and the one that writes the views.
	for i, nodes := range [][2]*shop{{first, second}, {second, first}} {
		nodes[0].run("rails", "sandbox", "next", "fail", "--code", "ACCOUNT_CLOSED")
		request := nodes[1].command(first.waiting(), "request", "--order", fmt.Sprint("o", 1+i), "--amount", "10.00", "--reason", "shipping", "--watch", "-o", "jsonl")
		if out, err := request.CombinedOutput(); err == nil || !bytes.Contains(out, []byte("ACCOUNT_CLOSED")) {
			t.Fatalf("the payout did not meet the fault: %v\n%s", err, out)
		}
		nodes[0].run("projections", "rebuild", "wallet")
		nodes[1].run("projections", "verify", "wallet")
		first.checkBooks()
	}

	token := client.Token(first.token("platform", "reports"))
	at := func(s *service) client.Merchant {
		c, err := client.New(s.url, client.Options{Tokens: token, Patience: hangTimeout})
		first.must(err)
		return c.Merchant("m1")
	}
	ctx := first.waiting()
	e, err := at(a).CreateExport(ctx, types.ExportRequest{What: "payouts", Status: []string{"PAID"}})
	first.must(err)
	first.must(a.cmd.Process.Kill())
	e, err = at(b).AwaitExport(ctx, e.ID)
	first.must(err)
	var file bytes.Buffer
	_, err = at(b).ExportFile(ctx, e, &file)
	if err != nil || e.Manifest.Rows != 1 || !bytes.Contains(file.Bytes(), []byte(first.payouts[0])) {
		t.Fatalf("export %+v: %v\n%s", e, err, &file)
	}
}
