package recovery

import (
	"context"
	"slices"
	"time"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/client"
	"github.com/amends-ledger/amends/domain"
)

// earliestEvents has the events of one source that have the lowest revision of their stream: they are the
// most likely to have survived. A file that was concatenated from several can have more than one per stream.
type earliestEvents map[string][]exportedEvent

func (m earliestEvents) add(e exportedEvent) {
	e.Data, e.Meta = nil, nil
	switch have := m[e.Stream]; {
	case len(have) == 0 || e.Revision < have[0].Revision:
		m[e.Stream] = []exportedEvent{e}
	case e.Revision == have[0].Revision:
		m[e.Stream] = append(have, e)
	}
}

// is compares the time too, since IDs follow from idempotency keys, which two ledgers can share.
func (e exportedEvent) is(own *types.Event) bool {
	return e.ID == own.ID && (e.RecordedAt.IsZero() || e.RecordedAt.Sub(timeOf(own.RecordedAt)).Abs() < time.Millisecond)
}

// checkFirstEvent compares the first event of a log, which is a ledger's identity.
func (r *run) checkFirstEvent(ctx context.Context, source string, first exportedEvent) error {
	for own, err := range r.o.Ledger.Events(ctx, client.EventFilter{Limit: 1}) {
		if err != nil {
			return err
		}
		if !first.is(&own) {
			return &OtherLedgerError{source}
		}
	}
	return nil
}

// checkOverlap compares a file with the log, by stream and revision, since positions change with the engine.
// A file that has only lost events cannot be told from another ledger's.
func (r *run) checkOverlap(ctx context.Context, source string, theirs earliestEvents) error {
	var restored time.Time // the latest restore so far
	first, differs := true, false
	for own, err := range r.o.Ledger.Events(ctx, client.EventFilter{}) {
		if err != nil {
			return err
		}
		if own.Stream == domain.EpochStream {
			if differs { // only now is it known that the differing event survived, and did not replace a lost one
				return &OtherLedgerError{source}
			}
			restored = timeOf(own.RecordedAt)
		} else if have := theirs[own.Stream]; len(have) > 0 && have[0].Revision == own.Revision {
			other := slices.IndexFunc(have, func(e exportedEvent) bool { return !e.is(&own) })
			switch {
			case other >= 0 && first:
				return &OtherLedgerError{source}
			case other >= 0: // an older event may be one that an earlier restore lost
				differs = differs || restored.IsZero() || have[other].RecordedAt.After(restored)
			case !differs:
				return nil
			}
		}
		first = false
	}
	return nil
}
