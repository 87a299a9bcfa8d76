package replaycheck

import (
	"cmp"
	"fmt"
	"slices"
	"time"

	gocmp "github.com/google/go-cmp/cmp"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/domain"
)

// Book returns what a provider has paid for a payout, in minor units, if it knows the payout.
type Book func(payout string) (minor int64, known bool)

func minor(m *types.Money) int64 {
	if m == nil {
		return 0
	}
	parsed, _ := domain.ParseMoney(m.Amount, domain.Currency(m.Currency))
	return parsed.Minor
}

// ownPart is a summary as evidence has it, without its time.
func ownPart(c types.Compensation) types.Compensation {
	own := slices.DeleteFunc(slices.Clone(c.Rows), func(r types.CompensationRow) bool { return r.OtherCustomer })
	c.AsOf, c.Rows, c.OthersOmitted = time.Time{}, own, len(c.Rows)-len(own)
	return c
}

// withoutOthersAccounts removes the accounts that a payout's evidence must lack after a correction of the customer.
func withoutOthersAccounts(c types.Compensation, no string) types.Compensation {
	corrected := slices.ContainsFunc(c.Rows, func(r types.CompensationRow) bool { return r.Number == no && r.FormerCustomer })
	c.Rows = slices.Clone(c.Rows)
	for i, r := range c.Rows {
		if anothers := corrected || r.FormerCustomer; anothers && r.Number != no {
			c.Rows[i].Payee = ""
		}
	}
	return c
}

// compareTotals takes the summaries of a payout's replay and of its evidence.
func (s *shop) compareTotals(no string, online, offline *types.Compensation, report Report) {
	if online == nil || offline == nil {
		report("a summary is missing", "")
		return
	}
	c := ownPart(*online)
	s.compareSimulated(&c, report)
	s.compareRecords(no, &c, report)
	offline.AsOf = time.Time{}
	if diff := gocmp.Diff(withoutRemarks(withoutOthersAccounts(c, no)), *offline); diff != "" {
		report("evidence has another summary", diff)
	}
	sums := map[string]int64{}
	for _, r := range c.Rows {
		sums[r.Total] += minor(r.Counted)
		sums["lost"] += minor(r.Lost)
		other, seen := s.summaries[r.Number]
		sameOrder := seen && slices.Contains(c.Orders, s.payouts[r.Number].OrderNo) && c.RefusedOmitted+other.RefusedOmitted == 0
		if sameOrder && !gocmp.Equal(c, other) {
			report("the payouts of an order have different summaries", gocmp.Diff(c, other))
		}
		s.compareBook(&r, report)
		s.compareLoss(&r, report)
	}
	s.summaries[no] = c
	t := c.Totals
	for name, total := range map[string]types.Money{"received": t.Received, "owed": t.Owed, "pending": t.Pending, "closed": t.Closed, "elsewhere": t.Elsewhere, "lost": t.Lost} {
		if minor(&total) != sums[name] {
			report("a total is not the sum of its rows", fmt.Sprintf("%s: %v and %d", name, total, sums[name]))
		}
	}
	for _, p := range s.payouts {
		belongs := p.OrderNo != "" && p.OrderNo == s.payouts[no].OrderNo && p.Status != string(domain.Refused)
		if belongs && !slices.ContainsFunc(online.Rows, func(r types.CompensationRow) bool { return r.Number == p.PayoutNo }) {
			report("a summary lacks a payout of its order", p.PayoutNo)
		}
	}
	s.compareLedger(&c, report)
}

func (s *shop) compareBook(r *types.CompensationRow, report Report) {
	if s.facts.Book == nil || r.Total != "received" || r.Warnings != nil {
		return
	}
	if paid, known := s.facts.Book(r.Number); known && paid != minor(&r.Money) {
		report("received does not fit the provider's book", fmt.Sprintf("%s: %v, and the provider paid %d", r.Number, r.Money, paid))
	}
}

// compareLoss checks a row against its payout's record.
func (s *shop) compareLoss(r *types.CompensationRow, report Report) {
	var lost int64
	if p := s.payouts[r.Number]; r.Result == string(domain.ResultMisdirected) {
		lost = minor(&p.Money) - minor(p.Recovered)
	}
	if minor(r.Lost) != lost {
		report("the loss differs from the payout's record", fmt.Sprintf("%s: %v, and the record has %d", r.Number, r.Lost, lost))
	}
}

// compareLedger checks "received" against the promises, and "still owed" against To do. That lists a rest in full
// beside an unfinished payout toward it, which the summary counts once.
func (s *shop) compareLedger(c *types.Compensation, report Report) {
	received, unpaid := map[string]int64{}, map[string]int64{} // by promise
	var rests, toward int64
	for _, r := range c.Rows {
		missing, hasRest := s.rests[r.Number]
		rests += minor(missing)
		warns := func(rest types.CompensationRow) bool { return slices.Contains(rest.Warnings, "no_amount") }
		if hasRest && minor(missing) == 0 && !slices.ContainsFunc(c.Rows, warns) {
			report("a rest without an amount has no warning", r.Number)
		}
		promise := s.payouts[r.Number].Promise
		if promise == nil {
			continue
		}
		first := promise.Payouts[0].PayoutNo
		if _, counted := received[first]; !counted {
			received[first] = minor(&promise.Received) - s.simulatedIn(promise)
		}
		// To do also lists a second transfer that hangs at its provider. Its debt counts once, as received.
		if minor(&promise.Received) > 0 && r.Result == "sent" && slices.Contains(r.Warnings, "may_have_arrived") {
			continue
		}
		if task, listed := s.unpaid[r.Number]; listed {
			unpaid[first] = minor(cmp.Or(task.Due, task.Money))
		} else if s.payouts[r.Number].UnpaidSince != nil && !s.awaitsRuling(r.Number) { // To do lists only so many
			unpaid[first] = minor(cmp.Or(promise.Due, &promise.Promised))
		}
		if r.FollowsUp+r.Replaces != "" && r.Total != "received" {
			toward += minor(r.Counted)
		}
	}
	if minor(&c.Totals.Received) != sum(received) {
		report("received differs from the promises", fmt.Sprint(c.Totals, received))
	}
	if rest := minor(&c.Totals.Owed) - sum(unpaid); rest > rests || rest < max(0, rests-toward) {
		report("still owed differs from To do", fmt.Sprintf("%v; To do has %v and rests of %d; %+v", c.Totals.Owed, unpaid, rests, c.Rows))
	}
}

func sum(amounts map[string]int64) (all int64) {
	for _, n := range amounts {
		all += n
	}
	return all
}
