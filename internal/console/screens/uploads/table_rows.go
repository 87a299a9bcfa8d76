package uploads

import (
	"cmp"
	"maps"
	"slices"
	"strconv"
	"strings"

	"github.com/amends-ledger/amends/internal/console/display"
	"github.com/amends-ledger/amends/internal/console/parts"
	"github.com/amends-ledger/amends/internal/console/shell"
	"github.com/amends-ledger/amends/internal/importer"
)

// tableRow is a line of a hand-kept table as its preview shows it.
type tableRow struct {
	ID    string // of its element
	Where string
	Text  string             // of a line that is no row
	Ask   *parts.SelectField // what that line says about the rows

	Order, Amount string             // as written
	Cells         []display.KeyValue // by heading: all the others
	Faults        []string
	Skip          string   // why it cannot be ticked
	Holds         []string // why it starts unticked
	Tick          string   // the value of its checkbox; "" if it has none
	Ticked        bool

	index int // of the sheet's rows; -1 for a line
	cells string
}

// tablePage is the shown part of a preview, with what travels in its form.
type tablePage struct {
	Pages   *parts.SelectField // nil if all rows are shown
	Shown   string             // the checkboxes of this page
	Toggled string             // see toggledTicks
}

// rows returns the rows and lines in the table's order.
func (t *keptTable) rows(v *shell.Visit) (all []*tableRow) {
	at := func(p importer.Place, index int) *tableRow {
		p.Line = t.line(p.Line)
		return &tableRow{ID: "line-" + p.String(), Where: v.Say("several.line", "sheet", p.Sheet, "line", p.Line), index: index}
	}
	before := map[*importer.SheetRow][]*tableRow{} // the lines above a row
	var last []*tableRow
	for _, l := range t.sheet.Lines {
		line := at(l.Place, -1)
		line.Text = l.Text
		if l.Asks {
			line.Ask = new(t.lines[l])
		}
		if len(l.Below) > 0 {
			before[l.Below[0]] = append(before[l.Below[0]], line)
		} else {
			last = append(last, line)
		}
	}
	seen := map[string]int{}
	for i, r := range t.sheet.Rows {
		row := at(r.Place(), i)
		row.Order, row.Amount, row.Holds = r.Text("order_no"), r.Text("amount"), slices.Clone(r.Remarks)
		for _, c := range r.Cells {
			row.cells += c.Text + "\n"
		}
		seen[row.cells]++
		row.cells = shell.HashOf(row.cells + strconv.Itoa(seen[row.cells]))
		if r.IsOffered() {
			row.Faults = r.Faults()
		} else {
			row.Skip = r.WhyLeftOut()
		}
		all = append(append(all, before[r]...), row)
	}
	return append(all, last...)
}

// isOffered reports whether nothing in the table itself forbids a row.
func (r *tableRow) isOffered() bool { return r.index >= 0 && r.Skip == "" && r.Faults == nil }

// The value of a checkbox begins with how it starts. It names its row by the cells and by what holds it back, so a
// person's choice outlasts other edits, but is void if the row gets another remark.
const startsTicked, startsUnticked = "t", "u"

// toggledTicks returns the checkboxes that a person has changed from how they start, on any page of the preview.
func toggledTicks(v *shell.Visit) map[string]bool {
	toggled := map[string]bool{}
	for tick := range strings.FieldsSeq(v.PostFormValue("toggled")) {
		toggled[tick] = true
	}
	for tick := range strings.FieldsSeq(v.PostFormValue("shown")) {
		toggled[tick] = slices.Contains(v.PostForm["tick"], tick) != strings.HasPrefix(tick, startsTicked)
	}
	maps.DeleteFunc(toggled, func(_ string, is bool) bool { return !is })
	return toggled
}

func joinTicks(ticks map[string]bool) string {
	return strings.Join(slices.Sorted(maps.Keys(ticks)), " ")
}

func (r *tableRow) setTick(startsOn bool, toggled map[string]bool) {
	r.Tick = startsUnticked
	if startsOn {
		r.Tick = startsTicked
	}
	r.Tick += shell.HashOf(r.cells + strings.Join(r.Holds, "\n"))
	r.Ticked = startsOn != toggled[r.Tick]
}

// choosePage returns the range of some rows that the form asks for.
func (p *tablePage) choosePage(v *shell.Visit, rows int) (from, to int) {
	if rows > parts.RowsShown {
		var choices []display.KeyValue
		for from := 0; from < rows; from += parts.RowsShown {
			choices = append(choices, display.KeyValue{Key: strconv.Itoa(from), Value: v.Say("several.page.rows", "from", from+1, "to", min(from+parts.RowsShown, rows), "of", rows)})
		}
		p.Pages = new(parts.Selected(v, "page", v.Say("several.page"), choices))
		from, _ = strconv.Atoi(cmp.Or(p.Pages.Value, "0")) // it is one of the choices
	}
	return from, min(from+parts.RowsShown, rows)
}

// show adds a row's cells, and notes its checkbox.
func (p *tablePage) show(t *keptTable, r *tableRow) {
	if r.index < 0 {
		return
	}
	row := t.sheet.Rows[r.index]
	for i, c := range row.Cells {
		isShown := slices.Contains(row.Table.Columns("order_no"), i) || slices.Contains(row.Table.Columns("amount"), i)
		if text, _ := c.Said(); text != "" && !isShown {
			r.Cells = append(r.Cells, display.KeyValue{Key: row.HeadingAt(i), Value: importer.Shown(text)})
		}
	}
	p.Shown = strings.TrimSpace(p.Shown + " " + r.Tick)
}
