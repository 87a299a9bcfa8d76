package importer

import (
	"slices"
	"strconv"
	"strings"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/account/mask"
	"github.com/amends-ledger/amends/internal/sheet/columns"
)

// How many rows are compared with their stored orders. Each takes a request, so a longer table is asked about.
const mostCompared, leastForDoubt = 200, 3

// fact reports whether a cell says what its order does.
type fact func(r Row, text string, o *types.Order) bool

// allRows reports whether a fact holds for a column's first rows, and for how many: those with an unknown order do not count.
func (s *Sheet) allRows(c *Column, holds fact) (found int, ok bool) {
	for _, r := range s.Rows[:min(len(s.Rows), mostCompared)] {
		text, has := c.text(r.Row)
		no, err := r.Reference("order_no")
		if !has || err != nil || no == "" || s.terms.Order == nil {
			continue
		}
		if o := s.terms.Order(no); o != nil {
			found++
			if !holds(r.Row, text, o) {
				return found, false
			}
		}
	}
	return found, found > 0
}

// isRedundant reports whether a column provably says nothing new. No day does: a payment may be of its order's.
// isAnswered spares the requests for its orders, unless its values would be asked about.
func (s *Sheet) isRedundant(c *Column, isAnswered bool) bool {
	if s.numbersRows(c) {
		return true
	}
	needsNoProof := isAnswered && !c.hasFew && c.empty == 0
	if needsNoProof || len(s.Rows) > mostCompared || s.in.soundsContrary(c.Heading) {
		return false
	}
	return slices.ContainsFunc([]fact{isCustomer, isTotalOf, isArticle, isNumberOf}, func(f fact) bool {
		_, ok := s.allRows(c, f)
		return ok
	})
}

// numbersRows reports whether a column is the first, and has numbers under a heading for that, or counts from 1.
func (s *Sheet) numbersRows(c *Column) bool {
	return !slices.ContainsFunc(s.Rows, func(r *SheetRow) bool {
		at, has := c.index[r.of]
		counts := len(s.Rows) >= leastForDoubt && textAt(r.Cells, 0) == strconv.Itoa(r.Number)
		isNumber := at == 0 && (counts || r.isNumbered())
		return has && !isNumber
	})
}

// hasOtherAmounts reports whether a column's heading names another currency than the merchant's, or its amounts are what
// the customers paid.
func (s *Sheet) hasOtherAmounts(c *Column) bool {
	if unit, has := strings.CutPrefix(columns.Fold(c.Heading), "amount("); has && !isUnitOf(strings.ToUpper(strings.TrimSuffix(unit, ")")), s.terms.Currency) {
		return true
	}
	found, ok := s.allRows(c, isTotalOf)
	return ok && found >= leastForDoubt
}

// hasNames reports whether a column that would be read as accounts has people's names.
func (s *Sheet) hasNames(c *Column) bool {
	if c.field != "payee" && c.field != "customer" {
		return false
	}
	for text := range c.cells {
		if strings.ContainsAny(text, "0123456789@:：") {
			return false
		}
	}
	if c.field == "payee" {
		return true
	}
	found, ok := s.allRows(c, func(r Row, text string, o *types.Order) bool {
		return o.Customer != "" && !strings.EqualFold(mask.Of(mask.Customer, text), o.Customer)
	})
	return ok && found >= leastForDoubt
}

// isCustomer compares what the API shows of an account.
func isCustomer(_ Row, text string, o *types.Order) bool {
	return strings.Trim(o.Customer, "*") != "" && strings.EqualFold(mask.Of(mask.Customer, text), o.Customer)
}

func isTotalOf(r Row, text string, o *types.Order) bool {
	amount, err := r.of.AmountIn(text)
	return err == nil && !amount.Negative && o.Paid != nil && ShortAmount(amount.Text) == ShortAmount(o.Paid.Amount)
}

func isArticle(_ Row, text string, o *types.Order) bool {
	return text != "" && (text == o.Item || slices.Contains(domain.Each(o.Articles), text))
}

func isNumberOf(_ Row, text string, o *types.Order) bool {
	return slices.Contains(slices.Concat([]string{o.OrderNo}, domain.Each(o.OtherNumbers), domain.Each(o.TrackingNumbers)), text)
}
