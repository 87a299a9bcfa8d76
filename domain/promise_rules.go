package domain

import "slices"

// Four rules keep a promise from being paid twice or to the wrong person. They hold at every step
// until the last retry:
//
//  1. If another payout of the promise is received or waiting, this one is refused.
//  2. If another is maybe, or the promise was closed, this one needs an approval that names it. So does
//     any payout of a promise from before a restore's gap (gap.go).
//  3. Sending money again needs an approval that names each rival (rivals.go).
//  4. An account that a case calls a stranger's needs an approval (stranger.go).

// Further names of a REPLACEMENT_AT_RISK failure.
const (
	riskMisdirected = "misdirected"
	riskAllowance   = "allowance"
)

// candidate is a payout that is being decided, with the other payouts of its promise.
type candidate struct {
	*Payout
	others Promise
}

// candidateOf returns a payout that exists as a candidate.
func (m *Merchant) candidateOf(p *Payout) candidate {
	if p.Promise == nil {
		return candidate{p, Promise{m: m}}
	}
	return candidate{p, m.PromiseOf(p).without(p)}
}

// candidateFor returns the payout that a request would create. It is zero unless the request continues a promise.
func (m *Merchant) candidateFor(t *PayoutTerms) candidate {
	others, follows, since := Promise{m: m}, "", int64(0)
	if m.chainOf(t) != nil {
		replaced := m.findPayout(t.Replaces)
		others, follows, since = m.PromiseOf(replaced), replaced.Follows, replaced.FollowsSince
	}
	if disputed, k := m.followed(t); disputed != nil {
		follows, since = disputed.No, m.Rev+1
		if k.followUpJoins(disputed, t.Money, t.Reason) {
			others = others.with(m.PromiseOf(disputed))
		}
	}
	if others.payouts == nil {
		return candidate{}
	}
	return candidate{&Payout{State: Requested, Money: t.Money, Began: m.Rev + 1, Follows: follows, FollowsSince: since, AdditionalTo: t.declared()}, others}
}

// whole returns the promise with the candidate in it.
func (c candidate) whole() Promise { return c.others.with(Promise{c.others.m, []*Payout{c.Payout}}) }

// isFirst reports whether the candidate is the first payout of its promise.
func (c candidate) isFirst() bool {
	return c.others.payouts == nil || c.Began < c.others.first().Began
}

// checkOneStanding refuses a payout if another of its promise is received or waiting (rule 1).
func checkOneStanding(r *request) {
	replaces := r.terms.Replaces != ""
	if r.replays(RuleReplacementForbidden, replaces) {
		return
	}
	if replaces && r.chain == nil {
		r.fail(forbidden("unrelated", r.terms.Replaces))
		return
	}
	if r.step == atRequest && r.candidate.others.isVoid() { // one that already waits was not voided, so it is real
		r.fail(forbidden(stateVoided, r.candidate.others.representative().No))
	}
	for _, other := range r.candidate.others.payouts {
		switch {
		case other.isAhead():
			r.fail(forbidden("waiting", other.No))
		case other.isReceived():
			r.fail(forbidden("paid", other.No))
		}
	}
	checkStillUpheld(r)
	checkRestKept(r)
	r.appliesIf(replaces)
}

func forbidden(name string, other string) Failure {
	return Failure{Rule: RuleReplacementForbidden, Name: name, Earlier: other}
}

func atRisk(name string, other string) Failure {
	return Failure{Rule: RuleReplacementAtRisk, Name: name, Earlier: other}
}

// checkDoubts requires an approval if the promise may be settled already (rule 2).
func checkDoubts(r *request) {
	if r.replays(RuleReplacementAtRisk, r.chain != nil) {
		return
	}
	for _, f := range r.candidate.doubts() {
		r.fail(f)
	}
	checkPassedOn(r)
	checkGap(r)
	r.appliesIf(r.chain != nil)
}

// doubts returns what an approver must accept about the rest of the promise. Requesting a follow-up
// accepts that the disputed payout may have arrived, and so does replacing that follow-up.
func (c candidate) doubts() (all []Failure) {
	for _, other := range c.others.payouts {
		doubt := other.doubt()
		if other.Delivery == DeliveryMisdirected {
			doubt = riskMisdirected
		}
		if doubt != "" && !c.followsPaid(other) {
			all = append(all, atRisk(doubt, other.No))
		}
		if other.isClosed() {
			all = append(all, atRisk(riskClosed, other.No))
		}
	}
	if c.Payout != nil && c.stoppedByGap() {
		all = append(all, atRisk(riskRestored, c.whole().first().No))
	}
	return all
}

