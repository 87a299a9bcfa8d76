package importer

import (
	"cmp"
	"slices"
	"strconv"
	"strings"
	"unicode"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/sheet"
	"github.com/amends-ledger/amends/internal/sheet/cell"
	"github.com/amends-ledger/amends/internal/sheet/columns"
	"github.com/amends-ledger/amends/internal/sheet/fault"
)

// Sheet is a hand-kept table, a batch or past payouts: what is read, and what only a person can judge. Its rows are
// taken, which is to request or to record them, or left out.
type Sheet struct {
	Rows     []*SheetRow
	Examples []Row // of the console's template
	Lines    []*SheetLine
	Columns  []*Column // that are not understood
	Reasons  []*OwnReason

	in         *Table
	terms      Terms
	tables     []*Table // one for each sheet of a workbook
	hasColours bool     // that set rows apart
}

// SheetRow is a row, and what may keep it from being taken.
type SheetRow struct {
	Row
	Paid    bool     // a batch says that it was paid before
	Skip    string   // why it cannot be taken otherwise
	Remarks []string // which hold it back until a person has seen them
	Ticked  *bool    // that person's answer

	known, reason string // the code of its reason, if the policy has it, and else the one that a person chose
}

// IsOffered reports whether the table and the answers about its columns allow a row.
func (r *SheetRow) IsOffered() bool { return !r.Paid && r.Skip == "" }

// IsTaken reports whether a row is requested or recorded, if it can be read.
func (r *SheetRow) IsTaken() bool {
	return r.IsOffered() && *cmp.Or(r.Ticked, new(r.Remarks == nil))
}

// Faults describes the cells that cannot be read.
func (r *SheetRow) Faults() (all []string) {
	for _, f := range *r.flaws {
		all = append(all, f.What)
	}
	return all
}

// Place is where a row stands.
func (r Row) Place() Place { return Place{r.of.label, r.Line} }

// Place is a line, as a spreadsheet numbers it.
type Place struct {
	Sheet string // if several are read
	Line  int
}

// examine reads a table, and decides nothing. What keeps the whole file from being read is left in its Mistakes.
func examine(in *Table, terms Terms) (*Sheet, error) {
	s := &Sheet{in: in, terms: terms}
	if in.Mistakes.Count() > 0 {
		return s, nil
	}
	s.tables = []*Table{in}
	for _, further := range in.Further {
		if err := further.Survey(); err != nil {
			return s, err
		}
		in.label = in.Sheet
		s.tables = append(s.tables, &Table{Table: further, Options: in.Options, Form: in.Form, label: further.Sheet})
	}
	for _, t := range s.tables {
		t.held = in.held
		if err := s.hold(t); err != nil {
			return s, err
		}
		in.held = t.held
		if t != in {
			addMistakes(&in.Mistakes, t.Mistakes.First...)
		}
	}
	if len(s.Rows)+in.Mistakes.Count() == 0 {
		in.AddMistake(sheet.Mistake{Line: 1, Col: 1, Err: fault.New("file.norows")})
	}
	s.findColumns()
	s.findReasons()
	s.findRemarks()
	return s, nil
}

func (in *Table) isBatch() bool { return in.Form.About == columns.Payouts }

// hold adds the rows and the lines of one sheet.
func (s *Sheet) hold(t *Table) error {
	var lines []cell.Row
	var lastOrder string
	t.Unnamed = true
	t.Skipped = func(line cell.Row) {
		if t.reserve(line) {
			lines = append(lines, slices.Clone(line))
		}
	}
	defer func() { t.Skipped = nil }()
	rows, err := t.Hold(true, func(r Row) bool {
		own := r.Stored
		if r.isNumbered() {
			own = own[1:]
		}
		said, order := saidIn(own), r.Text("order_no")
		sharesAmount := r.Text("amount") == "" && r.Cell("amount").Marks&cell.Shared != 0
		switch {
		case sharesAmount && order == lastOrder && !t.isBatch(): // a further item of the payment above
		case r.isPayout(said):
			lastOrder = order
			return true
		case len(said) > 0: // else it was numbered in advance
			t.Skipped(r.Stored)
		}
		return false
	})
	first, examples := len(s.Rows), translations("several.example")
	for _, r := range rows {
		if slices.Contains(examples, r.Text("order_no")) {
			s.Examples = append(s.Examples, r)
			continue
		}
		r.flaws = new([]flaw)
		s.Rows = append(s.Rows, &SheetRow{Row: r, Skip: r.misleads(s.terms.Currency)})
	}
	s.addLines(t, lines, s.Rows[first:])
	return err
}

// isPayout tells a row, even a faulty one, from a line about rows. said are its texts.
func (r Row) isPayout(said []string) bool {
	order := r.Text("order_no")
	hasDigit := strings.ContainsFunc(order, unicode.IsDigit)
	if r.Text("amount") == "" && r.Cell("amount").Marks&(cell.Shared|cell.Covered|cell.Uncomputed) == 0 {
		return hasDigit && !isSentence(order) && len(said) > 1
	}
	isLabelledSum := isSentence(order) && len(said) <= 2
	isOrder := hasDigit && !isLabelledSum
	needsNoReason := !r.of.isBatch() && order != "" && !isSentence(order)
	hasMore := r.Text("reason") != "" || needsNoReason
	return isOrder || hasMore && !slices.ContainsFunc(said, sheet.IsSum)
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

// misleads returns why a workbook does not show what a batch's row holds, or "". Leaving out a past payout is not safe:
// package sheet reads its marks as in any file that moves no money.
func (r Row) misleads(currency domain.Currency) string {
	if !r.of.isBatch() {
		return ""
	}
	for i, c := range r.Cells {
		switch {
		case c.Marks&cell.Struck != 0:
			return r.Say("row.struck", "cell", r.cellName(i))
		case c.Marks&cell.Covered != 0:
			return r.Say("row.covered", "cell", r.cellName(i), "text", inQuotes(c.Text))
		case c.Marks&cell.Uncomputed != 0:
			return r.Say("batch.uncomputed", "cell", r.cellName(i))
		}
	}
	switch amount := r.Cell("amount"); {
	case amount.Unit != "" && !isUnitOf(amount.Unit, currency):
		return r.Say("row.unit", "unit", columns.OneLine(amount.Unit), "currency", string(currency))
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

// cellName is what a spreadsheet calls a cell of the row.
func (r Row) cellName(column int) string { return columnName(column) + strconv.Itoa(r.Line) }

// columnName is A for 0, as in a spreadsheet.
func columnName(i int) string {
	if i < 26 {
		return string(rune('A' + i))
	}
	return columnName(i/26-1) + columnName(i%26)
}

// Shown is a cell's text for people: one line, and a day without the midnight that a workbook gives it.
func Shown(text string) string { return strings.TrimSuffix(columns.OneLine(text), " 00:00:00") }

func inQuotes(text string) string { return "“" + Shown(text) + "”" }

// rowNumbers are the folded headings of a column that numbers the rows.
var rowNumbers = []string{"序号", "序號", "項次", "编号", "編號", "no", "nr", "#", "row"}

// isNumbered reports whether the first cell only numbers the row.
func (r Row) isNumbered() bool {
	return strings.Trim(r.Cells[0].Text, " 0123456789") == "" && slices.Contains(rowNumbers, columns.Fold(r.of.Header[0].Text)) &&
		!slices.Contains(r.of.Columns("order_no"), 0)
}
