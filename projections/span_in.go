package projections

import (
	"time"

	"github.com/amends-ledger/amends/internal/clock/localday"
)

// In is the span between two instants, of a merchant whose clock is in zone. A zero time is no
// bound.
func (s Span) In(zone *time.Location) (from, to time.Time) {
	at := func(t time.Time, local Local) time.Time {
		wall, ok := local.asUTC()
		if !ok {
			return t
		}
		return localday.FirstInstant(wall, zone).In(zone)
	}
	return at(s.From, s.LocalFrom), at(s.To, s.LocalTo)
}
