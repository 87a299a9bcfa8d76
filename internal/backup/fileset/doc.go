// Package fileset keeps copies of a folder's files as sets: each a folder of its
// own, complete by itself, with a manifest that has the SHA-256 of every file and
// is signed. What never changes again, and is in the set before, is not copied a
// second time but linked: the sets share it, and one can be removed without hurting
// another.
//
//	DEST/20260302T010000.000Z-1234/   a set: when it was made, and the log's position
//	    manifest.json                 every file with size and SHA-256
//	    manifest.sig                  a signed note over the manifest's SHA-256
//	    log/…, vault.db, …            the files
//	DEST/.partial-…/                  one that is being made, or was interrupted
//	DEST/lock                         held while one is made
//
// A set gets its name when all of it is durable. A crash before leaves a folder
// that nobody takes for a set, and that the next backup removes.
//
// What the files are is not this package's business.
package fileset
