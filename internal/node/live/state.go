// Package live knows for whom a ledger has left the sandbox, guards that boundary, and takes a sandbox live.
package live

import (
	"context"
	"crypto/sha256"
	"errors"
	"fmt"
	"io/fs"
	"log/slog"
	"os"
	"slices"
	"sync"
	"sync/atomic"
	"time"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/eventstore"
	"github.com/amends-ledger/amends/internal/config/connection"
	"github.com/amends-ledger/amends/internal/config/datadir"
	"github.com/amends-ledger/amends/internal/config/settings"
	"github.com/amends-ledger/amends/internal/eventlog/follow"
	"github.com/amends-ledger/amends/ledger"
)

// State knows for whom the ledger has left the sandbox. The log records that in the stream
// live, so it survives whatever happens to a data directory. The methods may be called
// concurrently.
type State struct {
	ReplacedAt time.Time // see Identity; set while the node opens
	// Program explains a missing provider that is not connected by a file; set while the node opens.
	Program datadir.Program

	store    eventstore.Store
	settings *providers // of this node; they never change
	legacy   string     // the file in which earlier releases listed the rails; "" for none
	inferred providers  // that earlier releases used without recording them
	refused  []refusal  // what the settings ask for in vain; it never changes
	// typos are IDs that a rail's file once named, and that no merchant had when the node started.
	typos map[string]bool

	mu    sync.RWMutex
	known providers // recorded, inferred, or in the settings
	// awaited has the providers whose files are in the data directory now; a service uses those that
	// are new from its next start. They are not recorded before that.
	awaited struct {
		rails *providers
		sms   bool
	}

	reported       sync.Map // the missing providers that were logged
	firstRevisions sync.Map // by merchant: see firstLive

	unrecorded atomic.Bool   // known has, or the legacy file may have, more than the log
	turn       chan struct{} // held by the one caller who reads or appends to the stream
	reads      atomic.Int64  // how many reads of the stream have begun
	lastRead   int64         // which of them succeeded last
	recorded   providers
	next       int64 // the first revision that recorded lacks
}

// railsPerCommand keeps a GoLive within the events of one write.
const railsPerCommand = eventstore.MaxEventsPerWrite - 1

// Read finds out for whom a ledger is live. It records nothing.
//
// Earlier releases recorded nothing either, so a log without the stream is searched for real
// providers. searched remembers a search that found none; losing it costs only another search.
// It is nil where no earlier release can have written the log.
func Read(ctx context.Context, store eventstore.Store, rails []connection.Connection, sms, legacy string, searched follow.Keeper) (*State, error) {
	l := &State{store: store, legacy: legacy, turn: make(chan struct{}, 1)}
	l.awaited.rails = &providers{}
	if err := l.read(ctx); err != nil {
		return nil, err
	}
	inferred := &l.inferred
	if legacy != "" {
		if err := inferred.readLegacy(legacy); err != nil {
			return nil, err
		}
	}
	if searched != nil && l.next == 0 {
		if done, err := searched.Load(); err != nil || done == nil {
			if err := inferred.readHistory(ctx, store, configured(rails, sms)); err != nil {
				return nil, fmt.Errorf("search the log for real providers: %w", err)
			}
			if inferred.empty() {
				_ = searched.Save([]byte("no real provider in the events of earlier releases\n")) // else the next start searches again
			}
		}
	}
	l.known.add(inferred)
	var err error
	if l.settings, err = l.admit(ctx, rails, sms); err != nil {
		return nil, err
	}
	if err := l.findTypos(ctx); err != nil {
		return nil, err
	}
	l.known.add(l.settings)
	l.unrecorded.Store(!inferred.empty() || len(l.commands()) > 0)
	return l, nil
}

// findTypos looks only at merchants that have been taken off a rail's list, which are few.
func (l *State) findTypos(ctx context.Context) error {
	l.typos = map[string]bool{}
	for _, r := range l.known.rails {
		if r.Merchant == Everybody || l.settings.rail(r.Merchant) != "" {
			continue
		}
		head, err := l.store.Head(ctx, domain.MerchantStream(r.Merchant))
		if err != nil {
			return fmt.Errorf("look for merchant %q: %w", r.Merchant, err)
		}
		l.typos[r.Merchant] = head < 0
	}
	return nil
}

