package alipay

import (
	"bytes"
	"errors"
	"testing"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/dev/test/fakealipay"
	"github.com/amends-ledger/amends/rails"
)

func TestReceipt(t *testing.T) {
	const maxCalls = 5
	for name, c := range map[string]struct {
		fake   fakealipay.Receipts
		change func(*rails.ReceiptRequest)
		calls  int    // until the result; maxCalls + 1: there is none
		code   string // of the NoReceipt
	}{
		"at once":          {calls: 1},
		"later":            {fake: fakealipay.Receipts{Generating: 2}, calls: 3},
		"busy":             {fake: fakealipay.Receipts{Errors: []string{"SYSTEM_BUSY", "SYSTEM_ERROR"}}, calls: 3},
		"no fund order":    {change: func(r *rails.ReceiptRequest) { r.FundID = "" }, calls: 1},
		"error page":       {fake: fakealipay.Receipts{Served: []byte("<html>")}, calls: maxCalls + 1},
		"too large":        {fake: fakealipay.Receipts{Served: make([]byte, domain.MaxAttachmentBytes+1)}, calls: 1, code: "FILE_TOO_LARGE"},
		"failed":           {fake: fakealipay.Receipts{Fail: true}, calls: 1, code: "FAIL"},
		"wrong fund order": {change: func(r *rails.ReceiptRequest) { r.FundID = r.FundID[1:] }, calls: 1, code: "BIZ_ERROR"},
		"unknown":          {change: func(r *rails.ReceiptRequest) { r.Reference, r.FundID = "P2", "" }, calls: 1, code: "NO_FUND_ORDER"},
	} {
		t.Run(name, func(t *testing.T) {
			f, r := connect(t)
			p := rails.Payment{
				Reference: "P1", Merchant: "m1", Money: domain.Money{Minor: 500, Currency: "CNY"}, Account: rails.Account{Kind: rails.KindAlipay, ID: "2088123456789012"},
			}
			if _, err := r.Pay(t.Context(), p); err != nil {
				t.Fatal(err)
			}
			paid, err := r.Query(t.Context(), p.Reference)
			if err != nil || paid.FundID == "" {
				t.Fatalf("query: %+v, %v", paid, err)
			}
			f.Receipts = c.fake
			request := rails.ReceiptRequest{Reference: p.Reference, FundID: paid.FundID}
			if c.change != nil {
				c.change(&request)
			}
			calls, none := 1, &rails.NoReceipt{}
			for ; calls <= maxCalls; calls++ {
				got, err := r.Receipt(t.Context(), request)
				if got.PDF != nil && (!bytes.Equal(got.PDF, fakealipay.ReceiptOf("P1")) || f.Receipts.Applied != 1) {
					t.Errorf("got %q after %d applications", got.PDF, f.Receipts.Applied)
				}
				if request.Application = got.Application; got.PDF != nil || errors.As(err, &none) {
					break
				}
			}
			if calls != c.calls || none.Code != c.code {
				t.Errorf("%+v after %d calls, want %q after %d", *none, calls, c.code, c.calls)
			}
		})
	}
}
