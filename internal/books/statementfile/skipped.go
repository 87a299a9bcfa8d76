package statementfile

import (
	"cmp"
	"strconv"
	"strings"

	"github.com/amends-ledger/amends/internal/importer"
	"github.com/amends-ledger/amends/internal/sheet"
	"github.com/amends-ledger/amends/internal/sheet/cell"
	"github.com/amends-ledger/amends/internal/sheet/fault"
)

// skipReason is why a row that names a payout is not one of its lines, as the key of a message.
type skipReason string

const (
	asComment   skipReason = "bill.named.comment"
	asUnsettled skipReason = "bill.named.unsettled"
	asOther     skipReason = "bill.named.other"
	asFee       skipReason = "bill.named.fee"
	asCharge    skipReason = "bill.named.charge"
)

// maxSkipped allows several fees or memos for each payout of the longest statement.
const maxSkipped = 4 * MaxStatementRows

// skip notes the payouts that a row names, except the one that it is used for. A number that may
// be something else, such as a sale's order number, counts only if the ledger has it. It returns
// the first that it noted.
func (b *Statement) skip(r Row, reason skipReason, used string) (first string) {
	seen := map[string]bool{used: true}
	for _, c := range candidates(r.allText()) {
		switch _, known := b.known[c.no]; {
		case seen[c.no]:
		case !known && (c.doubtful || reason == asOther):
			b.unsure[c.no] = true
		default:
			seen[c.no] = true
			b.noteSkipped(r.Line, c.no, reason)
			first = cmp.Or(first, c.no)
		}
	}
	return first
}

func (b *Statement) noteSkipped(line int, payout string, reason skipReason) {
	if len(b.skipped[reason]) == maxSkipped {
		b.File.AddMistake(sheet.Mistake{Line: line, Col: 1, Err: fault.New("file.rows", "most", strconv.Itoa(maxSkipped))})
		return
	}
	b.skipped[reason] = append(b.skipped[reason], b.File.Say("bill.named", "line", strconv.Itoa(line), "payout", payout))
}

// hold is Table.Hold, and also examines the titles, totals and comments.
func (b *Statement) hold(none bool, about func(Row) bool) ([]Row, error) {
	b.File.Skipped = func(cells cell.Row) {
		r := Row{b.File.RowOf(&sheet.Row{Table: b.File.Table, Line: cells[0].Line, Cells: cells})}
		b.skip(r, asComment, "")
		if b.totals != nil {
			b.totals.findBalances(r)
		}
	}
	defer func() { b.File.Skipped = nil }()
	held, err := b.File.Hold(none, func(r importer.Row) bool { return about == nil || about(Row{r}) })
	rows := make([]Row, len(held))
	for i, r := range held {
		rows[i] = Row{r}
	}
	return rows, err
}

// SkippedPayouts describes the skipped rows that name a payout, by reason.
func (b *Statement) SkippedPayouts() []string { return b.describeSkipped(maxSkipped) }

// skippedExamples is how many rows stand for a list that is too long.
const skippedExamples = 3

// skippedListed is the longest list of fees in a statement's notes.
const skippedListed = 10

func (b *Statement) describeSkipped(most int) (notes []string) {
	for _, reason := range []skipReason{asFee, asCharge, asOther, asUnsettled, asComment} {
		rows := b.skipped[reason]
		if reason == asFee && len(rows) > most { // a person has to check each of the others
			examples := strings.Join(rows[:skippedExamples], ", ")
			rows = []string{b.File.Say("bill.named.many", "n", len(rows), "rows", examples)}
		}
		if len(rows) > 0 {
			notes = append(notes, b.File.Say(string(reason), "rows", strings.Join(rows, ", ")))
		}
	}
	return notes
}
