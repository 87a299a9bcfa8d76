package domain

import "slices"

// ReverseReturn takes back a return that did not happen, so that the payout is paid again. A return
// that the provider reported itself cannot be taken back, nor one of a payout that it has not paid.
type ReverseReturn struct {
	Payout   string `json:"payout_no"`
	Evidence string `json:"evidence"` // what proves that the money did not come back

	Provider ProviderState `json:"-"` // same as in RecordPaid
}

// ReturnReversed cancels a PayoutReturned: the payout is PAID again, and counts against its order's
// limit. The amount is deducted from the wallet, which owes what it cannot cover. The reversal is
// booked on the day of this event, so that a closed month does not change.
type ReturnReversed struct {
	Payout    string `json:"payout_no"`
	Money     Money  `json:"money"`
	Rail      string `json:"rail"`
	Statement string `json:"statement,omitempty"` // the withdrawn statement; absent if a person took the return back
	Evidence  string `json:"evidence"`            // the person's evidence, or why the statement was withdrawn
}

func (c ReverseReturn) spec() spec {
	return spec{name: "ReverseReturn", kind: ordinary, payout: c.Payout}
}

func (c ReverseReturn) needsMore(m *Merchant) []ColdKey { return m.appendMissing(nil, c.Payout) }

func (c ReverseReturn) decide(m *Merchant, meta Meta) ([]Event, error) {
	if c.Evidence == "" {
		return nil, &Invalid{"evidence", "is required: describe what proves that the money did not come back"}
	}
	if err := checkText("evidence", c.Evidence, MaxWhyChars); err != nil {
		return nil, err
	}
	if failures := m.only(meta, RolePlatform); failures != nil {
		return refuse(c, c.Payout, failures...), nil
	}
	p, failures := m.payout(c.Payout)
	switch {
	case failures != nil:
		return refuse(c, c.Payout, failures...), nil
	case p.State == Paid:
		return nil, nil
	case p.State != Returned:
		return refuse(c, c.Payout, p.wrongState()), nil
	case c.Provider == ProviderPending, c.Provider == ProviderFailed:
		return refuse(c, c.Payout, Failure{Rule: RuleProviderDisagrees, Name: string(c.Provider)}), nil
	case p.MayStillBePaid() && p.Breaks > 0 && p.Statement == "" && c.Provider != ProviderPaid: // a break has its last word: in progress
		return refuse(c, c.Payout, Failure{Rule: RuleProviderDisagrees, Name: string(ProviderPending)}), nil
	}
	known := p.transfers()
	reported := slices.DeleteFunc(p.transfers(), func(t Transfer) bool { return t.Channel != byReport })
	if reported.returns() == known.returns() {
		return refuse(c, c.Payout, Failure{Rule: RuleProviderDisagrees, Name: LineReturned}), nil
	}
	return []Event{ReturnReversed{Payout: p.No, Money: p.Money, Rail: p.Rail, Evidence: c.Evidence}}, m.recalledOrder(p)
}

func (e ReturnReversed) spec() eventSpec {
	return eventSpec{"ReturnReversed", 1, e.Payout, declare(e, EffectCorrection)}
}

func (e ReturnReversed) effect() Effect {
	return Effect{From: Returned, Ends: Paid, Category: CategoryReturnReversal, Net: e.Money, Rail: e.Rail}
}

func (e ReturnReversed) apply(m *Merchant, meta Meta) {
	p := m.findPayout(e.Payout)
	m.Wallet.giveBack(-p.Money.Minor)
	m.Counts.Returned--
	if e.Statement == "" { // a withdrawal has already removed it
		p.Transfers = Several(p.transfers().withoutLastReturn())
		p.ReturnDenied = true
	}
	m.uncompensate(p, -p.Money.Minor)
	m.noteAccount(p, false)
	p.State, p.ChangedAt, p.PaidSince = Paid, meta.EffectiveAt, m.Rev
	m.noteDelivery(p, "")
	if o := m.findOrder(p.Order); o != nil {
		o.Undecided++
	}
	m.noteUnpaid(p, e, meta.EffectiveAt)
}

// withoutLastReturn removes the latest return from each channel that knows all of them.
func (all transfers) withoutLastReturn() (rest transfers) {
	last, seen := all.returns(), map[string]int{}
	for _, t := range all {
		if t.Return {
			seen[t.Channel]++
		}
		if !t.Return || seen[t.Channel] < last {
			t.Booked = false
			rest = append(rest, t)
		}
	}
	return rest
}
