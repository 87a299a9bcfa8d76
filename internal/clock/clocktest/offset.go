package clocktest

import (
	"errors"
	"fmt"
	"io/fs"
	"os"
	"strings"
	"time"

	"github.com/amends-ledger/amends/internal/clock"
)

// OffsetBy returns the machine's clock plus the duration in a file, such as 72h. A missing file means 0.
// Replace the file atomically, and only increase the duration.
func OffsetBy(file string) clock.Clock {
	// The file is read every time, so that a request sent after a change sees the new time.
	return clock.Movable(func() time.Time {
		offset, err := readOffset(file)
		if err != nil {
			fmt.Fprintln(os.Stderr, "the clock's offset:", err)
			os.Exit(1)
		}
		return time.Now().Add(offset).Round(0)
	})
}

func readOffset(file string) (time.Duration, error) {
	text, err := os.ReadFile(file)
	if errors.Is(err, fs.ErrNotExist) {
		return 0, nil
	}
	if err != nil {
		return 0, err
	}
	return time.ParseDuration(strings.TrimSpace(string(text)))
}
