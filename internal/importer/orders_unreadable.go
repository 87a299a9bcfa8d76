package importer

import (
	"errors"
	"slices"
	"strconv"
	"unicode/utf8"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/account/person"
	"github.com/amends-ledger/amends/internal/orders/orderno"
	"github.com/amends-ledger/amends/internal/sheet"
	"github.com/amends-ledger/amends/internal/sheet/columns"
	"github.com/amends-ledger/amends/internal/sheet/fault"
	"github.com/amends-ledger/amends/internal/text/yamlnode"
)

// A refused file leaves all of its orders payable on outdated facts. So a cell that cannot be read
// affects as little as it can: nothing if it only describes the order, and otherwise that order.

// findings are what a pass over the file could not read.
type findings struct {
	blocking, skipped, damaged cellNotes
	errors                     yamlnode.Mistakes // the blocking and the skipped, should the import fail

	rows, unreadRows int
	anyOrder         bool // was read whole
}

// CellNote names a cell that an import could not read.
type CellNote struct {
	Line    int    `json:"line"`
	Column  string `json:"column,omitempty"`
	Order   string `json:"order_no,omitempty"`
	Effect  string `json:"effect"` // "blocked", "skipped" or "kept"
	Problem string `json:"problem"`
}

const (
	effectBlocked = "blocked"
	effectSkipped = "skipped"
	effectKept    = "kept"
)

// cellNotes are the first cells of one effect.
type cellNotes struct {
	first []CellNote
	count int
}

func (n *cellNotes) add(f flaw, order, effect string) {
	n.count++
	if len(n.first) < yamlnode.MaxMistakes {
		n.first = append(n.first, CellNote{f.Line, f.Column, order, effect, f.What})
	}
}

// checkedTexts are the fields that are not parsed, so that only their characters show damage. The
// API refuses a whole batch for a text above its limit; 0 is none.
var checkedTexts = []struct {
	field    string
	maxChars int
}{
	{"state", maxStateChars},
	{"refund_state", 0},
	{"cancelled_at", 0},
	{"customer", 256},
	{"payee", 240},
	{"version", 64},
	{"item", 0},
	{"shipped_at", 0},
}

func (r *Orders) checkTexts(row Row) {
	for _, checked := range checkedTexts {
		text := row.Text(checked.field)
		if checked.field == "customer" {
			text = row.customer()
		}
		damage := row.Damage(text)
		tooLong := checked.maxChars > 0 && utf8.RuneCountInString(text) > checked.maxChars
		if damage == nil && !tooLong {
			continue
		}
		if checked.field == "customer" && !person.Identifies(text) { // it is not stored
			continue
		}
		row.fault(checked.field, damage)
		if tooLong {
			row.fault(checked.field, fault.New("cell.chars", "field", checked.field, "most", strconv.Itoa(checked.maxChars)))
		}
	}
	for _, field := range [...]string{"state", "refund_state", "customer", "payee"} {
		row.fault(field, row.CheckMarks(field))
	}
	for _, field := range [...]string{"state", "version"} {
		if len(row.Text(field)) > domain.MaxReferenceBytes {
			row.TooLong(field)
		}
	}
}

// noteRow records the flaws of a row of an order, which is nil if it is unknown.
func (r *Orders) noteRow(o *fileOrder, flaws []flaw) {
	found, readable := &r.findings, true
	for i, f := range flaws {
		sameCell := func(earlier flaw) bool { return earlier.Place == f.Place }
		if slices.ContainsFunc(flaws[:i], sameCell) {
			continue
		}
		switch {
		case o == nil:
			found.skipped.add(f, "", effectSkipped)
		case isDescriptive(f.field):
			found.damaged.add(f, o.ID, effectKept)
			continue
		default:
			found.blocking.add(f, o.ID, effectBlocked)
			o.markUnread(f.field)
		}
		addMistakes(&found.errors, f.Mistake)
		readable = false
	}
	if readable {
		return
	}
	found.unreadRows++
	if r.passes == 0 && found.rows >= sampleRows && found.mostlyUnread() {
		r.in.Mistakes = found.errors
	}
}

// sampleRows is how many rows are read before the rest is given up. An export is sorted, so its bad rows
// may stand together.
const sampleRows = 2_000

// mostlyUnread reports whether the errors are so many that they mean a wrong column or a wrong file.
func (f *findings) mostlyUnread() bool {
	return f.errors.Count() >= maxMistakes && 2*f.unreadRows > f.rows
}

