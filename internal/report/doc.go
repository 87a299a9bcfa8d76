// Package report joins payouts with their orders: it groups them by item, customer or rule, finds
// the payouts behind a figure, and adds up sales. It stores nothing, so an item has no copy that
// an erasure, a restore or another node could miss.
//
// Start with report.go. The subpackage export defines the columns of the exported files, and writes them as
// CSV, JSON Lines, XLSX and Parquet. The subpackage period says which days a total covers.
//
// This folder is in the layer subjects, and may import other subjects, the core, the ground and the contracts.
package report
