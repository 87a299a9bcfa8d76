// Package snapshot keeps the folded states of streams, so that a restart reads a
// state and the few events behind it instead of every event: the core of each
// state, its open records, and all records that are not in memory any more.
//
// All of it is derived from the log and can be deleted at any time. A snapshot
// names the event that it was taken at, by revision, id and time; the ledger
// compares that with the log before it uses it, so a snapshot of another log, or
// of one that was longer, is not used. What can't be read whole is thrown away,
// and what was written by a release with other states (Options.Shape) as well.
//
// # One step
//
// Put takes what changed in one state between two revisions: the core, and each
// record that changed. They become visible together, and they survive together:
// what is on disk is always a beginning of the sequence of Puts. So the records
// beside a snapshot are exactly those of its revision, never newer, and folding
// the events behind it counts nothing twice.
//
// A stream that is folded from its first event again gets a new generation, and
// with it records of its own: those of the generation before can't be found any
// more. (They stay on disk. It takes a damaged snapshot to leave some.)
//
// # Files
//
// The store is one of package runs, where its shape and what a crash means are told. Runs
// are named snap-FIRST-LAST.run; whenever fanIn of them are of about the same size they
// become one. "uvarint" is that of encoding/binary.
//
//	header     0  8  magic "AMSNAP" and the version, 1, as uint16
//	           8 16  FIRST, LAST
//	          24  8  shape of the states
//	          32  8  number of entries
//	          40  8  offset of the index, which is the end of the data
//	          48  8  offset of the filter, which is the end of the index
//	          56  8  size of the file
//	          64  8  sums of the index and of the filter
//	          72  8  number of this filling of the directory, the same in all its runs
//
//	block       1  1 if what follows is compressed (S2), else 0
//	               entries, ascending by key: 24 bytes key; uvarint 0 for a key
//	               that was removed, or the value's length + 1; the value
//
//	index      for each block, counted from 0: 24 bytes first key, 8 offset, 4 length
//
// A key is one byte of class, seven bytes of a hash of stream and generation (so
// that the records of a stream are neighbours) and 16 bytes of SHA-256 over
// stream, generation, class, kind and id of the record. The filter has the last 16 of
// every key, and the first eight of those of open records.
package snapshot
