package orders

import (
	"maps"

	"github.com/amends-ledger/amends/domain"
)

// closedItems is the key, among an order's listed refunds, of those for its closed items.
const closedItems = "closed items"

// listClosedItems lists that part of the order's refunds, unless a correction has removed it. A closed item never
// opens again, so the amount only grows.
func (r *record) listClosedItems(refunded int64) {
	if refunded <= r.Refunds[closedItems] || refunded > r.Refunded.Minor {
		return
	}
	all := map[string]int64{}
	maps.Copy(all, r.Refunds)
	all[closedItems] = refunded
	r.Refunds = all
}

// HasClosedItems reports whether some of the main order's refunds are for closed items.
func (p *Purchase) HasClosedItems() bool { return p.closed > 0 }

// CountOtherRefunds raises the purchase's refunds to a sum that another source gives, such as recorded refunds or
// those of its parts. A closed item has no further refunds, so its own comes on top, unless the sum is just that
// refund or all of the main order's.
func (p *Purchase) CountOtherRefunds(sum int64) {
	if sum != p.closed && sum != p.own {
		sum += p.closed
	}
	sum = min(sum, p.Total.Minor)
	if sum > p.Refunded.Minor {
		p.Refunded = domain.Money{Minor: sum, Currency: p.Total.Currency}
	}
}
