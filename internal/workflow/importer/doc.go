// Package importer reads payout batches, order exports and the statements of payment services and
// banks, and imports them through the API. The CLI and the console share it, so a file has the
// same result in both.
//
// Open finds the table in a file. ReadOrders validates its orders and Orders.Store stores them;
// Statement.Plan matches its lines with merchants and Statement.Import reconciles them. A file is
// validated as a whole before anything is stored.
package importer
