package cell

import (
	"regexp"
	"strconv"
	"strings"
	"time"

	"github.com/amends-ledger/amends/internal/clock/localday"
	"github.com/amends-ledger/amends/internal/sheet/fault"
)

// Years that a time may be in. Outside of them it is a slip of the pen.
const (
	minYear = 1900
	maxYear = 2200
)

var (
	yearFirst = regexp.MustCompile(`^([0-9]{4})([-/.])([0-9]{1,2})[-/.]([0-9]{1,2})(?:[ t]+(.+))?$`)
	yearLast  = regexp.MustCompile(`^([0-9]{1,2})([-/.])([0-9]{1,2})[-/.]([0-9]{4}|[0-9]{2})(?:[ t,]+(.+))?$`)
	together  = regexp.MustCompile(`^([0-9]{4})([0-9]{2})([0-9]{2})(?:[ t]*([0-9]{2}):?([0-9]{2})(?::?([0-9]{2}))?)?$`)
	dayName   = regexp.MustCompile(`^([0-9]{1,2})[- ]([a-z]{3})[a-z]*\.?[-, ]+([0-9]{4}|[0-9]{2})(?:[ ,]+(.+))?$`)
	nameDay   = regexp.MustCompile(`^([a-z]{3})[a-z]*\.? ([0-9]{1,2}),? ([0-9]{4}|[0-9]{2})(?:[ ,]+(.+))?$`)
	clock     = regexp.MustCompile(`^(上午|下午|am|pm)? ?([0-9]{1,2}):([0-9]{2})(?::([0-9]{2})(?:[.,]([0-9]{1,9}))?)? ?(am|pm)?(?: ?(z|utc|gmt|[+-][0-9]{2}:?[0-9]{2}|[+-][0-9]{2}))?$`)
	serial    = regexp.MustCompile(`^([0-9]{5})(\.[0-9]+)?$`)

	months = []string{"jan", "feb", "mar", "apr", "may", "jun", "jul", "aug", "sep", "oct", "nov", "dec"}

	// hanzi makes the signs of a Chinese date those of others.
	hanzi = strings.NewReplacer("年", "-", "月", "-", "日", " ", "号", " ", "號", " ", "时", ":", "時", ":", "点", ":", "點", ":", "分", ":", "秒", "")
)

// Time reads a time: a local one in zone, unless it says its own offset. A date is the
// first instant of that day. wall is what the cell itself shows, as if it were UTC. h may
// be nil.
func (h *Habits) Time(c Cell, zone *time.Location) (at, wall time.Time, err error) {
	s, _ := c.Said()
	said := s
	if err := notValue(s); err != nil {
		return at, wall, err
	}
	if len(s) == len(time.DateTime) { // as most exports write it
		if wall, err := time.Parse(time.DateTime, s); err == nil {
			return bounded(localday.FirstInstant(wall, zone), wall, said)
		}
	}
	if t, err := time.Parse(time.RFC3339Nano, s); err == nil {
		return bounded(t, time.Date(t.Year(), t.Month(), t.Day(), t.Hour(), t.Minute(), t.Second(), t.Nanosecond(), time.UTC), said)
	}
	s = narrow(s)
	if strings.ContainsAny(s, "年月日") {
		s = strings.TrimRight(strings.Join(strings.Fields(hanzi.Replace(s)), " "), ": -")
	}
	s = strings.ToLower(s)
	y, m, d, rest, err := h.day(s, said)
	if err != nil {
		return at, wall, err
	}
	if y == 0 {
		if wall, ok := fromSerial(s); ok {
			return bounded(localday.FirstInstant(wall, zone), wall, said)
		}
		return at, wall, fault.New("time.not", "text", strconv.Quote(said))
	}
	wall = time.Date(y, time.Month(m), d, 0, 0, 0, 0, time.UTC)
	if m < 1 || m > 12 || wall.Day() != d {
		return at, wall, fault.New("time.not", "text", strconv.Quote(said))
	}
	if rest == "" {
		return bounded(localday.FirstInstant(wall, zone), wall, said)
	}
	since, offset, fixed, ok := ofDay(rest)
	if !ok {
		return at, wall, fault.New("time.not", "text", strconv.Quote(said))
	}
	wall = wall.Add(since)
	if fixed {
		return bounded(wall.Add(-offset), wall, said)
	}
	return bounded(localday.FirstInstant(wall, zone), wall, said)
}

func bounded(at, wall time.Time, said string) (time.Time, time.Time, error) {
	if year := wall.Year(); year < minYear || year > maxYear {
		return at, wall, fault.New("time.year", "text", strconv.Quote(said), "first", strconv.Itoa(minYear), "last", strconv.Itoa(maxYear))
	}
	return at.UTC(), wall, nil
}

