package importer

import (
	"cmp"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/sheet"
	"github.com/amends-ledger/amends/internal/sheet/cell"
	"github.com/amends-ledger/amends/internal/sheet/columns"
)

// SheetLine is a line that is no row: a title, a total, a divider or a footer.
type SheetLine struct {
	Place
	Text string
	Asks bool // it may say something about the rows

	Above, Below []*SheetRow // on its sheet
}

// addLines adds the lines of a sheet with these rows.
func (s *Sheet) addLines(t *Table, lines []cell.Row, rows []*SheetRow) {
	header, first := t.Header[0].Line, len(s.Lines)
	for _, c := range t.Header {
		if c.Comment != "" {
			s.Lines = append(s.Lines, &SheetLine{Place: Place{t.label, header}, Text: columns.OneLine(c.Text + ": " + c.Comment)})
		}
	}
	var total, subtotal int64
	next := 0
	for _, cells := range lines {
		said := saidIn(cells)
		l := &SheetLine{Place: Place{t.label, cells[0].Line}, Text: columns.OneLine(strings.Join(said, " ")), Asks: len(rows) > 0}
		for ; next < len(rows) && rows[next].Line < l.Line; next++ {
			m := rows[next].amount("amount", s.terms.Currency)
			total, subtotal = total+m.Minor, subtotal+m.Minor
		}
		l.Above, l.Below = rows[:next], rows[next:]
		switch {
		case l.Line < header:
			l.Asks = l.Asks && t.soundsContrary(l.Text)
		case slices.Equal(said, saidIn(t.Header)): // pages were put together
			continue
		case next > 0 && t.isTotal(cells, s.terms.Currency, total, subtotal):
			l.Asks, subtotal = false, 0
		}
		s.Lines = append(s.Lines, l)
	}
	slices.SortStableFunc(s.Lines[first:], func(a, b *SheetLine) int { return a.Line - b.Line })
}

// amount is zero if it cannot be read, which is reported elsewhere.
func (r Row) amount(field string, currency domain.Currency) domain.Money {
	r.flaws = new([]flaw)
	m, _ := r.Money(field, currency)
	return m
}

var (
	// totalLabel matches the start of a cell such as 本周合计：11元.
	totalLabel = regexp.MustCompile(`^\s*(本[日周週月]|\d+月份?)?[合总總小共][计計](金[额額])?[:：\s]*`)
	rowCount   = regexp.MustCompile(`共?\s*\d+\s*[笔筆单單条條][,，\s]*`)
)

// isTotal reports whether a line has only a label and numbers, with one of the sums after the label or in the
// amount's column.
func (in *Table) isTotal(line cell.Row, currency domain.Currency, sums ...int64) bool {
	addsUp := false
	for i, c := range line {
		if c.Comment != "" {
			return false
		}
		isLabelled := totalLabel.MatchString(c.Text)
		c.Text = rowCount.ReplaceAllString(totalLabel.ReplaceAllString(c.Text, ""), "")
		if (cell.Row{c}).Empty() || sheet.IsSum(c.Text) {
			continue
		}
		amount, err := in.AmountOf(c)
		isOrder := !isLabelled && slices.Contains(in.Columns("order_no"), i)
		if err != nil || isOrder {
			return false
		}
		if m, err := domain.ParseMoney(amount.Text, currency); isLabelled || slices.Contains(in.Columns("amount"), i) {
			addsUp = err == nil && slices.Contains(sums, m.Minor)
		}
	}
	return addsUp
}

// Span is some lines of a sheet, as flags and answers name them: 7, 9-25, 9:9, or Dec/7 if several sheets are read.
type Span struct {
	sheet       string
	first, last int
}

var spanText = regexp.MustCompile(`^(?:(.+)/)?(\d{1,9})(?:[-:](\d{1,9}))?$`)

// ParseSpan reports whether a text names lines.
func ParseSpan(text string) (Span, bool) {
	parts := spanText.FindStringSubmatch(text)
	if parts == nil {
		return Span{}, false
	}
	first, _ := strconv.Atoi(parts[2]) // the pattern has only digits
	last, _ := strconv.Atoi(cmp.Or(parts[3], parts[2]))
	return Span{sheetKey(parts[1]), first, last}, true
}

// linesIgnoredBy reads an entry of columns.Layout.Ignored such as 9:9. That answer holds for one file only.
func linesIgnoredBy(entry string) (Span, bool) {
	span, ok := ParseSpan(entry)
	return span, ok && strings.Contains(entry, ":")
}

var notLetterOrDigit = regexp.MustCompile(`[^\pL\p{Nd}]`)

// sheetKey is a sheet's name without what a shell or a list would take apart.
func sheetKey(name string) string { return notLetterOrDigit.ReplaceAllString(name, "_") }

func spanOf(from, to Place) Span { return Span{sheetKey(from.Sheet), from.Line, to.Line} }

func (s Span) has(p Place) bool {
	return s.first <= p.Line && p.Line <= s.last && s.sheet == sheetKey(p.Sheet)
}

func (s Span) String() string {
	text := strings.TrimPrefix(s.sheet+"/"+strconv.Itoa(s.first), "/")
	if s.last != s.first {
		text += "-" + strconv.Itoa(s.last)
	}
	return text
}

func (p Place) String() string { return spanOf(p, p).String() }

// listLines names rows as a flag takes them: 4,7-9.
func listLines(rows []*SheetRow) string {
	var spans []string
	for first, i := 0, 0; i < len(rows); i++ {
		at := rows[i].Place()
		if i+1 == len(rows) || rows[i+1].Place() != (Place{at.Sheet, at.Line + 1}) {
			spans, first = append(spans, spanOf(rows[first].Place(), at).String()), i+1
		}
	}
	return strings.Join(spans, ",")
}
