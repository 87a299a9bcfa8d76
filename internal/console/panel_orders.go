package console

import (
	"slices"
	"strings"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/client"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/text/pasted"
)

// PanelOrders returns the stored orders that have the number of the panel's link, as any of theirs.
func (v *Visit) PanelOrders() ([]types.StoredOrder, error) {
	spellings := pasted.OrderNumbers(v.Panel.Order)
	linked := func(no string) bool {
		return slices.ContainsFunc(spellings, func(spelling string) bool { return strings.EqualFold(no, spelling) })
	}
	found, err := v.Merchant.SearchOrders(v.Context(), v.Panel.Order, client.Page{Limit: PayMatches})
	return slices.DeleteFunc(found.Orders, func(o types.StoredOrder) bool { // a search also finds similar ones
		return !slices.ContainsFunc(slices.Concat([]string{o.OrderNo}, domain.Each(o.OtherNumbers), domain.Each(o.TrackingNumbers)), linked)
	}), err
}

// PanelCovers reports whether a number names the order of the panel's link.
func (v *Visit) PanelCovers(orderNo string) bool {
	if orderNo == v.Panel.Order {
		return true
	}
	all, _ := v.PanelOrders() // after an error, nothing else is covered
	return slices.ContainsFunc(all, func(o types.StoredOrder) bool {
		return o.OrderNo == orderNo || slices.Contains(domain.Each(o.OtherNumbers), orderNo)
	})
}
