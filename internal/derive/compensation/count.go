package compensation

import (
	"cmp"
	"slices"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/domain"
)

func (r *row) count(total string, minor int64) { r.Total, r.counted = total, minor }

// countPayout completes a payout's row. What its promise has yet to pay counts once, in the newest row that can stand for it.
func (s *summarizer) countPayout(r *row, p *domain.Payout) {
	promise := s.m.PromiseOf(p)
	sum := promise.Summary(s.asOf)
	var own domain.PromisePayout
	var closed string
	for _, member := range sum.Payouts {
		other := s.m.Payouts[member.No]
		if other == p {
			own = member
		}
		if s.row(member.No).Closed != nil && other.Closing != "" {
			closed = member.No
		}
	}
	owed := s.m.DueOn(p, s.asOf).Minor
	s.link(p.No, sum.No)
	r.describe(p, own.Result)
	r.countLoss(p)
	due, kept := cmp.Or(sum.Due, sum.Promised).Minor, own.Money.Minor-own.Repaid.Minor
	if p.IsOpen() { // as To do has it
		due = p.Money.Minor
	}
	switch {
	case r.Result == string(domain.ResultReceived):
		r.count(Received, kept)
		r.paidTwice = sum.Standing == domain.StandingPaidTwice
	case promise.AwaitingRuling(s.asOf) == p:
		r.count(Pending, kept)
	case owed > 0:
		r.count(Owed, owed)
	case sum.Standing == domain.StandingClosed && closed == p.No:
		r.count(Closed, due)
	case sum.Standing == domain.StandingUnderWay && promise.Current() == p:
		r.count(Pending, kept)
	}
}

func (r *row) describe(p *domain.Payout, result domain.Result) {
	r.Status, r.Result, r.Imported = string(p.State), string(result), p.Backfilled
	r.Simulated = p.Rail == types.SandboxRail && !p.Backfilled && !p.Voided
	if p.Voided { // it is owed only if a real customer was meant
		r.Result, r.RailID = ResultVoided, ""
	}
	for _, back := range domain.Each(p.Repayments) {
		r.Repayments = append(r.Repayments, types.CompensationRepayment{Money: money(back.Minor, r.Money.Currency), By: back.By})
	}
	if r.Imported { // the import only simulated them
		r.RailID, r.Approved = "", nil
	}
	if r.Payee == p.Customer.Pseudonym { // a second mask would show more of their name
		r.Payee = ""
	}
	if r.Imported || r.lost || result == domain.ResultNotSent { // no money is known to have gone there
		r.Payee, r.StaffPayee = "", false
	}
}

// rest is what an upheld case has left to pay.
type rest struct {
	missing domain.Money
	toward  map[string]int64
	closed  *types.CompensationAct

	paidElsewhere []string // the records with which it was closed
}

func (s *summarizer) restOf(k *dispute, closed *types.CompensationAct) *rest {
	missing, owed := s.m.RestOwed(k.PayoutNo)
	if !owed {
		return nil
	}
	if missing.Currency == "" { // the order has only refused requests
		missing.Currency = domain.Currency(s.row(k.PayoutNo).Money.Currency)
	}
	return &rest{missing: missing, toward: s.m.PayoutsTowardRest(k.PayoutNo), closed: closed}
}

// countRest gives a case a row for as much of its rest as no payout stands for.
func (s *summarizer) countRest(k *dispute) {
	left := k.rest
	if k.pending && k.Ruling != nil {
		left = s.restOf(k, nil)
	}
	if left == nil {
		return
	}
	if left.closed != nil && s.row(k.PayoutNo).Result == ResultVoided {
		return
	}
	isLeft := true
	if left.missing.Minor > 0 {
		left.missing.Minor -= s.countedToward(left)
		isLeft = left.missing.Minor > 0
	}
	if left.closed == nil {
		var owed domain.Money
		owed, isLeft = s.m.RestLeft(k.PayoutNo, s.asOf)
		left.missing.Minor = owed.Minor
	}
	if !isLeft || s.hasRecords(left.paidElsewhere) {
		return
	}
	r := s.add(k.Dispute, ResultRest, left.missing, k.Ruling, k.ruled)
	r.Created.Why, r.Closed = "", left.closed
	s.link(k.Dispute, k.PayoutNo)
	if left.closed != nil {
		r.count(Closed, left.missing.Minor)
	} else {
		r.count(Owed, left.missing.Minor)
	}
}

