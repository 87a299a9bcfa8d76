// Package rails connects a ledger to a payment provider, such as a bank, WeChat Pay or Alipay.
//
// To pay through a provider of your own, implement [Rail], and pass it to amends.Open. That takes the ledger live.
//
//	ledger, err := amends.Open(ctx, "shop-data", amends.Options{Rail: myBank, SMS: mySender})
//
// Pay must never pay one reference twice. It returns an error only if the outcome is unknown; the ledger then
// calls Query until there is one. Check your rail with package railtest. The root package's example of
// Ledger.ReportOutcome has a complete one, and the subpackages bank, wechat and alipay are ready to use.
//
// amends.Open runs the dispatcher, which submits authorized payouts to a rail and records the results.
//
// To read the source, start with rail.go. The adapter of a new payment provider is a new subpackage,
// which internal/config/connection declares. Retries
// and queries are in internal/payout/raildispatch.
//
// This folder is in the layer core, and may import the rest of the core, the ground and the contracts.
package rails
