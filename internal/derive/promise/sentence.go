// Package promise says what was requested for a customer and what they have, in one sentence that replays
// and evidence open with. It also derives that from the events of the promise alone, for
// readers who have no ledger.
package promise

import (
	"cmp"
	"slices"
	"time"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/text/texts"
)

// Wording says for whom a sentence is written. The zero value is English, about the customer, in UTC.
type Wording struct {
	Lang       string
	Zone       *time.Location
	ToCustomer bool                     // address the customer as "you"
	Shop       string                   // the merchant's name, if it is known
	Money      func(types.Money) string // nil writes CNY 12.00
}

// Sentence says what was requested, what the customer received, and whether it is still owed. The ledger does
// not know what staff promised in the chat.
func Sentence(p types.Promise, w Wording) string {
	t := texts.In(w.Lang)
	who := t.Say("promise.customer")
	if w.ToCustomer {
		who = t.Say("promise.you")
	}
	amount := &p.Promised
	if p.Due != nil && p.Standing != string(domain.StandingUnderWay) {
		amount = p.Due
	}
	clauses := []string{t.Say("promise.requested", "shop", w.Shop, "who", who, "money", w.money(amount))}
	if receivedNothing(p) {
		clauses = append(clauses, t.Say("promise.nothing", "who", who))
	}
	for _, payout := range p.Payouts {
		if has(withoutConsequence...)(payout) {
			continue
		}
		key, money := "promise.payout."+payout.Result, w.money(&payout.Money)
		if has(domain.ResultCredited)(payout) && payout.Repaid != nil {
			key += ".part"
		}
		switch {
		case len(p.Payouts) == 1:
		case has(domain.ResultReceived)(payout):
			key = "promise.payout.received_by"
		default:
			money = t.Say("promise.money_of", "money", money, "no", payout.PayoutNo)
		}
		clauses = append(clauses, t.Say(key, "no", payout.PayoutNo, "who", who, "money", money, "time", w.time(payout.PaidAt), "repaid", w.money(payout.Repaid)))
	}
	if verdict := verdictOf(p); verdict != "" {
		clauses = append(clauses, t.Say("promise.verdict."+verdict))
	}
	return t.Say("promise.sentence", "clauses", t.Join("promise.clauses", clauses))
}

// IsPlain reports whether a payout's own status says everything that the sentence would. Other
// requests that were never sent, such as a corrected typo, add nothing to tell.
func IsPlain(p types.Promise, payoutNo string) bool {
	neverSent := has(domain.ResultNotSent)
	p.Payouts = slices.DeleteFunc(slices.Clone(p.Payouts), func(other types.PromisePayout) bool {
		return other.PayoutNo != payoutNo && neverSent(other)
	})
	if len(p.Payouts) != 1 || p.Standing == string(domain.StandingPaidTwice) {
		return false
	}
	questioned := has(domain.ResultDisputed, domain.ResultMisdirected, domain.ResultInDoubt, domain.ResultCredited)
	return p.Payouts[0].Repaid == nil && !questioned(p.Payouts[0])
}

// PaidByAnother reports whether the customer has money of a promise, but not from one of its payouts. That
// payout's account is then not where the money is. p may be nil.
func PaidByAnother(p *types.Promise, payoutNo string) bool {
	if p == nil {
		return false
	}
	missed := has(domain.ResultFailed, domain.ResultReturned, domain.ResultMisdirected, domain.ResultNotSent)
	ownMissed := slices.ContainsFunc(p.Payouts, func(own types.PromisePayout) bool { return own.PayoutNo == payoutNo && missed(own) })
	return ownMissed && slices.ContainsFunc(p.Payouts, has(domain.ResultReceived))
}

