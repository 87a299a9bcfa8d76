package domain

import (
	"cmp"
	"slices"
)

// settle appends what a command's events mean for the promises that they touch. It applies them to a
// preview, and compares each promise with what it was.
func (m *Merchant) settle(events []Event, meta Meta) []Event {
	if !slices.ContainsFunc(events, m.mayConcernOthers) {
		return events
	}
	s := settlement{before: m, after: m.preview(), meta: meta}
	for _, e := range events {
		s.record(e)
	}
	s.noteBreaks()
	for _, e := range events {
		s.findMissedMoney(e)
	}
	settled := map[string]bool{}
	for _, no := range slices.Clone(s.touched) {
		p := s.after.findPayout(no)
		if p == nil {
			continue
		}
		promise := s.after.PromiseOf(p)
		if !settled[promise.first().No] {
			settled[promise.first().No] = true
			s.questionRemainders(promise)
			s.stopWaiting(promise)
			s.reportSecondPayments(promise)
			s.placeRow(promise)
			s.reportPaidAfterClosed(promise)
			s.settleShortfalls(promise)
		}
	}
	return s.events
}

// promisePayout returns the payout whose share or promise an event may change, or "".
func promisePayout(e Event) string {
	switch e := e.(type) {
	case PayoutRequested:
		return e.Payout
	case PayoutReplaced, PayoutSubmitted, ReturnNoted, TransferRejected, DeliveryChanged, UnpaidClosed, LostOrderNamed,
		DisputeOpened, DisputeSettled, BreakOpened, BreakClosed:
		return e.spec().payout
	}
	if s := e.spec(); s.effect != none {
		return s.payout
	}
	return ""
}

// mayConcernOthers is false for the ordinary steps of a payout that is a promise by itself.
func (m *Merchant) mayConcernOthers(e Event) bool {
	if requested, ok := e.(PayoutRequested); ok {
		return requested.Replaces != "" || requested.Earlier != "" || requested.Confirm == ConfirmRecovered
	}
	no := promisePayout(e)
	if no == "" {
		return false
	}
	p := m.findPayout(no)
	if p == nil {
		return false
	}
	if _, paid := e.(PayoutPaid); paid && p.AdditionalTo != nil { // it may be the rest of an underpaid case
		return true
	}
	mayBeInBreak := len(m.Breaks) > 0 && !m.findOrder(p.Order).hasOnly(p)
	return !p.IsOpen() || p.Promise != nil || p.isClosed() || mayBeInBreak || m.strangerOf(p).Finding != ""
}

// settlement is one command's events, with the state before and after them.
type settlement struct {
	before, after *Merchant
	meta          Meta
	events        []Event
	touched       []string            // payouts
	breaks        map[string][]string // the open ones about second payments, by each of their payouts
}

func (s *settlement) record(e Event) {
	s.events = append(s.events, e)
	if no := promisePayout(e); no != "" {
		s.after.try(e, s.meta)
		s.touched = append(s.touched, no)
	}
}

// was returns a payout as it was before the command. One that the command requests was nothing.
func (s *settlement) was(p *Payout) *Payout {
	return cmp.Or(s.before.findPayout(p.No), &Payout{No: p.No, State: Requested})
}

// findMissedMoney notes the payouts that an event shows not to be with their customer.
func (s *settlement) findMissedMoney(e Event) {
	p := s.after.findPayout(promisePayout(e))
	if p == nil {
		return
	}
	switch e := e.(type) {
	case PayoutPaid, ReturnReversed:
		s.stopToStranger(p)
		if p.NotReceived && p.isHeld() && !p.Backfilled {
			s.record(DeliveryChanged{Payout: p.No, Money: p.Money, Delivery: DeliveryMisdirected})
		}
	case DisputeResolved:
		s.questionRepayment(p)
		if s.after.strangerOf(p).Finding != strangerFound {
			return
		}
		for _, no := range s.after.payoutsOfCustomer(p.Customer.Pseudonym, p.Order) {
			s.stopToStranger(s.after.findPayout(no))
		}
	case BreakOpened:
		if s.after.cameBackUnbooked(p, e, s.meta.EffectiveAt) && !p.Backfilled {
			s.record(DeliveryChanged{Payout: p.No, Money: p.Money, Delivery: DeliveryCredited})
		}
	}
}

