// Package kurrent keeps a ledger's events in KurrentDB, which was called EventStoreDB before.
//
// # What is stored
//
// Each stream of the ledger is a stream there, with the ledger's name before its own (amends-merchant-7), and events have
// the same revisions. Data is stored as it is. What else belongs to an event is in its
// metadata, as JSON: the id, the version of its type, when it was recorded (nanoseconds since
// 1970), and the ledger's own metadata.
//
// The server knows a repeated write by the ids of its events, and compares nothing else. So it
// gets ids that follow from all of an event's content: two writers that made different events
// under one id are told so.
//
// An event's position is the offset of its first byte in the server's log.
//
// # A shared server
//
// Records that the ledger did not write are ignored, also under its prefix (foreign.go). The
// stream NAME.gaps remembers which parts of the server's log have none of the ledger's events, so
// that they are searched once (gaps.go); it is derived, and may be deleted. The server accepts
// appends to a deleted or truncated stream, so a stream's metadata is read before the first one, and
// then followed by the subscription; without one it is read before each append (retention.go).
// Such a stream is read from $all, so that a backup is still possible (salvage.go).
//
// # The connection
//
// The official client is used for what it has of the protocol: messages, calls and the form of
// addresses. Its connection is not: it closes for good when no server was found for a while,
// leaves callers waiting whatever their deadline, ends the program at a message that it does
// not know, and tells no reason for a write that is too large. See connection.go and leader.go.
package kurrent
