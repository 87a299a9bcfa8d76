package wechat

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"net/http"
	"net/url"
	"strings"

	"github.com/wechatpay-apiv3/wechatpay-go/core"
	"github.com/wechatpay-apiv3/wechatpay-go/core/auth/validators"
	"github.com/wechatpay-apiv3/wechatpay-go/core/consts"
	"github.com/wechatpay-apiv3/wechatpay-go/utils"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/network/callout"
	"github.com/amends-ledger/amends/rails"
	"github.com/amends-ledger/amends/rails/internal/provider"
)

// States of a bill that mean something to more than result.
const (
	waitConfirm  = "WAIT_USER_CONFIRM"
	transferring = "TRANSFERING" // WeChat's own spelling
)

// result is what WeChat reports about a transfer.
func (r *Rail) result(reference string, b *bill) (rails.Result, error) {
	if b.No != reference {
		return rails.Result{}, errors.New("WeChat's response is for a different payment")
	}
	result := rails.Result{State: rails.Pending, Record: r.record(b)}
	if b.Amount != 0 {
		result.Money = domain.Money{Minor: b.Amount, Currency: "CNY"}
	}
	switch b.State {
	case "SUCCESS":
		result.State, result.RailID = rails.Paid, b.ID
	case "FAIL", "CANCELLED":
		code := cmp.Or(rails.CodeText(b.Fail), b.State)
		result.State, result.RailID, result.Code, result.Look = rails.Failed, b.ID, code, ours[code]
		result.Cause, result.Why = reasons[code].cause, cmp.Or(reasons[code].why, "WeChat Pay failed the transfer with the code "+code)
		if b.State == "CANCELLED" {
			result.Cause = cmp.Or(result.Cause, domain.CauseStopped)
		}
	case "ACCEPTED", "PROCESSING": // the balance may be too low; the same order resumes it
		result.Repeat = true
	case waitConfirm, transferring:
		result.Confirming, result.Waits = true, r.asked.get(reference)
		result.Repeat = result.Waits == "" && b.State == waitConfirm // only the order's response has the package, and only in this state
	case "CANCELING":
	default:
		return rails.Result{}, &rails.Trouble{
			Code: "UNKNOWN_STATE", Do: fmt.Sprintf("WeChat Pay reports the unknown state %q: look the payout up in its console", rails.CodeText(b.State)),
		}
	}
	return result, nil
}

// record is the part of a bill that Describe predicts.
func (r *Rail) record(b *bill) rails.Record {
	record := rails.Record{Payer: b.App, Account: b.OpenID, Note: b.Remark}
	if b.Merchant != "" && b.Merchant != r.o.Merchant {
		record.Payer = b.Merchant + "/" + b.App // never equal to an appid
	}
	name := r.payeeName(b)
	if !provider.Masked(name) {
		record.Name = name
	}
	return record
}

// payeeName decrypts a transfer's name once, which costs as much as signing a call. A waiting
// transfer is queried hundreds of times, and each response encrypts the same name differently.
// Names are personal data, so they are kept only for open transfers.
func (r *Rail) payeeName(b *bill) string {
	transfer := b.No + " " + b.ID
	name := r.names.get(transfer)
	ended := b.State == "SUCCESS" || b.State == "FAIL" || b.State == "CANCELLED"
	if ended {
		r.names.remove(transfer)
	}
	if name != "" || b.Name == "" {
		return name
	}
	name, err := utils.DecryptOAEP(b.Name, r.keys.own)
	if err != nil { // one that was encrypted for a replaced certificate cannot be compared
		return ""
	}
	if !ended && b.ID != "" {
		r.names.put(transfer, name)
	}
	return name
}

