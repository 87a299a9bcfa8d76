// Package bus tells other programs what happens: every event of the log becomes a
// CloudEvent in a stream of NATS JetStream, in the log's order, without a gap.
//
// Nothing depends on it. It follows the log as the views do, so commands are decided
// and payouts are paid while NATS is away, and afterwards the stream is brought up to
// date from where it stopped.
package bus