// upholds reports whether f is what a doubt about a payout's arrival becomes when its case is upheld. That is no
// new risk: the customer is now less likely to be paid twice, and rule 4 guards a stranger's account.
func (f Failure) upholds(doubt Failure) bool {
	return f == atRisk(riskMisdirected, f.Earlier) && doubt == atRisk(doubtDisputed, f.Earlier)
}

// followsPaid reports whether p follows up a payout that its requester knew to be paid.
func (p *Payout) followsPaid(disputed *Payout) bool {
	return p.Follows == disputed.No && disputed.State == Paid && disputed.PaidSince < p.FollowsSince
}

// Replaceable reports whether a payout's promise has none that is received or waiting, and whether
// paying it again would need an approver to accept a risk. The payouts of its order must be in memory.
func (m *Merchant) Replaceable(p *Payout) (replaceable, atRisk bool) {
	promise := m.PromiseOf(p)
	if promise.has((*Payout).blocksReplacement) || promise.isVoid() {
		return false, false
	}
	again := candidate{&Payout{State: Requested, Money: p.Money, Began: m.Rev + 1, Follows: p.Follows, FollowsSince: p.FollowsSince}, promise}
	return true, again.doubts() != nil || m.rivalsOf(again, m.linkedPurchase(p.Order)) != nil
}

// isEntangled reports whether the rules may stop a payout since the step that authorized it.
func (m *Merchant) isEntangled(p *Payout) bool {
	return p.Promise != nil || m.strangerOf(p).Finding != "" || m.findOrder(p.Order).paidSince(p) || p.Began < m.Gap
}

// checkInDoubt applies whatever the policy says of duplicates. The requester has to say whether a
// similar request replaces a payout that is in doubt, or comes on top of it.
func checkInDoubt(r *request) {
	for _, u := range r.inDoubt() {
		if r.terms.resembles(u.Reason, u.Amount) && !r.terms.confirms(u.Payout) && !r.isNoDuplicate(u.Payout) {
			r.failDuplicate(inDoubtName, u.Payout)
		}
	}
}

// checkUnsettled asks a new promise how it relates to each unsettled promise of its purchase. One that is
// plainly unpaid needs no answer: nothing of it is on its way, and rule 3 guards paying it again.
func checkUnsettled(r *request) {
	if r.recorded != nil {
		r.repeatRecorded(func(f Failure) bool { return f.Rule == RuleDuplicateSuspected && f.Name == unsettledName })
		return
	}
	if !r.policy.NameUnsettled || r.candidate.Payout != nil || r.terms.isImport() {
		return
	}
	for _, promise := range r.unsettled() {
		named := promise.has(func(p *Payout) bool { return r.terms.confirms(p.No) || r.suspects(p.No) })
		if !named && !promise.isPlainlyUnpaid() {
			r.failDuplicate(unsettledName, promise.representative().No)
		}
	}
}

// checkOwedBeside is checkUnsettled for a follow-up.
func checkOwedBeside(r *request) {
	owed := r.m.owedBeside(r.terms, r.at)
	if r.policy.NameUnsettled && owed != nil && !r.suspects(owed.No) {
		r.failDuplicate(unsettledName, owed.No)
	}
}

// Names of the DUPLICATE_SUSPECTED failures that ask how a request relates to a promise.
const (
	inDoubtName   = "in_doubt"
	unsettledName = "unsettled"
)

// unsettled returns the promises of the request's purchase that are not plainly paid.
func (r *request) unsettled() []Promise {
	settles := func(p *Payout) bool { return p.isReceived() && !p.isClosed() }
	return slices.DeleteFunc(r.m.promisesOn(r.purchase), func(pr Promise) bool { return pr.has(settles) })
}

func (pr Promise) isPlainlyUnpaid() bool {
	return !pr.has((*Payout).mayHaveSettled) && !pr.predatesGap()
}

func (p *Payout) mayHaveSettled() bool { return p.share() != shareNone || p.isClosed() }

// representative returns the payout that people know a promise by: the listed one, or else the newest.
func (pr Promise) representative() *Payout {
	if listed := pr.newest((*Payout).hasRow); listed != nil {
		return listed
	}
	return pr.payouts[len(pr.payouts)-1]
}

// needsApprover reports whether an owner's code cannot take the place of approving the failure.
func (f Failure) needsApprover() bool {
	asksWhich := f.Rule == RuleDuplicateSuspected && (f.Name == inDoubtName || f.Name == unsettledName)
	return f.Rule == RuleReplacementAtRisk || f.Rule == RulePayeeDisputed || asksWhich
}
