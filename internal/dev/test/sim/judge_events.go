package sim

import (
	"cmp"
	"slices"
	"time"

	"github.com/amends-ledger/amends/domain"
)

// before says in which states a payout may be when an event changes it. Whatever
// gives back a hold needs a payout that was never at a rail, or the rail's word
// (I6); an end comes once (I3).
var before = map[string][]domain.PayoutState{
	domain.TypeName(domain.SMSChallengeIssued{}):   {domain.Requested, domain.AwaitingSMS, domain.AwaitingApproval},
	domain.TypeName(domain.ApprovalRequested{}):    {domain.Requested, domain.AwaitingSMS, domain.AwaitingApproval},
	domain.TypeName(domain.PayoutApproved{}):       {domain.AwaitingApproval},
	domain.TypeName(domain.PayoutRejected{}):       {domain.AwaitingApproval},
	domain.TypeName(domain.SMSAttempted{}):         {domain.AwaitingSMS},
	domain.TypeName(domain.SMSConfirmed{}):         {domain.AwaitingSMS},
	domain.TypeName(domain.SMSChallengeLocked{}):   {domain.AwaitingSMS},
	domain.TypeName(domain.PayoutAuthorized{}):     {domain.Requested, domain.AwaitingSMS, domain.AwaitingApproval},
	domain.TypeName(domain.ClaimOpened{}):          {domain.Authorized},
	domain.TypeName(domain.ClaimAccepted{}):        {domain.Authorized, domain.AwaitingApproval},
	domain.TypeName(domain.TransferRejected{}):     {domain.Submitted, domain.Unknown},
	domain.TypeName(domain.PayoutHeldBack{}):       {domain.Authorized},
	domain.TypeName(domain.PayoutSubmitted{}):      {domain.Authorized},
	domain.TypeName(domain.PayoutOutcomeUnknown{}): {domain.Submitted},
	domain.TypeName(domain.TransferRefused{}):      {domain.Submitted, domain.Unknown},
	domain.TypeName(domain.TransferRetried{}):      {domain.Submitted, domain.Unknown},
	domain.TypeName(domain.PayeeAsked{}):           {domain.Submitted, domain.Unknown},
	domain.TypeName(domain.PayoutPaid{}):           {domain.Submitted, domain.Unknown},
	domain.TypeName(domain.PayoutFailed{}):         {domain.Submitted, domain.Unknown},
	domain.TypeName(domain.PayoutCancelled{}):      {domain.Requested, domain.AwaitingSMS, domain.AwaitingApproval, domain.Authorized},
	domain.TypeName(domain.PayoutExpired{}):        {domain.Requested, domain.AwaitingSMS, domain.AwaitingApproval, domain.Authorized},
	domain.TypeName(domain.PayoutReturned{}):       {domain.Paid},
	domain.TypeName(domain.DisputeOpened{}):        {domain.Paid, domain.Returned, domain.Failed, domain.Cancelled, domain.Expired, domain.Rejected},
}

// payout finds the payout of an event, and checks that it may come now.
func (b *books) payout(no string, e domain.Event) *paper {
	p := b.byNo[no]
	if p == nil {
		b.violate("I8", "%s names payout %s, which was never requested", domain.TypeName(e), no)
		return &paper{no: no}
	}
	states, ok := before[domain.TypeName(e)]
	if paid, is := e.(domain.PayoutPaid); is && paid.After != "" {
		states = []domain.PayoutState{paid.After}
	}
	if _, is := e.(domain.ApprovalRequested); is && p.claim != nil && p.claim.bound {
		states = []domain.PayoutState{domain.Authorized, domain.AwaitingApproval}
	}
	if approved, is := e.(domain.PayoutApproved); is && approved.Self && p.confirmed {
		states = []domain.PayoutState{domain.AwaitingSMS, domain.AwaitingApproval}
	}
	if rejected, is := e.(domain.PayoutRejected); is && rejected.Failures != nil {
		states = []domain.PayoutState{domain.Authorized}
		if stoppedByPromise(rejected) {
			states = before[domain.TypeName(domain.PayoutCancelled{})]
		}
	}
	if ok && !slices.Contains(states, p.state) {
		b.violate("I6", "%s of payout %s, which is %s", domain.TypeName(e), no, p.state)
	}
	return p
}

