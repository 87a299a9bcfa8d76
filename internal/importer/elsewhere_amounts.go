package importer

import (
	"context"
	"slices"
	"sync"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/client"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/sheet/columns"
	"github.com/amends-ledger/amends/internal/workflow"
)

// orderTotal returns what the customer paid for an order, if that is known.
type orderTotal func(orderNo string) (domain.Money, bool)

// totalsOf looks all orders up together, when the first total is needed. If that fails, the import's own requests report it.
func totalsOf(ctx context.Context, m client.Merchant, currency domain.Currency, orders []string) orderTotal {
	totals := sync.OnceValue(func() map[string]domain.Money {
		var probes []*attempt
		for _, no := range slices.Compact(slices.Sorted(slices.Values(orders))) {
			probe := types.PaidElsewhereRequest{Money: *workflow.WireMoney(domain.Money{Minor: 1, Currency: currency}), External: "total"}
			probes = append(probes, &attempt{sent: types.PaidElsewhereRow{OrderNo: no, PaidElsewhereRequest: probe}})
		}
		_ = submit(ctx, m, probes, types.PaidElsewhereBatch{}, true)
		found := map[string]domain.Money{}
		for _, a := range probes {
			if total := a.result.OrderTotal; total != nil {
				found[a.sent.OrderNo], _ = domain.ParseMoney(total.Amount, domain.Currency(total.Currency)) // the API wrote it
			}
		}
		return found
	})
	return func(orderNo string) (domain.Money, bool) {
		total, ok := totals()[orderNo]
		return total, ok
	}
}

// lookedUp is how many rows show whether a column has the orders' totals.
const lookedUp = 10

// sampledOrders returns the orders that areTotals asks about.
func sampledOrders(rows []Row) (orders []string) {
	for _, r := range rows[:min(len(rows), lookedUp)] {
		if no, err := r.Reference("order_no"); err == nil && no != "" && len(no) <= domain.MaxReferenceBytes {
			orders = append(orders, no)
		}
	}
	return orders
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

// areTotals reports whether most amounts of the first rows are their orders' totals.
func areTotals(rows []Row, total orderTotal) bool {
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
