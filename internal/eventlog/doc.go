// Package eventlog is the folder of the log's machinery. It knows nothing of payouts.
//
//   - follow and consumer run the readers that follow the log. Start there.
//   - keyindex, commandid and snapshot are the ledger's index of idempotency keys and its snapshots.
//   - logindex finds events without a scan, and readfloor carries the position that a read has waited for.
//   - epochs and moves keep positions meaningful after a restore, or a move to another store.
//   - distant, remotelog, fanout and spool serve event stores on other machines.
//
// This folder is in the layer core, and may import only eventstore and the ground.
package eventlog
