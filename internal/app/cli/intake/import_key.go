package intake

import (
	"crypto/sha256"
	"encoding/hex"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/internal/format/sheet/cell"
	"github.com/amends-ledger/amends/internal/workflow/importer"
)

// batchKey begins the keys of a batch's rows: a hash of what its file says. It is the same
// for a file that a spreadsheet has saved again, which takes zeros off the beginning of
// numbers and off the end of amounts, and writes dates in another way.
func batchKey(in *importer.Table, rows []importer.Row, asked []types.PayoutRequest) string {
	names := in.Named()
	all := [][]string{names}
	for i, r := range rows {
		cells := make([]string, len(names))
		for n, name := range names {
			switch name {
			case "amount":
				cells[n] = importer.ShortAmount(asked[i].Money.Amount)
			case "reason":
				cells[n] = asked[i].Reason
			case "currency":
				cells[n] = r.Cell(name).Currency()
			default:
				cells[n] = resaved(r.Text(name))
			}
		}
		all = append(all, cells)
	}
	return hashed(all)
}

// firstBatchKey is the key that the first release gave to the rows of the same file, "" for a
// file that it did not take. Payouts that it paid are found by it.
func firstBatchKey(in *importer.Table, rows []importer.Row) string {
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

// resaved is a text as it is after a spreadsheet has saved it, in whichever way.
func resaved(s string) string {
	if short := strings.TrimLeft(s, "0"); short != "" && strings.Trim(short, "0123456789") == "" {
		return short
	}
	if len(s) >= len("2026-1-1") && strings.ContainsAny(s, "-/.年") {
		var asWritten *cell.Habits
		if at, _, err := asWritten.Time(cell.Cell{Text: s}, time.UTC); err == nil {
			return at.Format(time.RFC3339)
		}
	}
	return s
}
