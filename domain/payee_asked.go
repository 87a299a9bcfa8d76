package domain

import (
	"cmp"
	"time"
)

// RecordPayeeAsked reports that the provider has locked the money until the payee
// confirms.
type RecordPayeeAsked struct {
	Payout string `json:"payout_no"`
	// Link is the URL or QR code content that the payee uses to confirm. It is empty if the
	// provider did not supply one.
	Link     string `json:"link"`
	Transfer int    `json:"transfer,omitempty"` // same as in RecordPaid
}

// PayeeAsked records that the payee must confirm. The money stays on hold until the
// provider reports the outcome.
type PayeeAsked struct {
	Payout string `json:"payout_no"`
	Rail   string `json:"rail"`
	Link   string `json:"link"` // URL or QR code content; empty until known
	// After is UNKNOWN if that was the payout's state; the payout returns to SUBMITTED.
	After PayoutState `json:"after,omitempty"`
}

// confirmTime is the day that a payee has to confirm, and an hour for the provider to say so. A
// query that gets no response in this time does not make the outcome unknown.
const confirmTime = 25 * time.Hour

func (c RecordPayeeAsked) spec() spec {
	return spec{name: "RecordPayeeAsked", kind: outcome, payout: c.Payout}
}

func (c RecordPayeeAsked) decide(m *Merchant, meta Meta) ([]Event, error) {
	if err := checkText("link", c.Link, MaxConfirmLinkChars); err != nil {
		return nil, err
	}
	p, failures := m.outcomeOf(c.Payout, meta)
	if failures != nil {
		return refuse(c, c.Payout, failures...), nil
	}
	if p.otherTransfer(c.Transfer, "") > 0 {
		return nil, nil
	}
	asked := PayeeAsked{Payout: p.No, Rail: p.Rail, Link: cmp.Or(c.Link, p.Asked)}
	switch p.State {
	case Unknown:
		asked.After = Unknown
		return []Event{asked}, nil
	case Submitted:
		if p.Confirming && p.Asked == asked.Link {
			return nil, nil
		}
		return []Event{asked}, nil
	case Failed:
		if p.Unconfirmed { // the order was still on its way when a person failed the payout
			return m.reported(p, BreakOpened{Kind: BreakStateDiffers, Outcome: string(ProviderPending)}), nil
		}
		return nil, nil
	case Paid, Returned: // a late response
		return nil, nil
	}
	return refuse(c, c.Payout, p.wrongState()), nil
}

func (e PayeeAsked) spec() eventSpec { return eventSpec{"PayeeAsked", 1, e.Payout, none} }

func (e PayeeAsked) apply(m *Merchant, meta Meta) {
	p := m.findPayout(e.Payout)
	if !p.Confirming { // the provider has had the order since the last change at the earliest
		p.ConfirmBy = p.ChangedAt.Add(confirmWindow)
	}
	p.Asked, p.Confirming, p.Locked = e.Link, true, true
	if e.After != "" {
		p.change(Submitted, meta.EffectiveAt)
	}
}
