// Package server is the service that amends serve and amends.Open run. It puts the API, the console and the
// claim pages in front of a node, and starts the background jobs. It also has the listeners, TLS, the log and
// the endpoints for health and metrics.
//
// Start with Run in server.go. The subpackage tune adapts the Go runtime.
//
// This folder is in the layer programs, and may import every other folder but internal/dev.
package server
