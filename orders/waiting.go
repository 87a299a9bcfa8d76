package orders

import (
	"cmp"
	"context"

	"github.com/amends-ledger/amends/domain"
)

// restatements keep what the platform has stated of an order's refund or stop without changing its facts. A waiting
// payout that has overruled those facts could not tell otherwise. They limit no other payout.
type restatements struct {
	Count   int `json:"count,omitempty"`
	Changes int `json:"changes,omitempty"`
	// Of the updates that gave a lower refund or a weaker stop than the order kept: the highest and firmest, and the last.
	// Highest also keeps a report that an outdated request has ended.
	Highest restriction `json:"highest,omitzero"`
	Last    restriction `json:"last,omitzero"`
}

type restriction struct {
	Refunded int64  `json:"refunded,omitempty"`
	State    string `json:"state,omitempty"`
}

// Concealed is what the platform has stated of an order, and what its facts need not show.
type Concealed struct {
	Refunded int64  // the highest such refund, in minor units
	State    string // the firmest such stop, or ""

	Statements int // how often a refund or a stop was stated, except by repeated updates and outdated requests
	Changes    int // how many updates have eased a refund or a stop, or confirmed one that staff gave
}

// Concealed returns what an order's facts may conceal. It is zero for an unknown order. policy may be nil.
func (f *File) Concealed(ctx context.Context, merchant, orderNo string, policy *domain.Policy) (Concealed, error) {
	shown, err := f.shown(ctx, merchant, orderNo)
	if shown == nil {
		return Concealed{}, err
	}
	r := shown.Restated
	hidden := (&Origin{Policy: policy}).highestWithReport(shown)
	return Concealed{hidden.Refunded, hidden.State, r.Count, r.Changes}, err
}

func (o *Origin) highestWithReport(r *record) restriction {
	highest := r.Restated.Highest
	facts := domain.OrderFacts{State: highest.State, Total: r.Total, Refunded: domain.Money{Minor: highest.Refunded}}
	o.narrow(&facts, r.report())
	return restriction{facts.Refunded.Minor, facts.State}
}

// countRequest sets the restatements of an order after a request that is no update of it. Both records may be nil.
func (o *Origin) countRequest(p *Patch, before, after *record) {
	if before == nil || after == nil {
		return
	}
	r := &after.Restated
	*r = before.Restated
	if o.Outdated { // its date may end an undated report, but not for a payout with a newer copy
		r.Highest = o.highestWithReport(before)
		return
	}
	if o.narrow(&domain.OrderFacts{}, &record{OrderFacts: p.Facts}) {
		r.Count++
	}
	if !o.Awaited { // a payout that waits from now on has overruled those updates too
		r.Highest = restriction{}
	}
}

// countUpdate sets the restatements of an order after an update. before may be nil.
func (o *Origin) countUpdate(p *Patch, before, after *record) {
	if before == nil {
		return
	}
	r := &after.Restated
	*r = before.Restated
	if o.eases(before, after) || o.confirms(before, after) {
		r.Changes++
	}
	if o.Staff != "" {
		return
	}
	if after.Refunded != before.Refunded || after.State != before.State {
		r.Highest, r.Last = restriction{}, restriction{}
	}
	endsLock := p.states("state") && !dated(&p.Facts) && o.stage(p.Facts.State) == payable // as in protect
	if endsLock && o.stage(r.Highest.State) <= paused {
		r.Highest.State, r.Last.State = "", ""
	}
	hidden := o.hiddenOf(p, after)
	if hidden == (restriction{}) || hidden == r.Last {
		return
	}
	r.Count, r.Last, r.Highest.Refunded = r.Count+1, hidden, max(r.Highest.Refunded, hidden.Refunded)
	if o.stage(hidden.State) > o.stage(r.Highest.State) {
		r.Highest.State = hidden.State
	}
}

// eases reports whether an update lowers a refund or weakens a stop. If they return, the facts look unchanged.
func (o *Origin) eases(before, after *record) bool {
	return after.Refunded.Minor < before.Refunded.Minor || o.stage(before.State) > max(unclear, o.stage(after.State))
}

// confirms reports whether the platform has given a refund or a stop that the order showed on the word of staff.
func (o *Origin) confirms(before, after *record) bool {
	was, is := cmp.Or(before.ofPlatform(), &record{}), cmp.Or(after.ofPlatform(), &record{})
	confirmsRefund := is.Refunded == before.Refunded && is.Refunded.Minor > was.Refunded.Minor
	confirmsStop := is.State == before.State && is.State != was.State && o.stage(is.State) > payable
	return confirmsRefund || confirmsStop
}

// hiddenOf returns the refund and the stop of an update that the order does not show after it.
func (o *Origin) hiddenOf(p *Patch, after *record) (hidden restriction) {
	if p.states("refunded") && p.Facts.Refunded.Minor < after.Refunded.Minor {
		hidden.Refunded = p.Facts.Refunded.Minor
	}
	if stop := o.stage(p.Facts.State); p.states("state") && stop > payable && stop < o.stage(after.State) {
		hidden.State = p.Facts.State
	}
	return hidden
}
