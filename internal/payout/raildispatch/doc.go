// Package raildispatch sends authorized payouts to a rail, and records what became of them.
//
// Start at [Dispatcher], which follows the log. exchange.go makes the calls to the rail, settle.go turns
// their results into commands, and attempts.go decides whether a refused payment is tried again.
// replaced.go keeps a replacement from being sent beside an open transfer.
package raildispatch
