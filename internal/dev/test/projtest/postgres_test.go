package projtest_test

import (
	"context"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/dev/test/projtest"
	"github.com/amends-ledger/amends/projections"
	"github.com/amends-ledger/amends/projections/exposure"
	"github.com/amends-ledger/amends/projections/quota"
	"github.com/amends-ledger/amends/projections/records"
	"github.com/amends-ledger/amends/projections/refusals"
	"github.com/amends-ledger/amends/projections/statistics"
	"github.com/amends-ledger/amends/projections/wallet"
)

func TestPostgresIncremental(t *testing.T) {
	if testing.Short() {
		t.Skip("long: starts PostgreSQL")
	}
	projtest.Postgres(t) // skip before the story is told
	log, _ := story(t, 1, 3, 1000)
	projtest.Incremental(t, log, views(), projtest.Postgres, 1)
}

// The same queries, the same pages, the same cursors.
func TestPostgresAnswersAsSQLite(t *testing.T) {
	if testing.Short() {
		t.Skip("long: starts PostgreSQL")
	}
	postgres := projtest.Postgres(t)(t, projections.Options{})
	log, s := story(t, 2, 3, 800)
	sqlite := projtest.SQLite(t)(t, projections.Options{})
	projtest.Run(t, log, postgres, views(), projections.RunnerOptions{})
	projtest.Run(t, log, sqlite, views(), projections.RunnerOptions{})
	merchant := s.Merchants()[1].ID
	at := s.Merchants()[1].At
	for _, f := range []records.Filter{
		{},
		{Merchant: merchant},
		{From: at.AddDate(0, 0, -20), To: at.AddDate(0, 0, -5)},
		{LocalFrom: "2024-03-30T00:00:00", LocalTo: "2024-04-02T12:00:00"},
		{Statuses: []string{"PAID", "REFUSED"}, Reasons: []string{"quality"}},
		{Agent: "=bob", MinAmount: 5_00, MaxAmount: 50_00},
		{Search: "o-7"},
		{Search: "=1+1"},
		{After: 1000, Currency: "CNY", Entries: []string{"batch", "cli"}},
		{FailureCodes: []string{"QUOTA_EXCEEDED"}},
		{External: "claim 9", RequestedBy: "agent/ann"},
		{Order: "o-3"},
		{Customer: "cu-o-3"},
	} {
		same(t, "records", sqlite, postgres, func(db *projections.DB, o projections.PageOptions) (projections.Page[records.Record], error) {
			return records.Find(t.Context(), db, f, o)
		})
	}
	for _, m := range []string{"", merchant} {
		same(t, "balances", sqlite, postgres, func(db *projections.DB, o projections.PageOptions) (projections.Page[wallet.Balance], error) {
			return wallet.Balances(t.Context(), db, m, o)
		})
		same(t, "entries", sqlite, postgres, func(db *projections.DB, o projections.PageOptions) (projections.Page[wallet.Entry], error) {
			return wallet.Entries(t.Context(), db, wallet.EntryFilter{Merchant: m, Kinds: []string{wallet.Hold, wallet.Pay}, From: at.AddDate(0, 0, -30)}, o)
		})
		same(t, "holds", sqlite, postgres, func(db *projections.DB, o projections.PageOptions) (projections.Page[wallet.Reservation], error) {
			return wallet.Holds(t.Context(), db, m, o)
		})
		same(t, "arrears", sqlite, postgres, func(db *projections.DB, o projections.PageOptions) (projections.Page[wallet.Debt], error) {
			return wallet.Arrears(t.Context(), db, m, o)
		})
		same(t, "standings", sqlite, postgres, func(db *projections.DB, o projections.PageOptions) (projections.Page[quota.Standing], error) {
			return quota.Standings(t.Context(), db, quota.Filter{Merchant: m, Agents: true, Present: true}, at, o)
		})
		same(t, "uses", sqlite, postgres, func(db *projections.DB, o projections.PageOptions) (projections.Page[quota.Use], error) {
			return quota.Uses(t.Context(), db, quota.UseFilter{Merchant: m, Kind: quota.Daily, From: "2024-03-29", To: "2024-05-01"}, o)
		})
	}
	for _, m := range []string{"", merchant} {
		same(t, "orders", sqlite, postgres, func(db *projections.DB, o projections.PageOptions) (projections.Page[exposure.Order], error) {
			return exposure.Orders(t.Context(), db, exposure.Filter{Merchant: m, Over: m == ""}, o)
		})
		same(t, "refusals", sqlite, postgres, func(db *projections.DB, o projections.PageOptions) (projections.Page[refusals.Count], error) {
			return refusals.Daily(t.Context(), db, refusals.Filter{Merchant: m, From: "2024-04-01"}, o)
		})
		same(t, "rules", sqlite, postgres, func(db *projections.DB, o projections.PageOptions) (projections.Page[refusals.Total], error) {
			rows, asOf, err := refusals.ByRule(t.Context(), db, refusals.Filter{Merchant: m})
			return projections.Page[refusals.Total]{Rows: rows, AsOf: asOf}, err
		})
		for _, by := range []string{statistics.ByDay, statistics.ByReason, statistics.ByRequester, statistics.ByMerchant} {
			same(t, "statistics by "+by, sqlite, postgres, func(db *projections.DB, o projections.PageOptions) (projections.Page[statistics.Day], error) {
				rows, asOf, err := statistics.Sum(t.Context(), db, statistics.Filter{Merchant: m}, by)
				return projections.Page[statistics.Day]{Rows: rows, AsOf: asOf}, err
			})
		}
	}
	for no := range s.Merchants()[1].Payouts {
		one, err1 := records.Show(t.Context(), sqlite, merchant, no)
		two, err2 := records.Show(t.Context(), postgres, merchant, no)
		if diff := cmp.Diff(one, two); diff != "" || err1 != nil || err2 != nil {
			t.Errorf("payout %s: %v, %v\n%s", no, err1, err2, diff)
		}
	}
}