// hasRecords reports whether there are payments elsewhere with these numbers, and none was withdrawn.
func (s *summarizer) hasRecords(numbers []string) bool {
	return len(numbers) > 0 && !slices.ContainsFunc(numbers, func(no string) bool { return s.row(no).Number == "" })
}

// countedToward is the part of a rest that the rows of payouts count already.
func (s *summarizer) countedToward(left *rest) (sum int64) {
	for _, r := range s.rows {
		part, pays := left.toward[r.Number]
		if replaced, is := left.toward[r.Replaces]; is && !pays { // since the rest was closed
			part, pays = replaced, true
			left.toward[r.Number] = part
		}
		if !pays {
			continue
		}
		beside := Minor(r.Money) - part
		switch {
		case r.Total != Closed:
			sum += max(0, r.counted-beside)
		case beside > 0: // closing a payout does not close the rest
			r.counted = min(r.counted, beside)
		default:
			r.count("", 0)
		}
	}
	return sum
}

var uncertain = []domain.Result{domain.ResultSent, domain.ResultDisputed, domain.ResultInDoubt, domain.ResultCredited}

func (s *summarizer) warn(r *row) {
	add := func(warning string, applies bool) {
		if applies {
			r.Warnings = append(r.Warnings, warning)
		}
	}
	add(BankDiffers, slices.ContainsFunc(r.breaks, r.contradicts))
	for _, b := range r.breaks {
		if r.contradicts(b) && b.Theirs.Minor > 0 {
			r.BankAmounts = append(r.BankAmounts, Wire(b.Theirs))
		}
	}
	add(PaidTwice, r.paidTwice)
	add(MayHaveArrived, slices.Contains(uncertain, domain.Result(r.Result)) && r.Total != Pending)
	add(NoAmount, r.Total == Owed && r.counted == 0)
	add(UnlinkedPayment, r.Total == Owed && s.hasUnlinkedPayment(r))
}

// hasUnlinkedPayment looks for a payment since a debt's request or, for a rest, since the complaint that claimed it.
func (s *summarizer) hasUnlinkedPayment(debt *row) bool {
	since, at := debt.revision, debt.Created.At
	if debt.Result == ResultRest {
		k := find(s.cases, func(k *dispute) bool { return k.Dispute == debt.Number })
		since, at = k.opened, k.Complaints[0].At
	}
	return slices.ContainsFunc(s.rows, func(r *row) bool {
		isPayment := r.Total == Received || r.Total == Elsewhere
		paidEarlier := r.PaidAt != nil && r.PaidAt.AddDate(0, 0, 1).Before(at) // staff may have stated only the day
		return isPayment && r.counted > 0 && !r.OtherCustomer && r.group != debt.group && r.revision > since && !paidEarlier
	})
}

// contradicts reports whether a break shows that the provider disagrees with the row. It agrees about a second
// payment, and money that it has locked does not concern the customer.
func (r *row) contradicts(b domain.BreakOpened) bool {
	if b.Kind == domain.BreakPaidTwice || b.Kind == domain.BreakPaidAfterClosed || b.Kind == domain.BreakNotReturned {
		return false
	}
	aboutState := b.Kind == domain.BreakPaidAfterFailed || b.Kind == domain.BreakStateDiffers
	hadEnded := b.State == domain.Failed || b.State == domain.Cancelled || b.State == domain.Expired
	booked := r.Status == string(domain.Paid) || r.Status == string(domain.Returned)
	agreesNow := aboutState && hadEnded && booked && b.Outcome == domain.LinePaid
	return !agreesNow
}
