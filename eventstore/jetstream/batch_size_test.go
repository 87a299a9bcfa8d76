package jetstream

import (
	"slices"
	"testing"
	"time"
)

func TestBatchesFitTheConnection(t *testing.T) {
	const onWire = 700 // a small event and its headers
	message := &stored{data: make([]byte, 300)}
	var size batchSize
	for _, bytesPerSecond := range []int{100_000, 100_000_000, 50_000, 1_000_000} {
		timeouts, took := 0, time.Duration(0)
		for range 20 {
			limit := size.limit()
			got := slices.Repeat([]*stored{message}, limit/onWire)
			took = time.Duration(limit) * time.Second / time.Duration(bytesPerSecond)
			if took > firstPatience {
				timeouts++
				got, took = nil, firstPatience
			}
			size.adapt(limit, got, took)
			size.adapt(0, nil, time.Minute) // a single message says nothing about the speed
		}
		tooSmall := took < batchTime/2 && size.limit() < batchBytes
		if timeouts > 1 || tooSmall || size.limit() > batchBytes {
			t.Errorf("at %d B/s: %d timeouts, then batches of %d bytes in %v", bytesPerSecond, timeouts, size.limit(), took)
		}
	}
}
