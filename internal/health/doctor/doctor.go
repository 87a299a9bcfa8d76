package doctor

import (
	"context"
	"errors"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"time"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/eventstore"
	"github.com/amends-ledger/amends/internal/audit"
	"github.com/amends-ledger/amends/internal/auth/identity"
	"github.com/amends-ledger/amends/internal/clock"
	"github.com/amends-ledger/amends/internal/config/datadir"
	"github.com/amends-ledger/amends/internal/config/settings"
	"github.com/amends-ledger/amends/internal/health/conditions"
	"github.com/amends-ledger/amends/internal/node"
	"github.com/amends-ledger/amends/internal/privacy/vault"
	"github.com/amends-ledger/amends/internal/problem"
	"github.com/amends-ledger/amends/internal/restore/rollback"
	"github.com/amends-ledger/amends/internal/text/texts"
	"github.com/amends-ledger/amends/projections"
)

// Language is that of the results, as a BCP 47 tag.
type Language string

func (in Language) say(name string, pairs ...any) string {
	return texts.In(string(in)).Say(name, pairs...)
}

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
func (in Language) Closed(ctx context.Context, h datadir.Home, o Options) []types.Checked {
	return in.Whole(h, in.closed(ctx, h, o))
}

func (in Language) closed(ctx context.Context, h datadir.Home, o Options) (found types.Checkup) {
	store, err := h.OpenLog(ctx)
	if errors.Is(err, fs.ErrNotExist) {
		err = h.None("")
	}
	add := func(more ...types.Checked) { found.Checks = append(found.Checks, more...) }
	source := conditions.Source{Home: h, Now: func() time.Time { return o.Now }}
	end := func(last types.Checked) types.Checkup {
		found.Checks = in.withConditions(append(found.Checks, last), source.Check(ctx))
		found.Checks = in.withBucket(ctx, found.Checks, h, source.Store)
		return found
	}
	switch {
	case errors.Is(err, eventstore.ErrLocked):
		return end(bad("lock", in.say("doctor.lock.other"), in.say("doctor.lock.fix")))
	case err != nil:
		return end(in.wrong("log", err))
	}
	defer store.Close()
	add(good("lock", in.say("doctor.lock.free")))
	tail, err := store.Tail(ctx)
	if err != nil {
		return end(bad("log", err.Error(), ""))
	}
	found.Position, source.Store = int64(tail), store
	add(good("log", in.say("doctor.log.readable", "position", tail)), in.secrets(ctx, h, o.Views))
	add(in.parts(ctx, h, o.Views, h.Index(store))...)
	add(in.lateStatements(h, nil)...)
	add(unknownMerchants(ctx, h, store)...)
	add(in.fundsResults(source.FundsResults())...)
	var whole types.Checked
	whole, found.Events = in.signed(ctx, h, store)
	add(whole)
	if err := rollback.Check(ctx, h, store, o.Views); err != nil {
		return end(in.wrong("history", err)) // the views must not follow this log
	}
	db, views := in.views(ctx, h, o, store, tail)
	add(views)
	if db != nil {
		defer db.Close()
		address, _ := settings.Load(string(h)).ClaimURL(o.ClaimURL) // the service reports an invalid one
		source.Views, source.ClaimLinks = db, address != ""
	}
	return end(in.wallClock(ctx, h, store, o.Now))
}

// Served looks at a ledger that this process serves: its parts are open, and so fit each
// other, or the service would not have begun. found are its conditions. Whole adds the rest.
func (in Language) Served(ctx context.Context, m *node.Node, h datadir.Home, now time.Time, found []conditions.Finding) types.Checkup {
	if slices.ContainsFunc(found, conditions.Finding.Unreachable) { // the inspections would only wait for it
		return types.Checkup{Checks: in.withConditions(nil, found)}
	}
	tail, err := m.Unchecked.Tail(ctx)
	if err != nil {
		return types.Checkup{Checks: in.withConditions([]types.Checked{bad("log", err.Error(), "")}, found)}
	}
	all := []types.Checked{
		good("lock", in.say("doctor.lock.served")),
		good("log", in.say("doctor.log.open", "position", tail)), in.servedSecrets(h),
	}
	whole, events := in.signed(ctx, h, m.Unchecked)
	all = append(append(all, in.parts(ctx, h, "", m.Index)...), whole)
	all = slices.Concat(all, in.lateStatements(h, m), in.fundsResults(m.Funds(h).Last()),
		unknownMerchants(ctx, h, m.Unchecked), sharedFiles(ctx, m), in.peers(m.Members.Live()), in.workers(m))
	all = append(all, in.wallClock(ctx, h, m.Unchecked, now))
	all = in.withConditions(all, found)
	if !has(all, "backup") {
		all = in.withBucket(ctx, all, h, m.Unchecked)
	}
	return types.Checkup{Position: int64(tail), Events: events, Checks: all}
}

