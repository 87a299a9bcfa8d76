package policy

import "github.com/amends-ledger/amends/domain"

const sectionClaims = "Claim links"

var claimKeys = []Key{
	{
		Name: "claim_links_to_staff", Section: sectionClaims, More: Looser, Example: "true",
		Meaning: "If true, owners and agents can copy a payout's claim link. Each access is recorded, and payee_not_on_order applies to the account " +
			"that claims with it: with require_approval, a link that an agent has seen needs the owner's approval after the claim; with forbid, staff cannot see it.",
		Reason: "whoever has the link can take the money, so by default only the platform gets it",
		field:  func(p *domain.Policy) any { return &p.ClaimLinksToStaff },
	},
	{
		Name: "expire_claim_hours", Section: sectionClaims, Unit: hours, BuiltIn: domain.DefaultExpireClaimHours, Example: "72",
		Meaning: "How long a customer has to claim a payout, or to correct an account that the provider rejected.",
		Reason:  "funds must not stay reserved indefinitely; a week reaches a customer who is away",
		field:   func(p *domain.Policy) any { return &p.ExpireClaimHours },
	},
}
