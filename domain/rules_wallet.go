package domain

// The wallet's checks, in the order in which people meet them: balance, then
// arrears. Either blocks.

func checkBalance(r *request) {
	r.limitAmount(RuleInsufficientBalance, "available", r.m.Wallet.Available, 0)
}

// checkArrears: an amount owed blocks new payouts. A payout that already has a hold
// continues.
func checkArrears(r *request) {
	r.limitOwed("arrears", r.m.Arrears)
	if r.step == atRequest {
		r.limitOwed("wallet", r.m.Wallet.Owed)
	}
}

func (r *request) limitOwed(name string, minor int64) {
	if owes := minor > 0; r.needsFigures(owes) {
		r.report(owes, Failure{Rule: RuleArrearsOutstanding, Name: name, Unit: r.unit(), Limit: r.amount(0), Used: r.amount(minor)})
	}
}
