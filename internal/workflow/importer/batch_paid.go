package importer

import (
	"regexp"
	"slices"
)

// toBePaid matches further statuses that ask for a payment.
var toBePaid = regexp.MustCompile(`^(` + notYet + `([处處]理|完成|提交|申[请請]|[退发發结結补補给給])|已?([审審][核批])?(通[过過]|同意|批准)|已[审審][核批]|新建|[-—/]|approved|new|open|ready|to ?do|to pay|due|fault)$`)

// paidLines returns the lines of a batch that are marked as paid, and asks about whatever else may be such a mark.
func (in *Table) paidLines(held []Row, total orderTotal) map[int]bool {
	rows := make([]Row, len(held))
	for i, r := range held { // copies, because a batch's keys cover its cells as the file has them
		own := *r.Row
		own.Cells = slices.Clone(r.Cells)
		rows[i] = in.RowOf(&own)
	}
	in.fillMerged(rows)
	paid := map[int]bool{}
	for _, r := range rows {
		text, note := r.Text("status"), r.Text("internal_note")
		notedAsPaid := statusOf("", note) == statusPaid && saysPaid.MatchString(foldCell(note))
		switch {
		case r.Text("payout_no") != "": // the ledger's own status, which request judges
		case r.status() == statusPaid || notedAsPaid:
			paid[r.Line] = true
		case r.status() == statusUnclear && !toBePaid.MatchString(foldCell(text)):
			r.Errorf("status", "%s", r.Say("batch.status", "text", text))
		}
	}
	in.askAboutColumns(slices.DeleteFunc(rows, func(r Row) bool { return paid[r.Line] }), statusUnpaid, total)
	return paid
}
