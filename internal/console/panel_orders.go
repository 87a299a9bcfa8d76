package console

import (
	"slices"
	"strings"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/client"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/text/pasted"
)

// panelOrders returns the stored orders that have the number of the panel's link, as any of theirs.
func (v *visit) panelOrders() ([]types.StoredOrder, error) {
	spellings := pasted.OrderNumbers(v.panel.Order)
	linked := func(no string) bool {
		return slices.ContainsFunc(spellings, func(spelling string) bool { return strings.EqualFold(no, spelling) })
	}
	found, err := v.merchant.SearchOrders(v.Context(), v.panel.Order, client.Page{Limit: payMatches})
	return slices.DeleteFunc(found.Orders, func(o types.StoredOrder) bool { // a search also finds similar ones
		return !slices.ContainsFunc(slices.Concat([]string{o.OrderNo}, domain.Each(o.OtherNumbers), domain.Each(o.TrackingNumbers)), linked)
	}), err
}

// panelCovers reports whether a number names the order of the panel's link.
func (v *visit) panelCovers(orderNo string) bool {
	if orderNo == v.panel.Order {
		return true
	}
	all, _ := v.panelOrders() // after an error, nothing else is covered
	return slices.ContainsFunc(all, func(o types.StoredOrder) bool {
		return o.OrderNo == orderNo || slices.Contains(domain.Each(o.OtherNumbers), orderNo)
	})
}
