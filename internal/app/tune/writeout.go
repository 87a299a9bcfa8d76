package tune

import (
	"context"
	"path/filepath"
	"time"

	"github.com/amends-ledger/amends/internal/clock"
)

const (
	// writeOutEvery is how often what waits in the system's memory for the disk is sent there.
	// Of a busy service that is half a megabyte; in five times as much a sync waits 5 ms.
	writeOutEvery = 20 * time.Millisecond
	// listEvery is after how many times somebody looks which files there are: that costs more.
	listEvery = 50
)

// WriteOut sends what the files below a folder have got to the disk all the time, until ctx
// ends. The views' rows and the feed's messages can be made again, so nobody syncs them; the
// system then gathers them for up to half a minute and writes all at once, and whoever syncs a
// payout meanwhile waits for that, 200 ms and more.
func WriteOut(ctx context.Context, folder string) {
	if whole, err := filepath.Abs(folder); err == nil {
		folder = whole
	}
	if real, err := filepath.EvalSymlinks(folder); err == nil {
		folder = real
	}
	var files []int
	for n := range clock.Ticks(ctx, writeOutEvery) {
		if n%listEvery == 0 {
			files = openBelow(folder)
		}
		writeOut(files)
	}
}
