//go:build !unix

package server

// openFiles is how many files this process may have open; 0 if nobody knows.
func openFiles() uint64 { return 0 }
