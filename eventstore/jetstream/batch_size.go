package jetstream

import (
	"sync/atomic"
	"time"
)

const (
	// minBatchBytes arrive within firstPatience at a third of a megabit a second.
	minBatchBytes = 32 << 10
	// headerBytes is about what the server counts for a message beside its data.
	headerBytes = 320
	// batchTime is how long a batch should take at most.
	batchTime = firstPatience / 2
)

// batchSize fits batches to the speed of the connection. One that is too large would time out on every
// attempt, and hold up the other responses and the pings behind it. The zero value starts small.
type batchSize struct{ bytes atomic.Int64 }

func (b *batchSize) limit() int { return max(int(b.bytes.Load()), minBatchBytes) }

// adapt takes the result of a request for at most limit bytes, where 0 stands for a single message.
func (b *batchSize) adapt(limit int, got []*stored, took time.Duration) {
	received := 0
	for _, m := range got {
		received += len(m.data) + headerBytes
	}
	switch {
	case limit == 0:
	case took > batchTime:
		b.bytes.Store(int64(received / 2))
	case took < batchTime/2 && 2*received > b.limit():
		b.bytes.Store(int64(min(2*received, batchBytes)))
	}
}
