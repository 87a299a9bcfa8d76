package importer

import (
	"cmp"
	"regexp"
	"slices"
	"strings"

	"github.com/amends-ledger/amends/internal/sheet/cell"
	"github.com/amends-ledger/amends/internal/sheet/columns"
)

// ColumnKind says how a person is asked about a column.
type ColumnKind uint8

// The kinds, the most urgent first.
const (
	ByValues   ColumnKind = iota // a status, or a few repeated values: which of them take a row?
	Hidden                       // it would be read, but nobody sees it
	Amounts                      // it would be read as the amount, but has the orders' totals, or names another unit
	AllRemarks                   // of remarks in every row, so that no row stands out
	Other                        // these share one question
	Remarks                      // no question: each row that has a value is held back
	Redundant                    // no question: it has row numbers, or what the stored orders say
)

// Column is a column that Amends does not understand. It never guesses whether one matters.
type Column struct {
	Name    string // in answers: its heading, or its letters, such as F:F
	Heading string
	Kind    ColumnKind
	Values  []*Value // the most frequent first
	Answer  string   // the entry of --columns that says that it changes nothing; "" if only its values can be named
	Open    bool     // the table waits for an answer
	Decides bool     // a row is taken only if its value is

	field string         // that it is read as, if any
	index map[*Table]int // on each sheet that has it; noCell if its value is the sheet's name or a fixed status
	cells map[string]int // rows by text, without the empty ones

	filled, empty    int    // rows
	placeholder      string // of an empty cell, such as a dash
	hasFew, isHidden bool
}

const noCell = -1

// text is the row's cell, or "" for a placeholder. has is false if the row's sheet lacks the column.
func (c *Column) text(r Row) (text string, has bool) {
	i, has := c.index[r.of]
	switch {
	case !has:
		return "", false
	case c.Name == columns.Sheet:
		return r.of.Sheet, true
	case i == noCell:
		return r.Text(c.field), true
	case c.field == "status": // a dash is no approval
		return textAt(r.Cells, i), true
	}
	return valueAt(r.Cells, i), true
}

func valueAt(row cell.Row, i int) string {
	if text := textAt(row, i); !isPlaceholder(text) {
		return text
	}
	return ""
}

func isPlaceholder(text string) bool { return strings.Trim(text, "-—/无無") == "" }

func headingAt(header cell.Row, i int) string { return columns.OneLine(textAt(header, i)) }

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

// findColumns collects the columns with values, and applies the answers about them.
func (s *Sheet) findColumns() {
	for _, c := range s.collectColumns() {
		if s.classify(c) {
			s.Columns = append(s.Columns, c)
		}
	}
	slices.SortStableFunc(s.Columns, func(a, b *Column) int { return cmp.Compare(a.Kind, b.Kind) })
}

// collectColumns joins the columns that have one name on several sheets.
func (s *Sheet) collectColumns() (all []*Column) {
	named, placed, rows := map[string]*Column{}, map[*Table][]*Column{}, map[*Table]int{}
	add := func(t *Table, i int, name, heading, field string) *Column {
		if named[name] == nil {
			named[name] = &Column{Name: name, Heading: heading, field: field, index: map[*Table]int{}, cells: map[string]int{}}
			all = append(all, named[name])
		}
		named[name].index[t] = i
		return named[name]
	}
	for _, r := range s.Rows {
		t := r.of
		rows[t]++
		for i := len(placed[t]); i < len(r.Cells); i++ {
			c := add(t, i, t.nameOfColumn(i), headingAt(t.Header, i), t.fieldOf(i))
			c.isHidden = c.isHidden || cellAt(t.Header, i).Marks&cell.HiddenColumn != 0
			placed[t] = append(placed[t], c)
		}
		for i := range r.Cells {
			text, _ := placed[t][i].text(r.Row)
			placed[t][i].cells[text]++
			if text == "" {
				placed[t][i].placeholder = cmp.Or(placed[t][i].placeholder, textAt(r.Cells, i))
			}
		}
		if t.Has("status") && t.Columns("status") == nil {
			add(t, noCell, "status", "status", "status").cells[r.Text("status")]++
		}
		isNamedOtherwise := r.Text("status") == "" && t.Sheet != "" && t.soundsContrary(t.Sheet)
		if len(s.tables) > 1 || isNamedOtherwise {
			add(t, noCell, columns.Sheet, columns.Sheet, "").cells[t.Sheet]++
		}
	}
	for _, c := range all {
		delete(c.cells, "")
		for _, n := range c.cells {
			c.filled += n
		}
		for t := range c.index {
			c.empty += rows[t]
		}
		c.empty = max(0, c.empty-c.filled)
	}
	return slices.DeleteFunc(all, func(c *Column) bool {
		isOfRemarks := c.Heading == "" || remarkHeading.MatchString(columns.Fold(c.Heading))
		lacksApproval := c.placeholder != "" || approvalHeading.MatchString(columns.Fold(c.Heading)) // a dash is none
		mayDeny := lacksApproval && c.field == "" && !isOfRemarks && s.in.isBatch()
		return c.filled == 0 && !mayDeny && !s.in.expectsValues(c)
	})
}

