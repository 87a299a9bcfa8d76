package rails

import (
	"context"
	"strings"

	"github.com/amends-ledger/amends/domain"
)

// Rail pays money out. Its methods may be called concurrently and return by the
// deadline of ctx. What they say ends up in the log: no error, code or reason may
// name an account or another personal value. The suite railtest tries what is
// promised here.
type Rail interface {
	// Name is the rail's name in events and configuration; it never changes.
	Name() string

	// Pay asks for one payment. The reference is a payment's name for ever: a
	// second Pay with the same reference and the same content pays nothing more
	// and gives the state of the first; with other content it is an error, and
	// the first payment stays as it is.
	//
	// An error means that the outcome is unknown: the money may have gone out.
	// Only a Result says what happened. A rail that knows that a payment was not
	// and never will be made says so by a Result with Failed.
	Pay(ctx context.Context, p Payment) (Result, error)

	// Query asks what became of a reference. NotFound means that the rail does not
	// know it, at this moment: a Pay whose answer was lost may still arrive. So
	// NotFound is no proof of failure; paying again with the same reference is
	// the only safe way on. An error means that nothing was learned; see also ErrNoQuery.
	Query(ctx context.Context, reference string) (Result, error)
}

// Payment is what a rail is asked to pay.
type Payment struct {
	// Reference is the payout number: at most 32 letters and digits, one for
	// every attempt. For an account that the customer has corrected, it ends in R2 or R3.
	Reference string
	Merchant  string // whose money it is
	Money     domain.Money
	Payee     string // whom it is for, by pseudonym; empty where the request named nobody
	Note      string // shown to the payee, at most 32 characters
	// Account is where the money goes; the zero Account where nobody said it. A rail that
	// needs one is a Checker; an embedding program's rail always gets it.
	Account Account
	// Settings are the rail's OrderSettings at the time the payout was submitted, and Reason is the
	// label of the payout's reason. Both are empty unless the rail is Configured, and for payouts
	// that an earlier release submitted.
	Settings string `json:",omitempty"`
	Reason   string `json:",omitempty"`
	// OrderNo is the payout's order, if it has one. It is set for Pay of an embedding program's rail.
	OrderNo string `json:",omitempty"`
}

// State is where a payment stands with the rail.
type State uint8

const (
	Pending  State = iota + 1 // taken, not decided
	Paid                      // the money went out; for good
	Failed                    // it did not and will not go out; for good
	NotFound                  // the rail does not know the reference (Query only)
)

func (s State) String() string {
	switch s {
	case Pending:
		return "pending"
	case Paid:
		return "paid"
	case Failed:
		return "failed"
	case NotFound:
		return "not found"
	}
	return "no state"
}

// Result is what a rail knows of a payment.
type Result struct {
	State  State
	RailID string // the rail's own number, with Paid; at most 64 bytes
	Code   string // the rail's reason, with Failed, e.g. PAYEE_ACCOUNT_CLOSED
	Why    string // the same for people
	// Look, with Failed: the cause is the payer's and not the payee's, so other payments
	// will fail as well until somebody has looked.
	Look bool
	// Waits, with Pending: the payee has to confirm, and this is the link for it, or the text
	// of a QR code.
	Waits string
	// Repeat, with Pending: the rail goes on when it gets the very same Pay again.
	Repeat bool
	// Money is the amount that the rail has under the reference, where it tells one: any other
	// than was asked for proves nothing of the payment.
	Money domain.Money `json:",omitzero"`
	// Record is what else the provider reports about the transfer; see Describer.
	Record Record `json:",omitzero"`
	// Confirming, with Pending: the provider has locked the money until the payee confirms. Waits
	// implies it; a query may report it without the link.
	Confirming bool `json:",omitempty"`
	// Returned, with Paid: the money has come back since.
	Returned bool `json:",omitempty"`
	// FundID, with Paid, is a second number of the provider's, where it issues receipts under
	// another one than RailID; at most 64 bytes.
	FundID string `json:",omitempty"`
	// Cause, with Failed or Returned, is optional. People are told it, and who can fix it. One that
	// is the payer's implies Look.
	Cause domain.Cause `json:",omitempty"`
}

// Correctable reports whether a customer may try another account after this failure.
func (r Result) Correctable() bool {
	if r.State != Failed || r.Look {
		return false
	}
	if r.Cause == "" { // what rails were promised before they could state a cause
		return r.Code != CodeForgotten && r.Code != CodeSandboxClosed && !strings.Contains(r.Code, "CANCEL")
	}
	return r.Cause == domain.CausePayee || r.Cause == domain.CausePayeeLimit || r.Cause == domain.CauseUnconfirmed
}

// AwaitsCustomer reports whether the payment waits for its payee to confirm it.
func (r Result) AwaitsCustomer() bool { return r.Confirming || r.Waits != "" }

// As finds what a rail offers beyond Rail, such as Checker, also behind what observes it: a
// Rail with a method Unwrap() Rail.
func As[T any](r Rail) (offer T, ok bool) {
	for r != nil {
		if offer, ok = r.(T); ok {
			return offer, true
		}
		around, is := r.(interface{ Unwrap() Rail })
		if !is {
			break
		}
		r = around.Unwrap()
	}
	return offer, false
}

// CodeForgotten ends a payout whose customer was erased.
const CodeForgotten = "PAYEE_FORGOTTEN"

// CodeSandboxClosed is the failure of a payout that was submitted to the sandbox, and had not
// reached it when the merchant went live.
const CodeSandboxClosed = "SANDBOX_CLOSED"
