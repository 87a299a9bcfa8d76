// Package exhaustive tries every short sequence of actions on one customer's order through the real
// package domain, breadth first, and reports a shortest trace for each violation of an invariant.
// It has only tests; docs/internals/testing.md says how to run them and how to replay a trace.
//
// The files, in reading order:
//
//   - model_test.go: what the bank did and what staff meant. It shares no code with the product.
//   - invariants_test.go and way_out_test.go: what must hold between the model and what the ledger shows.
//   - staff_test.go, corrections_test.go, bank_test.go, cases_test.go, restore_test.go: the actions.
//   - configurations_test.go: the bounds, and which actions each search has.
//   - world_test.go and ledger_test.go: how an action reaches the domain.
//   - search_test.go and key_test.go: the search.
package exhaustive
