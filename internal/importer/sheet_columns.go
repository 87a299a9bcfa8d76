package importer

import (
	"cmp"
	"maps"
	"slices"
	"strconv"
	"strings"

	"github.com/amends-ledger/amends/internal/sheet/cell"
	"github.com/amends-ledger/amends/internal/sheet/columns"
)

// UnreadColumn is a column with values that Amends does not understand, or a hidden one that it would read.
// Amends never guesses whether it matters.
type UnreadColumn struct {
	Index   int
	Heading string // or its letters, such as F:F
	Values  string
	Answer  string // for --columns; "" if a mapping has given it
	Hidden  bool
	Sparse  bool // only some rows have a value, which holds each of them back
	// AllRemarks is set for a column of remarks that every row fills. No row stands out then, so only an answer
	// for this very file shows that somebody has read them.
	AllRemarks bool
	isRead     bool
}

// ColumnLetters names a column in a mapping by its place: F:F for 5.
func ColumnLetters(i int) string { return columnName(i) + ":" + columnName(i) }

// IsLineRange reports whether an entry of columns.Layout.Ignored names a line, such as 9:9. That answer holds
// for one file only.
func IsLineRange(ignored string) bool {
	first, last, ok := strings.Cut(ignored, ":")
	_, err := strconv.Atoi(first)
	return ok && first == last && err == nil
}

func headingAt(header cell.Row, i int) string { return printable(textAt(header, i)) }

func textAt(row cell.Row, i int) string {
	text, _ := cellAt(row, i).Said()
	return text
}

func cellAt(row cell.Row, i int) cell.Cell {
	if i >= len(row) {
		return cell.Cell{}
	}
	return row[i]
}

// BatchFieldsOf returns the field of each column that needs no answer, also if the header lacks a required one.
func BatchFieldsOf(header cell.Row) map[int]string {
	found, _ := (&columns.Matcher{Fields: BatchForm.Fields}).Find(header)
	delete(found.Index, "internal_note")
	if !slices.ContainsFunc(numberColumns, func(c numberColumn) bool { return len(found.Index[c.field]) > 0 }) {
		found.Index["payee_name"] = slices.DeleteFunc(found.Index["payee_name"], func(i int) bool { return mayBeAnyName(header[i].Text) })
	}
	fields := map[int]string{}
	for _, f := range BatchForm.Fields {
		if index := found.Index[f.Name]; len(index) > 0 && header[index[0]].Marks&cell.HiddenColumn == 0 {
			fields[index[0]] = cmp.Or(fields[index[0]], f.Name)
		}
	}
	return fields
}

// mayBeAnyName reports whether a heading, such as 姓名, names an account's holder only beside an account.
func mayBeAnyName(heading string) bool {
	heading = columns.Fold(heading)
	return slices.ContainsFunc(batchSynonyms["payee_name"], func(text string) bool { return columns.Fold(text) == heading })
}

// nameIsNoHolder reports whether the table has a column such as 姓名, but no account for it.
func (in *Table) nameIsNoHolder() bool {
	hasNumber := slices.ContainsFunc(numberColumns, func(c numberColumn) bool { return in.Has(c.field) })
	return !hasNumber && mayBeAnyName(in.Heading("payee_name"))
}

// givenNow is the mapping that a person gave for this very file. It is empty if they named a saved one.
func (in *Table) givenNow() *columns.Layout {
	if in.Mapping == nil || in.Mapping.Name != "" {
		return &columns.Layout{}
	}
	return in.Mapping
}

func (s *BatchSheet) width() (width int) {
	for _, r := range s.Rows {
		width = max(width, len(r.Cells))
	}
	return width
}

func (s *BatchSheet) findUnread(in *Table) {
	fields := map[int]string{}
	for _, field := range in.Named() {
		for _, i := range in.Columns(field) {
			fields[i] = field
		}
	}
	isNumbered := !slices.ContainsFunc(s.Rows, func(r BatchRow) bool { return !r.isNumbered() })
	for i := range s.width() {
		field, heading, letters := fields[i], headingAt(in.Header, i), ColumnLetters(i)
		isMapped := func(l *columns.Layout) bool { return len(l.Columns[field]) > 0 }
		c := UnreadColumn{Index: i, Heading: cmp.Or(heading, letters), Hidden: cellAt(in.Header, i).Marks&cell.HiddenColumn != 0}
		c.isRead = field != "" && field != "internal_note" && (field != "payee_name" || !in.nameIsNoHolder()) // a note is stored, but not understood
		isTrusted := c.isRead && (!c.Hidden || isMapped(in.givenNow()))
		if isTrusted || i == 0 && field == "" && isNumbered {
			continue
		}
		if c.Values = s.values(in, i); c.Values == "" {
			continue
		}
		// In a later file, other columns may stand before it. Only one without a heading of its own goes by its place.
		byPlace := heading == "" || in.repeats(heading) || strings.ContainsAny(heading, `,"'`)
		filled := s.rowsWithValue(i)
		c.Sparse = !c.isRead && filled > 0 && filled < len(s.Rows)
		hadRemarks := in.anyMapping(func(l *columns.Layout) bool { return lists(l.Remarks, heading) || lists(l.Remarks, letters) })
		isOfRemarks := hadRemarks || heading == "" || remarkHeading.MatchString(columns.Fold(heading))
		c.AllRemarks = !c.isRead && filled == len(s.Rows) && isOfRemarks
		answers := func(l *columns.Layout) bool {
			return lists(l.Ignored, heading) || byPlace && lists(l.Ignored, letters) || field != "" && isMapped(l)
		}
		switch {
		case c.isRead:
			c.Answer = field + "=" + heading
		case answers(in.givenNow()), lists(in.givenNow().Ignored, letters):
		case !c.AllRemarks && in.anyMapping(answers):
		case field == "internal_note":
			c.Answer = field + "=" + heading
		case byPlace:
			c.Answer = "ignore=" + letters
		default:
			c.Answer = "ignore=" + heading
		}
		s.Unread = append(s.Unread, c)
	}
}

