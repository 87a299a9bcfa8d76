// Package narrative puts a replay into words and pages, for readers who have no ledger at hand: lawyers,
// merchants and regulators.
package narrative
