package print

import (
	"cmp"
	"time"
)

// Zones are the clocks of merchants, for times that people read. Scripts get UTC.
type Zones struct {
	known  map[string]*time.Location
	chosen func() string
	name   func(merchant string) (string, error)
}

// NewZones are clocks by name, which reads the IANA name of a merchant's zone. Rows that tell
// no merchant are about the chosen one.
func NewZones(chosen func() string, name func(merchant string) (string, error)) *Zones {
	return &Zones{known: map[string]*time.Location{}, chosen: chosen, name: name}
}

// Of is a merchant's clock, and UTC where nobody can tell it: a table is worth more than
// the clock that it goes by, and its times say their offset.
func (z *Zones) Of(merchant string) *time.Location {
	if z == nil {
		return time.UTC
	}
	if merchant = cmp.Or(merchant, z.chosen()); merchant == "" {
		return time.UTC
	}
	if zone := z.known[merchant]; zone != nil {
		return zone
	}
	zone := time.UTC
	if name, err := z.name(merchant); err == nil {
		if found, err := time.LoadLocation(name); err == nil {
			zone = found
		}
	}
	z.known[merchant] = zone
	return zone
}

// Time is a moment to the second, on the merchant's clock, with its offset.
func (p *Printer) Time(merchant, s string) string {
	t, err := time.Parse(time.RFC3339Nano, s)
	if err != nil {
		return s
	}
	return t.In(p.Zones.Of(merchant)).Format(time.RFC3339)
}

// MomentOn is MomentAt for a row that counts on a day. After a change of zone, the merchant's clock may put
// the moment on another day: a table then shows only the day, by which filters find the row.
func (p *Printer) MomentOn(merchant string, t *time.Time, day string) string {
	if p.Format != AsTable || t == nil || day == "" || t.In(p.Zones.Of(merchant)).Format(time.DateOnly) == day {
		return MomentAt(t)
	}
	return day
}
