// Package bench measures what this machine can do, so that what the product does can
// be told as a share of it. Absolute figures move from run to run with the disk and
// with whoever else is on the machine; a ratio of two figures of one run does not.
//
// Run drives any number of callers for a bounded time and is the same for a ceiling
// and for what is held against it. Single and GroupCommit are ceilings: programs as
// bare as they can be that still sync before they answer.
//
// It is the command amends bench. Start with suite.go.
//
// This folder is in the layer programs, and may import every other folder but internal/dev.
package bench
