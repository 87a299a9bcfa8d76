// Package domain defines the commands, events and rules of goodwill payouts (小额打款).
//
// Use it to decode stored events, or to decide and replay commands without any storage. To run a
// ledger, call amends.Open at the module's root.
//
// Four commands lead to a payout:
//
//   - [OpenService]: the owner accepts the agreement. It appends [AgreementAccepted] and [ServiceOpened].
//   - [SetQuota]: the owner limits what an agent may pay. It appends [QuotaSet].
//   - [RequestPayout]: an agent asks to pay a customer. It appends [PayoutRequested], which holds the
//     money, and usually [SMSChallengeIssued]; or [PayoutRefused], with every rule that failed.
//   - [ConfirmSMS]: the agent enters the code. It appends [SMSAttempted]. The ledger then compares
//     the code, and a match appends [SMSConfirmed] and [PayoutAuthorized].
//
// A rail's result follows as [PayoutPaid] or [PayoutFailed].
//
// [Decide] turns a command into events without changing the state, and [Apply] folds an event into a
// [Merchant]. A business refusal is an event too. A malformed command is an *[Invalid] error, and
// leaves no trace.
//
// The package reads no clock, draws no random numbers and does no I/O, so the same state, command and
// [Meta] always produce the same events. A decision reads only the merchant's stream, and is stored
// with one append at an expected revision.
package domain
