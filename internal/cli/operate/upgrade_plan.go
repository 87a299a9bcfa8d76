package operate

import (
	"context"
	"errors"
	"io/fs"

	"github.com/google/uuid"

	"github.com/amends-ledger/amends/client"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/eventstore"
	"github.com/amends-ledger/amends/eventstore/segment"
	"github.com/amends-ledger/amends/internal/cli/call"
	"github.com/amends-ledger/amends/internal/config/datadir"
	"github.com/amends-ledger/amends/internal/node"
	"github.com/amends-ledger/amends/internal/policy"
	"github.com/amends-ledger/amends/internal/policy/upgrade"
	"github.com/amends-ledger/amends/internal/storage/vfs"
)

// upgradeChanges describes what this release changes when it first serves the ledger. It changes nothing,
// so the earlier release can go on serving.
func (a *App) upgradeChanges(ctx context.Context) (lines []string, _ error) {
	folder, err := a.HomeFolder()
	if err != nil {
		return nil, err
	}
	h := datadir.Home(folder)
	log, err := a.setUpEvents(ctx, h)
	if errors.Is(err, fs.ErrNotExist) {
		return nil, nil
	}
	if err != nil {
		return nil, err
	}
	defer log.Close()
	plan, err := upgrade.Read(ctx, log)
	if err != nil || plan == nil {
		return nil, err
	}
	for _, r := range plan.Policies {
		for _, change := range policy.Diff(a.Language, r.Was.Policy, r.Next) {
			lines = append(lines, a.Words.Say("upgrade.policy", "name", r.Was.Name, "change", change.In(a.Language)))
		}
	}
	for _, r := range plan.Profiles {
		lines = append(lines, a.Words.Say("upgrade.profile", "merchant", r.Merchant, "name", r.Named, "deciding", r.Deciding))
	}
	if plan.OnlyMerchant != "" {
		lines = append(lines, a.Words.Say("upgrade.orders", "merchant", plan.OnlyMerchant))
	}
	more, err := node.DefaultChanges(ctx, h, log, a.Settings)
	return append(lines, more...), err
}

// setUpEvents opens the log. If a service has locked it, it copies the events that an upgrade depends on
// from that service into memory.
func (a *App) setUpEvents(ctx context.Context, h datadir.Home) (eventstore.Store, error) {
	copied, err := segment.Open(ctx, segment.Options{Dir: "/log", FS: vfs.NewMem()})
	if err != nil {
		return nil, err
	}
	served, err := a.DialServed(ctx, h, func(ctx context.Context, s *call.Session) error { return copySetUp(ctx, s, copied) })
	if served && err == nil {
		return copied, nil
	}
	if err := errors.Join(err, copied.Close()); err != nil {
		return nil, err
	}
	return h.OpenUnchecked(ctx, datadir.Engine{})
}

func copySetUp(ctx context.Context, from *call.Session, to eventstore.Store) error {
	types := append(upgrade.EventTypes(), domain.TypeName(domain.RailWentLive{}), domain.TypeName(domain.SMSWentLive{}))
	for e, err := range from.Events(ctx, client.EventFilter{Types: types}) {
		if err != nil {
			return err
		}
		meta, err := domain.AppendMeta(nil, &domain.Meta{Actor: domain.ParseActor(e.Actor)}, 0, 1)
		if err != nil {
			return err
		}
		event := eventstore.Event{ID: uuid.New(), Type: e.Type, Version: e.Version, RecordedAt: *e.RecordedAt, Data: e.Data, Meta: meta}
		if _, err := to.Append(ctx, eventstore.Write{Stream: e.Stream, Expect: eventstore.Expect{Kind: eventstore.Any}, Events: []eventstore.Event{event}}); err != nil {
			return err
		}
	}
	return nil
}
