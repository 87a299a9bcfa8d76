package intake

import (
	"cmp"
	"crypto/sha256"
	"encoding/hex"
	"fmt"
	"slices"
	"strings"

	"github.com/amends-ledger/amends/internal/sheet/columns"
	"github.com/amends-ledger/amends/internal/text/explain"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/internal/importer"
	"github.com/amends-ledger/amends/internal/sheet/cell"
)

// batchKey begins the keys of a batch's rows: a hash of what its file says. It is the same
// for a file that a spreadsheet has saved again, which takes zeros off the beginning of
// numbers and off the end of amounts, and writes dates in another way.
func batchKey(names []string, rows []importer.BatchRow) string {
	all := [][]string{names}
	for _, r := range rows {
		cells := make([]string, len(names))
		for n, name := range names {
			switch name {
			case "amount":
				cells[n] = importer.ShortAmount(r.Request.Money.Amount)
			case "reason":
				cells[n] = cmp.Or(r.OwnWord, r.Request.Reason)
			case "currency":
				cells[n] = r.Cell(name).Currency()
			default:
				cells[n] = cell.Resaved(r.Text(name))
			}
		}
		all = append(all, cells)
	}
	return hashed(all)
}

// earlierBatchKeys are the keys that earlier releases gave the file. They knew neither the console's
// labels nor its example row.
func earlierBatchKeys(in *importer.Table, rows []importer.BatchRow, examples []importer.Row) []string {
	rows = slices.Clone(rows)
	for _, r := range examples {
		amount, _ := r.Amount("amount", "", 2)
		rows = slices.Insert(rows, min(r.Number-1, len(rows)), importer.BatchRow{SheetRow: &importer.SheetRow{Row: r}, Request: types.PayoutRequest{Money: types.Money{Amount: amount.Text}}})
	}
	for i, r := range rows {
		rows[i].Request.Reason, _ = importer.Coded(explain.Reason, r.Text("reason"), importer.Reasons...)
	}
	return []string{firstBatchKey(in, rows), batchKey(namedAmong(in, importer.PlainBatchFields), rows)}
}

// namedAmong lists the fields of a table that a release with fewer headings found.
func namedAmong(in *importer.Table, fields []columns.Field) []string {
	found, _ := (&columns.Matcher{Fields: fields, Said: in.Mapping, Layouts: importer.LayoutsFor(columns.Payouts, in.Saved)}).Find(in.Header)
	return slices.DeleteFunc(in.Named(), func(name string) bool { return len(found.Index[name]) == 0 })
}

// firstBatchKey is the key that the first release gave to the rows of the same file, "" for a
// file that it did not take. Payouts that it paid are found by it.
func firstBatchKey(in *importer.Table, rows []importer.BatchRow) string {
	names := make([]string, 0, len(in.Header))
	for _, c := range in.Header {
		name := strings.ToLower(strings.TrimSpace(c.Text))
		if name == "" && len(names) > 0 {
			break
		}
		if !slices.Contains(slices.Concat(batchNeeds, batchMay), name) {
			return ""
		}
		names = append(names, name)
	}
	all := [][]string{names}
	for _, r := range rows {
		cells := make([]string, len(names))
		for i := range names {
			if r.Cells[i].Kind != cell.Plain { // of a workbook
				return ""
			}
			if cells[i] = strings.TrimSpace(r.Cells[i].Text); names[i] == "amount" {
				cells[i] = importer.ShortAmount(cells[i])
			}
		}
		all = append(all, cells)
	}
	return hashed(all)
}

func hashed(rows [][]string) string {
	sum := sha256.Sum256(importer.Canonical(rows))
	return "batch:" + hex.EncodeToString(sum[:])
}

// rowKey is the idempotency key of one row, from 1.
func rowKey(batch string, row int) string { return fmt.Sprintf("%s:%d", batch, row) }
