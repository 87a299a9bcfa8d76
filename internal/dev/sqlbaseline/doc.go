// Package sqlbaseline pays with hand-written SQL in PostgreSQL, under the load of amends bench.
// BenchmarkService is the baseline of its row service_hot, and BenchmarkShop that of http_64:
//
//	go test -run '^$' -bench . ./internal/dev/sqlbaseline
package sqlbaseline
