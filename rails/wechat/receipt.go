package wechat

import (
	"cmp"
	"context"
	"crypto/sha1"
	"crypto/sha256"
	"encoding/hex"
	"errors"
	"fmt"
	"hash"
	"net/http"
	"net/url"
	"slices"
	"strings"
	"time"

	"github.com/emmansun/gmsm/sm3"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/rails"
	"github.com/amends-ledger/amends/rails/internal/provider"
)

var _ rails.Receipter = (*Rail)(nil)

const (
	receipts = "/v3/fund-app/mch-transfer/elecsign/out-bill-no"
	// receiptMonths is for how long WeChat issues them (pay.weixin.qq.com/doc/v3/merchant/4012716452).
	receiptMonths = 6
)

// receiptHashes are the values of hash_type. SHA1 is not documented, but appears in an example.
var receiptHashes = map[string]func() hash.Hash{"SHA256": sha256.New, "SM3": sm3.New, "SHA1": sha1.New}

type receiptState struct {
	State    string `json:"state"`
	Fail     string `json:"fail_reason"`
	URL      string `json:"download_url"` // valid for 10 minutes
	HashType string `json:"hash_type"`
	Hash     string `json:"hash_value"`
}

// Receipt implements rails.Receipter.
func (r *Rail) Receipt(ctx context.Context, of rails.ReceiptRequest) (rails.Receipt, error) {
	switch {
	case !of.Named || of.Money.Minor < leastName:
		return rails.Receipt{}, &rails.NoReceipt{Reason: domain.NoReceiptNoName}
	case of.PaidAt.AddDate(0, receiptMonths, 0).Before(time.Now()):
		return rails.Receipt{}, &rails.NoReceipt{Reason: domain.NoReceiptTooOld}
	}
	var state receiptState
	if of.Application == "" {
		err := r.ask(ctx, http.MethodPost, receipts, map[string]string{"out_bill_no": of.Reference}, &state)
		if refused, ok := errors.AsType[*refusal](err); err != nil && !(ok && refused.code == "ALREADY_EXISTS") {
			return rails.Receipt{}, receiptError(err)
		}
	}
	applied := rails.Receipt{Application: of.Reference}
	switch err := r.ask(ctx, http.MethodGet, receipts+"/"+url.PathEscape(of.Reference), nil, &state); {
	case errors.Is(err, errNotFound): // the application has expired, or is not visible yet
		return rails.Receipt{}, nil
	case err != nil:
		return applied, receiptError(err)
	case state.State == "GENERATING":
		return applied, nil
	case state.State != "FINISHED":
		return applied, provider.ReceiptRefused(cmp.Or(rails.CodeText(state.Fail), state.State), state.Fail)
	}
	file, err := r.downloadReceipt(ctx, &state)
	applied.PDF = file
	return applied, err
}

// passing are the refusals that end by themselves, or when the operator has repaired the set-up.
var passing = []string{"SYSTEM_ERROR", "FREQUENCY_LIMIT", "SIGN_ERROR", "NO_AUTH"}

// receiptError makes WeChat's own refusal final: it says that repeating the application does not
// help. An unsigned one may be a proxy's.
func receiptError(err error) error {
	if refused, ok := errors.AsType[*refusal](err); ok && refused.signed && !slices.Contains(passing, refused.code) {
		return provider.ReceiptRefused(refused.code, refused.message)
	}
	return fmt.Errorf("receipt: %w", err)
}

func (r *Rail) downloadReceipt(ctx context.Context, state *receiptState) ([]byte, error) {
	newHash := receiptHashes[strings.ToUpper(state.HashType)]
	if newHash == nil {
		return nil, provider.ReceiptFailed("UNKNOWN_HASH_TYPE")
	}
	file, err := r.download(ctx, state.URL, domain.MaxAttachmentBytes)
	if errors.Is(err, errForeignURL) {
		return nil, provider.ReceiptFailed("FOREIGN_DOWNLOAD_URL")
	}
	if err := provider.CheckReceipt(file, err); err != nil {
		return nil, fmt.Errorf("receipt: %w", err)
	}
	sum := newHash()
	sum.Write(file)
	if !strings.EqualFold(hex.EncodeToString(sum.Sum(nil)), state.Hash) { // the file itself is not signed
		return nil, errors.New("receipt: the file does not match the hash that WeChat signed")
	}
	return file, nil
}
