package columns

import (
	"slices"
	"strconv"
	"strings"
	"unicode"

	"github.com/amends-ledger/amends/internal/sheet/cell"
	"github.com/amends-ledger/amends/internal/sheet/fault"
)

// Match is a header that was understood.
type Match struct {
	Layout *Layout          // nil where the product's own names stand there, and nobody said otherwise
	Index  map[string][]int // cells by field; of several the first that says something counts
	Unused []string         // headings of columns that nobody asked for
	// Rivals are the fields whose columns have no order of preference. A row must not give them different values.
	Rivals []string
	// Repeats is the field that names the rows, if its heading stands twice: the table may have two blocks side by side.
	Repeats string
}

// Matcher finds the header of a table.
type Matcher struct {
	Fields  []Field
	Said    *Layout   // what somebody said with --columns, or nil: it goes before all
	Layouts []*Layout // those that may fit; the first that fits counts

	nearest cell.Row // the row that looks most like a header
	score   int      // of nearest
}

// Find reports whether a row is the header.
func (m *Matcher) Find(row cell.Row) (*Match, bool) {
	names := folded(row)
	if l := m.marked(names); l != nil {
		return m.match(row, names, l), true
	}
	found := m.match(row, names, m.Said)
	if n := len(found.Index) + headerScore(names); n > m.score {
		m.score, m.nearest = n, slices.Clone(row)
	}
	return found, len(found.Index) > 0 && len(m.lacking(found)) == 0 && len(m.notThere(names)) == 0
}

// headerScore rates a row as a header. Known names alone mislead: a title may say "Total", and
// a data row may have the state "refunded". A header has many words and no numbers or dates.
func headerScore(names []string) (score int) {
	for _, name := range names {
		digits, letters := 0, 0
		for _, r := range name {
			if unicode.IsDigit(r) {
				digits++
			} else if unicode.IsLetter(r) {
				letters++
			}
		}
		if digits > letters {
			score--
		} else if letters > 0 {
			score++
		}
	}
	return score
}

// Known is how many cells of a row are columns that somebody knows. A layout knows more
// than names of our own do.
func (m *Matcher) Known(row cell.Row) int {
	names := folded(row)
	if l := m.marked(names); l != nil {
		return len(m.Fields) + len(l.Marks)
	}
	return len(m.match(row, names, m.Said).Index)
}

// nameOf folds a heading as messages show it, so that a mapping can name a column by that text.
func nameOf(heading string) string { return Fold(Printable(heading)) }

func folded(row cell.Row) []string {
	names := make([]string, len(row))
	for i, c := range row {
		names[i] = nameOf(c.Text)
	}
	return names
}

// marked is the layout whose marks all stand in a row. Who names columns wants no other.
func (m *Matcher) marked(names []string) *Layout {
	layouts := m.Layouts
	if m.Said != nil && len(m.Said.Columns) > 0 {
		layouts = []*Layout{m.Said}
	}
	has := func(heading string) bool { return slices.Contains(names, nameOf(heading)) }
	lacks := func(mark string) bool { return !has(mark) && !slices.ContainsFunc(strings.Split(mark, "|"), has) }
	for _, l := range layouts {
		if len(l.Marks) > 0 && !slices.ContainsFunc(l.Marks, lacks) {
			return l
		}
	}
	return nil
}

// match looks the fields up in a row: by a layout's headings, and where those of somebody's
// own making leave a field out, by the product's.
func (m *Matcher) match(row cell.Row, names []string, l *Layout) *Match {
	found, used := &Match{Layout: l, Index: map[string][]int{}}, make([]bool, len(row))
	names = withoutIgnored(names, l, m.Said)
	foreign := false // a required field was found by a fallback
	for _, f := range m.Fields {
		headings := append([]string{f.Name}, f.Headings...)
		if l != nil && l.Fixed[f.Name] != "" {
			continue
		}
		named := l != nil && (len(l.Columns[f.Name]) > 0 || len(l.Marks) > 0)
		if named {
			headings = l.Columns[f.Name]
		}
		rivals := false
		for _, heading := range headings {
			same := columnsNamed(row, names, heading, named)
			rivals = rivals || len(same) > 1
			for _, at := range same {
				if !slices.Contains(found.Index[f.Name], at) {
					used[at], found.Index[f.Name] = true, append(found.Index[f.Name], at)
				}
			}
		}
		known := l != nil && len(l.Marks) > 0 // a known export has an order of preference
		unranked := !named && len(found.Index[f.Name]) > 1
		rivals = rivals || unranked
		if rivals && !known && !f.Descriptive {
			found.Rivals = append(found.Rivals, f.Name)
		}
		if !named && len(found.Index[f.Name]) == 0 && (f.Need || foreign) {
			for _, heading := range f.Fallbacks {
				if at := slices.Index(names, nameOf(heading)); at >= 0 {
					used[at], found.Index[f.Name], foreign = true, append(found.Index[f.Name], at), true
				}
			}
		}
		for _, heading := range f.Synonyms {
			if at := slices.Index(names, nameOf(heading)); at >= 0 && !named && len(found.Index[f.Name]) == 0 {
				used[at], found.Index[f.Name] = true, []int{at}
			}
		}
		if f.WithUnit != "" && !named && len(found.Index[f.Name]) == 0 {
			if at := slices.IndexFunc(names, func(name string) bool { return strings.HasPrefix(name, f.WithUnit+"(") }); at >= 0 {
				used[at], found.Index[f.Name] = true, []int{at}
			}
		}
		if f.Need && f.Kind == Reference && !isBuiltIn(l) {
			found.addRepeats(f.Name, row, used)
		}
	}
	for i, c := range row {
		if !used[i] && names[i] != "" {
			found.Unused = append(found.Unused, OneLine(c.Text))
		}
	}
	return found
}