// expectsValues reports whether an answer takes rows by a column's values. Then an empty column is no approval.
func (in *Table) expectsValues(c *Column) bool {
	return in.anyMapping(func(l *columns.Layout) bool {
		hadStatuses := slices.ContainsFunc(l.Pay, isBare) || slices.ContainsFunc(l.Seen, c.isAbout)
		return slices.ContainsFunc(l.Pay, c.isAbout) || c.field == "status" && hadStatuses
	})
}

// nameOfColumn is its heading if that can name it: in a later file, other columns may stand before it.
func (in *Table) nameOfColumn(i int) string {
	heading := headingAt(in.Header, i)
	differs := func(c cell.Cell) bool { return columns.Fold(c.Text) != columns.Fold(heading) }
	if heading == "" || strings.ContainsAny(heading, `,"'`) || len(slices.DeleteFunc(slices.Clone(in.Header), differs)) > 1 {
		return lettersOf(i)
	}
	return heading
}

func lettersOf(i int) string { return columnName(i) + ":" + columnName(i) }

func (in *Table) fieldOf(i int) string {
	for _, f := range in.Form.Fields {
		if slices.Contains(in.Columns(f.Name), i) {
			return f.Name
		}
	}
	return ""
}

// These match the folded headings of free text, of approvals, and of who has handled a row. They take no row: they
// raise a question, or choose its form.
var (
	remarkHeading   = regexp.MustCompile(`[备備][注註]|[说說]明|留言|note|remark|comment`)
	approvalHeading = regexp.MustCompile(`[审審复復覆簽][核批]|批准|核准|同意|approv|review`)
	staffHeading    = regexp.MustCompile(`^(客服|[经經][手办辦]人?|(登[记記]|申[请請]|[处處]理|操作)人|handledby|agent|staff|who)$`)
)

