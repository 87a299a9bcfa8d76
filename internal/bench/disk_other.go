//go:build !linux

package bench

// fileSystem is what a folder lies on: not told on this system.
func fileSystem(string) string { return "" }
