// Package importer reads payout batches, past payouts and order exports, and imports them
// through the API. The CLI and the console share it, so a file has the
// same result in both.
//
// Open finds the table in a file. ReadOrders validates its orders and Orders.Store stores them.
// ReadBatch and ReadElsewhere share the reader of hand-kept tables, Sheet.
// A file is validated as a whole before anything is stored. Package statementfile builds on Table.
//
// Start with table.go. File formats, and the headings that each marketplace uses, are in internal/sheet. Like
// the console, this package works through the API.
//
// This folder is in the layer subjects, and may import other subjects, the core, the ground and the contracts.
package importer
