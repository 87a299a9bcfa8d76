package uploads

import (
	"bytes"
	"errors"
	"slices"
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
