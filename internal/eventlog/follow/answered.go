package follow

import "time"

// history is how long before it was recorded an event took effect that belongs to the past.
const history = time.Minute

// AnsweredAt is the effective time of what answers an event. What is recorded as it happens is
// answered by the clock, the zero time: a customer may take a day to confirm. History that is
// written down later, as by a backfill, goes on in its own time.
func AnsweredAt(effective, recorded time.Time) time.Time {
	if recorded.Sub(effective) < history {
		return time.Time{}
	}
	return effective
}
