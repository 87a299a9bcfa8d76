package conditions

import (
	"context"
	"maps"
	"slices"
	"strings"
	"sync"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/eventstore"
	"github.com/amends-ledger/amends/internal/derive/eventtypes"
)

// maxNamedPayouts keeps a finding short. amends recover lists them all.
const maxNamedPayouts = 5

func (s *Source) restoreUnchecked(ctx context.Context) (all []Finding, _ error) {
	restored, err := s.resumedFrom(ctx)
	if restored.IsZero() {
		return nil, err
	}
	g := &s.gap
	g.mu.Lock()
	defer g.mu.Unlock()
	if err := g.catchUp(ctx, s.Node.Index); err != nil {
		return nil, err
	}
	if len(g.unread) > 0 {
		return []Finding{{Detail: "requests for orders from before the restore need an approval: a lost transfer may still be pending, a statement is unread, or an item is unresolved"}}, nil
	}
	for _, merchant := range slices.Sorted(maps.Keys(g.withLostPayouts)) {
		var unplaced []string
		if err := s.Node.Ledger.View(ctx, merchant, func(m *domain.Merchant) { _, unplaced = m.GapDoubts() }); err != nil {
			return nil, err
		}
		if unplaced == nil {
			delete(g.withLostPayouts, merchant)
			continue
		}
		named := strings.Join(unplaced[:min(len(unplaced), maxNamedPayouts)], ", ")
		all = append(all, Finding{
			Subject: merchant, Merchants: []string{merchant},
			Detail: "requests of " + merchant + " need an approval if they have the amount of a lost payout without an order, such as " + named,
		})
	}
	return all, nil
}

// uncheckedGap follows which merchants a gap may still concern, so that no other merchant is loaded.
type uncheckedGap struct {
	mu                      sync.Mutex
	read                    eventstore.Position
	unread, withLostPayouts map[string]bool
}

// gapEvents are all among eventtypes.Rare, so the first read does not scan the log.
var gapEvents = eventstore.Filter{Types: eventtypes.Of(domain.GapRecorded{}, domain.GapChecked{}, domain.LostOrderAwaited{})}

func (g *uncheckedGap) catchUp(ctx context.Context, log eventstore.Store) error {
	if g.read == 0 {
		g.unread, g.withLostPayouts = map[string]bool{}, map[string]bool{}
	}
	tail, err := log.Tail(ctx)
	if err != nil || tail == g.read {
		return err
	}
	for rec, err := range log.ReadAll(ctx, g.read, gapEvents, 0) {
		if err != nil {
			return err
		}
		e, err := domain.Decode(rec.Type, rec.Version, rec.Data)
		if err != nil {
			return err
		}
		merchant, _ := domain.MerchantOfStream(rec.Stream)
		g.apply(merchant, e)
	}
	g.read = tail
	return nil
}

func (g *uncheckedGap) apply(merchant string, e domain.Event) {
	switch e := e.(type) {
	case domain.GapRecorded:
		if !e.RestoredAt.IsZero() {
			g.unread[merchant] = true
		}
	case domain.GapChecked:
		delete(g.unread, merchant)
	case domain.LostOrderAwaited:
		g.withLostPayouts[merchant] = true
	}
}
