package recovery

import (
	"context"
	"encoding/json"
	"errors"
	"os"
	"strings"
	"testing"
	"time"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/internal/backup"
	"github.com/amends-ledger/amends/internal/backup/continuous"
	"github.com/amends-ledger/amends/internal/books/statementfile"
	"github.com/amends-ledger/amends/internal/config/connection"
	"github.com/amends-ledger/amends/internal/importer"
	"github.com/amends-ledger/amends/rails"
)

// silentBiller has no statement, and publishes that of a day after delay.
type silentBiller struct {
	rails.Biller
	delay time.Duration
}

func (b silentBiller) Ready(day time.Time) time.Time { return day.Add(b.delay) }

func (silentBiller) Bill(context.Context, time.Time) (string, []byte, error) {
	return "", nil, errors.New("unavailable")
}

func TestUploadingFirstReplacesStatements(t *testing.T) {
	const tomorrow = 34 * time.Hour
	for name, test := range map[string]struct {
		origin     *continuous.Origin
		delay      time.Duration
		unresolved int
	}{
		"manual backup":        {nil, tomorrow, 1},
		"earlier point":        {&continuous.Origin{LastActive: backedUp}, tomorrow, 1},
		"strict":               {&continuous.Origin{LastActive: backedUp, UploadedFirst: continuous.Always}, 0, 0},
		"default, unpublished": {&continuous.Origin{LastActive: backedUp, UploadedFirst: continuous.UnlessOverdue}, tomorrow, 0},
		"default, published":   {&continuous.Origin{LastActive: backedUp, UploadedFirst: continuous.UnlessOverdue}, 0, 1},
		"a later loss":         {&continuous.Origin{LastActive: backedUp.Add(-time.Minute), UploadedFirst: continuous.Always}, 0, 1},
	} {
		s, _ := newService(t)
		s.o.Biller = func(string) (rails.Biller, error) { return silentBiller{delay: test.delay}, nil }
		state, err := json.Marshal(backup.State{Restored: test.origin})
		r := &run{o: s.o, session: s.o.Importer}
		err = errors.Join(err, os.WriteFile(s.o.Home.Path("continuous-backup.json"), state, 0o600),
			r.readLedger(t.Context()), r.readOrigin(t.Context()), r.download(t.Context(), connection.Connection{Name: "alipay"}), r.closeStatements())
		if err != nil || len(r.report.Unresolved) != test.unresolved {
			t.Errorf("%s: unresolved %q, error %v; want %d", name, r.report.Unresolved, err, test.unresolved)
		}
	}
}

func TestLineWithOnlyADateMayBeOfAnyTime(t *testing.T) {
	r := &run{state: types.Recovery{Since: &backedUp, StartedAt: &restored}}
	midnight := backedUp.Truncate(24 * time.Hour)
	for at, want := range map[time.Time]bool{midnight: true, midnight.AddDate(0, 0, -1): false, midnight.Add(time.Hour): false, restored: true} {
		if got := r.mayBeInGap(at, time.UTC); got != want {
			t.Errorf("a line of %v is in the gap: %t", at, got)
		}
	}
}

// emptyBiller delivers a file without transactions, or says that the day had none.
type emptyBiller struct {
	silentBiller
	file string
}

func (b emptyBiller) Bill(context.Context, time.Time) (string, []byte, error) {
	if b.file == "" {
		return "", nil, rails.ErrNoBill
	}
	return "day.csv", []byte(b.file), nil
}

func TestMissingStatementIsNoEmptyDay(t *testing.T) {
	paid := types.Event{
		Position: 1, Stream: "merchant-m1", Type: "PayoutPaid", Version: 1, EffectiveAt: &backedUp,
		Data: []byte(`{"payout_no":"P1","rail":"http","money":{"amount":"1.00","currency":"CNY"}}`),
	}
	for name, test := range map[string]struct {
		delay             time.Duration
		log               []types.Event
		file              string
		unresolved, check int
	}{
		"the day is over":     {check: 1},
		"the day is not over": {delay: 24 * time.Hour, unresolved: 1},
		"the ledger has paid": {log: []types.Event{paid}, unresolved: 1},
		"only a header":       {log: []types.Event{paid}, file: "reference,outcome,amount,currency\n", unresolved: 1},
		"a maintenance page":  {file: "<html>Back soon</html>", unresolved: 1},
	} {
		s, _ := newService(t, test.log...)
		s.o.Biller = func(string) (rails.Biller, error) {
			return emptyBiller{silentBiller{delay: test.delay}, test.file}, nil
		}
		s.o.OpenDownload = func(d *statementfile.Download) (*statementfile.Statement, error) {
			return d.Open(importer.Options{Lang: "en", Say: func(key string, _ ...any) string { return key }})
		}
		r := &run{o: s.o, session: s.o.Importer}
		err := errors.Join(r.readLedger(t.Context()), r.download(t.Context(), connection.Connection{Name: "http", Kind: "http"}))
		if err != nil || len(r.report.Unresolved) != test.unresolved || len(r.report.Check) != test.check {
			t.Errorf("%s: unresolved %q, to check %q, error %v", name, r.report.Unresolved, r.report.Check, err)
		}
	}
}

func TestBankWithoutAnyStatementLeavesTheGapUnread(t *testing.T) {
	for kind, want := range map[string]bool{"http": true, "alipay": false} {
		s, _ := newService(t)
		s.o.Biller = func(string) (rails.Biller, error) { return emptyBiller{}, nil }
		r := &run{o: s.o, session: s.o.Importer}
		err := errors.Join(r.readLedger(t.Context()), r.download(t.Context(), connection.Connection{Name: kind, Kind: kind}))
		if err != nil || r.awaitsStatement != want {
			t.Errorf("%s: unread %t, error %v", kind, r.awaitsStatement, err)
		}
	}
}

