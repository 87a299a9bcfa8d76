package domain

// A follow-up is an ordinary payout that settles a case. It is requested on the disputed payout's
// order with that payout as Earlier, and linked to the case once it is paid.

// NoFollowUp as the FollowUp of ResolveDispute closes a case without linking the payout that was
// requested for it. Without it, a merchant could keep a case open by requesting follow-ups.
const NoFollowUp = "NONE"

// overlookedFollowUp refuses an outcome that says nothing about the case's follow-up, although that
// payout is paid or may still be.
func (m *Merchant) overlookedFollowUp(k *Case) []Failure {
	switch f := m.findPayout(k.FollowUp); {
	case f != nil && f.IsOpen():
		return []Failure{{Rule: RuleFollowUpInvalid, Name: "pending", Earlier: f.No}}
	case f != nil && f.Reached() && f.Recovered == 0:
		return []Failure{{Rule: RuleFollowUpInvalid, Name: "unnamed", Earlier: f.No}}
	}
	return nil
}

// followedCase returns the open case for which a request is the follow-up, or nil. A case has one
// follow-up at a time: another can be requested only if the last one ended without payment.
func (m *Merchant) followedCase(t *PayoutTerms) *Case {
	k := m.caseNamedBy(t)
	if k == nil || m.findOrder(k.Order).counts(k.FollowUp) {
		return nil
	}
	return k
}

// keepCase makes a request that replaces the follow-up of an open underpaid case its next follow-up. Other
// cases are not taken over, because naming their payout accepts what has become known about it since.
func (t *PayoutTerms) keepCase(m *Merchant) {
	disputed := m.disputedBehind(t)
	if disputed == "" {
		return
	}
	if k := m.openCase(disputed); k != nil && k.Kind == DisputeUnderpaid && m.findPayout(t.Replaces).chain().has(k.FollowUp) {
		t.Earlier = disputed
	}
}

// disputedBehind returns the payout whose case the replaced payout was requested to settle. It is "" if there is
// none, or the request has its own Earlier.
func (m *Merchant) disputedBehind(t *PayoutTerms) string {
	if t.Earlier != "" || t.Replaces == "" {
		return ""
	}
	replaced := m.findPayout(t.Replaces)
	if replaced == nil || replaced.DisputedBegan == 0 {
		return ""
	}
	for no := range m.findOrder(t.orderNo()).numbers() {
		if p := m.findPayout(no); p != nil && p.Began == replaced.DisputedBegan {
			return no
		}
	}
	return ""
}

// appendKeptCase appends the keys of the case that keepCase may find, once the order's payouts are in memory.
func (m *Merchant) appendKeptCase(keys []ColdKey, t *PayoutTerms) []ColdKey {
	disputed := m.disputedBehind(t)
	if disputed == "" {
		return keys
	}
	return m.appendRests(append(keys, disputeKeys(disputed)...), &PayoutTerms{Earlier: disputed})
}

// caseNamedBy returns the open case of the payout that a request names as Earlier, if it is on the same order.
func (m *Merchant) caseNamedBy(t *PayoutTerms) *Case {
	if t.Earlier == "" {
		return nil
	}
	k := m.openCase(t.Earlier)
	if k == nil || k.Legacy || k.Order == "" || k.Order != t.orderNo() {
		return nil
	}
	return k
}

// followUpMayExceed reports whether approval can lift a rule because the request settles a case.
func (r *request) followUpMayExceed(rule Rule) bool {
	linked := r.terms.AdditionalTo != nil || r.terms.Replaces != "" // unlike the requests of earlier releases: see link
	if rule != RuleOrderCountExceeded && (rule != RuleOrderWindowClosed || !linked) {
		return false
	}
	return r.terms.Upheld != "" || r.followsOutsideCase()
}

// followsOutsideCase reports whether the request is the follow-up of an open case. One that the merchant
// opened itself does not count, or the owner could lift limits at will.
func (r *request) followsOutsideCase() bool {
	k := r.m.followedCase(r.terms)
	return k != nil && k.External
}

// CaseSettledBy returns the case that was resolved with a payout as its follow-up, or "". Call it within
// [Merchant.WithRecords].
func (m *Merchant) CaseSettledBy(payoutNo string) string {
	if d := m.findDisputes(payoutNo); d != nil {
		return d.Settles
	}
	return ""
}

// followUpFlaw names the reason why a payout cannot settle a case, or returns "". disputed is nil
// for a refused request. The follow-up must be paid, since the merchant could cancel an open one
// after the case is closed.
func (m *Merchant) followUpFlaw(k *Case, disputed *Payout, no string) string {
	about := k.Refused
	if disputed != nil {
		about = &RefusedRequest{OrderNo: disputed.Order, Pseudonym: disputed.Customer.Pseudonym, RequestedAt: disputed.RequestedAt}
	}
	f := m.findPayout(no)
	switch {
	case f == nil:
		return "missing"
	case f == disputed || f.RequestedAt.Before(about.RequestedAt):
		return "not_later"
	case no != k.FollowUp && !about.matches(f, disputed == nil): // an erasure may have changed its pseudonym
		return "unrelated"
	case !f.Reached() || f.Recovered > 0:
		return "not_paid"
	case m.findDisputes(no) != nil && m.findDisputes(no).Settles != "":
		return "used"
	}
	return ""
}

// matches reports whether p is for the same order and customer, as far as both are known. One of
// the two suffices if the request was refused, because the other may have been the mistake.
func (r *RefusedRequest) matches(p *Payout, refused bool) bool {
	same, different := false, false
	for _, pair := range [][2]string{{r.OrderNo, p.Order}, {r.Pseudonym, p.Customer.Pseudonym}} {
		if pair[0] != "" && pair[1] != "" {
			same, different = same || pair[0] == pair[1], different || pair[0] != pair[1]
		}
	}
	return same && (refused || !different)
}
