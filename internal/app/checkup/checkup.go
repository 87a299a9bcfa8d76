// Package checkup looks whether a ledger's folder is as it should be, and what it needs: in a
// service, which has the ledger open, or where nobody serves it. Nothing is decided, sent or
// paid. It inspects what is too costly to watch, and takes everything else from package conditions.
package checkup

import (
	"context"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"time"

	"github.com/amends-ledger/amends/api/identity"
	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/audit"
	"github.com/amends-ledger/amends/eventstore"
	"github.com/amends-ledger/amends/internal/app/conditions"
	"github.com/amends-ledger/amends/internal/app/datadir"
	"github.com/amends-ledger/amends/internal/app/node"
	"github.com/amends-ledger/amends/internal/app/problem"
	"github.com/amends-ledger/amends/internal/app/rollback"
	"github.com/amends-ledger/amends/internal/app/settings"
	"github.com/amends-ledger/amends/internal/clock"
	"github.com/amends-ledger/amends/projections"
	"github.com/amends-ledger/amends/vault"
)

// SetClock is what to do about a clock that is behind the log.
const SetClock = conditions.SetClock

// Options say how a ledger is looked at that nobody serves.
type Options struct {
	Views string // the address of a PostgreSQL database; "" is a file in the folder
	Now   time.Time
	// ClaimURL is the setting claims.url.
	ClaimURL string
	// BringUp brings the views up to the log, as a listing would: the only way to know that
	// they can.
	BringUp func(context.Context, eventstore.Store, *projections.DB) error
}

// Closed looks at a ledger that nobody serves. What can't be opened is a finding.
func Closed(ctx context.Context, h datadir.Home, o Options) []types.Checked {
	return Whole(h, o.closed(ctx, h))
}

func (o *Options) closed(ctx context.Context, h datadir.Home) (found types.Checkup) {
	store, err := h.OpenLog(ctx)
	if errors.Is(err, fs.ErrNotExist) {
		err = h.None("")
	}
	add := func(more ...types.Checked) { found.Checks = append(found.Checks, more...) }
	source := conditions.Source{Home: h, Now: func() time.Time { return o.Now }}
	end := func(last types.Checked) types.Checkup {
		found.Checks = withConditions(append(found.Checks, last), source.Check(ctx))
		return found
	}
	switch {
	case errors.Is(err, eventstore.ErrLocked):
		return end(bad("lock", "another process has the ledger open; the remaining checks were skipped", "stop that process, or run amends doctor against its server"))
	case err != nil:
		return end(wrong("log", err))
	}
	defer store.Close()
	add(good("lock", "no other process has the ledger open"))
	tail, err := store.Tail(ctx)
	if err != nil {
		return end(bad("log", err.Error(), ""))
	}
	found.Position, source.Store = int64(tail), store
	add(good("log", fmt.Sprintf("readable; the last event is at position %d", tail)), secrets(ctx, h, o.Views))
	add(parts(ctx, h, o.Views, h.Index(store))...)
	add(lateStatements(h, nil)...)
	add(policies(ctx, store)...)
	add(unknownMerchants(ctx, h, store)...)
	add(fundsResults(source.FundsResults())...)
	var whole types.Checked
	whole, found.Events = signed(ctx, h, store)
	add(whole)
	if err := rollback.Check(ctx, h, store, o.Views); err != nil {
		return end(wrong("history", err)) // the views must not follow this log
	}
	db, views := o.views(ctx, h, store, tail)
	add(views)
	if db != nil {
		defer db.Close()
		address, _ := settings.Load(string(h)).ClaimURL(o.ClaimURL) // the service reports an invalid one
		source.Views, source.ClaimLinks = db, address != ""
	}
	return end(wallClock(ctx, h, store, o.Now))
}

// Served looks at a ledger that this process serves: its parts are open, and so fit each
// other, or the service would not have begun. found are its conditions. Whole adds the rest.
func Served(ctx context.Context, m *node.Node, h datadir.Home, now time.Time, found []conditions.Finding) types.Checkup {
	if slices.ContainsFunc(found, conditions.Finding.Unreachable) { // the inspections would only wait for it
		return types.Checkup{Checks: withConditions(nil, found)}
	}
	tail, err := m.Unchecked.Tail(ctx)
	if err != nil {
		return types.Checkup{Checks: withConditions([]types.Checked{bad("log", err.Error(), "")}, found)}
	}
	all := []types.Checked{
		good("lock", "this service has the ledger open"),
		good("log", fmt.Sprintf("open; the last event is at position %d", tail)), servedSecrets(h),
	}
	whole, events := signed(ctx, h, m.Unchecked)
	all = append(append(all, parts(ctx, h, "", m.Index)...), whole)
	all = slices.Concat(all, lateStatements(h, m), fundsResults(m.Funds(h).Last()), policies(ctx, m.Unchecked),
		unknownMerchants(ctx, h, m.Unchecked), sharedFiles(ctx, m), peers(m.Members.Live()))
	all = append(all, wallClock(ctx, h, m.Unchecked, now))
	return types.Checkup{Position: int64(tail), Events: events, Checks: withConditions(all, found)}
}

// withConditions adds the conditions. One of the clock or the log replaces the line that describes it.
func withConditions(all []types.Checked, found []conditions.Finding) []types.Checked {
	var lines []types.Checked
	for _, f := range found {
		lines = append(lines, f.Checked())
	}
	all = slices.DeleteFunc(all, func(c types.Checked) bool {
		single := c.Check == "clock" || c.Check == "log"
		return single && !c.Damaged && has(lines, c.Check)
	})
	return append(all, lines...)
}

func good(check, what string) types.Checked { return types.Checked{Check: check, OK: true, What: what} }

