package uploads

import (
	"slices"
	"strconv"

	"github.com/amends-ledger/amends/internal/console/display"
	"github.com/amends-ledger/amends/internal/console/parts"
	"github.com/amends-ledger/amends/internal/console/shell"
	"github.com/amends-ledger/amends/internal/importer"
	"github.com/amends-ledger/amends/internal/sheet"
	"github.com/amends-ledger/amends/internal/sheet/cell"
	"github.com/amends-ledger/amends/internal/sheet/columns"
)

// headingsOffered is more than the widest known export has.
const headingsOffered = 150

// columnQuestion asks what a column of the file holds. Its label is the heading, and its value a field.
type columnQuestion struct {
	parts.SelectField
	Example string
	Folded  bool // nothing reads it, and nothing suggests that it matters

	index   int
	further bool // only a later sheet has it
}

func headingOf(c cell.Cell) string {
	text, _ := c.Said() // a cell with an error has no heading
	return columns.OneLine(text)
}

// columnQuestions has none if no row looks like a header.
func columnQuestions(v *shell.Visit, in *importer.Table) (all []columnQuestion) {
	choices := []display.KeyValue{{Key: "", Value: v.Say("upload.unread")}}
	for _, f := range in.Form.Fields {
		label := fieldLabel(v, in.Form.About, f.Name)
		if f.Need && !f.UnlessMapped {
			label = v.Say("upload.required", "field", label)
		}
		choices = append(choices, display.KeyValue{Key: f.Name, Value: label})
	}
	choices = append(choices, display.KeyValue{Key: unused, Value: v.Say("upload.unused")})
	if in.Form.IsHandKept() { // there it is a statement about the column
		choices[len(choices)-1].Value = v.Say("several.ignore")
	}
	examples, header := examplesOf(in), slices.Clone(in.Header)
	for _, further := range in.Further {
		for _, c := range further.Header {
			if len(header) < headingsOffered && !slices.ContainsFunc(header, func(known cell.Cell) bool { return headingOf(known) == headingOf(c) }) {
				header = append(header, c)
			}
		}
	}
	for i, c := range header[:min(len(header), headingsOffered)] {
		if heading := headingOf(c); heading != "" {
			list := parts.Selected(v, columnPrefix+strconv.Itoa(i), heading, slices.Clone(choices))
			all = append(all, columnQuestion{SelectField: list, Example: examples[i], index: i, further: i >= len(in.Header)})
		}
	}
	return all
}

// examplesOf has the first value of each column. A recognized file has its preview instead.
func examplesOf(in *importer.Table) map[int]string {
	const shown = 40 // characters
	examples := map[int]string{}
	if in.Recognized() || len(in.Header) == 0 {
		return examples
	}
	_ = in.EachRaw(func(row cell.Row) { // the import reports a damaged file
		for i, c := range row {
			if examples[i] == "" && c.Line > in.Header[0].Line {
				text := []rune(columns.OneLine(c.Text))
				examples[i] = string(text[:min(len(text), shown)])
			}
		}
	})
	return examples
}

// describeColumns says what becomes of each column that has no answer.
func (u *upload) describeColumns(v *shell.Visit, in *importer.Table) {
	partial, _ := (&columns.Matcher{Fields: in.Form.Fields, Said: in.Mapping}).Find(in.Header)
	u.Asks = !in.Recognized() && len(u.Columns) > 0
	for i := range u.Columns {
		q := &u.Columns[i]
		read := slices.IndexFunc(in.Form.Fields, func(f columns.Field) bool {
			if in.Recognized() {
				reads := func(t *sheet.Table) bool { return slices.Contains(t.Headings(f.Name), q.Label) }
				return reads(in.Table) || slices.ContainsFunc(in.Further, reads)
			}
			return slices.Contains(partial.Index[f.Name], q.index)
		})
		switch {
		case q.Value != "":
			q.Choices[0].Value = v.Say("upload.automatic")
		case read >= 0:
			q.Choices[0].Value = v.Say("upload.detected", "field", fieldLabel(v, in.Form.About, in.Form.Fields[read].Name))
		default:
			q.Folded = in.Recognized() && in.Form.About == columns.Orders && importer.LikelyField(q.Label) == ""
		}
	}
}

// apply makes the column the only source of its field on its sheet, and the source of no other.
func (q columnQuestion) apply(l *columns.Layout) {
	if q.Value == "" {
		return
	}
	without := func(headings []string) []string { return shell.SetMember(slices.Clone(headings), q.Label, false) }
	if q.Value == "total" && !slices.Contains(l.Columns["total"], q.Label) { // whether refunds are deducted was known of the other column
		l.Totals = ""
	}
	for field, headings := range l.Columns {
		l.Columns[field] = without(headings)
		if len(l.Columns[field]) == 0 {
			delete(l.Columns, field)
		}
	}
	l.Ignored = without(l.Ignored)
	if q.Value == unused {
		l.Ignored = append(l.Ignored, q.Label)
		return
	}
	delete(l.Fixed, q.Value)
	if !q.further {
		l.Columns[q.Value] = nil
	}
	l.Columns[q.Value] = append(l.Columns[q.Value], q.Label)
}

// checkAnswers refuses two columns for one field, and answers that take a required field's column away.
func (u *upload) checkAnswers(v *shell.Visit, detected *importer.Table, l *columns.Layout) error {
	taken := map[string]string{}
	for _, q := range u.Columns {
		if other := taken[q.Value]; other != "" && q.Value != "" && q.Value != unused && !q.further {
			return v.WrongField(q.Name, "upload.taken", "heading", other)
		}
		taken[q.Value] = q.Label
	}
	if !detected.Recognized() || l == nil || l.Columns == nil { // the importer looks for them itself
		return nil
	}
	for _, f := range detected.Form.Fields {
		required := f.Need && !f.UnlessMapped
		if required && detected.Heading(f.Name) != "" && l.Columns[f.Name] == nil {
			return v.Wrong("upload.lacks", "field", fieldLabel(v, detected.Form.About, f.Name))
		}
	}
	return nil
}
