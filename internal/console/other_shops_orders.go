package console

import (
	"slices"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/client"
	"github.com/amends-ledger/amends/domain"
)

// Each shop has its own orders, so no rule notices an export that went into the wrong one. Two shops may
// also use the same numbers, so these are warnings. A shop that cannot be read gives none.

// shopWithOrders names another shop of the person that has an order of a preview, or returns "".
func shopWithOrders(v *Visit, preview [][]string) string {
	for _, shop := range v.OtherShops() {
		for _, row := range preview {
			found, err := shop.Merchant.SearchOrders(v.Context(), row[0], client.Page{Limit: 1})
			same := func(o types.StoredOrder) bool { return o.OrderNo == row[0] && o.Merchant != "" }
			if err == nil && slices.ContainsFunc(found.Orders, same) {
				return shop.ShopName()
			}
		}
	}
	return ""
}

// shopThatPaid names another shop of the person that has a paid or open payout on an order, or returns "".
func shopThatPaid(v *Visit, orderNo string) string {
	filter := client.PayoutFilter{OrderNo: orderNo, Statuses: slices.Concat(OpenStates(), []string{string(domain.Paid)})}
	for _, shop := range v.OtherShops() {
		found, err := shop.Merchant.PayoutsPage(v.Context(), filter, client.Page{Limit: 1})
		if err == nil && len(found.Payouts) > 0 {
			return shop.ShopName()
		}
	}
	return ""
}
