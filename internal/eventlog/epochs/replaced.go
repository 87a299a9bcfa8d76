package epochs

import "errors"

// ErrReplaced is why a server refuses changes once its history has a successor.
var ErrReplaced = errors.New("this server was replaced")

// ErrNotBackedUp reports a decision that is in the log, but that a restore would lose.
var ErrNotBackedUp = errors.New("the decision is recorded, but the continuous backup does not have it yet")

// ErrPaymentPending reports a request that may repeat one that a restore has lost: its transfer is pending,
// or its rail does not answer.
var ErrPaymentPending = errors.New("the provider may have had this request since before the restore, and has not reported its result")
