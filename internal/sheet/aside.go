package sheet

import (
	"regexp"
	"slices"
	"strings"
	"unicode"

	"github.com/amends-ledger/amends/internal/sheet/cell"
	"github.com/amends-ledger/amends/internal/sheet/columns"
)

// What a row is that is no part of the table.
const (
	aRow = iota
	aTotal
	aRemark
	theEnd
)

// sums are how a row of sums begins, as Fold leaves it.
var sums = []string{
	"合计", "合計", "总计", "總計", "共计", "共計", "小计", "小計", "总和", "總和", "汇总", "匯總", "本页合计", "本頁合計",
	"total", "totals", "grandtotal", "subtotal", "sum",
}

// aside tells rows of sums, remarks and headers that come again from rows of the table.
func (t *Table) aside(row cell.Row, used []usedColumn) int {
	first, said := -1, 0
	for i, c := range row {
		if !(cell.Row{c}).Empty() {
			if first < 0 {
				first = i
			}
			if said++; said > 1 {
				break
			}
		}
	}
	word := strings.TrimRight(columns.Fold(row[first].Text), ":")
	if slices.Contains(sums, word) && !t.hasKey(row, word) {
		return aTotal
	}
	if t.Layout != nil {
		for _, end := range t.Layout.Ends {
			if strings.HasPrefix(word, columns.Fold(end)) {
				return theEnd
			}
		}
	}
	switch {
	case repeatsHeader(row, used):
		return aRemark
	case said > 1 || t.named < 3 && len(row) == t.wide:
		return aRow
	case remark(strings.TrimSpace(row[first].Text)):
		return aRemark
	}
	return aRow
}

// IsSum reports whether a text is the label of a row of sums.
func IsSum(text string) bool {
	return slices.Contains(sums, strings.TrimRight(columns.Fold(text), ":"))
}

// hasKey reports whether a row that begins with a sum's label names something, as no row of sums does: Sum is
// also a surname, and Total a company.
func (t *Table) hasKey(row cell.Row, label string) bool {
	isName := label == "sum" || label == "total"
	return slices.ContainsFunc(t.match.Index[t.o.Key], func(i int) bool {
		if i >= len(row) {
			return false
		}
		key, _ := row[i].Said()
		longestCount := 7
		if isName {
			longestCount = 3
		}
		mayBeCount := len(key) <= longestCount && strings.Trim(key, "0123456789") == ""
		return keyShape.MatchString(key) && !mayBeCount
	})
}

// keyShape matches a number or a code, but no amount and no words.
var keyShape = regexp.MustCompile(`^[\w#/-]*\d[\w/-]*$`)

// report passes a row to Skipped.
func (t *Table) report(row cell.Row) {
	if t.Skipped != nil && (!row.Empty() || slices.ContainsFunc(row, func(c cell.Cell) bool { return c.Comment != "" })) {
		t.Skipped(row)
	}
}

// usedColumn is a column that a field is read from.
type usedColumn struct {
	index   int
	heading string // folded
}

// usedColumns lists them from left to right, once for all rows.
func (t *Table) usedColumns() (used []usedColumn) {
	for _, index := range t.match.Index {
		for _, i := range index {
			used = append(used, usedColumn{i, columns.Fold(t.Header[i].Text)})
		}
	}
	slices.SortFunc(used, func(a, b usedColumn) int { return a.index - b.index })
	return used
}

// repeatsHeader reports whether a row is the header once more, as where pages were put together.
func repeatsHeader(row cell.Row, used []usedColumn) bool {
	for _, c := range used {
		if c.index >= len(row) || columns.Fold(row[c.index].Text) != c.heading {
			return false
		}
	}
	return len(used) > 0
}

// remark reports whether the only text of a row is a sentence or a rule, and no number that
// a row may begin with: "#1001" is an order of Shopify, "#-----" ends a bill of Alipay.
func remark(text string) bool {
	letters := strings.TrimFunc(text, func(r rune) bool { return !unicode.IsLetter(r) && !unicode.IsDigit(r) })
	if letters == "" || strings.ContainsAny(text, ":： ，。") {
		return true
	}
	if rest, ok := strings.CutPrefix(text, "#"); ok {
		return !unicode.IsDigit([]rune(rest)[0]) && !unicode.IsLetter([]rune(rest)[0]) || strings.ContainsFunc(rest, func(r rune) bool { return r >= 0x80 })
	}
	return strings.HasPrefix(text, "```")
}
