//go:build !linux && !darwin

package tune

func addressLimit() int64 { return 0 }