// reasons explain fail_reason (pay.weixin.qq.com/doc/v3/merchant/4013774966). The page's other
// codes belong to transfers to bank cards, reservations and budgets.
var reasons = map[string]struct {
	cause domain.Cause
	why   string
}{
	"ACCOUNT_FROZEN":                         {domain.CausePayee, "the payee's account is frozen"},
	"ACCOUNT_NOT_EXIST":                      {domain.CausePayee, "the payee's account does not exist"},
	"OPENID_INVALID":                         {domain.CausePayee, "the openid is malformed or belongs to another appid"},
	"NAME_NOT_CORRECT":                       {domain.CausePayee, "the name is not the account holder's: correct it and request the payout again"},
	"ID_CARD_NOT_CORRECT":                    {domain.CausePayee, "the payee's identity document did not pass verification"},
	"REAL_NAME_CHECK_FAIL":                   {domain.CausePayee, "the payee has not completed real-name verification in WeChat"},
	"PAYEE_ACCOUNT_ABNORMAL":                 {domain.CausePayee, "the payee must complete their identity details in WeChat Pay to receive money"},
	"REALNAME_ACCOUNT_RECEIVED_QUOTA_EXCEED": {domain.CausePayee, "the payee's account is restricted from receiving money: they can see why in WeChat Pay"},
	"DAY_RECEIVED_QUOTA_EXCEED":              {domain.CausePayeeLimit, "the payee has reached the daily amount that WeChat Pay allows the merchant: pay again tomorrow"},
	"DAY_RECEIVED_COUNT_EXCEED":              {domain.CausePayeeLimit, "the payee has reached the daily limit on the number of transfers: pay again tomorrow"},
	"BLOCK_B2C_USERLIMITAMOUNT_BSRULE_MONTH": {domain.CausePayee, "the payee has reached the monthly limit on the amount received"},
	"BLOCK_B2C_USERLIMITAMOUNT_MONTH":        {domain.CausePayee, "WeChat Pay's risk control has blocked transfers to the payee for the rest of the month"},
	"OVERDUE_CLOSE":                          {domain.CauseUnconfirmed, "the transfer expired: the payee did not confirm within 24 hours, or the paying account lacked funds"},
	"MCH_CANCEL":                             {domain.CauseStopped, cancelled},
	"CANCELLED":                              {domain.CauseStopped, cancelled},
	"OTHER_FAIL_REASON_TYPE":                 {"", unexplained},
	"FAIL":                                   {"", unexplained},
	"PAYER_ACCOUNT_ABNORMAL":                 {domain.CauseSettings, "the merchant's account is restricted from paying: see WeChat Pay's console"},
	"PRODUCT_AUTH_CHECK_FAIL":                {domain.CauseSettings, "商家转账 is not enabled for the merchant, or is frozen"},
	"TRANSFER_QUOTA_EXCEED":                  {domain.CauseAmount, "the amount is outside the limit for one transfer: see the limits in WeChat Pay's console"},
	"RECEIVE_ACCOUNT_NOT_CONFIGURE":          {domain.CauseSettings, "the scene pays only payees who are listed in WeChat Pay's console"},
	"TRANSFER_SCENE_INVALID":                 {domain.CauseSettings, "the merchant has not been granted this scene: compare the scene setting with WeChat Pay's console"},
	"TRANSFER_SCENE_UNAVAILABLE":             {domain.CauseSettings, "the scene is unavailable: compare the scene setting with WeChat Pay's console"},
	"TRANSFER_REMARK_SET_FAIL":               {"", "WeChat Pay rejected the note: request the payout again with another one"},
	"TRANSFER_RISK":                          {"", "WeChat Pay's risk control blocked the transfer"},
	"MERCHANT_REJECT":                        {domain.CauseStopped, "the merchant's approver rejected the transfer in WeChat Pay's console"},
	"MERCHANT_NOT_CONFIRM":                   {domain.CauseStopped, "the merchant's approver did not approve the transfer in time in WeChat Pay's console"},
}

const (
	cancelled   = "the transfer was cancelled before the payee confirmed"
	unexplained = "WeChat Pay failed the transfer without giving a reason"
)

