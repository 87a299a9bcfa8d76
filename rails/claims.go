package rails

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/eventlog/follow"
)

// CodeSandboxClosed is the failure of a payout that was submitted to the sandbox, and had not
// reached it when the merchant went live.
const CodeSandboxClosed = "SANDBOX_CLOSED"

// Identity is what all spellings of the account share, without the holder's name. It joins only
// spellings that reach the same account, because staff may use any of them in place of the
// order's. Account IDs in the log are derived from it, so a change gives accounts new IDs.
func (a Account) Identity() string {
	id := a.ID
	switch number := strings.TrimPrefix(id, "+"); {
	case a.Kind == KindBank: // an IBAN has letters
		id = strings.ToUpper(id)
	case !slices.Contains(Kinds, a.Kind) && strings.Contains(id, "@"):
		id = strings.ToLower(id)
	case a.Kind != KindAlipay:
	case strings.Contains(id, "@"):
		id = strings.ToLower(id)
	case strings.Trim(number, digits) == "":
		if id = number; len(id) == len("8613800138000") { // a mobile number with China's code
			id = strings.TrimPrefix(id, "86")
		}
	}
	return a.Kind + ":" + id
}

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
		if trouble, waits := errors.AsType[*Trouble](err); waits {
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
			j.tell(gone(name), *TroubleOf(gone(name).trouble()), false)
			answer(j.askAgain(w.Attempt), nil)
			return
		}
	}
	j.submit(ctx, rail, key, w, answer)
}
