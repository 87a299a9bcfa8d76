// Package compare benchmarks two binaries of amends, a release and the working tree, and prints
// medians, ratios and noise: `make bench-compare`. Each run has a ledger of its own, which that
// binary created.
package compare
