package report

import (
	"strings"
	"time"

	"github.com/amends-ledger/amends/internal/console/display"
	"github.com/amends-ledger/amends/internal/console/shell"
)

// chart is a bar chart. Horizontal positions are percentages and vertical ones pixels, so that its
// text has the same size at any width.
type chart struct {
	ID, Title, Desc string
	Linked          bool // bars are links, which a table repeats for keyboards and screen readers
	Columns         []column
	Lines           []line
}

// point is a day or a month of a chart.
type point struct {
	Name, Tick       string // Tick labels the axis, unless it is empty
	Href, BeforeHref string
	minor, before    int64 // before is the same point of the previous period
}

// column is a point as it is drawn.
type column struct {
	point
	Middle  float64
	Highest bool // a phone has room for this value only
	Tip     string
	Bars    []bar
	Value   *line // above the bar
}

type bar struct {
	X, Y, Width, Height float64
	Before              bool
}

// line is a text at a height: of a grid line, or of a bar.
type line struct {
	Y    float64
	Text string
}

const (
	chartTop, chartFloor = 8.0, 148.0
	// emptyCeiling gives a chart without bars an axis of round amounts, in minor units.
	emptyCeiling = 10_000
	// maxValued bars have room for their values on a desk.
	maxValued = 16
)

// newChart needs at least one point.
func newChart(v *shell.Visit, title, currency string, points []point) *chart {
	var total, low, high int64
	best, compared := points[0], false
	for _, p := range points {
		total, low, high = total+p.minor, min(low, p.minor, p.before), max(high, p.minor, p.before)
		if compared = compared || p.before != 0; p.minor > best.minor {
			best = p
		}
	}
	c := &chart{ID: "days-" + currency, Title: title, Linked: best.Href != ""}
	c.Desc = v.Say("report.days.desc", "total", display.ShownIn(total, currency), "day", best.Name, "most", display.ShownIn(best.minor, currency))
	if high == 0 && low == 0 {
		c.Desc, high = v.Say("report.days.none"), emptyCeiling
	}
	step := roundUp(max(high, -low)) / 2
	low, high = (low-step+1)/step*step, (high+step-1)/step*step
	y := func(minor int64) float64 {
		return chartFloor - (chartFloor-chartTop)*float64(minor-low)/float64(high-low)
	}
	for at := low; at <= high; at += step {
		c.Lines = append(c.Lines, line{y(at), strings.TrimSuffix(display.ShownIn(at, currency), ".00")})
	}
	width := 100 / float64(len(points))
	for i, p := range points {
		col := column{point: p, Middle: width * (float64(i) + 0.5), Tip: p.Name + ": " + display.ShownIn(p.minor, currency)}
		add := func(minor int64, from, to float64, before bool) {
			if top, bottom := y(max(minor, 0)), y(min(minor, 0)); minor != 0 {
				col.Bars = append(col.Bars, bar{width * (float64(i) + from), top, width * (to - from), max(1, bottom-top), before})
			}
		}
		if compared {
			col.Tip += " · " + v.Say("report.previous", "value", display.ShownIn(p.before, currency))
			add(p.before, 0.1, 0.36, true)
			add(p.minor, 0.38, 0.9, false)
		} else {
			add(p.minor, 0.15, 0.85, false)
		}
		if p.minor != 0 && (len(points) <= maxValued || p == best) {
			col.Value = &line{y(max(p.minor, p.before, 0)) - 4, strings.TrimSuffix(display.ShownIn(p.minor, currency), ".00")}
		}
		col.Highest = p == best
		c.Columns = append(c.Columns, col)
	}
	return c
}

// dayChart has a bar for each of count days. paid has their minor units by date, and tick names
// a day on the axis, or returns "".
func dayChart(v *shell.Visit, first time.Time, count int, currency string, paid map[string]int64, tick func(i int, day time.Time) string) *chart {
	points := make([]point, count)
	for i := range points {
		day := first.AddDate(0, 0, i)
		points[i] = point{Name: day.Format(time.DateOnly), Tick: tick(i, day), minor: paid[day.Format(time.DateOnly)]}
	}
	return newChart(v, v.Say("report.trend.day"), currency, points)
}

// roundUp is the next number with one digit and noughts, or 1, 2 or 5 before them: what the
// highest line of a chart stands for. It is even, so that half of it is whole.
func roundUp(n int64) int64 {
	for unit := int64(2); ; unit *= 10 {
		for _, times := range []int64{1, 2, 3, 5} {
			if n <= times*unit {
				return times * unit
			}
		}
	}
}
