//go:build !linux

package bench

// borrow does nothing: on other systems nobody has found a need for it.
func borrow(int64) {}