// hasValue takes a placeholder for an empty cell.
func (r BatchRow) hasValue(column int) bool {
	return strings.Trim(textAt(r.Cells, column), "-—/无無") != ""
}

func (s *BatchSheet) rowsWithValue(column int) (n int) {
	for _, r := range s.Rows {
		if r.hasValue(column) {
			n++
		}
	}
	return n
}

// values quotes what a column says, the rarest first. Only numbers and dates may be left out, since any word
// may forbid a row.
func (s *BatchSheet) values(in *Table, column int) string {
	const mostNumbers = 6
	counts := map[string]int{}
	for _, r := range s.Rows {
		if text := textAt(r.Cells, column); text != "" {
			counts[text]++
		}
	}
	var shown []string
	numbers := 0
	for _, text := range slices.SortedFunc(maps.Keys(counts), func(a, b string) int { return cmp.Or(counts[a]-counts[b], strings.Compare(a, b)) }) {
		isNumber := strings.Trim(text, "0123456789.,:/- ") == ""
		if isNumber {
			numbers++
		}
		if !isNumber || numbers <= mostNumbers {
			shown = append(shown, inQuotes(text))
		}
	}
	if numbers > mostNumbers {
		shown = append(shown, in.Say("batch.numbers", "n", numbers-mostNumbers))
	}
	return strings.Join(shown, ", ")
}

// findRemarks notes what sets a row apart from the others in a way that Amends cannot read.
func (s *BatchSheet) findRemarks(in *Table) {
	for _, c := range s.Unread {
		for i, r := range s.Rows {
			if c.Sparse && r.hasValue(c.Index) {
				s.Rows[i].remark(in, c.Index)
			}
		}
	}
	mixed := make([]bool, s.width()) // columns with several fills
	for _, r := range s.Rows {
		for i := range mixed {
			mixed[i] = mixed[i] || cellAt(r.Cells, i).Fill != cellAt(s.Rows[0].Cells, i).Fill
		}
	}
	fields := in.Named()
	for i := range s.Rows {
		s.Rows[i].noteLooks(in, mixed)
		s.Rows[i].noteUnused(in, fields)
	}
}

func (r *BatchRow) remark(in *Table, column int) {
	heading := cmp.Or(headingAt(in.Header, column), columnName(column))
	r.Remarks = append(r.Remarks, in.Say("batch.remark", "heading", heading, "text", inQuotes(textAt(r.Cells, column))))
}

func (r *BatchRow) noteLooks(in *Table, mixed []bool) {
	coloured := ""
	for i, c := range r.Cells {
		if c.Comment != "" {
			r.Remarks = append(r.Remarks, in.Say("batch.remark.comment", "cell", r.place(i), "text", inQuotes(c.Comment)))
		}
		if c.Fill != "" && mixed[i] && coloured == "" {
			coloured = r.place(i)
		}
	}
	if coloured != "" {
		r.Remarks = append(r.Remarks, in.Say("batch.remark.fill", "cell", coloured))
	}
}

// noteUnused finds cells of a field that the request does not use: a second value, a kind without an account, or
// words beside an account.
func (r *BatchRow) noteUnused(in *Table, fields []string) {
	for _, field := range fields {
		for _, i := range in.Columns(field) {
			text := textAt(r.Cells, i)
			isSecond := field != "status" && r.Text(field) != "" && text != r.Text(field)
			lacksAccount := field == "payee_kind" && r.Request.Payee == "" && len(*r.flaws) == 0
			isNumber := slices.ContainsFunc(numberColumns, func(c numberColumn) bool { return c.field == field })
			hasMore := isNumber && isSentence(text) && saysMoreThanAccount(text, r.Request.Payee)
			if strings.Trim(text, "-—") != "" && (isSecond || lacksAccount || hasMore) {
				r.remark(in, i)
			}
		}
	}
}

func (in *Table) anyMapping(test func(*columns.Layout) bool) bool {
	return in.Mapping != nil && test(in.Mapping) || in.Layout != nil && test(in.Layout)
}

// lists reports whether a mapping's list has a heading, or a range such as F:F.
func lists(names []string, name string) bool {
	return name != "" && slices.ContainsFunc(names, func(listed string) bool { return columns.Fold(listed) == columns.Fold(name) })
}

// repeats reports whether several columns have a heading.
func (in *Table) repeats(heading string) bool {
	n := 0
	for _, c := range in.Header {
		if columns.Fold(c.Text) == columns.Fold(heading) {
			n++
		}
	}
	return n > 1
}

// columnName is A for 0, as in a spreadsheet.
func columnName(i int) string {
	if i < 26 {
		return string(rune('A' + i))
	}
	return columnName(i/26-1) + columnName(i%26)
}
