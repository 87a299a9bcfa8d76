package importer

import (
	"cmp"
	"slices"

	"github.com/amends-ledger/amends/internal/sheet/columns"
)

// toPay are the only statuses that request a row, besides those that a mapping names. Add no word that
// could be an order's state, or could mean "not yet".
var toPay = []string{"to pay", "unpaid", "not paid", "approved", "待打款", "未打款", "待转账", "未转账", "待轉帳", "未轉帳", "待匯款", "未匯款", "审核通过", "審核通過"}

// BatchStatus is a status that requests its rows only if a mapping says so.
type BatchStatus struct {
	Heading string // "" if no column has it
	Text    string // columns.Empty for none
	Rows    int
}

// Answer is the entry of columns.Layout.Pay that requests the rows, however many columns hold statuses.
func (s BatchStatus) Answer() string { return s.Heading + ":" + s.Text }

// readStatuses leaves a row to be requested only if each of its statuses says so.
func (s *BatchSheet) readStatuses(in *Table) {
	if len(in.Columns("status")) == 0 {
		s.readStatus(in, "", func(r Row) string { return r.Text("status") })
	}
	for _, i := range in.Columns("status") {
		s.readStatus(in, headingAt(in.Header, i), func(r Row) string { return textAt(r.Cells, i) })
	}
}

func (s *BatchSheet) readStatus(in *Table, heading string, textOf func(Row) string) {
	sheetIsPaid := saysPaid.MatchString(foldCell(in.Sheet))
	isUsed := slices.ContainsFunc(s.Rows, func(r BatchRow) bool { return textOf(r.Row) != "" })
	isAlone := len(in.Columns("status")) < 2 // else "yes" may approve in one column, and say paid in the other
	known := map[string]int{}
	for i := range s.Rows {
		r := &s.Rows[i]
		text := textOf(r.Row)
		isRetry := in.Has("payout_no") && (r.Text("payout_no") != "" || text == "FAULT") // of our own listing, which request judges
		saysNothing := text == "" && !isUsed && !sheetIsPaid
		if isRetry || saysNothing || slices.Contains(toPay, foldCell(text)) {
			continue
		}
		status := BatchStatus{Heading: heading, Text: cmp.Or(printable(text), columns.Empty)}
		if _, seen := known[status.Text]; !seen {
			known[status.Text], s.Statuses = len(s.Statuses), append(s.Statuses, status)
		}
		s.Statuses[known[status.Text]].Rows++
		answer := status.Answer()
		if isAlone {
			answer = status.Text
		}
		switch {
		case in.pays(answer), in.pays(status.Answer()):
		case text == "" && sheetIsPaid, statusOf(heading, text) == statusPaid && saysPaid.MatchString(foldCell(text)):
			r.Paid = true
		default:
			r.Skip = cmp.Or(r.Skip, in.Say("batch.status", "text", status.Text, "answer", answer))
		}
	}
}

// pays reports whether a mapping names a status as one to pay.
func (in *Table) pays(status string) bool {
	return in.anyMapping(func(l *columns.Layout) bool {
		return slices.ContainsFunc(l.Pay, func(named string) bool { return foldCell(named) == foldCell(status) })
	})
}
