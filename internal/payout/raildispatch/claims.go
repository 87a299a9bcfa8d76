package raildispatch

import (
	"context"
	"errors"
	"fmt"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/eventlog/follow"
	"github.com/amends-ledger/amends/rails"
)

// transferOf is the Transfer field of a report about a reference.
func transferOf(reference string) int {
	if _, n := domain.ParseReference(reference); n > 1 {
		return n
	}
	return 0
}

// submitAfter submits a payout in response to an event after its authorization: to the rail that
// its customer chose, if there is one.
func (j job) submitAfter(ctx context.Context, w follow.Work, answer func(follow.Answer, error)) {
	key := fmt.Sprintf("submit:%s:%d", w.Key, w.Event.Revision)
	if w.Event.Type == typeAccepted && j.d.o.Choose == nil {
		e, err := domain.Decode(w.Event.Type, w.Event.Version, w.Event.Data)
		if err != nil {
			answer(follow.Answer{}, err)
			return
		}
		j.submitTo(ctx, e.(domain.ClaimAccepted).Rail, key, w, answer)
		return
	}
	j.submitToChosen(ctx, j.d.o.Claimed, key, w, answer)
}

// submitToChosen submits a payout to the rail that choose names. choose may be nil.
func (j job) submitToChosen(ctx context.Context, choose func(context.Context, string, string) (string, error), key string, w follow.Work, answer func(follow.Answer, error)) {
	if choose == nil {
		j.submitTo(ctx, "", key, w, answer)
		return
	}
	go func() { // it waits for the ledger, and the caller must not
		name, err := choose(ctx, j.merchant, j.payout)
		if trouble, waits := errors.AsType[*rails.Trouble](err); waits {
			j.tell(gone(name), *trouble, false)
			answer(j.askAgain(w.Attempt), nil)
			return
		}
		if err != nil {
			answer(follow.Answer{}, err)
			return
		}
		j.submitTo(ctx, name, key, w, answer)
	}()
}

// submitTo submits a payout to the named rail, or for "" to the merchant's.
func (j job) submitTo(ctx context.Context, name, key string, w follow.Work, answer func(follow.Answer, error)) {
	rail := j.rail()
	if name != "" {
		if rail = j.d.rails[name]; rail == nil { // the payout waits, and expires unless the rail comes back
			j.tell(gone(name), *rails.TroubleOf(gone(name).trouble()), false)
			answer(j.askAgain(w.Attempt), nil)
			return
		}
	}
	j.submit(ctx, rail, key, w, answer)
}