// Await bars the sandbox and the demo inbox for the providers whose files are in the data directory now.
func (l *State) Await(rails []connection.Connection, sms bool) {
	l.mu.Lock()
	defer l.mu.Unlock()
	l.awaited.rails, l.awaited.sms = configured(rails, ""), sms
}

// take waits for the turn, which the caller gives back.
func (l *State) take(ctx context.Context) (release func(), err error) {
	select {
	case l.turn <- struct{}{}:
		return func() { <-l.turn }, nil
	case <-ctx.Done():
		return nil, ctx.Err()
	}
}

// read catches up with the stream. It needs the turn.
func (l *State) read(ctx context.Context) (err error) {
	n := l.reads.Add(1)
	var more providers
	if l.next, err = more.readRecorded(ctx, l.store, l.next); err != nil {
		return fmt.Errorf("read the ledger's live state: %w", err)
	}
	l.lastRead = n
	l.recorded.add(&more)
	l.mu.Lock()
	defer l.mu.Unlock()
	l.known.add(&more)
	return nil
}

// Refresh learns everything that other nodes recorded before the call. Concurrent callers share
// a read.
func (l *State) Refresh(ctx context.Context) error {
	if !l.store.Caps().Shared {
		return nil
	}
	begun := l.reads.Load()
	release, err := l.take(ctx)
	if err != nil {
		return err
	}
	defer release()
	if l.lastRead > begun {
		return nil
	}
	return l.read(ctx)
}

// commands records what is known and not in the log. It needs the turn.
func (l *State) commands() (all []domain.GoLive) {
	l.mu.RLock()
	defer l.mu.RUnlock()
	fresh := slices.DeleteFunc(slices.Clone(l.known.rails), func(r domain.RailWentLive) bool { return l.recorded.has[r] })
	for i := range fresh {
		fresh[i].EndsSandbox = !l.wasLive(fresh[i].Merchant)
	}
	for some := range slices.Chunk(fresh, railsPerCommand) {
		all = append(all, domain.GoLive{Rails: some})
	}
	if l.known.sms != l.recorded.sms {
		if all == nil {
			all = []domain.GoLive{{}}
		}
		all[0].SMSProvider = l.known.sms
	}
	return all
}

// Record appends what is known and not in the log yet.
func (l *State) Record(ctx context.Context, to *ledger.Ledger) error {
	if !l.unrecorded.Load() {
		return nil
	}
	release, err := l.take(ctx)
	if err != nil {
		return err
	}
	defer release()
	end, err := l.store.Tail(ctx) // first, so that it precedes whatever another node records unnoticed
	if err != nil {
		return err
	}
	if err := l.read(ctx); err != nil {
		return err
	}
	leaving, err := l.leaveSandbox(ctx, to, end)
	if err != nil {
		return fmt.Errorf("leave the sandbox: %w", err)
	}
	for _, c := range l.commands() {
		key := fmt.Sprintf("go-live:%d:%x", l.next, sha256.Sum256(fmt.Appendf(nil, "%#v", c)))
		if _, err := to.Do(ctx, ledger.Request{Key: key, Actor: domain.Actor{Role: domain.RolePlatform}, Command: c}); err != nil {
			return fmt.Errorf("record that the ledger is live: %w", err)
		}
	}
	if l.store.Caps().Shared {
		if err := l.read(ctx); err != nil {
			return err
		}
		l.voidStragglers(ctx, to, leaving)
	}
	l.unrecorded.Store(false)
	if err := os.Remove(l.legacy); err != nil && !errors.Is(err, fs.ErrNotExist) {
		slog.Warn("cannot delete the obsolete list of former rails", "error", err)
	}
	return nil
}

// SandboxBarred is why the sandbox must not pay for a merchant, nil if it may.
func (l *State) SandboxBarred(merchant string) error {
	l.mu.RLock()
	defer l.mu.RUnlock()
	if r := l.refusalOf(merchant); r != nil {
		return r.missing()
	}
	if name := l.awaited.rails.rail(merchant); name != "" && l.settings.rail(merchant) == "" {
		return Missing{Rail: name, What: settings.ConnectedLate(name), Fix: settings.RestartFix}
	}
	if name := l.known.rail(merchant); name != "" {
		return l.missingRail(name, merchant)
	}
	if l.hasRail() {
		return Missing{
			What: "merchant " + merchant + " has no rail, and a live ledger simulates no payout",
			Fix:  "connect a rail for it in the console, or with amends rails add --for",
		}
	}
	return nil
}