// questionRepayment lists a customer who has paid a payout back as if they had another, which the ledger
// knows them not to have. A person has to find out which is true.
func (s *settlement) questionRepayment(p *Payout) {
	inView := func(other *Payout) bool {
		return other.isHeld() || other.isAhead() || other.hasRow() || other.isClosed()
	}
	if p.isRepaid() && s.was(p).isHeld() && !p.Backfilled && !s.after.PromiseOf(p).has(inView) {
		s.record(DeliveryChanged{Payout: p.No, Money: p.Money, Delivery: DeliveryCredited})
	}
}

// questionRemainders lists the customer of a transfer that came back only in part. The rest is usually the
// provider's fee, and not with the customer. While a second payment is out, it counts as received, so that
// their break opens or stays open.
func (s *settlement) questionRemainders(promise Promise) {
	isOut := func(other *Payout) bool { return other.isHeld() || other.atRail() }
	reachesOutside := func(id string) bool {
		b, open := s.after.Breaks[id]
		return open && !(promise.includes(b.Payout) && promise.includes(b.Other))
	}
	for _, p := range promise.payouts {
		if !p.isHeld() || p.repaidBy(repaidByProvider) == 0 || p.Backfilled {
			continue
		}
		paidTwice := promise.without(p).has(isOut) || slices.ContainsFunc(s.breaks[p.No], reachesOutside)
		if !paidTwice {
			s.record(DeliveryChanged{Payout: p.No, Money: p.Money, Delivery: DeliveryCredited})
		}
	}
}

// stopToStranger cancels a waiting payout to a stranger's account, and lists the customer of a paid one.
// p may be nil.
func (s *settlement) stopToStranger(p *Payout) {
	switch {
	case p == nil || !s.after.goesToStranger(p):
	case p.isAhead():
		s.record(PayoutCancelled{Payout: p.No, Money: p.Money, Why: "its account is somebody else's", Automatic: true})
	case p.isHeld():
		s.record(DeliveryChanged{Payout: p.No, Money: p.Money, Delivery: DeliveryMisdirected})
	}
}

// stopWaiting rejects a payout that is not yet submitted if another one is received, or is newer and open.
func (s *settlement) stopWaiting(promise Promise) {
	for _, p := range promise.payouts {
		other := promise.newest(func(other *Payout) bool {
			replaces := other.Began > p.Began && other.IsOpen()
			return other.isReceived() || replaces
		})
		if !p.isAhead() || other == nil {
			continue
		}
		failure := forbidden("paid", other.No)
		if other.IsOpen() {
			failure = forbidden("waiting", other.No)
		}
		s.record(PayoutRejected{Payout: p.No, Money: p.Money, Why: string(failure.Rule), Failures: &[]Failure{failure}})
	}
}

// placeRow leaves a promise at most one row among the unpaid customers, and none if it is paid or closed.
func (s *settlement) placeRow(promise Promise) {
	listed := func(p *Payout) bool { return p.hasRow() && !s.after.surelyReplaced(p) }
	pending := func(p *Payout) bool { return listed(p) && p.atRail() }
	received := promise.newest((*Payout).isReceived)
	// A transfer stays listed beside a waiting payout, which an approver may yet reject.
	keeper := cmp.Or(received, promise.newest(pending), promise.newest((*Payout).isAhead), promise.newest(listed))
	closed := received == nil && promise.closingStands()
	for _, p := range promise.payouts {
		switch {
		case !listed(p):
		case closed:
			s.record(UnpaidClosed{Payout: p.No, Kept: true})
		case p != keeper, p == received:
			s.record(UnpaidClosed{Payout: p.No, Instead: keeper.No})
		}
	}
}

// noteBreaks finds the open breaks about second payments.
func (s *settlement) noteBreaks() {
	s.breaks = map[string][]string{}
	for id, b := range s.after.Breaks {
		if b.Kind == BreakPaidTwice || b.Kind == BreakPaidAfterClosed {
			s.breaks[b.Payout] = append(s.breaks[b.Payout], id)
			s.breaks[b.Other] = append(s.breaks[b.Other], id)
		}
	}
}

// breaksOf returns the IDs of the open breaks of a kind that name a payout, in order.
func (s *settlement) breaksOf(p *Payout, kind string) []string {
	ids := slices.Sorted(slices.Values(s.breaks[p.No]))
	return slices.DeleteFunc(ids, func(id string) bool { return s.after.Breaks[id].Kind != kind })
}

