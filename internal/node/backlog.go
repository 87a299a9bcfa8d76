package node

import (
	"context"
	"sync/atomic"
	"time"

	"github.com/amends-ledger/amends/eventstore"
)

const (
	// MaxBacklog is how many payouts may be on their way to a rail while more are asked
	// for: some ten seconds of a rail's work, and 80 MB. Whoever asks faster than rails pay
	// would else fill the memory with payouts that wait.
	MaxBacklog = 20_000
	// backlogLook is how often they are counted.
	backlogLook = 50 * time.Millisecond
)

// backlog is what was counted last.
type backlog struct {
	looked atomic.Int64 // Unix time in nanoseconds
	behind atomic.Bool
}

// Behind tells whether so many payouts are on their way to a rail that more should wait.
func (m *Node) Behind() bool {
	now, last := time.Now().UnixNano(), m.backlog.looked.Load()
	if now-last < int64(backlogLook) || !m.backlog.looked.CompareAndSwap(last, now) {
		return m.backlog.behind.Load()
	}
	behind := false
	if m.Payer != nil {
		behind = m.farBehind()
	}
	m.backlog.behind.Store(behind)
	return behind
}

func (m *Node) farBehind() bool {
	tail := m.guard.Acknowledged() // of a remote store: under load it is close to the tail, and costs no round trip
	if tail == 0 {
		var err error
		if tail, err = m.Store.Tail(context.Background()); err != nil {
			return false
		}
	}
	return m.BacklogFull(tail)
}

// BacklogFull reports whether MaxBacklog is exceeded while the log ends at tail. Transfers that
// wait at their provider have a limit of their own.
func (m *Node) BacklogFull(tail eventstore.Position) bool {
	s := m.Payer.Stats()
	const each = 3 // events of a payout that its dispatcher has not read yet
	return s.Active-s.Polled+int(m.Store.Caps().Between(s.Position, tail))/each > MaxBacklog
}
