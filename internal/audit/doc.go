// Package audit makes the log answer for itself: a Merkle tree over its events,
// signed checkpoints that fix how long the log was and what it held, and a second
// evaluator of the invariants that shares nothing with the rules that decide.
//
// # The tree
//
// A leaf is SHA-256(0x00 ‖ canonical envelope), an inner node SHA-256(0x01 ‖ left ‖
// right) (RFC 6962, section 2.1); the index of a leaf is the place of its event in
// the global order, from 0. A copy of the ledger on another engine has the same
// root, since envelopes leave positions out.
//
// Of the tree only every eighth level is kept: the root of each 256 leaves, of each
// 65,536, and so on, with the position of the last leaf below, 0.16 bytes an event.
// What lies between is hashed again when it is asked for, from at most 256 events.
// All of it is derived from the log.
//
//	merkle/level-1   a record for each block of 256 leaves
//	merkle/level-2   a record for each 256 of those; level-3 and level-4 likewise
//
//	record  0  32  root of the leaves below
//	       32   8  position of the last of them, big-endian
//
// # Checkpoints
//
// A checkpoint is a signed note (C2SP tlog-checkpoint, signed-note; Ed25519). Its
// origin is the ledger's id, which is also the name of its key.
//
//	amends/5b1d3e9a40c7f286
//	1234
//	base64 of the root of the first 1234 leaves
//	fork kept 1000 ROOT lost 1200 ROOT at TIME      (only after an accepted loss)
//
//	— amends/5b1d3e9a40c7f286 SIGNATURE
//
// checkpoints/latest is replaced as a whole, after it was compared with what it
// replaces, and only by one that extends it. At start, a log that is shorter than
// its checkpoint, or has another root, is refused: it is an old copy, or was
// changed. Records of the tree behind the checkpoint are not believed: a crash may
// have torn them, so they are hashed again.
//
// # Where to start
//
// Start with tree.go for checkpoints, and with check.go for the invariants. The subpackage fraud finds
// suspicious patterns of payouts, and witness has checkpoints cosigned by others.
//
// This folder is in the layer subjects, and may import other subjects, the core, the ground and the contracts.
package audit
