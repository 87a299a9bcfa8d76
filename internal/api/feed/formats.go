package feed

import (
	"encoding/json"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/eventstore"
	"github.com/amends-ledger/amends/internal/api/route"
	"github.com/amends-ledger/amends/internal/feed/bus"
	"github.com/amends-ledger/amends/internal/feed/published"
)

// encode returns an event in the feed's format.
func (f *feed) encode(rec *eventstore.Recorded) ([]byte, error) {
	if f.cloudEvents {
		line, err := bus.Encode(rec)
		if err != nil {
			return nil, err
		}
		attributes, err := f.server.payouts.Attributes(f.request.Context(), rec)
		return published.Extend(line, attributes), err
	}
	e, err := route.StoredEvent(rec)
	if err != nil {
		return nil, err
	}
	live, err := f.server.payouts.Live(f.request.Context(), rec)
	if err != nil {
		return nil, err
	}
	e.Livemode = &live
	if f.call.Owned {
		e.Meta = rec.Meta
	}
	if f.bare {
		e.Data, err = aboutPayout(rec.Data)
	} else if !f.call.Owned { // the local CLI scans whole logs, and would not use it
		e.Payout, err = f.server.payouts.Payout(f.request.Context(), rec)
	}
	if err != nil {
		return nil, err
	}
	return json.Marshal(e)
}

// aboutPayout is what remains of an event's data where only the payout is told.
func aboutPayout(data []byte) (json.RawMessage, error) {
	no, _ := domain.PayoutOf(data) // many events are about none
	return json.Marshal(struct {
		Payout string `json:"payout_no,omitempty"`
	}{no})
}
