package aliyun

import (
	"context"
	"encoding/json"
	"errors"
	"net/http"
	"net/url"

	"github.com/amends-ledger/amends/internal/network/failedcall"
	"github.com/amends-ledger/amends/sms"
)

// heard is how the provider wants to be answered. Otherwise it repeats itself after 1, 5 and
// 10 minutes.
const heard = `{"code":0,"msg":"OK"}`

// Listen implements sms.Listener for SmsReport (回執消息, HTTP 批量推送). The provider signs
// nothing, so the address that it is given has a key.
func (s *Sender) Listen(_ http.Header, query url.Values, body []byte) (all []sms.Receipt, answer string, err error) {
	if !sms.KeyIs(s.o.ReceiptKey, query) {
		return nil, "", sms.ErrForged
	}
	var reports []struct {
		Reference string `json:"out_id"`
		Success   *bool  `json:"success"`
		Code      string `json:"err_code"`
		Words     string `json:"err_msg"`
	}
	if err := json.Unmarshal(body, &reports); err != nil {
		return nil, "", errors.New("the receipts are not a list of reports")
	}
	for _, r := range reports {
		if r.Reference == "" || r.Success == nil { // a text that something else sent by this account
			continue
		}
		all = append(all, receipt(r.Reference, *r.Success, r.Code, r.Words))
	}
	return all, heard, nil
}

// QueryReceipt asks whether a message that was just sent has arrived. The receipt is nil until the
// carrier has reported.
func (s *Sender) QueryReceipt(ctx context.Context, m sms.Message) (*sms.Receipt, error) {
	ctx = failedcall.About(ctx, m.Reference, func(text string) string { return sms.Redact(m, text) })
	to, err := number(m)
	if err != nil {
		return nil, err
	}
	attempts, err := s.attempts(ctx, to, m.Reference)
	for _, a := range attempts {
		if a.Status == statusDelivered || a.Status == statusFailed {
			return new(receipt(m.Reference, a.Status == statusDelivered, a.Code, "")), nil
		}
	}
	return nil, err
}

func receipt(reference string, delivered bool, code, words string) sms.Receipt {
	if delivered {
		return sms.Receipt{Reference: reference, Delivered: true}
	}
	if cause, ok := causes[code]; ok {
		return sms.Receipt{Reference: reference, Why: cause.Record(code)}
	}
	return sms.Receipt{Reference: reference, Why: sms.Reason(code, words)}
}
