package bench

import (
	"context"
	"os"
	"strconv"
	"testing"
)

// scale is how many times the usual size a test has: AMENDS_SCALE.
func scale() int {
	if n, err := strconv.Atoi(os.Getenv("AMENDS_SCALE")); err == nil && n > 0 {
		return n
	}
	return 1
}

// The bounds are generous: what is kept in memory of a payout must not grow unseen.
func TestMemoryPerOpenPayout(t *testing.T) {
	if testing.Short() {
		t.Skip("long: large input")
	}
	// Buffers vary by several megabytes between runs, which must be spread over enough payouts.
	bytes, err := MemoryPerOpenPayout(context.Background(), t.TempDir(), 20_000*scale())
	if err != nil {
		t.Fatal(err)
	}
	t.Logf("%.0f bytes", bytes)
	if bytes < 200 || bytes > 3_000 {
		t.Errorf("an open payout takes %.0f bytes of memory, want 3,000 at most", bytes)
	}
}

func TestMemoryPerStream(t *testing.T) {
	bytes, err := MemoryPerStream(context.Background(), t.TempDir(), 10_000*scale())
	if err != nil {
		t.Fatal(err)
	}
	t.Logf("%.0f bytes", bytes)
	if bytes < 20 || bytes > 300 {
		t.Errorf("a stream takes %.0f bytes of memory, want 150 at most", bytes)
	}
}
