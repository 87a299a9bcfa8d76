package rails

import "github.com/amends-ledger/amends/internal/network/failedcall"

// FailedCall is the record of a failed call to a provider: Provider, Operation, Status, Code,
// RequestID and Message. A rail writes one for each with Log(ctx, secrets...), to which it passes
// its keys and the payee's account and name.
type FailedCall = failedcall.Record
