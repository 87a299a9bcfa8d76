//go:build linux || darwin

package tune

import "golang.org/x/sys/unix"

// addressLimit is what ulimit leaves the process (-v, -d), in bytes; 0: all. Addresses
// that are only reserved count in it, so half of them is taken for memory.
func addressLimit() int64 {
	least := int64(0)
	for _, which := range []int{unix.RLIMIT_AS, unix.RLIMIT_DATA} {
		var l unix.Rlimit
		if unix.Getrlimit(which, &l) != nil {
			continue
		}
		if n := bounded(l.Cur) / 2; n > 0 && (least == 0 || n < least) {
			least = n
		}
	}
	return least
}
