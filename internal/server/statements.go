package server

import (
	"context"
	"errors"
	"fmt"
	"log/slog"
	"net/http"
	"runtime/debug"
	"time"

	"github.com/amends-ledger/amends/client"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/books/statementfile"
	"github.com/amends-ledger/amends/internal/config/connection"
	"github.com/amends-ledger/amends/internal/config/datadir"
	"github.com/amends-ledger/amends/internal/eventlog/follow"
	"github.com/amends-ledger/amends/internal/health/conditions"
	"github.com/amends-ledger/amends/internal/importer"
	"github.com/amends-ledger/amends/internal/network/inprocess"
	"github.com/amends-ledger/amends/internal/text/texts"
	"github.com/amends-ledger/amends/internal/workflow"
	"github.com/amends-ledger/amends/rails"
	"github.com/amends-ledger/amends/rails/bank"
)

// importTimeout limits one day's download and import, so that a hung one does not block the next.
const importTimeout = 30 * time.Minute

// fetchStatements starts the job that imports each rail's daily statement, on one node of a cluster.
// api is the handler for whoever has the data directory.
func (o *Options) fetchStatements(s *Service, api http.Handler) error {
	billers := o.billers(s)
	if len(billers) == 0 {
		return nil
	}
	asJob := http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		api.ServeHTTP(w, r.WithContext(workflow.WithJob(r.Context(), "statements")))
	})
	c, err := client.New("http://localhost", client.Options{
		Transport: &inprocess.Transport{Handler: asJob, Log: slog.Default()}, Patience: importTimeout, TryTimeout: importTimeout, Tries: 1, MaxAnswer: 1 << 30,
	})
	if err != nil {
		return err
	}
	daily := dailyStatements{home: s.Home, billers: billers, banks: banks(s), now: s.Time.Now, session: &statementfile.Session{Client: c, Own: true, Actor: domain.Actor{Role: domain.RolePlatform}}}
	s.StartOne("statements", s.AfterRecovery(func(ctx context.Context) error {
		fetcher := connection.BillFetcher{
			Billers: billers, Import: daily.importDay, Clock: s.Time, Log: slog.Default(), Recheck: s.conditions.Recheck(conditions.StatementMissing),
			Done: connection.BillsDone(s.Home.Cursors()), Missing: s.Cursor(s.Home, connection.MissingBillsCursor),
		}
		if s.ClockWatch != nil {
			fetcher.AwaitClock = func(ctx context.Context) error { return s.ClockWatch.Await(ctx, 0) }
		}
		if s.Members != nil {
			fetcher.SharedDone = func(rail string) follow.Keeper { return s.Cursor(s.Home, "statements-"+rail) }
		}
		fetcher.Run(ctx)
		return ctx.Err()
	}))
	return nil
}

// billers are the rails that offer statements, by name: the connected ones and a program's own.
func (o *Options) billers(s *Service) map[string]rails.Biller {
	all := map[string]rails.Biller{}
	add := func(rail rails.Rail) {
		if biller, ok := rails.As[rails.Biller](rail); ok {
			all[rail.Name()] = s.Calls.Bills(rail.Name(), biller)
		}
	}
	if o.Open.Rail != nil {
		add(o.Open.Rail)
	}
	known, _ := s.Settings.All(connection.Rails) // the node has reported what cannot be read or opened
	for _, c := range known {
		if rail, err := c.Open(nil); err == nil {
			add(rail)
		}
	}
	return all
}

func banks(s *Service) map[string]bool {
	all := map[string]bool{}
	known, _ := s.Settings.All(connection.Rails) // as in billers
	for _, c := range known {
		all[c.Name] = c.Kind == bank.Name
	}
	return all
}

// dailyStatements imports fetched statements for all merchants.
type dailyStatements struct {
	home    datadir.Home
	billers map[string]rails.Biller
	banks   map[string]bool // the rails for which statements are optional
	session *statementfile.Session
	now     func() time.Time
}

func (d dailyStatements) importDay(ctx context.Context, rail, date string, retry bool) (err error) {
	defer func() {
		if cause := recover(); cause != nil { // a provider's file must not stop the payouts
			slog.Error("statements: panic", "rail", rail, "day", date, "panic", cause, "stack", string(debug.Stack()))
			err = fmt.Errorf("the import failed: %v", cause)
		}
	}()
	ctx, cancel := context.WithTimeout(ctx, importTimeout)
	defer cancel()
	day, err := time.Parse(time.DateOnly, date)
	if err != nil {
		return err
	}
	download, err := statementfile.Fetch(ctx, statementfile.FetchRequest{
		Rail: rail, Biller: d.billers[rail], Day: day, SkipReconciled: retry, Now: d.now(),
		Ledger: func(fn func(*statementfile.Session) error) error { return fn(d.session) },
	})
	if errors.Is(err, statementfile.ErrReconciled) {
		return nil
	}
	late, isLate := errors.AsType[*statementfile.LateError](err)
	if isLate && !late.Daily && d.banks[rail] {
		return connection.ErrUploadsOnly
	}
	if err != nil {
		return err
	}
	err = d.importDownload(ctx, download)
	if file, ok := errors.AsType[*importer.FileError](err); ok {
		return fmt.Errorf("%w: %s", err, file.Mistakes[0].String())
	}
	return err
}

func (d dailyStatements) importDownload(ctx context.Context, download *statementfile.Download) (err error) {
	saved, err := importer.SavedMappings(d.home.Path("mappings"))
	if err != nil {
		return err
	}
	b, err := download.Open(importer.Options{Saved: saved, Lang: "en", Say: texts.In("en").Say})
	defer func() { err = errors.Join(err, b.File.Close()) }()
	if err != nil {
		return err
	}
	results, err := statementfile.Import(ctx, d.session, b, statementfile.Options{})
	for _, r := range results {
		if r.Result == statementfile.LineRefused {
			return fmt.Errorf("merchant %s: the statement was refused: %s", r.Merchant, r.Words)
		}
	}
	return err
}
