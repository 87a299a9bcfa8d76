package audit

import "github.com/amends-ledger/amends/domain"

// attempts counts the orders of a payout's current transfer.
type attempts struct {
	retries, refusals int
	doubted           bool // one may have been accepted
}

// allRefused reports whether each of the payout's orders has its refusal.
func (p *payout) allRefused() bool {
	return p.phase == submitted && !p.attempts.doubted && p.attempts.refusals == p.attempts.retries+1
}

// takeAttempt checks what the log claims about refused orders. It runs before the event is folded.
func (b *book) takeAttempt(s *step, body domain.Event) {
	switch v := body.(type) {
	case domain.TransferRefused:
		p := b.move(s, v.Payout, submitted, submitted, unknown)
		if p == nil {
			return
		}
		a := &p.attempts
		if v.Attempt == 0 {
			a.doubted = true
			return
		}
		if a.refusals++; a.doubted || v.Attempt != a.refusals || v.Attempt != a.retries+1 {
			s.fail(I3, "attempt %d of payout %s is refused, but is not its only open attempt", v.Attempt, v.Payout)
		}
	case domain.TransferRetried:
		p := b.payout(s, I3, v.Payout)
		if p == nil {
			return
		}
		if p.phase < submitted || v.Attempt != p.attempts.retries+2 || !v.InDoubt && !p.allRefused() {
			s.fail(I3, "attempt %d of payout %s is out of turn, or ignores one that may have been accepted", v.Attempt, v.Payout)
		}
		p.attempts.retries++
		p.attempts.doubted = p.attempts.doubted || v.InDoubt
	case domain.PayoutSubmitted:
		if p := b.open[v.Payout]; p != nil {
			p.attempts = attempts{}
		}
	case domain.PayoutFailed:
		if p := b.open[v.Payout]; p != nil && v.Provider == domain.ProviderRefused && !p.allRefused() {
			s.fail(I6, "payout %s fails as refused, but an attempt has no refusal", v.Payout)
		}
	}
}
