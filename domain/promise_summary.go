package domain

import (
	"slices"
	"time"
)

// PromiseSummary says what a customer was promised, and what they have.
type PromiseSummary struct {
	No       string          `json:"promise_no"` // that of its first payout
	Standing Standing        `json:"standing"`
	Promised Money           `json:"promised"` // the amount of its first payout that was not rejected, cancelled or a mistake, if any
	Received Money           `json:"received"` // less what was paid back, and without money that is in doubt
	Payouts  []PromisePayout `json:"payouts"`  // oldest first
	// Due is the amount to pay again, if that is possible and differs from Promised.
	Due Money `json:"due,omitzero"`
}

// PromisePayout is one payout of a promise.
type PromisePayout struct {
	No     string    `json:"payout_no"`
	Money  Money     `json:"money"`
	Result Result    `json:"result"`
	PaidAt time.Time `json:"paid_at,omitzero"` // if its result is received or disputed
	Repaid Money     `json:"repaid,omitzero"`  // likewise, or if only a part was credited: how much came back
}

// Result is what became of a payout's money.
type Result string

// The results of a payout.
const (
	ResultWaiting     Result = "waiting"     // it is not yet submitted
	ResultSent        Result = "sent"        // it is at its provider
	ResultReceived    Result = "received"    // it reached the customer, who may have paid it back since
	ResultDisputed    Result = "disputed"    // it is paid, but an open case doubts its arrival
	ResultMisdirected Result = "misdirected" // it is paid, but did not reach the customer
	ResultInDoubt     Result = "in_doubt"    // it ended without its provider's word
	ResultCredited    Result = "credited"    // its money came back, perhaps from the customer
	ResultReturned    Result = "returned"    // its provider sent the money back
	ResultFailed      Result = "failed"
	ResultNotSent     Result = "not_sent" // it was cancelled or rejected, or it expired
)

// Summary returns the promise as it stands at a time.
func (pr Promise) Summary(now time.Time) PromiseSummary {
	first := pr.first()
	s := PromiseSummary{No: first.No, Standing: pr.Standing(now), Promised: pr.amount(), Received: Money{0, first.Money.Currency}}
	if due := pr.due(); due != s.Promised && !pr.has((*Payout).blocksReplacement) {
		s.Due = due
	}
	for _, p := range pr.payouts {
		summary := PromisePayout{No: p.No, Money: p.Money, Result: p.result()}
		if p.Reached() {
			summary.PaidAt = p.ClosedAt.UTC()
		}
		repaid := p.repaid()
		partlyBack := summary.Result == ResultCredited && repaid < p.Money.Minor
		mayHaveArrived := p.Reached() || partlyBack
		if repaid > 0 && mayHaveArrived {
			summary.Repaid = Money{repaid, p.Money.Currency}
		}
		if p.isReceived() {
			s.Received.Minor += p.Money.Minor - repaid
		}
		s.Payouts = append(s.Payouts, summary)
	}
	return s
}

// amount passes over a mistake, and over a request that was rejected or cancelled and then made again.
func (pr Promise) amount() Money {
	for _, p := range pr.payouts {
		if p.State != Rejected && p.State != Cancelled && !p.Mistaken {
			return p.Money
		}
	}
	return pr.firstMeant().Money
}

// firstMeant returns the oldest payout that is no mistake, unless the promise is known only in part.
func (pr Promise) firstMeant() *Payout {
	i := slices.IndexFunc(pr.payouts, func(p *Payout) bool { return !p.Mistaken })
	return pr.payouts[max(i, 0)]
}

func (p *Payout) result() Result {
	switch {
	case p.isAhead():
		return ResultWaiting
	case p.atRail():
		return ResultSent
	case p.doubt() == doubtProvider:
		return ResultInDoubt
	case p.doubt() == doubtPaidBack:
		return ResultCredited
	case p.doubt() == doubtDisputed:
		return ResultDisputed
	case p.Reached():
		return ResultReceived
	case p.Delivery == DeliveryMisdirected:
		return ResultMisdirected
	case p.State == Paid, p.State == Returned:
		return ResultReturned
	case p.State == Failed:
		return ResultFailed
	}
	return ResultNotSent
}
