package limit

import (
	"net"
	"net/http"
	"sync"
)

// Connections bounds how many connections an http.Server has at once. Each takes one
// of the files that a process may have open, nobody needs a token for one, and a log
// that can open no file can't go on. Where there is one too many, one is closed that has
// waited for a request for long; so who only holds connections keeps nobody out. Its
// methods may be called concurrently.
type Connections struct {
	most int

	mu     sync.Mutex
	open   map[net.Conn]*connection
	turn   uint64
	closed int64
}

// connection is what is known of one.
type connection struct {
	waits bool   // for a request
	since uint64 // in turns
}

// looked is how many waiting connections are looked at to find one to close: where most
// are somebody's who asks nothing, it is nearly always one of these. Those with a request
// are passed over, a few times as many.
const looked = 16

// NewConnections allows so many connections, one at least.
func NewConnections(most int) *Connections {
	return &Connections{most: max(most, 1), open: map[net.Conn]*connection{}}
}

// State is a ConnState of an http.Server. It is called twice for each request.
func (c *Connections) State(conn net.Conn, state http.ConnState) {
	c.mu.Lock()
	defer c.mu.Unlock()
	c.turn++
	if state == http.StateNew {
		c.open[conn] = &connection{true, c.turn}
		if len(c.open) > c.most {
			c.closeOne(conn)
		}
		return
	}
	k := c.open[conn]
	switch {
	case k == nil: // it was closed here
	case state == http.StateActive:
		k.waits = false
	case state == http.StateIdle:
		k.waits, k.since = true, c.turn
	default:
		delete(c.open, conn)
	}
}

// closeOne closes a connection for the newest, or that one where all others seem to have
// a request. Go's maps are walked from a random place.
func (c *Connections) closeOne(newest net.Conn) {
	oldest, waiting, passed := newest, 0, 0
	for conn, k := range c.open {
		if k.waits {
			if waiting++; k.since < c.open[oldest].since {
				oldest = conn
			}
		}
		if passed++; waiting == looked || passed == 8*looked {
			break
		}
	}
	delete(c.open, oldest)
	c.closed++
	if secure, ok := oldest.(interface{ NetConn() net.Conn }); ok { // TLS would first say good-bye, and wait until somebody listens
		oldest = secure.NetConn()
	}
	_ = oldest.Close() // its goroutine notices
}

// Stats tells how many connections there are, and how many were closed for others.
func (c *Connections) Stats() (open int, closed int64) {
	c.mu.Lock()
	defer c.mu.Unlock()
	return len(c.open), c.closed
}
