package live

import (
	"cmp"
	"context"
	"log/slog"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/eventstore"
	"github.com/amends-ledger/amends/internal/config/connection"
	"github.com/amends-ledger/amends/internal/config/datadir"
	"github.com/amends-ledger/amends/internal/config/settings"
	"github.com/amends-ledger/amends/internal/eventlog/follow"
	"github.com/amends-ledger/amends/internal/problem"
)

// Stages reports whether a real provider that is connected now must wait in Home.Staged: the ledger
// is a sandbox, and its log is one that going live can replace.
func (l *State) Stages(ctx context.Context) (bool, error) {
	if err := l.Refresh(ctx); err != nil {
		return false, err
	}
	return !l.store.Caps().Shared && l.Sandbox(Everybody).Payouts == types.SandboxAll, nil
}

// ReportMissing logs each provider without settings once.
func (l *State) ReportMissing() {
	for _, lack := range l.Missing() {
		if _, before := l.reported.LoadOrStore(lack.What, true); !before {
			slog.Error("provider settings are missing", "problem", lack.What, "fix", lack.Fix)
		}
	}
}

// MissingProviders lists the providers that a ledger is live with and whose settings are not in
// the data directory. It is for a ledger that no node has open.
func MissingProviders(ctx context.Context, h datadir.Home, store eventstore.Store) ([]Missing, error) {
	l, err := readUnserved(ctx, h, store, h.Cursor(datadir.LiveCursor))
	if err != nil {
		return nil, err
	}
	return l.Missing(), nil
}

// MerchantsWithoutRail says for each merchant that a live ledger has no usable rail for, why and what to do.
// It is for a ledger that no node has open.
func MerchantsWithoutRail(ctx context.Context, h datadir.Home, store eventstore.Store) (all []string, _ error) {
	l, err := readUnserved(ctx, h, store, nil) // nil: it writes no file
	if err != nil {
		return nil, err
	}
	err = datadir.EachEvent(ctx, store, Everybody, func(merchant string, _ domain.Event, _ domain.Meta) error {
		if l.Sandbox(merchant).NoRail {
			all = append(all, "requests of merchant "+merchant+" are rejected: "+l.SandboxBarred(merchant).Error())
		}
		return nil
	}, domain.MerchantRegistered{})
	return all, err
}

func readUnserved(ctx context.Context, h datadir.Home, store eventstore.Store, searched follow.Keeper) (*State, error) {
	s := settings.Load(string(h))
	rails, err := s.All(connection.Rails)
	sender, unreadable := s.One(connection.SMS)
	if err := cmp.Or(err, unreadable); err != nil {
		return nil, err
	}
	sms := ""
	if sender != nil {
		sms = sender.Kind
	}
	l, err := Read(ctx, store, rails, sms, h.LegacyRails(), searched)
	if err != nil {
		return nil, err
	}
	l.Program, _ = h.Program() // it only words a message
	return l, nil
}

// Sandbox reports what is only simulated for a merchant, or in the whole ledger ("").
func (l *State) Sandbox(merchant string) types.Sandbox {
	l.mu.RLock()
	defer l.mu.RUnlock()
	known, awaited := &l.known, l.awaited
	s := types.Sandbox{Payouts: types.SandboxAll, SMS: known.sms == "" && !awaited.sms, ReplacedAt: l.ReplacedAt}
	if !l.hasRail() {
		return s
	}
	s.Payouts = types.SandboxNone
	if merchant != Everybody {
		connected := known.rail(merchant) != "" || awaited.rails.rail(merchant) != ""
		s.NoRail = !connected || l.refusalOf(merchant) != nil
	}
	return s
}

// DemoOnly is an error on a ledger that has or had a real rail or SMS provider: history must
// neither be paid nor texted again.
func (l *State) DemoOnly() error {
	if l.Sandbox(Everybody) == (types.Sandbox{Payouts: types.SandboxAll, SMS: true}) {
		return nil
	}
	return &problem.Problem{
		Exit: problem.ExitConflict, Code: "RAIL_CONNECTED", Message: "this ledger has a real rail or SMS provider, which would pay or send codes again for past payouts",
		Try: "use a ledger without them, before running amends rails add and amends sms add",
	}
}

// HasProviders reports whether the log, or one of the directories, names a real provider.
func HasProviders(ctx context.Context, store eventstore.Store, dirs []datadir.Home) (bool, error) {
	var known providers
	if next, err := known.readRecorded(ctx, store, 0); err != nil || next > 0 {
		return next > 0, err
	}
	for _, h := range dirs {
		rails, railsErr := connection.Read(h.Connections())
		sender, smsErr := connection.ReadSender(h.Texting())
		if len(rails) > 0 || sender != nil || railsErr != nil || smsErr != nil { // unreadable settings are a provider's too
			return true, nil
		}
	}
	err := known.readHistory(ctx, store, &providers{}) // earlier releases did not record going live
	return !known.empty(), err
}
