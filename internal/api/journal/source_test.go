package journal

import (
	"bytes"
	"database/sql"
	"database/sql/driver"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"
	"github.com/google/uuid"
	"modernc.org/sqlite"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/eventstore"
	"github.com/amends-ledger/amends/internal/dev/test/projtest"
	"github.com/amends-ledger/amends/internal/report/export"
	"github.com/amends-ledger/amends/projections"
	"github.com/amends-ledger/amends/projections/records"
	"github.com/amends-ledger/amends/projections/wallet"
)

// visited counts the calls of the SQL function visit.
var visited int

func TestMain(m *testing.M) {
	sqlite.MustRegisterScalarFunction("visit", 1, func(*sqlite.FunctionContext, []driver.Value) (driver.Value, error) {
		visited++
		return true, nil
	})
	code := m.Run()
	projtest.StopPostgres()
	os.Exit(code)
}

func noError(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

func trialRequest(t *testing.T, f Filter) Request {
	t.Helper()
	chart, err := ParseChart("chart.yaml", nil, "en")
	noError(t, err)
	return Request{What: TrialBalance, Filter: f, Chart: chart, Language: "en", Options: export.Options{Format: export.CSVFormat(false)}}
}

func TestTrialBalanceEqualsEntries(t *testing.T) {
	log := projtest.NewLog()
	story, err := projtest.NewStory(2, log, 3)
	noError(t, err)
	noError(t, story.Play(800))
	merchant := story.Merchants()[1]
	from, to := merchant.At.AddDate(0, 0, -20).Format(time.DateOnly), merchant.At.AddDate(0, 0, -3).Format(time.DateOnly)
	for name, open := range map[string]func(testing.TB) projtest.Opener{"SQLite": projtest.SQLite, "PostgreSQL": projtest.Postgres} {
		t.Run(name, func(t *testing.T) {
			db := open(t)(t, projections.Options{})
			projtest.Run(t, log, db, []*projections.View{wallet.View(), records.View()}, projections.RunnerOptions{})
			tail, _ := log.Tail(t.Context())
			for _, f := range []Filter{{}, {From: from, Currency: "CNY"}, {To: to}, {Merchant: merchant.ID, From: from, To: to}} {
				var got, want bytes.Buffer
				q := trialRequest(t, f)
				summed, err := q.Write(t.Context(), db, tail, &got)
				noError(t, err)
				single, err := q.write(&want, q.entries(t.Context(), db, tail))
				noError(t, err)
				if diff := cmp.Diff(want.String(), got.String()) + cmp.Diff(single, summed); diff != "" || len(summed.Sum) == 0 {
					t.Errorf("%+v: sums %v\n%s", f, summed.Sum, diff)
				}
			}
		})
	}
}

func TestTrialBalanceReadsFewRows(t *testing.T) {
	if small, large := trialVisits(t, 2), trialVisits(t, 20); small == 0 || large != small {
		t.Errorf("%d rows are read, and %d with ten times the payouts and merchants", small, large)
	}
}

// trialVisits counts the rows that one merchant's trial balance of November reads, where n merchants
// have n payouts in each of three months.
func trialVisits(t *testing.T, n int) int {
	log := projtest.NewLog()
	add := func(merchant int, month time.Month, e domain.Event) {
		at, stream := time.Date(2026, month, 5, 0, 0, 0, 0, time.UTC), domain.MerchantStream(fmt.Sprint("m", merchant))
		meta := domain.Meta{ID: uuid.New(), Key: "k", Actor: domain.Actor{Role: domain.RolePlatform}, EffectiveAt: at, RecordedAt: at}
		s, err := domain.Encode(e, meta, 0, 1)
		noError(t, err)
		head, _ := log.Head(t.Context(), stream)
		_, err = log.Append(t.Context(), eventstore.Write{Stream: stream, Expect: eventstore.At(head), Events: []eventstore.Event{{
			ID: meta.ID, Type: s.Type, Version: s.Version, RecordedAt: at, Data: s.Data, Meta: s.Meta,
		}}})
		noError(t, err)
	}
	for month := time.October; month <= time.December; month++ {
		for i := range n * n {
			no, m := fmt.Sprint("P", log.Len()), money(100, "CNY")
			add(i%n, month, domain.WalletCredited{Money: m, Reference: no})
			add(i%n, month, domain.PayoutRequested{Payout: no, PayoutTerms: domain.PayoutTerms{Money: m}})
			add(i%n, month, domain.PayoutPaid{Payout: no, Money: m, Rail: "bank"})
		}
	}
	// Each query is repeated on temporary views that count their rows.
	path := filepath.Join(t.TempDir(), "views.db")
	raw, err := sql.Open("sqlite", path)
	noError(t, err)
	defer raw.Close()
	raw.SetMaxOpenConns(1)
	db, err := projections.OpenSQLite(path, projections.Options{Query: func(query string, args []any) {
		_, err := raw.Exec("SELECT count(*) FROM ("+query+")", args...)
		noError(t, err)
	}})
	noError(t, err)
	defer db.Close()
	projtest.Run(t, log, db, []*projections.View{wallet.View()}, projections.RunnerOptions{})
	for _, s := range wallet.View().Tables {
		_, err := raw.Exec(fmt.Sprintf("CREATE TEMP VIEW %[1]s AS SELECT * FROM main.%[1]s WHERE visit(%s)", s.Name, s.Key[len(s.Key)-1]))
		noError(t, err)
	}
	visited = 0
	tail, _ := log.Tail(t.Context())
	_, err = trialRequest(t, Filter{Merchant: "m1", From: november.From, To: november.To}).Write(t.Context(), db, tail, io.Discard)
	noError(t, err)
	return visited
}
