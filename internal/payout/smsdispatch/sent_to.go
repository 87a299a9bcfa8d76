package smsdispatch

import (
	"context"
	"fmt"
	"time"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/eventstore"
	"github.com/amends-ledger/amends/sms"
)

// late is how long after a text its receipt may come: carriers give up after three days.
const late = 72 * time.Hour

// SentTo lists whose codes went to a number lately, the latest first. It is for receipts that
// name no payout.
func (d *Dispatcher) SentTo(ctx context.Context, number string) (all []domain.PhoneSendCounted, err error) {
	stream := domain.PhoneStream(d.o.Codes.PhoneHash(onePhone(&sms.Message{To: number, E164: number})))
	var newest time.Time
	unsent := map[string]bool{}
	for e, err := range d.o.Store.ReadStream(ctx, stream, -1, eventstore.ReadOptions{Backwards: true}) {
		if err != nil {
			return nil, fmt.Errorf("find messages to a phone: %w", err)
		}
		if newest.IsZero() {
			newest = e.RecordedAt
		}
		if newest.Sub(e.RecordedAt) > late {
			break
		}
		decoded, err := domain.Decode(e.Type, e.Version, e.Data)
		if err != nil {
			return nil, fmt.Errorf("find messages to a phone: %w", err)
		}
		switch e := decoded.(type) {
		case domain.PhoneSendUncounted:
			unsent[e.Challenge] = true
		case domain.PhoneSendCounted:
			if !unsent[e.Challenge] {
				all = append(all, e)
			}
		}
	}
	return all, nil
}
