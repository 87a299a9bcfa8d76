// Package importer reads payout batches and order exports, and imports them
// through the API. The CLI and the console share it, so a file has the
// same result in both.
//
// Open finds the table in a file. ReadOrders validates its orders and Orders.Store stores them.
// A file is validated as a whole before anything is stored. Package statementfile builds on Table.
package importer
