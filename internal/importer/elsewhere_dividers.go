package importer

import (
	"regexp"
	"slices"
	"strings"
	"unicode"

	"github.com/amends-ledger/amends/internal/sheet"
	"github.com/amends-ledger/amends/internal/sheet/cell"
	"github.com/amends-ledger/amends/internal/sheet/columns"
)

// pastRow is a row of past payouts.
type pastRow struct {
	Row
	under string // the divider above it that leaves open whether it was paid
}

var (
	// periodLine matches a divider that only names a day, a week or a month.
	periodLine = regexp.MustCompile(`^(\PL|[年月份日号號周週第季度至上中下旬一二三四五六七八九十]|[补補][偿償]|[赔賠]付|[记記][录錄]|明[细細]|\b(week|q\d|(jan|feb|mar|apr|may|jun|jul|aug|sep|oct|nov|dec)(uary|ruary|ch|il|e|y|ust|t|tember|ober|ember)?)\b)*$`)
	// orderShape matches a cell that may be an order's number.
	orderShape = regexp.MustCompile(`^[!-~]*\d[!-~]*$`)
)

// holdPast returns a sheet's rows, each with the divider that it stands under.
func (in *Table) holdPast(mayBeEmpty bool) (all []pastRow, _ error) {
	var divider, order string
	var unders []string
	in.Unnamed, in.Skipped = true, func(line cell.Row) { divider = in.dividerAfter(line, divider, len(unders) > 0) }
	defer func() { in.Skipped = nil }()
	rows, err := in.Hold(mayBeEmpty, func(r Row) bool {
		own, hasAmount := r.Text("order_no"), r.Text("amount") != ""
		switch {
		case hasAmount:
		case own == order && r.Cell("amount").Marks&cell.Shared != 0: // the payment of the row above
			return false
		case own == "": // numbered in advance, or a remark
			in.Skipped(r.Cells)
			return false
		case !orderShape.MatchString(own) && len(wordsOf(r.Cells)) == 1:
			in.Passed.Remarks++
			in.Skipped(r.Cells)
			return false
		}
		order, unders = own, append(unders, divider)
		return true
	})
	for i, r := range rows {
		all = append(all, pastRow{r, unders[i]})
	}
	return all, err
}

// wordsOf returns the different texts of a line that are not numbers.
func wordsOf(line cell.Row) (words []string) {
	for _, c := range line {
		if text, _ := c.Said(); strings.ContainsFunc(text, unicode.IsLetter) {
			words = append(words, columns.OneLine(text))
		}
	}
	return slices.Compact(words)
}

// dividerAfter returns the divider that holds below a line. Any words between the rows may say that the rest is not
// paid, unless they are a total, the headings, a period, or say that it is.
func (in *Table) dividerAfter(line cell.Row, current string, isBetweenRows bool) string {
	words := wordsOf(line)
	text := strings.Join(words, " ")
	folded := foldCell(text)
	if line[0].Line <= in.Header[0].Line || text == "" || sheet.IsSum(words[0]) || slices.Contains(words, in.Heading("order_no")) {
		return current
	}
	first := slices.IndexFunc(line, func(c cell.Cell) bool { return !(cell.Row{c}).Empty() })
	continuesRow := slices.ContainsFunc(in.Columns("order_no"), func(i int) bool { return i < first }) // such as a further item
	switch {
	case saysUnpaid.MatchString(folded):
		return text
	case continuesRow, periodLine.MatchString(folded), isTotalInWords(text):
		return current
	case saysPaid.MatchString(folded) && !openCases.MatchString(folded):
		return ""
	case isBetweenRows:
		return text
	}
	return current
}

// isTotalInWords reports whether a text, such as 本月小计：6元, says nothing but a sum.
func isTotalInWords(text string) bool {
	rest := rowCount.ReplaceAllString(totalLabel.ReplaceAllString(text, ""), "")
	return totalLabel.MatchString(text) && !strings.ContainsFunc(strings.TrimSuffix(rest, "元"), unicode.IsLetter)
}

// isUnderDivider reports whether a divider keeps the row from being recorded. Its own status decides, unless they disagree.
func (r pastRow) isUnderDivider() bool {
	return r.under != "" && (r.status() != statusPaid || saysUnpaid.MatchString(foldCell(r.under)))
}
