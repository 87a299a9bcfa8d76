package console

import (
	"bytes"
	"errors"
	"fmt"
	"slices"
	"strings"
	"unicode"

	"github.com/amends-ledger/amends/internal/importer"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/sheet/cell"
	"github.com/amends-ledger/amends/internal/sheet/columns"
)

// batchTable is a table that somebody pasted or chose, read with their answers.
type batchTable struct {
	batchAnswers
	Columns, Values []batchQuestion
	Options         []selectField
	Mistakes        []string // that keep the whole table from being read
	Notes           []string

	content     []byte
	header      cell.Row
	headerAdded bool // the first line is the console's, not the user's
	sheet       *importer.BatchSheet
	lines       map[int]selectField // the questions about lines
}

// sheetOption is the list of a workbook's sheets. It is never remembered: next month has another.
const sheetOption = optionPrefix + "sheet"

// line is the number of a line as the user sees it.
func (t *batchTable) line(read int) int {
	if t.headerAdded {
		return max(read-1, 1)
	}
	return read
}

// say words a message of the importer for this page, which has no flags.
func (t *batchTable) say(v *visit, name string, pairs ...any) string {
	switch {
	case t.headerAdded && (name == "fault.text.width" || name == "fault.file.norows"): // their messages refer to the header
		return v.say("several.columns")
	case name == "fault.cell.payee":
		return v.say("several.account")
	}
	if i := slices.Index(pairs, any("field")); i%2 == 0 {
		pairs[i+1] = v.batchField(fmt.Sprint(pairs[i+1]))
	}
	if i := slices.Index(pairs, any(columns.Empty)); name == "batch.status" && i >= 0 {
		pairs[i] = v.say("several.empty")
	}
	if hasText("several." + name) {
		return v.say("several."+name, pairs...)
	}
	return v.say(uploadText(name), pairs...)
}

// separatorOf guesses the column separator of pasted text.
func separatorOf(text string) string {
	first, _, _ := strings.Cut(strings.TrimSpace(text), "\n")
	switch {
	case strings.Contains(first, "\t"):
		return "\t"
	case strings.Contains(first, ";"):
		return ";"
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

// readTable reads a table. Pasted text may omit the header and use full-width commas.
func (v *visit) readTable(content []byte, pasted bool) (*batchTable, error) {
	t := &batchTable{content: content, sheet: &importer.BatchSheet{}, lines: map[int]selectField{}}
	if pasted {
		t.content = []byte(asciiCommas(string(content)))
	} else {
		t.Options = slices.DeleteFunc(v.optionFields(columns.Payouts), func(f selectField) bool { return f.Name == optionPrefix+"dates" })
	}
	examples, err := t.findHeader(v)
	if err == nil && pasted && lacksHeader(t.header) {
		header := strings.Join([]string{"order_no", "amount", "reason"}, separatorOf(string(t.content))) + "\n"
		t.content, t.headerAdded = append([]byte(header), t.content...), true
		examples, err = t.findHeader(v)
	}
	if err != nil || t.header == nil {
		return t, err
	}
	t.batchAnswers = v.answersFor(t.header)
	form, mapping := t.mapping(t.header)
	if t.checkMapping(v, mapping); t.Mistakes == nil {
		err = t.readRows(v, form, mapping)
	}
	if !t.headerAdded {
		t.askAboutColumns(v, examples)
	}
	return t, err
}

// lacksHeader reports whether the row that is most like a header is a payout: its second cell is an amount.
func lacksHeader(row cell.Row) bool {
	return len(importer.BatchFieldsOf(row)) == 0 && (len(row) < 2 || strings.ContainsFunc(row[0].Text+row[1].Text, unicode.IsDigit))
}

func (t *batchTable) open(v *visit, form importer.Form, mapping *columns.Layout) (*importer.Table, error) {
	o := importer.Options{
		Mapping: mapping, Lang: v.lang, Context: v.Context(), CodePage: v.codePage,
		Say: func(name string, pairs ...any) string { return t.say(v, name, pairs...) },
	}
	o.OnlySheet = v.PostFormValue(sheetOption)
	for _, f := range t.Options {
		if f.Name == optionPrefix+"encoding" {
			o.Encoding = f.Value
		} else if f.Name == optionPrefix+"decimal" && mapping != nil {
			mapping.Decimal = f.Value
		}
	}
	return importer.Open(bytes.NewReader(t.content), form, o)
}

// findHeader sets the row that is most like a header, or else the mistakes. It returns examples of the columns.
func (t *batchTable) findHeader(v *visit) (examples map[int]string, err error) {
	in, err := t.open(v, importer.BatchForm, nil)
	defer func() { err = errors.Join(err, in.Close()) }()
	if err != nil {
		return nil, err
	}
	t.header, t.Mistakes, t.Notes = in.Header, nil, nil
	if t.Options != nil { // of a file
		t.Notes = in.EncodingNotes()
	}
	if len(in.Sheets) > 1 {
		choices := []keyValue{{"", v.say("upload.automatic")}}
		for _, name := range in.Sheets {
			choices = append(choices, keyValue{name, name})
		}
		t.Options = slices.Insert(t.Options, 0, v.selected(sheetOption, v.say("several.sheet"), choices))
	}
	if t.header == nil {
		t.noteMistakes(v, in)
	}
	return examplesOf(in), nil
}

func (t *batchTable) noteMistakes(v *visit, in *importer.Table) {
	for _, m := range in.Mistakes.First {
		t.Mistakes = append(t.Mistakes, v.say("several.mistake", "line", t.line(m.Line), "what", m.What))
	}
}

func (t *batchTable) readRows(v *visit, form importer.Form, mapping *columns.Layout) (err error) {
	terms, err := importer.TermsOf(v.Context(), v.api, v.merchant, v.about.Profile)
	if err != nil {
		return err
	}
	in, err := t.open(v, form, mapping)
	defer func() { err = errors.Join(err, in.Close()) }()
	if err != nil {
		return err
	}
	sheet, err := importer.ExamineBatch(in, terms)
	if t.noteMistakes(v, in); err != nil || t.Mistakes != nil {
		return err
	}
	t.sheet, t.Notes = sheet, append(t.Notes, in.Unread()...)
	for _, l := range sheet.Lines {
		if l.Asks {
			t.lines[l.Line] = t.lineQuestion(v, l)
		}
	}
	if t.askAboutValues(v, mapping, &terms) {
		t.sheet, err = importer.ExamineBatch(in, terms)
	}
	return err
}

// knownReasons are those that people have words for.
var knownReasons = importer.Reasons

// sum is what amounts come to.
func (v *visit) sum(all []types.Money) types.Money {
	currency := domain.Currency(v.about.Profile.Currency)
	var total int64
	for _, m := range all {
		n, _ := domain.ParseMoney(m.Amount, currency) // the API wrote it, or we did
		total += n.Minor
	}
	return minor(total, currency)
}