// ArrivedAfterFailure returns the payout that has paid a promise in full, if a transfer before it did not reach
// the customer and nothing else has happened. Otherwise, and for nil, it returns "".
func ArrivedAfterFailure(p *types.Promise) (payoutNo string) {
	if p == nil || p.Standing != string(domain.StandingPaid) || p.Received != p.Promised {
		return ""
	}
	failed := has(domain.ResultFailed, domain.ResultReturned, domain.ResultMisdirected)
	others := slices.DeleteFunc(slices.Clone(p.Payouts), failed)
	if len(others) == len(p.Payouts) {
		return ""
	}
	others = slices.DeleteFunc(others, has(domain.ResultNotSent))
	if len(others) != 1 || others[0].Repaid != nil {
		return ""
	}
	return others[0].PayoutNo
}

var (
	// withoutConsequence are left to the history: the customer neither has that money nor may get it.
	withoutConsequence = []domain.Result{domain.ResultFailed, domain.ResultReturned, domain.ResultNotSent}
	uncertain          = []domain.Result{domain.ResultSent, domain.ResultDisputed, domain.ResultInDoubt, domain.ResultCredited}
)

func has(results ...domain.Result) func(types.PromisePayout) bool {
	return func(p types.PromisePayout) bool { return slices.Contains(results, domain.Result(p.Result)) }
}

// receivedNothing is false if that is uncertain, or goes without saying.
func receivedNothing(p types.Promise) bool {
	justRequested := len(p.Payouts) == 1 && has(domain.ResultWaiting)(p.Payouts[0])
	mayHave := slices.ContainsFunc(p.Payouts, has(uncertain...)) || slices.ContainsFunc(p.Payouts, has(domain.ResultReceived))
	return !justRequested && !mayHave
}

// verdictOf names the last clause. It is "" if the others say where the promise stands.
func verdictOf(p types.Promise) string {
	held := slices.DeleteFunc(slices.Clone(p.Payouts), func(payout types.PromisePayout) bool {
		allRepaid := payout.Repaid != nil && *payout.Repaid == payout.Money
		return !has(domain.ResultReceived)(payout) || allRepaid
	})
	switch standing := domain.Standing(p.Standing); {
	case standing == domain.StandingPaid && p.Received != p.Promised:
		return "settled"
	case standing == domain.StandingPaidTwice && len(held) > 1:
		return "paid_twice"
	case standing == domain.StandingPaidTwice:
		return "paid_after_closed"
	case standing == domain.StandingClosed && slices.ContainsFunc(p.Payouts, has(domain.ResultWaiting)):
		return "closed_unless"
	case standing == domain.StandingClosed:
		return "closed"
	case standing == domain.StandingUnpaid && slices.ContainsFunc(p.Payouts, has(uncertain...)):
		return "owed_unless"
	case standing == domain.StandingUnpaid:
		return "owed"
	}
	return ""
}

func (w Wording) money(m *types.Money) string {
	switch {
	case m == nil:
		return ""
	case w.Money != nil:
		return w.Money(*m)
	}
	return m.Currency + " " + m.Amount
}

func (w Wording) time(t *time.Time) string {
	if t == nil {
		return ""
	}
	return t.In(cmp.Or(w.Zone, time.UTC)).Format("2006-01-02 15:04 -07:00")
}

// Wire returns a summary as the API has it.
func Wire(s domain.PromiseSummary) types.Promise {
	money := func(m domain.Money) types.Money { return types.Money{Amount: m.Amount(), Currency: string(m.Currency)} }
	out := types.Promise{PromiseNo: s.No, Standing: string(s.Standing), Promised: money(s.Promised), Received: money(s.Received)}
	if s.Due.Minor > 0 {
		out.Due = new(money(s.Due))
	}
	for _, p := range s.Payouts {
		payout := types.PromisePayout{PayoutNo: p.No, Money: money(p.Money), Result: string(p.Result)}
		if !p.PaidAt.IsZero() {
			payout.PaidAt = &p.PaidAt
		}
		if p.Repaid.Minor > 0 {
			payout.Repaid = new(money(p.Repaid))
		}
		out.Payouts = append(out.Payouts, payout)
	}
	return out
}
