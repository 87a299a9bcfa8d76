package tune

import (
	"runtime"
	"time"
)

// waiting is how many goroutines of a busy ledger sit in the kernel and wait for the
// disk: the log's writer and the vault's.
const waiting = 2

// lookEvery is how often Follow looks for another share of the machine.
const lookEvery = time.Minute

// more is how many places there are beyond the processors.
var more int

// Processors is how many there are for this process, as Go counts them: a container may
// have a share of the machine's.
func Processors() int { return runtime.GOMAXPROCS(0) - more }

// processors lets so many more goroutines run at once as wait for the disk. To Go, one
// that is in the kernel runs: it holds a place, with all that is queued there, until a
// watcher comes by and takes the place away. That takes as long as most syncs do, so of
// two processors one was idle a quarter of the time.
func processors(env func(string) string) {
	if env("GOMAXPROCS") == "" {
		more = waiting
		runtime.GOMAXPROCS(runtime.GOMAXPROCS(0) + more)
	}
}

// share sets the number of processors to what a container's share comes to now, as Go does by
// itself for who asks for no more of them.
func share() {
	runtime.SetDefaultGOMAXPROCS()
	runtime.GOMAXPROCS(runtime.GOMAXPROCS(0) + more)
}
