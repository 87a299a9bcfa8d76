package tune

import (
	"runtime/debug"
	"runtime/metrics"
	"time"
)

const (
	// collectAt is how much a ledger's memory grows, in percent, before what is not
	// used any more is looked for. Most of it is records that stay, so at Go's own
	// value, 100, a fifth of all processor time of a busy ledger goes into looking at
	// them again and again; at 400 it is a fifteenth.
	collectAt = 400
	// memoryShare bounds what that may cost: near this share of the machine's memory
	// it is looked for as often as it takes to stay below.
	memoryShare = 4
	// smallHeap is where a quarter would be less than a ledger needs: of a small machine or
	// container the heap may have three fifths, up to this many bytes. The databases' pages
	// and the program itself need the rest.
	smallHeap = 1 << 30
	// roomy is up to what memory grows by collectAt. Beyond it that would be gigabytes that
	// are touched once and then wait, where records that stay are a few hundred megabytes,
	// and buys nothing: so from there on a process has liveShare times what stays.
	roomy     = 1 << 30
	liveShare = 3
	// weighEvery is how often Follow looks how much stays.
	weighEvery = 5 * time.Second
)

// mostMemory is the limit that collector has set; 0: somebody else decided on it.
var mostMemory int64

// collector sets the garbage collector's memory limit, unless somebody has decided on it (GOGC,
// GOMEMLIMIT) or the machine's memory, in bytes, is not known.
func collector(env func(string) string, memory int64) {
	if env("GOGC") != "" || env("GOMEMLIMIT") != "" || memory <= 0 {
		return
	}
	mostMemory = max(memory/memoryShare, min(memory/5*3, smallHeap))
	debug.SetMemoryLimit(mostMemory)
}

// FavorThroughput trades memory for CPU time, unless Process left the collector alone. It is for
// work on payouts and orders. Rebuilds and checks do without: they would take five times their batches.
func FavorThroughput() {
	if mostMemory != 0 {
		debug.SetGCPercent(collectAt)
	}
}

// FavorMemory undoes FavorThroughput.
func FavorMemory() {
	if mostMemory != 0 {
		debug.SetGCPercent(100)
	}
}

// limitFor is what a process may have of which so many bytes stay.
func limitFor(live, most int64) int64 { return min(most, max(roomy, liveShare*live)) }

// weigh sets the limit to what the process needs now. To change it stops everything for a
// moment, so that a little more or less does not.
func weigh() {
	live := []metrics.Sample{{Name: "/gc/heap/live:bytes"}}
	metrics.Read(live)
	if live[0].Value.Kind() != metrics.KindUint64 {
		return
	}
	limit, now := limitFor(int64(live[0].Value.Uint64()), mostMemory), debug.SetMemoryLimit(-1)
	if limit < now/8*7 || limit > now/8*9 {
		debug.SetMemoryLimit(limit)
	}
}