// classify reports false for a column that is read and understood.
func (s *Sheet) classify(c *Column) bool {
	in, now := s.in, s.in.givenNow()
	isMapped := func(l *columns.Layout) bool { return len(l.Columns[c.field]) > 0 }
	mayBeMisread := c.Heading != c.field && !in.anyMapping(isMapped) // a program writes the field's own name
	hadRemarks := in.anyMapping(func(l *columns.Layout) bool { return c.isListed(l.Remarks) })
	isOfRemarks := hadRemarks || c.Heading == "" || remarkHeading.MatchString(columns.Fold(c.Heading))
	c.Answer = "ignore=" + c.Name
	switch {
	case c.field == "internal_note", c.field == "note" && c.Heading != c.field && isOfRemarks: // stored, but not understood
		c.Answer = c.field + "=" + c.Heading
	case c.field == "payee_name" && in.nameIsNoHolder():
	case c.field == "" && s.isOwnListing():
		return false
	case c.field == "":
	case c.isHidden && !isMapped(now):
		c.Kind, c.Answer, c.Open = Hidden, c.field+"="+c.Heading, true
		return true
	case c.field == "amount" && mayBeMisread && s.hasOtherAmounts(c):
		c.Kind, c.Answer, c.Open = Amounts, c.field+"="+c.Heading, true
		return true
	case mayBeMisread && s.hasNames(c):
		c.Kind, c.Answer, c.Open = Other, "ignore="+c.Heading, true
		return true
	case c.field != "status":
		return false
	}
	ignores := func(l *columns.Layout) bool { return c.isListed(l.Ignored) || isMapped(l) }
	isIgnoredNow := ignores(now) || lists(now.Ignored, c.letters(in))
	isIgnored := isIgnoredNow || in.anyMapping(ignores)
	isNamedNow := slices.ContainsFunc(now.Pay, c.isAbout)
	wasNamed := in.anyMapping(func(l *columns.Layout) bool { return slices.ContainsFunc(l.Pay, c.isAbout) })
	wasSeen := in.anyMapping(func(l *columns.Layout) bool { return slices.ContainsFunc(l.Seen, c.isAbout) })
	c.Decides = c.field == "status" || isNamedNow || wasNamed && !isIgnoredNow
	c.countValues()
	switch {
	case c.Decides:
		s.applyValues(c, isNamedNow)
	case c.filled == 0:
		c.Kind, c.Open, c.cells[cmp.Or(c.placeholder, columns.Empty)] = Other, !isIgnored, c.empty
	case c.field == "" && s.isRedundant(c, isIgnored):
		c.Kind = Redundant
	case c.empty > 0 && (isOfRemarks || !c.hasFew):
		c.Kind = Remarks
	case c.hasFew, wasSeen:
		c.Open = !isIgnoredNow && (!isIgnored || slices.ContainsFunc(c.Values, s.isUnseenIn(c)))
		if c.empty > 0 && c.Open { // ignoring it would make remarks of its values
			c.Answer = ""
		} else if c.empty == 0 && !wasSeen && staffHeading.MatchString(columns.Fold(c.Heading)) {
			c.Kind = Other
		}
	case isOfRemarks:
		c.Kind, c.Open = AllRemarks, !isIgnoredNow
	default:
		c.Kind, c.Open = Other, !isIgnored
	}
	return true
}

// HasRemarks reports whether each row with a value in the column is held back.
func (c *Column) HasRemarks() bool {
	isIgnored := c.Kind == ByValues && !c.Decides && !c.Open
	return c.Kind == Remarks || isIgnored && c.empty > 0
}

func (c *Column) letters(t *Table) string {
	if i, has := c.index[t]; has && i != noCell {
		return lettersOf(i)
	}
	return ""
}

func (c *Column) isListed(names []string) bool {
	return lists(names, c.Name) || lists(names, c.Heading)
}

// isOwnListing reports whether past payouts are a list that Amends wrote, whose columns leave no doubt.
func (s *Sheet) isOwnListing() bool {
	_, numbered := (&columns.Matcher{Fields: []columns.Field{Field("payout_no", columns.Text, true)}}).Find(s.in.Header)
	return numbered && !s.in.isBatch() && s.in.Has("status") && s.in.Has("currency")
}

// givenNow is the mapping that a person gave for this very file. It is empty if they named a saved one.
func (in *Table) givenNow() *columns.Layout {
	if in.Mapping == nil || in.Mapping.Name != "" {
		return &columns.Layout{}
	}
	return in.Mapping
}

// anyMapping tests the mapping that a person gave, and then the saved one that fits the table.
func (in *Table) anyMapping(test func(*columns.Layout) bool) bool {
	if in.Mapping != nil && test(in.Mapping) {
		return true
	}
	return in.Layout != nil && in.Layout.Name != "" && test(in.Layout)
}

// lists reports whether a mapping's list has a heading, or a range such as F:F.
func lists(names []string, name string) bool {
	return name != "" && slices.ContainsFunc(names, func(listed string) bool { return columns.Fold(listed) == columns.Fold(name) })
}
