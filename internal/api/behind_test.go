package api

import (
	"testing"

	"github.com/amends-ledger/amends/api/types"
)

// While too many payouts wait to be paid, requests for more are turned away, and nothing
// else is.
func TestBehind(t *testing.T) {
	t.Parallel()
	behind := false
	w := newWorldWith(t, func(o *Options) { o.Behind = func() bool { return behind } })
	w.open()
	w.order("o1")
	const one = `{"reason":"shipping","order_no":"o1","entry":"order_detail","money":{"amount":"1.00","currency":"CNY"}}`
	behind = true
	for path, media := range map[string]string{"payouts": "application/json", "payouts:batch": "application/x-ndjson"} {
		var p types.Problem
		res := w.want(w.send(asAgent, "POST", "/v1/merchants/m1/"+path, one, "Idempotency-Key", "k", "Content-Type", media), 503, &p)
		if p.Code != "OVERLOADED" || !p.Retryable || res.Header.Get("Retry-After") == "" {
			t.Errorf("%s: %+v", path, p)
		}
	}
	w.want(w.send(asAgent, "GET", "/v1/merchants/m1/payouts", nil), 200, nil)
	behind = false
	w.want(w.send(asAgent, "POST", "/v1/merchants/m1/payouts", one, "Idempotency-Key", "k"), 201, nil)
}
