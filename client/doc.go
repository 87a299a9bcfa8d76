// Package client calls an Amends ledger over its HTTP API. Each operation is a method, with the
// types of package api/types. amends.Open returns the same client for an embedded ledger.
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
//   - [Merchant.ConfirmSMS]: the agent enters the code.
//   - [Merchant.Wallet]: the wallet balance.
//   - [Merchant.Quota]: an agent's quota usage.
//   - [Merchant.Payouts]: the payout records.
//
// With an agent's token, a payout takes two calls. [Merchant.AwaitPayout] waits for its outcome.
//
//	money := types.Money{Amount: "12.30", Currency: "CNY"}
//	request := types.PayoutRequest{OrderNo: "1001", Reason: "shipping", Money: money}
//	asked, err := m.RequestPayout(ctx, request, client.WithKey("ticket-1"))
//	confirmed, err := m.ConfirmSMS(ctx, asked.Value.PayoutNo, code)
//
// # A view of your own
//
// [Client.Subscribe] delivers every event once and in order. Store each batch's cursor with your data:
//
//	err := c.Subscribe(ctx, storedCursor, func(b client.EventBatch) error {
//		// In one transaction: if b.Reset, empty your tables. Apply b.Events. Store b.Cursor.
//		return nil
//	})
//
// [types.EventPayout] has what sums and lists need. [Merchant.Replay] tells why a payout was decided as it was.
//
// # Retries
//
// Every command has an idempotency key: the one from [WithKey], or else a random one that all attempts
// of the call share. A command takes effect once per key. Store the key before you call (see [NewKey]),
// so that your program can also retry after its own crash.
//
// The client retries a call that gets no response, or one for which Problem.NeedsRetry is true. It waits
// for Retry-After or a jittered backoff. A call fails with one of these errors:
//
//   - *OutcomeUnknown: Options.Patience has run out, and the command may have taken effect. Retry with the
//     same key. A new key could pay a second time.
//   - *Unavailable: Options.Patience has run out, and nothing has happened. Retry later with the same key.
//   - *Problem (RFC 9457): the server's response. Its Code is stable, and Failures lists every rule that
//     refused the command. A refusal is stored, so the same key gets it again.
//
// [IsFinal] tells a worker whether to give up on a request, or to send it again later.
//
// Lists are iterators that fetch page after page. The token is sent only to the server that was given to
// [New]: redirects are not followed.
//
// This folder is in the layer contracts, and may import only api/types.
package client
