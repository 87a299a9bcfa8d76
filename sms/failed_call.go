package sms

import "github.com/amends-ledger/amends/internal/network/failedcall"

// FailedCall is the record of a failed call to a provider: Provider, Operation, Status, Code,
// RequestID and Message. A sender writes one for each with Log(ctx, secrets...), to which it passes
// its keys, the number and the code.
type FailedCall = failedcall.Record
