// Package problem turns an error into what the command line reports: an exit code, an error code and a remedy.
//
// Start with problem.go. The errors of the HTTP API are in internal/api/route.
//
// This folder is in the layer node, and may import everything but the programs and internal/dev.
package problem
