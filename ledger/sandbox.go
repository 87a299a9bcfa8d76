package ledger

import (
	"context"
	"crypto/subtle"
	"time"

	"github.com/google/uuid"

	"github.com/amends-ledger/amends/domain"
)

// twin turns the ID that a key has in a sandbox into the one that it has in the live log, and back.
// The bit is the first that domain.PayoutNo does not read, and far above those that count a
// command's events.
func twin(id uuid.UUID) uuid.UUID {
	id[12] ^= 0x08
	return id
}

// hasTwins reports whether a key may be stored under either ID: the set-up and earlier releases used
// the sandbox's, and another node may have changed over first.
func (l *Ledger) hasTwins() bool { return l.o.LiveIDs != nil || l.several != nil }

// checkNotSandboxCode names the cause when the code is the one that the sandbox showed for the same request.
func (l *Ledger) checkNotSandboxCode(ctx context.Context, r *Request) error {
	c, confirms := r.Command.(domain.ConfirmSMS)
	if !confirms || l.o.LiveIDs == nil || l.o.Codes == nil {
		return nil
	}
	var live CodeInput
	merchant := r.Merchant
	err := l.view(ctx, merchant, func(m *domain.Merchant) {
		if p := m.Payouts[c.Payout]; p != nil && p.State == domain.AwaitingSMS {
			live = codeInputOf(merchant, m, p)
		}
	}, c)
	if err != nil || live.Digits == 0 {
		return err
	}
	sandbox := live
	sandbox.IssuedAt = time.Time{}
	typed, _ := domain.TypedCode(c.Code, live.Digits)
	if old := l.o.Codes.Code(sandbox); subtle.ConstantTimeCompare([]byte(old), []byte(typed)) == 1 && old != l.o.Codes.Code(live) {
		return &domain.Invalid{Field: "code", Why: "is from the sandbox, and the ledger is live: enter the code from the SMS"}
	}
	return nil
}