// openBreak reports a payment that the ledger could not prevent. MaxOpenBreaks does not apply, because
// nothing else would show this loss.
func (s *settlement) openBreak(kind string, p *Payout, other string) {
	id := BreakID(p.No, p.Breaks+1)
	s.record(BreakOpened{Payout: p.No, Break: id, Kind: kind, Rail: p.Rail, Reference: p.Reference(), Ours: p.Money, State: Paid, Other: other})
	s.breaks[p.No] = append(s.breaks[p.No], id)
	s.breaks[other] = append(s.breaks[other], id)
}

// closeMatched closes those of a payout's breaks of a kind once its money is known not to be out.
func (s *settlement) closeMatched(p *Payout, kind string) {
	lost := p.Delivery == DeliveryMisdirected && p.outstanding() > 0
	if p.isHeld() || p.MayStillBePaid() || lost {
		return
	}
	for _, id := range s.breaksOf(p, kind) {
		s.record(BreakClosed{Payout: s.after.Breaks[id].Payout, Break: id, Resolution: ResolvedMatchedLater})
	}
}

// reportSecondPayments opens a break when a payout is paid beside another that is paid or at its
// provider, and closes it when the money of either is back.
func (s *settlement) reportSecondPayments(promise Promise) {
	for _, p := range slices.Backward(promise.payouts) {
		s.closeMatched(p, BreakPaidTwice)
		was := s.was(p)
		cleared := was.isHeld() && !was.isReceived() && p.isReceived() // a case has ended
		isNews := !was.isHeld() || cleared || s.reachesOrder(p)
		if !p.isHeld() || !isNews {
			continue
		}
		others := promise.without(p).payouts
		for _, other := range s.unweighedRivals(p) {
			others = append(others, other.Payout)
		}
		for _, other := range others {
			s.reportPair(p, other)
		}
	}
}

// reachesOrder reports whether the command gives a paid payout its order, which only a lost one can lack.
func (s *settlement) reachesOrder(p *Payout) bool { return s.was(p).Order != p.Order }

// unweighedRivals returns the rivals that no approver has weighed against a paid payout: it had ended
// without payment, or a restore had lost it and they resemble it, and are closed or were decided since.
func (s *settlement) unweighedRivals(p *Payout) []rival {
	was := s.was(p)
	hadEnded := !was.IsOpen() && !was.isHeld()
	if !hadEnded && !s.reachesOrder(p) {
		return nil
	}
	rivals := s.after.rivalsOf(s.after.candidateOf(p), s.after.linkedPurchase(p.Order))
	if hadEnded {
		return rivals
	}
	rivals = append(rivals, s.after.requestedWithoutKnowing(p)...)
	return slices.DeleteFunc(rivals, func(other rival) bool {
		resembles := other.Money == p.Money || other.Reason == p.Reason || p.Reason == reasonUnknown
		unweighed := other.isClosed() || other.requestedAfter(p) || s.after.decidedAfterGap(other.Payout)
		return !resembles || !unweighed
	})
}

func (s *settlement) reportPair(paid, other *Payout) {
	reported := slices.ContainsFunc(s.breaksOf(paid, BreakPaidTwice), func(id string) bool { return slices.Contains(s.breaks[other.No], id) })
	accepted := paid.acceptedBeside(other) || other.acceptedBeside(paid)
	moneyOut := other.isHeld() || other.atRail()
	if moneyOut && !reported && !accepted {
		s.openBreak(BreakPaidTwice, paid, other.No)
	}
}

// acceptedBeside reports whether a person had p sent because of a case about another payout, which is still open.
func (p *Payout) acceptedBeside(disputed *Payout) bool {
	approved := slices.Contains(Each(p.clearance().Granted), atRisk(doubtDisputed, disputed.No))
	return disputed.doubt() == doubtDisputed && (p.followsPaid(disputed) || approved)
}

// reportPaidAfterClosed opens a break when a closed promise is paid, or the rival of one, and closes it when
// the money comes back. A payout that had ended without payment has a break already.
func (s *settlement) reportPaidAfterClosed(promise Promise) {
	for _, p := range promise.payouts {
		s.closeMatched(p, BreakPaidAfterClosed)
		was := s.was(p)
		if !p.isHeld() || was.isHeld() || was.State.GaveBack() {
			continue
		}
		if promise.has((*Payout).isClosed) || slices.ContainsFunc(s.unweighedRivals(p), rival.isClosed) {
			s.openBreak(BreakPaidAfterClosed, p, "")
		}
	}
}
