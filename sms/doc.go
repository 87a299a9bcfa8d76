// Package sms sends the verification codes that confirm payouts.
//
// To send through a provider of your own, implement [Sender], and pass it to amends.Open. Check it with package
// smstest. The subpackages aliyun, tencent and webhook are ready to use, and webhook is the shortest to learn from.
//
//	ledger, err := amends.Open(ctx, "shop-data", amends.Options{Rail: myBank, SMS: mySender})
//
// Codes are never stored: [Codes] derives each from a secret key. amends.Open runs the dispatcher, which
// sends one for each SMSChallengeIssued in the log. With the core packages, pass the result of
// [NewCodes] as ledger.Options.Codes.
//
// To read the source, start with sms.go. The adapter of a new SMS provider is a new subpackage,
// which internal/config/connection declares. Retries and the
// limits per phone are in internal/payout/smsdispatch.
//
// This folder is in the layer core, and may import the rest of the core, the ground and the contracts.
package sms
