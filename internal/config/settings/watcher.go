package settings

import (
	"cmp"
	"context"
	"log/slog"
	"maps"
	"reflect"
	"slices"
	"sync"
	"time"

	"github.com/amends-ledger/amends/internal/clock"
	"github.com/amends-ledger/amends/internal/config/connection"
)

// watchInterval is how soon a service notices a changed file.
const watchInterval = time.Second

// RestartFix is what applies a settings file that was written by hand.
const RestartFix = "restart amends serve"

// ConnectedLate describes a rail, or the SMS provider (""), that waits for a restart.
func ConnectedLate(rail string) string {
	const late = " was connected after the service started and is not in use yet; "
	if rail == "" {
		return "the SMS provider" + late + "no code goes to the demo inbox in its place"
	}
	return "rail " + rail + late + "the sandbox does not pay in its place"
}

// Unapplied is a provider whose settings file differs from what the service started with.
type Unapplied struct {
	Rail      *connection.Connection // nil for the SMS provider
	New       bool                   // the service started without it
	What, Fix string
}

// Trouble is the text for a list of rails.
func (u Unapplied) Trouble() string { return "RESTART_NEEDED: " + u.What + ": " + u.Fix }

// Watcher compares a data directory with the snapshot that a node applies.
type Watcher struct {
	*Snapshot
	// Await receives the providers that have a file. It is nil unless the node is a service.
	Await func(rails []connection.Connection, sms bool)

	mu        sync.Mutex // held during a comparison, so that an older one never overwrites a newer one
	last      *Snapshot
	unapplied []Unapplied
}

// Run compares until ctx ends. It calls reopen once, if the ledger's values change or another node's console saves a connection.
func (w *Watcher) Run(ctx context.Context, cluster bool, reopen func()) error {
	for range clock.Ticks(ctx, watchInterval) {
		now, _ := w.compare(cluster)
		changed, _ := w.LedgerChanged() // doctor reports an invalid file
		saved := cluster && slices.ContainsFunc(Connections, func(s Setting) bool { return now.savedSince(w.Snapshot, s.Name) })
		if (changed || saved) && reopen != nil {
			reopen()
			reopen = nil
		}
	}
	return nil
}

// LedgerChanged reports whether LedgerFile differs from the snapshot.
func (w *Watcher) LedgerChanged() (bool, error) {
	if w.dir == "" {
		return false, nil
	}
	now, err := readShared(w.dir, ofLedger, nil)
	return err == nil && !maps.Equal(now.plain, w.ledger.plain), err
}

// Unapplied lists the providers that take effect at the service's next start. From its return on,
// neither the sandbox nor the demo inbox stands in for them. Deleting the file undoes that. For an
// invalid file, the last reading stays in force.
func (w *Watcher) Unapplied() ([]Unapplied, error) {
	if w.Await == nil {
		return nil, nil
	}
	now, all := w.compare(false)
	return all, cmp.Or(now.errs[connection.Rails], now.errs[connection.SMS])
}

// LastUnapplied is Unapplied as of the last comparison. It reads no file.
func (w *Watcher) LastUnapplied() []Unapplied {
	w.mu.Lock()
	defer w.mu.Unlock()
	return w.unapplied
}

func (w *Watcher) compare(allGroups bool) (now *Snapshot, all []Unapplied) {
	w.mu.Lock()
	defer w.mu.Unlock()
	now = load(w.dir, allGroups)
	for _, g := range providerGroups {
		if now.errs[g] != nil {
			now.groups[g] = cmp.Or(w.last, w.Snapshot).groups[g]
		}
		for _, c := range now.groups[g] {
			if Find(w.groups[g], c.Name) == nil {
				all = append(all, unapplied(&c, true))
			}
		}
		for _, c := range w.groups[g] {
			if !reflect.DeepEqual(&c, Find(now.groups[g], c.Name)) {
				all = append(all, unapplied(&c, false))
			}
		}
	}
	w.Await(now.groups[connection.Rails], len(now.groups[connection.SMS]) > 0)
	for _, u := range all {
		if !slices.ContainsFunc(w.unapplied, func(old Unapplied) bool { return old.What == u.What }) {
			slog.Warn("provider settings are not applied", "problem", u.What, "fix", u.Fix)
		}
	}
	w.last, w.unapplied = now, all
	return now, all
}

func unapplied(c *connection.Connection, isNew bool) Unapplied {
	u, g := Unapplied{New: isNew, What: ConnectedLate(""), Fix: RestartFix}, connection.GroupOf(c.Kind)
	if g.Name == connection.Rails {
		u.Rail, u.What = c, ConnectedLate(c.Name)
	}
	if !isNew {
		u.What = g.File("", c.Name) + " was changed or removed after the service started, which still uses the old settings"
	}
	return u
}
