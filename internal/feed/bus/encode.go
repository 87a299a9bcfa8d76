package bus

import "github.com/amends-ledger/amends/eventstore"

// Encode returns an event as a CloudEvent in JSON, without livemode and the attributes of its payout,
// which need the log. The same event always gives the same bytes.
func Encode(rec *eventstore.Recorded) ([]byte, error) {
	return appendEvent(make([]byte, 0, encodedOverhead+len(rec.Data)), rec, commonOf(rec))
}

// encodedOverhead is more than most CloudEvents have beside their data.
const encodedOverhead = 640
