// Package continuous uploads the changes of a ledger to a bucket as they happen, and
// downloads the ledger as of a restore point.
//
//	ledger                    the format and the ledger's ID, in plain text
//	writer                    the series of the one server that may pay
//	moved                     only after the ledger has left: where its backup went
//	confirmed                 only until the next upload: somebody has vouched for the destination
//	series/NAME/head          where the streams end, and the newest restore point
//	series/NAME/log/…         stream of events
//	series/NAME/data/…        stream of changed SQLite rows, changed files and restore points
//	series/NAME/snapshot-ID/… stream with a copy of the SQLite databases
//
// Everything but ledger and confirmed is compressed and encrypted. A stream is a chain of immutable
// objects. Writing the head commits them, so an interrupted upload leaves the previous restore
// point intact. Events are kept forever. Personal data is only in the other streams, which expire.
//
// A series is one history of a ledger. A restored copy starts its own, and takes over as the
// writer. A process writes to no other series, and deletes one only when it has expired.
package continuous
