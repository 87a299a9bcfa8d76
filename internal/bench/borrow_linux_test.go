package bench

import (
	"testing"

	"golang.org/x/sys/unix"
)

// All of it is taken at some time.
func TestBorrow(t *testing.T) {
	peak := func() int64 {
		var usage unix.Rusage
		if err := unix.Getrusage(unix.RUSAGE_SELF, &usage); err != nil {
			t.Fatal(err)
		}
		return usage.Maxrss << 10
	}
	borrow(0)
	before := peak()
	borrow(before + 16<<20)
	if after := peak(); after < before+16<<20 {
		t.Errorf("at most %d bytes were in memory, and %d before", after, before)
	}
}
