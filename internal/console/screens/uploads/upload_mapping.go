package uploads

import (
	"maps"
	"net/http"
	"net/url"
	"slices"
	"strconv"
	"strings"

	"github.com/amends-ledger/amends/internal/books/statementfile"
	"github.com/amends-ledger/amends/internal/console/display"
	"github.com/amends-ledger/amends/internal/console/parts"
	"github.com/amends-ledger/amends/internal/console/shell"
	"github.com/amends-ledger/amends/internal/importer"
	"github.com/amends-ledger/amends/internal/sheet"
	"github.com/amends-ledger/amends/internal/sheet/cell"
	"github.com/amends-ledger/amends/internal/sheet/columns"
)

// The fields of a mapping are named by these prefixes. An empty one leaves the choice to detection.
const (
	columnPrefix, optionPrefix = "column_", "option_"
	// unused is the choice not to read something.
	unused = "-"
	// sheetOption is the list of a workbook's sheets.
	sheetOption = optionPrefix + "sheet"
)

// uploadOptions are what a file cannot always show by itself.
var uploadOptions = []struct {
	name, about string // about is "" for every kind of table
	values      []string
}{
	{"rows", columns.Orders, []string{columns.Add, columns.Same}},
	{"totals", columns.Orders, []string{columns.BeforeRefunds, columns.AfterRefunds}},
	{"negative", columns.Orders, []string{columns.Refund}},
	{"dates", "", []string{columns.YearFirst, columns.DayFirst, columns.MonthFirst}},
	{"decimal", "", []string{columns.Point, columns.Comma}},
	{"encoding", "", []string{"utf-8", "gb18030", "big5", "windows-1252", "windows-1250", "windows-1251", "windows-1253", "windows-1257", "shift_jis", "euc-kr"}},
}

func optionFields(v *shell.Visit, in *importer.Table) (all []parts.SelectField) {
	about, automatic := in.Form.About, display.KeyValue{Key: "", Value: v.Say("upload.automatic")}
	if about == columns.Payouts && len(in.Sheets) > 1 {
		choices := []display.KeyValue{automatic}
		for _, name := range in.Sheets {
			choices = append(choices, display.KeyValue{Key: name, Value: name})
		}
		all = append(all, parts.Selected(v, sheetOption, v.Say("several.sheet"), choices))
	}
	for _, o := range uploadOptions {
		hasNoDates := o.name == "dates" && about == columns.Payouts
		if isForOthers := o.about != "" && o.about != about; isForOthers || hasNoDates {
			continue
		}
		choices := []display.KeyValue{automatic}
		for _, value := range o.values {
			label := strings.ToUpper(value)
			if o.name != "encoding" {
				label = v.Say("upload.option." + o.name + "." + value)
			}
			choices = append(choices, display.KeyValue{Key: value, Value: label})
		}
		all = append(all, parts.Selected(v, optionPrefix+o.name, v.Say("upload.option."+o.name), choices))
	}
	if about != columns.Statement {
		return all
	}
	return append(all,
		parts.Selected(v, optionPrefix+"direction", v.Say("upload.field.direction"), []display.KeyValue{automatic, {Key: "out", Value: v.Say("upload.direction.out")}, {Key: "signed", Value: v.Say("upload.direction.signed")}}),
		parts.Selected(v, optionPrefix+"balance", v.Say("upload.field.balance"), []display.KeyValue{automatic, {Key: unused, Value: v.Say("upload.unused")}}))
}

// mappingOf is the detected mapping with the person's changes; nil if there are none.
func mappingOf(detected *importer.Table, questions []columnQuestion, options []parts.SelectField) *columns.Layout {
	chosen := map[string]string{}
	for _, f := range options {
		chosen[strings.TrimPrefix(f.Name, optionPrefix)] = f.Value
	}
	answered := slices.ContainsFunc(questions, func(q columnQuestion) bool { return q.Value != "" })
	l, changed := &columns.Layout{}, answered || chosen["direction"] != "" || chosen["balance"] != ""
	if changed {
		l = detected.DetectedMapping()
	}
	for _, q := range questions {
		q.apply(l)
	}
	if len(detected.Further) > 0 { // their other columns are still detected
		l.Marks = nil
	}
	if chosen["direction"] != "" {
		delete(l.Columns, "direction")
		l.Fixed["direction"] = chosen["direction"]
	}
	if chosen["balance"] == unused {
		delete(l.Columns, "balance")
		l.Ignored = append(slices.Clip(l.Ignored), statementfile.BalanceCheck)
	}
	settings := map[string]*string{"rows": &l.Rows, "totals": &l.Totals, "negative": &l.Negative, "dates": &l.Dates, "decimal": &l.Decimal}
	for name, to := range settings {
		if chosen[name] != "" {
			*to, changed = chosen[name], true
		}
	}
	if !changed {
		return nil
	}
	return l
}

// mappingLife is how long, in seconds, a browser remembers a mapping after its last use.
const mappingLife, mappingCookie = 365 * 24 * 60 * 60, "amends_mapping_"

// recallMapping fills in the form of a newly chosen file as it was when this browser last imported
// one with the same headings for the merchant. A cookie holds it, so every node has it.
func (u *upload) recallMapping(v *shell.Visit, in *importer.Table) {
	u.Headings = shell.HashOf(v.Merchant.ID() + "\n" + columns.Headings(in.Header))
	if k, err := shell.CookieOf(v.Request, mappingCookie+u.Headings); err == nil {
		u.saved, _ = url.ParseQuery(k.Value) // whatever is left of it is checked against the choices
	}
	if v.PostFormValue("headings") == u.Headings {
		return
	}
	if v.PostForm.Has("headings") { // another table was pasted
		maps.DeleteFunc(v.PostForm, func(name string, _ []string) bool {
			return strings.HasPrefix(name, columnPrefix) || isAnswerField(name)
		})
	}
	for name := range u.saved {
		if strings.HasPrefix(name, columnPrefix) || strings.HasPrefix(name, optionPrefix) {
			v.PostForm.Set(name, u.saved.Get(name))
		}
		u.Recalled = true
	}
}

// lists are those of the columns and the options.
func (u *upload) lists() []parts.SelectField {
	all := slices.Clone(u.Options)
	for _, q := range u.Columns {
		all = append(all, q.SelectField)
	}
	return all
}

// rememberMapping saves the form's choices beside some further ones, or forgets earlier ones if there are none.
func (u *upload) rememberMapping(v *shell.Visit, chosen url.Values) {
	for _, f := range u.lists() {
		if f.Value != "" && f.Name != optionPrefix+"encoding" && f.Name != sheetOption { // the next file may have another
			chosen.Set(f.Name, f.Value)
		}
	}
	k := shell.Cookie(v.Request, mappingCookie+u.Headings, chosen.Encode())
	if k.Path, k.MaxAge = v.URL.Path, mappingLife; len(chosen) == 0 {
		k.MaxAge = -1
	}
	http.SetCookie(v.Writer, k)
}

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
