//go:build linux || darwin || freebsd

package node

import (
	"syscall"
)

// FreeBytes is how much room a folder's disk has for this user.
func FreeBytes(folder string) (int64, error) {
	var s syscall.Statfs_t
	if err := syscall.Statfs(folder, &s); err != nil {
		return 0, err
	}
	return int64(s.Bavail) * int64(s.Bsize), nil
}
