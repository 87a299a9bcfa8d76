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

// PlatformDecides reports whether an owner who is also the administrator approves or rejects a payout in that role.
// p has the owner's rights. For their own request it stays true after the decision, so that a repetition has the same actor.
func PlatformDecides(p *types.Payout) bool {
	isOwn := domain.ParseActor(p.RequestedBy).Role == domain.RoleOwner
	mayOnlyReject := p.Waiting != nil && p.Waiting.MayReject && !p.Waiting.MayApprove
	return isOwn || mayOnlyReject
}
