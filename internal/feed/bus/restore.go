package bus

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"time"

	"github.com/google/uuid"
	"github.com/nats-io/nats.go"
	"github.com/nats-io/nats.go/jetstream"

	"github.com/amends-ledger/amends/eventstore"
	"github.com/amends-ledger/amends/internal/eventlog/epochs"
	"github.com/amends-ledger/amends/internal/eventlog/moves"
)

// publishedEvent names the event of a message. Its sequence may be from before the log was moved.
type publishedEvent struct {
	ID         uuid.UUID `json:"id"`
	Stream     string    `json:"partitionkey"`
	Revision   int64     `json:"revision"`
	RecordedAt time.Time `json:"recordedat"`
}

func publishedOf(body []byte) (p publishedEvent, err error) {
	if err := json.Unmarshal(body, &p); err != nil {
		return p, err
	}
	return p, eventstore.ValidateStream(p.Stream)
}

// find returns the event's position, or eventstore.ErrPosition. The time tells it from the event
// of a request that was retried after a restore.
func (p publishedEvent) find(ctx context.Context, store eventstore.Store) (eventstore.Position, error) {
	found, err := moves.Bookmark{Stream: p.Stream, Revision: p.Revision, ID: p.ID}.Find(ctx, store, nil)
	if err != nil {
		return 0, err
	}
	e, err := eventstore.EventAt(ctx, store, found.Position)
	if err == nil && !e.RecordedAt.Equal(p.RecordedAt) {
		err = eventstore.ErrPosition
	}
	return found.Position, err
}

// afterLoss is where publishing resumes when the stream's last event is not in the log: after the
// last event that survived the first restore since.
func (f *Feed) afterLoss(ctx context.Context, conn *nats.Conn, info *jetstream.StreamInfo, last publishedEvent, restores epochs.List) (eventstore.Position, error) {
	for _, e := range restores {
		if e.Lossless || e.StartedAt.Before(last.RecordedAt) {
			continue
		}
		ours, err := f.startsInLog(ctx, conn, info, e, restores[0])
		if err != nil || ours {
			return e.Common, err
		}
		break
	}
	return 0, fmt.Errorf("%w: its last event, %s, is not in the log. Delete the stream to rebuild it; consumers then receive all events again with their original IDs",
		ErrForeign, last.ID)
}

// startsInLog tells this ledger's stream from another's by its oldest message, which is in the
// log unless it was lost too.
func (f *Feed) startsInLog(ctx context.Context, conn *nats.Conn, info *jetstream.StreamInfo, loss, oldest epochs.Epoch) (bool, error) {
	body, err := message(ctx, conn, info.State.FirstSeq)
	if err != nil {
		return false, err
	}
	if body == nil {
		return false, fmt.Errorf("the first message of stream %s expired while it was read", Stream)
	}
	first, err := publishedOf(body)
	if err != nil {
		return false, fmt.Errorf("%w: its first message is not a ledger event: %w", ErrForeign, err)
	}
	if _, err = first.find(ctx, f.o.Store); !errors.Is(err, eventstore.ErrPosition) {
		return err == nil, err
	}
	if oldest.WentLive() && first.RecordedAt.Before(oldest.StartedAt) && (oldest.Common == 0 || info.State.FirstSeq > 1) {
		return true, nil // it stayed behind with the sandbox
	}
	if info.State.FirstSeq == 1 { // nothing has expired, so it is another ledger's first event
		return false, nil
	}
	common, err := eventstore.EventAt(ctx, f.o.Store, loss.Common)
	return !first.RecordedAt.Before(common.RecordedAt), err
}
