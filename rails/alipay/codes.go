package alipay

import "github.com/amends-ledger/amends/domain"

// The error codes of a transfer, by what they lead to. The names, misspellings included, are from
// AlipayFundTransUniTransferErrorResponseModel in alipay-sdk-php-all, except a few that only older
// documentation has. Any other code is a refusal of unknown cause, with Alipay's message.

const (
	wrongName    = "the name or identity details are not the account holder's: correct them and request the payout again"
	cannotTake   = "the payee's account cannot receive money"
	unverified   = "the payee has not completed identity verification at Alipay"
	payeeAtLimit = "the payee has reached the daily limit on transfers received: pay again tomorrow"
)

// reasons are the final refusals whose cause is the payee. They fail the payout
// if a query finds no earlier transfer; see Pay.
var reasons = map[string]string{
	"PAYEE_NOT_EXIST":                   "the account does not exist, or the name is not its holder's: correct them and request the payout again",
	"isv.openid-error":                  "this application does not know the open ID: ask the customer for their Alipay account",
	"USER_NOT_EXIST":                    "the account does not exist",
	"PAYEE_USERINFO_ERROR":              wrongName,
	"PAYEE_USER_INFO_ERROR":             wrongName,
	"PAYEE_IDENTITY_NOT_MATCH":          wrongName,
	"PAYEE_CERT_INFO_ERROR":             wrongName,
	"PAYEE_ACCOUNT_STATUS_ERROR":        cannotTake,
	"PAYEE_USERINFO_STATUS_ERROR":       cannotTake,
	"NO_ACCOUNT_RECEIVE_PERMISSION":     cannotTake,
	"BLOCK_USER_FORBBIDEN_RECIEVE":      cannotTake,
	"NO_ACCOUNT_USER_FORBBIDEN_RECIEVE": cannotTake,
	"GLOBAL_USER_FORBBIDEN_RECIEVE":     cannotTake,
	"PERMIT_LIMIT_PAYEE":                cannotTake,
	"PERMIT_CHECK_RECEIVE_LIMIT":        cannotTake,
	"RECEIVER_USER_RISK_FREEZE":         cannotTake,
	"PERMIT_NON_BANK_LIMIT_PAYEE":       unverified,
	"PAYEE_NOT_RELNAME_CERTIFY":         unverified,
	"PERM_AML_NOT_REALNAME_REV":         unverified,
	"EXCEED_LIMIT_UNRN_DM_AMOUNT":       payeeAtLimit,
	"EXCEED_LIMIT_DC_RECEIVED":          payeeAtLimit,
	"PAYEE_RECEIVE_COUNT_EXCEED_LIMIT":  payeeAtLimit,
	"PAYEE_ACC_OCUPIED":                 "the phone number or email address belongs to several accounts: use the user ID",
	"PAYEE_ACCOUNT_NOT_EXSIT":           "the payee has no balance account at Alipay",
	"PAYEE_USER_TYPE_ERROR":             "Alipay does not pay accounts of this type",
	"PAYEE_USER_IS_INST":                "Alipay does not pay accounts of this type",
	"RELEASE_USER_FORBBIDEN_RECIEVE":    "the phone number has been reassigned: use another account",
	"PAYER_PAYEE_CANNOT_SAME":           "the payee is the paying account",
}

const (
	belowLeast = "the amount is below Alipay's minimum"
	badNote    = "the note contains a word that Alipay forbids: request the payout again with another note"
	risk       = "Alipay's risk control blocked the transfer: see its console"
	badField   = "Alipay rejected a field of the order: compare the rail's settings with its console"
	overLimit  = "the amount exceeds the limit for one transfer: see Alipay's console"
)

// rejections are the other refusals of an order's content. A retry has
// the same content, so it cannot succeed after the settings are corrected.
var rejections = map[string]string{
	"TRANSFER_SCENE_NAME_BLANK":          "Alipay requires a transfer scene: declare 企业退款 in its console, set scene in the rail's file and restart",
	"TRANSFER_SCENE_NAME_ILLEGAL":        "Alipay does not know the transfer scene: correct scene in the rail's file and restart",
	"TRANSFER_SCENE_REPORT_INFO_ILLEGAL": "the report does not fit the transfer scene: correct report in the rail's file and restart",
	"TRANSFER_SCENE_INFO_ADMIT_FAIL":     "Alipay has not approved the transfer scene: declare it under 资金管理, 转账场景 in its console",
	"INVALID_PARAMETER":                  badField,
	"PARAM_ILLEGAL":                      badField,
	"EXCEED_LIMIT_SM_AMOUNT":             overLimit,
	"EXCEED_LIMIT_PERSONAL_SM_AMOUNT":    overLimit,
	"EXCEED_LIMIT_ENT_SM_AMOUNT":         overLimit,
	"EXCEED_LIMIT_SM_MIN_AMOUNT":         belowLeast,
	"REMARK_HAS_SENSITIVE_WORD":          badNote,
	"SECURITY_CHECK_FAILED":              risk,
}

