package importer

import (
	"regexp"
	"slices"
	"strconv"
	"strings"
	"unicode"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/sheet"
	"github.com/amends-ledger/amends/internal/sheet/cell"
	"github.com/amends-ledger/amends/internal/sheet/columns"
	"github.com/amends-ledger/amends/internal/sheet/fault"
)

// BatchSheet is everything that a batch has: what is read, and what only a person can judge.
type BatchSheet struct {
	Rows     []BatchRow
	Examples []Row // of the console's template
	Lines    []BatchLine
	Unread   []UnreadColumn
	Statuses []BatchStatus
}

// BatchRow is a row with its request.
type BatchRow struct {
	Row
	Request types.PayoutRequest

	Paid    bool     // it plainly says so
	Skip    string   // why it cannot be requested otherwise
	Remarks []string // which hold it back until a person has seen them
}

// Faults describes the cells that cannot be read.
func (r BatchRow) Faults() (all []string) {
	for _, f := range *r.flaws {
		all = append(all, f.What)
	}
	return all
}

// LineKind is where a line that is no row stands, or what it is.
type LineKind uint8

// The kinds of line.
const (
	Title   LineKind = iota
	Total            // that adds up
	Divider          // between rows
	Footer
)

// BatchLine is a line that is no row.
type BatchLine struct {
	Line int
	Kind LineKind
	Text string
	Asks bool // it may say something about the rows
}

// ExamineBatch reads a batch, and decides nothing. What keeps the whole file from being read is left in the
// table's Mistakes.
func ExamineBatch(in *Table, terms BatchTerms) (*BatchSheet, error) {
	s := &BatchSheet{}
	rows, lines, err := in.holdBatch()
	if err != nil || rows == nil && in.Mistakes.Count() > 0 {
		return s, err
	}
	if in.Passed.Hidden > 0 { // nobody has reviewed them
		in.AddMistake(sheet.Mistake{Line: 1, Col: 1, Err: fault.New("file.hidden", "n", strconv.Itoa(in.Passed.Hidden))})
	}
	examples := translations("several.example")
	for _, r := range rows {
		if slices.Contains(examples, r.Text("order_no")) {
			s.Examples = append(s.Examples, r)
			continue
		}
		r.flaws = new([]flaw)
		s.Rows = append(s.Rows, BatchRow{Row: r, Request: terms.request(r), Skip: r.misleads(terms.Currency)})
	}
	if len(s.Rows) == 0 {
		in.AddMistake(sheet.Mistake{Line: 1, Col: 1, Err: fault.New("file.norows")})
		return s, nil
	}
	s.sortLines(in, lines, terms.Currency)
	s.readStatuses(in)
	s.findUnread(in)
	s.findRemarks(in)
	return s, nil
}

// holdBatch returns the rows, and in order the lines that are none.
func (in *Table) holdBatch() (rows []Row, lines []cell.Row, err error) {
	if !in.recognized {
		return nil, nil, nil
	}
	in.Unnamed = true
	in.Skipped = func(line cell.Row) { lines = append(lines, slices.Clone(line)) }
	defer func() { in.Skipped = nil }()
	rows, err = in.Hold(false, func(r Row) bool {
		own := r.Stored
		if r.isNumbered() {
			own = own[1:]
		}
		said := saidIn(own)
		isRow := r.isPayout(said)
		if !isRow && len(said) > 0 { // else it was numbered in advance
			in.Skipped(r.Stored)
		}
		return isRow
	})
	return rows, lines, err
}

// isPayout tells a row, even a faulty one, from a line about rows. said are its texts.
func (r Row) isPayout(said []string) bool {
	order := r.Text("order_no")
	hasDigit := strings.ContainsFunc(order, unicode.IsDigit)
	if r.Text("amount") == "" && r.Cell("amount").Marks&(cell.Shared|cell.Covered|cell.Uncomputed) == 0 {
		return hasDigit && !isSentence(order) && len(said) > 1
	}
	isLabelledSum := isSentence(order) && len(said) <= 2
	return hasDigit && !isLabelledSum || r.Text("reason") != "" && !slices.ContainsFunc(said, sheet.IsSum)
}

