//go:build ignore

// Package internal is the folder of everything that other programs cannot import. Each folder below it is one
// subject, and has a doc.go.
//
// Start with payout for the life of a request, with server for how the service is assembled, or with
// docs/internals/architecture.md for the layers. A folder may import those of its own layer and of the layers
// below it.
package internal
