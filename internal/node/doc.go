// Package node opens, starts and closes the components of a ledger: the log, the views, the dispatchers and the
// stores. The service, the commands and the simulation all run one.
//
// Start with run.go.
//
//   - live takes a ledger from the sandbox to real money, and keeps the two apart.
//   - clockwatch decides whether the clock can be trusted.
//   - receipts fetches the provider's receipt of a payout.
//   - simulated gives the API access to the sandbox rail and the demo inbox.
//
// This folder is in the layer node, and may import everything but the programs and internal/dev.
package node
