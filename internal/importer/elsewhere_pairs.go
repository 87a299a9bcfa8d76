package importer

import (
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/domain"
)

// traits tell payments of one order and amount apart. Each may be unknown.
type traits struct {
	day, reason, external string
	// dayOfYear is the month and the day, for dates without a year. The smaller is first: 3/11 may be 11/3.
	dayOfYear [2]int
	// orDay is the other day that 12.1 may mean, since a spreadsheet drops the zero of 12.10.
	orDay [2]int
}

func (a traits) isDated() bool { return a.dayOfYear != [2]int{} }

func (a traits) fitsDayOfYear(b traits) bool {
	return agree(a.dayOfYear, b.dayOfYear) || a.orDay == b.dayOfYear || a.dayOfYear == b.orDay
}

func (a traits) fit(b traits) bool {
	return agree(a.day, b.day) && a.fitsDayOfYear(b) && agree(a.reason, b.reason) && agree(a.external, b.external)
}

// mayBeAnother reports whether a row that fits a record may yet be another payment: the record lacks the row's
// day, or has only a day where the row has only a number.
func (a traits) mayBeAnother(record traits) bool {
	if a.external != "" && a.external == record.external {
		return false
	}
	if a.isDated() {
		return !record.isDated()
	}
	return a.external != "" && record.external == "" && record.isDated()
}

func agree[T comparable](x, y T) bool {
	var unknown T
	return x == unknown || y == unknown || x == y
}

// traitsOf finds a day without a year at the end of the note. fromTable says that a table may have put one there.
func traitsOf(reason, external, note string, paidAt *time.Time, zone *time.Location, fromTable bool) traits {
	pattern, last := dayWithoutYear, note[strings.LastIndex(note, " ")+1:]
	if fromTable {
		pattern = anyDayWithoutYear
	}
	t := traits{reason: reason, external: strings.TrimLeft(external, "0")} // a spreadsheet drops them
	var month, day int
	if paidAt != nil {
		at := paidAt.In(zone)
		t.day, month, day = at.Format(time.DateOnly), int(at.Month()), at.Day()
	} else if numbers := pattern.FindStringSubmatch(last); numbers != nil {
		month, _ = strconv.Atoi(numbers[1])
		day, _ = strconv.Atoi(numbers[2])
		if len(numbers[2]) == 1 && strings.HasSuffix(last, "."+numbers[2]) {
			t.orDay = [2]int{min(month, 10*day), max(month, 10*day)}
		}
	}
	t.dayOfYear = [2]int{min(month, day), max(month, day)}
	return t
}

// ownExternal is "" for a record whose number is an ElsewhereReference.
func ownExternal(record *types.PaidElsewhere) string {
	if words := strings.Fields(record.External); len(words) > 1 && slices.Contains(words[1:], record.Money.Amount) {
		return ""
	}
	return record.External
}

// alike are the rows and the records of one order and amount.
type alike struct {
	rows    []*attempt
	records []pairedRecord
}

type pairedRecord struct {
	reference string
	sources   []string
	traits
	row    *attempt
	pinned bool // the shop's own number says that it is this row
}

// attempt is a row on its way to the ledger.
type attempt struct {
	*ElsewhereRow
	index  int // of Elsewhere.Records
	sent   types.PaidElsewhereRow
	result types.PaidElsewhereResult
	record *pairedRecord

	isAnswered bool // by the latest request that it was meant for
	isPayout   bool // it is evidently a payout of the ledger

	own       *types.PaidElsewhere // the record that undoing the table releases
	unsourced *types.PaidElsewhere // the record of unknown source that has the row's reference
}

// group is the key of the row's alike.
func (a *attempt) group() [2]string { return [2]string{a.result.OrderNo, a.Record.Money.Amount} }