// same walks through both lists page by page.
func same[R any](t *testing.T, what string, sqlite, postgres *projections.DB, list func(*projections.DB, projections.PageOptions) (projections.Page[R], error)) {
	t.Helper()
	rows := 0
	for o := (projections.PageOptions{Limit: 13}); ; {
		one, err := list(sqlite, o)
		if err != nil {
			t.Fatalf("%s on SQLite: %v", what, err)
		}
		two, err := list(postgres, o)
		if err != nil {
			t.Fatalf("%s on PostgreSQL: %v", what, err)
		}
		if diff := cmp.Diff(one, two); diff != "" {
			t.Fatalf("%s (-SQLite +PostgreSQL):\n%s", what, diff)
		}
		rows += len(one.Rows)
		if o.Cursor = one.Next; o.Cursor == "" {
			break
		}
	}
	if rows == 0 {
		t.Logf("%s: no rows", what)
	}
}

// A server that cuts its connections stops nothing for good.
func TestPostgresConnectionLoss(t *testing.T) {
	if testing.Short() {
		t.Skip("long: starts PostgreSQL")
	}
	db := projtest.Postgres(t)(t, projections.Options{})
	log, s := story(t, 3, 2, 100)
	r, stop := projtest.Start(t, log, db, views(), projections.RunnerOptions{Gather: -1, Batch: 5})
	ctx, cancel := context.WithTimeout(t.Context(), time.Minute)
	defer cancel()
	for range 4 {
		if err := s.Play(30); err != nil {
			t.Fatal(err)
		}
		projtest.CutPostgres(t)
	}
	tail, _ := log.Tail(ctx)
	if err := r.WaitFor(ctx, tail); err != nil {
		t.Fatal(err)
	}
	stop()
	projtest.Same(t, log, db, views())
}