func stoppedByPromise(e domain.PayoutRejected) bool {
	return slices.ContainsFunc(domain.Each(e.Failures), func(f domain.Failure) bool { return f.Rule == domain.RuleReplacementForbidden })
}

// judge looks at an event before it is booked.
func (b *books) judge(e domain.Event, meta domain.Meta) {
	switch e := e.(type) {
	case domain.PayoutRefused:
		b.refused(e, meta)
	case domain.PayoutRequested:
		if b.byNo[e.Payout] != nil {
			b.violate("I8", "payout %s is requested twice", e.Payout)
		}
		if e.Replaces != "" && b.chainOf(&e.PayoutTerms) == nil {
			b.violate("I3", "payout %s replaces %s, which is for another order or customer", e.Payout, e.Replaces)
		}
		b.requested(e, meta)
	case domain.SMSAttempted:
		p := b.payout(e.Payout, e)
		if limit := orDefault(b.policy.SMSTries, domain.DefaultSMSTries); e.Attempt != p.tries+1 || e.Attempt > limit || p.locked {
			b.violate("SMS", "try %d of challenge %s after %d, at most %d, locked: %v", e.Attempt, e.Challenge, p.tries, limit, p.locked)
		}
		key := b.day(meta.EffectiveAt) + p.phone
		if limit := b.policy.SMSPhoneFailures; limit > 0 && b.wrong[key] >= limit {
			b.violate("SMS", "one more try of phone %s, which had %d of %d", p.phone, b.wrong[key], limit)
		}
	case domain.SMSConfirmed:
		p := b.payout(e.Payout, e)
		first := p
		if e.Payout != p.first {
			first = b.byNo[p.first] // confirmed by the same command, and authorised since
		}
		if e.Payout == p.first && b.sharing(p) != p.shares {
			b.violate("I5", "code %s is for %d payouts, and %d still wait for it", e.Challenge, p.shares, b.sharing(p))
		}
		if e.Challenge != p.challenge || first.locked || p.confirmed || e.Attempt > first.tries || meta.EffectiveAt.After(p.expires) {
			b.violate("I5", "payout %s is confirmed by %s at %s; its code is %s (locked: %v, used: %v), good until %s",
				e.Payout, e.Challenge, meta.EffectiveAt, p.challenge, p.locked, p.confirmed, p.expires)
		}
	case domain.PayoutAuthorized:
		p := b.payout(e.Payout, e)
		if e.By == domain.ConfirmBySMS && !p.confirmed || e.By == domain.ConfirmExempt && !p.exempt || e.By == domain.ConfirmByCover && !p.covered ||
			len(p.excess) > 0 && !p.approved {
			b.violate("I5", "payout %s is authorised by %s without it", e.Payout, e.By)
		}
	case domain.PayoutApproved:
		p := b.payout(e.Payout, e)
		if len(e.Excess) != len(p.excess) {
			b.violate("I4", "payout %s: %d limits are exceeded, %d were approved", e.Payout, len(p.excess), len(e.Excess))
		}
	case domain.PayoutSubmitted:
		p := b.payout(e.Payout, e)
		if !b.mayPay() {
			b.violate("I5", "payout %s is submitted; service open: %v, wallet open: %v, arrears %d", e.Payout, b.open, b.walletOpen, b.arrears)
		}
		if e.Reference != p.reference() || e.Money.Minor != p.minor || e.Payee != p.payee || p.awaitsClaim() {
			b.violate("I3", "payout %s of %d to %s is submitted as %s of %s to %s", e.Payout, p.minor, p.payee, e.Reference, e.Money, e.Payee)
		}
	case domain.PayoutExpired:
		if p := b.payout(e.Payout, e); meta.EffectiveAt.Before(p.at.Add(time.Minute)) {
			b.violate("I6", "payout %s of %s expired at %s", e.Payout, p.at, meta.EffectiveAt)
		}
	}
}

func orDefault(value, byDefault int) int {
	if value == 0 {
		return byDefault
	}
	return value
}