// pair matches as many rows as possible with a record each, so the order of the rows does not matter. A row whose
// number a record has is always matched, which leaves the numbers of the others free.
func (g *alike) pair() {
	for i := range g.records {
		record := &g.records[i]
		if at := slices.IndexFunc(g.rows, func(a *attempt) bool { return a.record == nil && a.Record.External == record.reference }); at >= 0 {
			row := g.rows[at]
			record.row, record.pinned, row.record = row, row.traits.external != "" || row.result.Changed, record
		}
	}
	first, tried := map[string]*attempt{}, make([]bool, len(g.records))
	for _, row := range g.rows {
		if first[row.Record.External] != nil {
			continue
		}
		first[row.Record.External] = row
		if row.record == nil && g.place(row, tried) {
			clear(tried) // after a failure, the same records would fail again
		}
	}
	for _, row := range g.rows { // rows with one number are one payment
		row.record = first[row.Record.External].record
	}
}

// place finds a record for a row, and moves other rows only if none is free.
func (g *alike) place(row *attempt, tried []bool) bool {
	if g.takeFree(row) {
		return true
	}
	for i := range g.records {
		record := &g.records[i]
		if tried[i] || record.pinned || !record.fit(row.traits) {
			continue
		}
		tried[i] = true
		if g.place(record.row, tried) {
			record.row, row.record = row, record
			return true
		}
	}
	return false
}

func (g *alike) takeFree(row *attempt) bool {
	for i := range g.records {
		if record := &g.records[i]; record.row == nil && record.fit(row.traits) {
			record.row, row.record = row, record
			return true
		}
	}
	return false
}

// pairAll gives each row its record, if it has one. Unpaid rows get those that no paid row explains.
func pairAll(paid, unpaid []*attempt, zone *time.Location) {
	groups := map[[2]string]*alike{}
	for _, a := range slices.Concat(paid, unpaid) {
		if a.result.Alike == nil {
			continue
		}
		g := &alike{}
		for _, r := range *a.result.Alike {
			fromTable := !slices.Contains(r.Sources, domain.SourceManual) && !slices.Contains(r.Sources, domain.SourceUnknown)
			g.records = append(g.records, pairedRecord{reference: r.External, sources: r.Sources, traits: traitsOf(r.Reason, ownExternal(&r), r.Note, r.PaidAt, zone, fromTable)})
		}
		groups[a.group()] = g
	}
	for _, a := range paid {
		if g := groups[a.group()]; g != nil && a.result.Problem == nil {
			g.rows = append(g.rows, a)
		}
	}
	for _, g := range groups {
		g.pair()
		for _, a := range g.rows {
			g.noteOtherDay(a, zone)
		}
	}
	for _, a := range unpaid {
		if g := groups[a.group()]; g != nil {
			g.takeFree(a)
		}
	}
}

// noteOtherDay holds back a new row if a free record has the day of another of its cells: an earlier import may have read that.
func (g *alike) noteOtherDay(a *attempt, zone *time.Location) {
	for i, c := range a.Cells {
		at, err := a.of.TimeOf(c, zone)
		day := at.In(zone).Format(time.DateOnly)
		hasDay := func(r pairedRecord) bool { return r.row == nil && r.day == day }
		if err == nil && a.record == nil && day != a.traits.day && slices.ContainsFunc(g.records, hasDay) {
			a.Remarks = append(a.Remarks, a.Say("elsewhere.row.other_day", "day", day, "heading", a.HeadingAt(i)))
		}
	}
}

// sheetRows are the rows of a workbook with several sheets, by order and amount.
type sheetRows map[[2]string][]*ElsewhereRow

// originalOf returns an earlier sheet that may have the same payment, or else adds the row. A summary repeats the months,
// often with other columns and other words for its reasons.
func (all sheetRows) originalOf(r *ElsewhereRow) (sheet string) {
	key, traits := [2]string{r.Record.OrderNo, r.Record.Money.Amount}, r.traits
	traits.reason = ""
	for _, earlier := range all[key] {
		if earlier.of == r.of {
			break
		}
		if earlier.traits.fit(traits) {
			return earlier.of.label
		}
	}
	all[key] = append(all[key], r)
	return ""
}
