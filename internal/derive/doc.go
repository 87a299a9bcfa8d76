// Package derive is the folder of small facts that several subjects and views derive from events.
//
//   - promise says whether a customer has got their money. Start there.
//   - compensation totals what one customer got on one order.
//   - authority finds the events that changed who may pay how much, and madeup the money that a backfill
//     invented.
//   - eventtypes builds lists of event names.
//
// This folder is in the layer core, and may import the rest of the core, the ground and the contracts.
package derive
