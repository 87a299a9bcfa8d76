package wechat

import (
	"cmp"
	"slices"
	"strings"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/rails"
	"github.com/amends-ledger/amends/rails/internal/provider"
)

// refusal is an error response that waiting does not clear. As an error it is a rails.Trouble.
type refusal struct {
	code            string
	message         string // may name the payee
	signed          bool
	unauthenticated bool // it is a 401 with WeChat's own code
}

// dailyQuota comes with the status 429, although no pause of seconds clears it.
const dailyQuota = "QUOTA_EXCEED"

// fixes say what the operator does about an error code.
var fixes = map[string]string{
	"NOT_ENOUGH":      "top up the 运营账户 within 24 hours; waiting payouts then resume",
	dailyQuota:        "the daily transfer limit is used up: raise it in WeChat Pay's console, or payouts resume tomorrow",
	"PARAM_ERROR":     "WeChat Pay rejected a field: compare appid, scene, report and public key with its console",
	"INVALID_REQUEST": "WeChat Pay rejected the request",
	"SIGN_ERROR":      "the private key does not match mchid and the certificate's serial number, or this machine's clock is wrong: run amends rails test",
	"NO_AUTH":         "WeChat Pay denies access: check 商家转账, the scene and the IP allowlist in its console",
	"USER_ERROR":      "WeChat Pay has restricted the merchant's account: see the messages in its console",
}

func (r *refusal) Error() string { return r.Unwrap().Error() }

func (r *refusal) Unwrap() error { return r.trouble(rails.Account{}) }

func (r *refusal) trouble(payee rails.Account) *rails.Trouble {
	fix := cmp.Or(fixes[r.code], "WeChat Pay refused the request: look the code up in its documentation")
	return &rails.Trouble{Code: r.code, Do: provider.Explain(fix, r.message, payee), Cause: r.cause(payee)}
}

// verified reports whether WeChat itself refused the order.
//
// An unsigned error does not count: a proxy can write one after WeChat has accepted the order. The
// exception is 401 SIGN_ERROR, which WeChat need not sign, since it does not know who is asking. It
// is issued before the order is read, and a proxy that lost a response has no reason to invent that code.
func (r *refusal) verified() bool { return r.signed || r.unauthenticated }

// cause is the cause of the refusal, or "" if it is unknown.
//
// One code covers causes of the payee's and of the merchant's, and only the message tells them apart.
// WeChat says not to automate on its wording, so it never decides whether a transfer exists: that takes a query.
func (r *refusal) cause(payee rails.Account) domain.Cause {
	says := func(words ...string) bool {
		return slices.ContainsFunc(words, func(word string) bool { return strings.Contains(strings.ToLower(r.message), word) })
	}
	switch r.code {
	case "NOT_ENOUGH":
		return domain.CauseFunds
	case dailyQuota:
		return domain.CauseLimit
	case "SIGN_ERROR", "NO_AUTH", "PARAM_ERROR":
		return domain.CauseSettings
	case "USER_ERROR":
		if payee.Kind == rails.KindWechatAuth && !says("商户") { // only this endpoint uses the code for payees too
			return domain.CausePayee
		}
		return domain.CauseSettings
	case "INVALID_REQUEST":
		switch {
		case says("姓名", "openid"):
			return domain.CausePayee
		case says("单笔"):
			return domain.CauseAmount
		case says("单日", "单月"):
			return domain.CauseLimit
		case says("ip地址", "appid", "场景", "收款感知"):
			return domain.CauseSettings
		}
	}
	return ""
}

// ofOrder is the error for a refused order: a rails.Rejection if its content is the cause.
func (r *refusal) ofOrder(payee rails.Account) error {
	t := r.trouble(payee)
	if !r.verified() || r.code == "ALREADY_EXISTS" || r.code == "ORDER_CLOSED" {
		return t
	}
	rejection := func(why string) error {
		return &rails.Rejection{Code: r.code, Why: provider.Explain(why, r.message, payee), Look: t.Cause != domain.CausePayee, Cause: t.Cause}
	}
	switch {
	case r.code == "USER_ERROR" && payee.Kind == rails.KindWechatAuth:
		return rejection("the payee is not verified, or the payee's or the merchant's account is restricted")
	case t.Cause == domain.CausePayee && strings.Contains(r.message, "姓名"):
		return rejection("WeChat Pay rejected the payee's name: correct it and request the payout again")
	case t.Cause == domain.CausePayee:
		return rejection("WeChat Pay rejected the payee's openid: correct it and request the payout again")
	case t.Cause == domain.CauseLimit, strings.Contains(r.message, "IP地址"): // the same order succeeds later
	case r.code == "INVALID_REQUEST", r.code == "PARAM_ERROR":
		return rejection(fixes[r.code])
	}
	t.Refused = true
	return t
}
