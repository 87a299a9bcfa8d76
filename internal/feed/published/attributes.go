// Package published adds to an event about a payout what its consumer would otherwise have to look
// up. The attributes are derived from the log alone, so an event gets the same ones on every node,
// on every channel and at any time.
package published

import (
	"cmp"
	"context"
	"encoding/json"
	"fmt"
	"strconv"
	"sync"
	"time"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/eventstore"
	"github.com/amends-ledger/amends/internal/derive/promise"
	"github.com/amends-ledger/amends/projections"
)

// attributes are those of a payout's request, named as in bus.CloudEvent.
type attributes struct {
	OrderNo   string `json:"orderno,omitempty"`
	External  string `json:"external,omitempty"`
	Entry     string `json:"entry,omitempty"`
	Amount    string `json:"amount"`
	Currency  string `json:"currency"`
	Reason    string `json:"reason"`
	Requester string `json:"requester"`
	Replaces  string `json:"replaces,omitempty"`
}

// Describer derives the attributes. Its methods may be called concurrently.
type Describer struct {
	store eventstore.Store
	views *projections.DB
	modes modes
	cache eventCache

	mu           sync.Mutex
	merchants    map[string]*merchant
	recent, past map[payoutKey]request // see remember
}

// New returns a Describer. views may be nil: they only spare it long reads of the log, and it
// never waits for them.
func New(store eventstore.Store, views *projections.DB) *Describer {
	return &Describer{
		store: store, views: views, merchants: map[string]*merchant{}, recent: map[payoutKey]request{},
		modes: modes{merchants: map[string]eventstore.Position{}}, cache: eventCache{store: store, maxBytes: maxCachedBytes},
	}
}

// Attributes returns JSON object members, each with a leading comma.
func (d *Describer) Attributes(ctx context.Context, rec *eventstore.Recorded) ([]byte, error) {
	live, err := d.Live(ctx, rec)
	if err != nil {
		return nil, err
	}
	about, err := d.description(ctx, rec)
	return strconv.AppendBool(append(about.members(), `,"livemode":`...), live), err
}

// Payout returns the attributes as the feed's default format has them, or nil if the event is about no payout.
func (d *Describer) Payout(ctx context.Context, rec *eventstore.Recorded) (*types.EventPayout, error) {
	about, err := d.description(ctx, rec)
	if err != nil || about.payout == "" {
		return nil, err
	}
	r := about.request.attributes
	return &types.EventPayout{
		PayoutNo: about.payout, Merchant: about.merchant, OrderNo: r.OrderNo, External: r.External, Entry: r.Entry,
		Money: types.Money{Amount: r.Amount, Currency: r.Currency}, Reason: r.Reason, Requester: r.Requester, BookingDay: about.day,
		Replaces: r.Replaces, NetAmount: about.net, PromiseNo: about.promise.no, Standing: string(about.promise.standing), Merged: about.promise.merged,
	}, nil
}

// description has an event's attributes. It is zero if the event is about no payout.
type description struct {
	payoutKey
	request  request
	day, net string
	promise  promiseState
}

// members returns the attributes as JSON. Only those of the request can need escaping.
func (d *description) members() []byte {
	const others = 160 // bytes that the further attributes usually take at most
	text := append(make([]byte, 0, len(d.request.members)+others), d.request.members...)
	add := func(prefix, value string) {
		if value != "" {
			text = append(text, prefix...)
			text = append(text, value...)
			text = append(text, '"')
		}
	}
	add(`,"bookingday":"`, d.day)
	add(`,"netamount":"`, d.net)
	add(`,"promise":"`, d.promise.no)
	add(`,"standing":"`, string(d.promise.standing))
	add(`,"merged":"`, d.promise.merged)
	return text
}

func (d *Describer) description(ctx context.Context, rec *eventstore.Recorded) (description, error) {
	id, ok := domain.MerchantOfStream(rec.Stream)
	if !ok {
		return description{}, nil
	}
	m := d.merchant(id)
	d.cache.add(m, rec)
	if err := m.noteReread(rec); err != nil {
		return description{}, fmt.Errorf("describe event %d: %w", rec.Position, err)
	}
	payout := promise.PayoutOf(rec)
	if payout == "" {
		return description{}, nil
	}
	about, err := d.describe(ctx, m, payout, rec)
	if err != nil {
		return description{}, fmt.Errorf("describe event %d of payout %s: %w", rec.Position, payout, err)
	}
	return about, nil
}

func (d *Describer) describe(ctx context.Context, m *merchant, payout string, rec *eventstore.Recorded) (description, error) {
	meta, ofCommand, err := domain.DecodeMeta(rec.Meta)
	if err != nil {
		return description{}, err
	}
	requested, day, err := d.requestAndDay(ctx, m, payout, rec, meta.EffectiveAt)
	if err != nil || requested.members == "" {
		return description{}, err
	}
	net, bookedOn, err := netAmount(rec)
	if err != nil {
		return description{}, err
	}
	state, err := d.standing(ctx, m, payout, requested, rec, ofCommand)
	return description{payoutKey{m.id, payout}, requested, cmp.Or(bookedOn, day), net, state}, err
}

func (d *Describer) requestAndDay(ctx context.Context, m *merchant, payout string, rec *eventstore.Recorded, at time.Time) (request, string, error) {
	m.mu.Lock()
	defer m.mu.Unlock()
	if err := d.advance(ctx, m, rec); err != nil {
		return request{}, "", err
	}
	requested, err := d.request(ctx, m, payout, rec)
	return requested, m.day(rec.Revision, at), err
}

// Extend adds members to the JSON object that ends text.
func Extend(text, members []byte) []byte {
	return append(append(text[:len(text)-len("}")], members...), '}')
}

// requestOf reads a PayoutRequested or PayoutRefused.
func (m *merchant) requestOf(rec *eventstore.Recorded) (request, error) {
	event, meta, err := decode(rec)
	if err != nil {
		return request{}, err
	}
	r := request{revision: rec.Revision}
	var t domain.PayoutTerms
	switch e := event.(type) {
	case domain.PayoutRequested:
		t = e.PayoutTerms
		r.first = t.Replaces == "" && t.Earlier == "" && e.Confirm != domain.ConfirmRecovered
	case domain.PayoutRefused:
		t = e.PayoutTerms
		t.Replaces = "" // a refused request replaces nothing
	}
	if meta.Actor == (domain.Actor{Role: domain.RoleOwner}) { // as the statistics name the owner
		meta.Actor.ID = m.owner
	}
	r.attributes = &attributes{orderOf(&t), t.External, t.Entry, t.Money.Amount(), string(t.Money.Currency), t.Reason, meta.Actor.String(), t.Replaces}
	object, err := json.Marshal(r.attributes)
	if err != nil {
		return request{}, err
	}
	r.members = "," + string(object[1:len(object)-1])
	return r, nil
}

func orderOf(t *domain.PayoutTerms) string {
	if t.OrderNo == "" && t.Order != nil {
		return t.Order.ID
	}
	return t.OrderNo
}

func decode(rec *eventstore.Recorded) (domain.Event, domain.Meta, error) {
	meta, _, err := domain.DecodeMeta(rec.Meta)
	if err != nil {
		return nil, meta, err
	}
	event, err := domain.Decode(rec.Type, rec.Version, rec.Data)
	return event, meta, err
}