// ours are failures whose cause is the merchant's: others will fail for it as well.
var ours = map[string]bool{
	"PAYER_ACCOUNT_ABNORMAL": true, "PRODUCT_AUTH_CHECK_FAIL": true, "TRANSFER_QUOTA_EXCEED": true,
	"MERCHANT_REJECT": true, "MERCHANT_NOT_CONFIRM": true,
	"RECEIVE_ACCOUNT_NOT_CONFIGURE": true, "TRANSFER_SCENE_INVALID": true, "TRANSFER_SCENE_UNAVAILABLE": true,
}

// errNotFound: WeChat has no bill under a number, now.
var errNotFound = errors.New("bill not found")

// ask calls WeChat and reads an answer that it has signed.
func (r *Rail) ask(ctx context.Context, method, path string, body, into any) error {
	answer, err := r.call(ctx, method, path, body)
	if answer != nil && answer.Response != nil {
		defer answer.Response.Body.Close()
	}
	if err != nil {
		why := unanswered(method, err)
		if refused, ok := errors.AsType[*refusal](why); ok {
			refused.signed = r.signed(ctx, answer.Response) // the library verifies successful responses only
		}
		if errors.Is(why, errUnsigned) && r.otherKey(answer) {
			return errOtherKey
		}
		return why
	}
	if answer.Response.StatusCode == http.StatusNoContent {
		return nil
	}
	if err := core.UnMarshalResponse(answer.Response, into); err != nil {
		r.o.logFailure(ctx, method, path, answer, "", errMalformed.Error())
		return errMalformed
	}
	return nil
}

func (r *Rail) call(ctx context.Context, method, path string, body any) (*core.APIResult, error) {
	answer, err := r.client.Request(ctx, method, r.o.Address+path, nil, nil, body, "application/json")
	if err != nil {
		r.o.logError(ctx, method, path, answer, err)
	}
	return answer, err
}

// signed reports whether a response carries WeChat's signature.
func (r *Rail) signed(ctx context.Context, answer *http.Response) bool {
	return validators.NewWechatPayResponseValidator(r.keys.verifier()).Validate(ctx, answer) == nil
}

// unanswered is what is known where there is no bill: nothing of the payment. The library's
// errors repeat headers and bodies, so none is passed on.
func unanswered(method string, err error) error {
	if refused, ok := errors.AsType[*core.APIError](err); ok {
		code := rails.CodeText(refused.Code)
		switch {
		case refused.StatusCode == http.StatusNotFound && method == http.MethodGet && code == "NOT_FOUND":
			return errNotFound
		case refused.StatusCode == http.StatusUnauthorized:
			return &refusal{code: "SIGN_ERROR", unauthenticated: code == "SIGN_ERROR"} // its message repeats the signed request
		case provider.Refused(refused.StatusCode) && code != "STATEMENT_CREATING", code == dailyQuota:
			return &refusal{code: cmp.Or(code, fmt.Sprintf("HTTP_%d", refused.StatusCode)), message: refused.Message}
		}
		return fmt.Errorf("WeChat returned %d %s", refused.StatusCode, code)
	}
	if _, ok := errors.AsType[*url.Error](err); ok {
		return fmt.Errorf("no response: %w", callout.Cause(err))
	}
	return errUnsigned
}

var errMalformed = errors.New("WeChat's response is not the expected JSON")

var errUnsigned = errors.New("the response is not signed with a known WeChat key, or its timestamp has expired")

// errOtherKey: no answer can be believed before somebody has set the key that WeChat uses.
var errOtherKey = &rails.Trouble{Code: "WECHAT_KEY_UNKNOWN", Do: "WeChat signs with a public key that is not set here: take public_key_id and public_key from its console", Cause: domain.CauseSettings}

// otherKey tells whether an answer names a public key of WeChat's that is not the one of the
// settings. New merchants have no platform certificates, whatever is left out here.
func (r *Rail) otherKey(answer *core.APIResult) bool {
	if answer == nil || answer.Response == nil {
		return false
	}
	named := answer.Response.Header.Get(consts.WechatPaySerial)
	return strings.HasPrefix(named, publicKeys) && named != r.o.PublicKeyID
}
