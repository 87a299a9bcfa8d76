package console

import (
	"maps"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/amends-ledger/amends/api/types"
)

// chart is a picture of figures that stand in a table beside it, drawn on a ground that is
// 360 wide. Colours and letters are the style sheet's.
type chart struct {
	ID, Title, Desc string
	Height          int
	Bars            []bar
	Lines           []line
	Words           []word
}

// bar is a box.
type bar struct {
	X, Y, Width, Height float64
	Tip                 string
}

// line is a rule from side to side.
type line struct{ X, Y float64 }

// word is a text, whose place is at its start, middle or end.
type word struct {
	X, Y   float64
	Anchor string
	Text   string
}

const (
	chartWidth = 360.0
	left       = 52.0 // of the bars of days: figures stand before it
	aside      = 4.0  // behind the last one, whose number is wider than it
	top, floor = 10.0, 150.0
	rowHeight  = 34.0
)

// dayChart has a bar for each of count days. paid has their minor units by date, and tick names
// a day on the axis, or returns "".
func (v *visit) dayChart(first time.Time, count int, currency string, paid map[string]int64, tick func(i int, day time.Time) string) *chart {
	shown := func(minor int64) string {
		text, _ := showMoney(sumIn(minor, currency)) // it accepts a Sum
		return text
	}
	var total, most int64
	best := ""
	for _, date := range slices.Sorted(maps.Keys(paid)) {
		if total += paid[date]; paid[date] > most {
			most, best = paid[date], date
		}
	}
	c := &chart{ID: "days-" + currency, Title: v.say("report.days"), Height: 172}
	c.Desc = v.say("report.days.desc", "total", shown(total), "day", best, "most", shown(most))
	ceiling := roundUp(most)
	if most == 0 {
		c.Desc, ceiling = v.say("report.days.none"), emptyCeiling
	}
	for _, part := range []int64{0, 1, 2} {
		y := floor - (floor-top)*float64(part)/2
		c.Lines = append(c.Lines, line{left, y})
		c.Words = append(c.Words, word{left - 6, y + 4, "end", short(shown(ceiling * part / 2))})
	}
	step := (chartWidth - left - aside) / float64(count)
	for i := range count {
		x, day := left+step*float64(i), first.AddDate(0, 0, i)
		if text := tick(i, day); text != "" {
			c.Words = append(c.Words, word{x + step/2, floor + 16, "middle", text})
		}
		if date := day.Format(time.DateOnly); paid[date] > 0 {
			height := max(1, (floor-top)*float64(paid[date])/float64(ceiling))
			c.Bars = append(c.Bars, bar{x + step*0.12, floor - height, step * 0.76, height, date + ": " + shown(paid[date])})
		}
	}
	return c
}

// emptyCeiling gives a chart without bars an axis of round amounts, in minor units.
const emptyCeiling = 10_000

// monthChart is the dayChart of a month.
func (v *visit) monthChart(month time.Time, days []types.StatisticsGroup) *chart {
	paid := map[string]int64{}
	for _, g := range days {
		paid[g.Group] = minorOf(g.Booked.Paid.Sum)
	}
	first := time.Date(month.Year(), month.Month(), 1, 0, 0, 0, 0, time.UTC)
	return v.dayChart(first, first.AddDate(0, 1, -1).Day(), v.about.Profile.Currency, paid, func(_ int, day time.Time) string {
		if day.Day() != 1 && day.Day()%5 != 0 {
			return ""
		}
		return strconv.Itoa(day.Day())
	})
}

// barsShown is how many bars there are one below the other: the table has all.
const barsShown = 8

// barChart has a bar for each row, with its name and sum above it.
func (v *visit) barChart(name string, rows []groupRow) *chart {
	c := &chart{ID: strings.ReplaceAll(name, ".", "-"), Title: v.say(name)}
	rows = rows[:min(len(rows), barsShown)]
	most := max(1, rows[0].minor)
	var said []string
	for i, r := range rows {
		y := rowHeight * float64(i)
		c.Words = append(c.Words, word{0, y + 14, "start", clipped(r.Name, 30)}, word{chartWidth, y + 14, "end", v.shown(r.minor)})
		said = append(said, r.Name+" "+v.shown(r.minor))
		if r.minor <= 0 {
			continue
		}
		c.Bars = append(c.Bars, bar{0, y + 20, max(1, chartWidth*float64(r.minor)/float64(most)), 6, r.Name + ": " + v.shown(r.minor)})
	}
	c.Height, c.Desc = int(rowHeight)*len(rows), strings.Join(said, "; ")
	return c
}

// shown is an amount in the merchant's currency as people write it.
func (v *visit) shown(minor int64) string {
	text, _ := showMoney(v.fromMinor(minor)) // it takes a sum
	return text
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

// short is an amount without its noughts.
func short(text string) string { return strings.TrimSuffix(text, ".00") }

// clipped is a text that is not too long for its place.
func clipped(text string, most int) string {
	if r := []rune(text); len(r) > most {
		return string(r[:most-1]) + "…"
	}
	return text
}
