package exporttest

import (
	"context"
	"errors"
	"io"
	"net/url"
	"path/filepath"
	"strings"
	"testing"

	"github.com/jackc/pgx/v5"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/eventstore"
	"github.com/amends-ledger/amends/internal/dev/test/projtest"
	"github.com/amends-ledger/amends/internal/report/export"
	"github.com/amends-ledger/amends/internal/report/export/parquet"
	"github.com/amends-ledger/amends/projections"
	"github.com/amends-ledger/amends/projections/quota"
	"github.com/amends-ledger/amends/projections/records"
	"github.com/amends-ledger/amends/projections/wallet"
)

// shop is a story that is told in part, its views in a file, and what was exported.
type shop struct {
	log   *projtest.Log
	story *projtest.Story
	db    *projections.DB
	dir   string
}

func openShop(t *testing.T) *shop {
	t.Helper()
	s := &shop{log: projtest.NewLog(), dir: t.TempDir()}
	var err error
	if s.story, err = projtest.NewStory(9, s.log, 3); err != nil {
		t.Fatal(err)
	}
	s.db = projtest.SQLite(t)(t, projections.Options{})
	if err := errors.Join(s.story.Play(900), s.story.PlayMisdirected()); err != nil { // last, or random commands would change it
		t.Fatal(err)
	}
	s.play(t, 0)
	return s
}

func (s *shop) play(t *testing.T, commands int) {
	t.Helper()
	if err := s.story.Play(commands); err != nil {
		t.Fatal(err)
	}
	projtest.Run(t, s.log, s.db, allViews(), projections.RunnerOptions{})
}

func (s *shop) export(t *testing.T, name string, format export.Format, write func(io.Writer, export.Options) (export.Manifest, error)) export.Manifest {
	t.Helper()
	m, err := export.File(filepath.Join(s.dir, name), func(w io.Writer) (export.Manifest, error) { return write(w, export.Options{Format: format}) })
	if err != nil {
		t.Fatal(err)
	}
	return m
}

func (s *shop) payouts(t *testing.T, after eventstore.Position) func(io.Writer, export.Options) (export.Manifest, error) {
	return func(w io.Writer, o export.Options) (export.Manifest, error) {
		if s.story != nil {
			o.Promises = s.promises
		}
		return export.Payouts(t.Context(), s.db, w, records.Filter{After: after}, o)
	}
}

// promises asks the story's state, as the API asks the ledger's.
func (s *shop) promises(rows []records.Record) (map[string]domain.PromiseSummary, error) {
	all := map[string]domain.PromiseSummary{}
	for _, m := range s.story.Merchants() {
		for _, r := range rows {
			if p := m.Payouts[r.Payout]; p != nil {
				all[r.Payout] = m.PromiseOf(p).Summary(m.At)
			}
		}
	}
	return all, nil
}

// files exports what the page's queries read, and tells the manifest of the payouts.
func (s *shop) files(t *testing.T) export.Manifest {
	t.Helper()
	ctx := t.Context()
	s.export(t, "wallet.parquet", parquet.Format(), func(w io.Writer, o export.Options) (export.Manifest, error) {
		return export.Wallet(ctx, s.db, w, wallet.EntryFilter{}, o)
	})
	s.export(t, "quota.parquet", parquet.Format(), func(w io.Writer, o export.Options) (export.Manifest, error) {
		return export.Quota(ctx, s.db, w, quota.UseFilter{}, o)
	})
	s.export(t, "events.parquet", parquet.Format(), func(w io.Writer, o export.Options) (export.Manifest, error) {
		return export.Events(ctx, s.log, w, export.EventFilter{}, o)
	})
	s.export(t, "payouts.csv", export.CSVFormat(false), s.payouts(t, 0))
	return s.export(t, "payouts.parquet", parquet.Format(), s.payouts(t, 0))
}

// server is the views in PostgreSQL, and a user who may read them.
type server struct {
	views   *projections.DB
	owner   *pgx.Conn
	analyst string // address
	schema  string
}

// openServer builds the views and runs the page's set-up for a user who reads them.
func openServer(t *testing.T, log *projtest.Log) *server {
	t.Helper()
	dsn := projtest.PostgresURL(t)
	ctx := t.Context()
	u, err := url.Parse(dsn)
	if err != nil {
		t.Fatal(err)
	}
	s := &server{schema: u.Query().Get("search_path")}
	role := s.schema + "_analyst"
	if s.views, err = projections.OpenPostgres(ctx, dsn, projections.Options{}); err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { s.views.Close() })
	projtest.Run(t, log, s.views, allViews(), projections.RunnerOptions{})
	if s.owner, err = pgx.Connect(ctx, dsn); err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() {
		s.owner.Exec(context.Background(), "DROP OWNED BY "+role+" CASCADE; DROP ROLE "+role)
		s.owner.Close(context.Background())
	})
	setup := strings.NewReplacer("LOGIN", "LOGIN PASSWORD 'analyst'", "SCHEMA amends", "SCHEMA "+s.schema, "analyst;", role+";", "ROLE analyst", "ROLE "+role)
	for _, block := range blocks(t, "postgres-setup") {
		if _, err := s.owner.Exec(ctx, setup.Replace(block)); err != nil {
			t.Fatalf("%s: %v", block, err)
		}
	}
	u.User = url.UserPassword(role, "analyst")
	q := u.Query()
	q.Del("search_path")
	q.Del("application_name")
	q.Set("options", "-csearch_path="+s.schema) // as every driver understands it
	u.RawQuery = strings.ReplaceAll(q.Encode(), "+", "%20")
	s.analyst = u.String()
	return s
}

// ask asks as the analyst.
func (s *server) ask(t *testing.T, queries ...string) (all []answer) {
	t.Helper()
	conn, err := pgx.Connect(t.Context(), s.analyst)
	if err != nil {
		t.Fatal(err)
	}
	defer conn.Close(context.Background())
	for _, query := range queries {
		results, err := conn.PgConn().Exec(t.Context(), query).ReadAll()
		if err != nil {
			t.Fatalf("%s: %v", query, err)
		}
		var a answer
		for _, f := range results[0].FieldDescriptions {
			a.Columns = append(a.Columns, f.Name)
		}
		for _, row := range results[0].Rows {
			texts := make([]string, len(row))
			for i, v := range row {
				texts[i] = string(v)
			}
			a.Rows = append(a.Rows, texts)
		}
		all = append(all, a)
	}
	return all
}
