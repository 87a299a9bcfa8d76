package orders

import (
	"slices"

	"github.com/amends-ledger/amends/domain"
)

// block stops payouts on an order whose latest update could not be read. It takes the place of the
// state, so that every reader of the order sees it, also a node of an earlier release. Updates are
// merged with the state behind it, and so keep their usual precedence.
type block struct {
	State   string `json:"state,omitempty"`    // the order's own
	ByStaff bool   `json:"by_staff,omitempty"` // the update was an upload of theirs
}

// unblocked returns the order, which may be nil, with its own state.
func (r *record) unblocked() *record {
	if r == nil || r.Block == nil {
		return r
	}
	own := *r
	own.State, own.Block = r.Block.State, nil
	return &own
}

// withoutShownBlock returns p, or a copy that keeps the order's own state if a client has sent back
// the block that it was shown.
func (p *Patch) withoutShownBlock() *Patch {
	if p.Facts.State != domain.OrderUnreadable {
		return p
	}
	own := *p
	own.Facts.State, own.Unreadable = "", true
	own.Keep = append(slices.Clone(p.Keep), "state")
	return &own
}

// blockAfter returns the block, without its state, that an order has after a patch. stored may be nil.
func (b *batch) blockAfter(p *Patch, stored *record) *block {
	byStaff := b.Staff != ""
	if stored != nil && stored.Block != nil {
		outranked := byStaff && !stored.Block.ByStaff
		otherDetail := p.Correction && p.keeps("state")
		if outranked || otherDetail {
			return &block{ByStaff: stored.Block.ByStaff}
		}
	}
	if p.Unreadable {
		return &block{ByStaff: byStaff}
	}
	return nil
}

// setBlock puts a block, unless it is nil, in place of the state.
func (r *record) setBlock(b *block) {
	if b == nil {
		return
	}
	b.State = r.State
	r.State, r.Block = domain.OrderUnreadable, b
}
