package sandbox

import (
	"context"
	"fmt"
	"strings"
	"time"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/rails"
)

// Receipt implements rails.Receipter with a page that says that no money was moved.
func (b *Bank) Receipt(ctx context.Context, of rails.ReceiptRequest) (rails.Receipt, error) {
	return receipt(ctx, b, of)
}

// Receipt implements rails.Receipter, like Bank.Receipt.
func (s *Shared) Receipt(ctx context.Context, of rails.ReceiptRequest) (rails.Receipt, error) {
	return receipt(ctx, s, of)
}

func receipt(ctx context.Context, book rails.Rail, of rails.ReceiptRequest) (rails.Receipt, error) {
	result, err := book.Query(ctx, of.Reference)
	if err != nil {
		return rails.Receipt{}, err
	}
	if result.State != rails.Paid {
		return rails.Receipt{}, &rails.NoReceipt{Reason: domain.NoReceiptProviderFailed, Code: "NOT_PAID"}
	}
	return rails.Receipt{PDF: pdf(
		"SANDBOX RECEIPT - NOT A PROOF OF PAYMENT", "This payment was simulated. No money was moved.", "",
		"Reference: "+of.Reference, "Transaction: "+result.RailID, "Amount: "+of.Money.String(), "Paid at: "+of.PaidAt.UTC().Format(time.RFC3339),
	)}, nil
}

// pdf is a page with lines of ASCII text (ISO 32000-1, 7.5).
func pdf(lines ...string) []byte {
	text := "BT /F1 14 Tf 22 TL 50 260 Td\n"
	for _, line := range lines {
		text += "(" + strings.NewReplacer(`\`, `\\`, "(", `\(`, ")", `\)`).Replace(line) + ") '\n"
	}
	text += "ET"
	objects := []string{
		"<< /Type /Catalog /Pages 2 0 R >>",
		"<< /Type /Pages /Kids [3 0 R] /Count 1 >>",
		"<< /Type /Page /Parent 2 0 R /MediaBox [0 0 595 300] /Contents 4 0 R /Resources << /Font << /F1 5 0 R >> >> >>",
		fmt.Sprintf("<< /Length %d >>\nstream\n%s\nendstream", len(text), text),
		"<< /Type /Font /Subtype /Type1 /BaseFont /Helvetica >>",
	}
	file, index := []byte("%PDF-1.4\n"), ""
	for i, object := range objects {
		index += fmt.Sprintf("%010d 00000 n \n", len(file))
		file = fmt.Appendf(file, "%d 0 obj\n%s\nendobj\n", i+1, object)
	}
	size := len(objects) + 1
	return fmt.Appendf(file, "xref\n0 %d\n0000000000 65535 f \n%strailer\n<< /Size %d /Root 1 0 R >>\nstartxref\n%d\n%%%%EOF\n", size, index, size, len(file))
}
