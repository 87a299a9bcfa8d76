package bus

import (
	"context"
	"sync"

	"github.com/amends-ledger/amends/eventstore"
	"github.com/amends-ledger/amends/internal/feed/published"
)

// bundleMessages and bundleBytes bound what goes out together. At most asked+2 bundles are
// under way: a server lets 10,000 messages wait.
const (
	bundleMessages = 1024
	bundleBytes    = 1 << 20
)

// outgoing is a message that the server is to be sent.
type outgoing struct {
	subject  string
	id       [36]byte // of the event, as text
	end      int      // of its CloudEvent, in the text of the bundle
	position eventstore.Position
}

// bundle are messages that go out together.
type bundle struct {
	text     []byte // their CloudEvents, one behind the other
	messages []outgoing
}

// event is the CloudEvent of a message.
func (b *bundle) event(i int) []byte {
	from := 0
	if i > 0 {
		from = b.messages[i-1].end
	}
	return b.text[from:b.messages[i].end]
}

func (b *bundle) full() bool { return len(b.messages) >= bundleMessages || len(b.text) >= bundleBytes }

// gathering takes events from a subscription and gives them out in bundles: what comes while
// one is sent makes up the next.
type gathering struct {
	// more says that next has something, and room that it is no longer full.
	more, room chan struct{}
	commons    commons

	mu          sync.Mutex
	next, spare *bundle
}

func newGathering() *gathering {
	return &gathering{more: make(chan struct{}, 1), room: make(chan struct{}, 1), commons: commons{}, next: &bundle{}, spare: &bundle{}}
}

// add waits for room if need be. It has one caller at a time.
func (g *gathering) add(ctx context.Context, rec *eventstore.Recorded, attributes []byte) error {
	for g.full() {
		select {
		case <-g.room:
		case <-ctx.Done():
			return context.Cause(ctx)
		}
	}
	c := g.commons.of(rec)
	g.mu.Lock()
	defer g.mu.Unlock()
	text, err := appendEvent(g.next.text, rec, c)
	if err != nil {
		return err
	}
	text = published.Extend(text, attributes)
	m := outgoing{subject: c.subject, end: len(text), position: rec.Position}
	appendID(m.id[:0], rec.ID)
	g.next.text, g.next.messages = text, append(g.next.messages, m)
	signal(g.more)
	return nil
}

// take is what waits. It is the caller's until he takes again.
func (g *gathering) take() *bundle {
	g.mu.Lock()
	defer g.mu.Unlock()
	b := g.next
	g.spare.text, g.spare.messages = g.spare.text[:0], g.spare.messages[:0]
	g.next, g.spare = g.spare, b
	signal(g.room)
	return b
}

// full says whether as much waits as one bundle takes.
func (g *gathering) full() bool {
	g.mu.Lock()
	defer g.mu.Unlock()
	return g.next.full()
}

// signal wakes who waits, or who will.
func signal(c chan struct{}) {
	select {
	case c <- struct{}{}:
	default:
	}
}
