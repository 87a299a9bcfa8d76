// Package client talks to a ledger over its HTTP API: every operation as a method with
// the types of package api/types.
//
//	c, err := client.New("https://ledger.example", client.Options{Tokens: client.Token(token)})
//	m := c.Merchant("m_8")
//
// # Start here
//
// Most programs need four commands and three views. Each has a runnable example.
//
//   - [Merchant.OpenService]: the owner accepts the agreement.
//   - [Merchant.SetQuota]: the owner limits what an agent may pay.
//   - [Merchant.RequestPayout]: an agent requests a payout, and gets a code by SMS.
//   - [Merchant.Confirm]: the agent enters the code. This is the command ConfirmSMS.
//   - [Merchant.Wallet]: the wallet balance.
//   - [Merchant.Quota]: an agent's quota usage.
//   - [Merchant.Payouts]: the payout records.
//
// With an agent's token, a payout takes two calls. [Merchant.AwaitPayout] waits for its outcome.
//
//	money := types.Money{Amount: "12.30", Currency: "CNY"}
//	request := types.PayoutRequest{OrderNo: "1001", Reason: "shipping", Money: money}
//	asked, err := m.RequestPayout(ctx, request, client.WithKey("ticket-1"))
//	confirmed, err := m.Confirm(ctx, asked.Value.PayoutNo, code)
//
// # Money is moved once
//
// Every command carries an Idempotency-Key: the one of WithKey, else one that is drawn
// for the call and kept over all its tries. What may have been lost on the way is sent
// again with that key, so it is done once however often it arrives. Store the key
// before you call (NewKey), and a process that dies in the middle can ask again too.
//
// A call is sent again if it gets no response, or one for which Problem.NeedsRetry is true. It waits
// for Retry-After or a jittered backoff, and after Options.Patience returns one of these:
//
//   - *OutcomeUnknown: a try may have been taken and nobody has said what became of it.
//     Ask again with the same key. A new key could pay a second time.
//   - *Unavailable: no try was taken. Retry later with the same key.
//   - *Problem (RFC 9457): the server's answer. Code names it for ever, Failures are all
//     rules that refused a command; a refusal is stored, and the same key gets it again.
//
// [IsFinal] tells a worker whether to give up on a request, or to send it again later.
//
// Lists are iterators that fetch page after page; feeds of events go on behind the last
// event when a connection breaks. Tokens are sent to the server that New names and to
// nobody else: redirects are not followed.
package client
