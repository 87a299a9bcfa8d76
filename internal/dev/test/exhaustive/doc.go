// Package exhaustive tries every short sequence of actions on one customer's order through the real
// package domain, breadth first, and reports a shortest trace for each violation of an invariant.
// It has only tests. How far they search depends on the run:
//
//   - make test: the search with two payouts, and the searches about correcting typos. Each allows one rare
//     action, and stops at 6,000 states.
//   - go test -tags long: both main searches to their end. The one with three payouts does not test loading
//     records from disk. The others stop at the limit in their configuration (ciRare or ciStates).
//   - make torture: every search to its end.
//
// The files, in reading order:
//
//   - model_test.go: what the bank did and what staff meant. It shares no code with the product.
//   - invariants_test.go and way_out_test.go: what must hold between the model and what the ledger shows.
//   - staff_test.go, corrections_test.go, bank_test.go, cases_test.go, restore_test.go: the actions.
//   - configurations_test.go: the bounds, and which actions each search has.
//   - world_test.go and ledger_test.go: how an action reaches the domain.
//   - search_test.go and key_test.go: the search.
//
// # When it fails
//
// The test prints a shortest sequence for each violated check, and does not continue past a violation.
// To see a sequence's events, pass it to -steps:
//
//	go test ./internal/dev/test/exhaustive -v -run EveryStory/two-payouts -steps 'request; send P1; failed P1; replace P1'
//
// The flag -update rewrites the list of expected violations in testdata, which is empty. To allow one more
// rare action and three million states, set AMENDS_TORTURE=1 and pass -more-rare 1 -states 3000000.
package exhaustive
