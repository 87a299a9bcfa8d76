package domain

// PayoutAuthorized records that the payout needs no further confirmation or approval.
type PayoutAuthorized struct {
	Payout string `json:"payout_no"`
	By     string `json:"by"`              // ConfirmBySMS, ConfirmExempt or ConfirmByCover
	Cover  string `json:"cover,omitempty"` // ID of the challenge whose code covers the payout
}

func (e PayoutAuthorized) spec() eventSpec { return eventSpec{"PayoutAuthorized", 1, e.Payout, none} }

func (e PayoutAuthorized) apply(m *Merchant, meta Meta) {
	p := m.findPayout(e.Payout)
	if p.clearance().Review && p.State != Authorized {
		m.awaitReview(p)
	}
	p.change(Authorized, meta.EffectiveAt)
	m.setDeadline(p, meta.EffectiveAt.Add(m.Adopted.Policy.expireAuthorized()))
}
