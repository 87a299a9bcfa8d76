package client

import (
	"context"
	"net/http"
	"strconv"
	"time"

	"github.com/amends-ledger/amends/api/types"
)

// Replay reconstructs a payout or a refused request from the log alone: what was known, which rule
// decided, and the state before and after each event. It also accepts the number of a case.
func (m Merchant) Replay(ctx context.Context, payoutNo string, opts ...Option) (types.PayoutReplay, error) {
	return ask[types.PayoutReplay](ctx, m.c, m.payout("replay payout", http.MethodGet, payoutNo, opts, fixed("/replay")))
}

// Past is the merchant as of a time, and what changed since another one. A time is RFC 3339,
// or a date or time on the merchant's clock; "" for at is now, and for since nothing.
func (m Merchant) Past(ctx context.Context, at, since string, opts ...Option) (types.MerchantPast, error) {
	c := m.call("get past state", http.MethodGet, opts, fixed("/past"))
	c.set("at", at)
	c.set("since", since)
	return ask[types.MerchantPast](ctx, m.c, c)
}

// WhatIf tells what another policy would have decided, of one request or of those during some
// days. Nothing is recorded.
func (m Merchant) WhatIf(ctx context.Context, q types.WhatIf, during Days, opts ...Option) (types.WhatIfAnswer, error) {
	c := m.call("simulate policy", http.MethodPost, opts, fixed("/what-if")).json(q)
	during.set(c.query)
	return ask[types.WhatIfAnswer](ctx, m.c, c)
}

// SampleDraw says what a sample is drawn from; Size 0 is the newest checkpoint.
type SampleDraw struct {
	Month, Seed string
	N           int
	Size        int64
}

// Sample draws payouts that nobody could choose.
func (c *Client) Sample(ctx context.Context, d SampleDraw, opts ...Option) (types.Sample, error) {
	out := newCall("select sample", http.MethodGet, "/v1/audit/sample", opts)
	out.set("month", d.Month)
	out.set("seed", d.Seed)
	if d.N > 0 {
		out.set("n", strconv.Itoa(d.N))
	}
	if d.Size > 0 {
		out.set("size", strconv.FormatInt(d.Size, 10))
	}
	return ask[types.Sample](ctx, c, out)
}

// Detections are what somebody should look at, from since on; a zero time is all of it.
func (m Merchant) Detections(ctx context.Context, since time.Time, opts ...Option) (types.Detections, error) {
	c := m.call("list detections", http.MethodGet, opts, fixed("/detections"))
	if !since.IsZero() {
		c.set("since", since.UTC().Format(time.RFC3339Nano))
	}
	return ask[types.Detections](ctx, m.c, c)
}