// apply books an event.
func (b *books) apply(e domain.Event, meta domain.Meta) {
	switch e := e.(type) {
	case domain.MerchantRegistered:
		b.owner, b.walletOpen = e.Owner.ID, e.WalletOpen
		zone, err := time.LoadLocation(e.Zone)
		if err != nil {
			b.violate("sim", "%v", err)
			zone = time.UTC
		}
		b.zone = zone
	case domain.PolicyAdopted:
		b.policy = e.Policy
		for key := range convert[map[string]any](e.Policy) {
			b.j.w.reach(key)
		}
	case domain.MerchantProfileChanged:
		b.walletOpen, b.walletClosed = e.WalletOpen, e.WalletClosed
	case domain.ServiceOpened, domain.ServiceResumed:
		b.open = true
	case domain.ServiceSuspended, domain.ServiceClosed:
		b.open = false
	case domain.CustomerMarked:
		b.marked = append(b.marked, e.Pseudonym)
	case domain.CustomerUnmarked:
		b.marked = slices.DeleteFunc(b.marked, func(pseudonym string) bool { return pseudonym == e.Pseudonym })
	case domain.SMSExemptionSet:
		b.exemption, b.exemptsTyped = e.Max.Minor, e.TypedAccounts
	case domain.WalletCredited:
		b.credited, b.lastTopUp = b.credited+e.Money.Minor, e
	case domain.TopUpReversed:
		b.debited, b.overdrawn = b.debited+e.Money.Minor, true
	case domain.WalletAdjusted:
		switch e.Category {
		case domain.AdjustFee, domain.AdjustOverpayment, domain.AdjustLoss:
			b.debited, b.overdrawn = b.debited+e.Money.Minor, true
		case domain.AdjustFeeRefund, domain.AdjustRepayment, domain.AdjustSurplus:
			b.credited += e.Money.Minor
		}
	case domain.WalletDebited:
		b.debited += e.Money.Minor
	case domain.ArrearsRecorded:
		b.arrears += e.Money.Minor
	case domain.ArrearsCleared:
		b.arrears = 0
	case domain.RefundObserved:
		b.refunded[e.OrderNo] += e.Money.Minor
		b.lastRefund = e
	case domain.RefundCorrected:
		b.refunded[e.OrderNo] += e.Money.Minor - e.Previous.Minor
	case domain.PhoneChanged:
		account := e.Account
		if account == b.owner {
			account = ""
		} else {
			b.agents[account].phone = e.Phone.Pseudonym
		}
		b.phones[account] = meta.EffectiveAt
	default:
		b.applyAgent(e, meta)
		b.applyPayout(e, meta)
	}
}

func (b *books) applyAgent(e domain.Event, meta domain.Meta) {
	switch e := e.(type) {
	case domain.AgentAdded:
		if old := b.agents[e.Agent.ID]; old != nil && old.phone != e.Agent.Phone.Pseudonym {
			b.phones[e.Agent.ID] = meta.EffectiveAt
		}
		b.agents[e.Agent.ID] = &clerk{phone: e.Agent.Phone.Pseudonym}
	case domain.AgentRemoved:
		b.agents[e.Agent].removed = true
	case domain.PermissionsGranted:
		b.agents[e.Agent].granted = !slices.ContainsFunc(toPay, func(p string) bool { return !slices.Contains(e.Permissions, p) })
		b.agents[e.Agent].supervises = slices.Contains(e.Permissions, domain.PermissionApprove)
	case domain.AgentAutomated:
		b.agents[e.Agent].automated = true
	case domain.QuotaSet:
		q := domain.SetQuota(e)
		b.agents[e.Agent].quota, b.agents[e.Agent].enabled = &q, true
	case domain.QuotaEnabled:
		b.agents[e.Agent].enabled = true
	case domain.QuotaDisabled:
		b.agents[e.Agent].enabled = false
	case domain.QuotaRemoved:
		b.agents[e.Agent].quota = nil
	}
}

