// Package cluster has the tests of a ledger with several nodes on hosts of their own: servers,
// services and the network between them fail while payouts are asked for. They need -tags long.
package cluster
