// Package policy reads and writes platform policies as YAML documents: the limits
// that payouts are decided under. The rules are code, the limits are data.
//
// A document has a name, the currency of its amounts, and a key for each limit
// that it sets:
//
//	name: standard
//	currency: CNY
//	amount_max: "200.00"
//	order_count_max: 3
//	reasons_allowed: [price_difference, shipping]
//
// A key that it omits gets its default, and the value none lifts one. Parse
// fills the defaults in, so a published policy is complete and never changes with
// a release. Amounts and percentages stand in quotes, amounts with all
// decimal digits of their currency, so that no YAML tool takes them for floating
// point. Everything is checked before anything is published, and each mistake has
// its line and column.
//
// # Related packages
//
// Start with parse.go. A policy's fields, defaults and rules are in package domain. Everything else about a key
// is in its Key, which documents, the console, backfill and the reference read.
//
//   - defaults has what a new merchant starts with, and upgrade adds protections to an older ledger.
//   - agreement has the texts that merchants accept.
//   - policyuse says which merchants use a policy, and provisional limits those that a backfill created.
//
// This folder is in the layer subjects, and may import other subjects, the core, the ground and the contracts.
package policy
