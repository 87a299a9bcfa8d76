// Package localday assigns instants to days in time zones that can change, without ever
// returning to an earlier day. It holds its state in memory, for code that reads a log from
// its start. Views store the same state in a projections.Calendar, and are checked against this.
// [Start] is the other direction: the instant at which a day begins.
package localday

import "time"

// Calendar holds the time zone of each merchant. The zero value is ready to use, and counts the
// days of unknown merchants in UTC. A merchant's instants must be passed in order.
type Calendar struct {
	merchants map[string]entry
	locations map[string]*time.Location
}

type entry struct {
	zone     string
	earliest string // the day reached when the zone last changed
}

// SetZone records that a merchant uses zone from at on.
func (c *Calendar) SetZone(merchant, zone string, at time.Time) {
	if c.merchants == nil {
		c.merchants, c.locations = map[string]entry{}, map[string]*time.Location{}
	}
	e, known := c.merchants[merchant]
	if known && e.zone != zone {
		e.earliest = c.Day(merchant, at)
	}
	e.zone = zone
	c.merchants[merchant] = e
	if c.locations[zone] == nil {
		c.locations[zone], _ = time.LoadLocation(zone) // the ledger loaded it before it stored the name
	}
}

func (c *Calendar) local(merchant string, at time.Time) time.Time {
	if location := c.locations[c.merchants[merchant].zone]; location != nil {
		return at.In(location)
	}
	return at.UTC()
}

// Day is the merchant's day at an instant, such as "2026-03-02".
func (c *Calendar) Day(merchant string, at time.Time) string {
	return max(c.local(merchant, at).Format(time.DateOnly), c.merchants[merchant].earliest)
}

// Offset is the number of seconds to add to an instant in UTC to get a time on its Day.
func (c *Calendar) Offset(merchant string, at time.Time) int64 {
	local := c.local(merchant, at)
	if day := c.Day(merchant, at); day != local.Format(time.DateOnly) {
		midnight, _ := time.Parse(time.DateOnly, day) // Day formatted it
		return midnight.Unix() - at.Unix()
	}
	_, seconds := local.Zone()
	return int64(seconds)
}

// Rows lists the merchants as the rows of a view's calendar table.
func (c *Calendar) Rows() (rows []map[string]any) {
	for merchant, e := range c.merchants {
		rows = append(rows, map[string]any{"merchant": merchant, "zone": e.zone, "earliest_day": e.earliest})
	}
	return rows
}
