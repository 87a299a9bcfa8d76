package provider

import (
	"bytes"
	"errors"
	"fmt"
	"io"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/network/callout"
	"github.com/amends-ledger/amends/rails"
)

// ReadFile reads a download of at most limit bytes, whatever the HTTP client allows.
func ReadFile(body io.Reader, limit int64) ([]byte, error) {
	file, err := io.ReadAll(io.LimitReader(body, limit+1))
	if int64(len(file)) > limit || errors.Is(err, callout.ErrTooLong) {
		return nil, fmt.Errorf("read the file: %w", callout.ErrTooLong)
	}
	if err != nil {
		return nil, fmt.Errorf("read the file: %w", callout.Cause(err))
	}
	return file, nil
}

// ReceiptFailed is the final error for a receipt that the provider refuses or fails to generate.
func ReceiptFailed(code string) error {
	return &rails.NoReceipt{Reason: domain.NoReceiptProviderFailed, Code: Truncate(rails.CodeText(code), domain.MaxIDBytes)}
}

// ReceiptRefused is ReceiptFailed with the provider's message.
func ReceiptRefused(code, message string) error {
	failed := ReceiptFailed(code).(*rails.NoReceipt)
	if message != code && message != "" {
		failed.Detail = Explain("the provider issued no receipt", message, rails.Account{})
	}
	return failed
}

// CheckReceipt judges the download of a receipt. Only its size is final: an expired link or an error
// page is gone at the next try.
func CheckReceipt(file []byte, err error) error {
	switch {
	case errors.Is(err, callout.ErrTooLong):
		return ReceiptFailed("FILE_TOO_LARGE")
	case err == nil && !bytes.HasPrefix(file, []byte("%PDF-")):
		return errors.New("the downloaded receipt is not a PDF")
	}
	return err
}
