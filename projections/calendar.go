package projections

import (
	"context"
	"fmt"
	"time"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/eventstore"
	"github.com/amends-ledger/amends/internal/derive/eventtypes"
)

// Calendar tells a view on which local day something happened to a merchant. It
// is a table of the view, so that a day is counted in the zone that the merchant
// had then, also after a restart.
type Calendar struct {
	*Table[string, merchantZone]
	zones map[string]*time.Location
}

type merchantZone struct {
	Merchant, Zone string
	Earliest       string // the day reached when the zone last changed; "" if it never has
}

func (z *merchantZone) fields() []any { return []any{&z.Merchant, &z.Zone, &z.Earliest} }

// CalendarTypes are the event types that a Calendar reads.
var CalendarTypes = eventtypes.Of(domain.MerchantRegistered{}, domain.MerchantProfileChanged{})

// CalendarSchema is the schema of a Calendar's table.
func CalendarSchema(name string) *Schema {
	return &Schema{
		Name:    name,
		Columns: []Column{{Name: "merchant", Type: Text}, {Name: "zone", Type: Text}, {Name: "earliest_day", Type: Text}},
		Key:     []string{"merchant"},
	}
}

// ZoneUnchangedIn returns the position up to which a view's calendar has seen a merchant keep its
// first zone. It is 0 if the zone has changed, or the merchant is not known.
func ZoneUnchangedIn(ctx context.Context, db *DB, view string, s *Schema, merchant string) (eventstore.Position, error) {
	var w Where
	w.And("merchant = ?", merchant)
	list := List[merchantZone]{View: view, Table: s, Fields: (*merchantZone).fields, Sort: s.Key}
	page, err := list.Page(ctx, db, w, PageOptions{Limit: 1})
	if err != nil || len(page.Rows) == 0 || page.Rows[0].Earliest != "" {
		return 0, err
	}
	return page.AsOf, nil
}

// NewCalendar makes a calendar that is kept in a table of this schema.
func NewCalendar(s *Schema) *Calendar {
	return &Calendar{
		Table: NewTable(s, (*merchantZone).fields, s.Key, func(k string) []any { return []any{k} }),
		zones: map[string]*time.Location{},
	}
}

// Observe takes up a merchant's zone, if e is about it.
func (c *Calendar) Observe(e *Event) {
	zone := ""
	switch b := e.Body.(type) {
	case domain.MerchantRegistered:
		zone = b.Zone
	case domain.MerchantProfileChanged:
		zone = b.Zone
	default:
		return
	}
	m := c.Ensure(e.Merchant, merchantZone{Merchant: e.Merchant, Zone: zone})
	if m.Zone == zone {
		return
	}
	if day, err := c.Day(e); err == nil { // no row was booked in a zone that cannot be loaded
		m.Earliest = day
	}
	m.Zone = zone
}

// Day is the merchant's local day at e ("2011-03-27"); of an event that belongs
// to no known merchant it is the day in UTC. The merchant must have been wanted.
//
// Days never go back. After a move to a zone where it is still an earlier day, events stay on
// the day that the merchant had reached, so that a closed day or month does not change.
func (c *Calendar) Day(e *Event) (string, error) {
	at, err := c.local(e)
	return at.Format(time.DateOnly), err
}

// Offset is how far the merchant's clock was from UTC at e, in seconds, east of it more
// than zero. It is for a column that Where.Within reads. While Day is ahead of the zone's
// date, the clock stands at the start of Day.
func (c *Calendar) Offset(e *Event) (int64, error) {
	at, err := c.local(e)
	_, seconds := at.Zone()
	return int64(seconds), err
}

func (c *Calendar) local(e *Event) (time.Time, error) {
	m := c.Get(e.Merchant)
	if m == nil {
		return e.EffectiveAt.UTC(), nil
	}
	zone, err := c.zone(m.Zone)
	if err != nil {
		return time.Time{}, err
	}
	at := e.EffectiveAt.In(zone)
	if m.Earliest == "" || at.Format(time.DateOnly) >= m.Earliest {
		return at, nil
	}
	midnight, err := time.Parse(time.DateOnly, m.Earliest)
	return at.In(time.FixedZone("", int(midnight.Unix()-at.Unix()))), err
}

func (c *Calendar) zone(name string) (*time.Location, error) {
	if z := c.zones[name]; z != nil {
		return z, nil
	}
	z, err := time.LoadLocation(name)
	if err != nil {
		return nil, fmt.Errorf("count days in zone %s: %w", name, err)
	}
	c.zones[name] = z
	return z, nil
}
