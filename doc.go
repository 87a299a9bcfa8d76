// Package amends embeds a ledger for small goodwill payouts in a Go program.
//
// Use it when your program should own the ledger: Open runs the same service as amends serve, on
// the same data directory, without opening a port. To call a ledger that runs elsewhere, import
// only package client. Both give you a *client.Client, so the rest of your code is the same.
//
//	ledger, err := amends.Open(ctx, "shop-data", amends.Options{})
//	defer ledger.Close()
//	shop := ledger.Client().Merchant("m1")
//	receipt, err := shop.RequestPayout(ctx, request, client.As("agent/amy"), client.WithKey("ticket-1"))
//
// The package's example is a whole payout, and docs/library.md compares the three ways to use Amends.
// Wait for a payout's end with [client.Merchant.AwaitPayout], and build a view of your own with
// [client.Client.Subscribe].
//
// A new ledger is a sandbox: no money moves and no SMS is sent until it has
// a rail and an SMS sender, from Options or from its data directory.
//
// The amends command works on the data directory, whether the ledger is open or not.
//
// # What the process shares
//
// Several ledgers can run in one process. Open installs no signal handler, and changes no setting of
// the runtime, the standard library, huma, Prometheus or OpenTelemetry. It logs to slog.Default. The
// exceptions are:
//
//   - rails.ParseAccount and Account.Check accept the own kinds of account of every rail that Open was
//     given. Ledgers do not: each accepts only those of its rail.
//   - Imported libraries register the database/sql drivers sqlite, pgx and pgx/v5, and /debug/pprof/,
//     /debug/vars, /debug/requests and /debug/events on http.DefaultServeMux. Do not serve that mux publicly.
//   - If you replace huma.NewError, the ledger's responses to invalid parameters keep their code, but
//     list no errors. So do all its responses to invalid requests if you replace only
//     huma.NewErrorWithContext. huma.ErrorFormatter words those errors.
package amends