// day reads the date that s begins with; rest is what stands behind it. A year of 0 says
// that there is none.
func (h *Habits) day(s, said string) (y, m, d int, rest string, err error) {
	number := func(s string) int { n, _ := strconv.Atoi(s); return n }
	if p := yearFirst.FindStringSubmatch(s); p != nil {
		return number(p[1]), number(p[3]), number(p[4]), p[5], nil
	}
	if p := together.FindStringSubmatch(s); p != nil && number(p[1]) >= minYear && number(p[1]) <= maxYear {
		if p[4] != "" {
			rest = p[4] + ":" + p[5] + ":" + (p[6] + "00")[:2]
		}
		return number(p[1]), number(p[2]), number(p[3]), rest, nil
	}
	if p := dayName.FindStringSubmatch(s); p != nil {
		if len(p[1]) == 2 && len(p[3]) == 2 && h.dates() == YearFirst {
			p[1], p[3] = p[3], p[1]
		}
		return fullYear(p[3]), month(p[2]), number(p[1]), p[4], nil
	}
	if p := nameDay.FindStringSubmatch(s); p != nil {
		return fullYear(p[3]), month(p[1]), number(p[2]), p[4], nil
	}
	p := yearLast.FindStringSubmatch(s)
	if p == nil {
		return 0, 0, 0, "", nil
	}
	first, second, order := number(p[1]), number(p[3]), h.dates()
	switch short := len(p[4]) == 2; {
	case short && order == Unsaid:
		return 0, 0, 0, "", fault.New("time.short", "text", strconv.Quote(said))
	case short && order == YearFirst:
		return fullYear(p[1]), second, number(p[4]), p[5], nil
	case short: // the cell cannot overrule the order, since any part may be the year
	case p[2] == "." || first > 12 || first == second: // who writes points writes the day first
		order = DayFirst
	case second > 12:
		order = MonthFirst
	case order == Unsaid || order == YearFirst:
		return 0, 0, 0, "", fault.New("time.which", "text", strconv.Quote(said),
			"one", isoDay(p[4], second, first), "other", isoDay(p[4], first, second))
	}
	if order == MonthFirst {
		first, second = second, first
	}
	return fullYear(p[4]), second, first, p[5], nil
}

// fullYear reads a year. Two digits are 1969 to 2068, as in POSIX strptime.
func fullYear(s string) int {
	year, _ := strconv.Atoi(s)
	switch {
	case len(s) > 2:
		return year
	case year < 69:
		return 2000 + year
	}
	return 1900 + year
}

func isoDay(year string, month, day int) string {
	two := func(n int) string { return strconv.Itoa(n + 100)[1:] }
	return year + "-" + two(month) + "-" + two(day)
}

func month(name string) int {
	for i, m := range months {
		if m == name {
			return i + 1
		}
	}
	return 0
}

// ofDay reads a time of day, and the offset from UTC if it has one.
func ofDay(s string) (since, offset time.Duration, fixed, ok bool) {
	p := clock.FindStringSubmatch(strings.TrimRight(s, " :"))
	if p == nil {
		return 0, 0, false, false
	}
	hours, _ := strconv.Atoi(p[2])
	minutes, _ := strconv.Atoi(p[3])
	seconds, _ := strconv.Atoi(p[4])
	nanos, _ := strconv.Atoi((p[5] + "000000000")[:9])
	half := p[1] + p[6]
	if half != "" {
		if hours < 1 || hours > 12 && (half == "am" || half == "pm") || hours > 23 {
			return 0, 0, false, false
		}
		if afternoon := half == "pm" || half == "下午"; afternoon && hours < 12 {
			hours += 12
		} else if !afternoon && hours == 12 {
			hours = 0
		}
	}
	if hours > 23 || minutes > 59 || seconds > 60 {
		return 0, 0, false, false
	}
	since = time.Duration(hours)*time.Hour + time.Duration(minutes)*time.Minute + time.Duration(seconds)*time.Second + time.Duration(nanos)
	if p[7] == "" {
		return since, 0, false, true
	}
	if sign := p[7][0]; sign == '+' || sign == '-' {
		figures := strings.ReplaceAll(p[7][1:], ":", "")
		h, _ := strconv.Atoi(figures[:2])
		m, _ := strconv.Atoi((figures + "00")[2:4])
		offset = time.Duration(h)*time.Hour + time.Duration(m)*time.Minute
		if sign == '-' {
			offset = -offset
		}
	}
	return since, offset, true, true
}

// fromSerial reads the days since 1899-12-30 that spreadsheets keep a time as, to the
// second: of the years 1954 to 2173.
func fromSerial(s string) (time.Time, bool) {
	p := serial.FindStringSubmatch(s)
	if p == nil || p[1] < "20000" {
		return time.Time{}, false
	}
	days, _ := strconv.Atoi(p[1])
	part, _ := strconv.Atoi((strings.TrimPrefix(p[2], ".") + "000000000")[:9]) // of a day, in billionths
	seconds := (part*86_400 + 500_000_000) / 1_000_000_000
	return time.Date(1899, 12, 30+days, 0, 0, seconds, 0, time.UTC), true
}
