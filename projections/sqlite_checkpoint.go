package projections

import (
	"strings"
	"sync"
	"time"

	"github.com/amends-ledger/amends/internal/storage/lite"
)

const checkpointEvery = 100 * time.Millisecond

// checkpointer copies SQLite's write-ahead log to the database on a connection of its own. The
// writer's automatic checkpoint, which holds up every waiting reader, then has little to copy and sync.
type checkpointer struct {
	uri     string
	started time.Time
	running sync.Mutex // guards conn
	conn    *lite.Conn
}

// start begins a checkpoint if one is due. Errors are left for the writer's own to meet.
func (c *checkpointer) start() {
	if time.Since(c.started) < checkpointEvery || strings.Contains(c.uri, "?vfs=memdb") || !c.running.TryLock() {
		return
	}
	c.started = time.Now()
	go func() {
		defer c.running.Unlock()
		if c.conn == nil {
			c.conn, _ = lite.Open(c.uri + "mode=rw")
		}
		if c.conn != nil {
			_ = c.conn.Exec("PRAGMA wal_checkpoint(PASSIVE)")
		}
	}()
}

func (c *checkpointer) close() (err error) {
	c.running.Lock()
	defer c.running.Unlock()
	if c.conn != nil {
		err, c.conn = c.conn.Close(), nil
	}
	return err
}
