package report

import (
	"context"

	"github.com/amends-ledger/amends/internal/orders/article"
	"github.com/amends-ledger/amends/internal/report/export"
	"github.com/amends-ledger/amends/projections/records"
)

// Goods returns what each record is for, as the report by item counts it.
func (s Source) Goods(ctx context.Context, of []records.Record) ([]export.Goods, error) {
	sales, err := s.salesOf(ctx, len(of), func(i int) (merchant, order, customer string) { return of[i].Merchant, of[i].OrderNo, of[i].Customer })
	if err != nil {
		return nil, err
	}
	all := make([]export.Goods, len(of))
	visible := map[string][]int{} // indexes by merchant
	for i := range of {
		r, item := &of[i], sales[i].Item
		if sales[i].Orders == 0 { // the order is unknown, or its customer was erased
			continue
		}
		all[i] = export.Goods{
			Item:     article.Summary(item),
			Article:  article.Named(item, r.OrderNo, int(r.Article)),
			Articles: article.Tagged(article.Split(item), r.OrderNo, int(r.Article)),
		}
		visible[r.Merchant] = append(visible[r.Merchant], i)
	}
	for merchant, indexes := range visible {
		numbers := make([]string, len(indexes))
		for n, i := range indexes {
			numbers[n] = of[i].OrderNo
		}
		tracking, err := s.Orders.TrackingNumbers(ctx, merchant, numbers)
		if err != nil {
			return nil, err
		}
		for _, i := range indexes {
			all[i].TrackingNumbers = tracking[of[i].OrderNo]
		}
	}
	return all, nil
}
