package payout

import (
	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/domain"
)

// IsNotKept reports whether the customer is proved not to have the money of a paid payout.
func IsNotKept(p *types.Payout) bool {
	allBack := p.Recovered != nil && *p.Recovered == p.Money
	isLost := p.Misdirected || p.MaybePaidBack || allBack
	return p.Status == string(domain.Paid) && isLost
}

// AwaitsFollowUp reports whether a dispute about p is open, or was upheld and its rest is still owed.
func AwaitsFollowUp(p *types.Payout, dispute string) bool {
	owesRest := p.Owed != nil && p.Owed.Dispute == dispute
	return p.OpenDispute == dispute || owesRest
}

// StandsApart reports whether a request cannot have paid a follow-up with this reason: it has
// another reason, and names no earlier payout.
func StandsApart(t *domain.PayoutTerms, reason string) bool {
	namesEarlier := t.Earlier != "" || t.Replaces != "" || t.AdditionalTo != nil
	return t.Reason != reason && !namesEarlier
}

// PlatformDecides reports whether an owner who is also the administrator approves or rejects a payout in that role.
// p has the owner's rights. For their own request it stays true after the decision, so that a repetition has the same actor.
func PlatformDecides(p *types.Payout) bool {
	isOwn := domain.ParseActor(p.RequestedBy).Role == domain.RoleOwner
	mayOnlyReject := p.Waiting != nil && p.Waiting.MayReject && !p.Waiting.MayApprove
	return isOwn || mayOnlyReject
}
