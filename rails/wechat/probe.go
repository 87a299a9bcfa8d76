package wechat

import (
	"context"
	"errors"
	"fmt"
	"net/http"
	"time"

	"github.com/wechatpay-apiv3/wechatpay-go/core/consts"

	"github.com/amends-ledger/amends/rails"
)

// Probe implements rails.Prober. It asks for a bill that there can't be: WeChat says so only
// to whom it knows and who may ask.
func (r *Rail) Probe(ctx context.Context) []rails.Finding {
	answer, err := r.call(ctx, http.MethodGet, bills+"/out-bill-no/AMENDSPROBE", nil)
	if answer == nil || answer.Response == nil {
		return []rails.Finding{rails.Found("address", "", unanswered(http.MethodGet, err))}
	}
	defer answer.Response.Body.Close()
	why := unanswered(http.MethodGet, err)
	if err == nil || errors.Is(why, errNotFound) {
		why = nil
	}
	return []rails.Finding{
		rails.Found("merchant's key", "", why),
		r.theirKey(ctx, answer.Response),
		rails.CompareClock(answer.Response.Header, time.Now()),
		r.balance(ctx),
		rails.Found("order settings", "", r.CheckSettings()),
		{What: "not tested", OK: true, Tell: fmt.Sprintf(untested, r.o.App, r.o.Scene)},
	}
}

// untested is what no request short of a transfer verifies.
const untested = "only a real payout shows whether appid %s is bound to the merchant, scene %s is granted, the IP address of every node and " +
	"worker is allowed, and the amount is within the limits (by default CNY 200 per transfer)"

// theirKey tells whether answers can be checked. WeChat signs most refusals too.
func (r *Rail) theirKey(ctx context.Context, answer *http.Response) rails.Finding {
	const what = "WeChat's key"
	if r.keys.public == nil && r.keys.GetNewestSerial(ctx) == "" {
		return rails.Finding{What: what, Tell: "no platform certificate could be fetched: set public_key if your shop uses one, or else check api_key. " + copyAPIKey}
	}
	if answer.Header.Get(consts.WechatPaySignature) == "" {
		return rails.Finding{What: what, OK: true, Tell: "not verified, because this response was unsigned: the first payment will verify it"}
	}
	if !r.signed(ctx, answer) {
		return rails.Finding{What: what, Tell: "the response is signed with a different key: copy the public key and its ID, or else the APIv3 key, from your shop's checkout, and reset nothing"}
	}
	return rails.Finding{What: what, OK: true}
}

func (r *Rail) balance(ctx context.Context) rails.Finding {
	balances, err := r.Balances(ctx)
	if err != nil {
		return rails.Finding{What: "balance", OK: true, Tell: "unknown: " + err.Error()}
	}
	return rails.Found("balance", balances[0].String(), nil)
}