// hasRail reports whether a real rail was connected for anybody, which closes the sandbox for all. It needs l.mu.
func (l *State) hasRail() bool {
	return len(l.known.rails)+len(l.awaited.rails.rails)+len(l.refused) > 0
}

// OwnRail is the last rail that was connected for a merchant by name, "" if none ever was.
func (l *State) OwnRail(merchant string) string {
	if merchant == Everybody {
		return ""
	}
	l.mu.RLock()
	defer l.mu.RUnlock()
	return l.known.railOf[merchant]
}

// WasOwnRail reports whether a rail was ever connected for a merchant by name.
func (l *State) WasOwnRail(merchant, rail string) bool {
	l.mu.RLock()
	defer l.mu.RUnlock()
	return l.known.has[domain.RailWentLive{Rail: rail, Merchant: merchant}]
}

// inboxBarred is why a node without an SMS provider must not use the demo inbox, nil if it may.
func (l *State) inboxBarred() error {
	l.mu.RLock()
	defer l.mu.RUnlock()
	switch {
	case l.awaited.sms:
		return Missing{What: settings.ConnectedLate(""), Fix: settings.RestartFix}
	case l.known.sms != "":
		return l.missingSMS(l.known.sms)
	}
	return nil
}

// Missing is a provider that the ledger is live with, and that a node cannot use.
type Missing struct {
	Rail      string   // "" for the SMS provider
	Merchants []string // whose payouts wait; none: those of everybody without another rail
	What, Fix string
}

func (m Missing) Error() string { return m.What + ": " + m.Fix }

const (
	ofStoppedProgram = " is part of a program that is not running"
	startProgram     = "start the program that embeds this ledger"
)

func (l *State) missingRail(name, merchant string) Missing {
	m := Missing{
		Rail: name,
		What: "the ledger is live with rail " + name + ", but its settings are missing on this node, and the sandbox never pays in its place",
		Fix:  "copy rails/" + name + ".yaml from a backup or another node, or connect another rail with amends rails add, and restart",
	}
	if merchant != Everybody {
		m.Merchants = []string{merchant}
		m.What = "the ledger is live with rail " + name + ", but its settings are missing on this node, and neither the sandbox nor a default rail pays in its place"
	}
	if name == l.Program.Rail {
		m.What, m.Fix = "rail "+name+ofStoppedProgram, startProgram
	}
	return m
}

func (l *State) missingSMS(name string) Missing {
	if name == l.Program.SMS {
		return Missing{What: "SMS provider " + name + ofStoppedProgram, Fix: startProgram}
	}
	return Missing{
		What: "the ledger is live with SMS provider " + name + ", but sms.yaml is missing on this node, and codes never go to the demo inbox instead",
		Fix:  "copy sms.yaml from a backup or another node, or connect a provider with amends sms add, and restart",
	}
}

// Missing lists the providers that this node has no settings for, and no replacement.
func (l *State) Missing() (all []Missing) {
	l.mu.RLock()
	defer l.mu.RUnlock()
	at := map[string]int{} // in all, by rail
	for _, r := range l.known.rails {
		if l.settings.railOf[r.Merchant] != "" || l.known.railOf[r.Merchant] != r.Rail {
			continue
		}
		hasFile := slices.ContainsFunc(l.settings.rails, func(s domain.RailWentLive) bool { return s.Rail == r.Rail })
		if waitsForNothing := l.settings.rail(r.Merchant) != "" || l.typos[r.Merchant]; hasFile && waitsForNothing { // it was taken off the list
			continue
		}
		switch i, listed := at[r.Rail]; {
		case !listed:
			at[r.Rail], all = len(all), append(all, l.missingRail(r.Rail, r.Merchant))
		case r.Merchant == Everybody:
			all[i].Merchants = nil
		case all[i].Merchants != nil:
			all[i].Merchants = append(all[i].Merchants, r.Merchant)
		}
	}
	for _, r := range l.refused {
		if l.known.rail(r.Merchant) == "" {
			all = append(all, r.missing())
		}
	}
	if l.known.sms != "" && l.settings.sms == "" {
		all = append(all, l.missingSMS(l.known.sms))
	}
	return all
}
