package exhaustive

import "github.com/amends-ledger/amends/domain"

// surprises are what a provider does besides paying, failing and returning.
var surprises = []action{
	each("late-success", rare, func(w *world, i int) bool {
		return !w.atProvider(i) && w.bankMoves(i, failed, paid) && w.tell(processor, w.recordPaid(i))
	}),
	each("refused", rare, func(w *world, i int) bool {
		firstAttempt := w.atProvider(i) && w.record(i).Attempts == nil
		c := domain.RecordRefused{Payout: numbers[i], Transfer: w.payouts[i].transfers, Attempt: 1, Cause: domain.CauseFunds, Code: "X"}
		return firstAttempt && w.bankMoves(i, pending, refused) && w.tell(processor, c)
	}),
	each("retry", common, func(w *world, i int) bool {
		c := domain.RetryTransfer{Payout: numbers[i], Transfer: w.payouts[i].transfers, Attempt: 2, Order: w.orderOf(i)}
		return w.payouts[i].bank == refused && w.dispatcherRetries(c) && w.do(processor, c)
	}),
	each("unknown", rare, func(w *world, i int) bool {
		return w.payouts[i].bank == pending && w.do(processor, domain.RecordUnknown{Payout: numbers[i], Transfer: w.payouts[i].transfers})
	}),
}

// outage loses an order on its way to the bank. An old file may then undo the correction of its account.
var outage = []action{
	each("unanswered", rare, func(w *world, i int) bool {
		firstAttempt := w.atProvider(i) && w.record(i).Attempts == nil
		return firstAttempt && w.bankMoves(i, pending, refused) && w.tell(processor, domain.RecordUnknown{Payout: numbers[i]})
	}),
	once("stale-import", common, func(w *world) bool {
		corrected := w.account == secondAccount
		w.account = firstAccount
		return corrected
	}),
}

// dispatcherRetries is false for a stopped payout whose refusal the log lacks, as in package rails.
func (w *world) dispatcherRetries(c domain.RetryTransfer) bool {
	p := w.state.Payouts[c.Payout]
	if p == nil {
		return false
	}
	mayResend := w.state.MayResend(p) && w.state.RuleAgainstRetry(c, w.now) == ""
	return p.AllRefused() || mayResend
}

// byHand are outcomes that the operator records, rightly or wrongly.
var byHand = []action{
	each("failed-by-hand", rare, func(w *world, i int) bool {
		return w.atProvider(i) && w.do(platform, domain.RecordFailed{Payout: numbers[i], Code: "X", Evidence: "a call", Provider: domain.ProviderNoAnswer})
	}),
	each("paid-by-hand", rare, func(w *world, i int) bool {
		undecided := w.atProvider(i) && w.payouts[i].bank == pending
		return undecided && w.do(platform, domain.RecordPaid{Payout: numbers[i], Evidence: "a call", Provider: domain.ProviderNoAnswer})
	}),
	each("false-return", rare, func(w *world, i int) bool {
		return w.returnFalsely(i, domain.RecordReturned{Payout: numbers[i], Evidence: "a call", Provider: domain.ProviderPaid})
	}),
	each("not-returned", common, func(w *world, i int) bool {
		return w.correctReturn(i, domain.ReverseReturn{Payout: numbers[i], Evidence: "the bank", Provider: domain.ProviderPaid})
	}),
}

// statements tell the ledger of outcomes in another way.
var statements = []action{
	each("line-paid", rare, func(w *world, i int) bool {
		return w.bankMoves(i, pending, paid) && w.tell(platform, w.statement("paid", i, domain.LinePaid))
	}).like(noCause),
	each("line-returned", rare, func(w *world, i int) bool {
		return w.bankMoves(i, paid, cameBack) && w.tell(platform, w.statement("back", i, domain.LineReturned))
	}).like("returned"),
	each("false-line", rare, func(w *world, i int) bool {
		return w.payouts[i].bank == paid && w.returnFalsely(i, w.statement("false", i, domain.LineReturned))
	}).like("false-return"),
	each("withdraw", common, func(w *world, i int) bool {
		return w.correctReturn(i, domain.WithdrawStatement{Statement: "false" + numbers[i], Payouts: []string{numbers[i]}, Why: "wrong file"})
	}).like("not-returned"),
}

// bankMoves changes what became of a transfer, if it is in the right state. A bank does not return money
// that was partly paid back.
func (w *world) bankMoves(i int, from, to transfer) bool {
	p := &w.payouts[i]
	if p.bank != from || p.repaid > 0 {
		return false
	}
	p.bank, p.falseReturn = to, false
	return true
}

// tell reports what has happened, which stays true whatever the ledger answers.
func (w *world) tell(by domain.Actor, c domain.Command) bool {
	w.do(by, c)
	return true
}

func (w *world) bankPays(i int) bool { return w.bankMoves(i, pending, paid) && w.reportPaid(i) }

func (w *world) bankFails(i int) bool { return w.bankMoves(i, pending, failed) && w.reportFailed(i) }

func (w *world) bankReturns(i int) bool { return w.bankMoves(i, paid, cameBack) && w.reportReturned(i) }

func (w *world) recordPaid(i int) domain.Command {
	return domain.RecordPaid{Payout: numbers[i], Transfer: w.payouts[i].transfers, Rail: "bank", RailID: "r" + numbers[i]}
}

// reportPaid books a payout that a restore has lost, as the operator does from the bank's statement.
func (w *world) reportPaid(i int) bool {
	lostSubmission := w.payouts[i].sentInGap && w.waiting(i)
	if w.record(i) != nil && !lostSubmission {
		return w.tell(processor, w.recordPaid(i))
	}
	return w.bookWithOrder(i)
}

func (w *world) reportFailed(i int) bool {
	return w.tell(processor, domain.RecordFailed{Payout: numbers[i], Transfer: w.payouts[i].transfers, Code: "X"})
}

func (w *world) reportReturned(i int) bool {
	return w.tell(processor, domain.RecordReturned{Payout: numbers[i], Transfer: w.payouts[i].transfers, RailID: "b" + numbers[i]})
}

func (w *world) returnFalsely(i int, c domain.Command) bool {
	if w.payouts[i].bank != paid || w.status(i) != domain.Paid || !w.do(platform, c) {
		return false
	}
	w.payouts[i].falseReturn = w.status(i) == domain.Returned
	return true
}

func (w *world) correctReturn(i int, c domain.Command) bool {
	if !w.payouts[i].falseReturn {
		return false
	}
	w.payouts[i].falseReturn = false
	return w.do(platform, c) && w.status(i) == domain.Paid
}

func (w *world) statement(name string, i int, outcome string) domain.Command {
	p := w.payouts[i]
	line := domain.StatementLine{Reference: domain.TransferReference(numbers[i], p.transfers), Money: yuan(p.amount), Outcome: outcome, RailID: "r" + numbers[i]}
	if outcome == domain.LineReturned {
		line.RailID = name + numbers[i]
	}
	return domain.ImportStatement{Statement: name + numbers[i], Rail: "bank", Currency: "CNY", From: opening, To: w.now, Lines: []domain.StatementLine{line}}
}
