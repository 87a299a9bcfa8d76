// Package eventstore defines [Store], the append-only log that holds a ledger's events.
//
// Use it to read or follow a log directly, or to implement a storage engine. The engines are the
// subpackages segment (embedded files), kurrent (KurrentDB) and jetstream (NATS JetStream), and the
// suite storetest checks each against this contract. A store holds bytes and knows nothing of
// payouts: append a ledger's events only through package ledger. The package's example appends and
// reads; to read a whole log:
//
//	for event, err := range store.ReadAll(ctx, 0, eventstore.Filter{}, 0) { … }
//
// # Streams, revisions, positions
//
// An event lives in one stream, where its Revision is 0, 1, 2, … without gaps.
// Across all streams it has a Position, which grows with every event but may
// skip numbers (KurrentDB and JetStream do): compare positions, never count
// with them. Position 0 is before every event.
//
// Positions are opaque. Every position that a store hands out (in a Recorded, a
// Commit or a Notice, and from Tail) is 0 or that of one of its events, and only
// those are valid to resume from. KurrentDB, whose positions are byte offsets,
// cannot read from any other number. To read the event at a position use EventAt;
// to check a position from outside, CheckPosition. A copy of a log has the same
// events at other positions: stream, revision and ID name an event in both.
//
// There is no delete. AppendEnvelope is the sequence of bytes that stands for an
// event on every engine.
//
// To read the source, start with eventstore.go.
//
// This folder is in the layer core, and may import only internal/eventlog and the ground.
package eventstore
