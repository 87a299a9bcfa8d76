package exhaustive

import "github.com/amends-ledger/amends/domain"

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
	each("was-a-mistake", common, func(w *world, i int) bool { return w.waiting(i) && w.correct(i, domain.BecauseMistake) }),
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

func (w *world) saysNotReceived(i int) bool {
	p := &w.payouts[i]
	isNews := p.complaint == "" && w.status(i) == domain.Paid
	p.complaint, p.caseOpen = domain.DisputeNotReceived, true
	return isNews
}

func approveEverything(p *domain.Policy) {
	p.AmountMax, p.ApprovalRules = new(yuan(5_00)), append(p.ApprovalRules, domain.RuleAmountAboveMax)
}
