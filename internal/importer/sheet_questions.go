package importer

import (
	"slices"
	"strconv"
	"strings"

	"github.com/amends-ledger/amends/internal/sheet"
	"github.com/amends-ledger/amends/internal/sheet/columns"
	"github.com/amends-ledger/amends/internal/text/texts"
)

// ReadBatch validates all rows, and asks in one question about whatever it does not read. It returns the
// template's example rows apart, and leaves those that are not to be requested in the table's Held.
func ReadBatch(in *Table, terms BatchTerms) (rows []BatchRow, examples []Row, err error) {
	s, err := ExamineBatch(in, terms)
	if err != nil {
		return nil, nil, err
	}
	var open []string
	isWhole := in.Mistakes.Count() == 0 // else rows are missing, and totals would not add up
	if isWhole {
		open = slices.Concat(in.openColumns(s), in.openLines(s))
	}
	for _, r := range s.Rows {
		if slices.Contains(in.SkipLines, r.Line) {
			r.Skip = in.Say("batch.left_out")
		}
		if r.Paid || r.Skip != "" {
			in.Held = append(in.Held, r)
			continue
		}
		for _, f := range *r.flaws {
			addMistakes(&in.Mistakes, f.Mistake)
		}
		if r.Remarks != nil && !slices.Contains(in.PayLines, r.Line) {
			open = append(open, in.Say("batch.ask.row", "line", r.Line, "order", printable(r.Request.OrderNo), "remarks", strings.Join(r.Remarks, "; ")))
		}
		rows = append(rows, r)
	}
	for _, line := range slices.Concat(in.PayLines, in.SkipLines) { // a slip must not leave the row that was meant in
		if isWhole && !slices.ContainsFunc(s.Rows, func(r BatchRow) bool { return r.Line == line }) {
			in.at(line, "%s", in.Say("batch.no_row"))
		}
	}
	if isWhole && open != nil {
		in.askAboutBatch(open)
	}
	if len(rows)+in.Mistakes.Count() == 0 {
		for _, r := range in.Held {
			if r.Paid {
				r.Skip = in.Say("batch.marked_paid", "lines", r.Line)
			}
			in.at(r.Line, "%s", r.Skip)
		}
	}
	return rows, s.Examples, in.Err("the batch file has errors; no payouts were requested")
}

// openColumns describes the columns that lack an answer, and notes the others for the result.
func (in *Table) openColumns(s *BatchSheet) (open []string) {
	for _, c := range s.Unread {
		what := c.Heading + " (" + c.Values + ")"
		if c.Hidden {
			what = in.Say("batch.hidden", "column", what)
		}
		if c.Sparse {
			in.Sparse = append(in.Sparse, c.Heading)
		}
		if c.Answer == "" {
			in.unread = append(in.unread, what)
		} else {
			open = append(open, what+": "+c.Answer)
		}
	}
	return open
}

// openLines is openColumns for lines. A divider has no answer, because it may be about any of the rows.
func (in *Table) openLines(s *BatchSheet) (open []string) {
	for _, l := range s.Lines {
		answer := strconv.Itoa(l.Line) + ":" + strconv.Itoa(l.Line)
		switch {
		case l.Kind == Divider:
			in.at(l.Line, "%s", in.Say("batch.line", "text", inQuotes(l.Text)))
		case l.Asks && !slices.Contains(in.givenNow().Ignored, answer):
			open = append(open, in.Say("unread.line", "line", l.Line, "text", inQuotes(l.Text))+": ignore="+answer)
		default:
			in.quoted = append(in.quoted, in.Say("batch.unread.line", "line", l.Line, "text", inQuotes(l.Text)))
		}
	}
	return open
}

func (in *Table) askAboutBatch(open []string) {
	var read []string
	for _, field := range in.Named() {
		read = append(read, field+"="+printable(in.Heading(field)))
	}
	const item = "\n  - "
	in.at(in.Header[0].Line, "%s%s", in.Say("unread.question.payouts", "read", strings.Join(read, ", ")), item+strings.Join(open, item))
}

func (in *Table) paidLines() string {
	var lines []string
	for _, r := range in.Held {
		if r.Paid {
			lines = append(lines, strconv.Itoa(r.Line))
		}
	}
	return strings.Join(lines, ", ")
}

// AsReleased returns the fields and the rows as release 0.11.0 read them with a mapping, for its keys.
func (t BatchTerms) AsReleased(in *Table, rows []BatchRow, mapping *columns.Layout) (names []string, old []BatchRow) {
	found, ok := (&columns.Matcher{Fields: labelledBatchFields, Said: mapping, Layouts: LayoutsFor(columns.Payouts, in.Saved)}).Find(in.Header)
	if !ok {
		return nil, nil
	}
	view := *in
	view.Table = in.Rematched(found)
	for _, r := range rows {
		row := Row{&sheet.Row{Table: view.Table, Line: r.Line, Cells: r.Stored}, &view, new([]flaw)}
		q := t.request(row)
		q.Reason = t.labelledReason(row.Text("reason"))
		old = append(old, BatchRow{Row: row, Request: q})
	}
	return view.Named(), old
}

// Unread names the lines, columns and sheets that were not read, and the rows that are paid already.
func (in *Table) Unread() (sentences []string) {
	list := texts.In(string(in.Lang)).Join
	sentences = slices.Clone(in.quoted)
	if len(in.unread) > 0 {
		sentences = append(sentences, in.Say("batch.unread", "names", list("clauses", in.unread)))
	}
	if len(in.Passed.Sheets) > 0 {
		sentences = append(sentences, in.Say("passed.sheets", "names", list("clauses", in.Passed.Sheets)))
	}
	if lines := in.paidLines(); lines != "" {
		sentences = append(sentences, in.Say("batch.marked_paid", "lines", lines))
	}
	return sentences
}
