// Package ledger decides commands and appends their events to an event store. It is the only
// writer of events.
//
// Use it directly only to build your own assembly: it sends no SMS, pays nothing and keeps no views.
// Most programs call amends.Open at the module's root, which adds those.
//
//	l, err := ledger.Open(ctx, ledger.Options{Store: store, Codes: codes})
//	receipt, err := l.Do(ctx, ledger.Request{Merchant: "m1", Actor: amy, Key: "ticket-1", Command: command})
//
// Publish domain.DefaultPolicy first: an empty policy has no limits. The example of package projections
// goes from there to a confirmed payout and its views.
//
// [Ledger.Do] routes a command to its stream, lets package domain decide, and returns a [Receipt]
// once the events are durable. A repeated idempotency key always gets the same receipt. A business
// refusal is a receipt too, and not an error, so always check [Receipt.Refusal]. Merchants are sharded over a
// few loops, each of which appends all its queued commands with one sync.
//
// To read the source, start with do.go: it handles idempotency keys, and loop.go batches the commands.
//
// This folder is in the layer core, and may import only domain, eventstore, internal/eventlog and the ground.
package ledger
