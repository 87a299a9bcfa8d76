// Package types has the requests and responses of the HTTP API. Use it with package client, whose
// examples show each of the main types.
//
//	request := types.PayoutRequest{OrderNo: "1001", Reason: "shipping", Money: types.Money{Amount: "12.30", Currency: "CNY"}}
//
// Start with [PayoutRequest], its [PayoutReceipt], and the stored [Payout]. A refusal is a *[Problem]. An
// [Event] of a feed has an [EventPayout] if it is about a payout.
//
// Amounts are decimal strings with the currency's digits, never numbers. Times are RFC 3339 in UTC. A field
// that does not apply is omitted. Fields never change their meaning, but releases add new ones, so ignore
// those that you do not know. The server rejects an unknown field in a request.
package types