// What analysts' tools see: amounts with their decimal point, times as times.
func TestPostgresReports(t *testing.T) {
	if testing.Short() {
		t.Skip("long: starts PostgreSQL")
	}
	db := projtest.Postgres(t)(t, projections.Options{})
	log, _ := story(t, 2, 3, 400)
	projtest.Run(t, log, db, views(), projections.RunnerOptions{})
	type line struct{ Payout, Amount, Total, RequestedAt, PaidAt string }
	err := db.Read(t.Context(), records.Name, func(r *projections.Reader) error {
		for _, v := range views() {
			for _, s := range v.Tables {
				rows, err := r.Count(s.Name)
				reported, err2 := r.Count(s.Name + "_report")
				if err != nil || err2 != nil || rows != reported {
					t.Errorf("%s has %d rows, its report %d; %v, %v", s.Name, rows, reported, err, err2)
				}
			}
		}
		lines := map[string]line{}
		for l, err := range projections.Select(r, func(l *line) []any { return []any{&l.Payout, &l.Amount, &l.Total, &l.RequestedAt, &l.PaidAt} },
			"SELECT payout_no, amount::text, coalesce(order_total::text, ''), to_char(requested_at AT TIME ZONE 'UTC', 'YYYY-MM-DD HH24:MI:SS.US'),"+
				" coalesce(to_char(paid_at AT TIME ZONE 'UTC', 'YYYY-MM-DD HH24:MI:SS.US'), '') FROM records_payouts_report") {
			if err != nil {
				return err
			}
			lines[l.Payout] = l
		}
		_, err := records.Each(t.Context(), db, records.Filter{}, func(rec records.Record) error {
			at := func(i projections.Instant) string {
				if i == 0 {
					return ""
				}
				return i.Time().Format("2006-01-02 15:04:05.000000")
			}
			want := line{rec.Payout, domain.Money{Minor: rec.Amount, Currency: domain.Currency(rec.Currency)}.Amount(), "", at(rec.RequestedAt), at(rec.PaidAt)}
			if rec.OrderTotal.Valid {
				want.Total = domain.Money{Minor: rec.OrderTotal.V, Currency: domain.Currency(rec.Currency)}.Amount()
			}
			if lines[rec.Payout] != want {
				t.Errorf("report has %+v, want %+v", lines[rec.Payout], want)
			}
			return nil
		})
		for currency, want := range map[string]string{"CNY": "12.34", "JPY": "1234", "KWD": "1.234", "CLF": "0.1234"} {
			var got []string
			got, err2 := projections.Collect(projections.Select(r, func(s *string) []any { return []any{s} },
				"SELECT ("+projections.ReportAmount("n")+")::text FROM (SELECT 1234::bigint AS n, ?::text AS currency) AS x", currency))
			if err2 != nil || len(got) != 1 || got[0] != want {
				t.Errorf("1234 minor units of %s are %v (%v), want %s", currency, got, err2, want)
			}
		}
		return err
	})
	if err != nil {
		t.Fatal(err)
	}
}

func TestPostgresKill(t *testing.T) {
	if testing.Short() {
		t.Skip("long: starts PostgreSQL")
	}
	projtest.Postgres(t)
	log, _ := story(t, 7, 1, 150)
	projtest.Kill(t, log, views(), projtest.Postgres, 7, kills(1))
}

func TestPostgresKillRebuild(t *testing.T) {
	if testing.Short() {
		t.Skip("long: kills processes")
	}
	projtest.Postgres(t)
	log, _ := story(t, 8, 1, 120)
	for n, v := range views() {
		t.Run(v.Name, func(t *testing.T) { projtest.KillRebuild(t, log, v, projtest.Postgres, uint64(n), kills(1)) })
	}
}

// Who reads for long holds up a rebuild, but neither other readers nor the tail.
func TestPostgresRebuildBesideALongReader(t *testing.T) {
	if testing.Short() {
		t.Skip("long: starts PostgreSQL")
	}
	db := projtest.Postgres(t)(t, projections.Options{})
	log, s := story(t, 8, 1, 120)
	r, stop := projtest.Start(t, log, db, views(), projections.RunnerOptions{})
	ctx, cancel := context.WithTimeout(t.Context(), time.Minute)
	defer cancel()
	tail, _ := log.Tail(ctx)
	if err := r.WaitFor(ctx, tail); err != nil {
		t.Fatal(err)
	}
	rebuilt := make(chan error, 1)
	err := db.Read(ctx, records.Name, func(reader *projections.Reader) error {
		if _, err := reader.Count("records_payouts"); err != nil {
			return err
		}
		go func() { rebuilt <- r.Rebuild(ctx, records.Name) }()
		for began := time.Now(); time.Since(began) < 2*time.Second; {
			if err := s.Play(1); err != nil {
				return err
			}
			tail, _ := log.Tail(ctx)
			if err := r.WaitFor(ctx, tail); err != nil {
				return err
			}
			if _, err := records.Find(ctx, db, records.Filter{}, projections.PageOptions{}); err != nil {
				return err
			}
		}
		select {
		case err := <-rebuilt:
			t.Errorf("the rebuild took over under a reader: %v", err)
		default:
		}
		return nil
	})
	if err != nil {
		t.Fatal(err)
	}
	if err := <-rebuilt; err != nil {
		t.Fatal(err)
	}
	tail, _ = log.Tail(ctx)
	if err := r.WaitFor(ctx, tail); err != nil {
		t.Fatal(err)
	}
	stop()
	projtest.Same(t, log, db, views())
}