const (
	topUp        = "top up the paying Alipay account; waiting payouts then resume"
	payerBlocked = "the paying account is restricted: see Alipay's console"
	payerUnknown = "the holder of the paying account must verify their identity: log in to Alipay"
	balanceOff   = "the paying account does not allow payments from its balance: enable them in Alipay"
	dayUsed      = "the daily transfer limit is used up: raise it in Alipay's console, or payouts resume tomorrow"
	monthUsed    = "the monthly transfer limit is used up: raise it in Alipay's console"
	needsCerts   = "Alipay requires certificate mode for transfers: set app_cert, alipay_cert and root_cert. Never switch your checkout's application: create a second one"
	duplicate    = "Alipay already has an order under this payout number: if the payout stays open, look it up in Alipay's console"
)

// payerFixes say what the operator does about a refusal whose cause is the paying account or the
// application. The same order succeeds afterwards.
var payerFixes = map[string]string{
	"BALANCE_IS_NOT_ENOUGH":            topUp,
	"BALANCE_NOT_ENOUGH":               topUp,
	"PAYMENT_MONEY_NOT_ENOUGH":         topUp,
	"PAYER_BALANCE_NOT_ENOUGH":         topUp,
	"NO_ACCOUNT_PAYMENT_PERMISSION":    payerBlocked,
	"PAYER_STATUS_ERROR":               payerBlocked,
	"BLOCK_USER_FORBBIDEN_SEND":        payerBlocked,
	"PERMIT_PAYER_FORBIDDEN":           payerBlocked,
	"PAYER_ACCOUNT_LIMIT":              payerBlocked,
	"NOT_IN_WHITE_LIST":                payerBlocked,
	"NO_AVAILABLE_PAYMENT_TOOLS":       payerBlocked,
	"PAYER_CERT_EXPIRED":               payerUnknown,
	"PAYER_CERTIFY_CHECK_FAIL":         payerUnknown,
	"PAYER_PERMLIMIT_CHECK_FAILURE":    payerUnknown,
	"PERMIT_CHECK_PERM_LIMITED":        payerUnknown,
	"PERMIT_CHECK_PERM_IDENTITY_THEFT": payerUnknown,
	"PAYCARD_UNABLE_PAYMENT":           balanceOff,
	"MONEY_PAY_CLOSED":                 balanceOff,
	"EXCEED_LIMIT_DM_AMOUNT":           dayUsed,
	"EXCEED_LIMIT_DM_MAX_AMOUNT":       dayUsed,
	"EXCEED_LIMIT_MM_AMOUNT":           monthUsed,
	"EXCEED_LIMIT_MM_MAX_AMOUNT":       monthUsed,
	"PRODUCT_NOT_SIGN":                 "sign the contract for 转账到支付宝账户 in Alipay's console",

	"isv.invalid-signature":            "the private key does not match the certificate that Alipay has",
	"isv.invalid-app-id":               "Alipay does not know this app_id, or the application is not released",
	"isv.insufficient-isv-permissions": "the application lacks this permission: see its permissions in Alipay's console",
	"isv.illegal-client-ip":            "this server's IP address is not on the application's allowlist: add it under 服务器IP白名单 in Alipay's console",
	"isv.invalid-timestamp":            "this machine's clock is wrong",
	"isv.missing-app-cert-sn":          needsCerts,
	"isv.missing-alipay-root-cert-sn":  needsCerts,
	"isv.app-cert-not-exist":           "Alipay does not know app_cert: download the application's current certificate from its console",
	"isv.app-cert-expired":             "app_cert has expired: renew it in Alipay's console",
	"isv.invalid-alipay-root-cert-sn":  "root_cert is not Alipay's: download alipayRootCert.crt from its console",
}

// otherFixes are like payerFixes for refusals that say nothing about other payouts, and suggest that
// Alipay has an order under the number.
var otherFixes = map[string]string{
	"PAYMENT_TIME_EXPIRE":        "Alipay accepts no more orders under this number: look the payout up in its console and resolve it",
	"PAYMENT_INFO_INCONSISTENCY": duplicate,
	"REP_INCONSISTENT":           duplicate,
	"ORDER_STATUS_INVALID":       duplicate,
	"BIZ_UNIQUE_EXCEPTION":       duplicate,
	"TYPE_NOT_SUPPORTED":         "Alipay issues statements to merchant accounts only: sign up for 收钱码 or 经营码, or import statements by hand",
}

// transient are the codes that clear without anybody's help.
var transient = map[string]bool{
	"SYSTEM_ERROR": true, "UNKNOWN_ERROR": true, "REQUEST_PROCESSING": true, "TRANS_ORDER_DEALING": true, "PROMO_TRANS_ORDER_DEALING": true, "DEALING": true,
	"RESOURCE_LIMIT_EXCEED": true, "SYSTEM_RATE_LIMIT": true, "USER_RATE_LIMIT": true,
}

// causeOf is the cause of an error code, or "" if it is unknown.
func causeOf(code string) domain.Cause {
	if reasons[code] == payeeAtLimit {
		return domain.CausePayeeLimit
	}
	if reasons[code] != "" {
		return domain.CausePayee
	}
	switch rejections[code] + payerFixes[code] { // a code is in one table at most
	case "", badNote, risk:
		return ""
	case overLimit, belowLeast:
		return domain.CauseAmount
	case topUp:
		return domain.CauseFunds
	case dayUsed, monthUsed:
		return domain.CauseLimit
	}
	return domain.CauseSettings
}

// needsOperator reports whether an error code concerns more than one payout.
func needsOperator(code string) bool {
	why := rejections[code] + payerFixes[code]
	return why != "" && why != badNote && why != belowLeast
}
