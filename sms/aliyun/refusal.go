package aliyun

import (
	"fmt"
	"strings"

	"github.com/amends-ledger/amends/internal/text/smscause"
	"github.com/amends-ledger/amends/sms"
)

// rateLimited is the code of every limit on one number. Only the message names the period, as
// in 触发小时级流控Permits:5.
const rateLimited = "isv.BUSINESS_LIMIT_CONTROL"

// causes explains the codes of responses and of delivery receipts, which repeat some of them.
var causes = map[string]smscause.Cause{
	rateLimited:                         smscause.PhoneLimit,
	"isv.DAY_LIMIT_CONTROL":             smscause.AccountLimit,
	"isv.MONTH_LIMIT_CONTROL":           smscause.AccountLimit,
	"isv.OUT_OF_SERVICE":                smscause.NoCredit,
	"isv.AMOUNT_NOT_ENOUGH":             smscause.NoCredit,
	"isv.ACCOUNT_ABNORMAL":              smscause.Account,
	"isv.ACCOUNT_NOT_EXISTS":            smscause.Account,
	"isv.PRODUCT_UN_SUBSCRIPT":          smscause.Account,
	"isv.PRODUCT_UNSUBSCRIBE":           smscause.Account,
	"isp.RAM_PERMISSION_DENY":           smscause.Credentials,
	"InvalidAccessKeyId.NotFound":       smscause.Credentials,
	"SignatureDoesNotMatch":             smscause.Credentials,
	"isv.DENY_IP_RANGE":                 smscause.Address,
	"InvalidTimeStamp.Expired":          smscause.Clock,
	"isv.SMS_SIGN_ILLEGAL":              smscause.Signature,
	"isv.SMS_SIGN_NAME_ILLEGAL":         smscause.Signature,
	"isv.SMS_SIGNATURE_ILLEGAL":         smscause.Signature,
	"isv.SIGN_STATE_ILLEGAL":            smscause.Signature,
	"isv.SMS_SIGNATURE_SCENE_ILLEGAL":   smscause.Signature,
	"isv.SMS_TEMPLATE_ILLEGAL":          smscause.Template,
	"isv.TEMPLATE_MISSING_PARAMETERS":   smscause.Variables,
	"isv.TEMPLATE_PARAMS_ILLEGAL":       smscause.Variables,
	"isv.PARAM_LENGTH_LIMIT":            smscause.Variables,
	"isv.PARAM_NOT_SUPPORT_URL":         smscause.Variables,
	"isv.SMS_CONTENT_ILLEGAL":           smscause.Content,
	"isv.MOBILE_NUMBER_ILLEGAL":         smscause.Number,
	"isv.DOMESTIC_NUMBER_NOT_SUPPORTED": smscause.Region,

	// Only in receipts: the provider accepted the message, and the carrier did not deliver it.
	"PORT_NOT_REGISTERED":     smscause.Unregistered,
	"SIGNATURE_BLACKLIST":     smscause.Signature,
	"CONTENT_KEYWORD":         smscause.Content,
	"MOBILE_SEND_LIMIT":       smscause.PhoneLimit,
	"INVALID_NUMBER":          smscause.Number,
	"SP_NOT_BY_INTER_SMS":     smscause.Region,
	"MOBILE_IN_BLACK":         smscause.Blocked,
	"USER_REJECT":             smscause.Blocked,
	"MOBILE_NOT_ON_SERVICE":   smscause.Unreachable,
	"MOBILE_ACCOUNT_ABNORMAL": smscause.Unreachable,
	"MOBILE_TERMINAL_ERROR":   smscause.Unreachable,
}

// refused is the error for a response other than OK. Codes that start with "isv." blame the
// caller, so the same request would be refused again.
func refused(code, message string) error {
	code = sms.ProviderCode(code)
	if code == rateLimited && !strings.Contains(message, "小时级") && !strings.Contains(message, "天级") {
		return fmt.Errorf("%s: %w", code, sms.ErrSoon)
	}
	if cause, ok := causes[code]; ok {
		return cause.Err(code, sms.ErrRejected)
	}
	if strings.HasPrefix(code, "isv.") {
		return smscause.Other.Err(code, sms.ErrRejected)
	}
	return fmt.Errorf("the provider returned %s", code)
}
