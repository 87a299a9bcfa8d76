// Package keyindex remembers for ever under which revision a command's first
// event is in its stream. The ledger asks it about every command before it
// decides: a known id gets its stored answer, a new one costs no read.
//
// The index is derived from the log and can be deleted at any time. It never
// answers wrongly: what can't be read whole is thrown away at Open together with
// everything later, and Position tells from where the log has to be read again.
//
// # Several processes
//
// The index is told of the appends of the process that has it open. Where other processes
// append to the same store, Position must not pass over theirs: End is then given no position
// for appends, but for events that were read in their order, all of them.
//
// # Files
//
// The index is a store of package runs, where its shape and what a crash means are told.
// Runs are named keys-FIRST-LAST.run. They are merged so that each is more than mergeRatio
// times all later ones together: about log3(keys / MemEntries) of them. Each begins at the
// position where the one before ends.
//
//	header   0  8  magic "AMKEYS" and the version, 2, as uint16
//	         8 16  FIRST, LAST
//	        24  8  position before: what the runs before this one cover
//	        32  8  position: every key of an event at or below is in this run or before
//	        40  8  number of entries
//	        48  8  bytes of the filter
//	        56  8  sum of index and filter together
//
//	block    0     up to 170 entries, ascending by id: 16 bytes id, 8 bytes revision
//	      4080  2  number of entries in this block; all blocks but the last are full
//	      4082     zeros, and the block's sum: one page
//
//	index          the first id of each block, 16 bytes each; blocks are counted from 1
package keyindex