func bad(check, what, try string) types.Checked {
	return types.Checked{Check: check, What: what, Try: try}
}

// wrong is what an error means for the ledger.
func wrong(check string, err error) types.Checked {
	p := problem.Of(err)
	return types.Checked{Check: check, What: p.Message, Try: p.Try, Damaged: p.Exit == problem.ExitIntegrity}
}

// secrets opens the vault with its key: a wrong one is found here, not when a code does not
// match.
func secrets(ctx context.Context, h datadir.Home, views string) types.Checked {
	s, err := h.LoadSecrets(false)
	if err == nil {
		var v *vault.Vault
		if v, err = h.OpenVault(ctx, views, s.Vault, false); err == nil {
			err = v.Close()
		}
	}
	if err != nil {
		return wrong("secrets", err)
	}
	return good("secrets", "present, and they match the vault")
}

// servedSecrets: they fitted when the service began, but the file may have gone since.
func servedSecrets(h datadir.Home) types.Checked {
	if _, err := h.ReadSecrets(); err != nil {
		lost := wrong("secrets", err)
		lost.Try = "restore secrets.json before the service restarts"
		return lost
	}
	return good("secrets", "present, and they match the vault")
}

// parts looks for parts that the ledger had and has lost, also while it is served, and reads
// keys and second factors.
func parts(ctx context.Context, h datadir.Home, views string, store eventstore.Store) (all []types.Checked) {
	lost, err := h.Lost(ctx, store)
	if err != nil {
		all = append(all, wrong("parts", err))
	}
	for _, p := range lost {
		all = append(all, wrong(p.Name, datadir.LostError(h.Path(p.Name), p.ErrLost, nil)))
	}
	if b, err := os.ReadFile(h.IdentityFile()); err == nil {
		if err = identity.Inspect(b); err != nil {
			all = append(all, wrong("identity.json", err))
		}
	}
	if shares, err := h.Shares(); err == nil && shares {
		return append(all, shared(ctx, h, views))
	}
	if len(all) == 0 {
		all = append(all, good("parts", "vault, orders, webhooks, keys, second factors and the sandbox rail's book belong to this ledger"))
	}
	return all
}

// shared tells where the parts are that the ledger's nodes share, and what is left of their
// files: personal values that no erasure reaches.
func shared(ctx context.Context, h datadir.Home, views string) types.Checked {
	db, err := h.OpenShared(ctx, views)
	if err == nil {
		err = db.Close()
	}
	if err != nil {
		return wrong("shared", err)
	}
	found := good("shared", datadir.SharedParts+" are in the shared database (--views): back it up separately, because amends backup does not include them")
	moved := filepath.Join(string(h), datadir.MovedFolder)
	if _, err := os.Stat(moved); err == nil {
		found.What += "; " + moved + " still contains the files from before the migration, which erasure does not cover: delete it once the database has a backup"
	}
	return found
}

// views returns the views, open, if they could be brought up to date.
func (o *Options) views(ctx context.Context, h datadir.Home, store eventstore.Store, tail eventstore.Position) (*projections.DB, types.Checked) {
	db, err := h.OpenViews(ctx, o.Views, projections.Options{})
	if err == nil {
		err = o.BringUp(ctx, store, db)
		if err == nil {
			return db, good("views", fmt.Sprintf("all are up to date at position %d", tail))
		}
		defer db.Close()
	}
	found := wrong("views", err)
	if o.Views == "" && found.Try == "" {
		found.Try = "delete " + problem.Quoted(h.Views()) + ": it is rebuilt from the log"
	}
	return nil, found
}

// wallClock: business time never goes back, so a clock behind the log would put everything at
// the time of its last event.
func wallClock(ctx context.Context, h datadir.Home, store eventstore.Store, now time.Time) types.Checked {
	last, tail, err := datadir.LastRecorded(ctx, store)
	if err != nil {
		found := wrong("clock", err)
		found.What, found.Try = err.Error(), ""
		return found
	}
	if err := h.Confirmation().Err(); err != nil {
		return bad("clock", err.Error(), SetClock)
	}
	behind := last.Sub(now)
	switch {
	case behind <= clock.MaxJump:
		return good("clock", now.UTC().Format(time.RFC3339)+", not behind the log")
	case h.Confirmation().Position == tail:
		return good("clock", fmt.Sprintf("%v behind the last event; confirmed by the operator", behind.Round(time.Second)))
	}
	return bad("clock", fmt.Sprintf("the system clock is %v behind the last event", behind.Round(time.Second)), SetClock)
}

// signed: does the log go on from its checkpoint? It also tells how many events the log has.
func signed(ctx context.Context, h datadir.Home, store eventstore.Store) (types.Checked, int64) {
	s, err := h.ReadSecrets()
	if err == nil && s.Checkpoint == "" {
		return good("checkpoint", "no checkpoint yet: the next command that changes the ledger signs one"), 0
	}
	var c *audit.Checkpoints
	if err == nil {
		c, err = h.CheckpointsWith(ctx, store, s)
	}
	if err != nil {
		return wrong("checkpoint", err), 0
	}
	latest, _ := c.Latest()
	events, hashed := c.Tree().Size(), c.Tree().Position()
	if err := c.Leave(); err != nil {
		return bad("checkpoint", err.Error(), ""), 0
	}
	tail, err := store.Tail(ctx)
	if err == nil {
		var more int64
		more, err = eventstore.Count(ctx, store, hashed, tail)
		events += more
	}
	if err != nil {
		return bad("checkpoint", err.Error(), ""), 0
	}
	return good("checkpoint", fmt.Sprintf("%d of %d events are signed, and the log is consistent with the checkpoint", latest.Size, events)), events
}
