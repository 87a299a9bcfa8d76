package importer

import (
	"slices"
	"strconv"
	"sync"

	"github.com/amends-ledger/amends/internal/sheet"
	"github.com/amends-ledger/amends/internal/sheet/cell"
	"github.com/amends-ledger/amends/internal/sheet/columns"
	"github.com/amends-ledger/amends/internal/sheet/fault"
)

// askAboutPastColumns stops an import of past payouts if an unread column may hold their status or their amount.
// The user has to map or ignore the column. rows are those that the import would take as paid.
func (in *Table) askAboutPastColumns(rows []Row, total orderTotal) {
	if len(rows) == 0 || in.isPayoutListing() {
		return
	}
	width := 0
	for _, r := range rows {
		width = max(width, len(r.Cells))
	}
	readsTotals := sync.OnceValue(func() bool { return areTotals(rows, total) })
	hasStatus := slices.ContainsFunc(rows, func(r Row) bool { return r.status() != statusEmpty })
	for i := range width {
		heading := ""
		if i < len(in.Header) {
			heading = columns.OneLine(in.Header[i].Text)
		}
		if heading != "" && !slices.Contains(in.Passed.Unused, heading) {
			continue
		}
		var question error
		switch c := newPastColumn(heading, i, rows); {
		case c.filled == 0:
			continue
		case c.contradicts(), !in.isMappedByHand("status") && c.mayBeStatus(hasStatus):
			question = fault.New("column.status", "heading", heading)
		case !in.isMappedByHand("amount") && c.mayBeAmount(readsTotals):
			question = fault.New("column.amount", "heading", heading, "other", in.Heading("amount"))
		default:
			continue
		}
		if heading == "" {
			question = fault.New("column.unnamed", "column", strconv.Itoa(i+1))
		}
		in.askAboutPastColumn(heading, question)
	}
}

func (in *Table) askAboutPastColumn(heading string, question error) {
	in.Asked = append(in.Asked, heading)
	in.AddMistake(sheet.Mistake{Line: in.Header[0].Line, Col: 1, Err: question})
}

// isMappedByHand reports whether a person has said where a field is.
func (in *Table) isMappedByHand(field string) bool {
	if in.Mapping == nil || slices.Contains(in.Detected, field) {
		return false
	}
	isRead := func(heading string) bool { return columns.Fold(heading) == columns.Fold(in.Heading(field)) }
	return in.Mapping.Fixed[field] != "" || slices.ContainsFunc(in.Mapping.Columns[field], isRead)
}

// isPayoutListing reports whether the table is one of Amends' lists of payouts, whose columns leave no doubt.
func (in *Table) isPayoutListing() bool {
	_, numbered := (&columns.Matcher{Fields: []columns.Field{Field("payout_no", columns.Text, true)}}).Find(in.Header)
	return numbered && in.Has("status") && in.Has("currency")
}

// askAboutUnmarkedSheet asks about a column that says paid throughout one sheet, and is still empty in another.
func (in *Table) askAboutUnmarkedSheet(rows []Row) {
	for _, heading := range in.Passed.Unused {
		across := &pastColumn{heading: foldCell(heading), counts: map[string]int{}}
		var sheet *Table
		index, hasGaps := 0, false
		for _, r := range rows {
			if r.of != sheet {
				sheet, index = r.of, slices.IndexFunc(r.of.Header, func(c cell.Cell) bool { return columns.OneLine(c.Text) == heading })
			}
			if index < 0 || r.status() != statusEmpty {
				continue
			}
			if text, _ := r.Cells[index].Said(); text == "" {
				hasGaps = true
			} else {
				across.counts[text]++
				across.filled++
			}
		}
		if hasGaps && across.filled > 0 && across.saysAllPaid() {
			in.askAboutPastColumn(heading, fault.New("column.status", "heading", heading))
		}
	}
}
