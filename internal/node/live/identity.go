package live

import (
	"context"
	"errors"
	"fmt"
	"log/slog"
	"slices"
	"sync/atomic"
	"time"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/eventstore"
	"github.com/amends-ledger/amends/internal/cluster/level"
	"github.com/amends-ledger/amends/projections"
	"github.com/amends-ledger/amends/projections/records"
)

const (
	// RequestID is the ID of the access change that records a request to go live.
	RequestID = "go-live"
	// separateLevel is the level of the first release that keeps a live log apart from its sandbox.
	separateLevel = 3
	// readTimeout limits the one read that ends an upgrade.
	readTimeout = 10 * time.Second
)

// Identity gives a log that replaced a sandbox's its own event IDs, codes and links. It is read from
// the log alone, so every node, restore and copy agrees.
//
// A log that an earlier release took live becomes separate with the event that shuts that release
// out. What it issued before stays valid.
type Identity struct {
	ReplacedAt time.Time

	store eventstore.Store
	gate  atomic.Pointer[level.Gate]
	since atomic.Pointer[separation]
}

// separation is where a log became separate; the zero value is its start.
type separation struct {
	position eventstore.Position
	at       time.Time
}

// ReadIdentity returns nil unless the log replaced a sandbox's. hasRail says that a real rail is configured.
func ReadIdentity(ctx context.Context, store eventstore.Store, hasRail bool) (*Identity, error) {
	id := &Identity{store: store}
	wentLive, err := findEvent(ctx, store, domain.LiveStream, 0, func(e domain.Event) bool {
		_, sms := e.(domain.SMSWentLive)
		return !sms
	})
	switch {
	case err != nil || wentLive.Position == 0 && !hasRail:
		return nil, err
	case wentLive.Type == domain.TypeName(domain.SandboxReplaced{}):
		id.ReplacedAt = wentLive.RecordedAt
		id.since.Store(&separation{})
		return id, nil
	}
	// The request is all that earlier releases recorded.
	request, err := findEvent(ctx, store, domain.AccessStream, wentLive.Position, func(e domain.Event) bool {
		change, _ := e.(domain.AccessChanged)
		return change.Action == domain.AccessConnectionSaved && change.ID == RequestID
	})
	if err != nil || request.Position == 0 {
		return nil, err
	}
	if id.ReplacedAt = wentLive.RecordedAt; wentLive.Position == 0 {
		id.ReplacedAt = request.RecordedAt
	}
	return id, id.readSeparation(ctx)
}

func (id *Identity) readSeparation(ctx context.Context) error {
	raised, err := findLevel(ctx, id.store, separateLevel)
	if raised.Position > 0 {
		id.since.Store(&separation{raised.Position, raised.RecordedAt})
	}
	return err
}

// findLevel returns the event that shut out the releases below a level, or the zero value.
func findLevel(ctx context.Context, store eventstore.Store, level int) (eventstore.Recorded, error) {
	return findEvent(ctx, store, domain.PlatformStream, 0, func(e domain.Event) bool {
		required, _ := e.(domain.NewerReleaseRequired)
		return required.Level >= level
	})
}

// findEvent returns a stream's first match, or the zero value. It stops at the position end, unless that is 0.
func findEvent(ctx context.Context, store eventstore.Store, stream string, end eventstore.Position, matches func(domain.Event) bool) (none eventstore.Recorded, _ error) {
	for rec, err := range store.ReadStream(ctx, stream, 0, eventstore.ReadOptions{}) {
		if err != nil {
			return none, fmt.Errorf("read the identity of the log: %w", err)
		}
		if end > 0 && rec.Position > end {
			break
		}
		// An event of a newer release is for the ledger to report.
		if e, err := domain.Decode(rec.Type, rec.Version, rec.Data); err == nil && matches(e) {
			return rec, nil
		}
	}
	return none, nil
}

// Follow makes the log separate as soon as any node raises its level.
func (id *Identity) Follow(gate *level.Gate) { id.gate.Store(gate) }

// separation is nil while an earlier release may still write.
func (id *Identity) separation() *separation {
	if gate := id.gate.Load(); id.since.Load() == nil && gate != nil && gate.Reached() {
		ctx, cancel := context.WithTimeout(context.Background(), readTimeout)
		defer cancel()
		if err := id.readSeparation(ctx); err != nil {
			slog.Warn("upgrade: codes and links from before it are refused until the log can be read", "error", err)
			return &separation{}
		}
	}
	return id.since.Load()
}

// Separate reports whether what is issued now differs from the sandbox's. id may be nil.
func (id *Identity) Separate() bool { return id != nil && id.separation() != nil }

// SeparateAt is Separate for what was issued at a time.
func (id *Identity) SeparateAt(issued time.Time) bool {
	since := id.separation()
	return since != nil && issued.After(since.at)
}

// KeepsLink reports whether a payout's current link was issued before the log became separate.
func (id *Identity) KeepsLink(ctx context.Context, views *projections.DB, merchant, payout string) (bool, error) {
	story, err := records.Show(ctx, views, merchant, payout)
	if err != nil && !errors.Is(err, records.ErrNotFound) {
		return false, err
	}
	for _, step := range slices.Backward(story.Steps) {
		if step.Type == domain.TypeName(domain.ClaimLinkIssued{}) {
			since := id.separation()
			return since == nil || eventstore.Position(step.Position) < since.position, nil
		}
	}
	return false, nil
}
