// Package dispute is the folder of what proves a disputed payout. The commands of a dispute are in package
// domain, and the replay in audit/replay.
//
//   - evidence gathers a payout's events with their proofs, and its bundle is the file that others verify
//     offline. Start there.
//   - narrative puts a replay into words, and overview an order's totals.
//   - attachment stores the files of a payout.
//
// This folder is in the layer subjects, and may import other subjects, the core, the ground and the contracts.
package dispute
