// Package restore is the folder of what follows when a ledger has gone back in time.
//
//   - rollback marks the restore in the log, and starts the next epoch. Start there.
//   - recovery is amends recover: it books the payouts that were lost, and resumes the ledger.
//
// This folder is in the layer node, and may import everything but the programs and internal/dev.
package restore
