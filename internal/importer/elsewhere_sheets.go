package importer

import (
	"regexp"
	"slices"
	"strings"

	"github.com/amends-ledger/amends/internal/text/yamlnode"
)

// holdSheets returns the rows of every sheet that has the table. Mistakes and questions are collected in the first.
func (in *Table) holdSheets(lookUp func(orders []string) orderTotal) (all []pastRow, err error) {
	if in.Mistakes.Count() > 0 {
		return nil, nil
	}
	sheets := []*Table{in}
	for _, further := range in.Further {
		sheets = append(sheets, &Table{Table: further, Options: in.Options, Form: in.Form, statuses: map[string]status{}})
		if err := further.Survey(); err != nil {
			return nil, err
		}
	}
	byStatus := slices.ContainsFunc(sheets, func(s *Table) bool { return saysPaid.MatchString(foldCell(s.Sheet)) })
	var held []heldSheet
	var sampled []string
	for _, s := range sheets {
		if len(sheets) > 1 {
			s.label = s.Sheet
		}
		if s.label != "" && mayListUnpaid(foldCell(s.label), byStatus) {
			in.Passed.Sheets = append(in.Passed.Sheets, s.Sheet)
			continue
		}
		h := heldSheet{Table: s}
		s.held = in.held
		if h.past, err = s.holdPast(len(sheets) > 1); err != nil {
			return nil, err
		}
		h.rows, in.held = plainRows(h.past), s.held
		h.taken = slices.DeleteFunc(slices.Clone(h.rows), isLeftOut(h.rows))
		held, sampled = append(held, h), slices.Concat(sampled, sampledOrders(h.rows), sampledOrders(h.taken))
	}
	total := lookUp(sampled)
	for _, s := range held {
		s.askAboutPastColumns(s.taken, total)
		mayListOrders := len(sheets) > 1 && !paymentHeading.MatchString(foldCell(s.Heading("amount")))
		if mayListOrders && areTotals(s.rows, total) {
			in.Passed.Sheets = append(in.Passed.Sheets, s.Sheet)
		} else {
			all = append(all, s.past...)
		}
		if s.Table != in {
			in.absorb(s.Table)
		}
	}
	if len(sheets) > 1 && in.Mistakes.Count() == 0 && !in.isMappedByHand("status") {
		in.askAboutUnmarkedSheet(plainRows(all))
	}
	return all, nil
}

// heldSheet is a sheet that has been read.
type heldSheet struct {
	*Table
	past        []pastRow
	rows, taken []Row // taken are those that no status leaves out
}

func plainRows(past []pastRow) []Row {
	rows := make([]Row, len(past))
	for i, r := range past {
		rows[i] = r.Row
	}
	return rows
}

var (
	// openCases matches the name of a sheet that says a negation, a delay or an approval.
	openCases = regexp.MustCompile(`^(不|先|暂|暫|尚|还|還|等|新建)|[未待没沒欠缓緩再]|([中着著]|通[过過]|同意|批准|已[审審][核批])$|\b(not|no|to|todo|tbd|hold|due|open|later|owe[ds]?|approved|new|ready)\b|^[a-z]{3,}ing\b`)
	// paymentHeading matches the heading of a compensation, unlike that of a price.
	paymentHeading = regexp.MustCompile(`打款|[转轉][账帳賬]|返[款现現]|[赔賠]|[补補][偿償差]|退款|[实實应應][退补補返]|[红紅]包|到[账帳賬]|refund|compens|payout|transfer|^paid|date paid`)
)

// mayListUnpaid judges one of several sheets by its name. byStatus says that one of them is named as paid.
func mayListUnpaid(name string, byStatus bool) bool {
	isOpen := saysUnpaid.MatchString(name) || openCases.MatchString(name)
	isRefused := unpaidStatus.MatchString(name) || strings.Contains(name, "拒")
	return isOpen || isRefused || byStatus && !saysPaid.MatchString(name)
}

// sheetRows are the accepted rows of a workbook with several sheets, by order and amount.
type sheetRows map[[2]string][]sheetRow

type sheetRow struct {
	sheet string
	traits
}

func (all sheetRows) add(r *ElsewhereRow) {
	if sheet := r.row.of.label; sheet != "" {
		key, traits := [2]string{r.OrderNo, r.Money.Amount}, r.traits
		traits.reason = "" // another sheet may word it otherwise
		all[key] = append(all[key], sheetRow{sheet, traits})
	}
}

// originalOf returns an earlier sheet that may have the same payment, or "". A summary repeats the months, often
// with other columns.
func (all sheetRows) originalOf(r *ElsewhereRow) string {
	for _, earlier := range all[[2]string{r.OrderNo, r.Money.Amount}] {
		if earlier.sheet == r.row.of.label {
			break
		}
		if earlier.fit(r.traits) {
			return earlier.sheet
		}
	}
	return ""
}

// isLeftOut returns the test for a row whose status keeps it from being recorded. An empty one does among filled ones.
func isLeftOut(rows []Row) func(Row) bool {
	filled := slices.ContainsFunc(rows, func(r Row) bool { return r.status() != statusEmpty })
	return func(r Row) bool { return filled && r.of.Has("status") && r.status() != statusPaid }
}

// absorb adds what was found in a further sheet. A question that the months share is asked once.
func (in *Table) absorb(s *Table) {
	for _, m := range s.Mistakes.First {
		isRepeat := slices.ContainsFunc(in.Mistakes.First, func(known yamlnode.Mistake) bool { return known.What == m.What })
		if !isRepeat {
			addMistakes(&in.Mistakes, m)
		}
	}
	for _, heading := range s.Passed.Unused {
		if !slices.Contains(in.Passed.Unused, heading) {
			in.Passed.Unused = append(in.Passed.Unused, heading)
		}
	}
	in.Asked = append(in.Asked, s.Asked...)
	in.Passed.Titles += s.Passed.Titles
	in.Passed.Totals += s.Passed.Totals
	in.Passed.Remarks += s.Passed.Remarks
	in.Passed.Hidden += s.Passed.Hidden
}