func isBuiltIn(l *Layout) bool { return l != nil && slices.Contains(BuiltIn(), l) }

// addRepeats makes rivals of the columns that have the very heading of a field's first one.
func (found *Match) addRepeats(field string, row cell.Row, used []bool) {
	if len(found.Index[field]) == 0 {
		return
	}
	first := found.Index[field][0]
	for i := first + 1; i < len(row); i++ {
		if OneLine(row[i].Text) != OneLine(row[first].Text) {
			continue
		}
		if !slices.Contains(found.Index[field], i) {
			used[i], found.Index[field] = true, append(found.Index[field], i)
		}
		found.Repeats = field
	}
	if found.Repeats == field && !slices.Contains(found.Rivals, field) {
		found.Rivals = append(found.Rivals, field)
	}
}

// withoutIgnored blanks the names that one of the layouts, which may be nil, ignores.
func withoutIgnored(names []string, layouts ...*Layout) []string {
	names = slices.Clone(names)
	for _, l := range layouts {
		for i, name := range names {
			if l != nil && slices.ContainsFunc(l.Ignored, func(heading string) bool { return nameOf(heading) == name }) {
				names[i] = ""
			}
		}
	}
	return names
}

// columnsNamed lists the columns that have a heading. With exact, those that spell it the same
// way exclude the others, so that a mapping can choose between "total" and "Total".
func columnsNamed(row cell.Row, names []string, heading string, exact bool) []int {
	var same, spelled []int
	name := nameOf(heading)
	for i := range row {
		if names[i] == name || isNumbered(names[i], name) {
			same = append(same, i)
		}
		if row[i].Text == heading && names[i] == name { // an ignored column has no name
			spelled = append(spelled, i)
		}
	}
	if exact && len(spelled) > 0 {
		return spelled
	}
	return same
}

// isNumbered reports whether a name is one of a series, such as line_item_2 of line_item_{n}.
func isNumbered(name, series string) bool {
	stem, isSeries := strings.CutSuffix(series, "{n}")
	return isSeries && name != stem && strings.TrimRight(name, "0123456789") == stem
}

// lacking are the fields that are needed and that a header does not have.
func (m *Matcher) lacking(found *Match) (all []Field) {
	for _, f := range m.Fields {
		if f.UnlessMapped && m.Said != nil && len(m.Said.Columns) > 0 {
			continue
		}
		if f.Need && len(found.Index[f.Name]) == 0 && (m.Said == nil || m.Said.Fixed[f.Name] == "") {
			all = append(all, f)
		}
	}
	return all
}

// notThere are the headings that somebody named and that a row does not have.
func (m *Matcher) notThere(names []string) (all []string) {
	if m.Said == nil {
		return nil
	}
	for _, field := range sorted(m.Said.Columns) {
		for _, heading := range m.Said.Columns[field] {
			if !slices.Contains(names, nameOf(heading)) {
				all = append(all, heading)
			}
		}
	}
	return all
}

// Missing says why no row was the header, and at which row that shows; nil for none.
func (m *Matcher) Missing() (at cell.Row, all []error) {
	names := folded(m.nearest)
	for _, heading := range m.notThere(names) {
		all = append(all, fault.New("column.named", "heading", strconv.Quote(heading), "headings", Headings(m.nearest)))
	}
	if len(all) > 0 && m.nearest != nil {
		return m.nearest, all
	}
	found := m.match(m.nearest, names, m.Said)
	if len(found.Index) == 0 {
		var needed, example []string
		for _, f := range m.Fields {
			if f.Need {
				needed, example = append(needed, f.Name), append(example, f.Name+"=…")
			}
		}
		return m.nearest, []error{fault.New("column.header",
			"fields", strings.Join(needed, ", "), "headings", Headings(m.nearest), "example", strings.Join(example, ","))}
	}
	lacking := m.lacking(found)
	if slices.ContainsFunc(lacking, func(f Field) bool { return !f.UnlessMapped }) { // it takes a mapping anyway
		lacking = slices.DeleteFunc(lacking, func(f Field) bool { return f.UnlessMapped })
	}
	for _, f := range lacking {
		all = append(all, fault.New("column.missing", "field", f.Name, "headings", Headings(m.nearest)))
	}
	return m.nearest, all
}

// Lacks are the fields that are needed and that no row had together with the others.
func (m *Matcher) Lacks() (all []string) {
	for _, f := range m.lacking(m.match(m.nearest, folded(m.nearest), m.Said)) {
		all = append(all, f.Name)
	}
	return all
}

// Printable returns a heading with spaces for the characters that would steer a terminal. Tabs and line breaks stay.
func Printable(heading string) string {
	return strings.Map(func(r rune) rune {
		if unicode.In(r, unicode.Cc, unicode.Bidi_Control) && !strings.ContainsRune("\t\n\r", r) {
			return ' '
		}
		return r
	}, heading)
}

// OneLine returns a printable heading for a message, with its line breaks as spaces.
func OneLine(heading string) string { return strings.Join(strings.Fields(Printable(heading)), " ") }

// Headings lists the headings of a row for a message.
func Headings(row cell.Row) string {
	const most = 100 // more than the widest known export has
	var all []string
	for _, c := range row {
		if text := OneLine(c.Text); text != "" {
			all = append(all, text)
		}
	}
	if len(all) > most {
		all = append(all[:most], "…")
	}
	return strings.Join(all, ", ")
}
