// Package clocktest has the clock that the test harnesses share. It starts at noon in mid-month
// and runs, so no test meets the end of a day or a month, whenever it is started.
package clocktest

import (
	"os"
	"time"
)

// variable passes the offset to a child process.
const variable = "CLOCKTEST_OFFSET"

// start is noon in Asia/Shanghai, the zone of the tests' merchants, and the same date in UTC.
var start = time.Date(2026, time.June, 15, 4, 0, 0, 0, time.UTC)

// offset is the distance from the machine's clock.
var offset = func() time.Duration {
	if inherited, err := time.ParseDuration(os.Getenv(variable)); err == nil {
		return inherited
	}
	return time.Until(start)
}()

// Now is the time in a harness. Deadlines of connections and contexts still use time.Now.
func Now() time.Time { return time.Now().Add(offset).Round(0) }

// Clock is Now as a clock.Clock.
type Clock struct{}

// Now implements clock.Clock.
func (Clock) Now() time.Time { return Now() }

// Env is the environment entry that gives a child process the same clock.
func Env() string { return variable + "=" + offset.String() }

// Inherited reports whether this process was started with Env.
func Inherited() bool { return os.Getenv(variable) != "" }
