package overview

import (
	"slices"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/text/explain"
)

func (w writer) dispute(k *types.CompensationCase) Case {
	out := Case{Payout: k.PayoutNo}
	add := func(name, what string, a *types.CompensationAct) {
		out.Statements = append(out.Statements, Statement{name, what, quote(a.Why), join(w.day(a), w.Who(a))})
	}
	for _, said := range k.Complaints {
		what := w.Say("overview.claim", "kind", w.label(explain.DisputeKind, said.Kind), "money", amount(said.Claimed))
		if len(w.c.Rows) > 1 {
			what = w.Say("overview.of_row", "row", w.rowOf(k.PayoutNo), "text", what)
		}
		add(w.Say("replay.complaint"), what, &said.CompensationAct)
		if said.Side == domain.SideCustomer && domain.ParseActor(said.By).Role != domain.RoleCustomer {
			out.Statements[len(out.Statements)-1].By = join(w.day(&said.CompensationAct), w.Say("overview.for_customer", "who", w.Who(&said.CompensationAct)))
		}
	}
	if k.Ruling == nil {
		out.Statements = append(out.Statements, Statement{Name: w.Say("overview.ruling"), What: w.undecided(k)})
		return out
	}
	add(w.Say("overview.ruling"), w.label(explain.Outcome, k.Outcome), k.Ruling)
	if k.Arrived != nil {
		add(w.Say("overview.ruling"), w.Say("step.UnpaidClosed.arrived"), k.Arrived)
	}
	return out
}

func (w writer) undecided(k *types.CompensationCase) string {
	switch {
	case k.PaidInFull:
		return w.Say("overview.undecided.paid", "money", amount(k.PaidSince))
	case k.PaidSince != nil:
		return w.Say("overview.undecided.part", "money", amount(k.PaidSince))
	}
	return w.Say("overview.undecided")
}

func hasComplaint(k *types.CompensationCase, kind string) bool {
	return slices.ContainsFunc(k.Complaints, func(said types.CompensationComplaint) bool { return said.Kind == kind })
}

// isAboutWrongPerson includes a case of another kind about a payout that turned out to be somebody else's.
func (w writer) isAboutWrongPerson(k *types.CompensationCase) bool {
	return hasComplaint(k, domain.DisputeWrongPayee) || w.wentToStranger(k.PayoutNo)
}

// wentToStranger reports whether an upheld case or a repayment shows that a payout's account is somebody else's.
func (w writer) wentToStranger(payout string) bool {
	finds := func(k types.CompensationCase) bool {
		return k.PayoutNo == payout && k.Outcome == domain.DisputeUpheld && hasComplaint(&k, domain.DisputeWrongPayee)
	}
	byHolder := func(back types.CompensationRepayment) bool { return back.By == "account_holder" }
	row := w.rowOf(payout)
	repaid := row > 0 && slices.ContainsFunc(w.c.Rows[row-1].Repayments, byHolder)
	return repaid || slices.ContainsFunc(w.c.Cases, finds)
}

// FoldedCases are those that a page shows on demand.
func (v *View) FoldedCases() []Case {
	return slices.DeleteFunc(slices.Clone(v.Cases), func(k Case) bool { return !k.Folded })
}
