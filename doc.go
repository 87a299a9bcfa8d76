// Package amends embeds a ledger for small goodwill payouts in a Go program.
//
// Use it when your program should own the ledger: Open runs the same service as amends serve, on
// the same data directory, without opening a port. To call a ledger that runs elsewhere, import
// only package client. Both give you a *client.Client, so the rest of your code is the same.
//
//	ledger, err := amends.Open(ctx, "shop-data", amends.Options{})
//	defer ledger.Close()
//	shop := ledger.Client().Merchant("m1")
//	receipt, err := shop.RequestPayout(ctx, request, client.As("agent/amy"))
//
// Wait for a payout's end with [client.Merchant.AwaitPayout], and subscribe to events with
// [client.Client.Events]. A new ledger is a sandbox: no money moves and no SMS is sent until it has
// a rail and an SMS sender, from Options or from its data directory.
//
// The package installs no signal handler, and logs to slog.Default. The amends command works on the
// data directory while the ledger is open.
package amends
