//go:build !(linux || darwin || freebsd)

package node

import (
	"errors"
)

// FreeBytes can't be told here without another module.
func FreeBytes(string) (int64, error) { return 0, errors.ErrUnsupported }
