// Package projections maintains read models (views) in SQLite or PostgreSQL, built only from the
// events of a log.
//
// Use it to query wallets, quotas or payout records from a log without running the service, or to
// add a view of your own. A program that has a running ledger queries it through package client.
//
//	db, err := projections.OpenMemory(projections.Options{})
//	runner, err := projections.NewRunner(store, db, []*projections.View{wallet.View()}, projections.RunnerOptions{})
//	go runner.Run(ctx)
//
// The package's example (example_test.go) is a whole program: four commands, their events, three views, and a
// view of your own. The simplest such view is a loop over the store's events with [Decode]. For one that is
// stored, example_view_test.go has a whole [View], which sums the net amount paid by reason with [domain.EffectOf].
//
// A [View] declares tables and how each event changes their rows; the subpackages wallet, quota and
// records each have one, with its queries. A [Runner] follows the store and commits the rows together
// with their log position, so each event counts exactly once, even after a crash. Views lag behind
// the log: [Runner.WaitFor] waits for a position.
//
// Views can always be rebuilt. When a view's schema changes, new tables are built from the log and
// the old ones are dropped; rows are never migrated.
//
// To read the source, start with runner.go. Each subpackage is one view.
//
// This folder is in the layer core, and may import the rest of the core, the ground and the contracts.
package projections
