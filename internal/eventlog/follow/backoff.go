package follow

import (
	"time"

	"github.com/amends-ledger/amends/internal/clock/backoff"
)

// Backoff is the delay before try attempt+1: base, doubled with each attempt up
// to limit, of which a share between half and all is taken. The share depends on
// key and attempt alone, so that much work that failed at the same moment does
// not come back at one, and a simulation repeats exactly.
func Backoff(key string, attempt int, base, limit time.Duration) time.Duration {
	return backoff.Keyed(key, attempt, base, limit)
}
