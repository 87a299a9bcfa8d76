// Package projections maintains read models (views) in SQLite or PostgreSQL, built only from the
// events of a log.
//
// Use it to query wallets, quotas or payout records from a log without running the service, or to
// add a view of your own. A program that has a running ledger queries it through package client.
//
// A [View] declares tables and how each event changes their rows; the subpackages wallet, quota and
// records each have one, with its queries. A [Runner] follows the store and commits the rows together
// with their log position, so each event counts exactly once, even after a crash. Views lag behind
// the log: [Runner.WaitFor] waits for a position.
//
// Views can always be rebuilt. When a view's schema changes, new tables are built from the log and
// the old ones are dropped; rows are never migrated.
package projections
