package published

import (
	"bytes"
	"cmp"
	"context"
	"fmt"
	"sync"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/eventstore"
)

// modes has the positions from which the log is live; 0 is not yet.
type modes struct {
	mu      sync.Mutex
	through eventstore.Position // the log is known up to here
	next    int64               // revision in the live stream

	all, some eventstore.Position
	merchants map[string]eventstore.Position
}

// Live reports whether an event concerns real money. The rail that it names decides, since the
// sandbox finishes what it has accepted. Otherwise its merchant must have had a real rail.
func (d *Describer) Live(ctx context.Context, rec *eventstore.Recorded) (bool, error) {
	// Quotes in users' text are escaped, so this finds only a field.
	if _, rail, named := bytes.Cut(rec.Data, []byte(`,"rail":"`)); named && rec.Type != adoptedType && rec.Stream != domain.PlatformStream && rail[0] != '"' {
		return !bytes.HasPrefix(rail, []byte(`sandbox"`)), nil
	}
	return d.liveAt(ctx, rec.Stream, rec.Position)
}

// PayoutLive is Live for a payout's record: that of its submission, or without a rail that of its request.
func (d *Describer) PayoutLive(ctx context.Context, merchant, rail string, requested eventstore.Position) (bool, error) {
	if rail != "" {
		return rail != "sandbox", nil
	}
	stream := domain.PlatformStream // has the requests that named no known merchant
	if merchant != "" {
		stream = domain.MerchantStream(merchant)
	}
	return d.liveAt(ctx, stream, requested)
}

func (d *Describer) liveAt(ctx context.Context, stream string, at eventstore.Position) (bool, error) {
	m := &d.modes
	m.mu.Lock()
	defer m.mu.Unlock()
	if m.liveFrom(stream) == 0 && at > m.through {
		if err := m.read(ctx, d.store); err != nil {
			return false, fmt.Errorf("read whether the ledger is live: %w", err)
		}
	}
	from := m.liveFrom(stream)
	return from > 0 && at >= from, nil
}

// liveFrom never changes once it is not 0.
func (m *modes) liveFrom(stream string) eventstore.Position {
	if merchant, ok := domain.MerchantOfStream(stream); ok {
		return cmp.Or(m.merchants[merchant], m.all)
	}
	return m.some
}

// adoptedType is a policy's copy, whose maps have keys that users choose.
var adoptedType = domain.TypeName(domain.PolicyAdopted{})

func (m *modes) read(ctx context.Context, store eventstore.Store) error {
	tail, err := store.Tail(ctx)
	if err != nil {
		return err
	}
	for rec, err := range store.ReadStream(ctx, domain.LiveStream, m.next, eventstore.ReadOptions{}) {
		if err != nil || m.all > 0 {
			return err
		}
		event, err := domain.Decode(rec.Type, rec.Version, rec.Data)
		if err != nil {
			return err
		}
		if e, ok := event.(domain.RailWentLive); ok {
			m.some, m.merchants[e.Merchant] = cmp.Or(m.some, rec.Position), cmp.Or(m.merchants[e.Merchant], rec.Position)
			m.all = m.merchants[""]
		}
		m.next = rec.Revision + 1
	}
	m.through = tail
	return nil
}
