// Package feed is the folder of what tells other programs and people about events.
//
//   - published adds a payout's details to each event. Start there.
//   - bus publishes events to NATS as CloudEvents.
//   - webhooks delivers them to merchants, signed and with retries.
//   - notices notifies staff, by chat and other channels.
//
// This folder is in the layer subjects, and may import other subjects, the core, the ground and the contracts.
package feed
