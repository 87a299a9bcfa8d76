package node

import (
	"cmp"
	"context"
	"log/slog"
	"reflect"
	"slices"
	"sync"
	"time"

	"github.com/amends-ledger/amends/internal/app/connection"
	"github.com/amends-ledger/amends/internal/app/live"
	"github.com/amends-ledger/amends/internal/clock"
)

const (
	// settingsInterval is how soon a service notices a settings file that was written by hand.
	settingsInterval = 2 * time.Second

	codeRestart = "RESTART_NEEDED"
)

// Unapplied is a provider whose settings file differs from what the service started with.
type Unapplied struct {
	Rail      *connection.Connection // nil for the SMS provider
	New       bool                   // the service started without it
	What, Fix string
}

func (u Unapplied) trouble() string { return codeRestart + ": " + u.What + ": " + u.Fix }

// settingsWatch compares the providers' settings files with those that a service started with.
type settingsWatch struct {
	railsFolder, smsFile string // both are "" unless the node is a service with a data directory

	mu        sync.Mutex // held during a comparison, so that an older one never overwrites a newer one
	unapplied []Unapplied
	rails     []connection.Connection
	sms       bool
}

// watchSettings makes a service notice providers that are connected while it runs.
func (m *Node) watchSettings(p Place) {
	if !p.Serves || p.Rails == "" {
		return
	}
	m.watch.railsFolder, m.watch.smsFile = p.Rails, p.Texting
	m.Start("settings watcher", func(ctx context.Context) error {
		for range clock.Ticks(ctx, settingsInterval) {
			_, _ = m.CompareSettings() // doctor reports a file that cannot be read
		}
		return nil
	})
}

// CompareSettings lists the settings that take effect at the service's next start. From its return
// on, neither the sandbox nor the demo inbox stands in for a provider among them. Nothing is
// recorded, so deleting the file undoes that. If some files cannot be read, what was last read from
// them stays in force.
func (m *Node) CompareSettings() ([]Unapplied, error) {
	w := &m.watch
	if w.railsFolder == "" {
		return nil, nil
	}
	w.mu.Lock()
	defer w.mu.Unlock()
	var all []Unapplied
	rails, railsErr := connection.Read(w.railsFolder)
	sender, smsErr := connection.ReadSender(w.smsFile)
	for _, u := range w.unapplied {
		if u.Rail != nil && railsErr != nil || u.Rail == nil && smsErr != nil {
			all = append(all, u)
		}
	}

	if railsErr == nil {
		all = append(all, m.unappliedRails(rails)...)
		w.rails = rails
	}
	if smsErr == nil {
		w.sms = sender != nil
		if !reflect.DeepEqual(sender, m.smsSettings) {
			all = append(all, unappliedSMS(m.smsSettings == nil))
		}
	}
	m.Live.Await(w.rails, w.sms)
	for _, u := range all {
		if !slices.ContainsFunc(w.unapplied, func(old Unapplied) bool { return old.What == u.What }) {
			slog.Warn("provider settings are not applied", "problem", u.What, "fix", u.Fix)
		}
	}
	w.unapplied = all
	return all, cmp.Or(railsErr, smsErr)
}

// newRails lists the rails that were connected after the start, as of the last comparison.
func (w *settingsWatch) newRails() []Unapplied {
	w.mu.Lock()
	defer w.mu.Unlock()
	return slices.DeleteFunc(slices.Clone(w.unapplied), func(u Unapplied) bool { return u.Rail == nil || !u.New })
}

func (m *Node) unappliedRails(now []connection.Connection) (all []Unapplied) {
	for _, c := range now {
		if m.Connected.Rail(c.Name) == nil {
			all = append(all, Unapplied{Rail: &c, New: true, What: live.ConnectedLate(c.Name), Fix: live.RestartFix})
		}
	}
	for _, l := range m.Connected.all {
		if l.Kind != connection.Program && !slices.ContainsFunc(now, func(c connection.Connection) bool { return reflect.DeepEqual(c, l.Connection) }) {
			all = append(all, Unapplied{Rail: &l.Connection, What: changedLate("rails/" + l.Name + ".yaml"), Fix: live.RestartFix})
		}
	}
	return all
}

func unappliedSMS(isNew bool) Unapplied {
	if isNew {
		return Unapplied{New: true, What: live.ConnectedLate(""), Fix: live.RestartFix}
	}
	return Unapplied{What: changedLate("sms.yaml"), Fix: live.RestartFix}
}

func changedLate(file string) string {
	return file + " was changed or removed after the service started, which still uses the old settings"
}
