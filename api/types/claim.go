package types

import "time"

// Values of Payout.Claim.
const (
	ClaimRequired = "required"
	ClaimClaimed  = "claimed"
	ClaimReceipt  = "receipt"
)

// ClaimLink is the link with which a customer claims a payout and reads its receipt.
type ClaimLink struct {
	URL       string     `json:"url" doc:"The link. Treat it like cash"`
	ExpiresAt *time.Time `json:"expires_at,omitempty" doc:"Deadline for the claim. Omitted unless the payout is waiting for one"`
}

// ClaimLinkState describes a payout's current claim link without revealing it.
type ClaimLinkState struct {
	Revoked   bool `json:"revoked"`
	Shown     bool `json:"shown" doc:"Whether staff have seen the link"`
	ToStaff   bool `json:"available_to_staff" doc:"Whether the policy that the merchant last used lets staff see links"`
	InDispute bool `json:"in_dispute,omitempty" doc:"Whether the customer has an open dispute, during which only the platform can see or change the link"`
}
