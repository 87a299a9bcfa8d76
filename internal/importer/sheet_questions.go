package importer

import (
	"cmp"
	"maps"
	"slices"
	"strings"

	"github.com/amends-ledger/amends/internal/sheet/columns"
	"github.com/amends-ledger/amends/internal/text/texts"
)

// Ask applies the table's PayLines and SkipLines, and reports whether no question is open. Otherwise one mistake of the
// table lists them. Rows come after the columns, whose answers may leave them out anyway.
func (s *Sheet) Ask() bool {
	in := s.in
	if in.Mistakes.Count() > 0 { // rows are missing, so totals would not add up
		return false
	}
	s.tick(in.PayLines, true)
	s.tick(in.SkipLines, false)
	first := s.columnQuestions()
	open := slices.Concat(first, s.lineQuestions())
	if first == nil {
		open = slices.Concat(open, s.reasonQuestions(), s.rowQuestions())
	}
	if open != nil {
		var read []string
		for _, field := range in.Named() {
			read = append(read, field+"="+columns.OneLine(in.Heading(field)))
		}
		const item = "\n  - "
		in.at(in.Header[0].Line, "%s%s", in.Say("sheet.ask", "read", strings.Join(read, ", ")), item+strings.Join(open, item))
	}
	return in.Mistakes.Count() == 0
}

func (s *Sheet) tick(spans []Span, ticked bool) {
	for _, span := range spans {
		isFound := false
		for _, r := range s.Rows {
			if span.has(r.Place()) {
				r.Ticked, isFound = &ticked, true
			}
		}
		if !isFound { // a slip must not leave in the row that was meant
			s.in.at(span.first, "%s", s.in.Say("batch.no_row"))
		}
	}
}

// WhyLeftOut is for a row that is not taken.
func (r *SheetRow) WhyLeftOut() string {
	switch {
	case r.Paid:
		return r.Say("sheet.marked_paid")
	case r.Skip != "":
		return r.Skip
	}
	return cmp.Or(strings.Join(r.Remarks, "; "), r.Say("batch.left_out"))
}

// Name is that of a kind's messages, if it has a question of its own.
func (k ColumnKind) Name() string {
	return map[ColumnKind]string{ByValues: "values", Hidden: "hidden", Amounts: "amounts", AllRemarks: "remarks"}[k]
}

// Question words the question about a column, without the flags that answer it.
func (s *Sheet) Question(c *Column) string {
	if c.Kind == ByValues {
		return s.in.Say("sheet.column.values."+s.in.Form.About, "column", c.Label(s.in))
	}
	return s.in.Say("sheet.column."+c.Kind.Name(), "column", c.Label(s.in), "values", s.Samples(c))
}

func (s *Sheet) columnQuestions() (open []string) {
	var others, answers []string
	for _, c := range s.Columns {
		switch {
		case !c.Open:
		case c.Kind == ByValues:
			var values []string
			for _, v := range c.Values[:min(len(c.Values), MaxValues)] {
				first := slices.IndexFunc(s.Rows, func(r *SheetRow) bool {
					text, has := c.text(r.Row)
					return has && c.valueOf(text) == v.Text
				})
				values = append(values, s.count(v.Text, v.Example, v.Rows, s.Rows[max(0, first)]))
			}
			open = append(open, s.in.Say("sheet.ask.values", "question", s.Question(c), "values", strings.Join(values, ", "), "column", c.Name, "answer", c.Answer))
		case c.Kind == Other:
			others, answers = append(others, s.describe(c)), append(answers, c.Answer)
		default:
			open = append(open, s.in.Say("sheet.ask.column", "question", s.Question(c), "answer", c.Answer))
		}
	}
	if others != nil {
		open = append(open, s.in.Say("sheet.ask.others."+s.in.Form.About, "columns", strings.Join(others, ", "), "answer", strings.Join(answers, ",")))
	}
	return open
}

// count says how many rows have a text, or which.
func (s *Sheet) count(text, example string, rows int, first *SheetRow) string {
	if rows == 1 {
		return s.in.Say("sheet.count", "text", text, "example", example, "line", first.Place().String(), "n", "")
	}
	return s.in.Say("sheet.count", "text", text, "example", example, "line", "", "n", rows)
}

func (s *Sheet) describe(c *Column) string { return c.Label(s.in) + " (" + s.Samples(c) + ")" }

// Samples quotes a few cells of a column: words before numbers, and the rarest first. Remarks in every row are all quoted.
func (s *Sheet) Samples(c *Column) string {
	most := 3
	if c.Kind == AllRemarks {
		most = BatchForm.Most
	}
	rank := map[string]int{}
	for text, rows := range c.cells {
		rank[text] = rows
		if c.valueOf(text) == columns.Number {
			rank[text] += len(s.Rows)
		}
	}
	all := slices.SortedFunc(maps.Keys(rank), func(a, b string) int { return cmp.Or(rank[a]-rank[b], strings.Compare(a, b)) })
	var shown []string
	for _, text := range all[:min(len(all), most)] {
		shown = append(shown, inQuotes(text))
	}
	if len(all) > most {
		shown = append(shown, "…")
	}
	return strings.Join(shown, ", ")
}

