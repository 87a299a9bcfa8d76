package apitest

import (
	"context"
	"errors"
	"log/slog"
	"os"
	"path/filepath"
	"sync"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/eventstore"
	"github.com/amends-ledger/amends/eventstore/segment"
	"github.com/amends-ledger/amends/internal/api"
	"github.com/amends-ledger/amends/internal/auth/totp"
	"github.com/amends-ledger/amends/internal/clock"
	"github.com/amends-ledger/amends/internal/dev/test/replica"
	"github.com/amends-ledger/amends/internal/dispute/attachment"
	"github.com/amends-ledger/amends/internal/eventlog/follow"
	"github.com/amends-ledger/amends/internal/eventlog/keyindex"
	"github.com/amends-ledger/amends/internal/feed/webhooks"
	"github.com/amends-ledger/amends/internal/network/callout"
	"github.com/amends-ledger/amends/internal/node/receipts"
	"github.com/amends-ledger/amends/internal/node/simulated"
	"github.com/amends-ledger/amends/internal/orders"
	"github.com/amends-ledger/amends/internal/payout/inbox"
	"github.com/amends-ledger/amends/internal/payout/raildispatch"
	"github.com/amends-ledger/amends/internal/payout/smsdispatch"
	"github.com/amends-ledger/amends/internal/privacy/vault"
	"github.com/amends-ledger/amends/internal/storage/archive"
	"github.com/amends-ledger/amends/internal/storage/pgsql"
	"github.com/amends-ledger/amends/internal/storage/vfs"
	"github.com/amends-ledger/amends/ledger"
	"github.com/amends-ledger/amends/projections"
	"github.com/amends-ledger/amends/projections/exposure"
	"github.com/amends-ledger/amends/projections/quota"
	"github.com/amends-ledger/amends/projections/records"
	"github.com/amends-ledger/amends/projections/refusals"
	"github.com/amends-ledger/amends/projections/statistics"
	"github.com/amends-ledger/amends/projections/wallet"
	"github.com/amends-ledger/amends/rails"
	"github.com/amends-ledger/amends/rails/sandbox"
	"github.com/amends-ledger/amends/sms"
)

// World is a service with all its parts. Close it.
type World struct {
	Bank   *sandbox.Bank // the demo rail, to be told what payments meet
	Server *api.Server
	// Servers has Server and, after OpenCluster, the further ones.
	Servers []*api.Server
	inbox   *inbox.Inbox
	folder  string
	clock   clock.Clock
	close   []func() error // in the opposite order
}

// openViews has the views in memory, where a database ends at a gigabyte, or in a file where
// AMENDS_TEST_PAYOUTS says that there will be many payouts.
func (w *World) openViews() (*projections.DB, error) {
	if os.Getenv("AMENDS_TEST_PAYOUTS") == "" {
		return projections.OpenMemory(projections.Options{})
	}
	return projections.OpenSQLite(filepath.Join(w.folder, "views.db"), projections.Options{})
}

// Open starts a service. change may change its options before; nil changes none.
func Open(ctx context.Context, change func(*api.Options)) (*World, error) {
	return OpenCluster(ctx, 1, nil, change)
}

// OpenCluster starts a service of so many servers, which share db. change is called for each.
func OpenCluster(ctx context.Context, servers int, db *pgsql.Shared, change func(*api.Options)) (*World, error) {
	return OpenWithClock(ctx, clock.Real{}, servers, db, change)
}

