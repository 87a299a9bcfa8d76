package alipay

import (
	"cmp"
	"context"
	"crypto/rsa"
	"errors"
	"fmt"
	"net/url"
	"strings"

	"github.com/smartwalle/alipay/v3"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/network/callout"
	"github.com/amends-ledger/amends/rails"
	"github.com/amends-ledger/amends/rails/internal/provider"
)

// result is what Alipay reports about a transfer.
func (a *answer) result(reference string) (rails.Result, error) {
	if a.No != "" && a.No != reference {
		return rails.Result{}, errors.New("the response is for a different payment")
	}
	result := rails.Result{State: rails.Pending, Record: rails.Record{Account: a.UserID, OpenID: a.OpenID}}
	amount := string(cmp.Or(a.Amount, a.OrderAmount))
	money, unreadable := domain.ParseMoney(amount, "CNY")
	if money.Minor > 0 {
		result.Money = money
	}
	switch a.Status {
	case "SUCCESS", "REFUND":
		if amount != "" && (unreadable != nil || money.Minor == 0) {
			return rails.Result{}, rails.ErrOtherAmount
		}
		result.State, result.RailID, result.FundID, result.Returned = rails.Paid, a.ID, a.FundID, a.Status == "REFUND"
	case "FAIL":
		code := cmp.Or(rails.CodeText(a.Error), "FAIL")
		result.State, result.RailID, result.Code, result.Look, result.Cause = rails.Failed, a.ID, code, needsOperator(code), causeOf(code)
		result.Why = provider.Explain(cmp.Or(reasons[code], rejections[code], "Alipay failed the transfer"), a.Fail, rails.Account{})
	case "DEALING", "INIT", "WAIT_PAY":
	default:
		return rails.Result{}, &rails.Trouble{
			Code: "UNKNOWN_STATE", Do: fmt.Sprintf("Alipay reports the unknown status %q: look the payout up in its console", rails.CodeText(a.Status)),
		}
	}
	return result, nil
}

// Gateway codes that clear without anybody's help.
const (
	unavailable alipay.Code = "20000"
	throttled   alipay.Code = "40005"
)

// refused is the error for a refusal that is no outcome: a rails.Trouble, unless it is transient.
// The payee is removed from Alipay's message.
func (a *answer) refused(payee rails.Account) error {
	code := cmp.Or(rails.CodeText(a.SubCode), rails.CodeText(string(a.Code)))
	if transient[code] || a.Code == unavailable || a.Code == throttled {
		return fmt.Errorf("the gateway is busy or unavailable: %s", code)
	}
	fix := cmp.Or(payerFixes[code], otherFixes[code], rejections[code], "Alipay refused the request: look the code up in its documentation")
	return &rails.Trouble{Code: code, Do: provider.Explain(fix, a.Message, payee), Cause: causeOf(code)}
}

// refusedOrder marks the error of an order as a verified refusal, if it is one.
//
// The gateway may not sign for an application that it has failed to authenticate. Those errors count
// without a signature: they are issued before the order is read, and TLS shows who sent them. Any
// other unsigned error might stand in for a response that was lost on the way.
func refusedOrder(err error, signed bool) error {
	t := rails.TroubleOf(err)
	if t != nil && otherFixes[t.Code] == "" && (signed || strings.HasPrefix(t.Code, "isv.") && payerFixes[t.Code] != "") {
		t.Refused = true
	}
	return err
}

// ask calls Alipay and reads an answer that it has signed. What is not signed is an error,
// whatever it says, and does not name the payee.
func (r *Rail) ask(ctx context.Context, what alipay.Param, payee rails.Account) (*answer, error) {
	ctx, call := startCall(ctx, r.o.Name, what.APIName())
	var a answer
	err := r.client.Request(ctx, what, &a)
	if err == nil {
		if a.failed() {
			logError(ctx, call, &alipay.Error{Code: a.Code, SubCode: a.SubCode, SubMsg: a.Message})
		}
		return &a, nil
	}
	logError(ctx, call, err)
	if unsigned := refusalIn(err); unsigned != nil {
		return nil, (&answer{Code: unsigned.Code, SubCode: unsigned.SubCode, Message: unsigned.SubMsg}).refused(payee)
	}
	return nil, unusable(ctx, err)
}

// unusable replaces an error of the library, which may repeat the response.
func unusable(ctx context.Context, err error) error {
	if errors.Is(err, alipay.ErrAliPublicKeyNotFound) {
		return &rails.Trouble{Code: "ALIPAY_CERT_UNKNOWN", Do: "Alipay signs with a new certificate that could not be downloaded and verified: download alipayCertPublicKey_RSA2.crt from its console, set it as alipay_cert and restart", Cause: domain.CauseSettings}
	}
	if _, ok := errors.AsType[*url.Error](err); ok || errors.Is(err, callout.ErrTooLong) || ctx.Err() != nil {
		return fmt.Errorf("no response: %w", callout.Cause(err))
	}
	if errors.Is(err, rsa.ErrVerification) {
		return errors.New("the response's signature is not Alipay's: check alipay_cert or public_key")
	}
	if _, unsigned := errors.AsType[*alipay.Error](err); unsigned {
		return errors.New("the response is not signed")
	}
	return errors.New("the response is malformed")
}
