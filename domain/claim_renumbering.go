package domain

import "time"

// A link is derived from its number, so a number that the lost part of the log has used must not
// be issued again. Each recovery therefore moves the numbers into a block of its own.
const (
	linkBlock  = 100        // more than a payout can have
	linkBlocks = 10_000_000 // keeps the numbers within 32 bits
)

// RenumberClaimLinks makes a merchant's future claim links differ from those that a restore lost.
// The ledger issues it when it resumes.
type RenumberClaimLinks struct {
	// RestoredAt selects the block. A counter could not, since the log may have lost a recovery too.
	RestoredAt time.Time `json:"restored_at"`
}

// ClaimLinksRenumbered records where the numbers of new claim links start. Existing links stay valid.
type ClaimLinksRenumbered struct {
	Base int `json:"base"` // a payout's n-th link has the number base + n
}

func (RenumberClaimLinks) spec() spec { return spec{name: "RenumberClaimLinks", kind: ordinary} }

func (c RenumberClaimLinks) decide(m *Merchant, meta Meta) ([]Event, error) {
	if failures := m.only(meta, RolePlatform); failures != nil {
		return refuse(c, "", failures...), nil
	}
	return []Event{ClaimLinksRenumbered{Base: int(1+max(c.RestoredAt.Unix(), 0)%linkBlocks) * linkBlock}}, nil
}

func (ClaimLinksRenumbered) spec() eventSpec { return eventSpec{"ClaimLinksRenumbered", 1, "", none} }

func (e ClaimLinksRenumbered) apply(m *Merchant, _ Meta) { m.LinkBase = e.Base }