func isSentence(text string) bool {
	return strings.ContainsFunc(text, func(c rune) bool { return c == ' ' || c > unicode.MaxASCII })
}

// saidIn lists the texts and comments of a line.
func saidIn(line cell.Row) (all []string) {
	for _, c := range line {
		if text, _ := c.Said(); text != "" {
			all = append(all, text)
		}
		if c.Comment != "" {
			all = append(all, c.Comment)
		}
	}
	return all
}

// misleads returns why a workbook does not show what a row holds, or "".
func (r Row) misleads(currency domain.Currency) string {
	for i, c := range r.Cells {
		switch {
		case c.Marks&cell.Struck != 0:
			return r.Say("row.struck", "cell", r.place(i))
		case c.Marks&cell.Covered != 0:
			return r.Say("row.covered", "cell", r.place(i), "text", inQuotes(c.Text))
		case c.Marks&cell.Uncomputed != 0:
			return r.Say("batch.uncomputed", "cell", r.place(i))
		}
	}
	switch amount := r.Cell("amount"); {
	case amount.Unit != "" && !isUnitOf(amount.Unit, currency):
		return r.Say("row.unit", "unit", printable(amount.Unit), "currency", string(currency))
	case amount.Marks&cell.Shared != 0: // for each row, or for all together?
		return r.Say("row.shared")
	case amount.Shown != "":
		return r.Say("batch.rounded", "shown", amount.Shown, "stored", amount.Text)
	}
	return ""
}

func isUnitOf(unit string, currency domain.Currency) bool {
	var asWritten *cell.Habits
	_, err := asWritten.Amount(cell.Cell{Text: "1 " + unit}, string(currency), 2)
	return err == nil
}

// place names a cell of the row as a spreadsheet does.
func (r Row) place(column int) string { return columnName(column) + strconv.Itoa(r.Line) }

func (s *BatchSheet) sortLines(in *Table, lines []cell.Row, currency domain.Currency) {
	header := in.Header[0].Line
	for _, c := range in.Header {
		if c.Comment != "" {
			s.Lines = append(s.Lines, BatchLine{Line: header, Kind: Title, Text: printable(c.Text + ": " + c.Comment)})
		}
	}
	var total, subtotal int64
	next := 0
	for _, cells := range lines {
		said := saidIn(cells)
		l := BatchLine{Line: cells[0].Line, Kind: Footer, Text: printable(strings.Join(said, " ")), Asks: true}
		for ; next < len(s.Rows) && s.Rows[next].Line < l.Line; next++ {
			m, _ := domain.ParseMoney(s.Rows[next].Request.Money.Amount, currency) // the row reports it
			total, subtotal = total+m.Minor, subtotal+m.Minor
		}
		switch {
		case l.Line < header: // like a sheet's name, it may call the whole list paid
			l.Kind, l.Asks = Title, saysPaid.MatchString(foldCell(l.Text))
		case slices.Equal(said, saidIn(in.Header)): // pages were put together
			continue
		case next > 0 && in.isTotal(cells, currency, total, subtotal):
			l.Kind, l.Asks, subtotal = Total, false, 0
		case next < len(s.Rows):
			l.Kind = Divider
		}
		s.Lines = append(s.Lines, l)
	}
	slices.SortStableFunc(s.Lines, func(a, b BatchLine) int { return a.Line - b.Line })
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

// printable is a text in one line that cannot steer a terminal. It is never cut, since its end may be what matters.
func printable(text string) string {
	return strings.Join(strings.FieldsFunc(text, func(c rune) bool { return unicode.IsSpace(c) || unicode.IsControl(c) }), " ")
}

func inQuotes(text string) string { return "“" + printable(text) + "”" }

// rowNumbers are the folded headings of a column that numbers the rows.
var rowNumbers = []string{"序号", "序號", "項次", "编号", "編號", "no", "nr", "#", "row"}

// isNumbered reports whether the first cell only numbers the row.
func (r Row) isNumbered() bool {
	return strings.Trim(r.Cells[0].Text, " 0123456789") == "" && slices.Contains(rowNumbers, columns.Fold(r.of.Header[0].Text)) &&
		!slices.Contains(r.of.Columns("order_no"), 0)
}
