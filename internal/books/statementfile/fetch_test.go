package statementfile_test

import (
	"context"
	"errors"
	"fmt"
	"testing"
	"time"

	"github.com/amends-ledger/amends/internal/books/statementfile"
	"github.com/amends-ledger/amends/internal/importer"
	"github.com/amends-ledger/amends/rails"
)

// provider has the statement of 1 December, whose days are China's.
type provider struct {
	text string
	err  error
}

func (provider) Ready(day time.Time) time.Time {
	return day.Add(26 * time.Hour).In(time.FixedZone("", 8*60*60))
}

func (p provider) Bill(context.Context, time.Time) (string, []byte, error) {
	return "bills/day.csv", []byte(p.text), p.err
}

func (b *books) fetch(p provider, day int, skip bool) (*statementfile.Download, error) {
	return statementfile.Fetch(b.Context(), statementfile.FetchRequest{
		Rail: "sandbox", Biller: p, Day: time.Date(2026, 12, day, 0, 0, 0, 0, time.UTC), SkipReconciled: skip, Now: b.clock.Now(),
		Ledger: func(fn func(*statementfile.Session) error) error { return fn(&statementfile.Session{Client: b.client}) },
	})
}

func TestFetch(t *testing.T) {
	t.Parallel()
	b := openBooks(t, 2)
	b.pay("m1", "m2")
	fails := func(p provider, day int, skip bool, want string) {
		t.Helper()
		if _, err := b.fetch(p, day, skip); fmt.Sprint(err) != want {
			t.Errorf("day %d: got %v, want %s", day, err, want)
		}
	}
	none, down := provider{err: rails.ErrNoBill}, provider{err: errors.New("down")}
	fails(none, 1, false, "sandbox: the statement is late: the provider has none, but the ledger paid that day (payouts: 2)")
	fails(none, 2, false, rails.ErrNoBill.Error())
	fails(down, 2, true, "sandbox: down")

	importDay := func(lines, want string) {
		t.Helper()
		download := must(b.fetch(provider{text: "reference,outcome,amount\n" + lines}, 1, true))
		u := &upload{Statement: *must(download.Open(importer.Options{Lang: "en", Say: sayKey}))}
		defer u.File.Close()
		b.expect(u, want)
	}
	importDay(b.names[1]+",paid,5.00\n", "m1 $1 AGREES; m2 $2 BREAK MISSING_THERE")
	if got := fmt.Sprint(b.periods("m2"), " ", b.files()[0].Name); got != "[12-01 00 to 12-02 00] day.csv" {
		t.Errorf("period and file: %s", got)
	}
	fails(none, 1, false, rails.ErrNoBill.Error())
	fails(down, 1, true, "sandbox: down") // the day was not over at the import

	b.clock.Advance(72 * time.Hour)
	importDay(b.names[3]+",paid,5.00\nX-1,paid,1.00\n", "X-1 BREAK MISSING_HERE; m2 $2 AGREES")
	fails(down, 1, true, statementfile.ErrReconciled.Error())
	fails(down, 1, false, "sandbox: down")
	fails(down, 0, true, "sandbox: down")
	fails(down, 2, true, "sandbox: down")
}

func TestFetchedDaysCoverOnlyThemselves(t *testing.T) {
	t.Parallel()
	b := openBooks(t, 1)
	b.pay("m1")
	const header = "交易日期,摘要,借方发生额,贷方发生额,余额\n"
	importDay := func(day int, rows, want string) {
		t.Helper()
		download := must(b.fetch(provider{text: header + rows}, day, false))
		u := &upload{Statement: *must(download.Open(importer.Options{Lang: "en", Say: sayKey}))}
		defer u.File.Close()
		b.expect(u, want)
	}
	quiet := func(day int) {
		t.Helper()
		if _, err := b.fetch(provider{err: rails.ErrNoBill}, day, false); !errors.Is(err, rails.ErrNoBill) {
			t.Fatal(err)
		}
	}
	ends := func(want string) {
		t.Helper()
		if got := must(b.client.BankReconciliation(b.Context(), "2026-12-03", "CNY")).StatementsEnd; got != want {
			t.Errorf("the statements end on %q, want %q", got, want)
		}
	}
	quiet(2) // too early to tell
	b.clock.Advance(96 * time.Hour)
	importDay(1, "2026-12-01,"+b.names[1]+",5.00,,95.00\n", "m1 $1 AGREES")
	ends("2026-12-01")
	quiet(2)
	ends("2026-12-02")
	importDay(3, "", "")
	ends("")
}