func TestFileOfOneDayHidesNoOther(t *testing.T) {
	const (
		header   = "reference,outcome,amount,currency,rail_id\n"
		earlier  = "P0BQ7ZK3M5N8R2T4V6X9A,paid,11.00,CNY,r1\n"
		today    = "P0BQ7ZK3M5N8R2T4V6X9B,paid,12.00,CNY,"
		given    = header + today + "f2\n"
		provided = header + earlier + today + "r2\n"
	)
	s, _ := newService(t)
	s.o.OpenDownload = func(d *statementfile.Download) (*statementfile.Statement, error) {
		return d.Open(importer.Options{Lang: "en", Say: func(key string, _ ...any) string { return key }})
	}
	s.o.Biller = func(string) (rails.Biller, error) { return emptyBiller{file: provided}, nil }
	s.o.OpenTable = func(string, importer.Form) (*importer.Table, error) {
		file, err := statementfile.Fetch(t.Context(), statementfile.FetchRequest{Rail: "http", Biller: emptyBiller{file: given}, Day: backedUp})
		if err != nil {
			t.Fatal(err)
		}
		opened, err := s.o.OpenDownload(file)
		return opened.File, err
	}
	r := &run{o: s.o, session: s.o.Importer, request: Request{Statements: []string{"http=today.csv"}}}
	if err := r.readLedger(t.Context()); err != nil {
		t.Fatal(err)
	}
	r.session.Only = "m1"
	r.rails = []connection.Connection{{Name: "http", Kind: "http"}}
	err := errors.Join(r.readStatements(t.Context()), r.closeStatements())
	if err != nil || len(r.payments) != 2 || len(r.payments[0].lines) != 1 {
		t.Errorf("%d payments, report %+v, error %v; want two payments of one line each", len(r.payments), r.report, err)
	}
}

func TestFileDoesNotStandInForAnotherDay(t *testing.T) {
	noDownloads, noSettings := errors.New("no downloads"), errors.New("no settings")
	for _, c := range []struct {
		days       int // from the backup to the file's row
		biller     error
		unresolved int
	}{{0, nil, 0}, {2, nil, 1}, {-1, nil, 1}, {0, noDownloads, 0}, {-1, noDownloads, 1}, {0, noSettings, 0}, {-1, noSettings, 1}} {
		rowAt := backedUp.AddDate(0, 0, c.days)
		s, _ := newService(t)
		s.o.Biller = func(string) (rails.Biller, error) { return silentBiller{}, c.biller }
		s.o.OpenTable = func(string, importer.Form) (*importer.Table, error) {
			given := "reference,outcome,amount,currency,settled_at\nP0BQ7ZK3M5N8R2T4V6X9B,paid,12.00,CNY," + rowAt.Format(time.RFC3339) + "\n"
			file, err := statementfile.Fetch(t.Context(), statementfile.FetchRequest{Rail: "http", Biller: emptyBiller{file: given}, Day: backedUp})
			if err != nil {
				t.Fatal(err)
			}
			opened, err := file.Open(importer.Options{Lang: "en", Say: func(key string, _ ...any) string { return key }})
			return opened.File, err
		}
		r := &run{o: s.o, session: s.o.Importer, request: Request{Statements: []string{"http=today.csv"}}}
		err := r.readLedger(t.Context())
		r.session.Only, r.rails = "m1", []connection.Connection{{Name: "http", Kind: "http"}}
		if errors.Is(c.biller, noSettings) {
			r.rails, r.absent = nil, map[string][]string{"http": {""}}
		}
		err = errors.Join(err, r.readStatements(t.Context()), r.closeStatements())
		if err != nil || len(r.report.Unresolved) != c.unresolved {
			t.Errorf("%+v: unresolved %q, error %v", c, r.report.Unresolved, err)
		}
	}
}

// oneDayBiller has a statement of one day, before it is due.
type oneDayBiller struct {
	silentBiller
	day time.Time
}

func (b oneDayBiller) Bill(_ context.Context, day time.Time) (string, []byte, error) {
	if !day.Equal(b.day) {
		return "", nil, rails.ErrNoBill
	}
	return "day.csv", []byte("reference,outcome,amount,currency\n"), nil
}

func TestBackupJustAfterMidnight(t *testing.T) {
	midnight := backedUp.Truncate(24 * time.Hour)
	since := midnight.Add(clockMargin / 2)
	for has, needsYesterday := range map[time.Time]bool{midnight: false, {}: true} {
		s, _ := newService(t)
		s.o.Biller = func(string) (rails.Biller, error) { return oneDayBiller{silentBiller{delay: 48 * time.Hour}, has}, nil }
		s.o.OpenDownload = func(d *statementfile.Download) (*statementfile.Statement, error) {
			return d.Open(importer.Options{Lang: "en", Say: func(key string, _ ...any) string { return key }})
		}
		r := &run{o: s.o, session: s.o.Importer, state: types.Recovery{Since: &since, StartedAt: &restored}}
		err := errors.Join(r.download(t.Context(), connection.Connection{Name: "http"}), r.closeStatements())
		if err != nil || strings.Contains(strings.Join(r.report.Unresolved, " "), "2026-03-01") != needsYesterday {
			t.Errorf("with the statement of %v: unresolved %q, error %v", has, r.report.Unresolved, err)
		}
	}
}