// OpenWithClock is OpenCluster with another clock than the machine's: any value with a method Now.
func OpenWithClock(ctx context.Context, wall clock.Clock, servers int, db *pgsql.Shared, change func(*api.Options)) (w *World, err error) {
	w = &World{clock: wall}
	defer func() {
		if err != nil {
			err = errors.Join(err, w.Close())
		}
	}()
	if w.folder, err = os.MkdirTemp("", "amends-api"); err != nil {
		return w, err
	}
	w.later(func() error { return os.RemoveAll(w.folder) })
	key := []byte("thirty-two bytes are a good key!")
	fs := vfs.NewMem()
	files, err := segment.Open(ctx, segment.Options{Dir: "/log", FS: fs})
	if err != nil {
		return w, err
	}
	w.later(files.Close)
	var log eventstore.Store = files
	if servers > 1 {
		log = replica.SharedLog{Log: files}
	}
	persons, err := vault.OpenMemory(key, nil)
	if err != nil {
		return w, err
	}
	w.later(persons.Close)
	keys, err := keyindex.Open(keyindex.Options{Dir: "/keys", FS: fs})
	if err != nil {
		return w, err
	}
	w.later(keys.Close)
	codes, err := sms.NewCodes(key)
	if err != nil {
		return w, err
	}
	book, err := ledger.Open(ctx, ledger.Options{Store: log, Keys: keys, Codes: codes, Clock: wall, FingerprintKey: key})
	if err != nil {
		return w, err
	}
	w.later(book.Close)
	views, err := w.openViews()
	if err != nil {
		return w, err
	}
	w.later(views.Close)
	runner, err := projections.NewRunner(log, views, []*projections.View{
		wallet.View(), quota.View(), records.View(), exposure.View(), refusals.View(), statistics.View(),
	}, projections.RunnerOptions{})
	if err != nil {
		return w, err
	}
	facts, err := orders.OpenFile(filepath.Join(w.folder, "orders.db"))
	if err != nil {
		return w, err
	}
	w.later(facts.Close)
	bank, err := sandbox.Open(filepath.Join(w.folder, "book.db"))
	if err != nil {
		return w, err
	}
	w.later(bank.Close)
	w.Bank = bank
	quiet := slog.New(slog.DiscardHandler)
	w.inbox = inbox.New(smsdispatch.Codebook{Store: log, Codes: codes}, 0)
	sender := smsdispatch.NewDispatcher(smsdispatch.Options{
		Ledger: book, Store: log, Keeper: &follow.Memory{}, Sender: w.inbox, Codes: codes, Phones: persons, Log: quiet,
	})
	w.start(runner.Run)
	w.start(sender.Run)
	payer := raildispatch.NewDispatcher(raildispatch.Options{Now: wall.Now, Ledger: book, Store: log, Keeper: &follow.Memory{}, Rail: bank, Log: quiet})
	w.start(payer.Run)
	guard, err := totp.New(totp.Options{Clock: wall, Store: totp.OpenFile(fs, "/totp.json"), Key: key})
	if err != nil {
		return w, err
	}
	own, err := callout.NewGuard("127.0.0.0/8")
	if err != nil {
		return w, err
	}
	// Webhooks keep the machine's clock: receivers check the signatures' time against it.
	hooks, err := webhooks.Open(ctx, webhooks.Options{Store: log, File: ":memory:", Key: key, Guard: own})
	if err != nil {
		return w, err
	}
	w.later(hooks.Close)
	w.start(hooks.Run)
	past := ledger.NewPast(log, fs, "/past")
	w.later(past.Close)
	o := api.Options{
		Clock: wall, Webhooks: hooks, Past: past, PanelOrigins: []string{"https://desk.shop.example"},
		Ledger: book, Store: log, Views: views, Runner: runner, Vault: persons, Orders: facts, Version: "test", Log: quiet,
		Factors: guard, Exports: filepath.Join(w.folder, "exports"),
		Rails: func(context.Context, bool) ([]types.Rail, error) {
			s := payer.Stats()
			return []types.Rail{{Rail: sandbox.Name, OK: true, Open: s.Active, HeldBack: s.Parked}}, nil
		},
	}
	o.Sandbox = func(string) types.Sandbox { return types.Sandbox{Payouts: types.SandboxAll, SMS: true} }
	o.Simulated, o.Texted = func(context.Context) (bool, error) { return true, nil }, simulated.Inbox{Book: smsdispatch.Codebook{Store: log, Codes: codes}}.Texted
	o.Upkeep.DemoRail = simulated.Rail{Bank: bank}
	o.StatementFiles, o.StatementKey = filepath.Join(w.folder, "statements"), key
	o.Attachments = attachment.Open(filepath.Join(w.folder, "attachments.db"))
	o.FetchReceipt = (&receipts.Fetcher{ // on demand only
		Ledger: book, Store: log, Views: views, Runner: runner, Files: o.Attachments, Rail: func(string) rails.Rail { return bank },
		Payee: func(context.Context, *records.Record) (rails.Account, bool, error) {
			return rails.Account{}, false, nil
		},
		Statements: func(context.Context) (archive.Store, error) { return archive.Dir(o.StatementFiles).Encrypted(key), nil },
	}).Fetch
	if err := addUsers(ctx, fs, &o); err != nil {
		return w, err
	}
	for i := range servers {
		if i > 0 {
			n, err := replica.Open(ctx, wall, log, key, views, runner.Views())
			if err != nil {
				return w, err
			}
			w.later(n.Close)
			o.Ledger, o.Past, o.Runner, o.Exports = n.Ledger, n.Past, n.Runner, ""
		}
		if db != nil {
			if o.Cluster, err = api.OpenCluster(ctx, db, key); err != nil {
				return w, err
			}
		}
		w.serve(o, change)
	}
	w.Server = w.Servers[0]
	return w, nil
}

// serve adds a server.
func (w *World) serve(o api.Options, change func(*api.Options)) {
	if change != nil {
		change(&o)
	}
	s := api.New(o)
	w.Servers = append(w.Servers, s)
	w.later(s.Close)
}

// later runs fn at the end, before what was there already.
func (w *World) later(fn func() error) { w.close = append(w.close, fn) }

// start runs a part until the end.
func (w *World) start(run func(context.Context) error) {
	ctx, stop := context.WithCancel(context.Background())
	var ended sync.WaitGroup
	ended.Go(func() { _ = run(ctx) }) // it ends with ctx
	w.later(func() error { stop(); ended.Wait(); return nil })
}

// Close ends the service and removes its files.
func (w *World) Close() error {
	var all error
	for i := len(w.close) - 1; i >= 0; i-- {
		all = errors.Join(all, w.close[i]())
	}
	w.close = nil
	return all
}
