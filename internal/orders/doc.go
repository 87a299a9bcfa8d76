// Package orders stores customers' orders, and merges their updates. The details of an order never come from
// the agent who requests a payout.
//
// Start with orders.go.
//
//   - purchase finds an order with its parts, and totals what it has cost.
//   - shop fetches an order from a merchant's own system, and refetch does so again after a payout.
//   - orderno says which texts are order numbers, and article reads an order's list of articles.
//
// This folder is in the layer subjects, and may import other subjects, the core, the ground and the contracts.
package orders
