package audit

import (
	"cmp"
	"slices"

	"github.com/amends-ledger/amends/domain"
)

// claim is what the second evaluator knows of a payout that needs its customer's account.
type claim struct {
	rail, reference string   // of the current claim; "" while there is none
	payee           string   // pseudonym of its account
	needsApproval   bool     // by the policy's rules on accounts
	seenByAgent     bool     // the current link
	used            []string // references that were submitted
}

// reference is what the payout's rail knows it by.
func (p *payout) reference(no string) string {
	if p.claim == nil {
		return no
	}
	return cmp.Or(p.claim.reference, no)
}

// claimOf is the open payout that an event about a claim names.
func (b *book) claimOf(s *step, no string) *payout {
	p := b.payout(s, I5, no)
	if p != nil && p.claim == nil {
		s.fail(I5, "payout %s is treated as claimable, but was requested with an account", no)
		return nil
	}
	return p
}

// takeClaim folds an event about a claim, and reports whether it was one.
func (b *book) takeClaim(c *Checker, s *step, body domain.Event) bool {
	switch v := body.(type) {
	case domain.ClaimLinkIssued:
		if p := b.open[v.Payout]; p != nil && p.claim != nil {
			p.claim.seenByAgent = false
		}
	case domain.ClaimLinkShown:
		if !b.policy.ClaimLinksToStaff && s.meta.Actor.Role != domain.RolePlatform {
			s.fail(I4, "the claim link of payout %s is shown to staff, which the policy forbids", v.Payout)
		}
		if p := b.open[v.Payout]; p != nil && p.claim != nil && s.meta.Actor.Role == domain.RoleAgent {
			p.claim.seenByAgent = true
		}
	case domain.PayoutClaimed:
		b.claim(c, s, v)
	case domain.ClaimAccepted:
		if p := b.claimOf(s, v.Payout); p != nil {
			if p.claim.needsApproval || p.phase == awaitingApproval && !p.approved {
				s.fail(I4, "the claim of payout %s needs approval and is accepted without it", v.Payout)
			}
			b.move(s, v.Payout, authorized, authorized, awaitingApproval)
		}
	case domain.TransferRejected:
		if p := b.claimOf(s, v.Payout); p != nil {
			b.move(s, v.Payout, authorized, submitted, unknown)
			c.rail.settled(p.rail, v.Reference, p.sent, outcomeFailed, "")
			b.unaskPayee(p)
			p.payee, p.rail, p.claim.rail, p.claim.reference = 0, "", "", ""
		}
	default:
		return false
	}
	return true
}

func (b *book) claim(c *Checker, s *step, v domain.PayoutClaimed) {
	p := b.claimOf(s, v.Payout)
	if p == nil {
		return
	}
	k := p.claim
	if p.phase != authorized || k.rail != "" {
		s.fail(I5, "payout %s is claimed while %v, or for a second time", v.Payout, p.phase)
	}
	if no, _ := domain.ParseReference(v.Reference); no != v.Payout || slices.Contains(k.used, v.Reference) {
		s.fail(I3, "payout %s is claimed under reference %s, which is another payout's or was used before", v.Payout, v.Reference)
	}
	k.rail, k.reference, k.payee = v.Rail, v.Reference, ""
	k.needsApproval = k.seenByAgent && b.policy.PayeeNotOnOrder == domain.PayeeRequireApproval
	if p.approved { // that settled the limits of the request, and says nothing of this claim
		p.over, p.approved = nil, false
	}
	if v.Account != nil {
		k.payee, p.payeeAt = v.Account.Pseudonym, s.meta.EffectiveAt
		others := b.countPayee(c, p, v.Account.ID, "")
		if v.Review != "" && b.reviewable(p, others) {
			k.needsApproval = false
		}
		k.needsApproval = k.needsApproval || others >= cmp.Or(b.policy.PayeeCustomersMax, domain.DefaultClaimCustomersMax)
	}
}

// submitClaimed checks that a transfer goes where the customer said.
func (k *claim) submitClaimed(s *step, v domain.PayoutSubmitted) {
	if k.rail != v.Rail || k.payee != "" && k.payee != v.Payee || k.needsApproval {
		s.fail(I5, "payout %s is submitted to %s without an accepted claim for that rail and account", v.Payout, v.Rail)
	}
	k.used = append(k.used, v.Reference)
}