func (b *books) applyPayout(e domain.Event, meta domain.Meta) {
	to := func(no string, state domain.PayoutState) *paper {
		p := b.payout(no, e)
		p.state = state
		return p
	}
	switch e := e.(type) {
	case domain.PayoutRequested:
		p := &paper{
			no: e.Payout, agent: agentOf(meta.Actor), order: orderOf(&e.PayoutTerms), reason: e.Reason, minor: e.Money.Minor,
			at: meta.EffectiveAt, exempt: e.Confirm == domain.ConfirmExempt, state: domain.Requested,
			covered: e.Cover != "", review: e.Review != "", excess: domain.Each(e.Excess), payee: e.Payee, terms: e.PayoutTerms,
			apart: e.Reason == b.policy.AllowanceReason,
		}
		p.chain = []*paper{p}
		if e.Customer != nil {
			p.customer, p.payee = e.Customer.Pseudonym, cmp.Or(e.Payee, e.Customer.Pseudonym)
		}
		if e.Claim == domain.ClaimAccount {
			p.claim = &claim{transfer: 1, payees: map[string]string{}}
		}
		if d := b.followed(&e.PayoutTerms); d != nil {
			d.followUp = p
		}
		b.papers, b.byNo[p.no] = append(b.papers, p), p
		b.list(p)
	case domain.PayoutReplaced:
		b.payout(e.Payout, e).replaceWith(b.payout(e.By, e))
	case domain.ApprovalRequested:
		p := to(e.Payout, domain.AwaitingApproval)
		p.excess, p.approved = e.Excess, false
	case domain.PayoutApproved:
		b.payout(e.Payout, e).approved = true
	case domain.SMSChallengeIssued:
		p := to(e.Payout, domain.AwaitingSMS)
		p.challenge, p.phone, p.expires = e.Challenge, e.Phone, e.ExpiresAt
		p.tries, p.tried, p.locked, p.confirmed, p.told = 0, "", false, false, false
		p.digits, p.first, p.shares = e.Digits, e.Payout, 1+len(domain.Each(e.Others))
		if e.First != "" {
			p.first = e.First
		}
	case domain.SMSSent:
		b.told(e.Payout, e.Challenge)
	case domain.SMSSendFailed:
		b.told(e.Payout, e.Challenge)
	case domain.SMSAttempted:
		p := b.payout(e.Payout, e)
		p.tries, p.tried = e.Attempt, b.day(meta.EffectiveAt)+p.phone
		b.wrong[p.tried]++
	case domain.SMSConfirmed:
		p := b.payout(e.Payout, e)
		if p.confirmed = true; p.tried != "" {
			b.wrong[p.tried]--
		}
	case domain.SMSChallengeLocked:
		b.payout(e.Payout, e).locked = true
	case domain.PayoutAuthorized:
		to(e.Payout, domain.Authorized)
	case domain.PayoutSubmitted:
		to(e.Payout, domain.Submitted)
	case domain.TransferRefused:
		to(e.Payout, domain.Submitted)
	case domain.TransferRetried:
		b.payout(e.Payout, e)
	case domain.PayoutOutcomeUnknown:
		to(e.Payout, domain.Unknown)
	case domain.PayeeAsked:
		to(e.Payout, domain.Submitted)
	case domain.BreakOpened:
		b.breaks[e.Break] = e.Payout
	case domain.BreakClosed:
		delete(b.breaks, e.Break)
	case domain.PayoutPaid:
		p := to(e.Payout, domain.Paid)
		if p.byHand = e.Evidence == guess; e.Retakes() {
			b.overdrawn = true // if there is too little
			b.list(p)
		}
	case domain.PayoutFailed:
		to(e.Payout, domain.Failed).byHand = e.Evidence == guess
	case domain.PayoutCancelled:
		to(e.Payout, domain.Cancelled)
	case domain.PayoutRejected:
		to(e.Payout, domain.Rejected)
	case domain.PayoutExpired:
		to(e.Payout, domain.Expired)
	case domain.PayoutReturned:
		to(e.Payout, domain.Returned)
	default:
		b.bookDispute(e, meta)
	}
}

func (b *books) list(p *paper) {
	b.lists++
	p.listed = b.lists
}

// sharing counts the payouts that wait for the same code as p.
func (b *books) sharing(p *paper) (n int) {
	for _, q := range b.papers {
		if q.state == domain.AwaitingSMS && q.challenge == p.challenge {
			n++
		}
	}
	return n
}

// void tells whether a payout has changed that shares its code with p: the code confirms
// nothing then, and may never go out. Another one has to be asked for.
func (b *books) void(p *paper) bool {
	first := b.byNo[p.first]
	return first.challenge != p.challenge || b.sharing(first) != first.shares
}

func (b *books) told(no, challenge string) {
	if p := b.byNo[no]; p != nil && p.challenge == challenge {
		p.told = true
	}
}
