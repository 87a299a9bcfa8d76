package importer

import (
	"context"
	"slices"
	"strconv"
	"sync"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/client"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/format/sheet"
	"github.com/amends-ledger/amends/internal/format/sheet/columns"
	"github.com/amends-ledger/amends/internal/format/sheet/fault"
	"github.com/amends-ledger/amends/internal/workflow"
)

// orderTotal returns what the customer paid for an order, if that is known.
type orderTotal func(orderNo string) (domain.Money, bool)

func totalsOf(ctx context.Context, m client.Merchant) orderTotal {
	return func(orderNo string) (domain.Money, bool) {
		order, err := m.Order(ctx, orderNo)
		if err != nil || order.Paid == nil { // the row reports it
			return domain.Money{}, false
		}
		total, err := domain.ParseMoney(order.Paid.Amount, domain.Currency(order.Paid.Currency))
		return total, err == nil
	}
}

// askAboutColumns stops an import of compensations if an unread column could change its result. The user has
// to map or ignore the column. rows are those that the import would take as paid, or as unpaid.
func (in *Table) askAboutColumns(rows []Row, assumed status, total orderTotal) {
	if len(rows) == 0 || in.isOwnListing() {
		return
	}
	width := 0
	for _, r := range rows {
		width = max(width, len(r.Cells))
	}
	readsTotals := sync.OnceValue(func() bool { return total != nil && areTotals(rows, total) })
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
		switch c := newUnreadColumn(heading, i, rows); {
		case c.filled == 0:
			continue
		case c.contradicts(assumed), !in.isChosen("status") && c.mayBeStatus(assumed, hasStatus):
			question = fault.New("column.status", "heading", heading)
		case !in.isChosen("amount") && c.mayBeAmount(readsTotals):
			question = fault.New("column.amount", "heading", heading, "other", in.Heading("amount"))
		default:
			continue
		}
		if heading == "" {
			question = fault.New("column.unnamed", "column", strconv.Itoa(i+1))
		}
		in.ask(heading, question)
	}
}

func (in *Table) ask(heading string, question error) {
	in.Asked = append(in.Asked, heading)
	in.AddMistake(sheet.Mistake{Line: in.Header[0].Line, Col: 1, Err: question})
}

// isChosen reports whether a person has said where a field is.
func (in *Table) isChosen(field string) bool {
	if in.Mapping == nil || slices.Contains(in.Detected, field) {
		return false
	}
	isRead := func(heading string) bool { return columns.Fold(heading) == columns.Fold(in.Heading(field)) }
	return in.Mapping.Fixed[field] != "" || slices.ContainsFunc(in.Mapping.Columns[field], isRead)
}

// ReplacedAmount returns the row's amount in the column that is read unless a mapping names another, as it
// does here. An earlier import of the file may have used that amount.
func (r Row) ReplacedAmount(currency domain.Currency) (types.Money, bool) {
	in := r.of
	if in.replaced == nil {
		amount := slices.DeleteFunc(slices.Clone(in.Form.Fields), func(f columns.Field) bool { return f.Name != "amount" })
		found, _ := (&columns.Matcher{Fields: amount}).Find(in.Header)
		isRead := func(i int) bool { return slices.Contains(in.Headings("amount"), columns.OneLine(in.Header[i].Text)) }
		in.replaced = new(slices.DeleteFunc(found.Index["amount"], isRead))
	}
	for _, i := range *in.replaced {
		amount, err := in.AmountIn(r.Cells[i].Text)
		if err != nil {
			continue
		}
		if money, err := domain.ParseMoney(amount.Text, currency); err == nil && money.Minor > 0 {
			return *workflow.WireMoney(money), true
		}
	}
	return types.Money{}, false
}

// isOwnListing reports whether the table is one of Amends' lists of payouts, whose columns leave no doubt.
func (in *Table) isOwnListing() bool {
	_, numbered := (&columns.Matcher{Fields: []columns.Field{Field("payout_no", columns.Text, true)}}).Find(in.Header)
	return numbered && in.Has("status") && in.Has("currency")
}

// areTotals reports whether most amounts of the first rows are their orders' totals.
func areTotals(rows []Row, total orderTotal) bool {
	const lookedUp = 10
	known, equal := 0, 0
	for _, r := range rows[:min(len(rows), lookedUp)] {
		r.flaws = new([]flaw)
		paid, ok := total(r.ID("order_no"))
		if !ok {
			continue
		}
		known++
		if amount, _ := r.Money("amount", paid.Currency); amount == paid {
			equal++
		}
	}
	return 2*equal > known
}

// fillMerged lets a merged cell hold for its rows. An amount and its number are one payment however many rows they span.
func (in *Table) fillMerged(rows []Row) {
	all := make([]*sheet.Row, len(rows))
	for i, r := range rows {
		all[i] = r.Row
	}
	in.FillMerged(all, "amount", "external")
}
