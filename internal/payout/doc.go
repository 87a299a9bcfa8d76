// Package payout turns a request for a payout into the command that the ledger decides. The console, the API,
// batches, MCP and dry runs all go through [Preparer.Prepare]: start there. The rules themselves are in package
// domain.
//
//   - batch requests many payouts together.
//   - smsdispatch sends the SMS codes, and inbox keeps them in the sandbox.
//   - raildispatch sends authorized payouts to a rail, with retries and queries.
//   - timers expires payouts that waited too long.
//   - todo builds the To do list, and outstanding is the list of what customers are owed.
//
// This folder is in the layer subjects, and may import other subjects, the core, the ground and the contracts.
package payout
