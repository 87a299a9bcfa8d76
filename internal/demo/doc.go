// Package demo builds the shop of amends demo: logins, orders that can be paid, and an inbox for SMS codes.
//
// Start with shop.go. The subpackage dataset has the public data and the plans that import it.
//
// This folder is in the layer programs, and may import every other folder but internal/dev.
package demo
