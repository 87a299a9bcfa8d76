// Package api is the ledger over HTTP: what the command line can do, for other
// systems. Server is an http.Handler; the OpenAPI document is made from the types.
//
// A request goes through the same steps every time: it is read strictly (an unknown or
// doubled member is an error), its sender is identified (package identity), what the
// sender may do is looked up (package access: a route without an entry can't be
// registered), limits are kept (package limit), and then a command goes to
// ledger.Do, or a query to the views. The answer to a command is made from the
// command's own events and never from a view, so that a repeat of the same
// Idempotency-Key gets the same answer for ever.
//
// Errors are RFC 9457 problems with a stable code. A refusal lists every rule that
// failed.
//
// Start with features.go. Each subpackage has the routes of one feature, and route has what they share. Who may
// call a route is in internal/auth/access. The subpackage journal derives the double-entry journal for its
// export.
//
// This folder is in the layer interfaces, and may import the subjects, the core, the ground and the contracts.
package api