// lineQuestions takes a line for answered if it is ignored, or a flag names it together with some rows.
func (s *Sheet) lineQuestions() (open []string) {
	in, answered := s.in, slices.Concat(s.in.PayLines, s.in.SkipLines)
	for _, entry := range in.givenNow().Ignored {
		if span, ok := linesIgnoredBy(entry); ok {
			answered = append(answered, span)
		}
	}
	for _, l := range s.Lines {
		if !l.Asks || slices.ContainsFunc(answered, func(span Span) bool { return span.has(l.Place) }) {
			continue
		}
		var above, below string
		if len(l.Above) > 0 {
			above = spanOf(l.Above[0].Place(), l.Place).String()
		}
		if len(l.Below) > 0 {
			below = spanOf(l.Place, l.Below[len(l.Below)-1].Place()).String()
		}
		open = append(open, in.Say("sheet.ask.line", "line", l.String(), "text", inQuotes(l.Text), "above", above, "below", below, "last", l.Line))
	}
	return s.limited(open)
}

func (s *Sheet) reasonQuestions() []string {
	var words []string
	var first *OwnReason
	for _, word := range s.Reasons {
		mayBeTaken := func(r *SheetRow) bool { return r.Ticked == nil || *r.Ticked }
		if word.Open && slices.ContainsFunc(word.Rows, mayBeTaken) {
			words, first = append(words, s.count(word.Text, "", len(word.Rows), word.Rows[0])), cmp.Or(first, word)
		}
	}
	if first == nil {
		return nil
	}
	codes := strings.Join(ReasonsOf(&s.terms.Policy), ", ")
	return []string{s.in.Say("sheet.ask.reasons", "words", strings.Join(words, ", "), "answer", first.Answer("CODE"), "codes", codes)}
}

// rowQuestions asks once about all rows that have the same remarks.
func (s *Sheet) rowQuestions() (open []string) {
	var remarks []string
	rows := map[string][]*SheetRow{}
	for _, r := range s.Rows {
		if r.IsOffered() && r.Remarks != nil && r.Ticked == nil {
			text := strings.Join(r.Remarks, "; ")
			rows[text] = append(rows[text], r)
			if len(rows[text]) == 1 {
				remarks = append(remarks, text)
			}
		}
	}
	for _, text := range remarks {
		order := ""
		if len(rows[text]) == 1 {
			order = columns.OneLine(rows[text][0].Text("order_no"))
		}
		open = append(open, s.in.Say("batch.ask.row", "line", listLines(rows[text]), "order", order, "remarks", text))
	}
	for _, l := range s.Lines { // a legend may say what a colour means
		if open != nil && s.hasColours && len(l.Above) == 0 {
			open = append(open, s.in.Say("sheet.ask.title", "line", l.String(), "text", inQuotes(l.Text)))
		}
	}
	return s.limited(open)
}

// limited keeps a list of questions readable. The next run asks the others.
func (s *Sheet) limited(open []string) []string {
	const most = 200
	if len(open) <= most {
		return open
	}
	return append(open[:most], s.in.Say("sheet.ask.more", "n", len(open)-most))
}

// Notes name the columns and sheets that are not read.
func (s *Sheet) Notes() (notes []string) {
	in, names := s.in, map[string][]string{"passed.sheets": s.in.Passed.Sheets}
	for _, c := range s.Columns {
		if c.Kind == Redundant {
			names["sheet.redundant"] = append(names["sheet.redundant"], c.Label(in))
		} else if !c.Decides && !c.Open {
			names["batch.unread"] = append(names["batch.unread"], s.describe(c))
		}
	}
	for _, message := range slices.Sorted(maps.Keys(names)) {
		if names[message] != nil {
			notes = append(notes, in.Say(message, "names", texts.In(string(in.Lang)).Join("clauses", names[message])))
		}
	}
	return notes
}

// LineNotes quote the lines that are no rows, and name the rows that a batch marks as paid.
func (s *Sheet) LineNotes() (notes []string) {
	for _, l := range s.Lines {
		notes = append(notes, s.in.Say("batch.unread.line", "line", l.String(), "text", inQuotes(l.Text)))
	}
	if paid := slices.DeleteFunc(slices.Clone(s.Rows), func(r *SheetRow) bool { return !r.Paid }); len(paid) > 0 {
		notes = append(notes, s.in.Say("batch.marked_paid", "lines", listLines(paid)))
	}
	return notes
}
