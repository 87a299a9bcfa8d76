package exhaustive

import (
	"cmp"

	"github.com/amends-ledger/amends/domain"
)

// mistypedAmount is what staff type for the first amount. They notice before it is sent.
const mistypedAmount = 19_00

// typos are a wrong amount, and starting again after it was taken back or has expired.
var typos = []action{
	once("mistype", common, func(w *world) bool {
		p := w.firstPromise()
		p.amount = mistypedAmount
		return w.count == 0 && w.request(p, domain.PayoutTerms{})
	}),
	each("replace-mistyped", common, func(w *world, i int) bool {
		return w.hasRoom() && w.replace(i, mistypedAmount, domain.ReasonShipping)
	}).like("request"),
	each("start-again", common, func(w *world, i int) bool {
		return w.hasRoom() && w.replace(i, firstAmount, domain.ReasonShipping)
	}).like("request"),
}

// answers are what staff say of an earlier payout that is waiting or paid.
var answers = []action{
	each("was-a-mistake", common, (*world).callMistake),
	each("pay-less", common, func(w *world, i int) bool { return w.waiting(i) && w.correct(i, domain.BecauseLowered) }),
	each("resend", rare, func(w *world, i int) bool { return w.saysNotReceived(i) && w.correct(i, domain.BecauseNotReceived) }),
	each("pass-on", rare, func(w *world, i int) bool {
		return w.saysNotReceived(i) && w.do(agent, domain.OpenDispute{Payout: numbers[i], Kind: domain.DisputeNotReceived})
	}),
}

// correct accepts no risk: only an approver can.
func (w *world) correct(i int, because domain.Because) bool {
	p := w.successor(i)
	p.amount = firstAmount
	return w.hasRoom() && w.request(p, domain.PayoutTerms{Replaces: numbers[i], Because: because})
}

// callMistake corrects the newest payout, which waits or has expired. Nobody was let down by a mistake.
func (w *world) callMistake(i int) bool {
	isLatest := !w.another(i, func(j int) bool { return j > i && w.linkedWith(i).has(j) })
	expired := w.status(i) == domain.Expired && isLatest
	if !w.waiting(i) && !expired {
		return false
	}
	linked := w.linkedWith(i)
	for j := range w.count {
		sameTypo := linked.has(j) && w.payouts[i].amount == mistypedAmount && w.payouts[j].amount == mistypedAmount
		if p := &w.payouts[j]; j == i || sameTypo {
			p.wrong, p.letDown, p.unanswered = true, false, false
		}
	}
	facts := w.promiseOf(i)
	facts.owed = facts.owed && w.another(i, func(j int) bool { return w.payouts[j].letDown || w.payouts[j].writtenOff })
	return w.correct(i, domain.BecauseMistake)
}

// owesMistake reports whether the ledger promises or offers an amount that only mistakes have had.
func (w *world) owesMistake(i int) bool {
	summary := w.state.PromiseOf(w.record(i)).Summary(w.now)
	wasMeant := func(m domain.Money) bool {
		return w.some(w.payouts[i].promise, func(j int) bool { return !w.payouts[j].wrong && w.payouts[j].amount == m.Minor })
	}
	return !wasMeant(summary.Promised) || !wasMeant(cmp.Or(summary.Due, summary.Promised))
}

func (w *world) saysNotReceived(i int) bool {
	p := &w.payouts[i]
	isNews := p.complaint == "" && w.status(i) == domain.Paid
	p.complaint, p.caseOpen = domain.DisputeNotReceived, true
	return isNews
}

func approveEverything(p *domain.Policy) {
	p.AmountMax, p.ApprovalRules = new(yuan(5_00)), append(p.ApprovalRules, domain.RuleAmountAboveMax)
}
