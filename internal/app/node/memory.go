package node

import (
	"github.com/amends-ledger/amends/ledger"
)

// What the service keeps of the ledger's records in memory: a quarter of what the package does
// by itself. To get one back from disk takes microseconds, but the garbage collector looks at
// whatever stays again and again, and requests wait for processors then. With 512 MB of memory
// a service of ten busy merchants gets a fifth more done so.
const (
	cachedRecords = ledger.DefaultCachedRecords / 4
	idleRecords   = ledger.DefaultIdleRecords / 4
)
