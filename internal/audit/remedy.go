package audit

import "github.com/amends-ledger/amends/domain"

// checkRemedy checks what a refusal told its requester: that something besides an approval stands in
// the way, and that the largest amount is exactly what the tightest such limit leaves.
func (b *book) checkRemedy(s *step, v domain.PayoutRefused) {
	if v.Remedy == nil {
		return
	}
	if len(v.Remedy.LiftedBy) != len(v.Failures) {
		s.fail(I4, "the refusal of %s does not say who lifts each of its rules", v.Payout)
		return
	}
	minor := func(amount string) int64 {
		m, _ := domain.ParseMoney(amount, v.Money.Currency) // an absent figure is 0
		return m.Minor
	}
	stands, tightest := false, v.Money.Minor
	for i, f := range v.Failures {
		if v.Remedy.LiftedBy[i] == domain.LiftedByApprover {
			continue
		}
		stands = true
		repeats := f.Rule == domain.RuleDuplicateSuspected || f.Rule == domain.RuleReplacementAccount
		if repeats && v.Remedy.LiftedBy[i] == domain.LiftedByRequester { // a confirmation lifts it at any amount
			continue
		}
		if f.Unit != string(v.Money.Currency) || f.Asked == "" {
			tightest = 0
		}
		tightest = min(tightest, minor(f.Limit)-minor(f.Used))
	}
	if !stands {
		s.fail(I4, "request %s is refused, although an approval lifts each of its rules", v.Payout)
	}
	if largest := v.Remedy.Largest; largest != nil && largest.Minor != tightest {
		s.fail(I4, "the refusal of %s offers %s, but its limits leave %s", v.Payout, b.money(largest.Minor), b.money(max(tightest, 0)))
	}
}
