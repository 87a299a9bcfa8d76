// Package vendure tests the example order source, deploy/vendure, against a real Vendure.
// Run it with make test-interop.
package vendure
