package api

import (
	"context"
	"fmt"
	"sync/atomic"
	"testing"
	"time"

	"github.com/amends-ledger/amends/internal/auth/identity"
	"github.com/amends-ledger/amends/internal/clock"
	"github.com/amends-ledger/amends/internal/network/limit"
)

// byClock refuses tokens for a reason, and takes those of the other tests.
type byClock struct {
	testTokens
	kind atomic.Value
}

func (b *byClock) Verify(ctx context.Context, token string) (identity.Principal, error) {
	if kind, _ := b.kind.Load().(identity.Kind); kind != "" {
		return identity.Principal{}, &identity.Refusal{Kind: kind}
	}
	return testTokens{}.Verify(ctx, token)
}

// While the machine's clock can't be believed, a good token looks expired, or issued in
// the future: its caller is told to come again, not to log in, and is not counted among
// those who guess.
func TestClockJumpOfTokens(t *testing.T) {
	t.Parallel()
	tokens := &byClock{}
	var jumped atomic.Bool
	w := newWorldWith(t, func(o *Options) {
		o.Tokens = tokens
		o.Limits = limit.New(limit.Config{Failed: limit.Rate{Count: 1, Per: time.Hour, Burst: 10}})
		o.Jumped = func() error {
			if jumped.Load() {
				return fmt.Errorf("%w by 3h", clock.ErrJumped)
			}
			return nil
		}
	})
	w.open()
	for _, kind := range []identity.Kind{identity.Expired, identity.NotYet, identity.FromFuture} {
		tokens.kind.Store(kind)
		jumped.Store(true)
		for range 200 { // more than anybody may guess
			p := w.refusedWith(w.send(asOwner, "GET", "/v1/merchants/m1/wallet", nil), 503, "CLOCK_JUMPED")
			if !p.Retryable {
				t.Fatalf("%s: it is not to be tried again: %+v", kind, p)
			}
		}
		jumped.Store(false)
		w.refusedWith(w.send(asOwner, "GET", "/v1/merchants/m1/wallet", nil), 401, "UNAUTHENTICATED")
	}
	jumped.Store(true)
	tokens.kind.Store(identity.BadSignature)
	w.refusedWith(w.send(asOwner, "GET", "/v1/merchants/m1/wallet", nil), 401, "UNAUTHENTICATED")
	tokens.kind.Store(identity.Kind(""))
	w.want(w.send(asOwner, "GET", "/v1/merchants/m1/wallet", nil), 200, nil)
	// A code that is right would count as a wrong try.
	path := "/v1/merchants/m1/second-factor"
	for _, verb := range []string{":confirm", ":step-up"} {
		w.refusedWith(w.send(asOwner, "POST", path+verb, `{"code":"123456"}`), 503, "CLOCK_JUMPED")
	}
	jumped.Store(false)
	w.refusedWith(w.send(asOwner, "POST", path+":confirm", `{"code":"123456"}`), 404, "TOTP_MISSING")
}
