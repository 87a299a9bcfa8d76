//go:build ignore

// Package audit is the folder of the package replay, which reconstructs a payout's history from its events and
// decides it again. Start with its type Story. Checkpoints and invariant checks are in internal/audit, and
// evidence files in internal/dispute.
//
// This folder is in the layer core, and may import the rest of the core, the ground and the contracts.
package audit