func isDescriptive(field string) bool {
	return slices.ContainsFunc(OrderForm.Fields, func(f columns.Field) bool { return f.Name == field && f.Descriptive })
}

// checkWhole refuses a file in the wrong encoding, and one that has no readable order or refund. If
// the file needs a mapping, its errors may say which.
func (r *Orders) checkWhole(needsMapping bool) error {
	found := &r.findings
	useless := !found.anyOrder && len(r.refunds) == 0
	refused := useless || needsMapping || found.mostlyUnread()
	if refused && r.in.Mistakes.Count() == 0 {
		r.in.Mistakes = found.errors
	}
	if found.blocking.count+found.skipped.count+found.damaged.count == 0 || r.in.Mistakes.Count() > 0 {
		return nil
	}
	wrong, err := r.in.CheckEncoding()
	for _, m := range wrong {
		r.in.AddMistake(m)
	}
	return err
}

// repeated is the flaw of an order that has had a row on an earlier line.
func (r *Orders) repeated(o fileOrder, earlier int) flaw {
	why := errors.New(r.in.Say("order.twice", "order", o.ID, "line", earlier))
	return flaw{"total", r.in.describe(sheet.Mistake{Line: o.line, Col: 1, Err: why})}
}

// tornOrder is the order that a torn row probably belongs to. A wrong guess is harmless, because it
// blocks only a stored order, until that is imported again.
func tornOrder(row *sheet.Row) fileOrder {
	no, err := row.Reference("order_no")
	if _, invalid := orderno.Read(no); err != nil || invalid != nil {
		return fileOrder{}
	}
	return fileOrder{OrderFacts: domain.OrderFacts{ID: no}, line: row.Line, unread: []string{"total"}, guessed: true}
}

// markUnread notes fields that cannot be read, and drops what was read of them.
func (o *fileOrder) markUnread(fields ...string) {
	for _, field := range fields {
		if !slices.Contains(o.unread, field) {
			o.unread = append(o.unread, field)
		}
	}
	for _, field := range o.unread {
		switch field {
		case "customer":
			o.account = ""
		case "payee":
			o.payee = ""
		case "version":
			o.Version = ""
		}
	}
}

// isOpaque reports whether the order's amounts or state are unknown. Without one of its plain facts,
// the others can still be stored.
func (o *fileOrder) isOpaque() bool {
	return slices.ContainsFunc(o.unread, func(field string) bool { return !slices.Contains(plainFacts, field) })
}

// Incomplete returns an error if rows of the file cannot be assigned to an order. Nothing blocks
// their orders, so the import must not count as complete.
func (r *Orders) Incomplete() error {
	if r.findings.skipped.count == 0 {
		return nil
	}
	found := &r.findings.errors
	byLine := func(a, b yamlnode.Mistake) int { return a.Line - b.Line }
	return &FileError{
		Message:  "the orders file has rows that cannot be imported; correct them and import it again",
		Mistakes: slices.SortedStableFunc(slices.Values(found.First), byLine),
		More:     found.More,
	}
}

func (r *OrderResult) noteFindings(found *findings) {
	r.Skipped, r.Damaged = found.skipped.count, found.damaged.count
	r.Cells = slices.Concat(found.blocking.first, found.skipped.first, found.damaged.first)
}

// cellWarnings names each effect, and then its cells.
func (r *OrderResult) cellWarnings(in *Table) []string {
	return slices.Concat(
		r.BlockedWarnings(in),
		r.effectWarnings(in, "orders.skipped_rows", r.Skipped, effectSkipped),
		r.effectWarnings(in, "orders.damaged", r.Damaged, effectKept),
	)
}

// BlockedWarnings are those of Warnings that concern blocked orders.
func (r *OrderResult) BlockedWarnings(in *Table) []string {
	return r.effectWarnings(in, "orders.unreadable", r.Unreadable, effectBlocked)
}

func (r *OrderResult) effectWarnings(in *Table, key string, n int, effect string) (all []string) {
	if n > 0 {
		all = append(all, in.Say(key, "n", n))
	}
	for _, c := range r.Cells {
		if c.Effect == effect {
			all = append(all, in.Say("orders.cell", "line", strconv.Itoa(c.Line), "column", c.Column, "order", c.Order, "what", c.Problem))
		}
	}
	return all
}
