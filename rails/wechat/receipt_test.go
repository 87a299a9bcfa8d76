package wechat

import (
	"bytes"
	"encoding/hex"
	"errors"
	"strings"
	"testing"
	"time"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/dev/test/fakewechat"
	"github.com/amends-ledger/amends/rails"
)

func TestReceipt(t *testing.T) {
	failed := func(code string) rails.NoReceipt {
		return rails.NoReceipt{Reason: domain.NoReceiptProviderFailed, Code: code}
	}
	const maxCalls = 5
	for name, c := range map[string]struct {
		fake   fakewechat.Receipts
		change func(*rails.ReceiptRequest)
		calls  int // until the result; maxCalls + 1: there is none
		none   rails.NoReceipt
	}{
		"at once":       {calls: 1},
		"later, SM3":    {fake: fakewechat.Receipts{Generating: 2, SM3: true}, calls: 3},
		"busy":          {fake: fakewechat.Receipts{Errors: []string{"SYSTEM_ERROR", "FREQUENCY_LIMIT_EXCEED"}}, calls: 3},
		"our fault":     {fake: fakewechat.Receipts{Errors: []string{"SIGN_ERROR", "NO_AUTH"}}, calls: 3},
		"with a reason": {fake: fakewechat.Receipts{Fail: "单据不支持"}, calls: 1, none: failed("FAILED")},
		"other file":    {fake: fakewechat.Receipts{Served: []byte("%PDF-1.4 forged")}, calls: maxCalls + 1},
		"other, SM3":    {fake: fakewechat.Receipts{Served: []byte("%PDF-1.4 forged"), SM3: true}, calls: maxCalls + 1},
		"too large":     {fake: fakewechat.Receipts{Served: make([]byte, domain.MaxAttachmentBytes+1)}, calls: 1, none: failed("FILE_TOO_LARGE")},
		"foreign host":  {fake: fakewechat.Receipts{Host: "localhost"}, calls: 1, none: failed("FOREIGN_DOWNLOAD_URL")},
		"failed":        {fake: fakewechat.Receipts{Fail: "INTERNAL"}, calls: 1, none: failed("INTERNAL")},
		"unknown":       {change: func(r *rails.ReceiptRequest) { r.Reference = "P2" }, calls: 1, none: failed("NOT_FOUND")},
		"no name":       {change: func(r *rails.ReceiptRequest) { r.Named = false }, calls: 1, none: rails.NoReceipt{Reason: domain.NoReceiptNoName}},
		"below 0.30":    {change: func(r *rails.ReceiptRequest) { r.Money.Minor = 29 }, calls: 1, none: rails.NoReceipt{Reason: domain.NoReceiptNoName}},
		"too old":       {change: func(r *rails.ReceiptRequest) { r.PaidAt = r.PaidAt.AddDate(0, -6, -5) }, calls: 1, none: rails.NoReceipt{Reason: domain.NoReceiptTooOld}},
	} {
		t.Run(name, func(t *testing.T) {
			f, r := connect(t, false)
			p := rails.Payment{
				Reference: "P1", Merchant: "m1", Money: domain.Money{Minor: 30, Currency: "CNY"}, Account: rails.Account{Kind: rails.KindWechatAuth, ID: "auth1", Name: holder},
			}
			if result, err := r.Pay(t.Context(), p); err != nil || result.State != rails.Paid {
				t.Fatalf("pay: %+v, %v", result, err)
			}
			if f.Receipts = c.fake; c.fake.Host != "" { // the fake itself, under a name that is not WeChat's
				f.Receipts.Host = strings.Replace(f.URL, "127.0.0.1", c.fake.Host, 1)
			}
			request := rails.ReceiptRequest{Reference: p.Reference, Money: p.Money, Named: true, PaidAt: time.Now()}
			if c.change != nil {
				c.change(&request)
			}
			calls, none := 1, &rails.NoReceipt{}
			for ; calls <= maxCalls; calls++ {
				got, err := r.Receipt(t.Context(), request)
				if got.PDF != nil && (!bytes.Equal(got.PDF, fakewechat.ReceiptOf("P1")) || f.Receipts.Applied != 1) {
					t.Errorf("got %q after %d applications", got.PDF, f.Receipts.Applied)
				}
				if request.Application = got.Application; got.PDF != nil || errors.As(err, &none) {
					break
				}
			}
			if name == "with a reason" && !strings.Contains(none.Detail, c.fake.Fail) {
				t.Errorf("the reason is lost: %+v", none)
			}
			if none.Detail = ""; calls != c.calls || *none != c.none {
				t.Errorf("%+v after %d calls, want %+v after %d", *none, calls, c.none, c.calls)
			}
		})
	}
}

// The fake uses the same library, so the algorithm is checked with example 1 of GB/T 32905-2016.
func TestSM3(t *testing.T) {
	sum := receiptHashes["SM3"]()
	sum.Write([]byte("abc"))
	if got := hex.EncodeToString(sum.Sum(nil)); got != "66c7f0f462eeedd9d1f2d46bdc10e4e24167c4875cf2f7a2297da02b8f4ba8e0" {
		t.Error(got)
	}
}
