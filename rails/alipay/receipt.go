package alipay

import (
	"context"
	"errors"
	"fmt"

	"github.com/smartwalle/alipay/v3"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/rails"
	"github.com/amends-ledger/amends/rails/internal/provider"
)

var _ rails.Receipter = (*Rail)(nil)

// businessFailed is the gateway's code for a valid call that the service refused.
const businessFailed alipay.Code = "40004"

// Receipt implements rails.Receipter. Alipay gives no hash of the file.
func (r *Rail) Receipt(ctx context.Context, of rails.ReceiptRequest) (out rails.Receipt, err error) {
	if out.Application = of.Application; out.Application == "" {
		if out.Application, err = r.applyForReceipt(ctx, of); err != nil {
			return out, fmt.Errorf("receipt: %w", err)
		}
	}
	a, err := r.askReceipt(ctx, alipay.NewPayload("alipay.data.bill.ereceipt.query").AddBizField("file_id", out.Application))
	switch {
	case err != nil:
		return out, fmt.Errorf("receipt: %w", err)
	case a.Status == "INIT", a.Status == "PROCESS":
		return out, nil
	case a.Status != "SUCCESS":
		return out, provider.ReceiptRefused(a.Status, a.ReceiptError)
	}
	file, err := r.download(ctx, a.Download, domain.MaxAttachmentBytes) // at once: the link expires within half a minute
	if err := provider.CheckReceipt(file, err); err != nil {
		return out, fmt.Errorf("receipt: %w", err)
	}
	out.PDF = file
	return out, nil
}

func (r *Rail) applyForReceipt(ctx context.Context, of rails.ReceiptRequest) (fileID string, err error) {
	if of.FundID == "" { // paid by an earlier release, or known from a statement
		result, err := r.Query(ctx, of.Reference)
		if err != nil {
			return "", err
		}
		if of.FundID = result.FundID; of.FundID == "" {
			return "", provider.ReceiptFailed("NO_FUND_ORDER")
		}
	}
	a, err := r.askReceipt(ctx, alipay.NewPayload("alipay.data.bill.ereceipt.apply").AddBizField("type", "FUND_DETAIL").AddBizField("key", of.FundID))
	if err != nil {
		return "", err
	}
	if a.FileID == "" {
		return "", errors.New("the response from Alipay has no file_id")
	}
	return a.FileID, nil
}

func (r *Rail) askReceipt(ctx context.Context, what alipay.Param) (*answer, error) {
	a, err := r.ask(ctx, what, rails.Account{})
	if err == nil && a.Code != alipay.CodeSuccess {
		err = a.refused(rails.Account{})
		// Only a signed refusal of this receipt is final. A wrong clock, certificate or permission
		// can be repaired, and an unsigned error may be a proxy's.
		if t := rails.TroubleOf(err); t != nil && a.Code == businessFailed && t.Code != "SYSTEM_BUSY" {
			err = provider.ReceiptRefused(t.Code, a.Message)
		}
	}
	return a, err
}
