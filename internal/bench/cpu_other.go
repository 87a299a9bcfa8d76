//go:build !unix

package bench

import "time"

// CPUTime is not known on this system: it is always 0.
func CPUTime() time.Duration { return 0 }