// withConditions adds the conditions. One of the clock or the log replaces the line that describes it.
func (in Language) withConditions(all []types.Checked, found []conditions.Finding) []types.Checked {
	var lines []types.Checked
	for _, f := range found {
		lines = append(lines, f.Checked(string(in)))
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
func (in Language) wrong(check string, err error) types.Checked {
	p := problem.Of(err).In(string(in))
	return types.Checked{Check: check, What: p.Message, Try: p.Try, Damaged: p.Exit == problem.ExitIntegrity}
}

// secrets opens the vault with its key: a wrong one is found here, not when a code does not
// match.
func (in Language) secrets(ctx context.Context, h datadir.Home, views string) types.Checked {
	s, err := h.LoadSecrets(false)
	if err == nil {
		var v *vault.Vault
		if v, err = h.OpenVault(ctx, views, s.Vault, false); err == nil {
			err = v.Close()
		}
	}
	if err != nil {
		return in.wrong("secrets", err)
	}
	return good("secrets", in.say("doctor.secrets"))
}

// servedSecrets: they fitted when the service began, but the file may have gone since.
func (in Language) servedSecrets(h datadir.Home) types.Checked {
	if _, err := h.ReadSecrets(); err != nil {
		lost := in.wrong("secrets", err)
		lost.Try = in.say("doctor.secrets.fix")
		return lost
	}
	return good("secrets", in.say("doctor.secrets"))
}

// parts looks for parts that the ledger had and has lost, also while it is served, and reads
// keys and second factors.
func (in Language) parts(ctx context.Context, h datadir.Home, views string, store eventstore.Store) (all []types.Checked) {
	lost, err := h.Lost(ctx, store)
	if err != nil {
		all = append(all, in.wrong("parts", err))
	}
	for _, p := range lost {
		all = append(all, in.wrong(p.Name, datadir.LostError(h.Path(p.Name), p.ErrLost, nil)))
	}
	if b, err := os.ReadFile(h.IdentityFile()); err == nil {
		if err = identity.Inspect(b); err != nil {
			all = append(all, in.wrong("identity.json", err))
		}
	}
	if shares, err := h.Shares(); err == nil && shares {
		return append(all, in.shared(ctx, h, views))
	}
	if len(all) == 0 {
		all = append(all, good("parts", in.say("doctor.parts")))
	}
	return all
}

// shared tells where the parts are that the ledger's nodes share, and what is left of their
// files: personal values that no erasure reaches.
func (in Language) shared(ctx context.Context, h datadir.Home, views string) types.Checked {
	db, err := h.OpenShared(ctx, views)
	if err == nil {
		err = db.Close()
	}
	if err != nil {
		return in.wrong("shared", err)
	}
	found := good("shared", in.say("doctor.shared", "parts", datadir.SharedParts))
	moved := filepath.Join(string(h), datadir.MovedFolder)
	if _, err := os.Stat(moved); err == nil {
		found.What += in.say("doctor.shared.moved", "folder", moved)
	}
	return found
}

// views returns the views, open, if they could be brought up to date.
func (in Language) views(ctx context.Context, h datadir.Home, o Options, store eventstore.Store, tail eventstore.Position) (*projections.DB, types.Checked) {
	db, err := h.OpenViews(ctx, o.Views, projections.Options{})
	if err == nil {
		err = o.BringUp(ctx, store, db)
		if err == nil {
			return db, good("views", in.say("doctor.views", "position", tail))
		}
		defer db.Close()
	}
	found := in.wrong("views", err)
	if o.Views == "" && found.Try == "" {
		found.Try = in.say("doctor.views.fix", "file", problem.Quoted(h.Views()))
	}
	return nil, found
}

// wallClock: business time never goes back, so a clock behind the log would put everything at
// the time of its last event.
func (in Language) wallClock(ctx context.Context, h datadir.Home, store eventstore.Store, now time.Time) types.Checked {
	last, tail, err := datadir.LastRecorded(ctx, store)
	if err != nil {
		found := in.wrong("clock", err)
		found.What, found.Try = err.Error(), ""
		return found
	}
	if err := h.Confirmation().Err(); err != nil {
		return bad("clock", err.Error(), in.say("doctor.clock.fix"))
	}
	behind := last.Sub(now)
	switch {
	case behind <= clock.MaxJump:
		return good("clock", in.say("doctor.clock", "time", now.UTC().Format(time.RFC3339)))
	case h.Confirmation().Position == tail:
		return good("clock", in.say("doctor.clock.confirmed", "by", behind.Round(time.Second)))
	}
	return bad("clock", in.say("doctor.clock.behind", "by", behind.Round(time.Second)), in.say("doctor.clock.fix"))
}

// signed: does the log go on from its checkpoint? It also tells how many events the log has.
func (in Language) signed(ctx context.Context, h datadir.Home, store eventstore.Store) (types.Checked, int64) {
	s, err := h.ReadSecrets()
	if err == nil && s.Checkpoint == "" {
		return good("checkpoint", in.say("doctor.checkpoint.none")), 0
	}
	var c *audit.Checkpoints
	if err == nil {
		c, err = h.CheckpointsWith(ctx, store, s)
	}
	if err != nil {
		return in.wrong("checkpoint", err), 0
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
	return good("checkpoint", in.say("doctor.checkpoint", "signed", latest.Size, "events", events)), events
}
