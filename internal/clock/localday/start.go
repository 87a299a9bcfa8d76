package localday

import "time"

// FirstInstant is the first instant at which a clock in zone shows wall (given as if it were UTC) or, where
// a change of clocks skips wall, shows more. time.Date does not promise which of two it takes.
func FirstInstant(wall time.Time, zone *time.Location) time.Time {
	const farthest = 26 * time.Hour // no offset from UTC is as large
	for at := wall.Add(-farthest); ; {
		local := at.In(zone)
		_, offset := local.Zone()
		_, end := local.ZoneBounds()
		shows := wall.Add(-time.Duration(offset) * time.Second) // wall, while this offset is in force
		if shows.Before(at) {
			shows = at
		}
		if end.IsZero() || shows.Before(end) {
			return shows.UTC()
		}
		at = end
	}
}

// Start is the first instant of a date in zone. Midnight may not exist there, or come twice.
func Start(year int, month time.Month, day int, zone *time.Location) time.Time {
	return FirstInstant(time.Date(year, month, day, 0, 0, 0, 0, time.UTC), zone).In(zone)
}

// Bounds returns the Start of a date such as "2026-03-02", and that of the next one.
func Bounds(date string, zone *time.Location) (start, end time.Time, err error) {
	parsed, err := time.Parse(time.DateOnly, date)
	if err != nil {
		return start, end, err
	}
	year, month, day := parsed.Date()
	return Start(year, month, day, zone), Start(year, month, day+1, zone), nil
}
