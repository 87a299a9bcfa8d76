package rails

import (
	"context"
	"time"

	"github.com/amends-ledger/amends/domain"
)

// Receipter is a Rail whose provider issues electronic receipts (电子回单).
type Receipter interface {
	// Receipt applies for the receipt of a paid transfer, and downloads it if it is ready. It does
	// not wait. A *NoReceipt is final; after any other error, or without a PDF, call it again later.
	Receipt(ctx context.Context, r ReceiptRequest) (Receipt, error)
}

// ReceiptRequest identifies a paid transfer.
type ReceiptRequest struct {
	Reference string // as in Payment
	FundID    string // as in Result; "" if the ledger has none
	Money     domain.Money
	Named     bool // the payment's account had the holder's name
	PaidAt    time.Time
	// Application is that of the previous call's Receipt; "" applies again.
	Application string
}

// Receipt is the state of an application. Application is set even with an error.
type Receipt struct {
	Application string
	PDF         []byte // nil while the provider generates it; at most domain.MaxAttachmentBytes
}

// NoReceipt is the error for a transfer that has no receipt.
type NoReceipt struct {
	Reason string // such as domain.NoReceiptTooOld
	Code   string // the provider's error code, if any
	Detail string // the provider's explanation, if any, without account numbers
}

func (e *NoReceipt) Error() string { return "no receipt: " + e.Reason + " " + e.Code }
