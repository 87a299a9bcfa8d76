package projtest_test

import (
	"strings"
	"testing"

	"github.com/amends-ledger/amends/internal/dev/test/projtest"
	"github.com/amends-ledger/amends/projections"
	"github.com/amends-ledger/amends/projections/records"
	"github.com/amends-ledger/amends/projections/statistics"
	"github.com/amends-ledger/amends/projections/wallet"
)

// A day or month of records and of wallets is that of the statistics: for merchants in
// different zones, that move from one to another, in weeks in which clocks change.
func TestDaysAreTheMerchants(t *testing.T) {
	log, s := story(t, 11, 4, 1500)
	db := projtest.SQLite(t)(t, projections.Options{})
	projtest.Run(t, log, db, views(), projections.RunnerOptions{})
	for _, merchant := range []string{"", s.Merchants()[0].ID} {
		counted, _, err := statistics.Sum(t.Context(), db, statistics.Filter{Merchant: merchant}, statistics.ByDay)
		if err != nil || len(counted) < 10 {
			t.Fatal(len(counted), err)
		}
		days, months := map[string]int64{}, map[string]int64{}
		for _, d := range counted {
			n := d.Accepted.Count + d.Refused.Count
			days[d.Day] += n
			months[d.Day[:7]] += n
		}
		check := func(text projections.SpanText, want int64) {
			span, err := text.Read()
			if err != nil {
				t.Fatal(err)
			}
			f := records.Filter{Merchant: merchant}
			f.During(span)
			got := int64(0)
			if _, err := records.Each(t.Context(), db, f, func(records.Record) error { got++; return nil }); err != nil {
				t.Fatal(err)
			}
			if got != want {
				t.Errorf("merchant %q, %+v: %d records, the statistics count %d", merchant, text, got, want)
			}
		}
		for day, n := range days {
			check(projections.SpanText{Day: day}, n)
		}
		for month, n := range months {
			check(projections.SpanText{Month: month}, n)
		}
	}
	holds, entries := int64(0), int64(0)
	for _, month := range []string{"2024-03", "2024-04"} {
		span, _ := projections.SpanText{Month: month}.Read()
		f := wallet.EntryFilter{Kinds: []string{wallet.Hold}}
		f.During(span)
		if _, err := wallet.EachEntry(t.Context(), db, f, func(wallet.Entry) error { entries++; return nil }); err != nil {
			t.Fatal(err)
		}
		first, last, _ := projections.SpanText{Month: month}.Days()
		rows, _, err := statistics.Sum(t.Context(), db, statistics.Filter{From: first, To: last}, statistics.ByDay)
		if err != nil {
			t.Fatal(err)
		}
		for _, r := range rows {
			holds += r.Accepted.Count
		}
	}
	if holds != entries || holds == 0 {
		t.Errorf("%d payouts were accepted, wallets have %d holds of those months", holds, entries)
	}
}

// plan is how an engine finds the rows of a list of one month.
func plan(t *testing.T, db *projections.DB, explain, table, column, offset, order, merchant string) string {
	t.Helper()
	span, err := projections.SpanText{Month: "2024-04"}.Read()
	if err != nil {
		t.Fatal(err)
	}
	var w projections.Where
	w.Is("merchant", merchant)
	w.Within(column, offset, span)
	var text []string
	err = db.Read(t.Context(), records.Name, func(r *projections.Reader) error {
		lines, err := projections.Collect(projections.Select(r, func(p *planLine) []any { return p.fields(explain) },
			explain+" SELECT position FROM "+table+w.String()+" ORDER BY "+order+" LIMIT 50", w.Args...))
		for _, l := range lines {
			text = append(text, l.text)
		}
		return err
	})
	if err != nil {
		t.Fatal(err)
	}
	return strings.Join(text, "\n")
}

type planLine struct {
	id, parent, unused int64
	text               string
}

// fields are the columns that an engine's plan has.
func (p *planLine) fields(explain string) []any {
	if explain == "EXPLAIN" {
		return []any{&p.text}
	}
	return []any{&p.id, &p.parent, &p.unused, &p.text}
}

// A month is found by an index, and not by reading all there is.
func TestMonthsHaveAnIndex(t *testing.T) {
	log, s := story(t, 12, 3, 600)
	lists := []struct{ table, column, order string }{
		{"records_payouts", "requested_at", "requested_at DESC, requested_position DESC"},
		{"wallet_entries", "effective_at", "merchant DESC, effective_at DESC, position DESC"},
	}
	t.Run("SQLite", func(t *testing.T) {
		db := projtest.SQLite(t)(t, projections.Options{})
		projtest.Run(t, log, db, views(), projections.RunnerOptions{})
		for _, l := range lists {
			got := plan(t, db, "EXPLAIN QUERY PLAN", l.table, l.column, "utc_offset", l.order, s.Merchants()[0].ID)
			if !strings.Contains(got, "merchant=? AND "+l.column+">? AND "+l.column+"<?") || strings.Contains(got, "TEMP B-TREE") {
				t.Errorf("%s: %s", l.table, got)
			}
		}
		if got := plan(t, db, "EXPLAIN QUERY PLAN", lists[0].table, lists[0].column, "utc_offset", lists[0].order, ""); !strings.Contains(got, "requested_at>? AND requested_at<?") {
			t.Errorf("of all merchants: %s", got)
		}
	})
	t.Run("PostgreSQL", func(t *testing.T) {
		db := projtest.Postgres(t)(t, projections.Options{})
		projtest.Run(t, log, db, views(), projections.RunnerOptions{})
		for _, l := range lists {
			got := plan(t, db, "EXPLAIN", l.table, l.column, "utc_offset", l.order, s.Merchants()[0].ID)
			if !strings.Contains(got, "Index Cond") || !strings.Contains(got, l.column+" >=") {
				t.Errorf("%s: %s", l.table, got)
			}
		}
	})
}
