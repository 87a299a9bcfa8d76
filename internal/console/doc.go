// Package console assembles the ledger's web pages. Start with package shell, which shows how to add one.
//
// Each group of pages is a package below screens. It may import shell, parts and display, but no other screen.
// The subpackage manual serves the manual, and aftersales is a sample help desk page with the pay panel.
//
// This folder is in the layer interfaces. It works through package client, so it may import neither
// internal/api nor the ledger and its stores.
package console
