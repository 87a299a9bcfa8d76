// Package health is the folder of what tells an operator whether a ledger is well.
//
//   - conditions has the one table of what can be wrong with a running ledger. Start there.
//   - doctor is amends doctor, and fsck verifies all stored data.
//   - telemetry makes Prometheus metrics and traces, and feedlag measures the lag of NATS consumers.
//
// This folder is in the layer node, and may import everything but the programs and internal/dev.
package health
