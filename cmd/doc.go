//go:build ignore

// Package cmd is the folder of the program amends. Its main function only calls internal/cli: start reading
// there.
//
// This folder is in the layer programs, and may import every other folder but internal/dev.
package cmd
