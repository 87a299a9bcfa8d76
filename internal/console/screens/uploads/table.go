package uploads

import (
	"bytes"
	"cmp"
	"errors"
	"maps"
	"slices"
	"strconv"
	"strings"
	"unicode"

	"github.com/amends-ledger/amends/internal/console/display"
	"github.com/amends-ledger/amends/internal/console/parts"
	"github.com/amends-ledger/amends/internal/console/shell"
	"github.com/amends-ledger/amends/internal/importer"
	"github.com/amends-ledger/amends/internal/sheet/columns"
	"github.com/amends-ledger/amends/internal/text/explain"
	"github.com/amends-ledger/amends/rails"
)

// keptTable is a hand-kept table that somebody pasted or chose, a batch or past payouts, read with their answers.
type keptTable struct {
	*upload
	Questions []sheetQuestion
	Reasons   []reasonQuestion
	IsRead    bool             // its rows could be read
	Answered  []display.Hidden // travel with the form while they cannot

	content     []byte
	headerAdded bool            // the first line is the console's, not the user's
	remarksOpen bool            // nobody has said whether the past payouts with remarks were paid
	answers     *columns.Layout // without what is only detected
	sheet       *importer.Sheet
	lines       map[*importer.SheetLine]parts.SelectField // the questions about lines
}

// line is the number of a line as the user sees it.
func (t *keptTable) line(read int) int {
	if t.headerAdded {
		return max(read-1, 1)
	}
	return read
}

// separatorOf guesses the column separator of pasted text.
func separatorOf(text string) string {
	first, _, _ := strings.Cut(strings.TrimSpace(text), "\n")
	for _, separator := range []string{"\t", ";"} {
		if strings.Contains(first, separator) {
			return separator
		}
	}
	return ","
}

// asciiCommas replaces the full-width commas that separate columns. In a line that has its
// three required columns without them, or that is quoted, they are part of a note and stay.
func asciiCommas(text string) string {
	var b strings.Builder
	quoted := false
	for line := range strings.Lines(text) {
		quotes := strings.Count(line, `"`)
		if !quoted && quotes == 0 && strings.Count(line, ",")+strings.Count(line, ";")+strings.Count(line, "\t") < 2 {
			line = strings.ReplaceAll(line, "，", ",")
		}
		quoted = quoted != (quotes%2 == 1)
		b.WriteString(line)
	}
	return b.String()
}

// sheetReader is importer.ReadBatch or importer.ReadElsewhere.
type sheetReader func(*importer.Table, importer.Terms) (*importer.Sheet, error)

// readTable reads a table with the form's answers. The error may be about those, and is then shown with the table.
func (u *upload) readTable(v *shell.Visit, form importer.Form, content []byte, read sheetReader) (t *keptTable, err error) {
	t = &keptTable{upload: u, content: content, sheet: &importer.Sheet{}}
	u.wording = map[string]string{"fault.cell.payee": "several.account"}
	if u.Content == "" {
		t.completePasted()
	}
	in, err := u.read(v, form.WithOptional("reason"), t.content, func() { t.readAnswers(v, form) }) // a person may choose one for all rows
	defer func() { err = errors.Join(err, in.Close()) }()
	t.Answered = slices.DeleteFunc(v.Carried(), func(f display.Hidden) bool { return !isAnswerField(f.Name) && !strings.HasPrefix(f.Name, linePrefix) })
	if u.Content == "" {
		u.Options, u.Encoding = nil, nil
	}
	if t.headerAdded {
		u.Columns = nil
	}
	if err != nil {
		return t, err
	}
	terms, err := importer.TermsOf(v.Context(), v.API, v.Merchant, v.About.Profile)
	if err != nil {
		return t, err
	}
	in.Mapping, in.Layout = t.answers, in.DetectedMapping()
	sheet, err := read(in, terms)
	for _, m := range in.Mistakes.First {
		u.Mistakes = append(u.Mistakes, v.Say("several.mistake", "line", t.line(m.Line), "what", m.What))
	}
	if err == nil && u.Mistakes == nil {
		t.sheet, t.IsRead, u.Notes = sheet, true, sheet.Notes()
		t.askAboutColumns(v, in)
		t.askAboutReasons(v, in, importer.ReasonsOf(&terms.Policy))
		t.askAboutLines(v)
	}
	return t, err
}

// completePasted lets a pasted batch use full-width commas, and omit its header: its second cell is then an amount.
func (t *keptTable) completePasted() {
	t.content = []byte(asciiCommas(string(t.content)))
	in, err := importer.Open(bytes.NewReader(t.content), importer.BatchForm, importer.Options{Say: func(string, ...any) string { return "" }})
	defer func() { _ = in.Close() }() // also after an error; it is read again, with its errors
	row := in.Header
	found, _ := (&columns.Matcher{Fields: importer.BatchForm.Fields}).Find(row)
	isPayout := len(row) < 2 || strings.ContainsFunc(row[0].Text+row[1].Text, unicode.IsDigit)
	if err == nil && len(found.Index) == 0 && isPayout {
		header := strings.Join([]string{"order_no", "amount", "reason"}, separatorOf(string(t.content))) + "\n"
		t.content, t.headerAdded = append([]byte(header), t.content...), true
		t.wording["fault.text.width"], t.wording["fault.file.norows"] = "several.columns", "several.columns" // theirs refer to the header
	}
}

// batchTemplate is a header and an example row. It has a column for the kind of account unless
// the rail pays only one.
func batchTemplate(v *shell.Visit) [][]string {
	head := func(key string) string { return explain.Header(v.Lang, "payouts", key) }
	reasons, _ := parts.AllowedReasons(v) // the example works without one
	header := []string{head("order_no"), head("amount"), head("reason"), head("customer_account")}
	example := []string{v.Say("several.example"), "5", parts.ReasonName(v, append(reasons, "other")[0]), ""}
	kinds := parts.NewAccountFields(v, importer.PayeeKinds(v.Context(), v.Merchant)).Kinds
	if len(kinds) > 1 {
		header, example = append(header, v.Say("pay.payee.kind")), append(example, v.Say("account.kind."+kinds[0]))
	}
	number := map[string]string{rails.KindBank: "6222 0200 0000 0000 000", rails.KindAlipay: "buyer@example.com"}[kinds[0]]
	return [][]string{
		append(header, v.Say("pay.payee.number"), v.Say("pay.payee.holder"), head("buyer_note")),
		append(example, number, v.Say("setup.samples.holder"), ""),
	}
}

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
		heading := row.HeadingAt(i)
		if t.headerAdded { // in English, and not the user's
			heading = ""
		}
		if text, _ := c.Said(); text != "" && !isShown {
			r.Cells = append(r.Cells, display.KeyValue{Key: heading, Value: importer.Shown(text)})
		}
	}
	p.Shown = strings.TrimSpace(p.Shown + " " + r.Tick)
}
