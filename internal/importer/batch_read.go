package importer

import (
	"slices"
	"strings"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/internal/sheet"
	"github.com/amends-ledger/amends/internal/sheet/columns"
)

// Batch is a sheet of payouts to request.
type Batch struct {
	*Sheet
	Requests []BatchRow // one for each of its rows
}

// BatchRow is a row with its request.
type BatchRow struct {
	*SheetRow
	Request types.PayoutRequest
	OwnWord string // for its reason, if a person has said what that means; no answer changes a batch's keys
}

// ReadBatch decides nothing. What keeps the whole file from being read is left in the table's Mistakes.
func ReadBatch(in *Table, terms Terms) (*Batch, error) {
	s, err := examine(in, terms)
	b := &Batch{Sheet: s}
	for _, r := range s.Rows {
		row := BatchRow{SheetRow: r, Request: terms.request(r.Row, r.reason)}
		if r.reason != "" {
			row.OwnWord = terms.reason(r.Text("reason"))
		}
		row.noteUnusedAccount()
		b.Requests = append(b.Requests, row)
	}
	return b, err
}

// noteUnusedAccount finds a kind without an account, and words beside an account.
func (r BatchRow) noteUnusedAccount() {
	for _, i := range r.of.Columns("payee_kind") {
		if strings.Trim(textAt(r.Cells, i), "-—") != "" && r.Request.Payee == "" && len(*r.flaws) == 0 {
			r.remark(i)
		}
	}
	for _, c := range numberColumns {
		for _, i := range r.of.Columns(c.field) {
			if text := textAt(r.Cells, i); isSentence(text) && saysMoreThanAccount(text, r.Request.Payee) {
				r.remark(i)
			}
		}
	}
}

// Decide is Sheet.Ask, and returns the rows to request. It fails if one of them cannot be read, or there is none.
func (b *Batch) Decide() (taken []BatchRow, _ error) {
	in, asks := b.in, b.in.Mistakes.Count() == 0 && !b.Ask()
	for _, r := range b.Requests {
		if asks || !r.IsTaken() {
			continue
		}
		for _, f := range *r.flaws {
			addMistakes(&in.Mistakes, f.Mistake)
		}
		taken = append(taken, r)
	}
	if len(taken)+in.Mistakes.Count() == 0 {
		for _, r := range b.Rows {
			in.at(r.Line, "%s", r.WhyLeftOut())
		}
	}
	return taken, in.Err("the batch file has errors or open questions; no payouts were requested")
}

// AsReleased returns the fields and the rows as release 0.11.0 read them with a mapping, for its keys.
func (b *Batch) AsReleased(mapping *columns.Layout) (names []string, old []BatchRow) {
	in := b.in
	found, ok := (&columns.Matcher{Fields: labelledBatchFields, Said: mapping, Layouts: LayoutsFor(columns.Payouts, in.Saved)}).Find(in.Header)
	if !ok {
		return nil, nil
	}
	view := *in
	view.Table = in.Rematched(found)
	for _, r := range b.Rows {
		row := Row{&sheet.Row{Table: view.Table, Line: r.Line, Cells: r.Stored}, &view, new([]flaw)}
		q := b.terms.request(row, "")
		q.Reason = b.terms.labelledReason(row.Text("reason"))
		old = append(old, BatchRow{SheetRow: &SheetRow{Row: row}, Request: q})
	}
	return view.Named(), old
}

// nameIsNoHolder reports whether the table has a column such as 姓名, but no account for it.
func (in *Table) nameIsNoHolder() bool {
	hasNumber := slices.ContainsFunc(numberColumns, func(c numberColumn) bool { return in.Has(c.field) })
	return !hasNumber && lists(batchSynonyms["payee_name"], in.Heading("payee_name"))
}
